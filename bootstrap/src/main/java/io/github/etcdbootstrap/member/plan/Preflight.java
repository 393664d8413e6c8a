package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.FileState.Kind;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.PortConflicts;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks the host before anything is changed, and reports all problems together. */
public final class Preflight {
  private static final Problem NOT_ROOT =
      new Problem(
          "etcd-bootstrap is not running as root",
          "run it as root: put doas or sudo before the command");

  private Preflight() {}

  /**
   * Checks first that this runs as root: without that, no other check is reliable.
   *
   * @throws BadInput if the run is not root's
   */
  public static void requireRoot(Host.Identity identity) {
    if (!identity.root()) {
      throw new BadInput(List.of(NOT_ROOT));
    }
  }

  /**
   * Checks the host before the changes of a run.
   *
   * @param namesAreAnnounced whether this run tells the peers a name or address of this host
   * @param withLog whether a host without data needs space for a new log
   */
  static void check(HostChanges local, boolean namesAreAnnounced, boolean withLog) {
    Facts facts = local.facts();
    NodeConfig config = local.desired().config();
    List<Problem> problems = new ArrayList<>();
    if (namesAreAnnounced || !facts.data().hasWal()) {
      problems.addAll(names(facts, config));
    }
    problems.addAll(PortConflicts.taken(facts.environment().listeners(), config.endpoints()));
    check(local, problems, withLog);
  }

  /**
   * Adds the problems with certificates to a refusal because of the clock, so that the owner can
   * solve both at once. Other problems, such as a name that does not resolve, may disappear while
   * the run waits for the right time.
   *
   * @throws BadInput if there are such problems
   */
  static void checkBeside(Refusal clock, Facts facts) {
    List<Problem> others = facts.certificates().problemsAtAnyTime();
    if (!others.isEmpty()) {
      Remedy remedy = Remedy.join("; ", clock.remedies());
      List<Problem> all = new ArrayList<>();
      all.add(new Problem(clock.reason(), remedy));
      all.addAll(others);
      throw new BadInput(all);
    }
  }

  /**
   * Checks an image. On its machine, it is not known what names resolve to and which programs
   * listen.
   */
  public static void checkImage(Facts facts, DesiredState desired) {
    check(HostChanges.between(facts, desired), List.of(), false);
  }

  private static void check(HostChanges local, List<Problem> networkProblems, boolean withLog) {
    Facts facts = local.facts();
    List<Problem> problems = new ArrayList<>();
    if (!facts.identity().root()) {
      problems.add(NOT_ROOT);
    }
    problems.addAll(facts.identity().problems());
    if (!facts.accounts().users().containsKey("root")) {
      problems.add(
          new Problem(
              "/etc/passwd has no user root: it is damaged or unreadable",
              "restore it from Alpine's backup: cp /etc/passwd- /etc/passwd"));
    }
    problems.addAll(facts.certificates().problems());
    problems.addAll(networkProblems);
    problems.addAll(Misplaced.problems(facts, local.desired()));
    problems.addAll(DiskSpace.problems(local, withLog));
    BadInput.throwIfAny(problems);
  }

  /**
   * Finds members' names that do not resolve to the right address. This only matters before a first
   * start or a new name: otherwise etcd needs the names only to reach its peers.
   */
  static List<Problem> names(Facts facts, NodeConfig config) {
    return config.members().stream().flatMap(m -> name(facts, config, m).stream()).toList();
  }

