package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.YamlFields;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The revision of a seed that was copied to the hosts. It shows which of two copies is older.
 *
 * @param number grows by one with each change
 * @param checksum the checksum of the files that all hosts have in common; if the files no longer
 *     match it, they were changed by hand or are damaged
 * @param certificates the fingerprints of all certificates and keys that the seed has had, the
 *     oldest first. None in the revisions of older programs
 */
public record SeedRevision(long number, Sha256 checksum, List<String> certificates) {
  public static final String FILE = Seed.REVISION;

  /**
   * The files that are the same on all hosts. Certificates are not among them: each host has its
   * own.
   */
  public static final List<String> TEXTS = SeedFile.names(SeedFile::isCommon);

  public static final SeedRevision NONE = new SeedRevision(0, Sha256.of(new byte[0]), List.of());

  /** Two machines that reached different hosts may have created the same number. */
  public static final Comparator<SeedRevision> BY_AGE =
      Comparator.comparing(SeedRevision::number)
          .thenComparing(revision -> revision.checksum.toString())
          .thenComparing(revision -> revision.certificates.size())
          .thenComparing(revision -> revision.certificates.toString());

  private static final int CHECK_DIGITS = 8;

  /** The common files that older programs may not know, the latest addition first. */
  private static final List<String> ADDED =
      List.of(
          "k3s-failover.yml",
          "k3s-memory.yml",
          Seed.REGISTRIES,
          Seed.STOLEN_SSH_KEYS,
          Seed.VOLUME_STORE,
          Seed.VOLUMES,
          Seed.AGENTS,
          "card-settings.yml",
          Seed.K3S_ADDRESS,
          Seed.ALERT);

  /** Reads the file; empty if it is damaged. */
  public static Optional<SeedRevision> read(Content content) {
    try {
      YamlFields fields = new YamlFields(FILE, content.text());
      String certificates = fields.rawText("certificates").orElse("");
      SeedRevision revision =
          new SeedRevision(
              Long.parseLong(fields.rawText("number").orElse("")),
              new Sha256(fields.string("sum").orElse("")),
              certificates.isBlank() ? List.of() : List.of(certificates.split(" ")));
      boolean isIntact =
          certificates.matches("[0-9a-f ]*") && revision.passes(fields.rawText("check").orElse(""));
      return isIntact ? Optional.of(revision) : Optional.empty();
    } catch (BadInput | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns the value that guards the number and the certificates, as the files guard the checksum.
   * It begins like the checksum for which it was made.
   */
  private String check() {
    return checkPrefix()
        + Content.of(number + " " + certificates).sum().hex().substring(0, CHECK_DIGITS);
  }

  private String checkPrefix() {
    return checksum.hex().substring(0, CHECK_DIGITS) + "-";
  }

  /** An older program leaves the check of an earlier checksum in the file, which says nothing. */
  private boolean passes(String check) {
    return !check.startsWith(checkPrefix()) || check.equals(check());
  }

  /** Returns whether both have the same number and the same common files. */
  public boolean isSameAs(SeedRevision other) {
    return number == other.number && checksum.equals(other.checksum);
  }

  /**
   * Returns true if these files match. Older programs included all certificates in the checksum.
   */
  public boolean matches(Map<String, Content> files) {
    return checksum.equals(sumOf(files, TEXTS::contains))
        || checksum.equals(sumOf(files, name -> TEXTS.contains(name) || name.endsWith(".pem")));
  }

  /**
   * Returns the files beside those that match, if an older program has recorded this revision
   * without knowing them.
   */
  public Map<String, Content> unknownFiles(Map<String, Content> files) {
    Map<String, Content> known = new HashMap<>(files);
    Map<String, Content> unknown = new HashMap<>();
    for (String name : ADDED) {
      if (known.containsKey(name) && !matches(known)) {
        unknown.put(name, known.remove(name));
      }
    }
    return matches(known) ? unknown : Map.of();
  }

  /**
   * Returns the revision for these files, which is a new one if they have changed.
   *
   * @param present the fingerprints of the new certificates and keys among them
   */
  public SeedRevision next(Map<String, Content> files, List<String> present) {
    if (matches(files) && certificates.containsAll(present)) {
      return this;
    }
    return new SeedRevision(
        number + 1, sumOf(files, TEXTS::contains), joined(certificates, present));
  }

  /** Returns the revision with these fingerprints, which is a new one if it lacks any. */
  public SeedRevision listing(List<String> oldest, List<String> others) {
    List<String> all = joined(oldest, others);
    return certificates.containsAll(all) ? this : new SeedRevision(number + 1, checksum, all);
  }

  private static List<String> joined(List<String> older, List<String> newer) {
    return Stream.concat(older.stream(), newer.stream()).distinct().toList();
  }

  private static Sha256 sumOf(Map<String, Content> files, Predicate<String> counts) {
    return Content.of(listOf(files, counts)).sum();
  }

  /** Returns the text whose checksum is that of a revision: each file's name and checksum. */
  public static String listOf(Map<String, Content> files, Predicate<String> counts) {
    return new TreeMap<>(files)
        .entrySet().stream()
            .filter(file -> counts.test(file.getKey()))
            .map(file -> file.getKey() + " " + file.getValue().sum() + "\n")
            .collect(Collectors.joining());
  }

  public Content toContent() {
    return Content.of(
"""
# The revision of this seed. etcd-bootstrap up counts them.
number: %d
sum: "%s"
certificates: "%s"
check: "%s"
"""
            .formatted(number, checksum, String.join(" ", certificates), check()));
  }
}
