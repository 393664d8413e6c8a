package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.seed.SettingsFolder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The owner's part of one Pi, as the files of its folder on this machine.
 *
 * @param parts the contents by their paths within that folder
 */
public record SettingsCopy(Map<String, Content> parts) {
  /** The card that the copy is of, and the MAC addresses of its Pi. */
  static final String CARD = "card";

  static final String MAC = "mac-addresses";

  static final String FSTAB = "fstab";
  static final String PACKAGES = "packages";
  static final String REPOSITORIES = "repositories";
  static final String SERVICES = "services";

  /** The boot files with which the Pi has booted. */
  static final String CMDLINE = "cmdline";

  static final String USER_CONFIG = "usercfg.txt";

  /** The folder of those with which it has not, and the boot in which they were seen. */
  static final String NOT_BOOTED = "not-booted/";

  private static final String BOOT = NOT_BOOTED + "boot";

  /** The lines of fstab for the card's own partitions. */
  static final String PARTITIONS = "partitions";

  /** The files and folders, each with its mode and owner, and those that exceed the limit. */
  private static final String MODES = "modes";

  static final String TOO_LARGE = "too-large";

  private static final String FILES = "files";
  private static final Pattern ENTRY = Pattern.compile("([0-7]{1,4}) ([\\w.-]+:[\\w.-]+) (/.*)");
  private static final Pattern SECRET =
      Pattern.compile("(?i)passw|secret|token|private key|auth:|://[^/\\s]*:[^/\\s]*@");

  /**
   * A file or a folder.
   *
   * @param content empty for a folder
   */
  record Entry(String mode, String owner, String path, Optional<Content> content) {}

  /**
   * Reads the output of the script `pack-settings`.
   *
   * @param earlier the last copy of the same card, which knows with what it has booted
   * @throws IllegalArgumentException if the output is damaged
   */
  static SettingsCopy parse(
      String text, List<String> mac, Function<String, Optional<SettingsCopy>> earlier) {
    Map<String, List<String>> values = new HashMap<>();
    Map<String, StringBuilder> data = new LinkedHashMap<>();
    StringBuilder current = new StringBuilder();
    for (String line : text.lines().toList()) {
      String[] words = (line + " ").split(" ", 2);
      String value = words[1].strip();
      if (words[0].equals("data")) {
        current.append(value);
      } else if (words[0].equals("file")) {
        current = data.computeIfAbsent(value, any -> new StringBuilder());
      } else {
        values.computeIfAbsent(words[0], any -> new ArrayList<>()).add(value);
      }
    }
    Function<String, List<String>> of = key -> values.getOrDefault(key, List.of());
    SettingsCopy copy = new SettingsCopy(new TreeMap<>());
    copy.put(CARD, of.apply("card").stream());
    copy.put(MAC, mac.stream());
    copy.put(FSTAB, of.apply("mount").stream().filter(SettingsRules::isOwnersMount));
    copy.put(PARTITIONS, of.apply("partition").stream());
    copy.put(PACKAGES, of.apply("package").stream().filter(SettingsRules::isOwnersPackage));
    copy.put(REPOSITORIES, SettingsRules.ownersRepositories(of.apply("repository")).stream());
    copy.put(SERVICES, of.apply("service").stream().filter(SettingsRules::isOwnersService));
    copy.put(CMDLINE, of.apply("word").stream());
    copy.put(NOT_BOOTED + CMDLINE, of.apply("new-word").stream());
    copy.put(
        TOO_LARGE,
        of.apply("large").stream()
            .flatMap(line -> entry(line).stream())
            .map(found -> found.group(3)));
    List<String> kept = new ArrayList<>();
    data.forEach(
        (line, encoded) ->
            entry(line)
                .ifPresent(
                    found -> {
                      Content content = Content.of(Base64.getDecoder().decode(encoded.toString()));
                      if (found.group(3).equals("/boot/" + USER_CONFIG)) {
                        copy.putUserConfig(
                            content,
                            !of.apply("booted").isEmpty(),
                            of.apply("boot"),
                            earlier.apply(copy.card()));
                      } else if (SettingsRules.mayKeep(found.group(3))) {
                        copy.parts.put(FILES + found.group(3), content);
                        kept.add(line);
                      }
                    }));
    Stream<String> folders =
        of.apply("folder").stream()
            .filter(
                line ->
                    entry(line)
                        .filter(
                            found ->
                                copy.parts.keySet().stream()
                                    .anyMatch(
                                        part -> part.startsWith(FILES + found.group(3) + "/")))
                        .isPresent());
    copy.put(
        MODES,
        Stream.concat(folders.map(line -> line + "/"), kept.stream())
            .sorted(Comparator.comparing(line -> line.split(" ", 3)[2])));
    return copy;
  }

