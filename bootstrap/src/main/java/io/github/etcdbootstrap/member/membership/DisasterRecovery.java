package io.github.etcdbootstrap.member.membership;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Renumbering;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ways out after a majority of the members is lost. They are only printed: each gives up data,
 * so the owner must choose.
 */
public record DisasterRecovery(Facts facts, NodeConfig config) implements Evidence {
  /** The remedy if all addresses have changed at once. `WaysBack` has the commands. */
  public static final Remedy RENUMBERED =
      Remedy.of(
          "go back to the old ones, then change one member at a time; on a host that has its data, `%s` prints the commands",
          Remedy.program("status"));

  /** The words before a command that changes the seed. */
  static final String IN_EACH_SEED = "in the seed (in each copy, if hosts have their own): ";

  private static final String ASKS_FIRST =
      "It shows what would be lost, and asks before it replaces any data.";

  Refusal refusal(String reason) {
    if (Renumbering.of(config, facts.identity(), pages().toList()).isPresent()) {
      return Refusal.mayPass(
          reason,
          describeMarksAndPeers(),
          Remedy.of("the members' addresses have changed: %s", RENUMBERED));
    } else if (isMajorityRunning()) {
      return Refusal.mayPass(
          reason,
          describeMarksAndPeers(),
          Remedy.of(
              "a quorum of members is up, but does not answer in time: it may be busy; run again"),
          Refusal.SEE_STATUS);
    }
    List<String> seen = new ArrayList<>(describeMarksAndPeers());
    for (ListedMember member : voters().neverStarted()) {
      seen.add(
          member.label() + " was added but never started, and counts as a member that is down");
    }
    List<Remedy> commands = new ArrayList<>();
    if (!slowOrStarting().isEmpty()) {
      commands.add(Remedy.of(waitFor(slowOrStarting())));
    }
    commands.add(
        Remedy.of(
            "start the other members (check power, cables and firewalls), so that they form a quorum; then run %s on each that is not healthy",
            Remedy.PROGRAM));
    commands.add(Remedy.when("is a disk not mounted? ", "Mount it, then run again"));
    if (!seed().shared()) {
      commands.add(
          Remedy.when(
              "if members have joined since this copy of the seed was made, ",
              "take %s",
              Refusal.CURRENT_SEED));
    }
    return new Refusal(reason, seen, commands, facts.quorum().isEmpty()).with(lastResort());
  }

  /**
   * Returns the last resort for a host that has its data, but waits for other members that may
   * never come back.
   */
  public static List<Remedy> ofSurvivor(Facts facts, NodeConfig config) {
    return new DisasterRecovery(facts, config).lastResort();
  }

  /**
   * Returns the command that moves this host's data aside. For a copied card it also forgets the
   * original's disk, so that this host does not wait for that disk.
   */
  public String giveUpData() {
    return moveAside() + (data().namesOtherDisk() ? " && rm -f " + Layout.DATA_DISK : "");
  }

  /** Returns the same command for a disk that is not mounted yet, and may be empty. */
  String giveUpWhatIsThere() {
    String dir = Shell.quote(config.dataDir().value());
    return "if [ -e %s/member ]; then %s; fi && rm -f %s"
        .formatted(dir, moveAside(), Layout.DATA_DISK);
  }

  /**
   * Returns the command that makes the seed forget its cluster, so that a run can take over another
   * one. It goes after {@link #IN_EACH_SEED}.
   */
  String putBirthAside() {
    String seed = Shell.quote(seed().place());
    return "mv %s/birth.yml %s/birth-%s.yml".formatted(seed, seed, facts.draws().stamp());
  }

  /** The time in the name keeps the data from replacing what was moved aside earlier. */
  private String moveAside() {
    String dir = Shell.quote(config.dataDir().value());
    return "mkdir -p %s/aside && mv %s/member %s/aside/member-%s"
        .formatted(dir, dir, dir, facts.draws().stamp());
  }

  /**
   * Returns the commands that restore the cluster on one host, or start over if no data is seen.
   * Only one host may restore, and the others join it: so there is no second cluster. It is this
   * host if its data is valid, and otherwise one that runs.
   */
  private List<Remedy> lastResort() {
    Optional<Member> other =
        data().kind() == Facts.Data.Kind.VALID ? Optional.empty() : running().stream().findFirst();
    List<String> lost = new ArrayList<>();
    for (Member member : unreachable()) {
      if (!slowOrStarting().contains(member)) {
        lost.add(member.name().value());
      }
    }
    other.ifPresent(member -> lost.add(config.self().name().value()));
    voters().notInInventory().stream()
        .map(member -> SafeText.text(member.name()))
        .distinct()
        .forEach(lost::add);
    if (other.isEmpty() && !canRestore()) {
      return List.of(
          Remedy.of("This host has no valid data from which the cluster could be restored."),
          Remedy.when(
              "Only if too many members are gone for good, ", "restore a snapshot from elsewhere:"),
          restore(" FILE", lost).after("  "),
          Remedy.of(ASKS_FIRST),
          // A Pi that does not answer may still have the data.
          Remedy.when(
              "To start over without any data instead, ",
              "see \"Start over\" in docs/each-pi.md."));
    }
    String name = other.orElse(config.self()).name().value();
    return List.of(
        Remedy.when(
            "Only if too many members are gone for good: ",
            "restore the cluster on the host that was up"),
        Remedy.of("last. On %s:", name),
        restore("", lost).at(Place.of(name)).after("  "),
        Remedy.of(ASKS_FIRST));
  }

  /** This host has valid data, or a snapshot. */
  private boolean canRestore() {
    return data().kind() == Facts.Data.Kind.VALID
        || data().hasSnapshots()
        || seed().halfReplacedBirth().isPresent();
  }

  /** Returns the first advice for members that accept connections, but give no answer. */
  public static String waitFor(List<Member> slow) {
    List<String> names = slow.stream().map(member -> member.name().value()).toList();
    return "etcd on %s accepts connections, so it may be slow or starting: wait a few minutes, then run again"
        .formatted(Enumeration.and(names));
  }

  /** Returns the command that restores the cluster without these members. */
  public static Remedy restore(String file, List<String> lost) {
    Stream<String> options = lost.stream().map(name -> " --lost " + Shell.quote(name));
    return Remedy.program("restore" + file + options.collect(Collectors.joining()));
  }
}
