package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.KeyLines;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the script `pack-settings` says about a card. */
final class CardSurvey {
  private static final String BOOT = "/boot";

  private enum Key {
    ACCOUNT,
    ADDED,
    AUDITED,
    BOOT,
    BOOTED,
    BOOT_FOLDER,
    CARD,
    CHANGED,
    CMDLINE,
    CONFIG,
    CTIME,
    DELETED,
    ERROR,
    FSTAB,
    HOST_KEY,
    K3S,
    MOUNTED,
    ORIGIN,
    PACKAGE,
    PASSWORD,
    REPOSITORY,
    RUNNING,
    SERVICE,
    UUID,
    VARIABLE,
    WORD
  }

  private final String facts;
  private final KeyLines<Key> lines;
  private final String answer;
  private final Set<String> added;
  private final Set<String> changed;
  private final List<String> unreadable;

  /**
   * @throws IllegalArgumentException if the output is damaged
   */
  private CardSurvey(String text) {
    String[] parts = text.split("\nanswer \\.(\n|$)", 2);
    answer = parts.length == 2 ? parts[1] : "";
    facts = parts[0];
    lines = new KeyLines<>(Key.class, facts);
    added = new TreeSet<>(lines.all(Key.ADDED));
    changed = new TreeSet<>();
    values(Key.CHANGED).forEach(path -> changed.add(path.replaceFirst("/$", "")));
    unreadable = values(Key.ERROR).stream().map(RemoteFileReader::pathOfError).toList();
  }

  static CardSurvey of(ReachedHost host) {
    return of(host, "");
  }

  /** Surveys a card, and in the same call sends it requests of {@link RemoteFileReader}. */
  static CardSurvey of(ReachedHost host, String requests) {
    return host.question(
            "your settings",
            HostScript.PACK_SETTINGS.call("survey").withInput(Content.of(requests)))
        .answer(text -> Parse.of(CardSurvey::new, text));
  }

  /** Returns the answer to the requests. */
  String answer() {
    return answer;
  }

  /** Returns all lines of the survey. */
  Stream<String> facts() {
    return Stream.of(facts.split("\n"))
        .filter(line -> line.contains(" "))
        .sorted(Comparator.comparing(line -> line.split(" ", 2)[0]));
  }

  private List<String> values(Key key) {
    return lines.all(key).stream().map(String::strip).toList();
  }

  private Optional<String> value(Key key) {
    return values(key).stream().findFirst();
  }

  /** Returns the kernel's command line of this boot. */
  Optional<String> runningCmdline() {
    return value(Key.RUNNING);
  }

  /** Returns the line in cmdline.txt. */
  Optional<String> cmdline() {
    return value(Key.CMDLINE);
  }

  /** Returns the owner's words in cmdline.txt. */
  List<String> ownersWords() {
    return values(Key.WORD);
  }

  /** Returns the ID that a card gets once it has the owner's settings. */
  Optional<String> id() {
    return value(Key.CARD);
  }

  List<String> userConfigCtime() {
    return values(Key.CTIME);
  }

  List<String> bootId() {
    return values(Key.BOOT);
  }

  List<String> configLines() {
    return values(Key.CONFIG);
  }

  List<String> repositories() {
    return values(Key.REPOSITORY);
  }

  List<String> packages() {
    return values(Key.PACKAGE);
  }

  List<String> hostKeys() {
    return values(Key.HOST_KEY);
  }

  List<String> uuids() {
    return values(Key.UUID);
  }

  List<String> runlevelLinks() {
    return values(Key.SERVICE);
  }

  List<String> k3sVariables() {
    return values(Key.VARIABLE);
  }

  List<String> accounts() {
    return values(Key.ACCOUNT);
  }

  List<String> accountsWithPassword() {
    return values(Key.PASSWORD);
  }

  List<String> deleted() {
    return values(Key.DELETED);
  }

  boolean hasBootedWithUserConfig() {
    return value(Key.BOOTED).isPresent();
  }

  /** Returns false on a system without apk's database, where each file may be the owner's. */
  boolean isAudited() {
    return value(Key.AUDITED).isPresent();
  }

  /**
   * Returns the paths that differ from the packages. A folder that none has stands for all in it.
   */
  List<String> differences() {
    return Stream.concat(added.stream(), changed.stream()).distinct().toList();
  }

