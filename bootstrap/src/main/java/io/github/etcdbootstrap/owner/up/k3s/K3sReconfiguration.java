package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.DifferingOptions;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives K3s' servers the options of `--k3s-extra-args`, one after the other. Each service says what
 * it has, so an interrupted change continues with the same command.
 *
 * @param nodes the nodes that K3s listed before this run has installed anything
 */
public record K3sReconfiguration(UpContext context, K3sRequest request, K3sNodes nodes) {
  /** Says what {@link #run} would do, or why it would refuse. */
  public StepPlan plan(Fleet fleet) {
    if (!isAboutAll(fleet.hosts())) {
      return StepPlan.nothing(fleet);
    }
    OptionPlan plan = OptionPlan.of(typed(), fleet.hosts(), nodes);
    List<String> lines = new ArrayList<>(plan.lines());
    if (!lines.isEmpty()) {
      lines.add("save a snapshot, and restart K3s with these options on one Pi at a time");
    }
    return Stream.concat(plan.refusals().stream(), notReached(fleet.hosts(), nodes).stream())
        .map(StepPlan::refused)
        .reduce(StepPlan::and)
        .orElseGet(() -> StepPlan.changes(lines, fleet));
  }

  /**
   * Checks the options before K3s is upgraded or installed on a new card.
   *
   * @return false if they are refused; the reasons are printed
   */
  public boolean admits(List<ReachedHost> hosts) {
    return !isAboutAll(hosts) || isAdmitted(OptionPlan.of(typed(), hosts, nodes).refusals());
  }

  /** Options that are typed for a server that is added are meant for that one. */
  private boolean isAboutAll(List<ReachedHost> hosts) {
    return request.areOptionsNamed()
        && hosts.stream().allMatch(host -> nodes.server(host).isPresent());
  }

  /**
   * Changes the options if that was typed, and returns the exit code. Otherwise it only names
   * servers that differ.
   *
   * @param members the healthy members
   */
  public int run(List<ReachedHost> members, Instant now) {
    if (nodes.all().isEmpty()) {
      return ExitCode.OK;
    }
    K3sNodes current = request.isWanted() ? K3sNodes.ofAny(members) : nodes;
    if (!request.areOptionsNamed() || current.servers().count() > nodes.servers().count()) {
      tellOfDifferences(current, members);
      return ExitCode.OK;
    }
    List<ReachedHost> hosts = HostTasks.map(members, ReachedHost::again);
    OptionPlan plan = OptionPlan.of(typed(), hosts, current);
    Optional<Refusal> notReady =
        notReached(hosts, current)
            .or(() -> plan.changing().isEmpty() ? Optional.empty() : notReady(hosts, current));
    if (!isAdmitted(plan.refusals()) || !isAdmitted(notReady.stream().toList())) {
      return ExitCode.REFUSED;
    }
    plan.lines().forEach(view()::say);
    plan.configuredLines(typed(), context.seed().k3sAddress()).forEach(view()::say);
    tellOfOtherServers(current);
    if (plan.changing().isEmpty()) {
      view().say("K3s has these options already");
      return ExitCode.OK;
    }
    return isConfirmed() ? change(plan.changing(), now) : ExitCode.REFUSED;
  }

  private boolean isAdmitted(List<Refusal> refusals) {
    refusals.forEach(view()::say);
    return refusals.isEmpty();
  }

  /** K3s still lists a server as ready for a while after it has lost its power. */
  private Optional<Refusal> notReached(List<ReachedHost> hosts, K3sNodes listed) {
    List<K3sNode> reached = hosts.stream().flatMap(host -> listed.server(host).stream()).toList();
    return refusal(listed.servers().filter(node -> isMember(node) && !reached.contains(node)));
  }

  private Optional<Refusal> notReady(List<ReachedHost> hosts, K3sNodes listed) {
    List<K3sNode> stopped =
        hosts.stream()
            .filter(host -> !host.report().runsK3s() || !host.report().hasK3s())
            .flatMap(host -> listed.server(host).stream())
            .toList();
    return refusal(listed.servers().filter(node -> !node.isReady() || stopped.contains(node)));
  }

  private Optional<Refusal> refusal(Stream<K3sNode> down) {
    List<String> names = down.map(K3sNode::name).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Refusal.stands(
                "K3s' options only change while all servers are ready",
                List.of("not ready: " + Enumeration.and(names)),
                "repair that, then run the same command again"));
  }

  private boolean isMember(K3sNode node) {
    return context.seed().spec().stream()
        .flatMap(spec -> spec.members().stream())
        .anyMatch(member -> node.isOn(member.name().value(), member.address().value()));
  }

  private void tellOfOtherServers(K3sNodes listed) {
    listed
        .servers()
        .filter(node -> !isMember(node))
        .map(node -> node.name() + " is a K3s server but no member: change its options by hand")
        .forEach(view()::warning);
  }

  private void tellOfDifferences(K3sNodes listed, List<ReachedHost> members) {
    String up = context.line().next().toString();
    DifferingOptions.of(
            listed.all(), context.seed().k3sAddress(), () -> K3sSettings.inServices(members))
        .map(
            found ->
                "note: %s\n%s".formatted(found.difference(), MessageText.toDo(found.remedy(up))))
        .ifPresent(view()::say);
  }

  private boolean isConfirmed() {
    if (request.agreed()
        || view().confirm("Restart K3s with these options, on one Pi at a time?")) {
      return true;
    }
    view()
        .say(
            Refusal.stands(
                "K3s' options were not changed, since that needs a yes",
                "to change them: " + context.line().next().again(Stream.of()) + " --yes"));
    return false;
  }

  private int change(List<OptionPlan.Server> servers, Instant now) {
    ReachedHost first = servers.get(0).host();
    view()
        .say(
            "Saved a snapshot before the change: "
                + context.seed().snapshots().create("saved", first, now));
    List<String> changed = new ArrayList<>();
    for (OptionPlan.Server server : servers) {
      NodeFile service = server.changedScript().orElseThrow().file();
      if (!new K3sTrial(view()).write(server.host(), service)) {
        view()
            .say(
                changed.isEmpty()
                    ? "The other servers were not touched."
                    : "K3s has the new options on %s only. To continue: %s"
                        .formatted(
                            Enumeration.and(changed), context.line().next().again(Stream.of())));
        return ExitCode.FAILED;
      }
      changed.add(server.host().name());
    }
    view().say("K3s has the new options on " + Enumeration.and(changed));
    return ExitCode.OK;
  }

  private List<K3sOption> typed() {
    return K3sOption.parse(request.line().arguments());
  }

  private Progress view() {
    return context.view();
  }
}
