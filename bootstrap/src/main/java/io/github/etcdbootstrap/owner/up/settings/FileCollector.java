package io.github.etcdbootstrap.owner.up.settings;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the files of a Pi that go into its copy, in the order in which they are asked for, and
 * notes those that cannot.
 */
final class FileCollector {
  private static final int MOST_FILES = 200;
  private static final int MOST_BYTES = 4 << 20;

  /** The most folders that are opened below one path. */
  private static final int MOST_FOLDERS = 200;

  private static final int MOST_NODES = 2000;

  static final String UNREADABLE = "it cannot be read";
  static final String NO_FILE = "it is a pipe or a device";
  static final String ODD_NAME = "its name or target has a control character, or is not in UTF-8";
  private static final String NOT_THE_OWNERS = "Alpine, K3s or this program writes it";
  private static final String NO_ROOM =
      "the copy is full with its 200 files or 4 MiB; list less in " + ListedPaths.FILE;

  /** Each card has these, so a setting that names one is whole without the old card's. */
  private static final Pattern ON_EVERY_CARD =
      Pattern.compile(
          "/etc/([^/]*|network/interfaces|(apk|runlevels|init\\.d|conf\\.d)/.*)|/boot/.*|.*/(busybox|authorized_keys)");

  private final RemoteFileReader pi;
  private final FileTree tree;
  private final CardSurvey card;
  private final PathRules rules;
  private final Predicate<FileNode> isOwners;
  private final FileTree kept = new FileTree();
  private final Map<String, String> refused = new TreeMap<>();
  private final Map<String, String> skipped = new TreeMap<>();
  private final Set<String> seen = new HashSet<>();
  private int files;
  private long bytes;

  FileCollector(
      RemoteFileReader pi, CardSurvey card, PathRules rules, Predicate<FileNode> isOwners) {
    this.pi = pi;
    this.tree = pi.tree();
    this.card = card;
    this.rules = rules;
    this.isOwners = isOwners;
  }

  /** Lists all that may be the owner's below these paths, one level of all of them at a time. */
  void explore(Collection<String> paths) {
    pi.stat(paths);
    Map<String, List<String>> levels = new HashMap<>();
    Map<String, Integer> opened = new HashMap<>();
    paths.stream()
        .filter(path -> rules.mayKeep(path) && rules.mayKeep(tree.real(path)))
        .map(tree::real)
        .filter(root -> tree.isFolder(root) && card.differsWithin(root))
        .forEach(root -> levels.put(root, List.of(root)));
    while (!levels.isEmpty()) {
      pi.list(levels.values().stream().flatMap(List::stream).toList());
      levels.replaceAll(
          (root, level) ->
              level.stream()
                  .flatMap(folder -> tree.children(folder).stream())
                  .filter(node -> node.isFolder() && isWorthOpening(node.path()))
                  .map(FileNode::path)
                  .filter(folder -> hasRoom(folder, opened.merge(root, 1, Integer::sum)))
                  .toList());
      levels.values().removeIf(List::isEmpty);
    }
  }

  private boolean isWorthOpening(String folder) {
    return rules.mayKeep(folder)
        && !rules.isNotTheOwners(folder)
        && card.differsWithin(folder)
        && !card.mounted().containsKey(folder);
  }

  private boolean hasRoom(String folder, int opened) {
    if (opened > MOST_FOLDERS) {
      refused.put(folder, NO_ROOM);
    }
    return opened <= MOST_FOLDERS;
  }

  /** Takes paths with the owner's files and links below them. Folders only come with these. */
  void takeFilesIn(Collection<String> paths) {
    takeAll(paths, node -> !node.isFolder());
  }

  /** Takes the paths that the owner has listed, also empty folders, and notes all that it skips. */
  void takeListed(Collection<String> paths) {
    takeAll(paths, node -> true);
    List<FileNode> ends = paths.stream().flatMap(path -> tree.end(path).stream()).toList();
    ends.forEach(end -> noteSkipped(end, ends));
  }

  private void noteSkipped(FileNode node, List<FileNode> listed) {
    String path = node.path();
    Optional<PathRules.Never> never = rules.never(path);
    if (!card.differsWithin(path)) {
      return;
    } else if (rules.isNotTheOwners(path) && !kept.has(path)) {
      skipped.put(path, NOT_THE_OWNERS);
    } else if (never.isPresent()) {
      skipped.put(path, never.get().reason);
    } else if (card.mounted().containsKey(path) && !listed.contains(node)) {
      skipped.put(
          path, "it is a mount point, which needs a line of its own in " + ListedPaths.FILE);
    } else {
      tree.children(path).forEach(child -> noteSkipped(child, listed));
    }
  }

  /** Returns what the listed folders have and the rules leave out, each with the reason. */
  Map<String, String> skipped() {
    return skipped;
  }

  /** Returns true for a line about a path that is only named because its folder is listed. */
  static boolean isNoLoss(String line) {
    return line.endsWith(": " + NOT_THE_OWNERS);
  }

  private void takeAll(Collection<String> paths, Predicate<FileNode> isWanted) {
    explore(paths);
    List<FileNode> nodes = new ArrayList<>();
    for (String path : paths) {
      Optional<FileNode> end = follow(path);
      end.ifPresent(nodes::add);
      end.filter(FileNode::isFolder).ifPresent(folder -> addBelow(folder.path(), nodes));
    }
    pi.stat(nodes.stream().filter(FileNode::isLink).map(FileNode::path).toList());
    nodes.stream().filter(isWanted).forEach(this::take);
  }

