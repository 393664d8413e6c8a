package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.member.facts.EtcdLog;
import io.github.etcdbootstrap.member.facts.UnresolvedNames;
import io.github.etcdbootstrap.member.facts.Voters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Waits until the member is healthy, but not for ever, and shows which members are still missing.
 *
 * @param voter whether the member is known to be a voter and not a learner; etcd's health does not
 *     tell
 */
public record HealthCheck(World world, NodeConfig config, boolean voter) {
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(120);

  /**
   * How fast etcd reads its database, with a slow card and 1 GB of memory. It reads it twice before
   * it answers.
   */
  private static final long BYTES_A_SECOND = 5_000_000;

  private static final Duration MIN_PATIENCE = Duration.ofSeconds(2);
  private static final Duration MAX_PATIENCE = Duration.ofSeconds(10);
  private static final Duration STEP = Duration.ofMillis(200);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);

  /**
   * The result of waiting.
   *
   * @param up how many members answer on their peer port (2380), including this one
   * @param silent the members that do not answer
   * @param alarm whether the member is not healthy because of an etcd alarm
   */
  public record Verdict(Result result, int up, List<Member> silent, boolean alarm, String reason) {
    /** The verdict of a run that had no reason to check. */
    static final Verdict NOT_CHECKED = new Verdict(Result.HEALTHY, 0, List.of(), false, "");

    public enum Result {
      HEALTHY,
      /** This member is up, but reaches too few others. */
      WAITING_FOR_OTHERS,
      /**
       * Something came up that needs a new plan: for example, etcd has found that its data is
       * corrupt.
       */
      LOOK_AGAIN,
      UNHEALTHY
    }
  }

  public Verdict await() {
    Duration start = world.clock().sinceStart();
    Duration longest = longest();
    Duration patience = patience(start);
    Duration lastMajority = start;
    Duration logRead = start;
    Optional<Voters> voters = Optional.empty();
    List<Member> expected = config.members();
    boolean isCutOff = false;
    while (true) {
      Cluster.OwnHealth health = world.cluster().ownHealth(config.endpoints().metrics());
      if (health.healthy() && voter) {
        return checkAccess();
      }
      List<Member> silent = silent(expected);
      Duration now = world.clock().sinceStart();
      int up = expected.size() - silent.size();
      Quorum quorum = voters.map(Voters::quorum).orElse(Quorum.ofInventory(config.members()));
      boolean enough = !isCutOff && quorum.isReachedBy(up);
      if (enough || !health.answers()) {
        lastMajority = now;
      }
      if (health.healthy()) {
        return new Verdict(Verdict.Result.LOOK_AGAIN, up, silent, false, "it is not known to vote");
      } else if (now.minus(lastMajority).compareTo(patience) > 0) {
        return new Verdict(
            Verdict.Result.WAITING_FOR_OTHERS, up, silent, health.alarm(), health.reason());
      } else if (health.alarm() || now.minus(start).compareTo(longest) > 0) {
        return new Verdict(Verdict.Result.UNHEALTHY, up, silent, health.alarm(), health.reason());
      }
      boolean due = now.minus(logRead).compareTo(LOG_INTERVAL) > 0;
      if (due) {
        logRead = now;
        if (EtcdLog.of(world.host()).corrupt().isPresent()) {
          return new Verdict(
              Verdict.Result.LOOK_AGAIN, up, silent, health.alarm(), health.reason());
        }
      }
      if (health.answers() && (due || voters.isEmpty() && !enough)) {
        List<PeerPage> own = world.cluster().pages(List.of(config.self()));
        voters = votersOn(own);
        expected = voters.map(this::withAddresses).orElse(config.members());
        isCutOff = findsNobody(own);
      }
      world.report().waiting(progress(up, silent), new Deadline(world.clock(), start, longest));
      world.clock().sleep(STEP);
    }
  }

  /**
   * Returns true if etcd looks for all others at old addresses, or by names that do not resolve.
   */
  private boolean findsNobody(List<PeerPage> own) {
    boolean haveAllMoved =
        Renumbering.of(config, world.host().identity(), own)
            .filter(Renumbering::haveAllMoved)
            .isPresent();
    List<String> others =
        config.others().stream().map(member -> config.spec().fullName(member.name())).toList();
    return haveAllMoved
        || !others.isEmpty()
            && UnresolvedNames.look(world.host(), config).names().containsAll(others);
  }

  private Duration longest() {
    long bytes =
        world
            .host()
            .lastWrite(Layout.database(config.dataDir()))
            .map(Host.LastWrite::bytes)
            .orElse(0L);
    return LONGEST_WAIT.plusSeconds(bytes / BYTES_A_SECOND);
  }

  private Verdict checkAccess() {
    Optional<Problem> forbidden = world.cluster().accessProblem(world.cluster().ownMetrics());
    if (forbidden.isPresent()) {
      return new Verdict(Verdict.Result.LOOK_AGAIN, 0, List.of(), false, forbidden.get().cause());
    }
    List<String> wrong =
        ServedCertificates.await(world, config, ServedCertificates.LONGEST).wrong();
    return new Verdict(
        wrong.isEmpty() ? Verdict.Result.HEALTHY : Verdict.Result.UNHEALTHY,
        0,
        List.of(),
        false,
        String.join("; ", wrong));
  }

  /**
   * Returns how long to wait while too few members are up: about as long as this run has taken so
   * far, since hosts that were started together need about the same time.
   */
  private static Duration patience(Duration elapsed) {
    Duration atLeast = elapsed.compareTo(MIN_PATIENCE) < 0 ? MIN_PATIENCE : elapsed;
    return atLeast.compareTo(MAX_PATIENCE) > 0 ? MAX_PATIENCE : atLeast;
  }

  /** Returns the voters as etcd itself lists them. It can do that without a quorum. */
  private Optional<Voters> votersOn(List<PeerPage> own) {
    return Optional.of(Voters.of(config, own.stream()))
        .filter(listed -> listed.inInventory().contains(config.self()));
  }

  /** Returns the voters that can be looked for, also those that cluster.yml lacks. */
  private List<Member> withAddresses(Voters voters) {
    List<Member> members = new ArrayList<>(voters.inInventory());
    for (Cluster.ListedMember unlisted : voters.notInInventory()) {
      world.cluster().locate(unlisted).ifPresent(members::add);
    }
    return members;
  }

  private List<Member> silent(List<Member> expected) {
    List<Member> listening = world.cluster().listening(expected);
    return expected.stream().filter(m -> !listening.contains(m)).toList();
  }

  private String progress(int up, List<Member> silent) {
    String missing = String.join(", ", silent.stream().map(m -> m.name().value()).toList());
    return "for the cluster: %d of %d up%s"
        .formatted(up, up + silent.size(), missing.isEmpty() ? "" : ", not yet: " + missing);
  }
}
