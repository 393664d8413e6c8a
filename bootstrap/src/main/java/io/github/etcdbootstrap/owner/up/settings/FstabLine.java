package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.port.Layout;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line of /etc/fstab or /proc/mounts, and whether it may come back on a new card. */
record FstabLine(String text) {
  static final String FILE = Layout.FSTAB.value();

  /** A disk that is mounted here would hide the system, the logins or this program's records. */
  private static final Pattern SYSTEM_FOLDER =
      Pattern.compile(
          "/((boot|bin|dev|etc|home|lib|proc|root|run|sbin|sys|tmp|usr)(/.*)?|var(/lib(/etcd-bootstrap.*)?)?)?");

  private static final Pattern ALPINES =
      Pattern.compile(
          "/dev/(cdrom|usbdisk|fd0) /media/\\w+ \\w+ noauto(,ro)?( .*)?|tmpfs /tmp tmpfs nosuid,nodev( .*)?");

  /** The options that setup-disk copies from the kernel for the system's partition. */
  private static final Pattern ALPINES_OPTION =
      Pattern.compile("defaults|rw|relatime|data=ordered|errors=.*|stripe=\\d+");

  private static final Pattern NAMED_FILE = Pattern.compile("(?:cred|credentials|config)=(/.*)");

  /** Returns the lines without comments. */
  static List<FstabLine> all(List<String> lines) {
    return lines.stream()
        .map(String::strip)
        .filter(line -> line.matches("[^#\\s]\\S*\\s+\\S.*"))
        .map(FstabLine::new)
        .toList();
  }

  /** Reads a field, which has \040 for a space. */
  static String unescaped(String field) {
    return field.replace("\\040", " ").replace("\\011", "\t").replace("\\134", "\\");
  }

  private String field(int index, String otherwise) {
    String[] fields = text.split("\\s+");
    return index < fields.length ? fields[index] : otherwise;
  }

  String source() {
    return unescaped(field(0, ""));
  }

  String point() {
    return unescaped(field(1, "")).replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
  }

  String type() {
    return field(2, "auto");
  }

  private List<String> options() {
    return List.of(field(3, "defaults").split(","));
  }

  /** Names the line for people. The rest of it may have a password. */
  String name() {
    return point() + " in " + FILE;
  }

  boolean isBind() {
    return options().contains("bind") || options().contains("rbind");
  }

  /** Returns true if the boot does not mount it, as for a stick that is plugged in now and then. */
  boolean isManual() {
    return options().contains("noauto");
  }

  /** Returns true for the unused lines that each Alpine has. */
  boolean isAlpines() {
    return ALPINES.matcher(text.replaceAll("\\s+", " ")).matches();
  }

  boolean hasOwnersOptions() {
    return !options().stream().allMatch(ALPINES_OPTION.asMatchPredicate());
  }

  /** Returns the files with a share's password. */
  List<String> namedFiles() {
    return options().stream()
        .map(NAMED_FILE::matcher)
        .filter(Matcher::matches)
        .map(found -> unescaped(found.group(1)))
        .toList();
  }

  static boolean isSystemFolder(String point) {
    return SYSTEM_FOLDER.matcher(point).matches();
  }

  boolean mayComeBack() {
    return point().startsWith("/")
        && !point().matches(".*/\\.\\.?(/.*)?")
        && !source().startsWith("/dev/mmcblk")
        && !isSystemFolder(point());
  }

  /** Returns the line in a form that cannot hold up a boot. */
  FstabLine safe() {
    Set<String> options = new LinkedHashSet<>(options());
    options.add("nofail");
    if (type().startsWith("nfs")) {
      options.remove("fg");
      options.add("bg");
    }
    return with(field(0, ""), options);
  }

  FstabLine manual() {
    Set<String> options = new LinkedHashSet<>(options());
    options.add("noauto");
    return with(field(0, ""), options);
  }

  FstabLine byUuid(String uuid) {
    return with("UUID=" + uuid, options());
  }

  /** Without its disk, a check at the boot would fail. */
  private FstabLine with(String source, Collection<String> options) {
    return new FstabLine(
        String.join(" ", source, field(1, ""), type(), String.join(",", options), "0 0"));
  }
}
