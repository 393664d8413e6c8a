package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class CommandsTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private final Commands commands = new Commands(Commands.PATH);

  private Commands.Outcome sh(String script) {
    return commands.run(LIMIT, "sh", "-c", script);
  }

  @Test
  @Timeout(10)
  void doesNotWaitForADaemonThatKeepsThePipesOpen() {
    Commands.Outcome outcome = sh("sleep 30 & echo $!; echo hi");
    String[] lines = outcome.out().split("\n");
    assertThat(lines).hasSize(2).endsWith("hi");
    assertThat(ProcessHandle.of(Long.parseLong(lines[0])).map(ProcessHandle::destroy))
        .as("the daemon still ran")
        .contains(true);
  }

  @Test
  @Timeout(10)
  void stopsReadingTheOutputOfADaemon() {
    Commands.Outcome outcome = sh("yes & echo $! >&2");
    assertThat(outcome.exit()).isZero();
    ProcessHandle.of(Long.parseLong(outcome.err())).ifPresent(ProcessHandle::destroyForcibly);
  }

  @Test
  void passesTheUsersEnvironmentWithoutTheSecretsOfThisProgram() {
    Map<String, String> environment =
        Map.of("HOME", "/home/me", "ETCD_BOOTSTRAP_CA_PASSPHRASE", "secret");

    String out = Commands.ofUser(environment).run(LIMIT, "env").out();

    assertThat(out).contains("HOME=/home/me").doesNotContain("secret");
  }

  @Test
  void returnsTheExitStatusAndBothOutputs() {
    Commands.Outcome outcome = sh("echo out; echo ' * wrong' >&2; echo more >&2; exit 3");
    assertThat(outcome.exit()).isEqualTo(3);
    assertThat(outcome.out()).isEqualTo("out");
    assertThat(outcome.reason()).isEqualTo("* wrong; more");
    assertThatThrownBy(() -> outcome.orFail("do this"))
        .isInstanceOf(HostFailure.class)
        .hasMessageEndingWith("failed: * wrong; more");
  }

  @Test
  @Timeout(20)
  void passesInputAndOutputWhileTheCommandRuns() {
    List<String> heard = new ArrayList<>();
    CommandInput much = stdin -> stdin.write(new byte[3_000_000]);
    Commands.Outcome outcome =
        commands.run(
            LIMIT,
            much,
            new OutputListener(heard::add, heard::add),
            "sh",
            "-c",
            "echo a; wc -c; printf b");
    assertThat(heard).containsExactly("a", "3000000", "b");
    assertThat(outcome.out()).isEqualTo("a\n3000000\nb");
    assertThat(commands.run(LIMIT, CommandInput.OPEN, OutputListener.NONE, "true").exit()).isZero();
  }

  /** ssh ends in this way when its connection breaks. */
  @Test
  void aCommandMayEndWithoutReadingItsInput() {
    CommandInput unread =
        stdin -> {
          stdin.write(1);
          Thread.sleep(LIMIT.toMillis());
        };
    for (int time = 0; time < 20; time++) {
      String[] ending = {"-c", "exit 7"};
      assertThat(commands.run(LIMIT, unread, OutputListener.NONE, "sh", ending).exit())
          .isEqualTo(7);
    }
  }

  @Test
  void keepsOnlyTheStartOfALongOutput() {
    Commands.Outcome outcome = sh("head -c 34000000 /dev/zero | tr '\\0' x; echo end >&2");
    assertThat(outcome.out().length()).isEqualTo(32 << 20);
    assertThat(outcome.err()).isEqualTo("end");
  }

  @Test
  void hasACleanEnvironment() {
    assertThat(sh("env; pwd").out().lines())
        .contains("LC_ALL=C", "PATH=" + Commands.PATH, "/")
        .noneMatch(line -> line.startsWith("HOME=") || line.startsWith("JAVA"));
  }

  @Test
  void passesArgumentsUnchanged() {
    assertThat(commands.run(LIMIT, "printf", "[%s]", "a b", "\"q\"", "$HOME", "").out())
        .isEqualTo("[a b][\"q\"][$HOME][]");
  }

  @Test
  @Timeout(120)
  void killsAHangingCommandEvenIfItIgnoresSignals() {
    assertThatThrownBy(() -> commands.run(Duration.ofMillis(300), "sleep", "30"))
        .isInstanceOf(HostFailure.class)
        .hasMessageStartingWith("`sleep 30` did not finish within");
    String deaf = "trap '' TERM; echo why; while :; do sleep 0.1; done";
    Duration limit = Duration.ofMillis(300);
    String said = failure(limit, "sh", "-c", deaf);
    // On a busy machine, the command may not have printed anything by then.
    for (int tries = 0; tries < 3 && !said.endsWith(": why"); tries++) {
      limit = limit.multipliedBy(6);
      said = failure(limit, "sh", "-c", deaf);
    }
    assertThat(said).endsWith(": why");
  }

  private String failure(Duration limit, String program, String... arguments) {
    return catchThrowableOfType(HostFailure.class, () -> commands.run(limit, program, arguments))
        .getMessage();
  }

  @Test
  void reportsAMissingProgram() {
    assertThat(commands.has("sh")).isTrue();
    assertThat(commands.has("no-such-program")).isFalse();
    assertThatThrownBy(() -> commands.run(LIMIT, "no-such-program", "x"))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("there is no program no-such-program");
  }

  @Test
  void looksForProgramsOnlyOnTheGivenPath(@TempDir Path bin) throws IOException {
    Path program = Files.writeString(bin.resolve("tool"), "#!/bin/sh\necho mine\n");
    assertThat(new Commands(bin.toString()).has("tool")).isFalse();
    assertThat(program.toFile().setExecutable(true)).isTrue();
    assertThat(new Commands(bin.toString()).run(LIMIT, "tool").out()).isEqualTo("mine");
    assertThat(new Commands(bin.toString()).has("sh")).isFalse();
  }
}
