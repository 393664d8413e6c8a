package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNeeds;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.NetworkPlugin;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import java.util.List;

/**
 * Names the needs of K3s that could not be met, and those that take a restart. It follows all steps
 * that may restart K3s, since that meets some of them.
 */
public record ReportK3sNeeds(Progress view) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    fleet.allUsable().stream().filter(host -> !fleet.hasK3sFailed(host)).forEach(this::report);
    // On a terminal, the verdict of `status` names the plugin.
    if (!view.isTerminal() && fleet.isAnyServerUp()) {
      reportMissingPlugin(fleet);
    }
    return fleet;
  }

  private void reportMissingPlugin(Fleet fleet) {
    List<String> nodes =
        NetworkPlugin.missingOn(fleet.nodes().all()).stream().map(K3sNode::name).toList();
    if (!nodes.isEmpty()) {
      view.warning(
          NetworkPlugin.MISSING.formatted(Enumeration.and(nodes))
              + "\n"
              + MessageText.toDo(NetworkPlugin.REMEDY));
    }
  }

  private void report(ReachedHost host) {
    K3sNeeds needs = host.report().k3s().needs();
    needs.deferred().forEach(need -> view.summary().deferred(need, host));
    Remedy remedy = host.shell(Layout.K3S_NEEDS + " meet").after("see why: ");
    for (String need : needs.missing()) {
      view.warning("%s: K3s lacks %s".formatted(host.label(), need), remedy);
    }
  }
}
