package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import io.github.etcdbootstrap.owner.up.seed.SshLogins;
import io.github.etcdbootstrap.owner.up.seed.StartingHosts;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the hosts of a run, and connects to them.
 *
 * @param terminal true if the owner can be asked
 */
public record HostSearch(
    UpSeed seed, TypedCommand line, RemoteHosts ssh, Progress view, boolean terminal, Clock clock) {
  /** A Pi needs up to two minutes. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  /**
   * Connects to the named hosts, to all members and to the agents, and waits for the members that
   * are starting. All silent hosts share one timeout.
   *
   * @param typedAgents the hosts that become agents
   */
  public Fleet lookAtAll(Fleet fleet, List<Destination> typedAgents) {
    List<Destination> typed =
        Stream.concat(line.hosts().stream(), typedAgents.stream()).distinct().toList();
    AgentList list = new AgentList(seed.folder());
    // An unknown host may be a Pi that has moved. Its old address is then not tried.
    HostSurvey first =
        look(typed.stream().filter(to -> !isMember(to) && list.find(to).isEmpty()).toList());
    List<Destination> members =
        seed.spec()
            .map(spec -> others(spec, first.hosts(), Set.copyOf(line.hosts())))
            .orElse(List.of());
    List<Destination> agents = new ArrayList<>(list.all().values());
    agents.removeIf(this::isMember);
    typed.forEach(to -> list.find(to).ifPresent(agents::remove));
    first.hosts().forEach(host -> list.find(host).ifPresent(agents::remove));
    HostSurvey all =
        lookOnce(
            first, Stream.of(typed, members, agents).flatMap(List::stream).distinct().toList());

    HostSurvey reached = surveyAll(hosts -> lookOnce(all, hosts));
    return fleet
        .with(awaitStart(reached))
        .with(HostRole.AGENT, all.only(to -> agents.contains(to) || typedAgents.contains(to)));
  }

  /** Does the same without the agents. */
  public HostSurvey lookAtMembers() {
    return awaitStart(surveyAll(this::look));
  }

  private HostSurvey awaitStart(HostSurvey first) {
    return new StartingHosts(seed, line.timeout(), clock, view)
        .await(first, this::lookAgain)
        .distinct(seed.spec().isPresent());
  }

  private boolean isMember(Destination login) {
    return seed.spec().stream().flatMap(spec -> spec.members().stream()).anyMatch(login::leadsTo);
  }

  /** Returns these hosts in their order, and connects to those that have not been tried yet. */
  private HostSurvey lookOnce(HostSurvey tried, List<Destination> hosts) {
    HostSurvey all = tried.plus(look(hosts.stream().filter(to -> !tried.has(to)).toList()));
    return hosts.stream().map(to -> all.only(to::equals)).reduce(HostSurvey.NONE, HostSurvey::plus);
  }

  private HostSurvey look(List<Destination> hosts) {
    view.begin(hosts);
    return HostSurvey.of(ssh, hosts, terminal, view);
  }

  /** Connects to a member that cluster.yml lacks; empty if its Pi does not answer. */
  public Optional<ReachedHost> lookAt(Member member) {
    return look(List.of(new SshLogins(seed.folder()).destinationOf(member))).hosts().stream()
        .findFirst();
  }

  /** Waits for hosts that start again with the card that was prepared for them. */
  public HostSurvey awaitRestart(List<Destination> restarting) {
    Problem why = new Problem("it has not started with its new settings", "switch it off and on");
    List<HostSurvey.Missing> starting =
        restarting.stream().map(to -> new HostSurvey.Missing(to, why, true)).toList();
    view.begin(restarting);
    return new StartingHosts(seed, START_TIMEOUT, clock, view)
        .await(
            new HostSurvey(List.of(), starting),
            before ->
                new HostSurvey(before.hosts(), List.of())
                    .plus(
                        poll(
                            before.missing().stream()
                                .map(HostSurvey.Missing::destination)
                                .toList())));
  }

  private HostSurvey poll(List<Destination> hosts) {
    return HostSurvey.poll(ssh, hosts, terminal);
  }

  /** Tries again to connect to the hosts that did not answer before. */
  private HostSurvey lookAgain(HostSurvey before) {
    List<Destination> starting =
        before.missing().stream()
            .filter(HostSurvey.Missing::mayBeStarting)
            .map(HostSurvey.Missing::destination)
            .toList();
    List<HostSurvey.Missing> others =
        before.missing().stream().filter(host -> !host.mayBeStarting()).toList();
    HostSurvey named = poll(starting.stream().filter(line.hosts()::contains).toList());
    return surveyOthers(new HostSurvey(before.hosts(), others).plus(named), this::poll);
  }

  /**
   * Connects to the named hosts, and then to all other members, since every member has to learn of
   * changes. The hosts may know members that are missing in the seed on this machine.
   */
  public HostSurvey surveyAll(Function<List<Destination>, HostSurvey> looking) {
    HostSurvey named = line.hosts().isEmpty() ? HostSurvey.NONE : looking.apply(line.hosts());
    return surveyOthers(named, looking);
  }

  private HostSurvey surveyOthers(
      HostSurvey first, Function<List<Destination>, HostSurvey> looking) {
    List<ReachedHost> hosts = new ArrayList<>(first.hosts());
    List<HostSurvey.Missing> missing = new ArrayList<>(first.missing());
    Set<Destination> visited = new HashSet<>();
    hosts.forEach(host -> visited.add(host.destination()));
    missing.forEach(host -> visited.add(host.destination()));
    while (true) {
      Optional<ClusterSpec> spec = seed.sync().newer(hosts).spec();
      List<Destination> others = spec.map(s -> others(s, hosts, visited)).orElse(List.of());
      if (others.isEmpty()) {
        return withoutRemoved(new HostSurvey(hosts, missing), spec);
      }
      visited.addAll(others);
      HostSurvey more = looking.apply(others);
      missing.addAll(more.missing());
      for (ReachedHost host : more.hosts()) {
        if (Inventory.isNew(spec.get(), host)) {
          missing.add(new HostSurvey.Missing(host.destination(), unknownHost(host)));
        } else {
          hosts.add(host);
        }
      }
    }
  }

  /**
   * Leaves out the hosts that were only tried because an outdated inventory lists them. They would
   * join as new members.
   *
   * @param merged the inventory after the merge with the hosts' copies
   */
  public HostSurvey withoutRemoved(HostSurvey survey, Optional<ClusterSpec> merged) {
    if (merged.isEmpty()) {
      return survey;
    }
    ClusterSpec spec = merged.get();
    Set<Destination> wanted = new HashSet<>(line.hosts());
    spec.members().stream().map(new SshLogins(seed.folder())::destinationOf).forEach(wanted::add);
    survey.hosts().stream()
        .filter(host -> !Inventory.isNew(spec, host))
        .map(ReachedHost::destination)
        .forEach(wanted::add);
    return survey.only(wanted::contains);
  }

  private List<Destination> others(
      ClusterSpec spec, List<ReachedHost> hosts, Set<Destination> visited) {
    return spec.members().stream()
        .filter(member -> hosts.stream().noneMatch(host -> Inventory.isMember(spec, host, member)))
        .filter(member -> visited.stream().noneMatch(to -> to.leadsTo(member)))
        .map(new SshLogins(seed.folder())::destinationOf)
        .filter(to -> !visited.contains(to))
        .toList();
  }

  /** Reports a host at a member's address that is another machine. It was not named to join. */
  private Problem unknownHost(ReachedHost host) {
    return new Problem(
        "%s: this is %s, which is not a member in %s"
            .formatted(host.login(), host.name(), seed.inventoryFile()),
        Remedies.UP.with(host.login()).after("to add it: "));
  }
}
