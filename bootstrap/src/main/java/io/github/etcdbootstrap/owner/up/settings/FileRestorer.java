package io.github.etcdbootstrap.owner.up.settings;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Brings back folders, links and files, with their modes and owners. */
final class FileRestorer {
  private final TargetCard card;
  private final SettingsCopy copy;
  private final MountRestorer mounts;
  private final FileTree old;
  private final List<String> settingsOfK3s;

  /** The files of K3s that get the cluster's current token. */
  private final Map<String, Content> withTokens = new HashMap<>();

  /** The paths that this run has written. A package's script may have changed them since. */
  private final Set<String> written = new LinkedHashSet<>();

  private FileTree now;
  private Set<String> unreadable;
  private PathRules rules;

  /**
   * @param tokens returns the agents' token for true, and otherwise the one of this Pi
   */
  FileRestorer(
      TargetCard card,
      SettingsCopy copy,
      MountRestorer mounts,
      Function<Boolean, Optional<String>> tokens) {
    this.card = card;
    this.copy = copy;
    this.mounts = mounts;
    this.old = copy.tree();
    this.settingsOfK3s = OwnK3sSettings.settings(old);
    for (String path : settingsOfK3s) {
      old.content(path)
          .filter(file -> card.isOpen(path))
          .map(file -> OwnK3sSettings.withCurrentTokens(file, tokens))
          .filter(file -> !old.content(path).equals(Optional.of(file)))
          .ifPresent(file -> withTokens.put(path, file));
    }
  }

  Set<String> written() {
    return written;
  }

  /** Writes what packages and mounts may need. {@link #restore} looks at it again. */
  void prepare() {
    restore(node -> !node.isLink() && !settingsOfK3s.contains(node.path()) && isEarly(node.path()));
    old.nodes().forEach(node -> card.forget(node.path()));
  }

  private boolean isEarly(String path) {
    return path.matches("/(etc|root|usr/local)(/.*)?");
  }

  void restore() {
    restore(node -> true);
  }

  /** K3s' settings come after the files that they name, and a link after what it leads to. */
  private void restore(Predicate<FileNode> isWanted) {
    List<FileNode> nodes =
        old.nodes().stream()
            .filter(node -> card.isOpen(node.path()) && isWanted.test(node))
            .sorted(Comparator.comparing(this::rank))
            .toList();
    if (!nodes.isEmpty()) {
      look(nodes);
      nodes.forEach(this::restore);
    }
  }

  private int rank(FileNode node) {
    if (settingsOfK3s.contains(node.path())) {
      return Integer.MAX_VALUE;
    }
    return (int) old.nodesOnWay(node.path()).stream().filter(FileNode::isLink).count();
  }

  private void look(List<FileNode> nodes) {
    List<String> paths = new ArrayList<>(PathRules.anchors(card.survey()));
    for (FileNode node : nodes) {
      paths.add(node.path());
      paths.addAll(old.way(node.path()));
      needs(node).forEach(path -> paths.addAll(old.way(path)));
    }
    RemoteFileReader files = card.look(paths);
    now = files.tree();
    rules = PathRules.of(card.survey(), now);
    files.read(
        nodes.stream().map(FileNode::path).filter(path -> rules.mayKeep(now.real(path))).toList());
    unreadable = files.unreadable();
  }

  private void restore(FileNode node) {
    String name = node.path();
    FileNode here = node.at(now.realPlace(name));
    Optional<String> disk = mounts.absentDisk(name);
    Optional<String> missing = missingNeed(node);
    if (disk.isPresent()) {
      card.note(name, TargetCard.Fate.PENDING, "it needs " + disk.get());
    } else if (!rules.mayKeep(here.path()) || node.isLink() && !mayLeadTo(here)) {
      card.note(name, TargetCard.Fate.FAILED, "a link leads to what is never restored");
    } else if (now.way(here.path()).stream().anyMatch(unreadable::contains)) {
      card.note(name, TargetCard.Fate.PENDING, FileCollector.UNREADABLE);
    } else if (missing.isPresent()) {
      boolean mayCome = isAnythingPending(missing.get());
      card.noteMissing(name, mayCome, "it needs " + missing.get() + ", which is not back");
    } else if (node.isFolder()) {
      restoreFolder(name, here);
    } else if (node.isLink()) {
      restoreLink(name, here);
    } else {
      restoreFile(name, here);
    }
  }

