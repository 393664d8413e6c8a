package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.FirstStartChange;
import io.github.etcdbootstrap.member.change.KeptCopy;
import io.github.etcdbootstrap.member.change.LockGuard;
import io.github.etcdbootstrap.member.change.MemberChange;
import io.github.etcdbootstrap.member.change.ServiceChange;
import io.github.etcdbootstrap.member.facts.ClockCheck;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.LastWriter;
import io.github.etcdbootstrap.member.facts.VoterNote;
import io.github.etcdbootstrap.member.membership.Decision;
import io.github.etcdbootstrap.member.membership.DisasterRecovery;
import io.github.etcdbootstrap.member.membership.Evidence;
import io.github.etcdbootstrap.member.membership.LeaveCheck;
import io.github.etcdbootstrap.member.membership.MembershipTable;
import io.github.etcdbootstrap.member.membership.RemovalCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Turns what was observed ({@link Facts}) and what should be ({@link DesiredState}) into a {@link
 * Plan}: an ordered list of changes, or a refusal. Does no I/O: the same input gives the same plan.
 */
public final class Planner {
  private static final Set<Status> DOWN = Set.of(Status.CRASHED, Status.STOPPED, Status.ABSENT);
  private final Facts facts;
  private final DesiredState desired;
  private final NodeConfig config;
  private final HostChanges local;
  private final List<Change> changes = new ArrayList<>();
  private final MembershipSteps steps;

  private Planner(HostChanges local) {
    this.facts = local.facts();
    this.desired = local.desired();
    this.config = desired.config();
    this.local = local;
    this.steps = new MembershipSteps(facts, config, local.whileStopped(), changes);
  }

  /**
   * @throws io.github.etcdbootstrap.core.text.BadInput if something is wrong with the seed or the
   *     host, so that no plan can be made
   */
  public static Plan plan(Facts facts, DesiredState desired) {
    if (facts.options().leave()) {
      // Nothing that is wrong with this host should stop it from leaving: so it is not checked.
      return new Planner(new HostChanges(facts, desired, List.of(), List.of())).leave();
    }
    Planner planner = new Planner(HostChanges.between(facts, desired));
    Optional<Refusal> clock = ClockCheck.refusal(facts);
    if (clock.isPresent()) {
      Preflight.checkBeside(clock.get(), facts);
      return Plan.refused(clock.get(), planner.warnings());
    }
    MembershipTable.Verdict verdict = MembershipTable.decide(facts, desired.config());
    Decision decision = verdict.decision();
    // A member that copies its data from its peers needs more room than an empty log. The row of
    // the membership table that decides this checks for that room itself.
    boolean fromPeers = facts.quorum().isPresent() && !(decision instanceof Decision.StartFounder);
    Preflight.check(planner.local, decision instanceof Decision.ChangeAddress, !fromPeers);
    return planner.plan(decision).withRow(verdict.row());
  }

  /** Plans only what differs on this host: its files, accounts and services, not its membership. */
  static Plan planHostOnly(Facts facts, DesiredState desired, boolean dataReplaced) {
    Planner planner = new Planner(HostChanges.between(facts, desired));
    Optional<Refusal> refusal =
        ClockCheck.refusal(facts)
            .or(() -> VersionRule.refusal(facts, desired.config(), dataReplaced));
    if (refusal.isPresent()) {
      return Plan.refused(refusal.get(), planner.warnings());
    }
    Preflight.check(planner.local, false, false);
    return Plan.of(planner.local.now(), planner.warnings());
  }

  private Plan leave() {
    Decision decision =
        facts
            .options()
            .gone()
            .filter(name -> !name.equals(config.self().name().value()))
            .map(name -> RemovalCheck.decide(facts, config, name))
            .orElseGet(() -> LeaveCheck.decide(facts, config));
    if (decision instanceof Decision.Refuse refuse) {
      return Plan.refused(refuse.refusal(), warnings());
    } else if (decision instanceof Decision.Leave leave) {
      steps.leave(leave);
    } else if (decision instanceof Decision.Remove remove) {
      steps.remove(remove);
    }
    return Plan.of(changes, warnings());
  }

