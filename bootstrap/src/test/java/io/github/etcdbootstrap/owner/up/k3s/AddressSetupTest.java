package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which steps `up` takes for the address that K3s' servers share. */
class AddressSetupTest {
  private static final SharedAddress SHARED =
      SharedAddress.read("k3s-address", Content.of("192.168.7.50"));

  @TempDir private Path folder;
  private final List<String> done = new ArrayList<>();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private final RecordedProgress view = new RecordedProgress();
  private UpSeed seed;

  @BeforeEach
  void runK3sEverywhere() {
    seed = new UpSeed(OwnersFolder.at(folder.toString()), null, "k3s", Optional.empty());
    seed.saveK3sAddress(SHARED.toContent());
    for (FakeRemote host : hosts) {
      host.look.replaceAll(line -> line.startsWith("address ") ? line + " eth0 24" : line);
      host.look.add("k3s-runs yes");
      host.answerAsK3s("key");
    }
  }

  private int run() {
    done.clear();
    return new AddressSetup(seed, ExampleCluster.spec(), view, "up --k3s", new FakeClock())
        .run(FakeRemote.reached(hosts), true);
  }

  /** Makes a host report all files, and the result of its check. */
  private void setUp(FakeRemote host, String check) {
    ReachedHost reached = host.reached();
    AddressFiles files = new AddressFiles(SHARED, ExampleCluster.spec());
    Stream.of(
            files.first(reached),
            files.last(reached, ExampleCluster.spec().members().get(hosts.indexOf(host))))
        .flatMap(part -> part.missing().stream())
        .map(AddressSetupTest::sum)
        .forEach(host.look::add);
    host.look.add("k3s-ready " + check);
  }

  private static String sum(NodeFile file) {
    return "sum %s  %s".formatted(file.content().sum().hex(), file.path());
  }

  @Test
  void setsUpOneServerAfterTheOtherAndNamesTheAddressInTheKubeconfig() {
    assertThat(run()).isZero();

    assertThat(done)
        .containsSubsequence(
            "x-k3s-m-1 address install",
            "x-k3s-m-1 take",
            "x-k3s-m-1 take",
            "x-k3s-m-1 address start",
            "x-k3s-m-2 address install")
        .noneMatch(line -> line.contains("restart"));
    assertThat(hosts.get(1).given.get(0)).contains("tls-san+: \"192.168.7.50\"");
    assertThat(hosts.get(1).given.get(1))
        .contains("unicast_peer {\n    192.168.7.11\n    192.168.7.13\n")
        .contains("192.168.7.50/32 dev eth0 label eth0:k3s")
        // With it, an old keepalived stays down if the address comes after its start.
        .doesNotContain("src_ip");
    assertThat(folder.resolve("kubeconfig")).content().contains("https://192.168.7.50:6443");
  }

  @Test
  void restartsK3sOnlyWhereItsCertificateLacksTheAddress() {
    FakeRemote old = hosts.get(1);
    old.exits.put("k3s-ready", 60);
    old.onK3s = () -> old.exits.remove("k3s-ready");

    assertThat(run()).isZero();

    assertThat(done.stream().filter(line -> line.contains("runs restart")))
        .containsExactly("x-k3s-m-2 runs restart k3s");
  }

  @Test
  void leavesOutAServerWhoseCertificateStillLacksTheAddress() {
    hosts.get(1).exits.put("k3s-ready", 60);

    assertThat(run()).isEqualTo(ExitCode.FAILED);

    assertThat(done).contains("x-k3s-m-1 address start").doesNotContain("x-k3s-m-2 address start");
    assertThat(String.join("\n", view.said))
        .contains("its certificate does not carry the shared address");
  }

  @Test
  void changesNothingIfEverythingIsRight() {
    hosts.forEach(host -> setUp(host, "0 runs"));
    hosts.get(2).look.add("shared 192.168.7.50");
    assertThat(run()).isZero();
    assertThat(done).isEmpty();
    assertThat(view.said).isEmpty();
  }

