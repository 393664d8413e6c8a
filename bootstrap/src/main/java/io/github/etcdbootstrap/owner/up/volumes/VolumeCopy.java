package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.text.Age;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * A copy of a volume in one store, as the script `restore-volume` lists it.
 *
 * @param name the last part of the volume's folder
 * @param kind `good`; `unfrozen` if something wrote meanwhile; `incomplete` if damage has cost
 *     files
 * @param snapshot restic's ID of the copy, which differs between stores
 * @param disk the mount point of the volume's disk, `/` for the card; empty for older copies
 */
record VolumeCopy(
    String name,
    Instant taken,
    String kind,
    long bytes,
    String snapshot,
    String store,
    String folder,
    String claim,
    String disk) {
  private static final int FIELDS = 6;

  /** The name that `local-path` gives a folder: the volume's UID, namespace and claim. */
  private static final String PROVISIONED = "pvc-[^_]+_([^_]+)_([^_]+)";

  /** How far the clocks of two machines may differ. */
  private static final Duration SKEW = Duration.ofHours(1);

  static List<VolumeCopy> readAll(String lines) {
    return lines.lines().flatMap(line -> read(line).stream()).toList();
  }

  /** Reads a line; empty if it is something else, such as a store that has failed. */
  private static Optional<VolumeCopy> read(String line) {
    if (line.split("\t").length < FIELDS) {
      return Optional.empty();
    }
    String[] fields = (line + "\t\t\t").split("\t", -1);
    String name = fields[0];
    return Parse.time(fields[1])
        .map(
            time ->
                new VolumeCopy(
                    name,
                    time,
                    fields[2],
                    Parse.of(Long::valueOf, fields[3]).orElse(0L),
                    fields[4],
                    fields[5],
                    fields[6],
                    name.matches(PROVISIONED) ? name.replaceFirst(PROVISIONED, "$1/$2") : fields[7],
                    fields[8]));
  }

  boolean isGood() {
    return kind.equals("good");
  }

  boolean isComplete() {
    return !kind.equals("incomplete");
  }

  /** Returns whether this is a copy of any volume that a claim has had. */
  boolean isOf(String claim) {
    return this.claim.equals(claim);
  }

  /** Returns whether this is a copy of this very volume. */
  boolean isOf(LocalVolume volume) {
    return name.matches(PROVISIONED) ? name.equals(volume.name()) : folder.equals(volume.folder());
  }

  /** Returns whether the other one is the same copy, perhaps in another store. */
  boolean isSameAs(VolumeCopy other) {
    return name.equals(other.name)
        && folder.equals(other.folder)
        && taken.equals(other.taken)
        && kind.equals(other.kind);
  }

  static boolean isInFuture(Instant time, Instant now) {
    return time.isAfter(now.plus(SKEW));
  }

  /** Returns the day in this machine's time zone. */
  LocalDate day() {
    return LocalDate.ofInstant(taken, ZoneId.systemDefault());
  }

  /** Describes the copy by its time, in this machine's time zone. */
  String words(Instant now) {
    return "as it was on %s, %s"
        .formatted(
            TimeFormat.date(taken),
            isInFuture(taken, now)
                ? "by a clock that was wrong"
                : Age.of(Duration.between(taken, now)) + " ago");
  }

  /** Returns a sentence that warns of this copy; nothing for a good one. */
  String caution() {
    if (!isComplete()) {
      return ". Some of its files were lost in a damaged store";
    }
    return isGood() ? "" : ". Its application wrote meanwhile, so check its data";
  }
}
