package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNeeds;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;

/**
 * Names the needs of K3s that could not be met, and those that take a restart. It follows all steps
 * that may restart K3s, since that meets some of them.
 */
public record ReportK3sNeeds(Progress view) implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.nothing(fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (fleet.isLastPass() && fleet.exit() == ExitCode.OK) {
      fleet.succeeded().stream().filter(host -> host.report().hasK3s()).forEach(this::report);
    }
    return fleet;
  }

  /** Asks a server or an agent, unless it had all that K3s needs when this run began. */
  public void report(ReachedHost host) {
    if (!MeetK3sNeeds.lacksSomething(host) && host.report().k3sNeeds().deferred().isEmpty()) {
      return;
    }
    String answer = host.ask("what its K3s needs", HostScript.K3S_NEEDS.call("check"));
    K3sNeeds needs = K3sNeeds.read(answer.lines().toList());
    needs.deferred().forEach(need -> view.summary().deferred(need, host));
    String remedy = "see why: %s %s meet".formatted(host.remote().rootCommand(), Layout.K3S_NEEDS);
    for (String need : needs.missing()) {
      view.say(
          "warning: %s: K3s lacks %s\n%s".formatted(host.label(), need, MessageText.toDo(remedy)));
    }
  }
}
