package io.github.etcdbootstrap.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberNameTest {
  @ParameterizedTest
  @CsvSource({
    "x-k3s-m-1, x-k3s-m-1, true",
    "x-k3s-m-1, X-K3S-M-1, true",
    "x-k3s-m-1, x-k3s-m-1.edge.huatai.me, true",
    "x-k3s-m-1.edge.huatai.me, x-k3s-m-1, true",
    "x-k3s-m-1.edge.huatai.me, x-k3s-m-1.edge.huatai.me, true",
    "x-k3s-m-1.edge.huatai.me, x-k3s-m-1.other.huatai.me, false",
    "x-k3s-m-1, x-k3s-m-10, false",
    "x-k3s-m-1, x-k3s-m, false",
    "x-k3s-m-1, localhost, false",
    "x-k3s-m-1, '', false",
  })
  void aHostMayBeCalledByItsShortOrItsFullName(String member, String hostname, boolean names) {
    assertThat(new MemberName(member).matchesHostname(hostname)).isEqualTo(names);
  }

  @Test
  void isKeptInLowerCase() {
    assertThat(new MemberName("Pi-1")).isEqualTo(new MemberName("pi-1")).hasToString("pi-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a_b", "-a", "a-", "a..b", ".a", "a.", "a b", "ä", "a/b", "a\n"})
  void refusesInvalidHostNames(String name) {
    assertThatThrownBy(() -> new MemberName(name))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "is not a host name: %s. Use letters, digits and hyphens, at most 63 between two dots",
            name);
  }

  @Test
  void refusesLongNames() {
    assertThat(new MemberName("a".repeat(63)).value()).hasSize(63);
    assertThatThrownBy(() -> new MemberName("a".repeat(64)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new MemberName("a.".repeat(127) + "a"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ca", "server", "client", "x-server", "x-key", "CA"})
  void refusesTheNamesOfOtherCertificates(String name) {
    assertThatThrownBy(() -> new MemberName(name))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("is the name of a certificate file");
  }
}
