package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;

/**
 * Prints the copies of K3s' volumes. The exit code is 1 if a store did not answer, since the table
 * may then be incomplete.
 *
 * @param claim such as `home/photos`; empty for all volumes
 */
public record ListVolumeCopies(UpContext context, Optional<String> claim) implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    Progress view = context.view();
    List<ReachedHost> reached = fleet.all();
    VolumeCopyTable list =
        VolumeCopyTable.of(context.seed(), context.members(), reached, claim, view);
    view.end();
    String none =
        "The stores that answer have no copy"
            + claim.map(SafeText::text).map(" of "::concat).orElse("")
            + ".";
    view.say(list.table().isEmpty() ? none : list.table().stripTrailing());
    list.failures().forEach(failure -> view.say("warning: " + failure));
    return fleet.withExit(list.failures().isEmpty() ? ExitCode.OK : ExitCode.FAILED);
  }
}
