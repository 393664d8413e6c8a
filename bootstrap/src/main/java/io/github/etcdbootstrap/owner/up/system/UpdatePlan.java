package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.text.KeyLines;
import io.github.etcdbootstrap.core.text.Parse;
import java.util.List;
import java.util.Optional;

/**
 * The plan of the script `update`.
 *
 * @param current the release that the host runs
 * @param wasCut true if the power was cut during an earlier update
 * @param changes apk's line for each package
 * @param sources for each package, a line with the repositories that offer it
 * @param indexes apk's description of each repository
 * @param otherRepositories those that do not follow a new release
 * @param unreachable why apk cannot read its repositories
 * @param conflict why apk cannot update
 */
record UpdatePlan(
    Optional<AlpineRelease> current,
    boolean wasCut,
    List<String> changes,
    List<String> sources,
    List<String> indexes,
    List<String> otherRepositories,
    Optional<String> unreachable,
    Optional<String> conflict,
    Optional<Room> card,
    Optional<Room> boot) {
  /** The free space in megabytes that the card needs. etcd and K3s need most of it. */
  private static final int LEAST_FREE = 500;

  private enum Key {
    ALPINE,
    BOOT,
    CHANGE,
    CONFLICT,
    CUT,
    FREE,
    FROM,
    INDEX,
    OTHER,
    UNREACHABLE
  }

  /** The free and the needed megabytes of a partition. */
  record Room(int free, int needed) {
    private static Optional<Room> parse(String line, int least) {
      return Parse.of(
          text -> {
            String[] words = text.split(" ");
            return new Room(
                Integer.parseInt(words[0]), words.length > 1 ? Integer.parseInt(words[1]) : least);
          },
          line.strip());
    }
  }

  static UpdatePlan parse(String text) {
    KeyLines<Key> lines = new KeyLines<>(Key.class, text);
    return new UpdatePlan(
        lines.first(Key.ALPINE).flatMap(AlpineRelease::find),
        lines.has(Key.CUT),
        lines.all(Key.CHANGE),
        lines.all(Key.FROM),
        lines.all(Key.INDEX),
        lines.all(Key.OTHER),
        lines.first(Key.UNREACHABLE),
        lines.first(Key.CONFLICT),
        lines.first(Key.FREE).flatMap(line -> Room.parse(line, LEAST_FREE)),
        lines.first(Key.BOOT).flatMap(line -> Room.parse(line, 0)));
  }
}
