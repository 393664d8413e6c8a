package io.github.etcdbootstrap.owner.up.fleet;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SettingsOnPis;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;

/** Keeps `up` from undoing what a stick or a baked card has set, unless the owner agrees. */
public record KeepSettingsOfPis(UpContext context) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    List<ReachedHost> members =
        fleet.hosts().stream()
            .filter(host -> host.report().tokens().stream().anyMatch(context.seed()::knows))
            .toList();
    SettingsOnPis found = SettingsOnPis.read(context.seed().folder(), members);
    List<String> words = new ArrayList<>();
    found.unmentioned().keySet().forEach(name -> words.add("take the Pis' settings into " + name));
    found.overridden().forEach(name -> words.add("replace the Pis' " + name));
    if (words.isEmpty()) {
      return Changes.NONE;
    }
    return Changes.of(
            words,
            now -> {
              confirmOverride(found.overridden());
              found.unmentioned().forEach(this::keep);
              return Changes.found(now);
            })
        .reaching(Changes.Reach.EVERYTHING);
  }

  private void confirmOverride(List<String> names) {
    if (names.isEmpty()) {
      return;
    }
    String difference =
        "this seed differs from the one that has set up the Pis, in " + Enumeration.and(names);
    if (!context.view().isTerminal()) {
      context.view().warning(difference + "; this seed's values are applied");
    } else if (!context.view().confirm(difference + ". Apply this seed's values?")) {
      throw new BadInput(
          difference,
          "copy those settings from the stick or share into %s, then run the same command again"
              .formatted(context.seed().place()));
    }
  }

  private void keep(String name, Content content) {
    String lack = "the Pis have settings for %s that this seed lacks".formatted(name);
    if (!context.view().confirm(lack + ". Delete them there?")) {
      context.view().warning(lack + ", so they are kept");
      context.seed().intake().takeSetting(name, content);
    }
  }
}
