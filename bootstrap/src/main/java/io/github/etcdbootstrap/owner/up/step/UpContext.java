package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.ListedAgents;
import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.SeedComparison;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.host.EtcdDownloads;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.seed.ErasedCards;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.seed.SshLogins;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import java.util.List;
import java.util.Optional;

/**
 * What the steps of one run share: the seed, the typed command, ssh, the screen, the clock and
 * downloads.
 *
 * @param program the files of this program that each host gets
 * @param terminal true if the owner can be asked
 */
public record UpContext(
    UpSeed seed,
    TypedCommand line,
    RemoteHosts ssh,
    BootFiles program,
    Progress view,
    boolean terminal,
    Clock clock,
    EtcdDownloads downloads) {
  /** Returns the members in the inventory; none while a plan has no seed yet. */
  public List<Member> members() {
    return seed.spec().map(ClusterSpec::members).orElse(List.of());
  }

  public ListedAgents listedAgents() {
    return ListedAgents.in(seed.folder(), members());
  }

  public boolean isMember(K3sNode node) {
    return members().stream()
        .anyMatch(member -> node.isOn(member.name().value(), member.address().value()));
  }

  /** Returns the command that messages suggest. */
  public UnfinishedCommand unfinished() {
    return line.unfinished();
  }

  /** Throws the messages of this program on some hosts, unless it has succeeded on all. */
  public void requireSuccess(List<HostResult> results) {
    UpOutcome outcome = outcome(HostSurvey.NONE, results);
    if (!outcome.succeeded()) {
      throw new StepFailure(outcome.exit(), String.join("\n", outcome.problems(view.printer())));
    }
  }

  /**
   * Saves a snapshot from any of these members on this machine, and says where.
   *
   * @throws StepFailure if none gives one
   */
  public void saveSnapshot(String before, List<ReachedHost> members) {
    try {
      String file =
          HostTasks.firstSuccess(
              members, member -> seed.snapshots().create("saved", member, clock.now()));
      view.say("Saved a snapshot before %s: %s".formatted(before, file));
    } catch (HostFailure e) {
      throw StepFailure.of(e).cancelling();
    }
  }

  public SeedComparison comparison() {
    return new SeedComparison(seed.spec().orElseThrow(), seed.place());
  }

  public HostSearch search() {
    return new HostSearch(seed, line, ssh, view, terminal, clock);
  }

  /** Returns how this machine logs in to a member. */
  public Destination loginOf(Member member) {
    return new SshLogins(seed.folder()).destinationOf(member);
  }

  /**
   * Checks the hosts before anything is changed.
   *
   * @throws BadInput naming every problem on any host
   */
  public PreflightResult check(HostSurvey survey) {
    return PreflightResult.of(survey, seed, line, clock.now());
  }

  /**
   * Suspects this machine if no Pi answers, unless one may have lost power during its installation.
   */
  public void requireAnyAnswer(HostSurvey survey) {
    new ErasedCards(seed.folder()).explained(survey).requireAnyAnswer();
  }

  /** Returns how a run ended on the hosts that this command is about. */
  public UpOutcome outcome(HostSurvey survey, List<HostResult> results) {
    return new UpOutcome(requested(survey.missing()), members(), results, seed.place());
  }

  /** Says how hosts with dead cards get new ones. */
  public CardAdvice cardAdvice() {
    return new CardAdvice(new SpareCards(seed.folder()).names());
  }

  /** Returns the missing hosts that this command is about: all, unless some were named. */
  public List<HostSurvey.Missing> requested(List<HostSurvey.Missing> missing) {
    return missing.stream()
        .filter(host -> line.hosts().isEmpty() || line.hosts().contains(host.destination()))
        .toList();
  }

  /** Returns the files that have to change on a host. */
  public HostFiles files(ReachedHost host, ClusterSpec spec) {
    return HostFiles.of(
        host,
        Inventory.memberOf(spec, host),
        spec,
        seed.folder().asSeed(),
        Optional.of(program).filter(any -> !host.hasNewerProgram(clock.earliest())),
        downloads.of(host, spec));
  }
}
