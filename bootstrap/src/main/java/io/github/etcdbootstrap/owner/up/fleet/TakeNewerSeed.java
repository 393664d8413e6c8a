package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.Summary;
import io.github.etcdbootstrap.owner.up.seed.NewerSeed;
import io.github.etcdbootstrap.owner.up.seed.ReplacedFiles;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;

/**
 * Takes over the seed of the hosts if another machine has changed it. The rest of the run is about
 * the hosts of the merged seed.
 *
 * @param beforeOtherAuthority runs first if that machine has changed the CA
 */
public record TakeNewerSeed(UpContext context, Runnable beforeOtherAuthority) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    NewerSeed newer = context.seed().sync().newer(fleet.hosts());
    BadInput.throwIfAny(newer.problem().stream().toList());
    newer.warnings().forEach(context.view()::warning);
    if (newer.isEmpty()) {
      return Changes.NONE;
    }
    warnOfUnapplied(newer.unappliedSettings());
    return Changes.of(
            List.of("copy the newer seed from the hosts to this machine"),
            now -> Changes.found(take(newer, now)))
        .reaching(Changes.Reach.EVERYTHING);
  }

  private void warnOfUnapplied(List<String> differences) {
    String title = "these settings may be older than the cluster, so none is applied:";
    Remedy remedy =
        Remedy.of(
            "to apply one, copy it from %s into the fetched seed, then run: %s",
            new ReplacedFiles(context.seed().folder()).place(), Remedies.UP);
    Summary.list(title, differences).ifPresent(list -> context.view().warning(list, remedy));
  }

  private Fleet take(NewerSeed newer, Fleet fleet) {
    Progress progress = context.view();
    progress.say(newer.description());
    List<String> deleted = newer.missingFiles().stream().filter(this::isMeantToBeDeleted).toList();
    if (newer.hasOtherAuthority()) {
      beforeOtherAuthority.run();
    }
    context.seed().intake().takeSeed(newer.without(deleted));
    if (!newer.keptFiles().isEmpty()) {
      progress.say("seed: kept this machine's changes in " + Enumeration.and(newer.keptFiles()));
    }
    for (String host : newer.removedHosts()) {
      progress.say(host + " was removed on another machine, so it is left out");
    }
    return fleet.with(context.search().withoutRemoved(fleet.survey(), newer.spec()));
  }

  /** A missing file may only be lost, so it comes back unless the owner says otherwise. */
  private boolean isMeantToBeDeleted(String name) {
    String missing =
        "%s is missing, but the Pis use it".formatted(context.seed().folder().nameOf(name));
    if (context.view().confirm(missing + ". Delete it there too?")) {
      return true;
    }
    Remedy remedy =
        Remedy.when(
            "if you have deleted it on purpose, ", "delete it again, then run: %s", Remedies.UP);
    context.view().warning("%s, so it is taken from them".formatted(missing), remedy);
    return false;
  }
}
