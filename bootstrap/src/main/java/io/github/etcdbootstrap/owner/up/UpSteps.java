package io.github.etcdbootstrap.owner.up;

import static io.github.etcdbootstrap.owner.up.step.HostRole.AGENT;
import static io.github.etcdbootstrap.owner.up.step.HostRole.MEMBER;
import static java.util.function.Predicate.not;

import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.owner.up.agent.CheckAgents;
import io.github.etcdbootstrap.owner.up.agent.DeleteAgentTokens;
import io.github.etcdbootstrap.owner.up.agent.FindAgents;
import io.github.etcdbootstrap.owner.up.agent.NameMissingAgents;
import io.github.etcdbootstrap.owner.up.agent.RequireK3sServer;
import io.github.etcdbootstrap.owner.up.agent.SetUpAgents;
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
import io.github.etcdbootstrap.owner.up.etcd.DownloadEtcd;
import io.github.etcdbootstrap.owner.up.etcd.FindLeader;
import io.github.etcdbootstrap.owner.up.etcd.ShrinkDatabases;
import io.github.etcdbootstrap.owner.up.fleet.CheckHosts;
import io.github.etcdbootstrap.owner.up.fleet.CompareSeed;
import io.github.etcdbootstrap.owner.up.fleet.KeepSettingsOfPis;
import io.github.etcdbootstrap.owner.up.fleet.LockHosts;
import io.github.etcdbootstrap.owner.up.fleet.LookAtHosts;
import io.github.etcdbootstrap.owner.up.fleet.NameFailingDisks;
import io.github.etcdbootstrap.owner.up.fleet.ShareSeed;
import io.github.etcdbootstrap.owner.up.fleet.TakeNewerSeed;
import io.github.etcdbootstrap.owner.up.fleet.UpdateSeed;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.OwnersTimeZone;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.k3s.AskAboutExistingK3s;
import io.github.etcdbootstrap.owner.up.k3s.AskAboutK3s;
import io.github.etcdbootstrap.owner.up.k3s.AwaitK3s;
import io.github.etcdbootstrap.owner.up.k3s.BringBackK3s;
import io.github.etcdbootstrap.owner.up.k3s.ChangeK3sOptions;
import io.github.etcdbootstrap.owner.up.k3s.CheckFilesForK3s;
import io.github.etcdbootstrap.owner.up.k3s.CheckK3sAddress;
import io.github.etcdbootstrap.owner.up.k3s.CheckK3sInput;
import io.github.etcdbootstrap.owner.up.k3s.CheckK3sOptions;
import io.github.etcdbootstrap.owner.up.k3s.InstallK3s;
import io.github.etcdbootstrap.owner.up.k3s.K3sDownloads;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.k3s.Kubeconfig;
import io.github.etcdbootstrap.owner.up.k3s.MeetK3sNeeds;
import io.github.etcdbootstrap.owner.up.k3s.NameWrongK3sFiles;
import io.github.etcdbootstrap.owner.up.k3s.RenewK3sCertificates;
import io.github.etcdbootstrap.owner.up.k3s.RepairAgentToken;
import io.github.etcdbootstrap.owner.up.k3s.ReportK3sNeeds;
import io.github.etcdbootstrap.owner.up.k3s.SaveK3sAddress;
import io.github.etcdbootstrap.owner.up.k3s.SetupRecord;
import io.github.etcdbootstrap.owner.up.k3s.ShareK3sAddress;
import io.github.etcdbootstrap.owner.up.k3s.ShareNodeSettings;
import io.github.etcdbootstrap.owner.up.k3s.ShareRegistries;
import io.github.etcdbootstrap.owner.up.k3s.SpreadCoreDns;
import io.github.etcdbootstrap.owner.up.k3s.UndoK3sTrials;
import io.github.etcdbootstrap.owner.up.k3s.UpgradeK3s;
import io.github.etcdbootstrap.owner.up.remove.RemoveCluster;
import io.github.etcdbootstrap.owner.up.remove.RemoveHost;
import io.github.etcdbootstrap.owner.up.restore.ConfirmRestore;
import io.github.etcdbootstrap.owner.up.restore.DropOutdatedRestore;
import io.github.etcdbootstrap.owner.up.restore.FinishRestore;
import io.github.etcdbootstrap.owner.up.restore.ForgetRestore;
import io.github.etcdbootstrap.owner.up.restore.ReadBackup;
import io.github.etcdbootstrap.owner.up.restore.RequireRepairableQuorum;
import io.github.etcdbootstrap.owner.up.restore.RestoreDecision;
import io.github.etcdbootstrap.owner.up.restore.RestoreFinisher;
import io.github.etcdbootstrap.owner.up.restore.RestoreOnFirstHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.settings.FetchSettings;
import io.github.etcdbootstrap.owner.up.settings.RestoreSettings;
import io.github.etcdbootstrap.owner.up.spare.AdoptSpareCards;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.Stage;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.stolen.AdmitReturnedHosts;
import io.github.etcdbootstrap.owner.up.stolen.FinishLockout;
import io.github.etcdbootstrap.owner.up.stolen.LockOutThief;
import io.github.etcdbootstrap.owner.up.stolen.Lockout;
import io.github.etcdbootstrap.owner.up.stolen.RemoveStolenKeys;
import io.github.etcdbootstrap.owner.up.stolen.ReplaceK3sKeys;
import io.github.etcdbootstrap.owner.up.system.NoteSystemStates;
import io.github.etcdbootstrap.owner.up.system.ShutDownCluster;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import io.github.etcdbootstrap.owner.up.system.UpdateSystems;
import io.github.etcdbootstrap.owner.up.volumes.BackUpVolumes;
import io.github.etcdbootstrap.owner.up.volumes.EnableVolumeBackups;
import io.github.etcdbootstrap.owner.up.volumes.IssueStoreCertificate;
import io.github.etcdbootstrap.owner.up.volumes.ListVolumeCopies;
import io.github.etcdbootstrap.owner.up.volumes.NodePasswords;
import io.github.etcdbootstrap.owner.up.volumes.NoteVolumeDisks;
import io.github.etcdbootstrap.owner.up.volumes.ReadOwnStore;
import io.github.etcdbootstrap.owner.up.volumes.RestoreMissingVolumes;
import io.github.etcdbootstrap.owner.up.volumes.RestoreVolume;
import io.github.etcdbootstrap.owner.up.volumes.SaveVolumeSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All steps of `up` in their order. Each has no changes if it is not needed.
 *
 * @param alpine installs Alpine on hosts that run it from memory
 * @param work the folder on this machine into which a backup is unpacked
 */
