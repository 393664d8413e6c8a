package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads paths on a Pi with the script `pack-settings`, many at a time, and remembers the answers.
 */
final class RemoteFileReader {
  /** The script lists one name more, which shows that a folder has too many. */
  static final int MOST_NAMES = 1000;

  static final int LARGEST_FILE = 1 << 20;

  /** `card` writes its files within a moment, and their dates reach the installed system. */
  private static final long SECONDS_OF_CARD = 5;

  private static final Pattern SUM = Pattern.compile("(\\p{XDigit}{64})  \\.(/.*)");

  private static final Pattern NODE =
      Pattern.compile(
          "node (\\p{XDigit}{1,4}) (\\d{1,18}) (-?\\d{1,18}) (\\d+):(\\d+) (.*?):(.*?) \\.(/.*)",
          Pattern.DOTALL);

  private static final Pattern ERROR =
      Pattern.compile("[^/]*?'?\\.(/.*?)(?:'?: [^:]*)?", Pattern.DOTALL);

  private final ReachedHost host;
  private final FileTree tree = new FileTree();
  private final Map<String, Long> sizes = new HashMap<>();
  private final Map<String, Long> dates = new HashMap<>();
  private final Map<String, String> sums = new HashMap<>();
  private final Set<String> requests = new TreeSet<>();
  private final Set<String> described = new HashSet<>();
  private final Set<String> listed = new HashSet<>();
  private final Set<String> unreadable = new TreeSet<>();

  RemoteFileReader(ReachedHost host) {
    this.host = host;
  }

  FileTree tree() {
    return tree;
  }

  long size(String path) {
    return sizes.getOrDefault(path, 0L);
  }

  /** Returns true if a path was written together with the files from `card`. */
  boolean hasDateOfCard(String path) {
    Long ofCard = dates.get(Layout.CARD_NUMBER.value());
    return ofCard != null && Math.abs(dates.getOrDefault(path, 0L) - ofCard) <= SECONDS_OF_CARD;
  }

  /** Returns all requests so far, with checksums in place of contents. */
  String requests() {
    return String.join("", requests);
  }

