package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberIdentityTest {
  @ParameterizedTest
  @CsvSource({
    "x-k3s-m-2",
    "X-K3S-M-2",
    "x-k3s-m-2.edge.huatai.me",
  })
  void findsTheMemberByNameAndAddress(String hostname) {
    MemberIdentity who =
        MemberIdentity.of(ExampleCluster.spec(), host(hostname, "10.0.0.7", "192.168.7.12"));

    assertThat(who.member()).isEqualTo(ExampleCluster.member(2));
    assertThat(who.note()).isEmpty();
  }

  @Test
  void findsTheMemberByAddressAloneWithANote() {
    MemberIdentity who = MemberIdentity.of(ExampleCluster.spec(), host("alpine", "192.168.7.13"));

    assertThat(who.member()).isEqualTo(ExampleCluster.member(3));
    assertThat(who.note())
        .contains(
            "this host is called alpine, but its address 192.168.7.13 is that of x-k3s-m-3, so it"
                + " is used as that member");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "alpine    | 10.0.0.7                   | neither its name nor any of its"
            + " addresses is in cluster.yml",
        "x-k3s-m-1 | 10.0.0.7                   | its name is in cluster.yml, but its address is"
            + " not 192.168.7.11",
        "x-k3s-m-1 | 192.168.7.12               | its name says x-k3s-m-1, its address says"
            + " x-k3s-m-2",
        "alpine    | 192.168.7.11, 192.168.7.12 | its addresses match two members",
        "x-k3s-m-1 | 192.168.7.11, 192.168.7.12 | its addresses match two members",
        "x-k3s-m-1 | 192.168.7.12, 192.168.7.13 | its name says x-k3s-m-1, its address says"
            + " x-k3s-m-2",
      })
  void refusesEverythingElseAndShowsBothLists(String hostname, String addresses, String why) {
    Host.Identity identity = host(hostname, addresses.split(", "));

    assertThatThrownBy(() -> MemberIdentity.of(ExampleCluster.spec(), identity))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(
            ("this host, %s with %s, matches no single member: %s\n  correct this host's name or address, or cluster.yml, "
                        + Phrases.WHOSE_MEMBERS_ARE
                        + " ")
                    .formatted(hostname, addresses.replaceAll("(?=,|$)", " (eth0)"), why)
                + "x-k3s-m-1 192.168.7.11, x-k3s-m-2 192.168.7.12, x-k3s-m-3 192.168.7.13");
  }

  @ParameterizedTest
  @CsvSource({
    "x-k3s-m-2, 192.168.7.11, x-k3s-m-2",
    "alpine, 192.168.7.12, x-k3s-m-2",
    "alpine, 10.0.0.7, none",
  })
  void prefersTheNameForTheBestGuess(String hostname, String address, String likeliest) {
    Optional<String> name =
        MemberIdentity.likeliest(ExampleCluster.spec(), host(hostname, address))
            .map(m -> m.name().value());

    assertThat(name.orElse("none")).isEqualTo(likeliest);
  }

  @Test
  void reportsAHostWithoutAnAddress() {
    Host.Identity identity = host("x-k3s-m-1", "127.0.0.1", "::1");

    assertThatThrownBy(() -> MemberIdentity.of(ExampleCluster.spec(), identity))
        .hasMessageContaining(
            "this host, x-k3s-m-1 with no address, matches no single member: its name is in cluster.yml")
        .hasMessageContaining("bring its network up (rc-service networking restart");
  }

  private static Host.Identity host(String hostname, String... addresses) {
    List<Host.NetworkAddress> here =
        Stream.of(addresses).map(a -> new Host.NetworkAddress("eth0", new IpAddress(a))).toList();
    return new Host.Identity(
        hostname, here, Optional.of(Architecture.ARM64), "aarch64", true, true);
  }
}
