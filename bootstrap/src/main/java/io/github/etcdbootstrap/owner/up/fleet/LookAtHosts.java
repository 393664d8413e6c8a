package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostSearch;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;

/**
 * Connects to the named hosts and to all members and agents, waits for those that are starting, and
 * asks each for its state. The run ends here if no host answers, unless one may have started with a
 * spare card.
 *
 * @param adoptsSpareCards true if the search for spare cards comes before any other work
 */
public record LookAtHosts(
    UpContext context, List<Destination> typedAgents, boolean adoptsSpareCards)
    implements FleetStep {

  @Override
  public Changes changes(Fleet before) {
    HostSearch search = context.search();
    Fleet fleet =
        before.isFirstPass()
            ? search.lookAtAll(before, typedAgents)
            : before.with(search.lookAtMembers());
    HostSurvey survey = fleet.survey();
    boolean mayFindSpare =
        adoptsSpareCards
            && survey.missing().stream().anyMatch(HostSurvey.Missing::mayBeStarting)
            && !new SpareCards(context.seed().folder()).all().isEmpty();
    if (!mayFindSpare) {
      context.requireAnyAnswer(survey);
    }
    return Changes.found(fleet);
  }
}
