package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.seed.EditedClusterFile;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.LockoutJob;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Removes a stolen member from the cluster and from the seed, so that nothing waits for it. */
record StolenMember(UpContext context, Member member) {
  /**
   * Finds the member that the owner means.
   *
   * @param typed its name or address, or how ssh reaches it
   * @throws BadInput if there is no such member, or if it is the only one
   */
  static StolenMember of(UpContext context, String typed) {
    ClusterSpec spec = context.seed().spec().orElseThrow();
    Destination destination = Destination.of(typed);
    Member member =
        spec.members().stream()
            .filter(destination::leadsTo)
            .findFirst()
            .orElseThrow(() -> unknown(context, spec, typed));
    if (spec.members().size() == 1) {
      throw new BadInput(
          member.name() + " is the only member, so the cluster was stolen with it",
          Remedy.of(
              "restore a snapshot on another Pi: %s; then lock out anybody who has the old keys: %s",
              RestoreJob.NEWEST.asRemedy(), LockoutJob.KEYS_ONLY.asRemedy()));
    }
    return new StolenMember(context, member);
  }

  private static BadInput unknown(UpContext context, ClusterSpec spec, String typed) {
    return new BadInput(
        "%s is not a member in %s, which has %s, and is not an agent either"
            .formatted(
                typed,
                context.seed().inventoryFile(),
                spec.members().stream()
                    .map(member -> member.name().value())
                    .collect(Collectors.joining(", "))),
        Remedy.of(
            "name one of them; or none, if it was a laptop, a stick or a replaced card: %s",
            LockoutJob.KEYS_ONLY.asRemedy()));
  }

  /** Refuses to lock out a Pi that answers. */
  static Refusal answers(UpContext context, String name, String address) {
    return Refusal.stands(
        "%s answers at %s, so it is not stolen".formatted(name, address),
        Remedy.when(
            "if another Pi has its address, or somebody else uses it, ",
            " take it off your network, then run this again"),
        Remedy.when("if only its old card is gone: ", LockoutJob.KEYS_ONLY.asRemedy()));
  }

  /** Returns why the member cannot be removed; empty if the others can do without it. */
  Optional<Refusal> refusal(HostSurvey survey) {
    List<ReachedHost> others = without(survey).hosts();
    if (others.size() < survey.hosts().size()) {
      return Optional.of(answers(context, member.name().value(), member.address().value()));
    }
    List<ReachedHost> healthyHosts =
        others.stream().filter(host -> host.report().isHealthy()).toList();
    int healthy = healthyHosts.size();
    Quorum quorum = ListedMembers.of(healthyHosts).quorumOr(context.members());
    return quorum.isReachedBy(healthy) || healthyHosts.stream().limit(1).anyMatch(this::isGoneFor)
        ? Optional.empty()
        : Optional.of(
            Refusal.stands(
                "without %s only %d of %d members are healthy, which is not a quorum"
                    .formatted(member.name(), healthy, quorum.size()),
                Remedy.of("switch on the others, then run this again"),
                Remedy.when(
                    "if they are gone too, ",
                    "first start the cluster again without them: %s",
                    RestoreJob.NEWEST.asRemedy())));
  }

  /** Returns whether the cluster does not list it any more, as after a restore without it. */
  private boolean isGoneFor(ReachedHost host) {
    ListedMembers listed = host.members();
    return listed.areKnown() && !listed.has(member);
  }

  /** Returns the hosts without the stolen one, which must not be given new keys. */
  HostSurvey without(HostSurvey survey) {
    return new HostSurvey(
        survey.hosts().stream()
            .filter(host -> !member.name().matchesHostname(host.name()))
            .filter(host -> !host.destination().leadsTo(member))
            .toList(),
        survey.missing().stream().filter(host -> !host.destination().leadsTo(member)).toList());
  }

  /** Returns this machine's login, and the plain one at its address. */
  List<Destination> logins() {
    return List.of(context.loginOf(member), Destination.of(member.address().value()));
  }

  boolean isInSeed() {
    return context.members().contains(member);
  }

  /** Removes it with the command `leave` on a healthy member, and then from the seed. */
  void remove(List<ReachedHost> others) {
    ReachedHost host =
        others.stream()
            .filter(other -> other.report().isHealthy())
            .findFirst()
            .orElseThrow(
                () ->
                    new HostFailure(
                        "no healthy member is left that could remove " + member.name(),
                        "switch the others on, then run `up` again: it continues from here"));
    Progress view = context.view();
    view.step(host.destination(), "removing %s from the cluster".formatted(member.name()));
    // An older program there does not know yet how to remove another member.
    host.receive(context.files(host, context.seed().spec().orElseThrow()));
    context.requireSuccess(
        List.of(host.program().run(view.output(host), "leave", member.name().value())));
    removeFromSeed();
  }

  /** Removes its certificates first: without them an interrupted run finds the member again. */
  private void removeFromSeed() {
    OwnersFolder folder = context.seed().folder();
    ClusterSpec spec = context.seed().spec().orElseThrow();
    List<String> own = new ArrayList<>(certificates(spec, member));
    spec.members().stream()
        .filter(other -> !other.equals(member))
        .forEach(other -> own.removeAll(certificates(spec, other)));
    own.forEach(folder::remove);
    folder.replace(
        ClusterSpec.FILE,
        new EditedClusterFile(
                context.seed().inventoryFile(), folder.read(ClusterSpec.FILE).orElseThrow())
            .without(member.name()),
        Folder.Access.ALL);
  }

  private List<String> certificates(ClusterSpec spec, Member of) {
    return SeedCertificates.toCreate(context.seed().folder().asSeed(), spec, of.name()).all();
  }
}
