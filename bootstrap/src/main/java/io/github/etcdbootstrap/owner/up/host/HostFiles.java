package io.github.etcdbootstrap.owner.up.host;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * The files that `up` has to change on a host: this program and the host's own part of the seed.
 * They are in the same places as on a baked card.
 *
 * @param missing files that the host lacks, or has with other contents
 * @param obsolete files that are no longer in the seed
 */
public record HostFiles(List<NodeFile> missing, List<String> obsolete) {
  private static final HostPath INVENTORY = Layout.PRIVATE_SEED.child(ClusterSpec.FILE);
  private static final HostPath K3S_TOKEN = Layout.PRIVATE_SEED.child(Seed.K3S_TOKEN);
  private static final HostPath MARKS = Layout.PRIVATE_SEED.child(Seed.MARKS);
  private static final String TARBALL = ".tar.gz";
  private static final Ownership SECRET = Ownership.root(0600);
  private static final Ownership TEXT = Ownership.root(0644);
  private static final Ownership PROGRAM = Ownership.root(0755);

  /** The same setting that `bake` writes to a card. */
  private static final Content SETTING =
      Content.of(
          "# Written by etcd-bootstrap up: where this host finds its seed.\nseed: "
              + Layout.PRIVATE_SEED
              + "\n");

  /**
   * Compares the files that a host should have with those that it has.
   *
   * @param program empty for a host that has a newer one
   * @param release etcd's tarball, for a host that has not installed it
   */
  public static HostFiles of(
      ReachedHost host,
      Member self,
      ClusterSpec spec,
      Seed seed,
      Optional<BootFiles> program,
      Optional<NodeFile> release) {
    Map<HostPath, Sha256> existing = host.report().sums();
    List<NodeFile> wanted = new ArrayList<>();
    program.ifPresent(files -> wanted.addAll(program(existing, files)));
    if (!existing.containsKey(Layout.SEED_SETTING)) {
      wanted.add(new NodeFile(Layout.SEED_SETTING, SETTING, TEXT));
    }
    if (!host.name().equals(host.report().name())) {
      wanted.add(new NodeFile(Layout.HOSTNAME, Content.of(host.name() + "\n"), TEXT));
    }
    wanted.addAll(ofSeed(self, spec, seed));
    marks(seed).forEach((name, mark) -> wanted.add(new NodeFile(MARKS.child(name), mark, SECRET)));
    release.ifPresent(wanted::add);
    List<String> gone =
        existing.keySet().stream()
            .filter(file -> file.parent().equals(Layout.PRIVATE_SEED) && isRemovable(file.name()))
            .filter(file -> wanted.stream().noneMatch(w -> w.path().equals(file)))
            .map(HostPath::value)
            .sorted()
            .toList();
    List<NodeFile> missing = wanted.stream().filter(file -> !host.report().has(file)).toList();
    return new HostFiles(withInventory(missing, gone, wanted), gone);
  }

  /**
   * Returns true if a healthy member does not need to run this program for these files, because
   * they only tell it about other members or K3s.
   */
  public boolean isIrrelevantToEtcd() {
    return obsolete.isEmpty()
        && missing.stream()
            .allMatch(file -> file.path().isUnder(MARKS) || file.path().equals(K3S_TOKEN));
  }

  /**
   * Adds the inventory if several files of the seed change. It is copied last, even if it stays the
   * same, so that a seed that was only partly replaced has none.
   */
  private static List<NodeFile> withInventory(
      List<NodeFile> missing, List<String> gone, List<NodeFile> wanted) {
    long ofSeed =
        gone.size()
            + missing.stream().filter(f -> f.path().parent().equals(Layout.PRIVATE_SEED)).count();
    return ofSeed < 2
        ? missing
        : wanted.stream()
            .filter(file -> file.path().equals(INVENTORY) || missing.contains(file))
            .toList();
  }

  /** Includes the boot scripts if the card runs this program at each boot. */
  private static List<NodeFile> program(Map<HostPath, Sha256> existing, BootFiles program) {
    List<NodeFile> files = new ArrayList<>();
    files.add(new NodeFile(Layout.JAR, program.jar(), TEXT));
    files.add(new NodeFile(Layout.LAUNCHER, program.launcher(), PROGRAM));
    if (existing.containsKey(Layout.BOOT_SCRIPT)) {
      files.add(new NodeFile(Layout.AT_BOOT, program.atBoot(), PROGRAM));
      files.add(new NodeFile(Layout.BOOT_SCRIPT, program.bootScript(), PROGRAM));
    }
    return files;
  }

  /** Returns a member's copy of the seed: the common files, the records and its own keys. */
  public static List<NodeFile> ofSeed(Member self, ClusterSpec spec, Seed seed) {
    List<String> names =
        new ArrayList<>(
            SeedFile.names(file -> file.isOnMembers() && !file.is(SeedFile.Trait.FOLDER)));
    names.addAll(seed.list("").stream().filter(Birth::isEarlierFile).toList());
    names.addAll(SeedCertificates.of(seed, spec, self.name()).all());
    return names.stream()
        .distinct()
        .flatMap(name -> seed.read(name).map(content -> secret(name, content)).stream())
        .toList();
  }

  /** Returns a file for the host's copy of the seed, which only root can read. */
  public static NodeFile secret(String name, Content content) {
    return new NodeFile(Layout.PRIVATE_SEED.child(name), content, SECRET);
  }

  /** Earlier births stay on the host, and so do files that its owner put there. */
  private static boolean isRemovable(String name) {
    return SeedRevision.TEXTS.contains(name)
        || name.equals(Birth.FILE)
        || name.endsWith(".pem")
        || name.endsWith(TARBALL);
  }

  /** The releases among the missing files. Once they are installed, they only take up space. */
  public List<HostPath> tarballs() {
    return missing.stream().map(NodeFile::path).filter(p -> p.value().endsWith(TARBALL)).toList();
  }

  public boolean isEmpty() {
    return missing.isEmpty() && obsolete.isEmpty();
  }

  /**
   * Writes the missing files as a tar archive. If this fails, it adds bytes that make the archive
   * invalid, since the host could take a shortened one for complete.
   */
  void tar(OutputStream out) throws IOException {
    try {
      TarArchiveOutputStream tar = new TarArchiveOutputStream(out);
      // Long member names can lead to file names of more than 100 bytes, which busybox cuts off in
      // the POSIX format.
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
      for (NodeFile file : missing) {
        write(tar, file);
      }
      tar.finish();
    } catch (RuntimeException e) {
      out.write("not whole".repeat(TarConstants.DEFAULT_RCDSIZE).getBytes(US_ASCII));
      throw e;
    }
  }

  private static void write(TarArchiveOutputStream tar, NodeFile file) throws IOException {
    byte[] bytes = file.content().bytes();
    TarArchiveEntry entry = new TarArchiveEntry(file.path().value().substring(1));
    entry.setMode(file.ownership().mode());
    entry.setSize(bytes.length);
    tar.putArchiveEntry(entry);
    tar.write(bytes);
    tar.closeArchiveEntry();
  }

  /** Returns the marks of all members by their file names. */
  public static Map<String, Content> marks(Seed seed) {
    Map<String, Content> marks = new TreeMap<>();
    for (String name : seed.list(Seed.MARKS).stream().filter(Mark::isFileName).toList()) {
      seed.read(Seed.MARKS + "/" + name).ifPresent(content -> marks.put(name, content));
    }
    return marks;
  }
}
