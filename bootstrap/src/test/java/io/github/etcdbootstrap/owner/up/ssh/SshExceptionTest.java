package io.github.etcdbootstrap.owner.up.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that each failure comes with a command that can be pasted. */
class SshExceptionTest {
  private static String remedy(String to, String said) {
    Commands.Outcome ended = new Commands.Outcome("ssh", 255, "", said);
    return Spelled.text(SshException.of(Destination.of(to), ended).problem().remedy());
  }

  @Test
  void removesAnOldHostKeyFromTheFileThatSshNames() {
    String said =
        """
        @    WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!     @
        Offending ED25519 key in %s:3
        Host key for [192.168.7.11]:2222 has changed and you have requested strict checking.
        Host key verification failed.
        """;
    assertThat(remedy("pi1", said.formatted("/home/anna/.ssh/known_hosts")))
        .endsWith("ssh-keygen -R '[192.168.7.11]:2222'");
    assertThat(remedy("pi1", said.formatted("/home/anna/my hosts")))
        .endsWith("ssh-keygen -R '[192.168.7.11]:2222' -f '/home/anna/my hosts'");
  }

  @Test
  void suspectsThisMachineFirstIfTheConnectionHadWorked() {
    Commands.Outcome ended = new Commands.Outcome("ssh", 255, "", "");

    assertThat(
            Spelled.text(
                SshException.ofLostConnection(Destination.of("pi1"), ended).problem().remedy()))
        .startsWith("check the network of this machine");
    assertThat(remedy("pi1", "")).startsWith("check that it is on");
  }

  /** A pulled cable can interrupt any command. */
  @Test
  void isNotReportedAsABug() {
    assertThat(SshException.timedOut(Destination.of("pi1"), Duration.ZERO, ""))
        .isInstanceOfSatisfying(
            HostFailure.class,
            e -> assertThat(e.problem().cause()).startsWith("pi1 did not respond"));
  }

  @ParameterizedTest
  @CsvSource({
    "ssh: connect to host 192.168.7.13 port 22: Connection timed out, true",
    "ssh: connect to host 192.168.7.13 port 22: No route to host, true",
    "ssh: connect to host 192.168.7.13 port 22: Connection refused, true",
    "ssh: Could not resolve hostname pi33: Name or service not known, false",
    "root@192.168.7.13: Permission denied (publickey)., false",
    "Host key verification failed., false",
    "kex_exchange_identification: Connection closed by remote host, false"
  })
  void recognizesAMachineThatMayBeStarting(String said, boolean expected) {
    Commands.Outcome ended = new Commands.Outcome("ssh", 255, "", said);
    assertThat(SshException.of(Destination.of("pi1"), ended).mayBeStarting()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "Permissions 0644 for '/home/a/.ssh/id' are too open.|chmod 600 /home/a/.ssh/id",
        "Load key \"/home/a/pi.ppk\": invalid format|/home/a/pi.ppk is not a private key",
        "sign_and_send_pubkey: signing failed for ED25519 from agent: agent refused operation|unlock your ssh agent",
        "no such identity: /home/a/pi: No such file or directory|correct the line IdentityFile /home/a/pi"
      })
  void showsWhatSshSaidBeforeAFailedLogin(String said, String remedy) {
    Commands.Outcome ended =
        new Commands.Outcome(
            "ssh", 255, "", said + "\npi@pi1: Permission denied (publickey,password).");
    Problem problem = SshException.of(Destination.of("pi1"), ended).problem();

    assertThat(problem.cause()).endsWith("was rejected (ssh also said: " + said + ")");
    assertThat(Spelled.text(problem.remedy())).contains(remedy).doesNotContain("ssh-copy-id");
  }

  @Test
  void namesTheWrongLineOfSshsSettings() {
    String said =
        "/home/a/.ssh/config: line 3: Bad configuration option: usr\n/home/a/.ssh/config: terminating, 1 bad configuration options";

    assertThat(
            SshException.of(Destination.of("pi1"), new Commands.Outcome("ssh", 255, "", said))
                .problem()
                .toString())
        .contains("line 3: Bad configuration option: usr")
        .endsWith("correct that line of /home/a/.ssh/config");
  }

  @Test
  void saysWhatSshIsWaitingFor() {
    assertThat(
            SshException.timedOut(
                    Destination.of("pi1"), Duration.ZERO, "Confirm user presence for key\n")
                .problem()
                .cause())
        .endsWith("(ssh also said: Confirm user presence for key)");
  }

  @Test
  void ignoresDownloadProgress() {
    String said = "etcd-v3.5.33-linux-arm64.tar.gz: 22.7 of 22.7 MB, 9.1 MB/s\n";
    Commands.Outcome ended = new Commands.Outcome("ssh", 255, "", said);
    assertThat(SshException.of(Destination.of("pi1"), ended).problem().cause())
        .isEqualTo("pi1 cannot be reached: the connection ended");
  }

  /** The name may be defined in the ~/.ssh/config of another machine. */
  @Test
  void suggestsAnAddressForAnUnknownName() {
    String said = "ssh: Could not resolve hostname pi1: Name or service not known";
    assertThat(remedy("pi1", said)).contains("use the host's address");
  }

  /** With ProxyJump, the last lines of ssh do not name the host. */
  @Test
  void namesTheFirstCauseBehindAJumpHost() {
    String said =
        """
        ssh: connect to host gate port 22: No route to host
        kex_exchange_identification: Connection closed by remote host
        Connection closed by UNKNOWN port 65535
        """;
    Commands.Outcome ended = new Commands.Outcome("ssh", 255, "", said);
    assertThat(SshException.of(Destination.of("pi1"), ended).problem())
        .hasToString(
            "pi1 cannot be reached: connect to host gate port 22: No route to host\n"
                + "  check that it and the jump host are on, and that this works: ssh pi1");
  }

  @Test
  void explainsRejectedLogins() {
    assertThat(
            remedy(
                "pi1",
                "kex_exchange_identification: read: Connection reset by peer\n"
                    + "Connection reset by 192.168.7.11 port 22"))
        .startsWith("after failed logins wait a few minutes");
    assertThat(
            remedy(
                "pi1",
                "Received disconnect from 192.168.7.11 port 22:2: Too many authentication"
                    + " failures\n"
                    + "Disconnected from 192.168.7.11 port 22"))
        .contains("IdentitiesOnly yes");
  }

  @Test
  void suggestsSshCopyIdIfPasswordsAreAccepted() {
    String said = "Permission denied (publickey,password).";
    assertThat(remedy("pi@192.168.7.11", said)).contains("ssh-copy-id pi@192.168.7.11 ");
    assertThat(remedy("pi@192.168.7.11:23", said)).contains("ssh-copy-id -p 23 pi@192.168.7.11 ");
    assertThat(remedy("192.168.7.11", said)).endsWith("or name the user: root@192.168.7.11");
    assertThat(remedy("root@192.168.7.11", "root@192.168.7.11: Permission denied (publickey)."))
        .contains("ssh-add")
        .doesNotContain("ssh-copy-id");
  }
}
