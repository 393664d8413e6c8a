package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The copy of the seed that each successful run keeps on the card, in case the seed is lost.
 *
 * <p>It is only used if no seed is found at all: a broken seed is still an error. It never counts
 * as shared and gets no marks, since it may be old and proves nothing about other hosts.
 */
public final class KeptCopy {
  public static final Ownership FOLDER = Ownership.ROOT_ALONE;
  public static final Ownership FILE = Ownership.root(0600);

  private KeptCopy() {}

  /**
   * Returns the change that updates the copy. Empty if it is up to date, or if this run uses the
   * copy as its seed.
   *
   * @param birth the birth of this plan's cluster, which may not be in the seed yet
   */
  public static Optional<Change> renewal(Facts facts, Optional<Birth> birth) {
    if (facts.seed().isKeptCopy()) {
      return Optional.empty();
    }
    List<NodeFile> wanted = wanted(facts.seed(), birth);
    return renewal(facts, Layout.KEPT_SEED, wanted, others(facts, Layout.KEPT_SEED, wanted));
  }

  /**
   * Returns the change that updates a copy in any folder.
   *
   * @param wanted files in the order of writing
   * @param gone files that the folder has but must not have
   */
  public static Optional<Change> renewal(
      Facts facts, HostPath folder, List<NodeFile> wanted, List<HostPath> gone) {
    List<NodeFile> differing = wanted.stream().filter(f -> !isThere(facts, f)).toList();
    boolean open = !isOwned(facts, facts.file(folder), FOLDER);
    if (differing.isEmpty() && gone.isEmpty() && !open) {
      return Optional.empty();
    } else if (differing.size() + gone.size() > 1) {
      differing = wanted.stream().filter(f -> isInventory(f) || !isThere(facts, f)).toList();
    }
    return Optional.of(new FileChange.KeepSeed(folder, differing, gone));
  }

  public static List<NodeFile> wanted(Facts.SeedFacts seed, Optional<Birth> birth) {
    return wanted(Layout.KEPT_SEED, seed, birth);
  }

  /**
   * Returns the files in the order of writing. The inventory is last, since the copy is used once
   * that is there.
   */
  public static List<NodeFile> wanted(
      HostPath folder, Facts.SeedFacts seed, Optional<Birth> birth) {
    Map<String, Content> contents = new TreeMap<>(seed.certificates());
    contents.putAll(seed.texts());
    birth.ifPresent(b -> contents.putIfAbsent(Birth.FILE, b.toContent()));
    return contents.entrySet().stream()
        .map(file -> new NodeFile(folder.child(file.getKey()), file.getValue(), FILE))
        .sorted(Comparator.comparing(KeptCopy::isInventory))
        .toList();
  }

  /** Returns whether an earlier run has had the same template as this one. */
  public static boolean hasTemplate(Facts facts) {
    Optional<Content> kept = facts.file(Layout.KEPT_SEED.child(Seed.TEMPLATE)).content();
    return facts.seed().isKeptCopy()
        || kept.equals(Optional.ofNullable(facts.seed().texts().get(Seed.TEMPLATE)));
  }

  private static boolean isThere(Facts facts, NodeFile file) {
    FileState there = facts.file(file.path());
    return there.content().filter(file.content()::equals).isPresent()
        && isOwned(facts, there, file.ownership());
  }

  private static boolean isOwned(Facts facts, FileState there, Ownership wanted) {
    return there.ownership().filter(is -> facts.accounts().areSame(is, wanted)).isPresent();
  }

  /**
   * Returns all other files in the folder, also those that an interrupted run left half written.
   */
  public static List<HostPath> others(Facts facts, HostPath folder, List<NodeFile> wanted) {
    List<HostPath> known = wanted.stream().map(NodeFile::path).toList();
    return facts.files().entrySet().stream()
        .filter(e -> e.getKey().parent().equals(folder) && !known.contains(e.getKey()))
        .filter(e -> !e.getValue().is(FileState.Kind.FOLDER))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private static boolean isInventory(NodeFile file) {
    return file.path().name().equals(ClusterSpec.FILE);
  }
}