  private void addBelow(String folder, List<FileNode> nodes) {
    List<FileNode> children = tree.children(folder);
    if (children.size() > RemoteFileReader.MOST_NAMES) {
      refused.put(folder, "it has more than 1,000 names, of which only some are kept");
    }
    for (FileNode child : children) {
      String path = child.path();
      if (rules.isNotTheOwners(path) || child.isFolder() && refused.containsKey(path)) {
        continue;
      } else if (!PathRules.isStorable(path)) {
        refused.put(path, ODD_NAME);
      } else if (rules.never(path).isPresent()) {
        refuseNever(child);
      } else {
        nodes.add(child);
        if (child.isFolder() && !card.mounted().containsKey(path)) {
          addBelow(path, nodes);
        }
      }
    }
  }

  /** Takes what settings name: a file, the folder of one program, or just the way to another. */
  void takeNamed(Collection<String> named) {
    pi.stat(named);
    List<String> paths = named.stream().filter(path -> !rules.isNotTheOwners(path)).toList();
    takeAll(paths.stream().filter(NamedPaths::isOfOneProgram).toList(), node -> true);
    paths.forEach(path -> follow(path).ifPresent(this::take));
  }

  /** Takes folders without what is in them. */
  void takeFolders(Collection<String> paths) {
    paths.forEach(path -> follow(path).filter(FileNode::isFolder).ifPresent(this::take));
  }

  /** Takes the links on the way to a path, and returns its end if that may be kept. */
  Optional<FileNode> follow(String path) {
    Optional<String> forbidden =
        Stream.concat(Stream.of(path), tree.way(path).stream())
            .filter(step -> !rules.mayKeep(step))
            .findFirst();
    List<FileNode> links =
        tree.nodesOnWay(path).stream().filter(FileNode::isLink).filter(isOwners).toList();
    if (forbidden.isEmpty()) {
      links.forEach(this::takeLink);
      return tree.end(path);
    }
    tree.end(path).filter(FileNode::isFile).ifPresent(this::refuseNever);
    links.stream()
        .filter(link -> rules.mayKeep(link.path()) && !rules.isNotTheOwners(link.path()))
        .forEach(this::takeLink);
    return Optional.empty();
  }

  /**
   * What each card has is left to {@link UnkeptChanges}, since it keeps no setting from working.
   */
  private void refuseNever(FileNode node) {
    String path = node.path();
    if (card.isAudited()
        && isOwners.test(node)
        && !rules.isNotTheOwners(path)
        && !ON_EVERY_CARD.matcher(path).matches()) {
      rules.never(path).ifPresent(never -> refused.put(path, never.reason));
    }
  }

  private void take(FileNode node) {
    String path = node.path();
    if (node.isLink()) {
      follow(path).ifPresent(this::take);
    } else if (!isOwners.test(node) || !seen.add(path)) {
      return;
    } else if (node.kind() == FileNode.Kind.OTHER) {
      refused.put(path, NO_FILE);
    } else if (node.isFile() && pi.size(path) > RemoteFileReader.LARGEST_FILE) {
      refused.put(path, "it is larger than 1 MiB; keep a copy yourself");
    } else if (node.isFile() && (files == MOST_FILES || bytes + pi.size(path) > MOST_BYTES)
        || seen.size() > MOST_NODES && !node.isFile()) {
      refused.put(path, NO_ROOM);
    } else {
      files += node.isFile() ? 1 : 0;
      bytes += node.isFile() ? pi.size(path) : 0;
      keep(path);
    }
  }

  private void takeLink(FileNode link) {
    String path = link.path();
    String target = link.target().orElseThrow();
    if (!seen.add(path)) {
      return;
    }
    Optional<String> forbidden =
        tree.way(path).stream().filter(step -> rules.never(step).isPresent()).findFirst();
    Optional<FileNode> end = tree.end(path);
    if (!PathRules.isStorableText(target)) {
      refused.put(path, ODD_NAME);
    } else if (forbidden.isPresent()) {
      refused.put(path, "it leads to " + forbidden.get() + ", which is never restored");
    } else if (end.isEmpty()) {
      refused.put(path, "it leads to " + tree.real(path) + ", which is not there");
    } else if (seen.size() > MOST_NODES) {
      refused.put(path, NO_ROOM);
    } else {
      keep(FileTree.parent(path));
      kept.put(link);
      end.filter(FileNode::isFolder).ifPresent(folder -> keep(folder.path()));
    }
  }

  /** Keeps a path with the folders above it, whose modes may protect it. */
  private void keep(String path) {
    tree.nodesOnWay(path).forEach(kept::put);
  }

  /** Reads the files that were taken, and these others. */
  void read(Collection<String> others) {
    pi.read(Stream.concat(kept.nodes().stream().map(FileNode::path), others.stream()).toList());
  }

  /** Returns all that was taken and read. */
  FileTree kept() {
    FileTree whole = new FileTree();
    kept.nodes().stream()
        .filter(node -> !node.isFile() || tree.content(node.path()).isPresent())
        .filter(node -> !leadsToUnkept(node))
        .forEach(node -> whole.copy(node, tree));
    return whole;
  }

  private boolean leadsToUnkept(FileNode node) {
    return node.isLink()
        && tree.nodesOnWay(node.path()).stream()
            .anyMatch(step -> !step.isFolder() && isOwners.test(step) && !kept.has(step.path()));
  }

  /** Returns the paths that were asked for and are not kept, each with the reason. */
  Map<String, String> refused() {
    Map<String, String> all = new TreeMap<>(refused);
    kept.nodes().stream()
        .filter(this::leadsToUnkept)
        .forEach(link -> all.put(link.path(), LeftOut.needs(tree.real(link.path()))));
    Stream.concat(card.unreadable().stream(), pi.unreadable().stream())
        .forEach(path -> all.put(path, UNREADABLE));
    return all;
  }
}
