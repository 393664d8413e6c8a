package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.host.Commands;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Brings back the owner's lines of fstab, and mounts them. */
final class MountRestorer {

  private final TargetCard card;
  private final SettingsCopy copy;
  private final FileTree old;
  private final Set<String> mounted;

  /** The line for each mount point that this run has written. */
  private final Map<String, FstabLine> written = new HashMap<>();

  MountRestorer(TargetCard card, SettingsCopy copy) {
    this.card = card;
    this.copy = copy;
    this.old = copy.tree();
    this.mounted = new HashSet<>(card.survey().mounted().keySet());
  }

  private List<FstabLine> lines() {
    return FstabLine.all(copy.lines(SettingsCopy.FSTAB));
  }

  /** Returns the mount point of the copy on which a path lies, if it is not mounted. */
  Optional<String> absentDisk(String path) {
    return lines().stream()
        .filter(line -> line.mayComeBack() && !isRefused(line))
        .map(line -> old.real(line.point()))
        .filter(point -> !mounted.contains(point))
        .filter(point -> old.way(path).stream().anyMatch(step -> FileTree.isWithin(step, point)))
        .findFirst();
  }

  private boolean isRefused(FstabLine line) {
    return FstabLine.isSystemFolder(old.real(line.point()));
  }

  /** Returns true if a path is on a disk that this run has mounted, and so was not surveyed. */
  boolean isOnNewDisk(String path) {
    return mounted.stream()
        .filter(point -> !card.survey().mounted().containsKey(point))
        .anyMatch(point -> FileTree.isWithin(path, point));
  }

  void restore() {
    lines().stream().filter(line -> card.isOpen(line.name())).forEach(this::restore);
  }

  private void restore(FstabLine original) {
    String name = original.name();
    FstabLine line = withLastingSource(original).safe();
    Optional<FstabLine> present =
        card.survey().fstab().stream()
            .filter(other -> other.point().equals(line.point()) && !other.isAlpines())
            .findFirst();
    Optional<String> obstacle = obstacle(line);
    if (present.isPresent() && !List.of(original, line).contains(present.get())) {
      card.note(name, TargetCard.Fate.OWN);
    } else if (present.isEmpty() && card.isSecondTry() && linkOnWay(line).isEmpty()) {
      card.note(name, TargetCard.Fate.FAILED, "its line was removed from this card");
    } else if (card.survey().isOnSystemDisk(line) && !mounted.contains(old.real(line.point()))) {
      card.note(name, TargetCard.Fate.FAILED, line.source() + " is now on the system's disk");
    } else if (obstacle.isPresent()) {
      card.note(name, TargetCard.Fate.PENDING, obstacle.get());
    } else {
      mount(line, present);
    }
  }

  /** A disk may have another device name now, above all if the system has moved to an SSD. */
  private FstabLine withLastingSource(FstabLine line) {
    return copy.lines(SettingsCopy.UUIDS).stream()
        .filter(pair -> pair.startsWith(line.source() + " ") && !line.isManual())
        .map(pair -> line.byUuid(pair.substring(line.source().length() + 1)))
        .findFirst()
        .orElse(line);
  }

  private Optional<String> linkOnWay(FstabLine line) {
    return old.nodesOnWay(line.point()).stream()
        .filter(FileNode::isLink)
        .map(FileNode::path)
        .findFirst();
  }

  /** A mount point behind a link waits for that link. */
  private Optional<String> obstacle(FstabLine line) {
    Optional<String> link = linkOnWay(line);
    if (link.isEmpty()
        || card.look(List.of(line.point()))
            .tree()
            .real(line.point())
            .equals(old.real(line.point()))) {
      return Optional.empty();
    }
    return Optional.of("it needs the link " + link.get());
  }

  private void mount(FstabLine line, Optional<FstabLine> present) {
    String name = line.name();
    String point = old.real(line.point());
    present.ifPresent(there -> written.putIfAbsent(point, there));
    if (mounted.contains(point) || line.isManual() && line.source().startsWith("/dev/")) {
      write(point, line);
      card.note(name, TargetCard.Fate.BACK);
    } else if ((card.isSecondTry() || mayHaveData(point))
        && !card.run("has_no_files", point).succeeded()) {
      // Nor may the next boot mount it.
      if (present.isPresent()) {
        write(point, line.manual());
      }
      card.note(
          name,
          TargetCard.Fate.FAILED,
          "its disk would hide the files that were written into that folder on the card; move them, and mount it yourself");
    } else {
      tryMount(line, point);
    }
  }

  /**
   * The line of a disk that is away stays, since it keeps etcd, K3s and its volumes off the card.
   */
  private void tryMount(FstabLine line, String point) {
    write(point, line);
    Optional<String> failure =
        (line.isBind() ? absentDisk(line.source()) : Optional.<String>empty())
            .map(disk -> "it needs " + disk)
            .or(() -> failureOfMount(line));
    if (failure.isEmpty()) {
      mounted.add(point);
    }
    if (failure.isEmpty() || line.isManual()) {
      card.note(line.name(), TargetCard.Fate.BACK);
    } else {
      card.note(
          line.name(), TargetCard.Fate.PENDING, line.point() + " is not mounted: " + failure.get());
    }
  }

  private Optional<String> failureOfMount(FstabLine line) {
    Commands.Outcome outcome = card.run("mount_point", line.point(), line.type());
    return outcome.succeeded() ? Optional.empty() : Optional.of(outcome.reason());
  }

  /** Returns true for a folder in which etcd or K3s write. */
  private boolean mayHaveData(String point) {
    return Stream.concat(
            copy.lines(SettingsCopy.K3S_DATA).stream(),
            Stream.of(card.survey().k3sData(), "/var/lib/kubelet", "/var/lib/etcd"))
        .anyMatch(folder -> FileTree.isWithin(folder, point) || FileTree.isWithin(point, folder));
  }

  /** Puts a line in place of those for its mount point, such as Alpine's unused one. */
  private void write(String point, FstabLine line) {
    if (line.equals(written.put(point, line))) {
      return;
    }
    card.edit(
        FstabLine.FILE,
        copy.secretLists().contains(FstabLine.FILE),
        lines -> {
          List<String> changed = new ArrayList<>(lines);
          Predicate<String> isForPoint =
              text ->
                  FstabLine.all(List.of(text)).stream()
                      .anyMatch(other -> other.point().equals(line.point()));
          changed.replaceAll(text -> isForPoint.test(text) ? line.text() : text);
          if (!changed.contains(line.text())) {
            changed.add(line.text());
          }
          return changed;
        });
  }
}
