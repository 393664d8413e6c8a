package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.seed.SettingsFolder;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The owner's part of one Pi, as the files of its folder on this machine. A copy of an earlier
 * version has only some of them.
 *
 * @param parts the contents by their paths within that folder
 */
public record SettingsCopy(Map<String, Content> parts) {
  /** The ID of the card that the copy is of, hashes of its host keys, and its Pi's addresses. */
  static final String CARD = "card";

  static final String HOST_KEYS = "host-keys";
  static final String MAC = "mac-addresses";

  static final String FSTAB = "fstab";
  static final String PACKAGES = "packages";
  static final String REPOSITORIES = "repositories";
  static final String SERVICES = "services";
  static final String HOSTS = "hosts";

  /** The names of all packages and services that the card has, and of those that it once had. */
  static final String PRESENT = "present";

  static final String REMOVED = "removed";

  /** The boot files with which the Pi has booted. */
  static final String CMDLINE = "cmdline";

  static final String USER_CONFIG = "usercfg.txt";

  /** The folder of those with which it has not, and the boot in which they were seen. */
  static final String NOT_BOOTED = "not-booted/";

  static final String BOOT = NOT_BOOTED + "boot";
  static final String CTIME = NOT_BOOTED + "ctime";

  /** The lines of fstab for the card's own partitions, and the UUIDs of the other devices. */
  static final String PARTITIONS = "partitions";

  static final String UUIDS = "uuids";

  /** The lists on a Pi that only root could read. */
  static final String SECRET_LISTS = "secret-lists";

  /** K3s' data folder. Only copies that know links and the folders above each file have it. */
  static final String K3S_DATA = "k3s-data";

  /** The owner's changes that a new card will lack, for people. */
  static final String NOT_KEPT = "not-kept";

  /** The files that do not come back, since the copy lacks one that they name. */
  static final String INCOMPLETE = "incomplete";

  /** The listed paths that the Pi has. */
  static final String LISTED = "listed";

  /** Only earlier versions wrote this. */
  static final String TOO_LARGE = "too-large";

  /** The files and folders, each with its mode and owner; and the links, each with its target. */
  private static final String MODES = SettingsFolder.MODES;

  private static final String LINKS = "links";
  private static final String FILES = "files";

  /** The files whose paths not every laptop can store, by a hash of the path. */
  private static final String ODD_FILES = "odd-names/";

  private static final Pattern PLAIN_NAME = Pattern.compile("[ -~]{0,150}[!-~](?<!\\.DS_Store)");
  private static final int LONGEST_PLAIN_PATH = 500;
  private static final Pattern ENTRY = Pattern.compile("([0-7]{1,4}) ([\\w.-]+:[\\w.-]+) (/.*)");
  private static final Pattern SECRET =
      Pattern.compile("(?i)passw|pass=|secret|token|private key|auth:|://[^/\\s]*:[^/\\s]*@");

  /** Names a line of each list for people. */
  private static final Map<String, UnaryOperator<String>> NAMES =
      Map.of(
          FSTAB,
          line -> new FstabLine(line).name(),
          HOSTS,
          HostsLines::nameOf,
          PACKAGES,
          line -> "the package " + ServiceRules.packageName(line),
          REPOSITORIES,
          line -> "the repository " + line,
          SERVICES,
          line -> "the service " + ServiceRules.name(line));

  static String nameOf(String list, String line) {
    return NAMES.get(list).apply(line);
  }

  static void put(Map<String, Content> parts, String name, Collection<String> lines) {
    parts.remove(name);
    if (!lines.isEmpty()) {
      parts.put(name, Content.of(String.join("\n", lines) + "\n"));
    }
  }

  SettingsCopy with(String name, Collection<String> lines) {
    Map<String, Content> changed = new TreeMap<>(parts);
    put(changed, name, lines);
    return new SettingsCopy(changed);
  }

  /** Returns the same copy with these files, folders and links in place of its own. */
  SettingsCopy with(FileTree tree) {
    Map<String, Content> changed = new TreeMap<>(parts);
    changed.keySet().removeIf(name -> name.startsWith(FILES + "/") || name.startsWith(ODD_FILES));
    List<String> modes = new ArrayList<>();
    List<String> links = new ArrayList<>();
    Map<String, String> spellings = new HashMap<>();
    for (FileNode node : tree.nodes()) {
      String path = node.path();
      spellings.putIfAbsent(path.toLowerCase(Locale.ROOT), path);
      if (node.isLink()) {
        links.add(path + "\t" + node.target().orElseThrow());
      } else {
        modes.add(
            "%o %s %s%s".formatted(node.mode(), node.owner(), path, node.isFile() ? "" : "/"));
        String place = isPlain(path, spellings) ? FILES + path : oddPlace(path);
        tree.content(path).ifPresent(content -> changed.put(place, content));
      }
    }
    put(changed, MODES, modes);
    put(changed, LINKS, links);
    return new SettingsCopy(changed);
  }

  /** On macOS, two names that differ in their case are one file. */
  private static boolean isPlain(String path, Map<String, String> spellings) {
    return path.length() <= LONGEST_PLAIN_PATH
        && Stream.of(path.substring(1).split("/")).allMatch(PLAIN_NAME.asMatchPredicate())
        && Stream.iterate(path, above -> !above.isEmpty(), FileTree::parent)
            .allMatch(at -> spellings.getOrDefault(at.toLowerCase(Locale.ROOT), at).equals(at));
  }

