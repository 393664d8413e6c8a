package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.YamlFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The revision of a seed that was copied to the hosts. It shows which of two copies is older.
 *
 * @param number grows by one with each change
 * @param checksum the checksum of the files that all hosts have in common; if the files no longer
 *     match it, they were changed by hand
 */
public record SeedRevision(long number, Sha256 checksum) {
  public static final String FILE = Seed.REVISION;

  /**
   * The files that are the same on all hosts. Certificates are not among them: the newest one is
   * always used.
   */
  public static final List<String> TEXTS =
      List.of(
          ClusterSpec.FILE,
          Seed.TEMPLATE,
          CertificateFiles.CA,
          Seed.ALERT,
          Seed.K3S_ADDRESS,
          Seed.REGISTRIES,
          CardSettings.FILE,
          Seed.AGENTS,
          Seed.VOLUMES,
          Seed.VOLUME_STORE,
          Seed.STOLEN_SSH_KEYS);

  /** Those of these files in which each line stands alone, so that two changes can be combined. */
  public static final List<String> LISTS = List.of(Seed.AGENTS, Seed.STOLEN_SSH_KEYS);

  /** Those of these files that have a setting which a seed may lack. */
  public static final List<String> SETTINGS =
      List.of(Seed.ALERT, Seed.K3S_ADDRESS, Seed.REGISTRIES, Seed.VOLUMES, Seed.VOLUME_STORE);

  public static final SeedRevision NONE = new SeedRevision(0, Sha256.of(new byte[0]));

  public static Optional<SeedRevision> read(Content content) {
    try {
      YamlFields fields = new YamlFields(FILE, content.text());
      long number = Long.parseLong(fields.rawText("number").orElse(""));
      return Optional.of(new SeedRevision(number, new Sha256(fields.string("sum").orElse(""))));
    } catch (BadInput | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns true if these files match. Older programs included all certificates in the checksum.
   */
  public boolean matches(Map<String, Content> files) {
    return checksum.equals(sumOf(files, TEXTS::contains))
        || checksum.equals(sumOf(files, name -> TEXTS.contains(name) || name.endsWith(".pem")));
  }

  /** Returns the revision for these files, which is a new one if they have changed. */
  public SeedRevision next(Map<String, Content> files) {
    return matches(files) ? this : new SeedRevision(number + 1, sumOf(files, TEXTS::contains));
  }

  private static Sha256 sumOf(Map<String, Content> files, Predicate<String> counts) {
    String sums =
        new TreeMap<>(files)
            .entrySet().stream()
                .filter(file -> counts.test(file.getKey()))
                .map(file -> file.getKey() + " " + file.getValue().sum() + "\n")
                .collect(Collectors.joining());
    return Content.of(sums).sum();
  }

  public Content toContent() {
    return Content.of(
        "# The revision of this seed. etcd-bootstrap up counts them.\nnumber: %d\nsum: \"%s\"\n"
            .formatted(number, checksum));
  }
}
