package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a copy that may go on a new card, as the script `unpack-settings` takes it. */
final class SettingsBundle {
  private static final HostPath FOLDER = Layout.RUN.child("settings");
  private static final Pattern PARTITION_ID = Pattern.compile("UUID=\"?([\\w-]{8,})");

  private final Map<String, Content> staged = new TreeMap<>();
  private final List<String> included = new ArrayList<>();
  private final List<String> leftOut = new ArrayList<>();

  /**
   * @param isSamePi whether the new card is in the Pi of the old one
   * @param tokens returns the agents' token for true, and otherwise the one of this Pi
   */
  SettingsBundle(SettingsCopy copy, boolean isSamePi, Function<Boolean, Optional<String>> tokens) {
    addFiles(copy, tokens);
    addList(copy, SettingsCopy.PACKAGES, SettingsRules::isOwnersPackage);
    addList(copy, SettingsCopy.REPOSITORIES, line -> true);
    addList(copy, SettingsCopy.SERVICES, SettingsRules::isOwnersService);
    addMounts(copy);
    addBootFiles(copy, isSamePi);
    copy.lines(SettingsCopy.TOO_LARGE)
        .forEach(path -> leftOut.add(path + ": it was too large for the copy"));
  }

  /**
   * Files in /etc, /root and /usr are needed for packages and mounts. The others may be on a disk.
   */
  private void addFiles(SettingsCopy copy, Function<Boolean, Optional<String>> tokens) {
    List<String> ids =
        PARTITION_ID
            .matcher(String.join("\n", copy.lines(SettingsCopy.PARTITIONS)))
            .results()
            .map(id -> id.group(1))
            .toList();
    List<String> early = new ArrayList<>();
    List<String> late = new ArrayList<>();
    for (SettingsCopy.Entry entry : copy.entries()) {
      if (!SettingsRules.mayKeep(entry.path())) {
        leftOut.add(entry.path() + ": it never comes back");
      } else if (entry
          .content()
          .filter(file -> ids.stream().anyMatch(file.text()::contains))
          .isPresent()) {
        leftOut.add(entry.path() + ": it names a partition of the old card");
      } else {
        String number = entry.content().isPresent() ? "" + staged.size() : "-";
        entry
            .content()
            .ifPresent(
                file -> {
                  staged.put(number, SettingsRules.withCurrentTokens(entry.path(), file, tokens));
                  included.add(entry.path());
                });
        (entry.path().matches("/(etc|root|usr)(/.*)?") ? early : late)
            .add(String.join(" ", number, entry.mode(), entry.owner(), entry.path()));
      }
    }
    stage("early", early);
    stage("late", late);
    // The script compares with this file, to tell it from one that the owner has written.
    staged.put(ChronySettings.CONF.name(), ChronySettings.OF_NEW_CARD.content());
  }

  private void addList(SettingsCopy copy, String name, Predicate<String> mayComeBack) {
    List<String> lines = copy.lines(name).stream().filter(mayComeBack).toList();
    stage(name, lines);
    if (!lines.isEmpty()) {
      included.add("the %s that it lacks".formatted(name));
    }
  }

  private void addMounts(SettingsCopy copy) {
    List<String> lines = new ArrayList<>();
    for (String line : copy.lines(SettingsCopy.FSTAB)) {
      SettingsRules.safeMount(line)
          .ifPresentOrElse(
              lines::add,
              () ->
                  leftOut.add(
                      mountPoint(line) + " in /etc/fstab: it could keep the Pi from working"));
    }
    lines.forEach(line -> included.add(mountPoint(line) + " in /etc/fstab"));
    copy.lines(SettingsCopy.PARTITIONS).stream()
        .map(SettingsBundle::mountPoint)
        .filter(point -> !point.matches("/|/boot"))
        .forEach(
            point -> leftOut.add(point + " in /etc/fstab: it was a partition of the old card"));
    stage(SettingsCopy.FSTAB, lines);
  }

  /** The rest of a line may have a password. */
  private static String mountPoint(String line) {
    return Stream.of(line.split("\\s+")).skip(1).findFirst().orElse("a line");
  }

  private void addBootFiles(SettingsCopy copy, boolean isSamePi) {
    List<String> words = new ArrayList<>();
    for (String word : copy.lines(SettingsCopy.CMDLINE)) {
      if (isSamePi && SettingsRules.mayBootWith(word)) {
        words.add(word);
        included.add(word + " in /boot/cmdline.txt");
      } else {
        leftOut.add(
            word
                + " in /boot/cmdline.txt: "
                + (isSamePi ? "it could keep the Pi from working" : "this is another Pi"));
      }
    }
    stage(SettingsCopy.CMDLINE, words);
    staged.put(SettingsCopy.USER_CONFIG, Content.of(""));
    copy.part(SettingsCopy.USER_CONFIG)
        .ifPresent(
            file -> {
              if (isSamePi) {
                staged.put(SettingsCopy.USER_CONFIG, SettingsRules.safeUserConfig(file));
                included.add("/boot/usercfg.txt");
              } else {
                leftOut.add("/boot/usercfg.txt: this is another Pi. It had: " + settings(file));
              }
            });
    String untried = ": the Pi never booted with it";
    copy.lines(SettingsCopy.NOT_BOOTED + SettingsCopy.CMDLINE)
        .forEach(word -> leftOut.add(word + " in /boot/cmdline.txt" + untried));
    copy.part(SettingsCopy.NOT_BOOTED + SettingsCopy.USER_CONFIG)
        .ifPresent(
            file ->
                leftOut.add(
                    "the last /boot/usercfg.txt" + untried + ". It had: " + settings(file)));
  }

  private static String settings(Content file) {
    return file.text()
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .collect(Collectors.joining("; "));
  }

  private void stage(String name, List<String> lines) {
    staged.put(
        name, Content.of(lines.stream().map(line -> line + "\n").collect(Collectors.joining())));
  }

  /** Returns the files for the host's memory. */
  HostFiles files() {
    return new HostFiles(
        staged.entrySet().stream()
            .map(
                file ->
                    new NodeFile(
                        FOLDER.child(file.getKey()), file.getValue(), Ownership.root(0600)))
            .toList(),
        List.of());
  }

  /** Names what comes back, unless the new card has its own. */
  List<String> included() {
    return included;
  }

  /** Names what does not come back, each with its reason. */
  List<String> leftOut() {
    return leftOut;
  }
}
