package io.github.etcdbootstrap.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CommandNamesTest {
  private static final String JAR = "java -jar '/media/my stick/etcd-bootstrap.jar'";
  private static final CommandNames ON_A_PI = new CommandNames(JAR, JAR, "");
  private static final CommandNames BY_SSH = CommandNames.viaSsh("ssh pi@x doas");

  @Test
  void commandsCanBeTypedByTheReader() {
    assertThat(ON_A_PI.rewrite("see `etcd-bootstrap status`"))
        .isEqualTo("see `" + JAR + " status`");
    assertThat(ON_A_PI.rewrite("  etcd-bootstrap restore --lost x"))
        .isEqualTo("  " + JAR + " restore --lost x");
    assertThat(BY_SSH.rewrite("see `etcd-bootstrap status`"))
        .isEqualTo("see `ssh pi@x doas /usr/local/bin/etcd-bootstrap status`");
  }

  @Test
  void aRunWithoutACommandCanBeTypedToo() {
    String here = "run etcd-bootstrap on this host: it replaces the member";
    assertThat(ON_A_PI.rewrite(here))
        .isEqualTo("run " + JAR + " on this host: it replaces the member");
    assertThat(BY_SSH.rewrite(here))
        .isEqualTo("run `etcd-bootstrap up`, which works on this host: it replaces the member");
  }

  /** Over ssh, etcdctl needs the settings that the host's login shell reads. */
  @Test
  void shellCommandsForAHostIncludeTheSshCommand() {
    Remedy stop = Remedy.here("on the card: ", "poweroff; etcd-bootstrap apply");
    assertThat(BY_SSH.rewrite(stop.then("\n")))
        .isEqualTo(stop + "   # there: ssh -t pi@x doas sh -l\n");
    assertThat(CommandNames.viaSsh("ssh root@x").rewrite(stop))
        .isEqualTo(stop + "   # there: ssh root@x");
    assertThat(ON_A_PI.rewrite(stop)).isEqualTo("on the card: poweroff; " + JAR + " apply");
    assertThat(BY_SSH.rewrite(Remedy.of("  do: rm /x"))).isEqualTo("  do: rm /x");
  }

  private static String fromOlderProgram(String text) {
    return Message.read(Json.line("kind", "problem", "text", text)).stream()
        .map(message -> BY_SSH.rewrite(message.text(), message.command()))
        .collect(Collectors.joining());
  }

  @Test
  void theWordsOfAnOlderProgramTellWhereACommandIsTyped() {
    String stop = "refused: x\n  do: rc-service etcd stop; rm -r /var/lib/etcd; run again";
    assertThat(fromOlderProgram(stop + "\n  do: wait\n"))
        .isEqualTo(stop + "   # there: ssh -t pi@x doas sh -l\n  do: wait\n");
    assertThat(OlderMessages.of(Message.Kind.ADVICE, "  last. On b:\n    etcd-bootstrap restore\n"))
        .extracting(message -> message.command().orElseThrow().member())
        .containsExactly(Optional.of("b"));
    for (String elsewhere :
        new String[] {
          "  do: rc-service etcd stop, on every host; then run again",
          "  do: on x-k3s-m-2: rc-service etcd stop",
          "  do: on each: etcd-bootstrap apply --trust-copy",
          "  do: mv /etc/etcd-bootstrap/seed/birth.yml x",
          "  do: mount it writable, then run again",
          "restart etcd: rc-service etcd restart"
        }) {
      assertThat(fromOlderProgram(elsewhere)).isEqualTo(elsewhere);
    }
  }

  @Test
  void otherTextKeepsTheName() {
    for (String text :
        new String[] {
          "rc-update del etcd-bootstrap default",
          "error: a bug in etcd-bootstrap: x",
          "another run of etcd-bootstrap is at work on this host",
          "write /usr/local/bin/etcd-bootstrap",
          "see /var/log/etcd-bootstrap.log",
          "on the machine that has the seed: java -jar etcd-bootstrap.jar up",
          "ssh root@x /usr/local/bin/etcd-bootstrap leave"
        }) {
      assertThat(ON_A_PI.rewrite(text)).isEqualTo(text);
      assertThat(BY_SSH.rewrite(text)).isEqualTo(text);
    }
  }

  @Test
  void aPisAdviceForTheOwnersMachineGetsNoSsh() {
    String advice = "etcd-bootstrap certs renew, then etcd-bootstrap up --etcd 3.5.33";
    assertThat(BY_SSH.rewrite(advice)).isEqualTo(advice);
  }
}
