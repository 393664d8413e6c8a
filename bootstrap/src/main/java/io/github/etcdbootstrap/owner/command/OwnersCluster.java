package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.seed.SshLogins;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.CallLog;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.Ssh;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The cluster of a seed as the owner's machine reaches it, for commands that also work on a Pi. */
record OwnersCluster(CommonOptions options, UpSeed seed, ClusterSpec spec, Clock clock) {
  /**
   * Returns nothing on a member's host, and if there is no seed in this folder.
   *
   * @throws BadInput if there is no seed, and this user could not work on a host either
   */
  static Optional<OwnersCluster> of(CommonOptions options, Host.Identity machine, Clock clock) {
    OwnersFolder folder = options.ownersSeed();
    SeedMaker maker = SeedMaker.quiet(folder, folder, clock);
    UpSeed seed = new UpSeed(folder, maker, "", Optional.empty());
    if (seed.spec().isEmpty() && !machine.root()) {
      throw new BadInput(
          "there is no seed in %s, and on a Pi this command needs root".formatted(seed.place()),
          SeedNotHere.remedy() + "; on a Pi, run this as root");
    }
    return seed.spec()
        .filter(spec -> MemberIdentity.likeliest(spec, machine).isEmpty())
        .map(spec -> new OwnersCluster(options, seed, spec, clock));
  }

  /** Connects to all members for the time of this work. Its progress goes to standard error. */
  <T> T withMembers(BiFunction<HostSurvey, Progress, T> work) {
    List<Destination> members =
        spec.members().stream().map(new SshLogins(seed.folder())::destinationOf).toList();
    UpView view = UpView.on(System.err, clock, options.printer());
    CallLog log = CommandLog.ofRun(options, seed.folder(), clock, view, List.of());
    try (Ssh ssh = Ssh.forSeed(seed.folder(), log).reportingTo(view::commandStarted)) {
      view.begin(members);
      return work.apply(HostSurvey.of(ssh, members, view.isTerminal(), view), view);
    } finally {
      view.leaveScreen();
    }
  }

  /**
   * Returns the members that were reached.
   *
   * @throws HostFailure if there is none
   * @throws BadInput if one belongs to another cluster
   */
  List<ReachedHost> requireAny(HostSurvey members) {
    members.requireAnyAnswer();
    if (members.hosts().isEmpty()) {
      Problem first = members.missing().get(0).problem();
      throw new HostFailure("no Pi can be asked: " + first.cause(), first.remedy());
    }
    BadInput.throwIfAny(PreflightResult.otherClusters(members.hosts(), seed));
    return members.hosts();
  }
}