  private static Optional<Problem> name(Facts facts, NodeConfig config, Member member) {
    String name = config.spec().fullName(member.name());
    List<IpAddress> lines = ownersLines(facts, config, member);
    List<IpAddress> found =
        facts.environment().names().getOrDefault(name, List.of(member.address()));
    if (!lines.isEmpty()) {
      return Optional.of(
          new Problem(
              "a line in %s has %s for %s, but cluster.yml says %s"
                  .formatted(Layout.HOSTS, describe(lines), name, member.address()),
              "delete that line, or correct the address in cluster.yml"));
    } else if (found.isEmpty()) {
      return Optional.of(
          new Problem(
              "the name " + name + " does not resolve on this host, but peers are told to use it",
              "add it to your DNS, or set `manage-hosts: true` in cluster.yml"));
    } else if (found.contains(member.address()) || othersOf(member, config, found).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            "the name %s belongs to another host: here it resolves to %s, but cluster.yml says %s"
                .formatted(name, describe(found), member.address()),
            "correct your DNS or " + Layout.HOSTS + ", or the address in cluster.yml"));
  }

  /**
   * Returns wrong addresses for the member in the owner's own lines of the hosts file. They count
   * only if members are reached by name. This host's own name is not looked up here, so its lines
   * do no harm.
   */
  private static List<IpAddress> ownersLines(Facts facts, NodeConfig config, Member member) {
    ClusterSpec spec = config.spec();
    boolean isLookedUp =
        spec.manageHosts() && spec.domain().isPresent() && !member.equals(config.self());
    return facts
        .file(Layout.HOSTS)
        .content()
        .filter(any -> isLookedUp)
        .map(hosts -> EtcHosts.addressesOf(spec.fullName(member.name()), hosts))
        .map(addresses -> othersOf(member, config, addresses))
        .orElse(List.of());
  }

  /**
   * Returns the addresses that are not those of the member. This host may also call itself
   * 127.0.1.1.
   */
  private static List<IpAddress> othersOf(
      Member member, NodeConfig config, List<IpAddress> addresses) {
    return addresses.stream()
        .filter(a -> !a.equals(member.address()))
        .filter(a -> !(member.equals(config.self()) && a.inet().isLoopbackAddress()))
        .toList();
  }

  /**
   * Returns warnings about names that also resolve to other addresses of the same family. An
   * address of the other family may belong to the same host.
   */
  static List<String> alsoElsewhere(Facts facts, NodeConfig config) {
    List<String> warnings = new ArrayList<>();
    for (Member member : config.members()) {
      String name = config.spec().fullName(member.name());
      List<IpAddress> found = facts.environment().names().getOrDefault(name, List.of());
      List<IpAddress> others =
          othersOf(member, config, found).stream()
              .filter(a -> a.inet().getClass().equals(member.address().inet().getClass()))
              .toList();
      if (found.contains(member.address()) && !others.isEmpty()) {
        warnings.add(
            "the name %s resolves to %s here, and to %s too, which cluster.yml does not know"
                .formatted(name, member.address(), describe(others)));
      }
    }
    return warnings;
  }

  private static String describe(List<IpAddress> addresses) {
    return addresses.stream().map(IpAddress::value).collect(Collectors.joining(", "));
  }

  /** Finds folders in place of files and the like. Their owner has to move them. */
  private record Misplaced(Facts facts, HostPath dataDir, List<Problem> problems) {
    static List<Problem> problems(Facts facts, DesiredState desired) {
      Misplaced misplaced = new Misplaced(facts, desired.config().dataDir(), new ArrayList<>());
      desired.links().keySet().forEach(path -> misplaced.check(path, "a link", Kind.FOLDER));
      desired.folders().forEach(folder -> misplaced.folder(folder.path()));
      misplaced.folder(Layout.KEPT_SEED);
      desired.optionalFolders().forEach(f -> misplaced.check(f.path(), "a folder", Kind.FILE));
      desired.files().forEach(file -> misplaced.check(file.path(), "a file", Kind.FOLDER));
      if (desired.config().spec().manageHosts()) {
        misplaced.hosts();
      }
      return misplaced.problems;
    }

    private void check(HostPath path, String expected, Kind wrong) {
      Kind kind = facts.file(path).kind();
      if (kind == wrong || kind == Kind.OTHER) {
        problems.add(
            new Problem(
                "%s is %s, expected %s".formatted(path, describe(kind), expected),
                "move it away (`ls -ld` shows what it is), then run again"));
      }
    }

    /**
     * Reports a link in place of a folder. Owner and mode of a link cannot be set, and the folder
     * that it leads to may be missing at the next boot.
     */
    private void folder(HostPath path) {
      check(path, "a folder", Kind.FILE);
      facts
          .file(path)
          .target()
          .map(
              target ->
                  new Problem(
                      "%s is a link to %s, expected a folder"
                          .formatted(path, SafeText.text(target)),
                      path.equals(dataDir)
                          ? inPlaceOf(path, target)
                          : Remedy.of(
                              "replace the link with the folder that it leads to, or mount the disk"
                                  + " there; then run again")))
          .ifPresent(problems::add);
    }

    /**
     * Returns the remedy for a data folder that is a link. `data-dir` in cluster.yml applies to all
     * members, but usually only one of them has another disk, so the disk is mounted instead.
     */
    private static Remedy inPlaceOf(HostPath link, String target) {
      String there = target.startsWith("/") ? target : link.parent() + "/" + target;
      String line = Shell.quote("%s %s none bind 0 0".formatted(there, link));
      return Remedy.when(
              "only if all members have their data in such a folder, ",
              Remedy.here(
                  "name that as `data-dir` in cluster.yml; otherwise mount it there: ",
                  "rc-service etcd stop; rm %1$s && mkdir %1$s && echo %2$s >>/etc/fstab && mount %1$s"
                      .formatted(link, line)))
          .then(" && ")
          .then(Remedies.APPLY);
    }

    /** Reports a hosts file that could not be read: its other lines would be lost. */
    private void hosts() {
      FileState hosts = facts.file(Layout.HOSTS);
      if (!hosts.is(Kind.ABSENT) && hosts.content().isEmpty()) {
        String what =
            hosts
                .target()
                .map(target -> "a link to " + SafeText.text(target))
                .orElse(hosts.is(Kind.FILE) ? "larger than 1 MiB" : describe(hosts.kind()));
        problems.add(
            new Problem(
                "%s is %s, so the members' block cannot be written there"
                    .formatted(Layout.HOSTS, what),
                "put a file of at most 1 MiB there, or let your DNS know the members' names and set"
                    + " `manage-hosts: false` in cluster.yml; then run again"));
      }
    }

    private static String describe(Kind kind) {
      return switch (kind) {
        case FOLDER -> "a folder";
        case FILE -> "a file";
        default -> "neither file nor folder";
      };
    }
  }
}
