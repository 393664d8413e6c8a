package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.IpAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalNetworksTest {
  private final LocalNetworks laptop =
      new LocalNetworks(
          List.of(
              new Subnet(new IpAddress("192.168.1.20"), 24),
              new Subnet(new IpAddress("100.64.0.3"), 32),
              new Subnet(new IpAddress("fd00::20"), 64)),
          List.of());

  @Test
  void readsTheGatewaysOfLinux() {
    String routes =
        """
        Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT
        tun0\t00000000\t00000000\t0001\t0\t0\t50\t00000000\t0\t0\t0
        tun1\t00000000\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0
        eth0\t00000000\tFE01A8C0\t0003\t0\t0\t100\t00000000\t0\t0\t0
        eth0\t0009A8C0\t0901A8C0\t0003\t0\t0\t100\t00FFFFFF\t0\t0\t0
        """;

    assertThat(LocalNetworks.gatewaysIn(routes)).containsExactly(new IpAddress("192.168.1.254"));
  }

  @Test
  void readsTheGatewaysOfMacOs() {
    String routes =
        """
        Routing tables

        Internet:
        Destination        Gateway            Flags               Netif Expire
        default            link#22            UCSg                utun4
        default            192.168.1.254      UGScIg                en0
        127                127.0.0.1          UCS                   lo0

        Internet6:
        default            fe80::1%en0        UGcg                  en0
        """;

    assertThat(LocalNetworks.gatewaysIn(routes)).containsExactly(new IpAddress("192.168.1.254"));
  }

  @Test
  void warnsOfAnAddressThatIsElsewhereOrItsOwn() {
    assertThat(laptop.warning(new IpAddress("192.168.1.11"))).isEmpty();
    assertThat(laptop.warning(new IpAddress("fd00::11"))).isEmpty();
    assertThat(laptop.warning(new IpAddress("192.168.7.11")).orElseThrow())
        .contains("none of this machine's networks (it has 192.168.1.20/24, 100.64.0.3/32)");
    assertThat(laptop.warning(new IpAddress("192.168.1.20")).orElseThrow())
        .contains("this machine's own address");
  }
}
