package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.agent.AgentRun;
import io.github.etcdbootstrap.owner.up.alpine.Installation;
import io.github.etcdbootstrap.owner.up.host.NextUp;
import io.github.etcdbootstrap.owner.up.host.OwnersTimeZone;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.remove.RemoveCluster;
import io.github.etcdbootstrap.owner.up.remove.RemoveHost;
import io.github.etcdbootstrap.owner.up.restore.LostClusterAdvice;
import io.github.etcdbootstrap.owner.up.restore.RestoreDecision;
import io.github.etcdbootstrap.owner.up.seed.UpHosts;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.spare.AdoptSpareCards;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.stolen.AdmitReturnedHosts;
import io.github.etcdbootstrap.owner.up.stolen.FinishLockout;
import io.github.etcdbootstrap.owner.up.stolen.LockOutThief;
import io.github.etcdbootstrap.owner.up.system.UpdateSystems;
import java.util.List;

/**
 * All steps of `up` in their order. `--plan` walks the same lists.
 *
 * @param alpine installs Alpine on hosts that run it from memory
 * @param work the folder on this machine into which a backup is unpacked
 */
record UpSteps(UpHosts hosts, Installation alpine, OwnersFolder work, SystemClock clock) {
  /** Returns the steps of one pass. Most runs have only one; each does nothing if not needed. */
  List<Step> ofPass(UpOptions options) {
    UpSeed seed = hosts.seed();
    Progress view = hosts.view();
    NextUp next = hosts.line().next();
    RestoreDecision restore =
        new RestoreDecision(seed, work, view, next, clock.now(), options.restore());
    InstallK3s k3s = new InstallK3s(hosts, options.k3s(), alpine, clock);
    return List.of(
        new ReadBackup(restore),
        new LookAtHosts(hosts),
        new CheckNewAgents(hosts, options.agents()),
        new LockHosts(view),
        new CheckFilesForK3s(options.k3s().files()),
        new TakeNewerSeed(seed.sync(), view),
        new ReadOwnStore(seed.folder(), view),
        new RemoveHost(hosts, options.remove(), options.yes(), clock),
        new SetAgentsApart(hosts),
        new AdoptSpareCards(hosts, options.spare(), options.stolen(), clock),
        new InstallAlpine(alpine),
        new DropOutdatedRestore(restore),
        new UnlessRestoring(
            restore, new LockOutThief(hosts, options.stolen(), options.yes(), clock)),
        new UnlessRestoring(restore, new AdmitReturnedHosts(seed, view, next)),
        new UnlessRestoring(restore, new ChangeEtcdVersion(hosts, clock)),
        new ReplaceAuthority(seed, view, next, restore, options.yes()),
        new CheckHosts(hosts),
        new CheckK3sAddress(hosts, options.k3sAddress()),
        new AskAboutExistingK3s(options.k3s(), view),
        new CopyNewestSnapshot(seed.snapshots(), options.isBackupCopied(), clock, view),
        new ConfirmRestore(hosts, restore, options.gone(), options.yes()),
        new UnlessRestoring(
            restore, new RefuseNewCards(new LostClusterAdvice(seed, next, clock.now()), view)),
        new SaveAlertAddress(seed, options.alert()),
        new SaveK3sAddress(seed, options.k3sAddress()),
        new SaveVolumeSettings(seed.folder(), options.volumes()),
        new UpdateSeed(hosts, clock),
        new RestoreOnFirstHost(hosts, clock),
        new ApplyOnHosts(hosts, clock),
        new ShrinkDatabases(options.defrag(), view),
        new FindLeader(hosts),
        new ShowOutcome(hosts, k3s, clock),
        new RestoreMissingVolumes(hosts, clock),
        new FinishRestore(hosts, options.snapshot(), clock),
        new SendFirstMessage(hosts),
        new RestartExpiringK3s(hosts, clock),
        k3s,
        new ShareK3sAddress(hosts, options.k3sAddress()),
        new SetUpAgents(hosts, alpine, options.k3s(), options.agents()),
        new ShareTimeZone(OwnersTimeZone.ofThisMachine()),
        new CopyVolumes(hosts, options.k3s().isWanted() && options.volumes().copies().isEmpty()),
        new RestoreVolume(hosts, options.volumes().restored(), options.yes(), clock),
        new ForgetRestore(hosts),
        new ShareSeed(hosts, clock),
        new NameExpiringCertificates(seed, view),
        new UpdateSystems(hosts, options.system(), options.yes(), clock));
  }

  /** Returns the steps after the last pass, also after one that refused to go on. */
  List<Step> atEnd(UpOptions options) {
    AgentRun agents = new AgentRun(hosts, alpine, options.k3s());
    return List.of(
        new TellOfOldAuthority(hosts.seed().maker(), hosts.view()),
        new FinishLockout(hosts, clock, members -> agents.run(options.agents(), members)));
  }

  /** Returns the steps of `--remove` without a host. */
  List<Step> toRemoveCluster() {
    return List.of(
        new LookAtHosts(hosts),
        new LockHosts(hosts.view()),
        new TakeNewerSeed(hosts.seed().sync(), hosts.view()),
        new RemoveCluster(hosts, clock));
  }
}
