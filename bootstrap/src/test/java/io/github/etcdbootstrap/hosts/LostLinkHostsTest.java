package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The laptop loses its link while a Pi restarts. The Pi is healthy, and is not blamed. */
@Tag("variants")
@Covers({"owner/up/ShowSummary", "owner/up/system/MachineRestart"})
class LostLinkHostsTest {
  private static final String DROP_ALL =
      "add table inet lost; add chain inet lost input { type filter hook input priority 0; policy drop; }";

  @AutoClose private final Laptop laptop = Laptop.withHosts(LostLinkHostsTest.class, 3);

  @Test
  void thisMachineIsSuspectedFirst() {
    SavedCluster.ETCD.putInto(laptop);
    laptop.hosts.shell(2, "touch /run/same-boot").expect(0);
    Background<Result> reboot =
        Background.begin(() -> laptop.run("host reboot x-k3s-m-2 --yes --wait 20"));
    Wait.until(
        "the Pi goes down",
        Duration.ofMinutes(4),
        () -> laptop.hosts.exec(2, "test", "-e", "/run/same-boot").exit() != 0);

    laptop.hosts.fromOutside("nft", DROP_ALL).expect(0);

    Result result = reboot.end().expect(1);
    System.out.println(result);
    assertThat(result.out())
        .contains(Phrases.NO_PI_ANSWERS)
        .doesNotContain(Phrases.IT_HAS_NOT_COME_BACK, Phrases.CLUSTER_STILL_WORKS);
  }
}
