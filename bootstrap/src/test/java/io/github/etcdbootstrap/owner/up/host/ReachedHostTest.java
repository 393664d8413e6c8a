package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReachedHostTest {
  private static ModelPi host(int number) {
    return ModelFleets.bare().pi(number);
  }

  @Test
  void reportsAllProblems() {
    ModelPi host = host(1);
    host.answer("look", 0, "user 1000\nname pi\nmachine armv7l\nroot tmpfs\nfree 9000");
    assertThat(host.reached().problems())
        .extracting(Problem::cause)
        .allMatch(cause -> cause.startsWith("pi: "))
        .hasSize(4);
    assertThat(HostProblems.of(host.reached()).memoryProblem()).isPresent();
    assertThat(host(1).reached().problems()).isEmpty();
  }

  /** The kernel may start although files are missing. */
  @Test
  void reportsAnInterruptedInstallationOfAlpine() {
    ModelPi host = host(1);
    host.report("root ext4", "cut yes");
    assertThat(host.reached().problems())
        .singleElement()
        .extracting(Spelled::remedy)
        .asString()
        .isEqualTo(
            "erase its card with Raspberry Pi Imager, and run `card` for it on this machine");
  }

  /** Behind a router, the host is reached by an address that is not its own. */
  @Test
  void usesAnAddressOfItsOwn() {
    ModelPi host = host(1);

    host.report("reached 127.0.0.1");
    assertThat(host.reached().report().address()).contains(new IpAddress("192.168.7.11"));
  }

  /** The same login would later lead to another host. */
  @Test
  void refusesTheAddressThatK3sServersShare() {
    ModelPi host = host(1);
    host.report("shared 192.168.7.50");
    assertThat(host.reached().report().address()).contains(new IpAddress("192.168.7.11"));
    host.report("reached 192.168.7.50");
    assertThatThrownBy(host::reached)
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining(Phrases.ADDRESS_MOVES_BETWEEN_SERVERS);
  }

  /** An IPv6 address may change, so it is only used if the owner typed it. */
  @Test
  void prefersIpv4IfReachedByName() {
    ModelPi host = host(1);

    host.report("reached 2001:db8::7", "address 2001:db8::7");
    assertThat(host.reached().address()).contains(new IpAddress("192.168.7.11"));
    assertThat(ReachedHost.of(Destination.of("root@2001:db8::7"), host.connect()).address())
        .contains(new IpAddress("2001:db8::7"));
    host.unreported = "address .*";
    assertThat(host.reached().address()).contains(new IpAddress("2001:db8::7"));
  }

  @Test
  void namesNewMembersAfterTheirHosts() {
    assertThat(Inventory.newMembers(List.of(host(1).reached(), host(2).reached())))
        .containsExactly(
            Map.entry("x-k3s-m-1", "192.168.7.11"), Map.entry("x-k3s-m-2", "192.168.7.12"));
  }

  @Test
  void rejectsDefaultAndDuplicateNames() {
    ModelPi unnamed = host(1);
    unnamed.write("/etc/hostname", "alpine");
    BadInput wrong =
        catchThrowableOfType(
            BadInput.class,
            () ->
                Inventory.newMembers(
                    List.of(unnamed.reached(), host(2).reached(), host(2).reached())));
    assertThat(wrong.problems()).hasSize(2);
  }
}
