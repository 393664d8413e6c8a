package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.GoYaml;
import io.github.etcdbootstrap.core.text.SavedText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The seed's settings for K3s' image registries, which may contain passwords. On a node they follow
 * a line with their checksum. So the file itself shows whether this program has written it, also
 * after it has come back on a new card.
 */
public record Registries(Content settings) {
  public static final HostPath FILE = ServerSettings.CONFIG.parent().child(Seed.REGISTRIES);

  private static final String HEADER = "# Written by etcd-bootstrap up from the seed. Checksum: ";

  /**
   * Reads the file in a seed, if there is one.
   *
   * @throws BadInput if K3s would not start with it, or ignore a part. No message quotes a value
   */
  public static Optional<Registries> in(SmallFiles seed) {
    return seed.read(Seed.REGISTRIES).map(file -> read(seed.nameOf(Seed.REGISTRIES), file));
  }

  private static Registries read(String source, Content file) {
    String text = SavedText.secret(source, file.bytes());
    // The owner may have copied the file from a node.
    String settings = text.replaceFirst("^" + Pattern.quote(HEADER) + ".*\n", "").stripTrailing();
    check(source, Content.of(text.stripTrailing()));
    return new Registries(Content.of(settings + "\n"));
  }

  private static List<String> check(String source, Content file) {
    return GoYaml.read(source, file.bytes()).map(RegistriesSchema::check).orElse(List.of());
  }

  /**
   * Checks a file that the owner has put on a node. A part that K3s ignores does no harm there.
   *
   * @throws BadInput if K3s would not start with it
   */
  public static void requireReadable(Content onNode) {
    GoYaml.read(FILE.value(), onNode.bytes()).ifPresent(RegistriesSchema::requireReadable);
  }

  /** Returns the certificates and keys that the settings name, which each node needs. */
  public List<String> tlsFiles() {
    return check(Seed.REGISTRIES, settings);
  }

  /** Returns the file for a node. */
  public NodeFile file() {
    String text = HEADER + settings.sum() + "\n" + settings.text();
    return new NodeFile(FILE, Content.of(text), Ownership.root(0600));
  }

  /** Returns whether this program has written a node's file, and nobody has edited it since. */
  public static boolean isFromSeed(String onNode) {
    String[] parts = onNode.split("\n", 2);
    String settings = parts.length > 1 ? parts[1].stripTrailing() : "";
    return parts[0].equals(HEADER + Content.of(settings + "\n").sum());
  }

  /** Returns whether a node's file has these settings, no matter who wrote it. */
  public boolean areIn(String onNode) {
    String own = onNode.replaceFirst("^" + Pattern.quote(HEADER) + ".*\n?", "");
    return own.strip().equals(settings.text().strip());
  }

  @Override
  public String toString() {
    return Seed.REGISTRIES;
  }
}
