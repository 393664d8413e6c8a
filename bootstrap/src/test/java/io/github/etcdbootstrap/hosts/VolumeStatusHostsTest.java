package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.ResticOnLaptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.WritingPod;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the messages about copies of volumes while the NAS refuses the login. */
@Tag("variants")
@Covers({
  "bootstrap/src/test/resources/k3s/",
  "core/k3s/",
  "member/k3s/",
  "openrc/volume-store.initd",
  "owner/up/report/",
  "sh/lib/k3s-data-dir",
  "sh/lib/machine-*",
  "sh/ssh/k3s-folder",
  "sh/ssh/report",
  "sh/ssh/vitals",
  "sh/volumes/",
  "test-fixtures/restic/"
})
class VolumeStatusHostsTest {
  private static final String REFUSED =
      "your own store has had no copies from x-k3s-m-3 for two days: ";

  @AutoClose private final Laptop laptop = Laptop.withHosts(VolumeStatusHostsTest.class, 3);

  /** The store of the first member stands for the NAS. */
  @Test
  void namesThePlaceAndReplacesTheCardWithACopyOnOtherPis() throws IOException {
    SavedCluster.ETCD.putInto(laptop);
    K3sOnLaptop.into(laptop.shared("k3s"), VolumeStatusHostsTest.class);
    ResticOnLaptop.into(laptop);
    for (int host = 1; host <= 3; host++) {
      ResticOnLaptop.connect(laptop, host);
    }
    Files.writeString(
        laptop.seed("volume-store"), "rest:https://pis:wrong@192.168.7.11:2382/pis\n");
    laptop.up("--k3s", "--yes").expect(0);
    WritingPod pod = new WritingPod(laptop, 3, "photos");
    laptop
        .hosts
        .shell(3, "mkdir -p %1$s && echo holiday >%1$s/film".formatted(pod.folder))
        .expect(0);

    assertThat(pod.copies("copy").expect(0).err()).contains("401 Unauthorized");

    assertThat(laptop.hosts.exec(3, "ls", "/var/lib/etcd-bootstrap/volumes/listed").exit())
        .as("K3s gave its list")
        .isZero();
    assertThat(laptop.run("status").expect(0).out())
        .contains(
            "| home/photos | x-k3s-m-3 | "
                + Phrases.LESS_THAN_HOUR_AGO
                + " | x-k3s-m-1, x-k3s-m-2 |")
        .containsPattern(REFUSED + ".*401 Unauthorized");
    Result verified = laptop.hosts.exec(3, Duration.ofMinutes(5), "etcd-bootstrap", "verify");
    assertThat(verified.exit()).isNotZero();
    assertThat(verified.out()).contains(REFUSED);
    assertThat(laptop.up("--replace", TestHosts.name(3), "--yes").expect(0).out())
        .containsSubsequence(Phrases.ONCE_MORE_AND_READING_COPIES, Phrases.SWITCHING_OFF);
  }
}
