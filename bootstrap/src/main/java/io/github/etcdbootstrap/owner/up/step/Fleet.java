package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.k3s.ListedAgents;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.up.host.EtcdContents;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedChanges;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The state that each step of `up` passes on to the next. Nothing changes in it: each `with`
 * returns a copy.
 */
public final class Fleet implements Cloneable {
  private Map<HostRole, HostSurvey> surveys =
      Map.of(HostRole.MEMBER, HostSurvey.NONE, HostRole.AGENT, HostSurvey.NONE);
  private List<HostResult> results = List.of();
  private Failures failures = Failures.NONE;
  private List<Class<? extends Job>> doneJobs = List.of();
  private EtcdContents stored = new EtcdContents(List.of());
  private ListedAgents listedAgents = ListedAgents.NONE;
  private SeedChanges changes = SeedChanges.NONE;
  private Optional<String> next = Optional.empty();
  private boolean hasLeader = true;
  private boolean isChanged;
  private boolean isFirstPass = true;
  private boolean isForecast;
  private boolean mayMoreFollow;
  private boolean isCancelled;

  private Fleet() {}

  /** Returns what is known before any host has been reached. */
  public static Fleet unknown() {
    return new Fleet();
  }

  private Fleet copy(Consumer<Fleet> change) {
    Fleet copy = (Fleet) Unchecked.of(this::clone);
    change.accept(copy);
    return copy;
  }

  /** Returns the hosts of a role that were reached, and those that were not. */
  public HostSurvey survey(HostRole role) {
    return surveys.get(role);
  }

  /** Returns the same for the members. */
  public HostSurvey survey() {
    return survey(HostRole.MEMBER);
  }

  /** Returns the members that were reached. */
  public List<ReachedHost> hosts() {
    return survey().hosts();
  }

  /** Returns the members and agents that were reached. */
  public List<ReachedHost> all() {
    return survey().plus(survey(HostRole.AGENT)).hosts();
  }

  /** Returns the members whose etcd was healthy when they were asked. */
  public List<ReachedHost> healthy() {
    return hosts().stream().filter(host -> host.report().isHealthy()).toList();
  }

  /**
   * Returns how this program ended on each member, with the member as it was before; none until it
   * has run.
   */
  public List<HostResult> results() {
    return results;
  }

  /** Returns the members on which this program succeeded, or has only changes to make in a plan. */
  public List<ReachedHost> succeeded() {
    return hosts().stream()
        .filter(host -> hasEnded(host, ExitCode.OK) || hasEnded(host, ExitCode.CHANGES_PENDING))
        .toList();
  }

  private boolean hasEnded(ReachedHost host, int code) {
    return results.stream()
        .anyMatch(end -> end.exit() == code && end.host().destination().equals(host.destination()));
  }

  /** Returns the healthy members of a cluster that K3s can use. */
  public List<ReachedHost> usable() {
    return hasLeader ? succeeded() : List.of();
  }

  /**
   * Returns the hosts on which K3s can work. Agents need a server, or each step would wait for them
   * in vain.
   */
  public List<ReachedHost> usable(HostRole role) {
    return role == HostRole.MEMBER
        ? usable()
        : survey(role).hosts().stream()
            .filter(host -> isAnyServerUp() && !host.report().isInMemory())
            .toList();
  }

  public List<ReachedHost> allUsable() {
    return Stream.of(HostRole.values()).flatMap(role -> usable(role).stream()).toList();
  }

  public boolean isAnyServerUp() {
    return usable().stream().anyMatch(host -> host.report().k3s().answers());
  }

  /** Returns the servers that answer, without those whose K3s has failed. */
  public List<ReachedHost> workingServers() {
    return usable().stream()
        .filter(host -> host.report().k3s().answers() && !hasK3sFailed(host))
        .toList();
  }

  public Failures failures() {
    return failures;
  }

  /** Returns whether this host's K3s does not work, or a change to it has failed. */
  public boolean hasK3sFailed(ReachedHost host) {
    return failures.stop(Subject.HEALTH, host);
  }

  /**
   * Returns whether anything has failed or was refused for a member. That stops the next step of a
   * CA rotation, an upgrade, a restore or a lockout. An agent's failure does not.
   */
  public boolean hasMemberFailed() {
    return failures.include(Subject.ETCD)
        || failures.include(Subject.K3S_SERVERS)
        || hosts().stream().anyMatch(failures::include);
  }

  /** Returns what is in etcd. It is read when a step first needs it, and again after a change. */
  public EtcdContents stored() {
    return stored;
  }

  public K3sNodes nodes() {
    return stored.nodes().with(listedAgents);
  }

  /** Returns false if etcd turned out to have no leader, so that K3s cannot use it. */
  public boolean hasLeader() {
    return hasLeader;
  }

