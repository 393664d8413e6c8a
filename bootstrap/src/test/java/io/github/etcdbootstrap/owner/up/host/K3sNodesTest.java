package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class K3sNodesTest {
  @TempDir private Path folder;
  private final ModelPi host = ModelFleets.bare().pi(1);

  /** Returns etcdctl's answer with copies of an object, which an unknown field makes larger. */
  private static String answer(String object, int count, int kilobytes) throws IOException {
    ByteArrayOutputStream value = new ByteArrayOutputStream();
    value.write(
        Base64.getMimeDecoder()
            .decode(Files.readString(Path.of("src/test/resources/k3s", object))));
    for (int i = 0; i < kilobytes * 10; i++) {
      value.write(new byte[] {0x7a, 100});
      value.write(new byte[100]);
    }
    String pair =
        "{\"value\":\"%s\"}".formatted(Base64.getEncoder().encodeToString(value.toByteArray()));
    return "{\"header\":{},\"kvs\":[%s],\"count\":%d}"
        .formatted(String.join(",", Collections.nCopies(count, pair)), count);
  }

  /** Returns a host whose answers come from a real shell, through real pipes. */
  private ReachedHost printing(String answer, int exit) throws IOException {
    ReachedHost reached = host.reached();
    Path file = Files.writeString(folder.resolve("answer"), answer);
    String line = "cat %s; exit %d".formatted(file, exit);
    Commands.Outcome printed =
        new Commands(Commands.PATH).run(Duration.ofMinutes(1), "sh", "-c", line);
    host.answer("etcdctl .*", printed.exit(), printed.out());
    host.answer("stored.*", printed.exit(), "{\"header\":{}}\n" + printed.out());
    return reached;
  }

  @Test
  void readsAThousandVolumes() throws IOException {
    assertThat(new EtcdContents(List.of(printing(answer("volume", 1000, 2), 0))).volumes())
        .hasSize(1000);
  }

  @Test
  void readsAHundredNodes() throws IOException {
    assertThat(K3sNodes.of(printing(answer("node", 100, 30), 0)).all()).hasSize(100);
  }

  @Test
  void throwsIfEtcdctlFails() throws IOException {
    ReachedHost member = printing(answer("node", 1, 0), 1);
    assertThatThrownBy(() -> K3sNodes.of(member)).isInstanceOf(NoAnswer.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{}",
        "[]",
        "{\"kvs\":[{\"val",
        "{\"kvs\":[{}]}",
        "{\"kvs\":[{\"value\":\"eA==\"}]}",
        "{\"header\":{},\"count\":3}"
      })
  void throwsIfTheAnswerCannotBeParsed(String answer) throws IOException {
    ReachedHost member = printing(answer, 0);
    assertThatThrownBy(() -> K3sNodes.of(member)).isInstanceOf(NoAnswer.class);
    assertThatThrownBy(() -> new EtcdContents(List.of(member)).volumes())
        .isInstanceOf(NoAnswer.class);
  }
}
