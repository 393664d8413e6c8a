package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.NodeSetting;
import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.step.Check;
import io.github.etcdbootstrap.owner.up.step.Fleet;

/**
 * Names a file of the seed for K3s that no node has got, since it is wrong. This comes last, so
 * that it holds up no other step.
 *
 * @param hasJob makes it a warning: a restore or a reboot that is done must not seem to have failed
 */
public record NameWrongK3sFiles(SmallFiles seed, boolean hasJob, Progress view) implements Check {

  @Override
  public void check(Fleet fleet) {
    try {
      Registries.in(seed);
      NodeSetting.check(seed);
    } catch (BadInput e) {
      Problem wrong = e.problems().get(0);
      Remedy remedy = wrong.remedy().then(". Until then the Pis keep the settings that they have");
      if (hasJob) {
        view.warning(wrong.cause(), remedy);
      } else {
        throw new StepFailure(
            ExitCode.WRONG_INPUT, MessageText.of(new Problem(wrong.cause(), remedy)));
      }
    }
  }
}
