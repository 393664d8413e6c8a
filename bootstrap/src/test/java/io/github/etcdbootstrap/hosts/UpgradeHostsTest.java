package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.FixturePrograms;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Members;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.WriteLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Clusters and cards of the oldest supported JAR continue with this one. test-fixtures/old-jar
 * builds the old JAR.
 */
@Tag("upgrades")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({
  "core/program/",
  "resources/",
  "sh/bin/etcdctl",
  "sh/lib/clock-*",
  "test-fixtures/old-jar"
})
class UpgradeHostsTest {
  private static final String FIRST = "first/etcd-bootstrap.jar";
  private static final String RUN_FIRST = "java -jar /opt/target/" + FIRST;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @AutoClose private TestCluster cluster;

  @BeforeAll
  void up() {
    FixturePrograms.buildOldJar("4b5460d", Path.of("target", FIRST));
    cluster = TestCluster.ofBareHosts(UpgradeHostsTest.class, 3, "--manage-hosts");
  }

  @BeforeEach
  void bare() {
    cluster.startFromBare();
  }

  @Test
  void continuesACluster() {
    cluster.onEach(RUN_FIRST, cluster.all());

    assertContinues("formed by the first JAR");
  }

  @Test
  void continuesWithBakedCards() {
    cluster.hosts.powerCut(cluster.all());
    Stream.of(cluster.all()).forEach(this::bakeByTheFirst);
    cluster.hosts.timedBoot(cluster.all());
    cluster.awaitHealthy(cluster.all());

    assertContinues("cards baked by the first JAR");
    cluster.hosts.powerCut(cluster.all());
    cluster.hosts.timedBoot(cluster.all());
    cluster.awaitHealthy(cluster.all());
  }

  @Test
  void continuesAClusterThatWasTakenOver() {
    cluster.makeByHand("/usr/local/bin", "supervised");
    Stream.of(cluster.all()).forEach(host -> cluster.hosts.shell(host, RUN_FIRST).expect(0));

    assertContinues("taken over by the first JAR");
  }

  private void bakeByTheFirst(int host) {
    Path root = cluster.hosts.cardOut(host);
    try {
      String jar = Path.of("target", FIRST).toAbsolutePath().toString();
      List<String> bake = List.of("java", "-jar", jar, "bake", "--root", root.toString());
      String seed = cluster.seed.folder().toString();
      LocalCommand.run(
              Map.of(), LIMIT, Stream.concat(bake.stream(), Stream.of("--seed", seed)).toList())
          .expect(0);
    } finally {
      cluster.hosts.cardIn(host);
    }
  }

  private void assertContinues(String what) {
    cluster.awaitVoters(1, cluster.seed.version());
    Members before = new Members(cluster.status(1));
    Set<String> changes = new TreeSet<>();
    try (WriteLoad load = WriteLoad.begin(cluster)) {
      for (int host : cluster.all()) {
        changes.addAll(kinds(host));
        cluster.run(host).expect(0);
        assertThat(kinds(host)).isEmpty();
        load.awaitMore();
      }
      System.out.println(what + ": " + changes + "; " + load.endAndFindAll());
    }
    // The program's files, cron and the card's queue may change, but not the cluster or its data.
    assertThat(changes).isSubsetOf("write-file", "run-cron", "shorten-queue");
    assertThat(new Members(cluster.status(1)).idsByName()).isEqualTo(before.idsByName());
  }

  private List<String> kinds(int host) {
    return Stream.of(cluster.json(host, "plan", "--json").getAsJsonArray("changes"))
        .flatMap(changes -> changes.asList().stream())
        .map(JsonElement::getAsJsonObject)
        .map(change -> change.get("kind").getAsString())
        .toList();
  }
}
