package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.seed.SeedIntake;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import java.util.List;

/**
 * Fetches the files for the owner's own store that only the hosts have, and says what is wrong with
 * `seed/volume-store`. The run goes on in any case.
 */
public record ReadOwnStore(SeedIntake intake, Progress view) implements FleetStep {

  @Override
  public Changes changes(Fleet fleet) {
    return fleet.isFirstPass()
        ? Changes.NONE
            .thenRun(() -> OwnStore.fetchFiles(intake, fleet.hosts()))
            .thenRun(() -> tell(fleet))
            .expecting(this::tell)
        : Changes.NONE;
  }

  private Fleet tell(Fleet fleet) {
    Folder seed = intake.seed();
    List<Problem> problems = OwnStore.problemsIn(seed);
    for (Problem problem : problems) {
      view.warning(
          "%s. The place is refused, and gets no copies".formatted(problem.cause()),
          problem.remedy());
    }
    if (problems.isEmpty() && !OwnStore.isKnownTo(fleet.hosts(), seed)) {
      OwnStore.warningsIn(seed).forEach(view::say);
    }
    return fleet;
  }
}
