package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Refuses typed options that the running cluster does not bear, before anything is changed. It runs
 * again once etcd is repaired.
 *
 * @param addsAgent true if the owner may mean the options for that agent
 */
public record CheckK3sOptions(UpContext context, K3sRequest request, boolean addsAgent)
    implements Check {
  @Override
  public void check(Fleet fleet) {
    if (!request.areOptionsNamed() || fleet.results().isEmpty() && !fleet.stored().isKnown()) {
      return;
    }
    if (ChangeK3sOptions.addsServer(fleet)) {
      StepFailure.refuseIfAny(
          new ServerInstallation(context, request, fleet).lines().conflicts().stream());
      return;
    }
    OptionPlan plan =
        OptionPlan.of(K3sOption.parse(request.line().arguments()), fleet.hosts(), fleet.nodes());
    if (addsAgent && !plan.changing().isEmpty()) {
      throw StepFailure.refused(
          Refusal.stands(
              "--k3s-extra-args would replace the options of all servers, and is not for the agent",
              "leave it out, and write the agent's options into %s there; or change the servers without --agent"
                  .formatted(ServerSettings.CONFIG)));
    }
    StepFailure.refuseIfAny(plan.refusals().stream());
  }
}
