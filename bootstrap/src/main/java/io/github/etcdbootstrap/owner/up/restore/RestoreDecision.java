package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Voter;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.files.ImportedDatabase;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import io.github.etcdbootstrap.owner.up.restore.PendingRestore.Stage;
import io.github.etcdbootstrap.owner.up.seed.SeedChanges;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides, before anything is changed, whether to restore the cluster and from which data. A
 * restore that was requested stays in force until it is finished or cancelled: on new hosts, an
 * interrupted or refused restore must not be followed by an `up` that starts an empty cluster.
 */
public final class RestoreDecision {
  private final UpSeed seed;
  private final Folder snapshots;
  private final RestoreChoice choice;
  private final Progress view;
  private final UnfinishedCommand next;
  private final Instant now;
  private final Optional<RestoreJob> typed;

  /**
   * @param work the folder on this machine into which a file is unpacked
   * @param typed the job of this run; without one, only an earlier restore is continued
   */
  public RestoreDecision(
      UpSeed seed,
      OwnersFolder work,
      Progress view,
      UnfinishedCommand next,
      Instant now,
      Optional<RestoreJob> typed) {
    this.seed = seed;
    this.snapshots = seed.snapshots().folder();
    this.choice = new RestoreChoice(seed.snapshots(), work, now);
    this.view = view;
    this.next = next;
    this.now = now;
    this.typed = typed;
  }

  private Optional<PendingRestore> pending() {
    return PendingRestore.read(snapshots);
  }

  /** The saved restore, as long as no host has started the cluster from it. */
  private Optional<PendingRestore> notStarted() {
    return pending().filter(pending -> !pending.hasStarted(seed.history()));
  }

  /** Returns true if neither the hosts nor the seed know of an earlier cluster. */
  private boolean isFirst(List<ReachedHost> hosts) {
    return !seed.hasRun(hosts) && hosts.stream().noneMatch(RestoreChoice::hasData);
  }

  /**
   * Saves the requested restore and reads its file, before anything else is done.
   *
   * @throws BadInput if no cluster can start from that file
   */
  public void note() {
    if (typed.isEmpty()
        || pending().filter(o -> o.stage() != Stage.TYPED && o.matches(file())).isPresent()) {
      return;
    }
    if (pending().isEmpty() || notStarted().isPresent()) {
      snapshots.make(Folder.Access.OWNER_ALONE);
      PendingRestore.typed(typed.get()).write(snapshots);
    }
    read();
  }

  /**
   * Reads the requested file, if it is on this machine.
   *
   * @throws BadInput if no cluster can start from that file
   */
  public void read() {
    typed.flatMap(RestoreJob::file).ifPresent(choice::onThisMachine);
  }

  /**
   * Returns true if this run restores the cluster, because of its own options or an earlier
   * request.
   */
  public boolean isWanted(List<ReachedHost> hosts) {
    return typed.isPresent() || notStarted().filter(pending -> applies(pending, hosts)).isPresent();
  }

  /** Returns true if an earlier request may be carried out without asking the owner again. */
  private boolean applies(PendingRestore pending, List<ReachedHost> hosts) {
    return hosts.isEmpty()
        || (pending.stage() == Stage.TYPED ? isFirst(hosts) : !RestoreChoice.runs(hosts));
  }

  /**
   * Drops an earlier request that no longer applies. A host completes its `restore` even if `up` is
   * interrupted meanwhile, and this machine then learns here that the cluster has started.
   */
  public void judge(List<ReachedHost> hosts) {
    if (notStarted().isPresent()) {
      seed.restoredBirth(hosts).ifPresent(seed.intake()::takeBirth);
    }
    if (typed.isPresent()
        && file().isEmpty()
        && !hosts.isEmpty()
        && !choice.hasAny(hosts)
        && !continues(hosts)) {
      // A later run would have nothing to restore either.
      PendingRestore.remove(snapshots);
    }
    Optional<PendingRestore> abandoned = abandoned(hosts);
    if (abandoned.isPresent()) {
      PendingRestore.remove(snapshots);
      hosts.forEach(host -> RestoreSteps.forget(host, view));
      view.say(RestoreFinisher.notRestored(seed.spec().orElseThrow(), abandoned.get()));
    } else if (outdated(hosts).filter(pending -> pending.stage() == Stage.TYPED).isPresent()) {
      // Nobody has confirmed it, and no `up` can start an empty cluster here.
      PendingRestore.removeFile(snapshots);
    }
  }

