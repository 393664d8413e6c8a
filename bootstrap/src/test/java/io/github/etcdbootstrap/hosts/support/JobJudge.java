package io.github.etcdbootstrap.hosts.support;

import static io.github.etcdbootstrap.hosts.support.JobCluster.THIRD;

import io.github.etcdbootstrap.hosts.support.JobRow.Cost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Judges each cell of the table of jobs by the same rules. It looks at the hosts, and reads the
 * program's output only for the warnings that allow a cost.
 *
 * <ol>
 *   <li>The command never costs the majority.
 *   <li>No acknowledged write and no file of a volume is lost.
 *   <li>Exit code 0 means that the job is done.
 *   <li>In the end all members and nodes are healthy, no node is closed, and the stores of the
 *       volume answer.
 * </ol>
 */
final class JobJudge implements AutoCloseable {
  private static final Duration SETTLING = Duration.ofSeconds(90);
  private static final Duration PAUSE = Duration.ofSeconds(4);

  /** Prints what is wrong with a member. A learner refuses to read. */
  private static final String MEMBER_CHECK =
      """
      ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 etcdctl get x >/dev/null 2>&1 || echo its etcd is not healthy
      """;

  /** Prints what is wrong with a node, by what a server of K3s says about it. */
  private static final String NODE_CHECK =
      """
      ask() { timeout 20 k3s kubectl --kubeconfig /var/lib/rancher/k3s/agent/kubelet.kubeconfig \
        get node $(hostname) --no-headers -o custom-columns=$1; }
      ask 'A:.status.conditions[?(@.type=="Ready")].status,B:.status.nodeInfo.bootID' |
        grep -q "^True *$(cat /proc/sys/kernel/random/boot_id)" || echo its node is not ready
      [ "$(ask VALUE:.spec.unschedulable)" != true ] || echo its node is closed
      """;

  /** Prints why a store of this node's copies cannot be read. */
  private static final String STORES_CHECK =
      "[ ! -e /etc/periodic/hourly/k3s-volumes ] || /usr/local/lib/etcd-bootstrap/k3s-volumes list 2>&1 >/dev/null || true";

  private final JobCluster cluster;
  private final JobRow job;
  private final List<String> findings = new ArrayList<>();
  private final StringBuilder said = new StringBuilder();
  private final String file = UUID.randomUUID().toString();
  private Optional<WriteLoad> load = Optional.empty();
  private boolean hadMajority;

  JobJudge(JobCluster cluster, JobRow job) {
    this.cluster = cluster;
    this.job = job;
  }

  /** Starts the writes and makes the file that must not be lost. */
  void begin() {
    if (job.stage != JobCluster.Stage.BARE) {
      load = Optional.of(WriteLoad.beginLight(cluster.etcd));
    }
    if (job.stage == JobCluster.Stage.K3S) {
      cluster.on(THIRD, "echo %2$s >%1$s/%2$s".formatted(cluster.volume().folder, file));
    }
  }

  /** Notes whether the bad day has left a majority, which the command then has to keep. */
  void noteMajority(MajorityWatch watch) {
    hadMajority = takesWrites(watch);
  }

  private boolean takesWrites(MajorityWatch watch) {
    if (load.isEmpty()) {
      return false;
    }
    // One write may have been on its way.
    int wanted = load.get().count() + 2;
    Wait.pass(SETTLING, () -> !watch.doesMajorityRun() || load.get().count() >= wanted);
    return load.get().count() >= wanted;
  }

  /** Judges a command that has just ended, before any Pi is switched on. */
  void judgeRun(Result run, MajorityWatch watch) {
    said.append(run.out());
    if (hadMajority && !mayCost(Cost.MAJORITY)) {
      watch
          .loss()
          .or(() -> Optional.of("no writes afterwards").filter(any -> !takesWrites(watch)))
          .ifPresent(how -> find("majority lost: " + how));
    }
  }

  /**
   * @param meant the hosts that the command was about
   */
  void judgeExit(Result run, List<Integer> meant) {
    if (run.exit() == 0 && !job.isDone(cluster, meant)) {
      find("exit 0, but not done");
    }
  }

  /** Waits until all is healthy, and returns what is still wrong then. */
  List<String> awaitHealth(List<Integer> expected) {
    List<String> wrong = new ArrayList<>();
    Wait.pass(
        SETTLING,
        PAUSE,
        () -> {
          wrong.clear();
          wrong.addAll(troubles(expected));
          return wrong.stream().allMatch(trouble -> trouble.endsWith("closed"));
        });
    return wrong;
  }

  /** Checks the expected hosts, and all others that etcd lists as a member or node. */
  private List<String> troubles(List<Integer> expected) {
    Result members = cluster.etcd.etcdctl(1, "member list");
    String nodes = cluster.etcd.etcdctl(1, "get --prefix --keys-only /registry/minions/").out();
    if (members.exit() != 0) {
      return List.of("etcd lists no members");
    }
    List<String> troubles = new ArrayList<>();
    for (int host : JobCluster.ALL) {
      String name = TestHosts.name(host);
      boolean isExpected = expected.contains(host);
      boolean isMember =
          members.out().contains(TestHosts.address(host) + ":")
              || isExpected && JobCluster.MEMBERS.contains(host);
      boolean isNode =
          nodes.contains(name) || isExpected && job.stage == JobCluster.Stage.K3S && !job.endsK3s;
      if (isMember || isNode) {
        check(host, (isMember ? MEMBER_CHECK : "") + (isNode ? NODE_CHECK : ""))
            .forEach(trouble -> troubles.add(name + ": " + trouble));
      }
    }
    return troubles;
  }

  private Stream<String> check(int host, String lines) {
    Result checked = cluster.hosts.exec(cluster.piOf(host), "sh", "-c", ". /etc/profile\n" + lines);
    return checked.exit() == 0 ? checked.out().lines() : Stream.of("it is off");
  }

  /** Judges the data of a cluster that is healthy again. */
  void judgeData() {
    if (!mayCost(Cost.WRITES)) {
      load.map(writes -> writes.endAndCountLost(1))
          .filter(lost -> lost > 0)
          .ifPresent(lost -> find(lost + " acknowledged writes lost"));
    }
    if (job.stage == JobCluster.Stage.K3S && !mayCost(Cost.FILES)) {
      // A volume that was set back leaves its files in a folder beside it.
      String isThere = "grep -q tree %1$s*/first && grep -q %2$s %1$s*/%2$s";
      if (!cluster.holds(cluster.piOf(THIRD), isThere.formatted(cluster.volume().folder, file))) {
        find("files of the volume lost");
      }
      check(THIRD, STORES_CHECK).forEach(this::find);
    }
  }

  private boolean mayCost(Cost cost) {
    return job.hasWarnedOf(cost, said.toString());
  }

  void find(String finding) {
    findings.add(finding);
  }

  List<String> findings() {
    return findings.stream().distinct().toList();
  }

  @Override
  public void close() {
    load.ifPresent(WriteLoad::close);
  }
}
