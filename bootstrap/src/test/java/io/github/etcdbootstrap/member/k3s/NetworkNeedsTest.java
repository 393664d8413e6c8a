package io.github.etcdbootstrap.member.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.PlannedOptions;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeHost;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which networks and ports of a host K3s can live with. */
class NetworkNeedsTest {
  private static final String DEFAULT = "eth0 00000000 0107A8C0 00000000";
  private static final String LAN = "eth0 0007A8C0 00000000 00FFFFFF";

  private final FakeHost host = new FakeWorld(ExampleCluster.config()).host;
  private final List<K3sNode> nodes = new ArrayList<>();

  private void file(String path, String text) {
    host.files.put(HostPath.of(path), FileState.file(Content.of(text), Ownership.root(0600)));
  }

  /** Gives the host routes, each as INTERFACE DESTINATION GATEWAY MASK. */
  private void routes(String... routes) {
    StringBuilder text =
        new StringBuilder(
            "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\n");
    for (String route : routes) {
      String[] words = route.split(" ");
      text.append(
          "%s\t%s\t%s\t0003\t0\t0\t0\t%s\t0\t0\t0\n"
              .formatted(words[0], words[1], words[2], words[3]));
    }
    file("/proc/net/route", text.toString());
  }

  private ServerNeeds needs(String arguments) {
    PlannedOptions options =
        PlannedOptions.of(
            "curl https://get.k3s.io | sh -s - server" + arguments,
            new ServerSettings(host),
            nodes);
    return new ServerNeeds(
        host, options, new NodeName(host.identity(), ExampleCluster.config(), options, nodes));
  }

  private List<String> causes(String arguments) {
    return needs(arguments).missing().stream().map(Problem::cause).toList();
  }

  @Test
  void namesAHostWithoutADefaultRoute() {
    routes(DEFAULT, LAN);
    assertThat(causes("")).isEmpty();

    routes(LAN, "* 00000000 00000000 00000000");
    assertThat(causes(""))
        .containsExactly("this host has no default route, and K3s does not start without one");
  }

  /** The second network is that of a VPN. A larger one is fine: the more precise route counts. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "eth0 00002A0A 00000000 00FFFFFF | 10.42.0.0/24 (eth0), which belongs to K3s' pods"
            + " (10.42.0.0/16)",
        "wg0 00012B0A 00000000 00FFFFFF | 10.43.1.0/24 (wg0), which belongs to K3s' services"
            + " (10.43.0.0/16)",
        "wg0 0000000A 00000000 000000FF | ",
        "docker0 000011AC 00000000 0000FFFF | "
      })
  void namesANetworkThatK3sUsesItself(String route, String cause) {
    routes(DEFAULT, LAN, route);
    assertThat(causes(""))
        .isEqualTo(Stream.ofNullable(cause).map(text -> "this host uses " + text).toList());
  }

  @Test
  void namesAnAddressThatIsInALargerNetwork() {
    host.identity =
        new Host.Identity(
            "x-k3s-m-1",
            List.of(new Host.NetworkAddress("eth0", IpAddress.read("10.42.0.11").orElseThrow())),
            Optional.empty(),
            "aarch64",
            true,
            true);
    routes(DEFAULT, "eth0 0000000A 00000000 000000FF");
    assertThat(causes(""))
        .containsExactly(
            Phrases.THIS_HOST_USES
                + " 10.42.0.11 (eth0), "
                + Phrases.WHICH_BELONGS_TO_K3S_PODS
                + " (10.42.0.0/16)");
  }

  @Test
  void printsTheOptionsForFreeNetworksBesideThoseThatWereTyped() {
    routes(DEFAULT, "eth0 00002A0A 00000000 00FFFFFF", "wg0 0000340A 00000000 0000FFFF");

    assertThat(
            Spelled.text(
                needs(" --disable traefik '--node-label=a=b c'").missing().get(0).remedy()))
        .startsWith(
            "give K3s other networks: --k3s-extra-args '--disable=traefik"
                + " '\\''--node-label=a=b c'\\'' --cluster-cidr=10.62.0.0/16"
                + " --service-cidr=10.63.0.0/16 --cluster-dns=10.63.0.10'");
    assertThat(causes(" --cluster-cidr=10.62.0.0/16 --service-cidr=10.63.0.0/16")).isEmpty();
  }

  @Test
  void readsTheNetworksFromAllPlacesWhereTheyCanBeSet() {
    routes(DEFAULT, LAN);
    String cause =
        "this host uses 192.168.7.0/24 (eth0), which belongs to K3s' pods (192.168.0.0/16)";
    assertThat(causes(" --cluster-cidr 192.168.0.0/16")).containsExactly(cause);

    K3sNode other =
        new K3sNode(
            "a",
            "192.168.7.12",
            Optional.empty(),
            List.of("server", "--cluster-cidr", "192.168.0.0/16"),
            true);
    nodes.add(other);
    assertThat(causes("")).containsExactly(cause);
    assertThat(Spelled.text(needs("").missing().get(0).remedy()))
        .contains("cannot change its own later");

    file("/etc/rancher/k3s/config.yaml", "cluster-cidr: 10.52.0.0/16\n");
    assertThat(causes("")).isEmpty();
    file(
        "/etc/rancher/k3s/config.yaml.d/net.yaml", "cluster-cidr: [192.168.0.0/16, 'fd00::/56']\n");
    assertThat(causes("")).containsExactly(cause);

    file("/etc/init.d/k3s", "#!/sbin/openrc-run\n");
    assertThat(causes("")).as("K3s has routes of its own").isEmpty();
  }

  @Test
  void namesAWebServerUnlessTraefikIsOff() {
    host.listeners.add(
        new Host.Listener(
            IpAddress.read("0.0.0.0").orElseThrow(),
            80,
            Optional.of(new Host.Process(7, "lighttpd"))));

    assertThat(needs("").warnings())
        .containsExactly(
            "K3s' Traefik takes over port 80 of lighttpd (PID 7): to prevent that, install K3s with"
                + " --disable traefik");
    assertThat(needs(" --disable metrics-server,traefik").warnings()).isEmpty();
    file("/etc/rancher/k3s/config.yaml", "disable:\n  - servicelb\n");
    assertThat(needs("").warnings()).isEmpty();
  }
}
