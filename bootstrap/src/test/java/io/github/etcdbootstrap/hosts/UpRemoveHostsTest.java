package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** After `cluster destroy`, the disk of a host has the same files as before the first `up`. */
@Tag("up")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({"owner/command/", "owner/up/remove/", "sh/ssh/remove"})
class UpRemoveHostsTest {
  private static final String VOLUME = "/var/lib/rancher/k3s/storage/pvc-1_default_data";

  @AutoClose private final Laptop laptop = Laptop.withHosts(UpRemoveHostsTest.class, 3);

  /** Files of syslog, of the ssh server, and of the accounts, whose contents are compared. */
  private static final String OF_ALPINE =
      "/(var/log/messages|etc/dropbear/.*|etc/(passwd|group|shadow)-?): .*";

  /** A folder of Alpine is in this layer of the disk once something in it was changed. */
  private static final String FOLDER = ".*: not there → \\{gid=0, mode=16877, uid=0}";

  private final Map<Integer, DiskSnapshot> before = new TreeMap<>();
  private final Map<Integer, String> listedBefore = new TreeMap<>();

  @Test
  @Order(1)
  @RunsJobs("remove-member")
  void removesEverythingFromAHost() throws IOException {
    laptop.knowing("3.5.35");
    for (int host : new int[] {1, 2, 3}) {
      before.put(host, DiskSnapshot.ofAllContents(laptop.hosts.disk(host)));
      listedBefore.put(host, list(host));
    }
    laptop.up(Laptop.login(1), Laptop.login(2), Laptop.login(3)).expect(0);
    Path files = K3sOnLaptop.files(UpRemoveHostsTest.class);
    laptop.up("--k3s", "--yes", "--k3s-airgap", files.toString()).expect(0);
    TestFolder.remove(files);
    laptop.hosts.shell(3, "mkdir -p " + VOLUME).expect(0);
    refusesAMemberThatTheOthersNeed();

    Result removed = laptop.up("--remove", "x-k3s-m-3", "--yes").expect(0);

    assertThat(removed.out()).contains("default/data on x-k3s-m-3", "2 of 2 members");
    assertThat(laptop.seed("cluster.yml")).content().doesNotContain("x-k3s-m-3");
    assertThat(laptop.hosts.exec(1, "/usr/local/bin/k3s", "kubectl", "get", "nodes").out())
        .contains("x-k3s-m-2 Ready")
        .doesNotContain("x-k3s-m-3");
    isAsBefore(3);
    assertThat(laptop.up().expect(0).out())
        .contains(TestHosts.name(2) + ": " + Phrases.NOTHING_TO_CHANGE);
  }

  /** It is listed as an agent too, which nobody would need for a majority. */
  private void refusesAMemberThatTheOthersNeed() throws IOException {
    Files.writeString(laptop.seed("agents.yml"), "x-k3s-m-3: " + Laptop.login(3) + "\n");
    TestCluster.of(laptop, 3).loseMember(2);
    assertThat(laptop.up("--remove", "x-k3s-m-3", "--yes").expect(4).out())
        .contains("refused: " + Phrases.K3S_KEEPS_RUNNING_ON + " x-k3s-m-3", "ready: x-k3s-m-2");
    laptop.hosts.shell(1, ". /etc/profile.d/etcd.sh; etcdctl put still works").expect(0);
    laptop.hosts.boot(2);
    laptop.letIn(2);
  }

  @Test
  @Order(2)
  @RunsJobs("remove-cluster")
  void removesTheWholeCluster() throws IOException {
    assertThat(laptop.up(Laptop.login(3)).expect(0).out()).contains("3 of 3 members");
    String birth = Files.readString(laptop.seed("birth.yml"));

    laptop.onTerminal("k3s", "up", "--remove").expect(0);

    for (int host : new int[] {1, 2, 3}) {
      isAsBefore(host);
    }
    assertThat(laptop.seed("birth.yml")).doesNotExist();
    assertThat(laptop.seed("snapshots").toFile().list()).anyMatch(name -> name.endsWith(".db"));
    assertThat(laptop.up().expect(0).out()).contains("3 of 3 members");
    assertThat(laptop.seed("birth.yml")).content().isNotEqualTo(birth);
  }

  /** Returns the folders and the accounts of a host. */
  private String list(int host) {
    return laptop
        .hosts
        .shell(host, "find / -xdev -type d | sort; cat /etc/passwd /etc/group /etc/shadow")
        .expect(0)
        .out();
  }

  private void isAsBefore(int host) {
    DiskSnapshot now = DiskSnapshot.ofAllContents(laptop.hosts.disk(host));
    assertThat(now.changesSince(before.get(host)))
        .filteredOn(change -> !change.matches(OF_ALPINE) && !change.matches(FOLDER))
        .isEmpty();
    assertThat(list(host)).isEqualTo(listedBefore.get(host));
  }
}
