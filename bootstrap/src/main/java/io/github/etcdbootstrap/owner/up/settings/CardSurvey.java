package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.ArrayList;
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

  private final Map<String, List<String>> values = new TreeMap<>();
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
    for (String line : parts[0].split("\n")) {
      String[] words = line.split(" ", 2);
      if (words.length == 2) {
        values.computeIfAbsent(words[0], any -> new ArrayList<>()).add(words[1]);
      }
    }
    added = new TreeSet<>(values.getOrDefault("added", List.of()));
    changed = new TreeSet<>();
    values("changed").forEach(path -> changed.add(path.replaceFirst("/$", "")));
    unreadable = values("error").stream().map(RemoteFileReader::pathOfError).toList();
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
    return values.keySet().stream()
        .flatMap(key -> values.get(key).stream().map(value -> key + " " + value));
  }

  List<String> values(String key) {
    return values.getOrDefault(key, List.of()).stream().map(String::strip).toList();
  }

  Optional<String> value(String key) {
    return values(key).stream().findFirst();
  }

  /** Returns false on a system without apk's database, where each file may be the owner's. */
  boolean isAudited() {
    return value("audited").isPresent();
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
    for (String line : values("origin")) {
      String[] words = (line + " ").split(" ", 2);
      origins.computeIfAbsent(words[1].strip(), any -> new HashSet<>()).add(words[0]);
    }
    return origins.keySet().stream()
        .filter(other -> origins.get(other).equals(origins.get(path)))
        .toList();
  }

  List<FstabLine> fstab() {
    return FstabLine.all(values("fstab"));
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
    FstabLine.all(values("mounted")).forEach(line -> devices.put(line.point(), line.source()));
    return devices;
  }

  boolean isOnOtherDisk(String path) {
    return values.getOrDefault("mounted", List.of()).stream()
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
    return value("boot-folder").orElse(BOOT);
  }

  String userConfig() {
    return bootFolder() + "/usercfg.txt";
  }

  String k3sData() {
    return value("k3s").orElse(PathRules.K3S_DATA);
  }

  /** Names the packages in apk's world and the enabled services, unless `up` may remove them. */
  List<String> packagesAndServices() {
    return Stream.concat(
            names("package", SettingsCopy.PACKAGES), names("service", SettingsCopy.SERVICES))
        .distinct()
        .sorted()
        .toList();
  }

  private Stream<String> names(String key, String list) {
    return values(key).stream()
        .filter(line -> !ServiceRules.isManagedByUp(line))
        .map(line -> SettingsCopy.nameOf(list, line));
  }

  /** Returns the names of the services that are in a runlevel. */
  List<String> services() {
    return values("service").stream().map(ServiceRules::name).distinct().toList();
  }
}