  private static String oddPlace(String path) {
    return ODD_FILES + Content.of(path).sum();
  }

  /** Returns the files, folders and links, without the files that the owner has deleted here. */
  FileTree tree() {
    FileTree tree = new FileTree();
    for (String line : exactLines(MODES)) {
      Matcher entry = ENTRY.matcher(line);
      if (!entry.matches()) {
        continue;
      }
      String path = entry.group(3).replaceFirst("/$", "");
      int mode = Integer.parseInt(entry.group(1), 8);
      Optional<Content> content = part(oddPlace(path)).or(() -> part(FILES + path));
      if (line.endsWith("/")) {
        tree.put(FileNode.of(path, FileNode.Kind.FOLDER, mode, entry.group(2)));
      } else if (content.isPresent()) {
        tree.put(FileNode.of(path, FileNode.Kind.FILE, mode, entry.group(2)));
        tree.put(path, content.get());
      }
    }
    exactLines(LINKS).stream()
        .map(line -> line.split("\t"))
        .filter(words -> words.length == 2)
        .forEach(words -> tree.put(FileNode.link(words[0], words[1])));
    return tree;
  }

  /** Returns this copy with those lines and paths of another one that it lacks and that match. */
  SettingsCopy plus(SettingsCopy other, Predicate<String> names) {
    FileTree tree = tree();
    FileTree older = other.tree();
    for (FileNode node : older.nodes()) {
      boolean fits =
          tree.realPlace(node.path()).equals(node.path())
              && tree.nodesOnWay(node.path()).stream().allMatch(FileNode::isFolder);
      if (names.test(node.path()) && fits) {
        older.nodesOnWay(node.path()).stream()
            .filter(step -> !tree.has(step.path()))
            .forEach(step -> tree.copy(step, older));
      }
    }
    SettingsCopy all = with(tree);
    for (String list : NAMES.keySet()) {
      Map<String, String> lines = new LinkedHashMap<>();
      lines(list).forEach(line -> lines.put(nameOf(list, line), line));
      List<String> taken =
          other.lines(list).stream().filter(line -> names.test(nameOf(list, line))).toList();
      taken.forEach(line -> lines.put(nameOf(list, line), line));
      all = taken.isEmpty() ? all : all.with(list, lines.values());
    }
    return all;
  }

  Optional<Content> part(String name) {
    return Optional.ofNullable(parts.get(name));
  }

  List<String> lines(String name) {
    return exactLines(name).stream().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  /** A path may end with a space. */
  List<String> exactLines(String name) {
    return part(name).stream().flatMap(text -> text.text().lines()).toList();
  }

  /** Returns the ID of the card, unless it has none yet. */
  Optional<String> card() {
    return lines(CARD).stream().findFirst();
  }

  /** Returns false for a copy of an earlier version, which knows only files and listed folders. */
  boolean knowsWays() {
    return part(K3S_DATA).isPresent();
  }

  /** Returns true if the copy is of this card, though the card may have lost its ID. */
  boolean isOf(CardSurvey card) {
    return !Collections.disjoint(lines(HOST_KEYS), card.hostKeys());
  }

  boolean isOfPi(ReachedHost host) {
    return !Collections.disjoint(lines(MAC), host.report().macAddresses());
  }

  /** Returns the lists on the Pi that only root may read. Without their modes, the lines decide. */
  List<String> secretLists() {
    return knowsWays() ? lines(SECRET_LISTS) : listsWithSecrets().toList();
  }

  private Stream<String> listsWithSecrets() {
    return Map.of(FSTAB, FstabLine.FILE, REPOSITORIES, PackageRestorer.REPOSITORIES)
        .entrySet()
        .stream()
        .filter(list -> lines(list.getKey()).stream().anyMatch(SECRET.asPredicate()))
        .map(Map.Entry::getValue);
  }

  /** Returns the files that only their owner could read, or that seem to have a password or key. */
  private Stream<String> secrets() {
    FileTree tree = tree();
    Stream<String> files =
        tree.nodes().stream()
            .filter(FileNode::isFile)
            .filter(
                file ->
                    (file.mode() & 07) == 0
                        || SECRET.matcher(tree.content(file.path()).orElseThrow().text()).find())
            .map(FileNode::path);
    return Stream.concat(files, listsWithSecrets());
  }

  /** Names what differs from an earlier copy, for people. */
  String changesSince(Optional<SettingsCopy> earlier) {
    Map<String, Content> before = earlier.map(SettingsCopy::parts).orElse(Map.of());
    List<String> names =
        Stream.concat(parts.keySet().stream(), before.keySet().stream())
            .filter(name -> !part(name).equals(Optional.ofNullable(before.get(name))))
            .map(name -> name.replaceFirst("^(" + FILES + "|" + NOT_BOOTED + ")", ""))
            .filter(
                name ->
                    name.startsWith("/")
                        || NAMES.containsKey(name)
                        || Set.of(CMDLINE, USER_CONFIG, LINKS).contains(name))
            .map(SafeText::text)
            .distinct()
            .toList();
    return names.isEmpty() ? "" : ": " + String.join(", ", names);
  }

  /** Returns the paths on the Pis whose secrets a thief of one Pi has, or a thief of the seed. */
  public static List<String> stolenSecrets(OwnersFolder seed, Optional<String> stolenHost) {
    return SettingsFolder.copies(seed, stolenHost)
        .flatMap(parts -> new SettingsCopy(parts).secrets())
        .map(SafeText::text)
        .distinct()
        .sorted()
        .toList();
  }
}
