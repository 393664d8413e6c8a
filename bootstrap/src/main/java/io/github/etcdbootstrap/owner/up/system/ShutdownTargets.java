package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.MisplacedMember;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The machines that `cluster shutdown` switches off.
 *
 * @param leftOut a problem for each Pi of the cluster that it cannot switch off
 */
record ShutdownTargets(List<Machine> machines, List<Problem> leftOut) {
  /** A Pi with a failing card may accept the login, and then hang. */
  private static final Duration LOOK_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(20);

  private record Listed(String name, Destination login, boolean isMember) {}

  /** Connects to all members and agents at once, and waits for none that is starting. */
  static ShutdownTargets find(UpContext context) {
    List<Listed> listed = listed(context);
    HostSurvey survey = survey(context, listed.stream().map(Listed::login).toList());
    survey.requireAnyAnswer();
    Map<String, HostSurvey> misplaced = misplaced(context, survey.hosts());
    List<Machine> machines = new ArrayList<>();
    List<Problem> leftOut = new ArrayList<>();
    for (Listed pi : listed) {
      HostSurvey own = misplaced.getOrDefault(pi.name(), survey.only(pi.login()::equals));
      own.missing().forEach(host -> leftOut.add(unreached(pi, host.problem())));
      for (ReachedHost host : own.hosts()) {
        Machine machine = new Machine(host, pi.isMember(), Optional.empty());
        obstacle(context.seed(), pi, host)
            .ifPresentOrElse(leftOut::add, () -> machines.add(machine));
      }
    }
    ShutdownTargets found = new ShutdownTargets(machines, leftOut);
    found.healthy().ifPresent(member -> leftOut.addAll(found.unlisted(context, listed, member)));
    return found;
  }

  /** Returns the members whose line has a wrong address, so that a typo leaves no Pi on. */
  private static Map<String, HostSurvey> misplaced(UpContext context, List<ReachedHost> reached) {
    Map<String, HostSurvey> byName = new HashMap<>();
    try {
      List<MisplacedMember> members =
          HostTasks.within(LIST_TIMEOUT, () -> MisplacedMember.find(context, reached))
              .orElse(List.of());
      MisplacedMember.difference(members, context, reached)
          .ifPresent(found -> context.view().warning(MessageText.body(found)));
      members.forEach(
          member ->
              byName.put(
                  member.written().name().value(),
                  new HostSurvey(List.of(member.host()), List.of())));
    } catch (HostFailure e) {
      context.view().warning(e.problem().cause());
    }
    return byName;
  }

  private static List<Listed> listed(UpContext context) {
    Stream<Listed> members =
        context.members().stream()
            .map(member -> new Listed(member.name().value(), context.loginOf(member), true));
    Stream<Listed> agents =
        new AgentList(context.seed().folder())
            .all().entrySet().stream()
                .map(agent -> new Listed(agent.getKey(), agent.getValue(), false));
    return Stream.concat(members, agents).toList();
  }

  private static HostSurvey survey(UpContext context, List<Destination> logins) {
    context.view().begin(logins);
    if (context.terminal()) {
      // The owner may have to type passwords, one after the other.
      return HostSurvey.of(context.ssh(), logins, true, context.view());
    }
    return HostTasks.map(logins, login -> lookBriefly(context, login)).stream()
        .reduce(HostSurvey::plus)
        .orElseThrow();
  }

  private static HostSurvey lookBriefly(UpContext context, Destination login) {
    Problem hangs =
        new Problem(
            "%s did not answer within %d s".formatted(login.label(), LOOK_TIMEOUT.toSeconds()),
            "check that this works: ssh " + login.login());
    return HostTasks.within(
            LOOK_TIMEOUT, () -> HostSurvey.of(context.ssh(), List.of(login), false, context.view()))
        .orElse(new HostSurvey(List.of(), List.of(new HostSurvey.Missing(login, hangs))));
  }

  private static Problem unreached(Listed pi, Problem why) {
    return new Problem(
        "%s is left as it is: %s".formatted(pi.name(), why.cause()),
        Remedy.of("nothing if it is off already; otherwise %s", why.remedy()));
  }

  /** Returns why a machine that has answered stays on. */
  private static Optional<Problem> obstacle(UpSeed seed, Listed pi, ReachedHost host) {
    boolean isStranger =
        pi.isMember() && Inventory.isNew(seed.spec().orElseThrow(), host)
            || !PreflightResult.otherClusters(List.of(host), seed).isEmpty();
    if (isStranger) {
      return Optional.of(
          new Problem(
              "%s stays on: it does not belong to the cluster in %s"
                  .formatted(host.login(), seed.place()),
              "check the address of %s there, and that this seed is the current one"
                  .formatted(pi.name())));
    } else if (!host.identity().root()) {
      return Optional.of(
          new Problem(
              "%s stays on: %s cannot become root there".formatted(pi.name(), host.login()),
              "run this on a terminal, or let doas or sudo work there without a password"));
    }
    return Optional.empty();
  }

  /** Names members and nodes that the seed lacks: a machine for a UPS may have an old copy. */
  private List<Problem> unlisted(UpContext context, List<Listed> listed, ReachedHost member) {
    List<Member> members = context.members();
    Supplier<List<String>> names =
        () ->
            Stream.concat(unlistedMembers(members, member), unlistedNodes(listed, member))
                .distinct()
                .toList();
    try {
      return HostTasks.within(LIST_TIMEOUT, names).orElse(List.of()).stream()
          .map(
              name ->
                  new Problem(
                      "%s is left as it is: it is not in %s"
                          .formatted(SafeText.text(name), context.seed().place()),
                      "switch it off by hand. If another machine has added it, `up` updates this seed"))
          .toList();
    } catch (HostFailure e) {
      context.view().warning(e.problem().cause());
      return List.of();
    }
  }

  private static Stream<String> unlistedMembers(List<Member> inSeed, ReachedHost asked) {
    return asked.members().all().stream()
        .filter(one -> inSeed.stream().noneMatch(one::hasNameOrAddressOf))
        .map(ListedMember::name)
        // A member that has never started has no name.
        .filter(name -> !name.isEmpty());
  }

  private Stream<String> unlistedNodes(List<Listed> inSeed, ReachedHost asked) {
    K3sNodes nodes = K3sNodes.of(asked);
    List<K3sNode> reached = hosts().stream().flatMap(host -> nodes.node(host).stream()).toList();
    return nodes.all().stream()
        .filter(node -> !reached.contains(node))
        .filter(node -> inSeed.stream().noneMatch(pi -> node.isOn(pi.name(), pi.login().host())))
        .map(K3sNode::name);
  }

  List<ReachedHost> hosts() {
    return machines.stream().map(Machine::host).toList();
  }

  /** Returns a member that had a quorum when it was asked. */
  private Optional<ReachedHost> healthy() {
    return hosts().stream().filter(host -> host.report().isHealthy()).findFirst();
  }

  /** Returns the members whose etcd answers: the healthy ones, then those with the newest data. */
  List<ReachedHost> runningMembers() {
    return hosts().stream()
        .filter(host -> host.report().isHealthy() || host.report().etcd().revision() > 0)
        .sorted(
            Comparator.comparing((ReachedHost host) -> !host.report().isHealthy())
                .thenComparing(host -> -host.report().etcd().revision()))
        .toList();
  }
}