  @Test
  void restartsKeepalivedIfNoServerHoldsTheAddress() {
    hosts.forEach(host -> setUp(host, "0 runs"));
    FakeRemote first = hosts.get(0);
    first.exits.put("shared", 1);
    first.before =
        () -> {
          if (done.contains("x-k3s-m-3 address restart")) {
            first.exits.remove("shared");
          }
        };

    assertThat(run()).isZero();

    assertThat(done).filteredOn(line -> line.endsWith("address restart")).hasSize(3);
    assertThat(view.said).contains("K3s answers at 192.168.7.50, whichever of its servers is up");
  }

  @Test
  void failsIfNoServerTakesTheAddressAlthoughK3sIsReady() {
    hosts.get(2).exits.put("k3s-ready", 1);
    hosts.get(0).exits.put("shared", 1);

    assertThat(run()).isEqualTo(ExitCode.FAILED);

    assertThat(String.join("\n", view.said))
        .contains(
            "no server holds K3s' address 192.168.7.50, although K3s is ready on x-k3s-m-1,"
                + " x-k3s-m-2")
        .contains("grep Keepalived /var/log/messages")
        .doesNotContain(Phrases.K3S_ANSWERS_AT);
  }

  @Test
  void failsIfK3sIsReadyNowhereWhenTheAddressIsNew() {
    hosts.forEach(host -> host.exits.put("k3s-ready", 1));

    assertThat(run()).isEqualTo(ExitCode.FAILED);
    assertThat(String.join("\n", view.said)).contains("since K3s is not ready on any");

    // After a power cut K3s takes a while. `up` has already named the servers that are not ready.
    hosts.forEach(host -> setUp(host, "1 runs"));
    view.said.clear();
    assertThat(run()).isZero();
    assertThat(view.said).isEmpty();
  }

  @Test
  void namesTheFirewallIfSeveralServersHoldTheAddress() {
    hosts.forEach(host -> setUp(host, "0 runs"));
    hosts.subList(0, 2).forEach(host -> host.look.add("shared 192.168.7.50"));

    assertThat(run()).isEqualTo(ExitCode.FAILED);

    assertThat(String.join("\n", view.said))
        .contains("held by more than one server: x-k3s-m-1, x-k3s-m-2")
        .contains("VRRP (IP protocol 112)");
  }

  @Test
  void startsNoNewServerWhileAHostThatWasNotReachedMayHoldTheAddress() {
    setUp(hosts.get(1), "22");
    hosts.get(0).exits.put("is-free 192.168.7.50 eth0", 1);

    assertThat(run()).isEqualTo(ExitCode.FAILED);

    assertThat(done).noneMatch(line -> line.endsWith("address start"));
    assertThat(String.join("\n", view.said))
        .contains("another machine answers at K3s' address 192.168.7.50");
  }

  @Test
  void leavesOutHostsInAnotherNetworkOrWithTheOwnersKeepalived() {
    hosts.get(0).look.replaceAll(line -> line.replaceFirst("eth0 24$", "eth0 29"));
    hosts.get(1).look.add("keepalived /etc/runlevels/default/keepalived");

    assertThat(run()).isEqualTo(ExitCode.FAILED);

    assertThat(done.stream().filter(line -> line.endsWith("address start")))
        .containsExactly("x-k3s-m-3 address start");
    assertThat(String.join("\n", view.said)).contains("x-k3s-m-2: already runs keepalived");
  }

  @Test
  void removesTheAddress() {
    setUp(hosts.get(0), "0 runs");
    seed.saveK3sAddress(Content.of(""));

    assertThat(run()).isZero();

    assertThat(done).contains("x-k3s-m-1 address stop").doesNotContain("x-k3s-m-2 address stop");
    assertThat(folder.resolve("kubeconfig")).content().contains("https://192.168.7.11:6443");
  }

  @Test
  void leavesHostsWithoutK3sAlone() {
    hosts.forEach(host -> host.look.remove("k3s-runs yes"));
    assertThat(run()).isZero();
    assertThat(done).isEmpty();
    assertThat(view.said)
        .containsExactly("K3s gets the address 192.168.7.50 once it is installed: up --k3s");
  }
}
