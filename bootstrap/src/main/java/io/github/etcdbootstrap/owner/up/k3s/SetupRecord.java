package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.status.UnfinishedSetup;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Keeps an {@link UnfinishedSetup} in the seed, from the owner's consent until all its nodes run.
 */
public record SetupRecord(UpContext context, K3sRequest request) {
  private OwnersFolder folder() {
    return context.seed().folder();
  }

  /** Installing Alpine is the longest step, and comes before the seed is made. */
  public Changes beforeAlpine(Fleet fleet) {
    return fleet.hosts().stream().anyMatch(host -> host.report().isInMemory())
        ? begin(fleet)
        : Changes.NONE;
  }

  public Changes begin(Fleet fleet) {
    UnfinishedSetup typed = UnfinishedSetup.among(context.unfinished().options());
    UnfinishedSetup earlier = UnfinishedSetup.in(folder());
    boolean isFirst =
        isAgreed() && fleet.hosts().stream().noneMatch(host -> host.report().k3s().isInstalled());
    if (typed.isEmpty() || earlier.isEmpty() && !isFirst) {
      return Changes.NONE;
    }
    return Changes.NONE.thenRun(
        () -> {
          folder().make(Folder.Access.ALL);
          folder().update(UnfinishedSetup.FILE, earlier.with(typed).toContent(), Folder.Access.ALL);
        });
  }

  private boolean isAgreed() {
    Progress view = context.view();
    return request.agreed()
        || view.hasAsked(InstallK3s.QUESTION) && view.confirmOnce(InstallK3s.QUESTION);
  }

  /** Deletes the record, or names the command that finishes the setup. */
  public Changes end(Fleet fleet) {
    OwnersFolder seed = folder();
    UnfinishedSetup setup = UnfinishedSetup.in(seed);
    if (setup.isEmpty() || fleet.isForecast()) {
      return Changes.NONE;
    }
    if (isDone(setup, fleet)) {
      return Changes.NONE.thenRun(() -> folder().remove(UnfinishedSetup.FILE));
    }
    // A run on a terminal ends with the findings of `status`.
    if (!context.terminal()) {
      context.view().sayLast(setup.finding(seed)::message);
    }
    return Changes.NONE;
  }

  private boolean isDone(UnfinishedSetup setup, Fleet fleet) {
    if (fleet.usable().size() < context.members().size() || !fleet.stored().isKnown()) {
      return false;
    }
    K3sNodes nodes = fleet.nodes();
    long agents = nodes.all().stream().filter(node -> !context.isMember(node)).count();
    return fleet.hosts().stream().allMatch(host -> nodes.server(host).isPresent())
        && agents >= setup.agents();
  }
}
