package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.DifferingOptions;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.k3s.ServiceScript;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives K3s' servers the options of `--k3s-extra-args`, one after the other. Each service says what
 * it has, so an interrupted change continues with the same command.
 */
public record ChangeK3sOptions(UpContext context, K3sRequest request) implements FleetStep {
  /** Returns whether a member is no server yet. Typed options are meant for that one alone. */
  static boolean addsServer(Fleet fleet) {
    return fleet.hosts().stream().anyMatch(host -> fleet.nodes().server(host).isEmpty());
  }

  @Override
  public Changes changes(Fleet fleet) {
    if (!request.areOptionsNamed() || addsServer(fleet)) {
      tellOfDifferences(fleet);
      return Changes.NONE;
    }
    List<K3sOption> typed = K3sOption.parse(request.line().arguments());
    OptionPlan plan = OptionPlan.of(typed, fleet.usable(), fleet.nodes());
    StepFailure.refuseIfAny(plan.refusals().stream());
    plan.configuredLines(typed, context.seed().k3sAddress()).forEach(context.view()::say);
    fleet
        .nodes()
        .servers()
        .filter(node -> !context.isMember(node))
        .map(node -> node.name() + " is a K3s server but no member: change its options by hand")
        .forEach(context.view()::warning);
    Map<ReachedHost, OptionPlan.Server> servers = new LinkedHashMap<>();
    plan.changing().forEach(server -> servers.put(server.host(), server));
    if (servers.isEmpty()) {
      return Changes.NONE.thenRun(() -> context.view().say("K3s has these options already"));
    }
    K3sGate gate = K3sGate.of(context, fleet).exempt(K3sGate.Exemption.AGREED);
    List<ReachedHost> left = new ArrayList<>(servers.keySet());
    Changes rollout =
        gate.rollout(
            servers.keySet().stream(),
            host -> change(gate, servers.get(host), () -> left.remove(host)));
    List<ReachedHost> hosts = rollout.onHosts().stream().map(HostChange::host).toList();
    // The gate is asked again before each restart. This spares the owner a needless question.
    gate.permit(hosts.get(0));
    String description = String.join("\n", plan.lines());
    return rollout
        .ifFailed(host -> advice(plan, left, host))
        .thenRun(() -> context.view().say("K3s has the new options on " + names(hosts)))
        .describedAs(
            List.of(
                description,
                "save a snapshot, and restart K3s with these options on one Pi at a time"))
        .onlyIf(() -> begin(description, hosts, fleet.usable()));
  }

  private static HostChange change(K3sGate gate, OptionPlan.Server server, Runnable onSuccess) {
    ReachedHost host = server.host();
    Problem notInstalled =
        host.problem("K3s is not installed there", "repair that, then run the same command again");
    Runnable action =
        () -> {
          ServiceScript script =
              server.changedScript().orElseThrow(() -> new HostFailure(notInstalled));
          new K3sTrial(gate, host, ServerSettings.SERVICE).run(Optional.of(script.file()));
          onSuccess.run();
        };
    return new HostChange(host, "change K3s' options", action)
        .shownAs("changing K3s' options", "changed K3s' options");
  }

  private boolean begin(String description, List<ReachedHost> hosts, List<ReachedHost> members) {
    context.view().say(description);
    String question =
        "Restart K3s with these options on %s, one at a time?".formatted(names(hosts));
    if (!request.agreed() && !context.view().confirm(question)) {
      throw StepFailure.refused(
              Refusal.stands(
                  "K3s' options were not changed, since that needs a yes",
                  context.unfinished().again().with("--yes").after("to change them: ")))
          .cancelling();
    }
    context.saveSnapshot("the change", members);
    return true;
  }

  /** Names the way on, and the way back to the options that the failed server has kept. */
  private Remedy advice(OptionPlan plan, List<ReachedHost> left, ReachedHost failed) {
    List<ReachedHost> changed =
        plan.servers().stream()
            .map(OptionPlan.Server::host)
            .filter(host -> !left.contains(host))
            .toList();
    List<K3sOption> before =
        plan.servers().stream()
            .filter(server -> server.host() == failed)
            .map(OptionPlan.Server::change)
            .flatMap(change -> change.before().stream().filter(one -> !change.kept().contains(one)))
            .filter(option -> !option.isSecret())
            .toList();
    return changed.isEmpty()
        ? Remedy.of("The other servers were not touched.")
        : Remedy.of(
            "K3s has the new options on %s only. To continue: %s\nTo take them back: %s",
            names(changed),
            context.unfinished().again(),
            Remedies.UP.with("--k3s --k3s-extra-args " + Shell.quote(K3sOption.text(before))));
  }

  private static String names(List<ReachedHost> hosts) {
    return Enumeration.and(hosts.stream().map(ReachedHost::name).toList());
  }

  private void tellOfDifferences(Fleet fleet) {
    DifferingOptions.of(
            fleet.nodes().all(),
            context.seed().k3sAddress(),
            () -> K3sSettings.inServices(fleet.usable()))
        .map(
            found ->
                Remedy.of(
                    "note: %s\n%s",
                    found.difference(),
                    Remedy.join(
                        "\n", found.remedy().lines().stream().map(MessageText::toDo).toList())))
        .ifPresent(context.view()::say);
  }
}
