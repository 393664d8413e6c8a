package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.host.Commands;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Starts the owner's services once their files are back, and turns on those that run. */
record ServiceRestorer(TargetCard card, SettingsCopy copy, MountRestorer mounts) {
  void restore() {
    for (String link : copy.lines(SettingsCopy.SERVICES)) {
      String name = SettingsCopy.nameOf(SettingsCopy.SERVICES, link);
      if (card.isOpen(name) && !isOn(ServiceRules.name(link))) {
        restore(name, link);
      }
    }
  }

  /** A link in a runlevel does not say that a service runs. Alpine's own are left to the boot. */
  private boolean isOn(String service) {
    return card.survey().services().contains(service)
        && (ServiceRules.isAlpines(service) || card.run("is_started", service).succeeded());
  }

  private void restore(String name, String link) {
    String service = ServiceRules.name(link);
    FileTree tree = withScriptsOfCard(service);
    Set<String> files =
        ServiceRules.isAlpines(service) ? Set.of() : ServiceDependencies.of(service, tree);
    Optional<String> pending = firstPending(files, tree);
    Optional<String> failed = firstFailed(files, tree);
    if (ServiceRules.changeNetwork(files, tree)) {
      card.note(name, TargetCard.Fate.FAILED, ServiceRules.LOCKS_OUT);
    } else if (failed.isPresent()) {
      card.note(name, TargetCard.Fate.FAILED, "it needs " + failed.get() + ", which is not back");
    } else if (pending.isPresent()) {
      card.note(name, TargetCard.Fate.PENDING, "it needs " + pending.get());
    } else if (!tree.has(ServiceDependencies.SCRIPTS + service)) {
      boolean mayCome = card.isWaitingFor(copy, SettingsCopy.PACKAGES);
      card.noteMissing(name, mayCome, "no package has brought it");
    } else {
      start(name, link);
    }
  }

  /** A service may need etcd or K3s, which a new card has only after its first run. */
  private void start(String name, String link) {
    Commands.Outcome started =
        card.run("start_service", link.split("/")[0], ServiceRules.name(link));
    boolean mayWorkLater =
        !card.isSecondTry()
            || card.isWaitingFor(copy, SettingsCopy.PACKAGES)
            || card.isWaitingFor(copy, SettingsCopy.FSTAB);
    if (started.succeeded()) {
      card.note(name, TargetCard.Fate.BACK);
    } else {
      card.noteMissing(name, mayWorkLater, "it does not start: " + started.reason());
    }
  }

  /** Returns the copy's files with the scripts of this card, which its packages have brought. */
  private FileTree withScriptsOfCard(String service) {
    FileTree tree = copy.tree();
    Set<String> read = new HashSet<>();
    while (true) {
      List<String> scripts =
          ServiceDependencies.of(service, tree).stream()
              .filter(path -> path.matches("/etc/(init|conf)\\.d/.*") && read.add(path))
              .toList();
      if (scripts.isEmpty()) {
        return tree;
      }
      RemoteFileReader files = card.read(scripts);
      scripts.stream()
          .flatMap(path -> files.tree().nodesOnWay(path).stream())
          .forEach(node -> tree.copy(node, files.tree()));
    }
  }

  private Optional<String> firstPending(Set<String> files, FileTree tree) {
    return files.stream()
        .flatMap(path -> mounts.absentDisk(path).stream())
        .findFirst()
        .or(() -> first(files, tree, card.names(TargetCard.Fate.PENDING)));
  }

  private Optional<String> firstFailed(Set<String> files, FileTree tree) {
    List<String> failed = new ArrayList<>(card.names(TargetCard.Fate.FAILED));
    failed.addAll(LeftOut.of(copy).keySet());
    return first(files, tree, failed);
  }

  private static Optional<String> first(Set<String> files, FileTree tree, List<String> among) {
    return files.stream()
        .flatMap(path -> tree.way(path).stream())
        .filter(among::contains)
        .findFirst();
  }
}
