package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import java.util.List;

/** Asks before this etcd takes the place of the one that an existing K3s uses. */
public record AskAboutExistingK3s(K3sRequest k3s, Progress view) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    List<ReachedHost> deployed = k3s.deployed(fleet);
    List<String> words =
        deployed.stream()
            .map(host -> host.label() + ": start K3s without its old deployments, after asking")
            .toList();
    return deployed.isEmpty()
        ? Changes.NONE
        : Changes.NONE.thenRun(() -> ask(deployed)).describedAs(words);
  }

  /**
   * Asks before anything is changed: an owner who wants to keep an existing K3s may not want this
   * etcd on its ports.
   */
  private void ask(List<ReachedHost> deployed) {
    for (ReachedHost host : deployed) {
      view.say(
          Remedy.of(
              "%s: %s",
              host.label(), MessageText.of(host.report().k3s().lostDeployments().orElseThrow())));
    }
    StepFailure.refuseUnless(K3sRequest.mayBeginWithout(deployed, view));
  }
}
