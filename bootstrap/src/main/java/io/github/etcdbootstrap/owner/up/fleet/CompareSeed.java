package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.pki.CertificateCheck;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.MisplacedMember;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ends the run before its first change if the seed does not fit the running cluster.
 *
 * @param shutdown the steps of `host shutdown`, which a wrong address must not hold up; none for
 *     any other command
 */
public record CompareSeed(UpContext context, List<FleetStep> shutdown) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    if (context.seed().spec().isEmpty()) {
      return Changes.NONE;
    }
    requireSameAuthority(fleet.hosts());
    List<MisplacedMember> misplaced = MisplacedMember.find(context, fleet.hosts());
    Optional<Refusal> difference = MisplacedMember.difference(misplaced, context, fleet.hosts());
    if (difference.isEmpty()) {
      return Changes.NONE;
    } else if (shutdown.isEmpty()) {
      throw StepFailure.refused(difference.get());
    }
    return shutDownWithoutRollout(asItRuns(fleet, misplaced), difference.get());
  }

  /** After a rotation of the CA, the Pis still have a birth that this seed knows. */
  private void requireSameAuthority(List<ReachedHost> hosts) {
    UpSeed seed = context.seed();
    List<ReachedHost> born =
        hosts.stream().filter(host -> !host.report().tokens().isEmpty()).toList();
    boolean knowsAny =
        born.stream()
            .flatMap(
                host ->
                    Stream.concat(
                        host.report().tokens().stream(), host.report().givenUpTokens().stream()))
            .anyMatch(seed::knows);
    Optional<Content> client = seed.folder().read(CertificateFiles.CLIENT);
    if (knowsAny || client.isEmpty()) {
      return;
    }
    Certificates check = new CertificateCheck(seed.folder().asSeed(), context.clock());
    List<Member> foreign = new ArrayList<>();
    for (ReachedHost host : born) {
      Content trusted = Content.of(host.read(Layout.ETC.child(CertificateFiles.CA)));
      if (!check.isSignedBy(client.get(), trusted)) {
        MemberIdentity.likeliest(seed.spec().orElseThrow(), host.identity())
            .ifPresent(foreign::add);
      }
    }
    foreign.sort(Comparator.comparing(context.members()::indexOf));
    if (!foreign.isEmpty()) {
      throw new BadInput(List.of(context.comparison().ofAuthority(foreign).asProblem()));
    }
  }

  private static Fleet asItRuns(Fleet fleet, List<MisplacedMember> misplaced) {
    List<ReachedHost> found = misplaced.stream().map(MisplacedMember::host).toList();
    HostSurvey others =
        fleet
            .survey()
            .only(
                to ->
                    misplaced.stream()
                        .noneMatch(
                            member ->
                                to.leadsTo(member.written())
                                    || to.equals(member.host().destination())));
    Fleet whole = fleet.with(others.plus(new HostSurvey(found, List.of())));
    return whole.with(
        whole.healthy().stream().map(host -> HostResult.of(host, ExitCode.OK)).toList());
  }

  private Changes shutDownWithoutRollout(Fleet fleet, Refusal difference) {
    Changes changes = Changes.found(fleet);
    for (FleetStep step : shutdown) {
      changes = changes.then(step);
    }
    return changes
        .thenRun(
            () -> {
              throw new HostFailure(difference.asProblem());
            })
        .describedAs(List.of("shut that Pi down, and change nothing else: " + difference.reason()))
        .reaching(Changes.Reach.EVERYTHING);
  }
}
