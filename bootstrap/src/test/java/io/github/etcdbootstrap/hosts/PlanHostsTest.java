package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Members;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import java.time.Instant;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * `plan` lists every change that `apply` makes, and changes nothing. Also tests the output of
 * `verify` and `status`.
 */
@Tag("clusters")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({"core/host/", "member/command/", "member/wiring/"})
class PlanHostsTest {
  private static final int WRONG_INPUT = 2;
  private static final int PENDING = 3;

  @AutoClose
  private final TestCluster cluster = TestCluster.ofBareHosts(getClass(), 3, "--manage-hosts");

  @BeforeEach
  void bare() {
    cluster.startFromBare();
  }

  @Test
  void planChangesNothing() {
    DiskSnapshot disk = DiskSnapshot.of(cluster.hosts.disk(1));
    DiskSnapshot seed = DiskSnapshot.of(cluster.seed.stick());

    cluster.run(1, "plan").expect(PENDING);
    cluster.run(1, "plan", "--json").expect(PENDING);

    assertThat(DiskSnapshot.of(cluster.hosts.disk(1)).changesSince(disk)).isEmpty();
    assertThat(DiskSnapshot.of(cluster.seed.stick()).changesSince(seed)).isEmpty();
    assertThat(cluster.hosts.shell(1, "ls -d /run/etcd-bootstrap").exit()).isNotZero();
  }

  /** If all certificates seem to have expired, the clock may be wrong. */
  @Test
  void aClockFarAheadChangesNothing() {
    cluster.hosts.powerCut(1);
    cluster.hosts.clock(1, Instant.parse("2100-01-02T00:00:00Z"));
    cluster.hosts.boot(1);
    try {
      DiskSnapshot disk = DiskSnapshot.of(cluster.hosts.disk(1));
      DiskSnapshot seed = DiskSnapshot.of(cluster.seed.stick());
      for (String command : List.of("apply", "plan")) {
        assertThat(cluster.run(1, command).expect(WRONG_INPUT).err())
            .contains(Phrases.CLOCK_SAYS + " 2100-01-02 ", Phrases.IF_CLOCK_IS_WRONG)
            .doesNotContain(Phrases.A_BUG);
      }
      assertThat(DiskSnapshot.of(cluster.hosts.disk(1)).changesSince(disk)).isEmpty();
      assertThat(DiskSnapshot.of(cluster.seed.stick()).changesSince(seed)).isEmpty();
    } finally {
      cluster.hosts.clockRight(1);
    }
  }

  /**
   * The first host starts the cluster, the second one completes the majority, and the third one
   * joins.
   */
  @Test
  void planListsEveryChangeOfApply() {
    assertThat(cluster.run(1, "verify").exit()).as("on a bare host").isEqualTo(1);
    for (int host : cluster.all()) {
      List<String> planned = cluster.run(host, "plan").expect(PENDING).lines();
      if (host == 1) {
        assertThat(summaries(cluster.json(1, "plan", "--json"))).isEqualTo(planned);
      }

      List<String> made = changes(cluster.run(host, "--verbose").expect(0));

      assertThat(made).isEqualTo(planned).hasSizeGreaterThan(20);
      if (host == 1) {
        assertThat(cluster.run(1, "verify").exit())
            .as("while it waits for the others")
            .isEqualTo(1);
      }
    }
    assertVerifySucceeds();
    assertStatusHasJson();
    assertEtcdctlWorksInALoginShell();
  }

  @Test
  void planHasJson() {
    JsonObject plan = cluster.json(1, "plan", "--json");

    assertThat(plan.keySet()).containsExactly("host", "changes", "refusal", "row");
    assertThat(plan.get("host").getAsString()).isEqualTo(TestHosts.name(1));
    assertThat(plan.get("refusal").isJsonNull()).isTrue();
    for (JsonElement change : plan.getAsJsonArray("changes")) {
      assertThat(change.getAsJsonObject().keySet()).containsExactly("kind", "target", "summary");
    }
  }

