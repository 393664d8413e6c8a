package io.github.etcdbootstrap.owner.up.settings;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Names what a copy has, but what never goes on a new card. The fetch and the restore both ask. */
final class LeftOut {
  private static final Pattern PARTITION_ID = Pattern.compile("UUID=\"?([\\w-]{8,})");

  /** A new card runs these files without any further service. */
  private static final Pattern RUNS_BY_ITSELF =
      Pattern.compile(
          "/(etc/(local\\.d|periodic|crontabs|profile\\.d|rc\\.conf\\.d|acpi)|var/spool/cron)/.*");

  private static final String NOT_BOOTED = "the Pi was not seen to boot with it";

  private final SettingsCopy copy;
  private final Map<String, String> reasons = new LinkedHashMap<>();

  private LeftOut(SettingsCopy copy) {
    this.copy = copy;
  }

  /** Returns the reason for each name. */
  static Map<String, String> of(SettingsCopy copy) {
    LeftOut leftOut = new LeftOut(copy);
    leftOut.addList(SettingsCopy.PACKAGES, ServiceRules::againstPackage);
    leftOut.addList(SettingsCopy.SERVICES, ServiceRules::againstService);
    leftOut.addMounts();
    leftOut.addBootFiles();
    leftOut.addFiles();
    return leftOut.reasons;
  }

  static boolean isNotBooted(String line) {
    return line.contains(": " + NOT_BOOTED);
  }

  private void addList(String list, Function<String, Optional<String>> against) {
    for (String line : copy.lines(list)) {
      against.apply(line).ifPresent(why -> reasons.put(SettingsCopy.nameOf(list, line), why));
    }
  }

  private void addMounts() {
    FileTree tree = copy.tree();
    for (FstabLine line : FstabLine.all(copy.lines(SettingsCopy.FSTAB))) {
      if (!line.mayComeBack() || FstabLine.isSystemFolder(tree.real(line.point()))) {
        reasons.put(line.name(), BootSettings.MAY_NOT_BOOT);
      }
    }
    for (FstabLine line : FstabLine.all(copy.lines(SettingsCopy.PARTITIONS))) {
      if (line.point().equals("/") && line.hasOwnersOptions()) {
        reasons.put("your options for " + line.name(), BootSettings.MAY_NOT_BOOT);
      } else if (!line.point().matches("/|/boot(/firmware)?|/media/mmcblk0p1")) {
        reasons.put(line.name(), "it is a partition of the old card");
      }
    }
  }

  private void addBootFiles() {
    for (String word : copy.lines(SettingsCopy.NOT_BOOTED + SettingsCopy.CMDLINE)) {
      reasons.put(
          BootSettings.nameOfWord(word),
          BootSettings.mayBootWith(word) ? NOT_BOOTED : BootSettings.MAY_NOT_BOOT);
    }
    copy.lines(SettingsCopy.CMDLINE).stream()
        .filter(word -> !BootSettings.mayBootWith(word))
        .forEach(word -> reasons.put(BootSettings.nameOfWord(word), BootSettings.MAY_NOT_BOOT));
    copy.part(SettingsCopy.USER_CONFIG).stream()
        .flatMap(file -> BootSettings.unsafeLines(file).stream())
        .forEach(
            line ->
                reasons.put(line + " in " + BootSettings.USER_CONFIG, BootSettings.MAY_NOT_BOOT));
    copy.part(SettingsCopy.NOT_BOOTED + SettingsCopy.USER_CONFIG)
        .map(file -> String.join("; ", BootSettings.settings(file)))
        .ifPresent(
            lines ->
                reasons.put(
                    "the last " + BootSettings.USER_CONFIG, NOT_BOOTED + ". It has: " + lines));
  }

  private void addFiles() {
    FileTree tree = copy.tree();
    List<String> ids =
        PARTITION_ID
            .matcher(String.join("\n", copy.lines(SettingsCopy.PARTITIONS)))
            .results()
            .map(id -> id.group(1))
            .toList();
    for (FileNode node : tree.nodes()) {
      String path = node.path();
      if (!PathRules.PLAIN.mayKeep(path)) {
        reasons.put(path, "it is never restored");
      } else if (node.isFile() && ids.stream().anyMatch(tree.text(path).orElse("")::contains)) {
        reasons.put(path, "it names a partition of the old card");
      } else if (!node.isFolder()
          && runsByItself(path)
          && ServiceRules.changeNetwork(ServiceDependencies.ofScript(path, tree), tree)) {
        reasons.put(path, ServiceRules.LOCKS_OUT);
      }
    }
    copy.exactLines(SettingsCopy.INCOMPLETE).stream()
        .map(line -> line.split("\t"))
        .filter(words -> words.length == 2)
        .forEach(words -> reasons.put(words[0], needs(words[1])));
    copy.lines(SettingsCopy.TOO_LARGE)
        .forEach(path -> reasons.put(path, "it was too large for the copy"));
  }

  private static boolean runsByItself(String path) {
    return RUNS_BY_ITSELF.matcher(path).matches()
        || path.matches("/etc/(conf|init)\\.d/[^/]+")
            && ServiceRules.isAlpines(ServiceRules.name(path))
            && !OwnK3sSettings.SERVICE_SETTINGS.contains(path);
  }

  static String needs(String path) {
    return "it needs " + path + ", which is not kept";
  }
}
