package io.github.etcdbootstrap.owner.up.alert;

import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Sends a first message to a new address, so that the owner sees it arrive. */
public record SendFirstMessage(UpContext context) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    return fleet.withFailure(
        Subject.OTHER,
        new FirstMessage(context.seed().folder())
            .send(context.outcome(fleet.survey(), fleet.results()), context.view()));
  }
}