  private Plan plan(Decision decision) {
    Optional<EtcdVersion> tooOld =
        facts
            .data()
            .writer()
            .map(LastWriter::version)
            .filter(version -> version.isOfEarlierMinor(EtcdVersion.DEFAULT));
    if (tooOld.isPresent()
        && (facts.quorum().isEmpty() || facts.data().kind() == Facts.Data.Kind.VALID)) {
      return Plan.refused(
          Refusal.stands(
              "the etcd here is %s, and this program cannot take over one before 3.5"
                  .formatted(tooOld.get()),
              "upgrade each member to 3.5 by hand, as etcd's own guide says; then run again with that version in cluster.yml"),
          warnings());
    }
    Optional<Refusal> refusal =
        decision instanceof Decision.Refuse refuse
            ? Optional.of(refuse.refusal())
            : VersionRule.refusal(facts, config, false);
    if (refusal.isPresent()) {
      return Plan.refused(refusal.get(), warnings());
    } else if (decision instanceof Decision.StayOut) {
      steps.stayOut();
      return Plan.of(changes, warnings());
    } else if (decision instanceof Decision.StartFounder founder) {
      steps.beforeFounding(founder);
    }
    changes.addAll(MinorStepRule.before(facts, config));
    changes.addAll(local.now());
    addSteps(decision);
    return changes.isEmpty() ? nothingToChange() : Plan.of(changes, warnings());
  }

  /** Refuses if K3s is denied access to etcd: such a member still reports itself as healthy. */
  private Plan nothingToChange() {
    return facts
        .peers()
        .flatMap(Facts.Peers::forbidden)
        .map(problem -> Plan.refused(Refusal.stands(problem), warnings()))
        .orElseGet(() -> Plan.of(List.of(), warnings()));
  }

  /** Adds the steps that carry out a decision. (Java 17 has no switch over sealed types.) */
  private void addSteps(Decision decision) {
    if (decision instanceof Decision.StartFounder founder) {
      steps.startFounder(founder);
      updateSeedCopies(Optional.of(founder.birth()));
    } else if (decision instanceof Decision.StartAdded added) {
      steps.startAdded(added);
      updateSeedCopies(Optional.empty());
    } else if (decision instanceof Decision.Replace replace) {
      steps.replace(replace);
    } else if (decision instanceof Decision.Join join) {
      steps.join(join);
    } else if (decision instanceof Decision.TakeRestored restored) {
      steps.takeRestored(restored);
    } else if (decision instanceof Decision.TakeOver cluster) {
      steps.takeOver(cluster);
    } else if (decision instanceof Decision.LearnLaterBirth birth) {
      steps.learnLaterBirth(birth);
    } else if (decision instanceof Decision.ChangeAddress change) {
      steps.changeAddress(change);
      keepRunning();
    } else if (decision instanceof Decision.Promote promote) {
      keepRunning();
      steps.promote(promote.id(), promote.list());
    } else if (decision instanceof Decision.TrustCopy) {
      changes.add(FileChange.NoteDisk.of(facts, "the owner says that this copy is the member now"));
      keepRunning();
    } else {
      updateSeedCopies(Optional.empty());
      keepRunning();
    }
  }

  /**
   * Updates the two copies of the seed that a card may have. The kept copy comes first: a run
   * without the seed falls back on it, and repairs the other one if this run is interrupted.
   */
  private void updateSeedCopies(Optional<Birth> birth) {
    KeptCopy.renewal(facts, birth).ifPresent(changes::add);
    PrivateSeed.renewal(facts).ifPresent(changes::add);
  }

  private void keepRunning() {
    if (facts.startRefused()) {
      steps.stop("its start was refused before this run");
      changes.add(new ServiceChange.StartService(Layout.SERVICE));
    } else if (!facts.service().pids().isEmpty()) {
      List<String> why = RestartReasons.of(facts, desired);
      if (!why.isEmpty()) {
        changes.add(restart(facts, config, String.join("; ", why), local.whileStopped()));
      }
    } else if (DOWN.contains(facts.service().status())) {
      if (facts.service().status() == Status.CRASHED) {
        steps.stop("it has crashed");
      }
      changes.add(new ServiceChange.StartService(Layout.SERVICE));
    }
    if (facts.seed().shared()) {
      facts.seed().birth().ifPresent(this::shareMarks);
    }
    String peerUrl = config.endpoints().advertisePeer();
    facts
        .listed()
        // The note must not come before what has to be remembered in the cluster itself.
        .filter(any -> steps.canWrite())
        .filter(own -> !own.learner())
        .filter(own -> own.peerUrls().equals(List.of(peerUrl)))
        .filter(own -> VoterNote.needsNote(own.id(), facts.card(), facts.seed(), peerUrl))
        .ifPresent(
            own -> {
              steps.rememberGivenUp();
              changes.add(
                  new FileChange.WriteFile(
                      VoterNote.note(own.id(), peerUrl),
                      "note on the card that member %s votes".formatted(own.id())));
            });
    boolean replacementRemembered = facts.exists(Layout.REPLACED_UNATTENDED);
    if (replacementRemembered && !facts.options().unattended() && facts.health().healthy()) {
      changes.add(new MemberChange.RememberUnattended(steps.holder(), Optional.empty()));
    }
  }