  private Optional<PendingRestore> outdated(List<ReachedHost> hosts) {
    return notStarted().filter(pending -> !applies(pending, hosts));
  }

  /** Returns a confirmed restore that this run cancels, since the old cluster is still running. */
  Optional<PendingRestore> abandoned(List<ReachedHost> hosts) {
    return outdated(hosts)
        .filter(pending -> pending.stage() != Stage.TYPED && typed.isEmpty())
        .filter(any -> seed.restoredBirth(hosts).isEmpty());
  }

  /**
   * Chooses the data, and asks the owner to confirm its restore.
   *
   * @param spec the cluster as it will be
   * @param yes skips the question, unless the cluster may be running or newer data may exist
   */
  public Changes changes(Fleet fleet, ClusterSpec spec, boolean yes) {
    if (typed.isEmpty()) {
      view.say(
          "Continuing to restore %s. To cancel the restore: %s"
              .formatted(
                  file().map(SafeText::text).orElse("the newest data"),
                  PendingRestore.cancelCommand(snapshots)));
    }
    if (continues(fleet.hosts())) {
      return Changes.here(continuing(), () -> typed.ifPresent(any -> view.say(continuing())));
    } else if (isRestored(fleet.hosts())) {
      return Changes.of(
          List.of("ask whether to restore it once more"),
          now -> isRepeatWanted(spec) ? choose(now, spec, yes) : Changes.NONE);
    }
    return choose(fleet, spec, yes);
  }

  private Changes choose(Fleet fleet, ClusterSpec spec, boolean yes) {
    UnreachedMembers silent = nameSilentVoters(fleet, spec);
    Optional<String> file = file();
    if (file.isEmpty()) {
      StepFailure.refuseIfAny(withoutData(fleet.survey(), silent).stream());
    }
    List<ReachedHost> hosts = fleet.hosts();
    RestoreChoice.Source source = choice.of(file, hosts);
    RestorableData data = RestorableData.of(source, seed, spec, hosts, fleet.changes());
    data.notes().forEach(view::say);
    noteUpgrade(source, fleet);
    StepFailure.refuseIfAny(data.refusal().stream());
    RestorePrompt question =
        new RestorePrompt(spec, fleet.survey(), silent, file, source, isFirst(hosts), next, now);
    StepFailure.refuseIfAny(question.refusal().stream());
    List<String> unlisted = Voter.names(silent.voters().unlisted());
    SeedChanges.Data restored = new SeedChanges.Data(source.from(), source.own(), unlisted);
    SeedChanges confirmed = data.changes().withRestored(Optional.of(restored));
    return Changes.found(fleet.with(confirmed))
        .thenRun(() -> confirm(question, yes))
        .describedAs(plan(question, source, hosts).stream().map(view.printer()::text).toList());
  }

  /** Names the snapshot in the command, since cron may save a newer one before that is typed. */
  private List<Remedy> plan(
      RestorePrompt question, RestoreChoice.Source source, List<ReachedHost> hosts) {
    List<Remedy> lines = new ArrayList<>(List.of(Remedy.of(question.description())));
    if (file().isEmpty() && !source.own()) {
      lines.add(
          Remedy.of(
              "To restore exactly this snapshot: %s",
              new RestoreJob(Optional.of(RestoreChoice.nameOf(source.from())), gone()).asRemedy()));
    }
    if (!isFirst(hosts)) {
      lines.add(
          Remedy.of(
              "stop K3s and etcd on all members, restore the data on one, and let the others join it"));
    }
    return lines;
  }