record UpSteps(
    UpContext context,
    UpOptions options,
    AlpineInstallation alpine,
    OwnersFolder work,
    CopyNewestSnapshot snapshot,
    Supplier<OverviewScreen> status) {
  /** Returns the steps of one pass. Most runs have only one. */
  List<Stage> ofPass() {
    RestoreDecision restore =
        new RestoreDecision(
            seed(),
            work,
            view(),
            context.unfinished(),
            context.clock().now(),
            options.job(Job.RestoreJob.class));
    Stream<Stage> last =
        Stream.of(servers(), agents(), finish())
            .flatMap(List::stream)
            .map(stage -> stage.when(Fleet::isLastPass));
    return Stream.concat(
            Stream.of(chooseHosts(restore), check(restore), etcd(restore)).flatMap(List::stream),
            last)
        .toList();
  }

  /** Decides which hosts belong to the cluster, and with which system, etcd and CA. */
  private List<Stage> chooseHosts(RestoreDecision restore) {
    Optional<Job.LockoutJob> lockout = options.job(Job.LockoutJob.class);
    Optional<Destination> removed =
        options.job(Job.RemovalJob.class).map(job -> context.line().hosts().get(0));
    return List.of(
        Stage.essential(
            new ReadBackup(restore), new LookAtHosts(context, options.agents(), removed.isEmpty())),
        Stage.essential(new LockHosts(context, MEMBER)).when(Fleet::isFirstPass),
        Stage.essential(
            new CheckFilesForK3s(k3s().files()),
            takeNewerSeed(),
            new KeepSettingsOfPis(context),
            new CompareSeed(context, hostShutdown()),
            new CheckK3sInput(seed().folder(), k3s().line(), !options.jobs().isEmpty(), view()),
            new ReadOwnStore(seed().intake(), view()),
            new RemoveHost(context, removed, options.yes()),
            new FindAgents(context, options.agents()),
            new CheckK3sOptions(context, k3s(), !options.agents().isEmpty()),
            new AdoptSpareCards(
                context, options.edits().spare(), lockout.flatMap(Job.LockoutJob::stolen)),
            new AskAboutK3s(context, k3s(), options.agents(), /* isBeforeAlpine= */ true),
            setup()::beforeAlpine,
            new InstallAlpine(alpine, MEMBER),
            new DropOutdatedRestore(restore)),
        Stage.essential(
                new LockOutThief(context, lockout, options.yes()),
                new RemoveStolenKeys(context, MEMBER),
                new AdmitReturnedHosts(context),
                new ChangeEtcdVersion(context))
            .when(fleet -> !restore.isWanted(fleet.hosts())),
        Stage.essential(new ReplaceAuthority(context, restore, options.yes())));
  }

  private List<FleetStep> hostShutdown() {
    if (system().work() != SystemRequest.Work.OFF) {
      return List.of();
    }
    return List.of(
        new FindAgents(context, List.of()),
        new UpdateSystems(context, system(), options.yes(), any -> Changes.NONE));
  }

  private FleetStep takeNewerSeed() {
    return new TakeNewerSeed(context, () -> NodePasswords.distrustAll(seed().folder()));
  }

  /** Refuses, asks and takes a backup before etcd is touched. */
  private List<Stage> check(RestoreDecision restore) {
    boolean isOnlyRepair = options.jobs().isEmpty() && !k3s().isReleaseNamed();
    return List.of(
        Stage.essential(
            new CheckHosts(context),
            new CheckK3sAddress(context, options.edits().k3sAddress()),
            new AskAboutExistingK3s(k3s(), view()),
            new AskAboutK3s(context, k3s(), options.agents(), /* isBeforeAlpine= */ false),
            snapshot.beforeChanges(fleet -> isOnlyRepair && !restore.isWanted(fleet.hosts())),
            new ConfirmRestore(context, restore, options.yes())));
  }

  private List<Stage> etcd(RestoreDecision restore) {
    return List.of(
        Stage.essential(
            new DownloadEtcd(context),
            new SaveK3sAddress(seed(), options.edits().k3sAddress()),
            new SaveAlertAddress(seed(), options.edits().alert()),
            new SaveVolumeSettings(seed().folder(), options.edits().volumeCopies()),
            new UpdateSeed(context),
            setup()::begin),
        Stage.essential(new RestoreSettings(context, MEMBER)).when(Fleet::isFirstPass),
        Stage.essential(
            new RestoreOnFirstHost(context),
            new RequireRepairableQuorum(context, restore),
            new ApplyOnHosts(context),
            new FindLeader(context),
            new ShrinkDatabases(context, options.job(Job.DefragJob.class).isPresent()),
            new FindAgents(context, options.agents())),
        Stage.of(
            Subject.K3S_SERVERS,
            "restoring K3s' volumes and starting K3s",
            new RestoreMissingVolumes(context),
            new FinishRestore(context, options.snapshot())),
        Stage.of(Subject.OTHER, "sending a first message", new SendFirstMessage(context)));
  }

  /**
   * Typed options and the seed's files may be the cure for a server that is down, so no step waits
   * for one before them. Certificates that are still valid are renewed last, when the most servers
   * are ready.
   */
  private List<Stage> servers() {
    FleetStep upgradeAgents =
        fleet ->
            new CheckAgents(context, k3s(), options.agents())
                .changes(fleet)
                .then(SetUpAgents.download(context, k3s()))
                .then(SetUpAgents.together(context, k3s()))
                .then(SetUpAgents.inTurn(context, k3s()));
    Predicate<Fleet> areOptionsAccepted = fleet -> !fleet.failures().include(Subject.TYPED_OPTIONS);
    return List.of(
        Stage.of(
            Subject.K3S_NEEDS,
            "preparing Alpine for K3s",
            new MeetK3sNeeds(MEMBER),
            new ShareNodeSettings(seed().folder(), MEMBER)),
        Stage.of(
            Subject.K3S_SERVERS,
            "preparing K3s",
            new UndoK3sTrials(context, MEMBER),
            new RenewK3sCertificates(context, MEMBER)::expired),
        Stage.of(
            Subject.TYPED_OPTIONS,
            "checking K3s' options",
            new CheckK3sOptions(context, k3s(), !options.agents().isEmpty())),
        Stage.of(
                Subject.K3S_SERVERS,
                "checking K3s",
                Lockout.admitting(seed(), new RepairAgentToken(context)),
                new BringBackK3s(context, k3s()))
            .when(areOptionsAccepted),
        Stage.of(
            Subject.K3S_SERVERS, "checking registries.yaml", new ShareRegistries(context, MEMBER)),
        Stage.of(
                Subject.K3S_SERVERS,
                "setting up K3s",
                new UpgradeK3s(context, k3s(), upgradeAgents),
                new ChangeK3sOptions(context, k3s()),
                new InstallK3s(
                    context, k3s(), fleet -> RestoreFinisher.isForK3s(seed(), fleet.healthy())),
                new ForgetRestore(context))
            .when(areOptionsAccepted.and(fleet -> !fleet.usable().isEmpty())),
        Stage.of(
                Subject.K3S_SERVERS,
                "sharing K3s' address",
                new ShareK3sAddress(context, options.edits().k3sAddress()))
            .when(not(Fleet::isCancelled)),
        Stage.of(Subject.K3S_SERVERS, "replacing K3s' keys", new ReplaceK3sKeys(context)),
        Stage.of(Subject.HEALTH, "waiting for K3s", awaitK3s(MEMBER)),
        Stage.of(
            Subject.K3S_SERVERS,
            "renewing K3s' certificates",
            new RenewK3sCertificates(context, MEMBER)),
        Stage.of(
            Subject.OTHER, "updating the kubeconfig", new Kubeconfig(seed().intake(), view())));
  }

  /** The Pi that a job takes down is only judged after that, since the job may be its cure. */
  private AwaitK3s awaitK3s(HostRole role) {
    return new AwaitK3s(
        context, fleet -> fleet.usable(role).stream().filter(not(system()::isOnlyAbout)));
  }

  private List<Stage> agents() {
    String work = "checking K3s' agents";
    RequireK3sServer server = new RequireK3sServer(context, k3s());
    RenewK3sCertificates renewal = new RenewK3sCertificates(context, AGENT);
    Predicate<Fleet> hasAgents =
        fleet -> !fleet.survey(AGENT).hosts().isEmpty() && !fleet.usable().isEmpty();
    Predicate<Fleet> canJoin =
        hasAgents
            .and(server::isMet)
            .and(fleet -> !Lockout.isReplacingKeysOfK3s(seed(), fleet.usable().get(0)));
    Predicate<Fleet> areAdmitted =
        canJoin.and(fleet -> !fleet.failures().include(Subject.ADMISSION));
    return List.of(
        Stage.of(Subject.ADMISSION, work, server)
            .when(hasAgents.and(any -> !options.agents().isEmpty())),
        Stage.of(
                Subject.K3S_AGENTS,
                work,
                new LockHosts(context, AGENT),
                new InstallAlpine(alpine, AGENT))
            .when(canJoin),
        Stage.of(
                Subject.ADMISSION,
                work,
                new CheckAgents(context, k3s(), options.agents()),
                new RestoreSettings(context, AGENT),
                new RemoveStolenKeys(context, AGENT))
            .when(canJoin),
        Stage.of(
                Subject.K3S_NEEDS,
                work,
                new MeetK3sNeeds(AGENT),
                new ShareNodeSettings(seed().folder(), AGENT))
            .when(areAdmitted),
        Stage.of(
                Subject.K3S_AGENTS,
                work,
                new UndoK3sTrials(context, AGENT),
                SetUpAgents.download(context, k3s()),
                SetUpAgents.together(context, k3s()),
                renewal::expired,
                SetUpAgents.inTurn(context, k3s()),
                new ShareRegistries(context, AGENT))
            .when(areAdmitted),
        Stage.of(Subject.HEALTH, work, awaitK3s(AGENT)).when(areAdmitted),
        Stage.of(Subject.K3S_AGENTS, work, renewal).when(areAdmitted),
        Stage.of(Subject.OTHER, "checking the tokens of agents", new DeleteAgentTokens(context)));
  }

  /** Updates come last, since the connections of earlier steps end with a restart. */
  private List<Stage> finish() {

    return List.of(
        Stage.of(
            Subject.VOLUMES,
            "setting up the copies of volumes",
            new ReportK3sNeeds(view()),
            new ShareTimeZone(OwnersTimeZone.ofThisMachine()),
            new EnableVolumeBackups(context, /* isForStores= */ false),
            new IssueStoreCertificate(context),
            new EnableVolumeBackups(context, /* isForStores= */ true)),
        Stage.of(
                Subject.VOLUMES,
                "restoring the volume",
                new RestoreVolume(context, options.job(Job.VolumeRestoreJob.class), options.yes()))
            .when(not(Fleet::isCancelled)),
        Stage.essential(new ShareSeed(context), new NameExpiringCertificates(seed(), view())),
        Stage.of(
            Subject.OTHER,
            "noting your settings and disks",
            new FetchSettings(context).beside(new NoteVolumeDisks(context))),
        Stage.of(
                Subject.SYSTEM,
                "finishing updates and restarts",
                new NoteSystemStates(),
                new UpdateSystems(
                    context, system(), options.yes(), new FetchSettings(context)::afterRestarts))
            .when(not(Fleet::isCancelled)),
        Stage.of(
            Subject.HEALTH,
            "waiting for K3s",
            new AwaitK3s(
                context, fleet -> fleet.allUsable().stream().filter(system()::isOnlyAbout))),
        Stage.of(Subject.OTHER, "giving each node its CoreDNS", new SpreadCoreDns(view())),
        Stage.essential(new NoteAlpineRelease(seed().intake())));
  }

  /** Returns the steps after the last pass, also after one that refused to go on. */
  List<Stage> atEnd() {
    return List.of(
        Stage.of(Subject.OTHER, "copying the newest snapshot", snapshot::afterChanges),
        Stage.of(
            Subject.OTHER, "deleting downloads of K3s", new K3sDownloads(view())::removeLeftovers),
        Stage.of(
            Subject.OTHER,
            "finishing the lockout",
            new TellOfOldAuthority(seed().maker(), view()),
            new FinishLockout(context)),
        Stage.of(
                Subject.HEALTH,
                "checking disks and agents",
                new NameFailingDisks(context),
                new NameMissingAgents(context, options.agents()))
            .when(fleet -> !fleet.usable().isEmpty()),
        Stage.of(
            Subject.OTHER,
            "checking the seed's files for K3s",
            new NameWrongK3sFiles(seed().folder(), !options.jobs().isEmpty(), view())),
        Stage.of(Subject.OTHER, "checking the installation of K3s", setup()::end),
        Stage.essential(new ShowSummary(context, options.jobs(), status)));
  }

  /** Returns the steps of a job that runs in place of all others, and so repairs nothing. */
  Optional<Stage> alone() {
    FleetStep look = new LookAtHosts(context, List.of(), /* adoptsSpareCards= */ false);
    FleetStep agents = new FindAgents(context, List.of());
    if (options.job(Job.DestroyJob.class).isPresent()) {
      return Optional.of(
          Stage.essential(
              look,
              new LockHosts(context, MEMBER),
              takeNewerSeed(),
              new CompareSeed(context, List.of()),
              agents,
              new RemoveCluster(context)));
    }
    Optional<FleetStep> list =
        options.job(Job.VolumeListJob.class).map(job -> new ListVolumeCopies(context, job.claim()));
    Optional<FleetStep> copy =
        options.job(Job.VolumeCopyJob.class).map(job -> new BackUpVolumes(context, job.claim()));
    return shutdown()
        .map(Stage::essential)
        .or(() -> list.or(() -> copy).map(step -> Stage.essential(look, agents, step)));
  }

  Optional<ShutDownCluster> shutdown() {
    return options
        .job(Job.ShutdownJob.class)
        .map(job -> new ShutDownCluster(context, job.grace(), options.yes()));
  }

  private SetupRecord setup() {
    return new SetupRecord(context, k3s());
  }

  private UpSeed seed() {
    return context.seed();
  }

  private Progress view() {
    return context.view();
  }

  private SystemRequest system() {
    return options.job(SystemRequest.class).orElse(SystemRequest.NONE);
  }

  private K3sRequest k3s() {
    return options.k3s();
  }
}
