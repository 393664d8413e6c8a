package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.owner.up.agent.AgentRun;
import io.github.etcdbootstrap.owner.up.agent.CheckNewAgents;
import io.github.etcdbootstrap.owner.up.agent.SetAgentsApart;
import io.github.etcdbootstrap.owner.up.alert.SaveAlertAddress;
import io.github.etcdbootstrap.owner.up.alert.SendFirstMessage;
import io.github.etcdbootstrap.owner.up.alert.ShareTimeZone;
import io.github.etcdbootstrap.owner.up.alpine.AlpineInstallation;
import io.github.etcdbootstrap.owner.up.alpine.InstallAlpine;
import io.github.etcdbootstrap.owner.up.alpine.NoteAlpineRelease;
import io.github.etcdbootstrap.owner.up.certs.NameExpiringCertificates;
import io.github.etcdbootstrap.owner.up.certs.ReplaceAuthority;
import io.github.etcdbootstrap.owner.up.certs.TellOfOldAuthority;
import io.github.etcdbootstrap.owner.up.etcd.ApplyOnHosts;
import io.github.etcdbootstrap.owner.up.etcd.ChangeEtcdVersion;
import io.github.etcdbootstrap.owner.up.etcd.CopyNewestSnapshot;
import io.github.etcdbootstrap.owner.up.etcd.FindLeader;
import io.github.etcdbootstrap.owner.up.etcd.ShowEtcdProblems;
import io.github.etcdbootstrap.owner.up.etcd.ShrinkDatabases;
import io.github.etcdbootstrap.owner.up.fleet.CheckHosts;
import io.github.etcdbootstrap.owner.up.fleet.LockHosts;
import io.github.etcdbootstrap.owner.up.fleet.LookAtHosts;
import io.github.etcdbootstrap.owner.up.fleet.ShareSeed;
import io.github.etcdbootstrap.owner.up.fleet.TakeNewerSeed;
import io.github.etcdbootstrap.owner.up.fleet.UpdateSeed;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Job.DefragJob;
import io.github.etcdbootstrap.owner.up.host.Job.DestroyJob;
import io.github.etcdbootstrap.owner.up.host.Job.LockoutJob;
import io.github.etcdbootstrap.owner.up.host.Job.RemovalJob;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.Job.ShutdownJob;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeCopyJob;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeListJob;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeRestoreJob;
import io.github.etcdbootstrap.owner.up.host.OwnersTimeZone;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.k3s.AskAboutExistingK3s;
import io.github.etcdbootstrap.owner.up.k3s.AskAboutK3s;
import io.github.etcdbootstrap.owner.up.k3s.CheckFilesForK3s;
import io.github.etcdbootstrap.owner.up.k3s.CheckK3sAddress;
import io.github.etcdbootstrap.owner.up.k3s.CheckK3sInput;
import io.github.etcdbootstrap.owner.up.k3s.FinishK3sTrials;
import io.github.etcdbootstrap.owner.up.k3s.MeetK3sNeeds;
import io.github.etcdbootstrap.owner.up.k3s.NameWrongRegistries;
import io.github.etcdbootstrap.owner.up.k3s.ReportK3sNeeds;
import io.github.etcdbootstrap.owner.up.k3s.RestartExpiringK3s;
import io.github.etcdbootstrap.owner.up.k3s.SaveK3sAddress;
import io.github.etcdbootstrap.owner.up.k3s.ShareK3sAddress;
import io.github.etcdbootstrap.owner.up.k3s.ShareRegistries;
import io.github.etcdbootstrap.owner.up.remove.RemoveCluster;
import io.github.etcdbootstrap.owner.up.remove.RemoveHost;
import io.github.etcdbootstrap.owner.up.restore.ConfirmRestore;
import io.github.etcdbootstrap.owner.up.restore.DropOutdatedRestore;
import io.github.etcdbootstrap.owner.up.restore.FinishRestore;
import io.github.etcdbootstrap.owner.up.restore.ForgetRestore;
import io.github.etcdbootstrap.owner.up.restore.LostClusterAdvice;
import io.github.etcdbootstrap.owner.up.restore.ReadBackup;
import io.github.etcdbootstrap.owner.up.restore.RefuseNewCards;
import io.github.etcdbootstrap.owner.up.restore.RestoreDecision;
import io.github.etcdbootstrap.owner.up.restore.RestoreOnFirstHost;
import io.github.etcdbootstrap.owner.up.restore.UnlessRestoring;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.settings.FetchSettings;
import io.github.etcdbootstrap.owner.up.settings.RestoreSettings;
import io.github.etcdbootstrap.owner.up.spare.AdoptSpareCards;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.SkipIfUnanswered;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.stolen.AdmitReturnedHosts;
import io.github.etcdbootstrap.owner.up.stolen.FinishLockout;
import io.github.etcdbootstrap.owner.up.stolen.LockOutThief;
import io.github.etcdbootstrap.owner.up.system.ShutDownCluster;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import io.github.etcdbootstrap.owner.up.system.UpdateSystems;
import io.github.etcdbootstrap.owner.up.volumes.BackUpVolumes;
import io.github.etcdbootstrap.owner.up.volumes.EnableVolumeBackups;
import io.github.etcdbootstrap.owner.up.volumes.ListVolumeCopies;
import io.github.etcdbootstrap.owner.up.volumes.NoteVolumeDisks;
import io.github.etcdbootstrap.owner.up.volumes.ReadOwnStore;
import io.github.etcdbootstrap.owner.up.volumes.RestoreMissingVolumes;
import io.github.etcdbootstrap.owner.up.volumes.RestoreVolume;
import io.github.etcdbootstrap.owner.up.volumes.SaveVolumeSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All steps of `up` in their order. `--plan` walks the same lists.
 *
 * @param alpine installs Alpine on hosts that run it from memory
 * @param work the folder on this machine into which a backup is unpacked
 */
