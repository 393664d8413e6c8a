package io.github.etcdbootstrap.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostRoutesTest {
  private static final String OWN =
      "2: eth0@if7    inet 192.168.7.11/24 brd 192.168.7.255 scope global eth0\\       valid_lft forever\n";

  private static Optional<Problem> problem(String address, String output, String covered) {
    return HostRoutes.parse(OWN + output)
        .problem(
            new Member(new MemberName("pi"), new IpAddress(address)),
            source -> source.value().equals(covered));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2: eth0    inet 192.168.7.40/32 scope global eth0",
        "2: eth0    inet 192.168.7.40/24 scope global secondary eth0",
        "1: lo    inet 192.168.7.40/32 scope host lo"
      })
  void findsAnAddressThatMoves(String line) {
    assertThat(problem("192.168.7.40", line, "192.168.7.11").orElseThrow().toString())
        .contains("as a secondary address", "by its own address, 192.168.7.11");
    assertThat(problem("192.168.7.11", line, "")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"wlan0, 192.168.7.111, 24", "tailscale0, 100.64.0.7, 32"})
  void findsAnotherSource(String device, String source, int prefix) {
    String output =
        "3: %1$s    inet %2$s/%3$d scope global\nroute 192.168.7.12 192.168.7.12 dev %1$s table 52 src %2$s uid 0"
            .formatted(device, source, prefix);

    assertThat(problem("192.168.7.11", output, "").orElseThrow().cause())
        .contains("from %s (%s)".formatted(source, device));
    assertThat(problem("192.168.7.11", output, source))
        .as("etcd accepts what the certificate covers")
        .isEmpty();
  }

  @Test
  void findsATemporaryIpv6Source() {
    String output =
        """
        2: eth0    inet6 fd00::11/64 scope global
        2: eth0    inet6 fd00::abcd/64 scope global secondary dynamic
        route fd00::12 fd00::12 from :: dev eth0 src fd00::abcd metric 256
        """;

    assertThat(Spelled.text(problem("fd00::11", output, "").orElseThrow().remedy()))
        .contains("remove fd00::abcd from eth0");
  }

  @Test
  void acceptsAVpnAddressAndAMemberWithoutARoute() {
    assertThat(
            problem(
                "100.64.0.7",
                "3: wg0    inet 100.64.0.7/32 scope global wg0\nroute 100.64.0.8 ip: RTNETLINK answers: Network unreachable",
                ""))
        .isEmpty();
  }
}