  private void assertVerifySucceeds() {
    cluster.run(2, "verify").expect(0);
    for (int host : cluster.all()) {
      assertThat(cluster.run(host, "plan").expect(0).out())
          .isEqualTo(Phrases.NOTHING_TO_CHANGE + "\n");
    }
    assertThat(cluster.json(2, "plan", "--json").getAsJsonArray("changes")).isEmpty();
  }

  /** Many guides use flags, so etcdctl must work with them despite the variables. */
  private void assertEtcdctlWorksInALoginShell() {
    String flags =
        " --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/ca.pem --cert=/etc/etcd/client.pem"
            + " --key /etc/etcd/client-key.pem";
    for (String options : List.of("", " --endpoints=https://127.0.0.1:2379", flags)) {
      String line = "ETCDCTL_COMMAND_TIMEOUT=60s etcdctl%s endpoint health".formatted(options);
      Result health = cluster.hosts.exec(2, "env", "-i", "/bin/sh", "-lc", line).expect(0);
      assertThat(health.out() + health.err()).contains("is healthy");
    }
  }

  /** Loading these classes would take most of the time of a run without changes. */
  @Test
  void loadsGrpcOnlyIfItIsNeeded() {
    cluster.form();
    String client = "^(io\\.(etcd|grpc|netty)|sun\\.security\\.ssl)\\..*";
    assertThat(loadedBy("plan"))
        .contains("io.github.etcdbootstrap.member.plan.Planner")
        .noneMatch(name -> name.matches(client));
    assertThat(loadedBy("apply --unattended"))
        .contains("io.github.etcdbootstrap.member.plan.Planner")
        .noneMatch(name -> name.matches(client));
    assertThat(loadedBy("status")).anyMatch(name -> name.matches(client));
  }

  private List<String> loadedBy(String command) {
    String log = "/run/loaded";
    String java =
        "java -Xlog:class+load:file=%s -jar %s %s".formatted(log, TestCluster.JAR, command);
    cluster.hosts.shell(1, java).expect(0);
    String names = "sed -n 's/.*\\] \\([^ ]*\\) source: .*/\\1/p' " + log;
    return cluster.hosts.shell(1, names).expect(0).lines();
  }

  private void assertStatusHasJson() {
    Result result = cluster.run(2, "status", "--json").expect(0);
    JsonObject status = JsonParser.parseString(result.out()).getAsJsonObject();

    assertThat(status.keySet())
        .containsExactly(
            "cluster", "members", "allIsWell", "verdict", "pis", "problems", "notes", "facts");
    assertThat(status.getAsJsonObject("cluster").keySet()).containsExactly("id", "name");
    assertThat(new Members(status).all()).hasSize(3);
    for (JsonObject member : new Members(status).all()) {
      assertThat(member.keySet())
          .containsExactly(
              "name",
              "id",
              "peerUrls",
              "clientUrls",
              "endpoint",
              "version",
              "dbSize",
              "dbSizeInUse",
              "leader",
              "learner",
              "raftTerm",
              "raftIndex",
              "raftAppliedIndex",
              "healthy",
              "errors");
    }
    String listedByEtcd = cluster.etcdctl(1, "member list").out();
    new Members(status).idsByName().values().forEach(id -> assertThat(listedByEtcd).contains(id));
    assertThat(result.err()).isEmpty();
    assertThat(cluster.run(3, "status").expect(0).out())
        .startsWith(Phrases.ALL_IS_WELL)
        .contains("| x-k3s-m-3 |");
  }

  /** Returns the changes that `apply` printed, without its first line and its summary. */
  static List<String> changes(Result apply) {
    return apply.lines().stream()
        .skip(1)
        .takeWhile(line -> !line.startsWith("  disk "))
        .map(String::strip)
        .toList();
  }

  private static List<String> summaries(JsonObject plan) {
    return StreamSupport.stream(plan.getAsJsonArray("changes").spliterator(), false)
        .map(change -> change.getAsJsonObject().get("summary").getAsString())
        .toList();
  }
}
