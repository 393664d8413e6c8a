package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RelayedRemedyTest {
  private static final String LOGIN = "   # there: ssh -t pi@x doas sh -l";

  private static String relayed(Remedy there) {
    RelayedRemedy overSsh =
        new RelayedRemedy(member -> "ssh pi@%s doas".formatted(member.orElse("x")));
    return Spelled.text(overSsh.of(there));
  }

  private static String fromOlderProgram(String text, String... fields) {
    Stream<String> all =
        Stream.concat(Stream.of("kind", "problem", "text", text), Stream.of(fields));
    return Message.read(Json.line(all.toArray())).stream()
        .map(message -> relayed(message.text()))
        .collect(Collectors.joining());
  }

  @Test
  void theProgramRunsOverSsh() {
    assertThat(relayed(Refusal.SEE_STATUS))
        .isEqualTo("see `ssh pi@x doas /usr/local/bin/etcd-bootstrap status`");
    assertThat(relayed(Remedy.of("run %s on this host", Remedy.PROGRAM)))
        .isEqualTo("run `etcd-bootstrap up`, which works on this host");
    assertThat(relayed(Remedy.owners("certs renew"))).isEqualTo("etcd-bootstrap certs renew");
  }

  /** Over ssh, etcdctl needs the settings that the host's login shell reads. */
  @Test
  void aLineForTheShellEndsWithTheLogin() {
    Remedy stop = Remedy.of("%s; %s\n", Remedy.shell("poweroff"), Remedies.APPLY);

    assertThat(relayed(stop)).isEqualTo("poweroff; etcd-bootstrap apply" + LOGIN + "\n");
    assertThat(relayed(Remedy.of("  do: rm /x"))).isEqualTo("  do: rm /x");
  }

  @Test
  void theWordsOfAnOlderProgramTellWhereACommandIsTyped() {
    String stop = "refused: x\n  do: rc-service etcd stop; rm -r /var/lib/etcd; run again";

    assertThat(fromOlderProgram(stop + "\n  do: wait\n"))
        .isEqualTo(stop + LOGIN + "\n  do: wait\n");
    assertThat(fromOlderProgram("last. On b:\n  etcd-bootstrap restore --lost a"))
        .isEqualTo("last. On b:\n  ssh pi@b doas /usr/local/bin/etcd-bootstrap restore --lost a");
    assertThat(fromOlderProgram("run etcd-bootstrap there"))
        .isEqualTo("run `etcd-bootstrap up`, which works there");
  }

  @Test
  void aProgramThatSendsNoPartsMayNameItsCommand() {
    assertThat(fromOlderProgram("then: poweroff", "command", "poweroff", "member", ""))
        .isEqualTo("then: poweroff" + LOGIN);
    assertThat(
            fromOlderProgram(
                "etcd-bootstrap defrag", "command", "etcd-bootstrap defrag", "member", "b"))
        .isEqualTo("ssh pi@b doas /usr/local/bin/etcd-bootstrap defrag");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  do: rc-service etcd stop, on every host; then run again",
        "  do: on x-k3s-m-2: rc-service etcd stop",
        "  do: on each: etcd-bootstrap apply --trust-copy",
        "  do: mv /etc/etcd-bootstrap/seed/birth.yml x",
        "  do: mount it writable, then run again",
        "restart etcd: rc-service etcd restart",
        "rc-update del etcd-bootstrap default",
        "another run of etcd-bootstrap is at work on this host",
        "on the machine that has the seed: java -jar etcd-bootstrap.jar up",
        "ssh root@x /usr/local/bin/etcd-bootstrap leave",
        "etcd-bootstrap certs renew, then etcd-bootstrap up --etcd 3.5.33"
      })
  void otherWordsOfAnOlderProgramStay(String text) {
    assertThat(fromOlderProgram(text)).isEqualTo(text);
  }
}
