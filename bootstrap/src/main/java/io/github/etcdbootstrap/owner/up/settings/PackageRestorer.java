package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import java.util.List;
import java.util.stream.Stream;

/** Brings back repositories and packages. */
record PackageRestorer(TargetCard card, SettingsCopy copy) {
  static final String REPOSITORIES = "/etc/apk/repositories";

  /** A repository that does not answer would keep apk from installing anything, Java too. */
  void addRepositories() {
    for (String line : copy.lines(SettingsCopy.REPOSITORIES)) {
      String name = SettingsCopy.nameOf(SettingsCopy.REPOSITORIES, line);
      if (!card.isOpen(name) || card.survey().repositories().contains(line)) {
        continue;
      }
      Commands.Outcome checked = card.run(Content.of(line + "\n"), "check_repository");
      if (checked.succeeded()) {
        card.edit(
            REPOSITORIES,
            copy.secretLists().contains(REPOSITORIES),
            lines -> Stream.concat(lines.stream(), Stream.of(line)).toList());
        card.note(name, TargetCard.Fate.BACK);
      } else {
        card.note(name, TargetCard.Fate.PENDING, checked.reason());
      }
    }
  }

  void addPackages() {
    List<String> world = card.survey().packages().stream().map(ServiceRules::packageName).toList();
    boolean lacksRepository = card.isWaitingFor(copy, SettingsCopy.REPOSITORIES);
    for (String line : copy.lines(SettingsCopy.PACKAGES)) {
      String name = SettingsCopy.nameOf(SettingsCopy.PACKAGES, line);
      String bare = ServiceRules.packageName(line);
      if (!card.isOpen(name)) {
        continue;
      }
      // apk's world also has a package whose download has failed.
      if (world.contains(bare) && card.run("has_package", bare).succeeded()) {
        continue;
      }
      Commands.Outcome added = card.run("add_package", line);
      if (added.succeeded()) {
        card.note(name, TargetCard.Fate.BACK);
      } else {
        card.noteMissing(
            name, added.exit() != TargetCard.NO_SUCH || lacksRepository, added.reason());
      }
    }
  }
}
