package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;

/**
 * Names a registries.yaml that no node has got, since it is wrong. This comes last, so that it
 * holds up no other step.
 *
 * @param hasJob makes it a warning: a restore or a reboot that is done must not seem to have failed
 */
public record NameWrongRegistries(SmallFiles seed, boolean hasJob, Progress view)
    implements FleetStep {
  @Override
  public StepPlan plan(Fleet fleet) {
    return StepPlan.nothing(run(fleet));
  }

  @Override
  public Fleet run(Fleet fleet) {
    try {
      Registries.in(seed);
      return fleet;
    } catch (BadInput e) {
      Problem wrong = e.problems().get(0);
      String remedy = wrong.remedy() + ". Until then the Pis keep the registries that they have";
      if (hasJob) {
        view.warning(wrong.cause() + "\n" + MessageText.toDo(remedy));
        return fleet;
      }
      view.say(new Problem(wrong.cause(), remedy));
      return fleet.withExit(ExitCode.WRONG_INPUT);
    }
  }
}
