package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.text.BadInput;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CardNetworkTest {
  private static CardNetwork of(String address, Integer prefix, String gateway, String... dns) {
    return CardNetwork.of(
        "eth1",
        new IpAddress(address),
        Optional.ofNullable(prefix),
        Optional.ofNullable(gateway).map(IpAddress::new),
        Stream.of(dns).map(IpAddress::new).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "192.168.7.11, , , '192.168.7.11/24 on eth1, gateway 192.168.7.1, DNS 192.168.7.1'",
    "192.168.7.11, 16, , '192.168.7.11/16 on eth1, gateway 192.168.0.1, DNS 192.168.0.1'",
    "10.200.255.255, 8, , '10.200.255.255/8 on eth1, gateway 10.0.0.1, DNS 10.0.0.1'",
    "192.168.7.1, , 192.168.7.254, '192.168.7.1/24 on eth1, gateway 192.168.7.254, DNS"
        + " 192.168.7.254'",
  })
  void guessesTheUsualSettings(String address, Integer prefix, String gateway, String all) {
    assertThat(of(address, prefix, gateway)).hasToString(all);
  }

  @ParameterizedTest
  @CsvSource({
    "192.168.7.1, , , is also the router's address",
    "192.168.7.0, , , a whole network",
    "192.168.7.255, , , a whole network",
    "192.168.7.11, 31, , expected a network of 8 to 30 bits",
    "192.168.7.11, 0, , expected a network of 8 to 30 bits",
    "192.168.7.11, , 192.168.8.1, is not in the network",
    "192.168.7.11, , fd00::1, is not in the network",
    "127.0.0.5, , , is not the address of a single host",
    "224.0.0.5, , , is not the address of a single host",
    "fd00::11, , , the name server of an IPv6 network cannot be guessed",
  })
  void reportsInvalidSettings(String address, Integer prefix, String gateway, String cause) {
    assertThatThrownBy(() -> of(address, prefix, gateway))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(cause);
  }

  @Test
  void needsNoGatewayForIpv6() {
    CardNetwork network = of("fd00::11", null, null, "fd00::1", "fd00::2");
    assertThat(network.interfaces())
        .endsWith("auto eth1\niface eth1 inet6 static\n\taddress fd00::11\n\tnetmask 64\n");
    assertThat(network.resolvers()).isEqualTo("nameserver fd00::1\nnameserver fd00::2\n");
    assertThat(of("fd00::11", null, "fe80::1", "fd00::1").gateway())
        .isEqualTo(Optional.of(new IpAddress("fe80::1")));
    assertThat(List.of(network.toString())).first().asString().contains("gateway by IPv6");
  }

  @ParameterizedTest
  @CsvSource({"8, 255.0.0.0", "20, 255.255.240.0", "24, 255.255.255.0", "30, 255.255.255.252"})
  void convertsThePrefixToAMask(int prefix, String mask) {
    assertThat(of("10.1.2.10", prefix, null).interfaces()).contains("netmask " + mask + "\n");
  }
}
