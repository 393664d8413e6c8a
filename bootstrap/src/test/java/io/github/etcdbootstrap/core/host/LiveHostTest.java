package io.github.etcdbootstrap.core.host;

import static io.github.etcdbootstrap.core.host.TestRoot.path;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.OWN_NETWORK)
class LiveHostTest {
  @TempDir Path top;

  private final Host live = LiveHost.live(ChecksumCacheMode.READ);

  @Test
  void knowsItsNameAndAddresses() throws Exception {
    Host.Identity self = live.identity();
    assertThat(self.hostname())
        .isEqualTo(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
    assertThat(self.root()).isEqualTo(TestRoot.runAsRoot(top));
    assertThat(self.machine()).isEqualTo(System.getProperty("os.arch"));
    assertThat(self.addresses())
        .anyMatch(a -> a.address().equals(new IpAddress("127.0.0.1")))
        .noneMatch(a -> a.address().value().contains("%"));
  }

  /** Java throws this exception if even `lo` is down. */
  @Test
  void hasNoAddressWithoutANetworkInterface() {
    AlpineHost.NetworkInterfaces none =
        () -> {
          throw new SocketException("No network interfaces configured");
        };
    assertThat(AlpineHost.addresses(none)).isEmpty();
  }

  @Test
  void readsTheLiveMachine() {
    assertThat(live.look(path("/etc")).is(FileState.Kind.FOLDER)).isTrue();
    assertThat(live.accounts().users()).containsKey("root");
    assertThat(live.mount(path("/")).point()).isEqualTo(path("/"));
    assertThat(live.service("no-such-service").status()).isEqualTo(Host.ServiceState.Status.ABSENT);
    assertThat(live.processesUsing(path("/no/such/folder"))).isEmpty();
  }

  @Test
  void resolvesNamesWithTheMachinesResolver() {
    Map<String, List<IpAddress>> found = live.resolve(Set.of("localhost", "no-such-name.invalid"));
    assertThat(found.get("localhost")).contains(new IpAddress("127.0.0.1"));
    assertThat(found.get("no-such-name.invalid")).isEmpty();
  }

  @Test
  void createsRandomHexDigits() {
    assertThat(live.randomHex(8)).matches("[0-9a-f]{16}").isNotEqualTo(live.randomHex(8));
  }

  @Test
  void seesItsOwnChanges() throws Exception {
    TestRoot host = new TestRoot(top);
    String commands = FakeCommands.install(host);
    try (var staging =
        host.host(host.real("sys"), commands, ChecksumCacheMode.WRITE).stage(path("/lib/v1"))) {
      staging.append("etcd").close();
      staging.commit();
    }
    Host machine = host.host(host.real("sys"), commands, ChecksumCacheMode.WRITE);
    machine.makeFolder(path("/data"), Ownership.root(0700));
    machine.link(path("/lib/current"), "v1");
    assertThat(machine.list(path("/lib"))).containsExactly("current", "v1");
    assertThat(machine.look(path("/data")).ownership()).contains(Ownership.root(0700));
    host.put("sbin/openrc-run", "");
    assertThat(machine.identity().openRc()).isTrue();
  }
}
