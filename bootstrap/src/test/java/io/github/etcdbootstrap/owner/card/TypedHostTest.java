package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.text.BadInput;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedHostTest {
  private static final List<ListedHost> LISTED =
      List.of(
          listed("pi-1", "192.168.7.11", "cluster.yml"),
          listed("pi-2", "192.168.7.12", "cluster.yml"),
          listed("pi-4", "192.168.7.21", "agents.yml"));

  private static ListedHost listed(String name, String address, String file) {
    return new ListedHost(new Member(new MemberName(name), new IpAddress(address)), file);
  }

  private static Member read(String typed, List<ListedHost> listed) {
    return TypedHost.of(List.of(typed.split(" "))).in("seed", listed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pi-1=192.168.7.11",
        "Pi-1 = 192.168.7.11",
        "pi-1= 192.168.7.11",
        "pi-1=root@192.168.7.11",
        "pi-1=192.168.7.11/24",
        "pi\u20111\uff1d192.168.7.11",
      })
  void readsNameAndAddressInEachForm(String typed) {
    assertThat(read(typed, List.of())).isEqualTo(LISTED.get(0).host());
    assertThat(read(typed, LISTED)).isEqualTo(LISTED.get(0).host());
  }

  @ParameterizedTest
  @ValueSource(strings = {"pi-2", "PI-2", "pi-2.example.org", "192.168.7.12"})
  void findsAHostByNameOrAddress(String typed) {
    assertThat(read(typed, LISTED)).isEqualTo(LISTED.get(1).host());
  }

  @ParameterizedTest
  @CsvSource({
    "pi-3, pi-3 has no address in seed",
    "pi-4=192.168.7.22, in agents.yml pi-4 has 192.168.7.21",
    "pi-1=192.168.7.13, in cluster.yml pi-1 has 192.168.7.11",
    "pi-3=192.168.7.12, in cluster.yml pi-2 has 192.168.7.12",
    "pi-3=192.168.7.12, etcd-bootstrap card pi-3=ADDRESS",
    "pi_3=192.168.7.13, is not a host name",
    "pi-3=192.168.7.333, not an IPv4 or IPv6 address",
    "pi-3=pi@192.168.7.13, is not a name with an address",
    "pi-3=192.168.7.13 pi-4=192.168.7.14, names several hosts, but a card is for one",
    "pi-3 pi-4, is not a name with an address",
  })
  void reportsInvalidHosts(String typed, String cause) {
    assertThatThrownBy(() -> read(typed, LISTED))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(cause);
  }
}