  /** Names the voters that do not answer, and refuses if one runs that this run cannot stop. */
  private UnreachedMembers nameSilentVoters(Fleet fleet, ClusterSpec spec) {
    OldVoters voters = new OldVoters(spec, fleet.hosts(), seed.history());
    if (!voters.runningWithoutLine().isEmpty()) {
      throw StepFailure.refused(Voter.runningWithoutLine(voters.runningWithoutLine()));
    }
    UnreachedMembers silent = UnreachedMembers.of(spec, voters, fleet.survey(), gone());
    silent.lines().forEach(view::say);
    voters.notes().forEach(view::say);
    return silent;
  }

  /** Says so if K3s was upgraded after the snapshot. Only a cluster that runs tells its version. */
  private void noteUpgrade(RestoreChoice.Source source, Fleet fleet) {
    Optional<K3sVersion> saved = source.database().flatMap(ImportedDatabase::k3s);
    if (saved.isEmpty() || !fleet.stored().isKnown()) {
      return;
    }
    Optional<K3sVersion> running = fleet.nodes().newestVersion();
    if (running.isPresent() && saved.get().isOlderThan(running.get())) {
      view.say(
          "This snapshot is of K3s %s, from before the upgrade. The Pis keep %s."
              .formatted(saved.get(), running.get()));
    }
  }

  private void confirm(RestorePrompt question, boolean yes) {
    boolean isConfirmed = question.isConfirmed(view, yes, view.isTerminal());
    if (!isConfirmed && (notStarted().isPresent() || pending().isEmpty())) {
      PendingRestore.remove(snapshots);
    }
    StepFailure.refuseUnless(isConfirmed);
  }

  /** Returns the file that is to be restored; none for the newest data. */
  private Optional<String> file() {
    return typed.isPresent() ? typed.get().file() : pending().flatMap(PendingRestore::source);
  }

  private List<String> gone() {
    return typed.map(RestoreJob::gone).orElse(List.of());
  }

  private String continuing() {
    return "Continuing to restore " + pending().orElseThrow().from();
  }

  /** Returns true if this restore was confirmed earlier and continues without another question. */
  private boolean continues(List<ReachedHost> hosts) {
    return pending()
        .filter(pending -> pending.stage() == Stage.CONFIRMED && pending.matches(file()))
        .filter(
            pending ->
                // A plan has not adopted the birth that a host may have from this restore.
                pending.hasStarted(seed.history()) || seed.restoredBirth(hosts).isPresent()
                    // Without any data the cluster was lost again, which needs a new restore.
                    ? hosts.stream().anyMatch(RestoreChoice::hasData)
                    : !RestoreChoice.runs(hosts))
        .isPresent();
  }

  /**
   * Returns true if the running cluster was started from this data and only waits for missing
   * members.
   */
  private boolean isRestored(List<ReachedHost> hosts) {
    return pending()
        .filter(pending -> pending.stage() == Stage.RESTORED && pending.matches(file()))
        .filter(pending -> pending.hasStarted(seed.history()) && RestoreChoice.runs(hosts))
        .isPresent();
  }

  private boolean isRepeatWanted(ClusterSpec spec) {
    Instant then = Instant.parse(seed.history().birth().orElseThrow().when());
    view.say(
        "%s was already restored from %s on %s, and has been in use since."
            .formatted(
                spec.cluster(),
                SafeText.text(pending().orElseThrow().from()),
                TimeFormat.date(then)));
    return view.isTerminal()
        && view.ask(
                "To restore it again and lose everything written since, type %s. To leave it as it is,"
                        .formatted(spec.cluster())
                    + " press Enter:")
            .equals(spec.cluster());
  }

  /** Refuses a restore of the newest data if neither this machine nor a reached host has any. */
  private Optional<Refusal> withoutData(HostSurvey survey, UnreachedMembers silent) {
    return silent.expected().isEmpty() || choice.hasAny(survey.hosts())
        ? new LostClusterAdvice(seed, now).withoutSnapshot(survey)
        : Optional.of(silent.withoutOtherData(snapshots.place(), next));
  }
}