record UpSteps(
    UpContext context,
    AlpineInstallation alpine,
    OwnersFolder work,
    Supplier<OverviewScreen> status,
    Clock clock) {
  /** Returns the steps of one pass. Most runs have only one; each does nothing if not needed. */
  List<FleetStep> ofPass(UpOptions options) {
    RestoreDecision restore =
        new RestoreDecision(
            seed(), work, view(), next(), clock.now(), options.job(RestoreJob.class));
    InstallK3s installK3s = new InstallK3s(context, options.k3s(), alpine, clock);
    return Stream.of(
            inspect(options, restore),
            changeHosts(options, restore),
            check(options, restore),
            saveSeed(options),
            etcd(options),
            k3s(options, installK3s),
            finish(options))
        .flatMap(List::stream)
        .toList();
  }

  private List<FleetStep> inspect(UpOptions options, RestoreDecision restore) {
    return List.of(
        new ReadBackup(restore),
        new LookAtHosts(context, options.job(RemovalJob.class).isEmpty()),
        new CheckNewAgents(context, options.agents()),
        new LockHosts(view()),
        new CheckFilesForK3s(options.k3s().files()),
        new TakeNewerSeed(seed().sync(), view()),
        new CheckK3sInput(seed().folder(), options.k3s().line(), !options.jobs().isEmpty(), view()),
        new ReadOwnStore(seed().folder(), view()));
  }

  /** Decides which hosts belong to the cluster, and with which system, etcd and CA. */
  private List<FleetStep> changeHosts(UpOptions options, RestoreDecision restore) {
    Optional<LockoutJob> lockout = options.job(LockoutJob.class);
    Optional<String> stolen = lockout.flatMap(LockoutJob::stolen);
    Optional<Destination> removed =
        options.job(RemovalJob.class).map(job -> context.line().hosts().get(0));
    return List.of(
        new RemoveHost(context, removed, options.yes(), clock),
        new SetAgentsApart(context),
        new AdoptSpareCards(context, options.edits().spare(), stolen, clock),
        new AskAboutK3s(context, options.k3s(), /* isBeforeAlpine= */ true),
        new InstallAlpine(alpine),
        new DropOutdatedRestore(restore),
        new UnlessRestoring(restore, new LockOutThief(context, lockout, options.yes(), clock)),
        new UnlessRestoring(restore, new AdmitReturnedHosts(seed(), view(), next())),
        new UnlessRestoring(restore, new ChangeEtcdVersion(context, clock)),
        new ReplaceAuthority(seed(), view(), next(), restore, options.yes()));
  }

  /** Refuses, asks and takes a backup before etcd is touched. */
  private List<FleetStep> check(UpOptions options, RestoreDecision restore) {
    LostClusterAdvice advice = new LostClusterAdvice(seed(), next(), clock.now());
    return List.of(
        new CheckHosts(context),
        new CheckK3sAddress(context, options.edits().k3sAddress()),
        new AskAboutExistingK3s(options.k3s(), view()),
        new AskAboutK3s(context, options.k3s(), /* isBeforeAlpine= */ false),
        new CopyNewestSnapshot(seed().snapshots(), options.isBackupCopied(), clock, view()),
        new ConfirmRestore(context, restore, options.yes()),
        new UnlessRestoring(restore, new RefuseNewCards(advice, view())));
  }

  private List<FleetStep> saveSeed(UpOptions options) {
    return List.of(
        new SaveAlertAddress(seed(), options.edits().alert()),
        new SaveK3sAddress(seed(), options.edits().k3sAddress()),
        new SaveVolumeSettings(seed().folder(), options.edits().volumeCopies()),
        new UpdateSeed(context, clock));
  }

  private List<FleetStep> etcd(UpOptions options) {
    return List.of(
        new RestoreSettings(context, clock),
        new RestoreOnFirstHost(context, clock),
        new ApplyOnHosts(context, clock),
        new ShrinkDatabases(options.job(DefragJob.class).isPresent(), view()),
        new FindLeader(context),
        new ShowEtcdProblems(context),
        ifAnswered(
            "restoring K3s' volumes and starting K3s",
            new RestoreMissingVolumes(context, clock),
            new FinishRestore(context, options.snapshot(), clock)),
        new SendFirstMessage(context));
  }

  private List<FleetStep> k3s(UpOptions options, InstallK3s installK3s) {
    boolean mayTurnCopiesOn = options.k3s().isWanted() && options.edits().volumeCopies().isEmpty();
    return List.of(
        new MeetK3sNeeds(view()),
        new FinishK3sTrials(view()),
        ifAnswered("renewing K3s' certificates", new RestartExpiringK3s(context, clock)),
        ifAnswered("checking K3s", installK3s, new ForgetRestore(context)),
        ifAnswered("checking registries.yaml", new ShareRegistries(context)),
        new ShareK3sAddress(context, options.edits().k3sAddress()),
        ifAnswered("checking what K3s needs", new ReportK3sNeeds(view())),
        ifAnswered(
            "checking K3s' agents",
            new SetUpAgents(context, alpine, options.k3s(), options.agents())),
        new ShareTimeZone(OwnersTimeZone.ofThisMachine()),
        ifAnswered(
            "setting up the copies of volumes", new EnableVolumeBackups(context, mayTurnCopiesOn)),
        ifAnswered("noting the disks of volumes", new NoteVolumeDisks(context)),
        new RestoreVolume(context, options.job(VolumeRestoreJob.class), options.yes(), clock));
  }

  private List<FleetStep> finish(UpOptions options) {
    SystemRequest system = options.job(SystemRequest.class).orElse(SystemRequest.NONE);
    return List.of(
        new ShareSeed(context, clock),
        new NameExpiringCertificates(seed(), view()),
        new FetchSettings(context, clock),
        ifAnswered(
            "finishing updates and restarts",
            new UpdateSystems(context, system, options.yes(), clock)),
        new FetchAfterRestarts(context, system, clock),
        new NoteAlpineRelease(seed().folder()));
  }

  /** Returns the steps after the last pass, also after one that refused to go on. */
  List<FleetStep> atEnd(UpOptions options) {
    AgentRun agents = new AgentRun(context, alpine, options.k3s());
    return List.of(
        new TellOfOldAuthority(seed().maker(), view()),
        new FinishLockout(context, clock, members -> agents.run(options.agents(), members)),
        new NameWrongRegistries(seed().folder(), !options.jobs().isEmpty(), view()),
        new ShowSummary(context, status, clock));
  }

  /** Returns the steps of a job that runs in place of all others, and so repairs nothing. */
  Optional<List<FleetStep>> alone(Job job, boolean yes) {
    FleetStep look = new LookAtHosts(context, /* adoptsSpareCards= */ false);
    if (job instanceof DestroyJob) {
      FleetStep takeSeed = new TakeNewerSeed(seed().sync(), view());
      return Optional.of(
          List.of(look, new LockHosts(view()), takeSeed, new RemoveCluster(context, clock)));
    } else if (job instanceof ShutdownJob shutdown) {
      return Optional.of(List.of(new ShutDownCluster(context, shutdown.grace(), yes, clock)));
    } else if (job instanceof VolumeListJob list) {
      return Optional.of(List.of(look, new ListVolumeCopies(context, list.claim())));
    } else if (job instanceof VolumeCopyJob copy) {
      return Optional.of(List.of(look, new BackUpVolumes(context, copy.claim())));
    }
    return Optional.empty();
  }

  private FleetStep ifAnswered(String task, FleetStep... steps) {
    return new SkipIfUnanswered(view(), task, List.of(steps));
  }

  private UpSeed seed() {
    return context.seed();
  }

  private Progress view() {
    return context.view();
  }

  private SuggestedCommand next() {
    return context.line().next();
  }
}
