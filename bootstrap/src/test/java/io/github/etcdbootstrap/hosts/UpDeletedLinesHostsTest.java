package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.EtcdMemberList;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same as {@link DeletedLinesHostsTest}, for an owner who uses `up`. */
@Tag("variants")
@Covers({
  "owner/up/etcd/FindLeader",
  "owner/up/host/FinalMemberStates",
  "owner/up/remove/",
  "owner/up/restore/OldVoters",
  "owner/up/restore/SurvivorsList"
})
class UpDeletedLinesHostsTest {
  private static final Pattern REMOVAL = Pattern.compile("host remove (\\S+)");

  @AutoClose private final Laptop laptop = Laptop.withHosts(UpDeletedLinesHostsTest.class, 3);

  @Test
  void countsTheVotersAndRemovesThemAsPrinted() throws IOException {
    SavedCluster.ETCD.putInto(laptop);
    TestCluster cluster = TestCluster.of(laptop, 3);
    deleteTwoLines();

    assertThat(laptop.up().expect(0).out()).contains("3 of 3 members", "host remove x-k3s-m-3");
    assertThat(laptop.up("--plan").expect(0).out()).contains("host remove x-k3s-m-3");
    assertThat(laptop.run("status").expect(0).out())
        .startsWith("Warning: ")
        .contains("host remove x-k3s-m-2", "host remove x-k3s-m-3");

    cluster.hosts.switchOff(2, 3);
    Wait.until("the quorum is lost", Duration.ofMinutes(2), () -> !cluster.isHealthy(1));
    assertThat(laptop.up().expect(1).out().lines().filter(line -> line.contains("do: ")))
        .first(STRING)
        .contains("switch x-k3s-m-2 and x-k3s-m-3 on");
    cluster.hosts.boot(2, 3);
    laptop.letIn(2);
    laptop.letIn(3);
    cluster.awaitHealthy(cluster.all());

    Result last = removeAsPrinted(removeAsPrinted(laptop.up().expect(0)));

    assertThat(last.out()).doesNotContainPattern(REMOVAL);
    assertThat(EtcdMemberList.by(cluster, 1).idsByName()).containsOnlyKeys(TestHosts.name(1));
    assertThat(cluster.signsOfEtcd(2) + cluster.signsOfEtcd(3)).isEmpty();
  }

  @Test
  void aRestoreNamesTheVotersThatAreOff() throws IOException {
    SavedCluster.ETCD.putInto(laptop);
    TestCluster cluster = TestCluster.of(laptop, 3);
    cluster.etcdctl(1, "put state saved").expect(0);
    String file = firstMatch("manual-\\w+\\.db", laptop.run("snapshot", "save").expect(0));
    deleteTwoLines();
    // After this no copy of cluster.yml has the lines, and after the boot only /members answers.
    laptop.up().expect(0);
    cluster.hosts.switchOff(1, 2, 3);
    cluster.hosts.boot(1);
    laptop.letIn(1);

    Result refused = laptop.run("cluster", "restore", file, "--yes").expect(4);
    String printed = firstMatch("cluster restore .*--yes", refused);
    assertThat(printed).contains(file + " --lost x-k3s-m-2 --lost x-k3s-m-3");
    assertThat(laptop.up("--wait", "5").expect(1).out()).contains("cluster restore");

    assertThat(laptop.run(printed.split(" ")).expect(0).out())
        .contains("x-k3s-m-2 and x-k3s-m-3", "up root@ADDRESS");
    cluster.hosts.boot(2);
    laptop.letIn(2);
    laptop.up(Laptop.login(2)).expect(0);
    assertThat(EtcdMemberList.by(cluster, 2).idsByName())
        .containsOnlyKeys(TestHosts.name(1), TestHosts.name(2));
    assertThat(cluster.readFrom(2, "state")).contains("saved");
  }

  private void deleteTwoLines() throws IOException {
    Path inventory = laptop.seed("cluster.yml");
    Files.writeString(
        inventory, Files.readString(inventory).replaceAll(",?\\s*x-k3s-m-[23]: [\\d.]+", ""));
  }

  private static String firstMatch(String pattern, Result result) {
    assertThat(result.out()).containsPattern(pattern);
    return Pattern.compile(pattern)
        .matcher(result.out())
        .results()
        .findFirst()
        .orElseThrow()
        .group();
  }

  private Result removeAsPrinted(Result before) {
    String name = REMOVAL.matcher(before.out()).results().findFirst().orElseThrow().group(1);
    return laptop.run("host", "remove", name, "--yes").expect(0);
  }
}