  /**
   * Describes all that was seen. Exact sizes and dates are left out, so that a growing log is no
   * change.
   */
  Stream<String> facts() {
    Stream<String> nodes =
        tree.nodes().stream()
            .map(
                node ->
                    Stream.of(
                            node.path(),
                            node.kind(),
                            node.mode(),
                            node.owner(),
                            node.target(),
                            size(node.path()) > LARGEST_FILE,
                            hasDateOfCard(node.path()),
                            sums.getOrDefault(node.path(), ""))
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ")));
    return Stream.concat(nodes, unreadable.stream());
  }

  /** Returns the paths that were asked for, and that the Pi could not read. */
  Set<String> unreadable() {
    return unreadable;
  }

  /** Describes these paths, and each folder and link on the way to them. */
  void stat(Collection<String> paths) {
    while (true) {
      List<String> steps =
          paths.stream()
              .flatMap(path -> unknownSteps(path).stream())
              .filter(PathRules::isStorable)
              .filter(described::add)
              .toList();
      if (steps.isEmpty()) {
        return;
      }
      ask("stat", steps);
    }
  }

  /** Nothing is known of a step below a folder that is not described yet, or was not listed. */
  private List<String> unknownSteps(String path) {
    List<String> steps = new ArrayList<>();
    for (String step : tree.way(path)) {
      String folder = FileTree.parent(step);
      if (!tree.has(step)
          && !described.contains(step)
          && (tree.isFolder(folder) || steps.contains(folder))) {
        steps.add(step);
      }
    }
    return steps;
  }

  /** Describes what is directly in these folders. */
  void list(Collection<String> folders) {
    ask("list", folders.stream().filter(tree::isFolder).filter(listed::add).toList());
  }

  /** Reads those of these paths that lead to a file that is not too large. */
  void read(Collection<String> paths) {
    List<String> files =
        paths.stream()
            .flatMap(path -> tree.end(path).filter(FileNode::isFile).stream())
            .map(FileNode::path)
            .filter(file -> tree.content(file).isEmpty() && !unreadable.contains(file))
            .filter(file -> PathRules.isStorable(file) && size(file) <= LARGEST_FILE)
            .distinct()
            .toList();
    ask("read", files);
    files.stream().filter(file -> tree.content(file).isEmpty()).forEach(unreadable::add);
  }

  private void ask(String request, List<String> paths) {
    if (paths.isEmpty()) {
      return;
    }
    paths.forEach(path -> requests.add(request.replace("read", "sum") + " " + path + "\n"));
    String input =
        paths.stream().map(path -> request + " " + path + "\n").collect(Collectors.joining());
    host.question(
            "your settings", HostScript.PACK_SETTINGS.call("answer").withInput(Content.of(input)))
        .answer(text -> Parse.of(this::take, text));
  }

  /** Adds an answer to the tree. A step that was reached through a link is not where it seems. */
  FileTree take(String answer) {
    Map<String, FileNode> found = new TreeMap<>();
    List<String> failed = new ArrayList<>();
    List<String> lines = List.of(answer.split("\n"));
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at);
      Matcher node = NODE.matcher(line);
      Matcher sum = SUM.matcher(line);
      if (node.matches() && !isSocket(node)) {
        found.put(node.group(8), node(node, at + 1 < lines.size() ? lines.get(at + 1) : ""));
        sizes.put(node.group(8), Long.valueOf(node.group(2)));
        dates.put(node.group(8), Long.valueOf(node.group(3)));
      } else if (line.startsWith("data ") && line.contains(" ./")) {
        int end = line.indexOf(" ./");
        Content content =
            Content.of(Base64.getDecoder().decode(line.substring("data".length(), end).strip()));
        tree.put(line.substring(end + 2), content);
        sums.put(line.substring(end + 2), content.sum().toString());
      } else if (sum.matches()) {
        sums.put(sum.group(2), sum.group(1));
      } else if (line.startsWith("error ")) {
        failed.add(pathOfError(line));
      }
    }
    for (FileNode node : found.values()) {
      if (tree.isFolder(FileTree.parent(node.path()))) {
        tree.put(node);
      }
    }
    failed.stream().filter(path -> tree.isFolder(FileTree.parent(path))).forEach(unreadable::add);
    return tree;
  }

  /**
   * Returns the path that an error of `find` or `stat` names.
   *
   * @throws IllegalArgumentException if it names none, so that anything may be missing
   */
  static String pathOfError(String error) {
    Matcher found = ERROR.matcher(error);
    if (!found.matches()) {
      throw new IllegalArgumentException(error);
    }
    return found.group(1).replaceFirst("/$", "");
  }

  /** A program makes its sockets at each start. */
  private static boolean isSocket(Matcher line) {
    return Integer.parseInt(line.group(1), 16) >> 12 == 12;
  }

  private static FileNode node(Matcher line, String nextLine) {
    int bits = Integer.parseInt(line.group(1), 16);
    String path = line.group(8);
    String owner = name(line.group(6), line.group(4)) + ":" + name(line.group(7), line.group(5));
    return switch (bits >> 12) {
      case 8 -> FileNode.of(path, FileNode.Kind.FILE, bits & 07777, owner);
      case 4 -> FileNode.of(path, FileNode.Kind.FOLDER, bits & 07777, owner);
      case 10 -> FileNode.link(path, nextLine.replaceAll("^target |\u0001\\z", ""));
      default -> FileNode.of(path, FileNode.Kind.OTHER, bits & 07777, owner);
    };
  }

  /** Files of containers belong to numbers without an account. */
  private static String name(String account, String number) {
    return account.matches("\\w[\\w.-]*") && !account.equals("UNKNOWN") ? account : number;
  }
}