  private static Optional<Matcher> entry(String line) {
    return Optional.of(ENTRY.matcher(line)).filter(Matcher::matches);
  }

  /**
   * The last usercfg.txt with which the Pi has booted stays until it has booted with a newer one.
   */
  private void putUserConfig(
      Content content, boolean isOlderThanBoot, List<String> boot, Optional<SettingsCopy> earlier) {
    Optional<Content> proven = earlier.flatMap(copy -> copy.part(USER_CONFIG));
    boolean wasThereBefore =
        earlier
            .filter(
                copy ->
                    copy.part(NOT_BOOTED + USER_CONFIG).equals(Optional.of(content))
                        && !copy.lines(BOOT).equals(boot))
            .isPresent();
    if (isOlderThanBoot || wasThereBefore || proven.equals(Optional.of(content))) {
      parts.put(USER_CONFIG, content);
    } else {
      proven.ifPresent(old -> parts.put(USER_CONFIG, old));
      parts.put(NOT_BOOTED + USER_CONFIG, content);
      put(BOOT, boot.stream());
    }
  }

  private void put(String name, Stream<String> lines) {
    String text = lines.map(line -> line + "\n").collect(Collectors.joining());
    if (!text.isEmpty()) {
      parts.put(name, Content.of(text));
    }
  }

  /** Returns the same copy for a card that has just got its ID. */
  SettingsCopy ofCard(String id) {
    SettingsCopy copy = new SettingsCopy(new TreeMap<>(parts));
    copy.put(CARD, Stream.of(id));
    return copy;
  }

  Optional<Content> part(String name) {
    return Optional.ofNullable(parts.get(name));
  }

  List<String> lines(String name) {
    return part(name).stream()
        .flatMap(text -> text.text().lines())
        .map(String::strip)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** Returns the ID of the card; empty if it has none yet. */
  String card() {
    return String.join("", lines(CARD));
  }

  /** Returns the folders and files, without those that the owner has deleted from the copy. */
  List<Entry> entries() {
    return lines(MODES).stream()
        .flatMap(line -> entry(line).stream())
        .filter(found -> found.group(3).endsWith("/") || parts.containsKey(FILES + found.group(3)))
        .map(
            found ->
                new Entry(
                    found.group(1),
                    found.group(2),
                    found.group(3).replaceFirst("/$", ""),
                    part(FILES + found.group(3))))
        .toList();
  }

  /** Returns the files that only their owner could read, or that seem to have a password or key. */
  Stream<String> secrets() {
    Stream<String> files =
        entries().stream()
            .filter(
                entry ->
                    entry
                        .content
                        .filter(
                            text -> entry.mode.endsWith("0") || SECRET.matcher(text.text()).find())
                        .isPresent())
            .map(Entry::path);
    Stream<String> lists =
        Map.of(FSTAB, "/etc/fstab", REPOSITORIES, "/etc/apk/repositories").entrySet().stream()
            .filter(
                list ->
                    lines(list.getKey()).stream()
                        .anyMatch(line -> line.contains("pass=") || SECRET.matcher(line).find()))
            .map(Map.Entry::getValue);
    return Stream.concat(files, lists);
  }

  /** Names what differs from an earlier copy, for people. */
  String changesSince(Optional<SettingsCopy> earlier) {
    Map<String, Content> before = earlier.map(SettingsCopy::parts).orElse(Map.of());
    List<String> names =
        Stream.concat(parts.keySet().stream(), before.keySet().stream())
            .filter(name -> !part(name).equals(Optional.ofNullable(before.get(name))))
            .filter(name -> !Set.of(CARD, MAC, MODES, BOOT, PARTITIONS, TOO_LARGE).contains(name))
            .map(
                name -> SafeText.text(name.replaceFirst("^(" + FILES + "|" + NOT_BOOTED + ")", "")))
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