  /** Returns what this run changes in the seed and the data. */
  public SeedChanges changes() {
    return changes;
  }

  /** Returns whether this run has made a change, so that its first look may be minutes old. */
  public boolean isChanged() {
    return isChanged;
  }

  /** Returns what another pass has to do after this one, such as `etcd 3.6.14`. */
  public Optional<String> next() {
    return next;
  }

  /** Returns whether a plan has named changes, which the hosts and the seed do not have. */
  public boolean isForecast() {
    return isForecast;
  }

  /** Returns whether a plan has named changes after which later steps may find something else. */
  public boolean mayMoreFollow() {
    return mayMoreFollow;
  }

  /** Returns whether a question was declined, or the snapshot before a change has failed. */
  public boolean isCancelled() {
    return isCancelled;
  }

  /** Returns whether there are jobs, and all have been carried out. */
  public boolean hasDone(List<Job> jobs) {
    return !jobs.isEmpty() && jobs.stream().map(Job::getClass).allMatch(doneJobs::contains);
  }

  public boolean isFirstPass() {
    return isFirstPass;
  }

  public boolean isLastPass() {
    return next.isEmpty();
  }

  public Fleet with(HostSurvey members) {
    return with(HostRole.MEMBER, members);
  }

  public Fleet with(HostRole role, HostSurvey survey) {
    Map<HostRole, HostSurvey> both = new EnumMap<>(surveys);
    both.put(role, survey);
    Fleet after = copy(fleet -> fleet.surveys = both);
    return role == HostRole.MEMBER ? after.rereading() : after;
  }

  public Fleet with(List<HostResult> ended) {
    return copy(fleet -> fleet.results = ended).rereading();
  }

  public Fleet with(SeedChanges others) {
    return copy(fleet -> fleet.changes = others);
  }

  public Fleet with(ListedAgents agents) {
    return copy(fleet -> fleet.listedAgents = agents);
  }

  /** Forgets what was read from etcd. */
  public Fleet rereading() {
    List<ReachedHost> asked =
        hosts().stream()
            .filter(host -> hasLeader && (host.report().isHealthy() || hasEnded(host, ExitCode.OK)))
            .toList();
    return copy(fleet -> fleet.stored = new EtcdContents(asked));
  }

  /**
   * Looks at these hosts again. One that no longer answers counts as missing, and fails the run.
   */
  public Fleet lookAgain(List<ReachedHost> hosts) {
    List<Destination> which = hosts.stream().map(ReachedHost::destination).toList();
    Fleet after = this;
    for (HostRole role : HostRole.values()) {
      after = after.with(role, survey(role).again(host -> which.contains(host.destination())));
    }
    return after.hosts().size() < hosts().size()
        ? after.withFailure(Subject.ETCD, ExitCode.FAILED)
        : after;
  }

  public Fleet withoutLeader() {
    return copy(fleet -> fleet.hasLeader = false).rereading();
  }

  public Fleet withNext(Optional<String> other) {
    return copy(fleet -> fleet.next = other);
  }

  /** Notes a failure that a step has printed, unless its exit code is 0. */
  public Fleet withFailure(Subject subject, int exit) {
    return copy(fleet -> fleet.failures = failures.plus(subject, Optional.empty(), exit));
  }

  /** Does the same for a host that is at fault. */
  public Fleet withFailure(Subject subject, Destination host, int exit) {
    return copy(fleet -> fleet.failures = failures.plus(subject, Optional.of(host), exit));
  }

  /** Forgets the failures of a host that a job has cured. */
  public Fleet withCured(ReachedHost host, Set<Subject> subjects) {
    return copy(fleet -> fleet.failures = failures.without(host, subjects))
        .with(
            results.stream()
                .map(
                    end ->
                        subjects.contains(Subject.ETCD)
                                && end.host().destination().equals(host.destination())
                            ? HostResult.of(end.host(), ExitCode.OK)
                            : end)
                .toList());
  }

  public Fleet withDone(Class<? extends Job> job) {
    List<Class<? extends Job>> all = new ArrayList<>(doneJobs);
    all.add(job);
    return copy(fleet -> fleet.doneJobs = all);
  }

  Fleet forecast(boolean leadsToMore) {
    return copy(
        fleet -> {
          fleet.isForecast = true;
          fleet.mayMoreFollow |= leadsToMore;
        });
  }

  Fleet cancelled() {
    return copy(fleet -> fleet.isCancelled = true);
  }

  Fleet changed() {
    return copy(fleet -> fleet.isChanged = true);
  }

  /** Returns what the next pass begins with. */
  public Fleet forNextPass() {
    return copy(fleet -> fleet.isFirstPass = false)
        .with(List.of())
        .with(changes.withRestored(Optional.empty()))
        .withNext(Optional.empty());
  }
}
