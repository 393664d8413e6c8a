package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.seed.SeedKeys;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.HostProblems;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of checking all hosts before anything is changed.
 *
 * @param inventory the inventory of the seed that will be created; empty if there is a seed
 * @param joining the hosts that will be added to the cluster
 */
public record PreflightResult(
    HostSurvey survey, Optional<Content> inventory, List<ReachedHost> joining) {
  /**
   * Checks all hosts.
   *
   * @param line the current command, which a message may repeat with other hosts
   * @param now the time by this machine's clock
   * @throws BadInput naming every problem on any host
   */
  public static PreflightResult of(HostSurvey survey, UpSeed seed, TypedCommand line, Instant now) {
    InputProblems wrongs = new InputProblems();
    List<ReachedHost> hosts = survey.hosts();
    hosts.forEach(host -> HostProblems.of(host).clockProblem(now).ifPresent(wrongs::add));
    hosts.forEach(host -> wrongs.add(host.problems()));
    wrongs.add(otherClusters(hosts, seed));
    boolean hasRun = seed.hasRun(hosts);
    Optional<ClusterSpec> spec = seed.spec();
    if ((!hasRun || spec.isEmpty()) && !survey.missing().isEmpty()) {
      survey.missing().forEach(missing -> wrongs.add(missing.problem()));
      notBegun(survey, spec.isEmpty(), line).ifPresent(wrongs::add);
    }
    PreflightResult check =
        spec.isEmpty()
            ? ofNew(survey, seed, wrongs)
            : ofKnown(survey, seed, spec.get(), hasRun, wrongs);
    if (!wrongs.isEmpty()) {
      throw wrongs.asBadInput();
    }
    // The members of a running cluster only get a warning, so that they can always be repaired.
    BadInput.throwIfAny(MemberAddresses.of(hosts, seed).problems(hasRun ? check.joining : hosts));
    return check;
  }

  /** Returns what is wrong with the seed or the members, but does not stop a run. */
  public List<Remedy> warnings(UpSeed seed) {
    List<Remedy> warnings = new ArrayList<>();
    SeedKeys.warnings(seed.folder()).stream().map(Remedy::of).forEach(warnings::add);
    seed.spec().stream()
        .flatMap(spec -> new SshLogins(seed.folder()).warnings(spec).stream())
        .map(Remedy::of)
        .forEach(warnings::add);
    if (seed.hasRun(survey.hosts())) {
      try {
        MemberAddresses.of(survey.hosts(), seed)
            .problems(survey.hosts())
            .forEach(found -> warnings.add(MessageText.withRemedy(found.cause(), found.remedy())));
      } catch (HostFailure e) {
        warnings.add(Remedy.of("the members' addresses were not checked: " + e.problem().cause()));
      }
    }
    return warnings;
  }

  /** Reports hosts that belong to another cluster than the seed on this machine. */
  public static List<Problem> otherClusters(List<ReachedHost> hosts, UpSeed seed) {
    Optional<String> found = seed.restoredBirth(hosts).map(Birth::token);
    return hosts.stream()
        .flatMap(
            host ->
                host.report().tokens().stream()
                    .filter(token -> !seed.knows(token) && !found.equals(Optional.of(token)))
                    .map(token -> ofAnotherSeed(host, token, seed)))
        .toList();
  }

  private static Problem ofAnotherSeed(ReachedHost host, String token, UpSeed seed) {
    boolean hasSeedFromUp = host.report().revision().isPresent();
    if (!hasSeedFromUp && seed.folder().read(CertificateFiles.CA).isEmpty()) {
      return host.problem(
          "was set up from a stick or a baked card, so `up` cannot fetch the seed of its cluster (%s)"
              .formatted(token),
          "name the folder of that seed: --seed FOLDER. If it is lost, see \"The stick is lost\" in docs/each-pi.md");
    }
    String afterRestore =
        hasSeedFromUp
            ? ""
            : "; or, after a restore with the stick, copy that seed back: cp -r /media/usb/seed/. %1$s && chmod -R go= %1$s"
                .formatted(Shell.quote(seed.place()));
    return host.problem(
        "has a founding record (%s) that the seed in %s does not know"
            .formatted(token, seed.place()),
        "name the folder of its seed: --seed FOLDER" + afterRestore);
  }

  /**
   * Says that no cluster was started, and how to continue; empty if no host was reached.
   *
   * @param mayLack true if the cluster can start without the missing hosts, because no seed names
   *     them
   */
  private static Optional<Problem> notBegun(HostSurvey survey, boolean mayLack, TypedCommand line) {
    List<Destination> others = survey.hosts().stream().map(ReachedHost::destination).toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    boolean hasBlankCards = survey.hosts().stream().anyMatch(host -> host.report().isInMemory());
    String start =
        switch (others.size()) {
          case 1 -> "start with the other one alone, and add more later: ";
          case 2 -> "start with the other two, neither of which may fail until there is a third: ";
          default -> "start with the others, and add the rest later: ";
        };
    return Optional.of(
        new Problem(
            (hasBlankCards
                    ? "no card was erased, and no cluster was started"
                    : "no cluster was started")
                + ": its first members have to start together",
            Remedy.of(
                "run the same command again once all of them answer%s",
                mayLack ? Remedy.of("; or %s%s", start, line.with(others)) : Remedy.NONE)));
  }

  private static PreflightResult ofNew(HostSurvey survey, UpSeed seed, InputProblems wrongs) {
    survey.hosts().stream()
        .filter(host -> host.report().mayHaveRunEtcd() && host.report().tokens().isEmpty())
        .forEach(host -> wrongs.add(ofNoSeed(host)));
    if (!survey.missing().isEmpty()) {
      // Only names and addresses are checked here: a complete inventory may need a download.
      wrongs.collect(() -> Inventory.newMembers(survey.hosts()));
      throw wrongs.asBadInput();
    }
    return new PreflightResult(
        survey, wrongs.collect(() -> seed.inventory(survey.hosts())), List.of());
  }

  private static Problem ofNoSeed(ReachedHost host) {
    return host.problem(
        "already has an etcd, whose seed is not on this machine",
        "name the folder of its seed: --seed FOLDER. For an etcd that was installed by hand, first"
            + " create a seed from its certificates");
  }

  private static PreflightResult ofKnown(
      HostSurvey survey, UpSeed seed, ClusterSpec spec, boolean hasRun, InputProblems wrongs) {
    List<ReachedHost> joining = new ArrayList<>();
    Map<ReachedHost, Member> members = new LinkedHashMap<>();
    for (ReachedHost host : survey.hosts()) {
      if (Inventory.isNew(spec, host)) {
        joining.add(host);
      } else {
        wrongs.collect(() -> Inventory.memberOf(spec, host)).ifPresent(m -> members.put(host, m));
      }
    }
    if (hasRun) {
      exchanged(members, seed).ifPresent(wrongs::add);
      wrongs.collect(() -> Inventory.newMembers(joining));
    } else {
      joining.forEach(host -> wrongs.add(joinsNothing(host, seed)));
      // A host that was not reached may be any member, so then none is reported as missing.
      spec.members().stream()
          .filter(member -> survey.missing().isEmpty() && !members.containsValue(member))
          .forEach(member -> wrongs.add(lacking(member, seed)));
    }
    return new PreflightResult(survey, Optional.empty(), joining);
  }

  /**
   * Reports members that have swapped addresses, for example because of a router. etcd does not
   * allow two members at one address, so none of them can move first.
   */
  private static Optional<Problem> exchanged(Map<ReachedHost, Member> members, UpSeed seed) {
    // The keys are the addresses at which the other members still look for them.
    Map<IpAddress, Member> moved = new LinkedHashMap<>();
    members.forEach(
        (host, self) ->
            host.report()
                .peerAddress()
                .filter(at -> !at.equals(self.address()))
                .ifPresent(at -> moved.put(at, self)));
    while (moved.values().removeIf(member -> !moved.containsKey(member.address()))) {
      // A member that can move to a free address frees its own for the next one.
    }
    if (moved.isEmpty()) {
      return Optional.empty();
    }
    Member first = moved.values().iterator().next();
    List<String> names = moved.values().stream().map(member -> member.name().value()).toList();
    return Optional.of(
        new Problem(
            "%s have swapped addresses, and etcd does not allow two members at one address"
                .formatted(String.join(" and ", names)),
            "give %s a third address, on the host and in %s, and run this command; then"
                    .formatted(first.name(), seed.inventoryFile())
                + " change it to %s and run it again".formatted(first.address())));
  }

  private static Problem joinsNothing(ReachedHost host, UpSeed seed) {
    return host.problem(
        "this host is not in %s, whose cluster has not started yet".formatted(seed.place()),
        "start the cluster without it and add it later, or move that seed away to create one for"
            + " all hosts");
  }

  private static Problem lacking(Member member, UpSeed seed) {
    return new Problem(
        "%s (%s) is in %s, but was not named: the first members have to start together"
            .formatted(member.name(), member.address(), seed.place()),
        "name it too: root@" + member.address());
  }
}
