package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNeeds;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;

/**
 * Names the needs of K3s that could not be met, and those that take a restart. It follows all steps
 * that may restart K3s, since that meets some of them.
 */
public record ReportK3sNeeds(Progress view) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    fleet.allUsable().stream().filter(host -> !fleet.hasK3sFailed(host)).forEach(this::report);
    return fleet;
  }

  private void report(ReachedHost host) {
    K3sNeeds needs = host.report().k3s().needs();
    needs.deferred().forEach(need -> view.summary().deferred(need, host));
    String remedy = "see why: %s %s meet".formatted(host.remote().rootCommand(), Layout.K3S_NEEDS);
    for (String need : needs.missing()) {
      view.say(
          "warning: %s: K3s lacks %s\n%s".formatted(host.label(), need, MessageText.toDo(remedy)));
    }
  }
}
