package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Stops the steps for new agents if there is no server that they could join. In a plan, the first
 * one may be about to be installed.
 */
public record RequireK3sServer(UpContext context, K3sRequest request) implements Check {
  public boolean isMet(Fleet fleet) {
    return fleet.isAnyServerUp() || request.isWanted() && fleet.isForecast();
  }

  @Override
  public void check(Fleet fleet) {
    if (!isMet(fleet)) {
      throw new StepFailure(
          ExitCode.WRONG_INPUT,
          MessageText.of(
              new Problem(
                  "no K3s server runs yet that an agent could join",
                  Remedies.UP.with("--k3s").after("install K3s first: "))));
    }
  }
}