  /** Returns true for a package's folder with another mode or owner. */
  boolean hasOtherMode(String folder) {
    return changed.contains(folder);
  }

  List<String> unreadable() {
    return unreadable;
  }

  /** Returns false if a path is as its package has it. */
  boolean differs(String path) {
    return !isAudited()
        || changed.contains(path)
        || Stream.iterate(path, above -> !above.isEmpty(), FileTree::parent)
            .anyMatch(added::contains)
        || isOnOtherDisk(path);
  }

  /** Returns false if a folder and all that is in it are as their packages have them. */
  boolean differsWithin(String folder) {
    return differs(folder)
        || differences().stream().anyMatch(path -> FileTree.isWithin(path, folder));
  }

  /**
   * Returns the paths in /etc that only the packages have which are built together with the one
   * that has this path.
   */
  List<String> pathsOfPackageWith(String path) {
    Map<String, Set<String>> origins = new TreeMap<>();
    for (String line : values(Key.ORIGIN)) {
      String[] words = (line + " ").split(" ", 2);
      origins.computeIfAbsent(words[1].strip(), any -> new HashSet<>()).add(words[0]);
    }
    return origins.keySet().stream()
        .filter(other -> origins.get(other).equals(origins.get(path)))
        .toList();
  }

  List<FstabLine> fstab() {
    return FstabLine.all(values(Key.FSTAB));
  }

  /** Returns the lines of fstab for the partitions of the system's disk. */
  List<FstabLine> partitions() {
    return fstab().stream()
        .filter(
            line ->
                line.point().matches("/|/boot")
                    || line.source().startsWith("/dev/mmcblk")
                    || isOnSystemDisk(line))
        .toList();
  }

  List<FstabLine> ownersMounts() {
    List<FstabLine> partitions = partitions();
    return fstab().stream()
        .filter(line -> !partitions.contains(line) && !line.isAlpines())
        .toList();
  }

  /** Returns the device of each mount point. */
  Map<String, String> mounted() {
    Map<String, String> devices = new HashMap<>();
    FstabLine.all(values(Key.MOUNTED)).forEach(line -> devices.put(line.point(), line.source()));
    return devices;
  }

  boolean isOnOtherDisk(String path) {
    return lines.all(Key.MOUNTED).stream()
        .map(line -> FstabLine.unescaped(line.substring(line.indexOf(' ') + 1)))
        .anyMatch(point -> !point.matches("/(boot|etc|usr)?") && FileTree.isWithin(path, point));
  }

  /** Returns true for a device, or the device of a mount point, on the disk that has the system. */
  boolean isOnSystemDisk(FstabLine line) {
    Map<String, String> mounted = mounted();
    String system = disk(mounted.getOrDefault("/", ""));
    return system.startsWith("/dev/")
        && !line.isBind()
        && Stream.of(line.source(), mounted.getOrDefault(line.point(), ""))
            .anyMatch(device -> disk(device).equals(system));
  }

  private static String disk(String partition) {
    return partition.replaceFirst(partition.matches(".*\\dp\\d+") ? "p\\d+$" : "\\d+$", "");
  }

  String bootFolder() {
    return value(Key.BOOT_FOLDER).orElse(BOOT);
  }

  String userConfig() {
    return bootFolder() + "/usercfg.txt";
  }

  String k3sData() {
    return value(Key.K3S).orElse(PathRules.K3S_DATA);
  }

  /** Names the packages in apk's world and the enabled services, unless `up` may remove them. */
  List<String> packagesAndServices() {
    return Stream.concat(
            names(Key.PACKAGE, SettingsCopy.PACKAGES), names(Key.SERVICE, SettingsCopy.SERVICES))
        .distinct()
        .sorted()
        .toList();
  }

  private Stream<String> names(Key key, String list) {
    return values(key).stream()
        .filter(line -> !ServiceRules.isManagedByUp(line))
        .map(line -> SettingsCopy.nameOf(list, line));
  }

  /** Returns the names of the services that are in a runlevel. */
  List<String> services() {
    return values(Key.SERVICE).stream().map(ServiceRules::name).distinct().toList();
  }
}
