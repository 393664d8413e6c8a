package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.JobCluster;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.SickHost;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server whose K3s is suspended comes back by what `up` prints, and by `host reboot`. */
@Tag("variants")
@Covers({"owner/up/gate/", "owner/up/system/", "sh/bin/k3s-needs", "sh/ssh/k3s"})
class HungK3sHostsTest {
  private static final int HUNG = 2;
  private static final String NAME = TestHosts.name(HUNG);

  @AutoClose private final Laptop laptop = Laptop.withHosts(HungK3sHostsTest.class, 3);
  private final SickHost server = new SickHost(laptop.hosts, HUNG);

  @Test
  void comesBackByThePrintedRestartAndByAReboot() {
    SavedCluster.K3S.putInto(laptop);
    laptop.hosts.shell(HUNG, "mkdir -p /etc/local.d; cd /; " + JobCluster.SSH_AT_BOOT).expect(0);
    String hung = server.process();
    server.inflict(LastingFault.K3S_HANGS);
    awaitNode("NotReady");

    String said = laptop.up().expect(1).out();
    assertThat(server.process()).as("it may only be slow").isEqualTo(hung);
    laptop
        .type(
            Pattern.compile("ssh .* restart")
                .matcher(said)
                .results()
                .findFirst()
                .orElseThrow()
                .group(),
            "")
        .expect(0);
    laptop.hosts.shell(HUNG, "[ ! -e /proc/%s/exe ]".formatted(hung)).expect(0);
    laptop.up().expect(0);
    awaitNode("Ready");

    laptop.hosts.shell(HUNG, "touch /run/same-boot").expect(0);
    server.inflict(LastingFault.K3S_HANGS);
    laptop.run("host reboot --yes", NAME).expect(0);
    laptop.hosts.shell(HUNG, "[ ! -e /run/same-boot ]").expect(0);
    awaitNode("Ready");
  }

  private void awaitNode(String state) {
    String listed = "k3s kubectl get nodes | grep -E '^%s +%s '".formatted(NAME, state);
    Wait.until(
        NAME + " is " + state,
        Duration.ofMinutes(4),
        () -> laptop.hosts.shell(1, listed).exit() == 0);
  }
}
