package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedFailure;
import io.github.etcdbootstrap.core.seed.SystemFiles;
import io.github.etcdbootstrap.core.text.Parse;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The copies of one Pi's settings, in the seed on this machine. Only their owner can read them, and
 * they are copied to no other Pi.
 */
public record SettingsFolder(OwnersFolder seed, String host) {
  private static final String CURRENT = "current";
  private static final String PREVIOUS = "previous";
  private static final String OLD_CARD = "old-card";
  private static final String UNFINISHED = "new";

  /** The time of a copy. It is written last, so a folder with it is complete. */
  private static final String SAVED = "saved";

  private static final String FINGERPRINT = "fingerprint";
  private static final String STOLEN = "stolen";

  /** The part of a copy that lists its files and folders. */
  public static final String MODES = "modes";

  /** The ID of the card that has got a copy from this machine, and a line for all that it lacks. */
  private static final String PENDING = "to-retry";

  /** Host names know no case, and must not lead to another folder. */
  public SettingsFolder {
    host = host.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.-]|^\\.", "_");
  }

  private OwnersFolder folder(String below) {
    return seed.related(Path.of(seed.place(), Seed.PI_SETTINGS, host, below).toString());
  }

  private Path path(String below) {
    return Path.of(folder("").place(), below);
  }

  /** Returns the newest complete copy, also if a run was killed between two renames. */
  private Optional<Path> newest() {
    return Stream.of(CURRENT, UNFINISHED)
        .map(this::path)
        .filter(copy -> Files.exists(copy.resolve(SAVED)))
        .findFirst();
  }

  public String oldCardPlace() {
    return path(OLD_CARD).toString();
  }

  public String place() {
    return path(CURRENT).toString();
  }

  /** Returns the files of the newest copy by their paths in it. */
  public Optional<Map<String, Content>> read() {
    return newest().map(SettingsFolder::read);
  }

  /** Returns the files of the last copy of the card before the current one. */
  public Optional<Map<String, Content>> readOldCard() {
    return Optional.of(path(OLD_CARD)).filter(Files::isDirectory).map(SettingsFolder::read);
  }

  /** Notes that a card has got its settings, except these. */
  public void noteRestored(String card, List<String> pending) {
    String lines =
        Stream.concat(Stream.of(card), pending.stream()).collect(Collectors.joining("\n"));
    folder("").replace(PENDING, Content.of(lines + "\n"), Folder.Access.OWNER_ALONE);
  }

  /** Returns the names of what a card still lacks; nothing unless this machine has restored it. */
  public Optional<Set<String>> pending(String card) {
    List<String> lines =
        folder("").read(PENDING).stream().flatMap(file -> file.text().lines()).toList();
    if (lines.isEmpty() || !lines.get(0).equals(card)) {
      return Optional.empty();
    }
    return Optional.of(new LinkedHashSet<>(lines.subList(1, lines.size())));
  }

  /** Returns the text that tells whether the Pi has changed since its copy; it may be empty. */
  public String fingerprint() {
    try {
      return Content.of(Files.readAllBytes(path(FINGERPRINT))).text();
    } catch (IOException e) {
      return "";
    }
  }

  public void saveFingerprint(String text) {
    try {
      if (!text.equals(fingerprint())) {
        folder("").replace(FINGERPRINT, Content.of(text), Folder.Access.OWNER_ALONE);
      }
    } catch (HostFailure e) {
      // The copy is complete without it, and the next run only takes longer.
    }
  }

  /** Saves a report for the owner beside the copies, and returns its place. */
  public String saveReport(String name, String text) {
    folder("").replace(name, Content.of(text), Folder.Access.OWNER_ALONE);
    return path(name).toString();
  }

  public String pendingPlace() {
    return path(PENDING).toString();
  }

  private static Map<String, Content> read(Path copy) {
    Map<String, Content> parts = new TreeMap<>();
    try {
      Path modes = copy.resolve(MODES);
      String listed = Files.exists(modes) ? Content.of(Files.readAllBytes(modes)).text() : "";
      readInto(parts, copy, copy, listed);
    } catch (IOException e) {
      throw SeedFailure.reading(copy.toString(), e);
    }
    parts.remove(SAVED);
    return parts;
  }

  /**
   * Skips what a NAS or a Mac has added. A file of the Pi may have such a name too, but is listed.
   */
  private static void readInto(Map<String, Content> parts, Path copy, Path folder, String listed)
      throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.toList()) {
        String name = copy.relativize(entry).toString();
        boolean isOfPi =
            name.contains("/") && listed.contains(" " + name.substring(name.indexOf('/')));
        if (name.endsWith(".DS_Store") || SystemFiles.has(name) && !isOfPi) {
          continue;
        }
        if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
          readInto(parts, copy, entry, listed);
        } else if (Files.isRegularFile(entry)) {
          parts.put(name, Content.of(Files.readAllBytes(entry)));
        }
      }
    }
  }

  /** Returns the day on which the copy last changed. */
  public String day() {
    return newest()
        .flatMap(copy -> seed.related(copy.toString()).read(SAVED))
        .flatMap(text -> Parse.time(text.text().strip()))
        .map(saved -> saved.atZone(ZoneId.systemDefault()).toLocalDate().toString())
        .orElse("");
  }

  /**
   * Saves a copy, and keeps the one before it.
   *
   * @param isOtherCard true to keep that one for good
   */
  public void save(Map<String, Content> parts, boolean isOtherCard, Instant now) {
    seed.related(seed.nameOf(Seed.PI_SETTINGS)).make(Folder.Access.OWNER_ALONE);
    folder("").make(Folder.Access.OWNER_ALONE);
    try {
      if (newest().equals(Optional.of(path(UNFINISHED)))) {
        move(UNFINISHED, CURRENT);
      }
      delete(UNFINISHED);
      parts.forEach((name, content) -> write(Path.of(UNFINISHED, name), content));
      write(Path.of(UNFINISHED, SAVED), Content.of(now + "\n"));
      if (Files.exists(path(CURRENT))) {
        if (isOtherCard && Files.exists(path(OLD_CARD))) {
          move(OLD_CARD, unusedOldName());
        }
        move(CURRENT, isOtherCard ? OLD_CARD : PREVIOUS);
      }
      move(UNFINISHED, CURRENT);
    } catch (IOException e) {
      throw SeedFailure.writing(place(), e);
    }
    if (isOtherCard) {
      folder("").remove(STOLEN);
    }
  }

  private String unusedOldName() {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> OLD_CARD + "-" + number)
        .filter(name -> !Files.exists(path(name)))
        .findFirst()
        .orElseThrow();
  }

  private void write(Path file, Content content) {
    OwnersFolder parent = folder(file.getParent().toString());
    parent.make(Folder.Access.OWNER_ALONE);
    parent.replace(file.getFileName().toString(), content, Folder.Access.OWNER_ALONE);
  }

  private void move(String from, String to) throws IOException {
    delete(to);
    Files.move(path(from), path(to), StandardCopyOption.ATOMIC_MOVE);
  }

  private void delete(String copy) throws IOException {
    if (Files.exists(path(copy))) {
      try (Stream<Path> files = Files.walk(path(copy))) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  /** Notes that the Pi was stolen, so that its copy is only used after a question. */
  public void markStolen() {
    if (newest().isPresent()) {
      folder("").replace(STOLEN, Content.of(""), Folder.Access.OWNER_ALONE);
    }
  }

  public boolean isStolen() {
    return folder("").read(STOLEN).isPresent();
  }

  /** Returns the files of each copy of one host, or of all hosts. */
  public static Stream<Map<String, Content>> copies(OwnersFolder seed, Optional<String> onlyHost) {
    return onlyHost
        .map(host -> List.of(new SettingsFolder(seed, host)))
        .orElseGet(() -> all(seed))
        .stream()
        .flatMap(folder -> folders(folder.path("").toFile()))
        .map(copy -> read(copy.toPath()));
  }

  /** Returns the folders of all Pis that have a copy. */
  public static List<SettingsFolder> all(OwnersFolder seed) {
    return folders(new File(seed.place(), Seed.PI_SETTINGS))
        .map(folder -> new SettingsFolder(seed, folder.getName()))
        .toList();
  }

  private static Stream<File> folders(File parent) {
    File[] folders =
        parent.listFiles(entry -> entry.isDirectory() && !SystemFiles.has(entry.getName()));
    return folders == null ? Stream.empty() : Stream.of(folders);
  }
}
