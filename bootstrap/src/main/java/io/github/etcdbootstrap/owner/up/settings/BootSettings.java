package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides with which boot files a Pi has booted, and which of their lines may come back. */
final class BootSettings {
  static final String USER_CONFIG = "/boot/usercfg.txt";
  static final String CMDLINE = "/boot/cmdline.txt";
  static final String MAY_NOT_BOOT = "it could keep the Pi from working";

  /** Lines of usercfg.txt that name files which only the old card had. */
  private static final Pattern NAMES_BOOT_FILE =
      Pattern.compile(
          "(?m)^[ \\t]*(kernel|initramfs|ramfsfile|os_prefix|overlay_prefix|cmdline|device_tree|start_file|fixup_file|armstub|arm_64bit)\\b");

  private static final Pattern IN_ALPINES_CONFIG =
      Pattern.compile("\\[.*|(kernel|initramfs|arm_64bit|enable_gic)\\b.*|include usercfg\\.txt");

  /** Words that `owners_words` leaves out, though Alpine does not write them. */
  private static final Pattern OWNERS_TOO =
      Pattern.compile("(ip|init|resume|rootflags|overlaytmpfs\\w*)(=.*)?");

  private BootSettings() {}

  static String nameOfWord(String word) {
    return word + " in " + CMDLINE;
  }

  /**
   * Returns the parts of a copy for the boot files. A file's date proves nothing. The kernel shows
   * its words, and usercfg.txt has to be seen untouched in two boots, or be the one with which
   * Alpine was installed.
   *
   * @param earlier the last copy of the same Pi or the same card
   */
  static Map<String, Content> parts(
      CardSurvey card, Optional<Content> userConfig, Optional<SettingsCopy> earlier) {
    Map<String, Content> parts = new TreeMap<>();
    String running = " " + withOneSerialName(card.runningCmdline().orElse("")) + " ";
    List<String> proven = earlier.map(copy -> copy.lines(SettingsCopy.CMDLINE)).orElse(List.of());
    Stream<String> others =
        Stream.of(card.cmdline().orElse("").split("\\s+")).filter(OWNERS_TOO.asMatchPredicate());
    Map<Boolean, List<String>> words =
        Stream.concat(card.ownersWords().stream(), others)
            .collect(
                Collectors.partitioningBy(
                    word ->
                        proven.contains(word)
                            || running.contains(" " + withOneSerialName(word) + " ")));
    SettingsCopy.put(parts, SettingsCopy.CMDLINE, words.get(true));
    SettingsCopy.put(parts, SettingsCopy.NOT_BOOTED + SettingsCopy.CMDLINE, words.get(false));
    userConfig
        .filter(file -> !settings(file).isEmpty())
        .ifPresent(file -> putUserConfig(parts, file, card, earlier));
    return parts;
  }

  /** The firmware replaces the name of a serial port by the one that it has on this model. */
  private static String withOneSerialName(String words) {
    return words.replaceAll("=(serial\\d|ttyS0|ttyAMA\\d+)\\b", "=serial");
  }

  /** The last file with which the Pi has booted stays until it has booted with a newer one. */
  private static void putUserConfig(
      Map<String, Content> parts, Content file, CardSurvey card, Optional<SettingsCopy> earlier) {
    String untried = SettingsCopy.NOT_BOOTED + SettingsCopy.USER_CONFIG;
    Optional<Content> proven = earlier.flatMap(copy -> copy.part(SettingsCopy.USER_CONFIG));
    boolean wasThereInEarlierBoot =
        earlier
            .filter(copy -> copy.card().equals(card.id()))
            .filter(copy -> copy.part(untried).equals(Optional.of(file)))
            .filter(copy -> card.userConfigCtime().containsAll(copy.lines(SettingsCopy.CTIME)))
            .filter(copy -> !copy.lines(SettingsCopy.BOOT).equals(card.bootId()))
            .isPresent();
    if (wasThereInEarlierBoot
        || card.hasBootedWithUserConfig()
        || proven.map(BootSettings::safe).equals(Optional.of(safe(file)))) {
      parts.put(SettingsCopy.USER_CONFIG, file);
    } else {
      proven.ifPresent(old -> parts.put(SettingsCopy.USER_CONFIG, old));
      parts.put(untried, file);
      SettingsCopy.put(parts, SettingsCopy.BOOT, card.bootId());
      SettingsCopy.put(parts, SettingsCopy.CTIME, card.userConfigCtime());
    }
  }

  /** Returns the owner's lines in config.txt, which Alpine overwrites at each update. */
  static List<String> ownersConfigLines(CardSurvey card) {
    return card.configLines().stream()
        .filter(IN_ALPINES_CONFIG.asMatchPredicate().negate())
        .toList();
  }

  /** Returns false for a word of cmdline.txt that changes the network or names a partition. */
  static boolean mayBootWith(String word) {
    return !word.matches(
        "(root\\w*|resume|init|ip|ifname|nfs\\w*|net\\.ifnames|crypt\\w*|overlaytmpfs\\w*|single|[sS1])(=.*)?|.*(UUID=|mmcblk).*");
  }

  /** Turns the lines of usercfg.txt into comments that would keep a new card from booting. */
  static Content safe(Content file) {
    return Content.of(NAMES_BOOT_FILE.matcher(file.text()).replaceAll("# The old card had: $0"));
  }

  static List<String> unsafeLines(Content file) {
    return settings(file).stream().filter(NAMES_BOOT_FILE.asPredicate()).toList();
  }

  /** Returns the lines without comments. */
  static List<String> settings(Content file) {
    return file.text()
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }
}