  private boolean mayLeadTo(FileNode link) {
    return now.way(targetOf(link)).stream().allMatch(rules::mayKeep);
  }

  private static String targetOf(FileNode link) {
    String target = link.target().orElseThrow();
    return target.startsWith("/") ? target : FileTree.parent(link.path()) + "/" + target;
  }

  /** Returns the paths that have to exist first. An earlier copy lacks the files that K3s reads. */
  private List<String> needs(FileNode node) {
    if (node.isLink()) {
      return List.of(targetOf(node));
    } else if (!settingsOfK3s.contains(node.path())) {
      return List.of();
    }
    return OwnK3sSettings.namedBy(node.path(), old).stream()
        .filter(
            path ->
                old.end(path).filter(FileNode::isFile).isPresent()
                    || !copy.knowsWays()
                        && PathRules.PLAIN.mayKeep(path)
                        && path.matches(".*\\.(ya?ml|json|conf|toml|pem|crt|key|csv)"))
        .filter(path -> !settingsOfK3s.contains(old.real(path)))
        .toList();
  }

  private Optional<String> missingNeed(FileNode node) {
    return needs(node).stream()
        .filter(path -> now.end(path).isEmpty())
        .map(path -> node.isLink() ? old.real(path) : path)
        .findFirst();
  }

  private boolean isAnythingPending(String path) {
    return old.way(path).stream()
            .anyMatch(step -> card.isOpen(step) && old.has(step) && card.fate(step).isPresent())
        || mounts.absentDisk(path).isPresent()
        || !old.has(old.real(path)) && card.isWaitingFor(copy, SettingsCopy.PACKAGES);
  }

  /** Returns true unless the owner has written this path on the new card. */
  private boolean isFree(FileNode present) {
    return written.contains(present.path())
        || Defaults.isDefault(present, now)
        || !card.survey().differs(present.path()) && !mounts.isOnNewDisk(present.path());
  }

  private void restoreFolder(String name, FileNode folder) {
    Optional<FileNode> present = now.end(folder.path());
    if (present.isEmpty() && !now.has(folder.path())) {
      put(name, folder, () -> putFolder(folder));
    } else if (present.filter(FileNode::isFolder).isEmpty()) {
      card.note(name, TargetCard.Fate.OWN);
    } else if (present.get().hasAccessOf(folder) || !mayChange(present.get(), folder)) {
      card.note(name, TargetCard.Fate.BACK);
    } else {
      put(name, folder, () -> putFolder(folder));
    }
  }

  /** A folder is never opened to others once it is closed, and not changed through a link. */
  private boolean mayChange(FileNode present, FileNode folder) {
    return written.contains(present.path())
        || present.path().equals(folder.path())
            && (present.mode() & 077) != 0
            && !card.isSecondTry()
        || present.path().equals(folder.path()) && folder.isRootsAlone() && !present.isRootsAlone();
  }

  @CheckReturnValue
  private Commands.Outcome putFolder(FileNode folder) {
    return card.run(
        "put_folder", folder.path(), Integer.toOctalString(folder.mode()), folder.owner());
  }

  private void restoreLink(String name, FileNode link) {
    Optional<FileNode> present = now.node(link.path());
    if (present.equals(Optional.of(link))) {
      card.note(name, TargetCard.Fate.BACK);
    } else if (present.filter(FileNode::isFolder).isPresent()
        && !card.run("has_no_files", link.path()).succeeded()) {
      card.note(
          name,
          TargetCard.Fate.FAILED,
          "it was a link to %s, but this card has files in a folder there"
              .formatted(old.real(name)));
    } else if (present.filter(other -> !other.isFolder() && !isFree(other)).isPresent()) {
      card.note(name, TargetCard.Fate.OWN);
    } else {
      put(name, link, () -> card.run("put_link", link.path(), link.target().orElseThrow()));
    }
  }

