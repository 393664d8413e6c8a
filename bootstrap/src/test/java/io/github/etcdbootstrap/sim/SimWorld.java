package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The hosts, the cables between them, their seeds, and time. */
final class SimWorld {
  final Kind kind;
  final RandomNumbers random;
  final Broken broken;
  final List<Pi> pis = new ArrayList<>();
  final Truth truth = new Truth();
  final Raft raft = new Raft(this);
  final SeedCopies seeds;
  final Laptop laptop = new Laptop(this);

  /**
   * A second laptop. It gets a copy of the seed as soon as there is a birth, while the first `up`
   * still runs; null until then.
   */
  Laptop otherLaptop;

  /** The logs by the text in their files. */
  final Map<Content, Log> logs = new HashMap<>();

  final Map<Long, Lock> locks = new HashMap<>();
  final Map<Long, Map<String, EtcdId>> replacedUnattended = new HashMap<>();

  /** The clusters that each cluster has replaced. */
  final Map<Long, Map<EtcdId, Birth>> givenUp = new HashMap<>();

  /** The current number of members in the inventory. */
  int members;

  /**
   * True if a host without etcd refuses connections, as a real one does. The random histories only
   * have silence, which tells a run less.
   */
  boolean refusesConnections;

  /** The percentage of messages that are lost. */
  int loss;

  /** The birth that a refusal printed for every copy of the seed. */
  Content printed;

  /** True if the adversary has stopped, so that all hosts run the program together. */
  boolean ending;

  long millis;

  /** The number of random values drawn so far. */
  int drawn;

  private final Set<Integer> cut = new HashSet<>();
  private final List<String> story;

  /**
   * @param story gets a line for each event; null if nobody reads it
   */
  SimWorld(Kind kind, int hosts, long seed, Broken broken, List<String> story) {
    this.kind = kind;
    this.random = new RandomNumbers(seed);
    this.broken = broken;
    this.story = story;
    this.members = hosts;
    for (int number = 1; number <= kind.machines(hosts); number++) {
      pis.add(new Pi(this, number));
    }
    this.seeds = new SeedCopies(this);
  }

  /** The lock of a cluster. */
  static final class Lock {
    final String installId;
    final String holder;
    final Run run;

    Lock(String installId, String holder, Run run) {
      this.installId = installId;
      this.holder = holder;
      this.run = run;
    }
  }

  void tell(Supplier<String> words) {
    if (story != null) {
      String line = words.get();
      // Repeated lines are printed once.
      if (!story.subList(Math.max(0, story.size() - 2), story.size()).contains(line)) {
        story.add(line);
      }
    }
  }

  /** Returns the text for the log's file, which identifies the log wherever the file goes. */
  Content write(Log log) {
    Content content = Content.of("log " + logs.size());
    logs.put(content, log);
    return content;
  }

  boolean reaches(Pi from, Pi to) {
    return from.powered && to.powered && (from == to || !cut.contains(key(from, to)));
  }

  void cut(Pi one, Pi other, boolean is) {
    if (is) {
      cut.add(key(one, other));
    } else {
      cut.remove(key(one, other));
    }
  }

  void healAll() {
    cut.clear();
  }

  /**
   * Forgets the seed's knowledge. Clusters that have begun, or are about to start, continue without
   * it.
   */
  void forget() {
    Content birth = seeds.at(pis.get(0)).get(Birth.FILE);
    if (birth != null) {
      truth.unknownToTheSeed(Birth.read(Birth.FILE, birth).clusterId().value());
    }
    seeds.forget();
  }

  private static int key(Pi one, Pi other) {
    return (1 << one.number) | (1 << other.number);
  }

  /**
   * Checks that a run stops its etcd only if that does not cost a quorum which the run could have
   * seen.
   */
  void requireQuorumWithout(Pi pi, long since) {
    Etcd leader = raft.leaderOf(pi.etcd);
    boolean counts = leader != null && truth.isInForce(leader.log.cluster);
    if (!counts || !leader.members().isVoter(pi.etcd.id())) {
      return;
    }
    List<Long> voters = leader.members().voters();
    long others =
        voters.stream()
            .filter(id -> id != pi.etcd.id() && wasUp(leader.log.cluster, id, since))
            .count();
    if (voters.size() > 2 && others <= voters.size() / 2) {
      throw new Violation(
          Violation.Rule.QUORUM,
          "%s stops its etcd, and of %d voters %d are left".formatted(pi, voters.size(), others));
    }
  }

  /**
   * Returns whether this member runs, or has run since that time without being stopped by a run.
   */
  boolean wasUp(long cluster, long id, long since) {
    return pis.stream()
        .anyMatch(
            p ->
                p.etcd != null && p.etcd.log.cluster == cluster && p.etcd.id() == id
                    || p.lastCluster == cluster
                        && p.lastId == id
                        && p.lastUp >= since
                        && !p.stoppedByRun);
  }

  Pi at(String url) {
    return pis.stream().filter(p -> p.url().equals(url)).findFirst().orElse(null);
  }

  /** Lets time pass, with everything that etcds and supervisors do by themselves. */
  void pass(Duration time) {
    millis += time.toMillis();
    for (Pi pi : pis) {
      pi.tick();
    }
    raft.tick(loss);
  }

  /** Returns a new value each time. */
  String draw(int bytes) {
    drawn++;
    return HexFormat.of()
        .toHexDigits(new RandomNumbers(drawn).bits())
        .repeat((bytes + 7) / 8)
        .substring(0, 2 * bytes);
  }
}
