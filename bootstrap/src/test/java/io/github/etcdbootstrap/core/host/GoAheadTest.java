package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.port.ExitCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@Needs(Needs.LINUX)
class GoAheadTest {
  private final CompletableFuture<Integer> aborted = new CompletableFuture<>();

  @Test
  void nothingIsDoneWithoutPermission() throws IOException {
    assertThat(withInputThatEndsAfter(0).then(() -> fail("began")))
        .isEqualTo(ExitCode.CHANGES_PENDING);
  }

  @Test
  void aLostConnectionEndsTheWork() throws IOException {
    assertThat(withInputThatEndsAfter(1).then(aborted.orTimeout(1, TimeUnit.MINUTES)::join))
        .isEqualTo(ExitCode.FAILED);
  }

  private GoAhead withInputThatEndsAfter(int bytes) throws IOException {
    Pipe pipe = Pipe.open();
    pipe.sink().write(ByteBuffer.allocate(bytes));
    pipe.sink().close();
    return new GoAhead(pipe.source(), () -> aborted.complete(ExitCode.FAILED));
  }
}
