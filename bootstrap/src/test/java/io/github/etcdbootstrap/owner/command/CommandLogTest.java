package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.member.wiring.RunLog;
import io.github.etcdbootstrap.owner.files.LogFolder;
import io.github.etcdbootstrap.owner.up.ssh.CallLog;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLogTest {
  @TempDir Path seed;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "up --alert https://ntfy.sh/swordfish --yes",
        "up --alert=/usr/bin/notify swordfish --yes",
        "up --k3s --k3s-extra-args --agent-token swordfish --yes",
        "up --alpine-mirror https://me:swordfish@nas/alpine --yes"
      })
  void theHeadingHasTheCommandWithoutItsSecrets(String line) {
    String heading = CommandLog.heading(List.of(line.split(" ")), OwnersFolder.at(seed.toString()));

    assertThat(heading)
        .startsWith(Program.version() + " (commit ")
        .contains("$ etcd-bootstrap up --")
        .endsWith(" --yes")
        .doesNotContain("swordfish");
  }

  private LogFolder logs() {
    return new LogFolder(seed.resolve("logs"), "seed");
  }

  private void run(int minute, int exit, String message) {
    LogFolder.LogFile file =
        logs().create(LogFolder.Kind.RUN, Instant.EPOCH.plusSeconds(60L * minute), "heading");
    CommandLog log = new CommandLog(OwnersFolder.at(seed.toString()), Optional.of(file));
    UpView screen =
        new UpView(
            new PrintStream(OutputStream.nullOutputStream()),
            false,
            new FakeClock(),
            null,
            RemedyPrinter.PLAIN);
    screen.logTo(log::message);
    screen.say(message);
    log.keepIfFailed(exit, false);
  }

  @Test
  void theLogHasWhatTheOwnerSawWithoutItsSecrets() throws IOException {
    Files.writeString(seed.resolve(Seed.ALERT), "https://ntfy.sh/swordfish\n");

    run(
        0,
        ExitCode.FAILED,
        "error: swordfish is refused by https://me:marlin@nas/etcd\n  do: check the network");

    assertThat(logs().last(LogFolder.Kind.FAILED).orElseThrow())
        .contains("error: … is refused by https://me:…@nas/etcd\n  do: check the network");
  }

  @Test
  void theCallsAreLoggedWithoutTheirSecrets() throws IOException {
    Files.writeString(seed.resolve(Seed.K3S_TOKEN), "swordfish\n");
    List<String> entries = new ArrayList<>();
    CallLog calls =
        new CommandLog(OwnersFolder.at(seed.toString()), Optional.empty())
            .ofCalls(new FakeClock(), entries::add);
    Supplier<RemoteHost> login =
        () -> {
          throw new HostFailure("swordfish is refused", "");
        };

    assertThatThrownBy(() -> calls.login(Destination.of("root@pi"), login))
        .isInstanceOf(HostFailure.class);

    assertThat(entries).singleElement().asString().endsWith("… is refused");
  }

  @Test
  void anInternalErrorKeepsItsStack() {
    run(
        0,
        ExitCode.FAILED,
        RunLog.fullMessage(new ArrayIndexOutOfBoundsException(3), RemedyPrinter.PLAIN));

    assertThat(logs().last(LogFolder.Kind.FAILED).orElseThrow())
        .contains("ArrayIndexOutOfBoundsException", "CommandLogTest.java:");
  }

  @Test
  void typosAndDeclinedQuestionsDisplaceNoFailure() {
    run(0, ExitCode.REFUSED, "pi-1: refused: the real cause");
    for (int minute = 1; minute < 10; minute++) {
      run(minute, ExitCode.WRONG_INPUT, "error: nope is no member");
      run(minute, ExitCode.REFUSED, "Nothing was restored.");
    }

    assertThat(logs().last(LogFolder.Kind.FAILED).orElseThrow()).contains("the real cause");
    assertThat(logs().last(LogFolder.Kind.REJECTED).orElseThrow()).contains("nope");
  }
}
