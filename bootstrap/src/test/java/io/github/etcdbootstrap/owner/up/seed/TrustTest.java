package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.model.SmallFile;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that nothing on a Pi costs the owner a key, undoes a decision, or runs on their machine.
 */
@Needs("ssh-keygen")
class TrustTest {
  private final ModelFleet fleet = ModelFleets.complete();

  private String inSeed(String file) {
    return fleet.seed().read(file).orElseThrow().text().strip();
  }

  @Test
  void aCardWithADamagedPasswordGetsTheRightOneBack() {
    String password = inSeed("volume-keys/x-k3s-m-4");
    SmallFile.PASSWORD.damage(fleet.pi(4), SmallFile.Harm.WRONG_BYTE, 50);

    fleet.type("up").expect(0);

    assertThat(inSeed("volume-keys/x-k3s-m-4")).isEqualTo(password);
    assertThat(fleet.pi(4).read(SmallFile.PASSWORD.on(fleet.pi(4)).orElseThrow()))
        .isEqualTo(password);
  }

  /** cfssl dates a certificate back by five minutes, and this program by a day. */
  @Test
  void newKeysWinAlthoughTheOldCertificatesBeginLater() {
    Clock ahead = mock(Clock.class);
    when(ahead.earliest()).thenReturn(Instant.EPOCH);
    when(ahead.now()).thenReturn(fleet.now().plus(Duration.ofHours(23)));
    fleet.maker(ahead).renew(false);
    fleet.type("up").expect(0);
    fleet.copySeedToSecondMachine();
    fleet.maker(fleet).renew(true);
    String key = inSeed("client-key.pem");

    for (int machine : List.of(1, 2, 1)) {
      fleet.onMachine(machine).type("up").expect(0);

      assertThat(inSeed("client-key.pem")).isEqualTo(key);
      assertThat(fleet.pi(2).read("/etc/etcd/client-key.pem")).isEqualTo(key);
    }
  }

  @Test
  void theKubeconfigGetsNoCommandFromAServer() {
    String before = inSeed(Seed.KUBECONFIG);
    for (ModelPi server : fleet.pis.subList(0, 3)) {
      String file = SmallFile.KUBECONFIG.on(server).orElseThrow();
      server.write(file, server.read(file) + "\n    exec: {command: touch}\nextensions: [one]");
    }

    fleet.type("up").expect(0);

    assertThat(inSeed(Seed.KUBECONFIG)).isEqualTo(before);
  }

  @Test
  void aNewLaptopGetsTheTokenThatIsNotCutShort() {
    String token = inSeed(Seed.K3S_TOKEN);
    SmallFile.TOKEN.damage(fleet.pi(1), SmallFile.Harm.CUT_SHORT, 50);

    ModelRun run = fleet.onMachine(2).type("up root@192.168.7.11").expect(0);

    assertThat(inSeed(Seed.K3S_TOKEN)).isEqualTo(token);
    assertThat(fleet.pi(1).read(SmallFile.TOKEN.on(fleet.pi(1)).orElseThrow())).isEqualTo(token);
    assertThat(fleet.pi(4).k3s().isReady()).isTrue();
    run.says("warning: x-k3s-m-1: its copy of k3s-token is wrong");
  }

  @Test
  void aSecondMachineLeavesARemovedMemberOut() {
    fleet.onMachine(2).type("up root@192.168.7.11").expect(0);
    fleet.onMachine(1).type("host remove x-k3s-m-3 --yes").expect(0);

    ModelRun run = fleet.onMachine(2).type("up").expect(0);

    assertThat(fleet.etcd().orElseThrow().members()).containsExactly("x-k3s-m-1", "x-k3s-m-2");
    assertThat(inSeed(ClusterSpec.FILE)).doesNotContain("x-k3s-m-3");
    run.says("x-k3s-m-3 was removed on another machine");
  }

  @Test
  void aHostWithAnOddNameStopsOnlyItsOwnChanges() {
    String agents = inSeed(Seed.AGENTS);
    fleet.pi(4).report("name pi: 4\u001b[2J");
    fleet.pi(2).delete("/etc/periodic/hourly/k3s-volumes");

    ModelRun run = fleet.type("up").expect(1);

    run.says("error: x-k3s-m-4: its name is 'pi: 4\\u001b[2J'", "hostname x-k3s-m-4")
        .neverSays("dead", "\u001b");
    assertThat(inSeed(Seed.AGENTS)).isEqualTo(agents);
    assertThat(fleet.pi(2).volumes().areCopied()).isTrue();
    fleet.pi(4).reported = List.of();
    fleet.type("up").expect(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void aPiWithAnotherHostKeyIsNotCalledDead(int number) {
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public void connecting(ModelPi pi) {
            if (pi.number == number) {
              String said = "@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @";
              throw SshException.of(
                  Destination.of(pi.login()), new Commands.Outcome("ssh", 255, "", said));
            }
          }
        });

    ModelRun run = fleet.type("up").expect(1).neverSays("dead", "does not answer");

    assertThat(run.out().lines().filter(line -> line.startsWith("  do: ")))
        .last()
        .asString()
        .endsWith("ssh-keygen -R 192.168.7.1" + number);
  }
}
