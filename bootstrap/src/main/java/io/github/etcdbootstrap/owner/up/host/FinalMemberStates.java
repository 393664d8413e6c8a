package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.message.Table;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.status.EtcdMetrics;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.VersionsInUse;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.status.VitalsFindings;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The members as their hosts see them at the end of a run. It takes a script on each, and no JVM.
 *
 * @param answers the output of the script `vitals`, for each member whose host gave one
 * @param unlisted the voters that cluster.yml lacks
 */
public record FinalMemberStates(
    ClusterSpec spec, Map<Member, Vitals> answers, List<UnlistedMember> unlisted) {
  private static final List<String> HEAD =
      List.of("NAME", "STATE", "ADDRESS", "VERSION", "SIZE", "IN USE");

  /** Asks these hosts at the same time. */
  public static FinalMemberStates read(
      ClusterSpec spec, List<ReachedHost> hosts, List<UnlistedMember> unlisted) {
    Map<Member, Vitals> answers = new ConcurrentHashMap<>();
    HostTasks.map(
        hosts,
        host ->
            MemberIdentity.likeliest(spec, host.identity())
                .flatMap(member -> ask(host, member).map(vitals -> answers.put(member, vitals))));
    return new FinalMemberStates(
        spec, answers, unlisted.stream().filter(UnlistedMember::votes).toList());
  }

  private static Optional<Vitals> ask(ReachedHost host, Member member) {
    String name = member.name().value();
    try {
      String answer = host.ask("its vitals", HostScript.VITALS.call(name));
      Place place = Place.over(host.remote().rootCommand());
      return Optional.of(new Vitals(name, place, answer.lines().toList()));
    } catch (HostFailure e) {
      return Optional.empty();
    }
  }

  private Optional<EtcdMetrics> report(Member member) {
    return Optional.ofNullable(answers.get(member)).map(Vitals::etcd);
  }

  public String text() {
    return Table.of(HEAD, spec.members().stream().map(this::row).toList()).stripTrailing();
  }

  private List<String> row(Member member) {
    Optional<EtcdMetrics> running = report(member).filter(report -> report.version().isPresent());
    return List.of(
        member.name().value(),
        running
            .map(FinalMemberStates::state)
            .orElse(answers.containsKey(member) ? "down" : "unknown"),
        member.address().inUrl(),
        running.flatMap(EtcdMetrics::version).map(EtcdVersion::toString).orElse(""),
        running.map(report -> MembersTable.size(report.database().file())).orElse(""),
        running.map(report -> MembersTable.size(report.database().inUse())).orElse(""));
  }

  private static String state(EtcdMetrics report) {
    if (!report.hasLeader()) {
      return "no leader";
    }
    return report.isLeader() ? "leader" : report.isLearner() ? "learner" : "follower";
  }

  private long up() {
    long listed =
        spec.members().stream()
            .flatMap(member -> report(member).stream())
            .map(FinalMemberStates::state)
            .filter(Set.of("leader", "follower")::contains)
            .count();
    return listed + unlisted.stream().filter(m -> m.state() == UnlistedMember.State.UP).count();
  }

  private Quorum quorum() {
    return UnlistedMember.quorumWithInventory(unlisted, spec.members());
  }

  public boolean areAllUp() {
    return up() == quorum().size();
  }

  /** Says how many members are up, and how many of them may fail without an outage. */
  public String verdict(Duration took) {
    int members = quorum().size();
    long mayFail = quorum().faultTolerance(up());
    long seconds = Math.max(1, Math.round(took.toMillis() / 1000.0));
    if (mayFail < 0) {
      return "warning: only %d of %d members are known to be up now".formatted(up(), members);
    }
    String tolerance =
        members == 1
            ? "its only member must not fail"
            : "%d of %d members, and %s of them may fail"
                .formatted(up(), members, mayFail == 0 ? "none" : mayFail);
    return "The etcd cluster \"%s\" is up (%d s): %s."
        .formatted(spec.cluster(), seconds, tolerance);
  }

  /**
   * Returns the warnings and notes that `status` has about these members too. None fails the run.
   *
   * @param mayUpgrade false if no member is healthy, as during an alarm
   */
  public List<Remedy> findings(Instant now, boolean mayUpgrade) {
    List<EtcdVersion> versions =
        spec.members().stream()
            .flatMap(member -> report(member).flatMap(EtcdMetrics::version).stream())
            .toList();
    Stream<Remedy> note =
        VersionsInUse.note(versions, quorum().size(), PinnedReleases.load()::newestOf, now).stream()
            .map(
                one ->
                    Remedy.of(
                        "note: %s%s",
                        one.text(),
                        one.remedy().isEmpty() ? Remedy.NONE : one.remedy().after(": ")));
    Stream<Remedy> warnings =
        spec.members().stream()
            .filter(answers::containsKey)
            .flatMap(member -> new VitalsFindings(answers.get(member)).all().stream())
            .map(one -> one.withSeverity(Finding.Severity.WARNING).message());
    return (mayUpgrade ? Stream.concat(warnings, note) : warnings).toList();
  }
}