  private void restoreFile(String name, FileNode original) {
    Content content = withTokens.getOrDefault(name, old.content(name).orElseThrow());
    Optional<FileNode> present = now.node(original.path());
    boolean isSame = now.content(now.real(original.path())).equals(Optional.of(content));
    if (!hasOnlyRootsLinks(name, original) || !makeFolder(FileTree.parent(original.path()), name)) {
      return;
    }
    boolean isExposed =
        old.isRootsAlone(name)
            && !original.isRootsAlone()
            && !now.isRootsAlone(FileTree.parent(original.path()));
    FileNode file = isExposed || withTokens.containsKey(name) ? original.forRootAlone() : original;
    if (present.filter(other -> other.isFolder() || !isSame && !isFree(other)).isPresent()) {
      card.note(name, TargetCard.Fate.OWN);
    } else if (isSame && (present.get().hasAccessOf(file) || isClosedByOwner(present.get()))) {
      card.note(name, TargetCard.Fate.BACK);
    } else if (present.isPresent() && !isSame && mayBeOfOldPackage(name)) {
      card.note(name, TargetCard.Fate.FAILED, "the copy does not say whether you had changed it");
    } else {
      put(name, file, () -> card.write(file, content));
      now.put(file.path(), content);
    }
  }

  private boolean isClosedByOwner(FileNode present) {
    return present.isRootsAlone() && !isFree(present) && !card.isSecondTry();
  }

  /** Earlier copies have the unchanged files of packages too, and scripts of two releases clash. */
  private boolean mayBeOfOldPackage(String path) {
    return !copy.knowsWays()
        && !written.contains(path)
        && path.startsWith(ServiceDependencies.SCRIPTS);
  }

  /**
   * Creates the folders that an earlier copy lacks. Their modes are unknown, so they are closed.
   */
  private boolean makeFolder(String path, String name) {
    for (String step : now.way(path)) {
      FileNode folder = FileNode.of(step, FileNode.Kind.FOLDER, 0700, FileNode.ROOT);
      if (now.has(step) && !now.isFolder(now.real(step))) {
        card.note(name, TargetCard.Fate.FAILED, step + " is not a folder on this card");
        return false;
      } else if (!now.has(step) && putFolder(folder).succeeded()) {
        now.put(folder);
      }
    }
    return true;
  }

  /** Returns false, and notes why, if another user's link has led from a name to this place. */
  private boolean hasOnlyRootsLinks(String name, FileNode place) {
    if (name.equals(place.path())) {
      return true;
    }
    Commands.Outcome checked = card.run("check_links", FileTree.parent(name));
    if (!checked.succeeded()) {
      card.note(name, TargetCard.Fate.PENDING, checked.reason());
    }
    return checked.succeeded();
  }

  private void put(String name, FileNode node, Supplier<Commands.Outcome> change) {
    if (!hasOnlyRootsLinks(name, node) || !makeFolder(FileTree.parent(node.path()), name)) {
      return;
    }
    Commands.Outcome outcome = change.get();
    if (outcome.succeeded()) {
      written.add(node.path());
      now.put(node);
      card.note(name, TargetCard.Fate.BACK);
    } else if (outcome.exit() == TargetCard.NO_SUCH) {
      written.add(node.path());
      now.put(node.forRootAlone());
      card.noteMissing(
          name,
          card.isWaitingFor(copy, SettingsCopy.PACKAGES),
          "only root can read it, since it cannot be given to " + node.owner());
    } else {
      card.note(name, TargetCard.Fate.PENDING, outcome.reason());
    }
  }
}