  static Change restart(Facts facts, NodeConfig config, String why, List<Change> whileStopped) {
    return new ServiceChange.RestartService(
        Layout.SERVICE,
        new LockGuard.Holder(config.self().name(), facts.installId()),
        config.endpoints().metrics(),
        config.members().size(),
        facts.options().unattended(),
        why,
        whileStopped);
  }

  /**
   * Copies this card's marks to the seed, also those that etcd-run wrote, but none of earlier
   * births.
   */
  private void shareMarks(Birth birth) {
    List<Mark> own =
        facts.card().marks().stream().filter(mark -> mark.isOfToken(birth.token())).toList();
    List<Mark> marks = new ArrayList<>();
    boolean ran = own.stream().anyMatch(mark -> mark.state() == Mark.State.STARTED);
    if (ran && facts.seed().marks().stream().noneMatch(mark -> mark.isOfToken(birth.token()))) {
      // This member has run, but the seed has no mark of any member: so it is a copy from before
      // the first start. Once our own mark is in it, it would look complete, and another founder
      // without a mark could start empty. So every other founder gets a mark first.
      Mark.Details details =
          new Mark.Details(
              birth.token(), birth.clusterId(), Mark.UNKNOWN_CARD, facts.draws().when());
      birth.founders().stream()
          .filter(founder -> !founder.name().equals(config.self().name()))
          .map(f -> Mark.of(f.name().value(), f.id(), Mark.State.STARTED, details))
          .forEach(marks::add);
    }
    marks.addAll(own);
    marks.stream()
        .filter(mark -> !mark.isAmong(facts.seed().marks()))
        .forEach(mark -> changes.add(new FirstStartChange.ShareMark(mark)));
  }

  /**
   * Returns whether no member is known to the others by its address in cluster.yml: then they never
   * find each other.
   */
  private boolean haveAllMoved() {
    List<String> urls = config.members().stream().map(config.spec()::peerUrl).toList();
    List<String> listed =
        facts.peers().filter(peers -> peers.list().isEmpty()).flatMap(p -> p.own().list()).stream()
            .flatMap(list -> list.members().stream())
            .flatMap(member -> member.peerUrls().stream())
            .toList();
    return !listed.isEmpty() && listed.stream().noneMatch(urls::contains);
  }

  private List<Remedy> warnings() {
    List<Remedy> warnings = new ArrayList<>(facts.certificates().expiring());
    warnings.addAll(facts.certificates().warnings());
    if (facts.quorum().isPresent()) {
      Evidence.of(facts, config)
          .foreignPeer()
          .ifPresent(
              p ->
                  warnings.add(
                      Remedy.of(
                          p.peer().name() + " belongs to a different cluster than this seed")));
    }
    if (haveAllMoved()) {
      warnings.add(
          Remedy.of(
              "no quorum is reachable, and they know each other by addresses that are not in cluster.yml: %s",
              DisasterRecovery.RENUMBERED));
    }
    if (facts.data().hasWal()) {
      Preflight.names(facts, config).forEach(p -> warnings.add(p.inOneLine()));
    }
    Preflight.alsoElsewhere(facts, config).stream().map(Remedy::of).forEach(warnings::add);
    DesiredState.chrony(facts).warning().map(Remedy::of).ifPresent(warnings::add);
    if (facts.exists(Layout.APK_PROGRAM)) {
      warnings.add(
          Remedy.of(
              "%s belongs to another installation and is left alone; the service runs %s",
              Layout.APK_PROGRAM, Layout.PROGRAMS.child("etcd")));
    }
    int members = Evidence.of(facts, config).voters().withInventory();
    if (members % 2 == 0) {
      warnings.add(
          Remedy.of(
              "%d members tolerate no more failures than %d would: use an odd number",
              members, members - 1));
    }
    return warnings;
  }
}
