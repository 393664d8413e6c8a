package io.github.etcdbootstrap.owner.files;

import io.github.etcdbootstrap.core.host.BackupFile;
import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.FileErrors;
import io.github.etcdbootstrap.core.host.HostFolders;
import io.github.etcdbootstrap.core.host.StoredState;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.FileNameTime;
import io.github.etcdbootstrap.core.seed.FolderOwner;
import io.github.etcdbootstrap.core.storage.BoltFile;
import io.github.etcdbootstrap.core.storage.LastChange;
import io.github.etcdbootstrap.core.storage.LastLease;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.MissingFile;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.SafeText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An etcd database that a user has brought to this machine: a snapshot from etcd or K3s, possibly
 * compressed, or the database of a member.
 *
 * @param file the database; if the user named a folder, the file in it
 * @param hasChecksum whether a checksum has shown that it is complete; the database of a member has
 *     none
 * @param date when K3s last wrote to it, otherwise the time in its name
 * @param k3s the version of the K3s server that reported last
 * @param state the settings and alarms in it, which are restored with it
 */
public record ImportedDatabase(
    String file,
    boolean hasChecksum,
    Optional<Instant> date,
    Optional<K3sVersion> k3s,
    DatabaseState state) {
  /**
   * The size of a database is a multiple of this. A snapshot has a checksum at its end, so its size
   * is not.
   */
  private static final int PAGE = 512;

  private static List<String> namesIn(String folder) {
    try {
      return HostFolders.names(Path.of(folder));
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Returns whether a file or folder with this name exists. */
  public static boolean exists(String name) {
    return !name.isBlank()
        && Parse.of(file -> Path.of(file), name).filter(Files::exists).isPresent();
  }

  /**
   * Unpacks and copies a database. The copy appears only when it is complete.
   *
   * @param name the file, or the folder with a member's data
   * @throws BadInput if it is not a database that a cluster can be restored from
   */
  public static ImportedDatabase copy(String name, String to) {
    if (!exists(name)) {
      BadInput.throwIfAny(
          MissingFile.explain("", name, ImportedDatabase::namesIn).stream().toList());
      throw new BadInput(SafeText.text(name) + ": no such file", BackupFile.ACCEPTED_FILES);
    }
    Path from = database(Path.of(name));
    Path copy = Path.of(to);
    Path part = copy.resolveSibling("." + copy.getFileName() + ".part");
    try {
      try {
        ImportedDatabase read = read(from, BackupFile.unpack(from, part), part);
        Files.move(FolderOwner.inherit(part), copy, StandardCopyOption.ATOMIC_MOVE);
        return read;
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      throw FileErrors.of("copying", from, e);
    }
  }

  /** Returns the database in a folder that etcd has used, or that was moved aside. */
  private static Path database(Path named) {
    if (!Files.isDirectory(named)) {
      return named;
    }
    return Stream.of("member/snap/db", "snap/db", "db")
        .map(named::resolve)
        .filter(Files::isRegularFile)
        .findFirst()
        .orElseThrow(
            () ->
                new BadInput(
                    BackupFile.printable(named) + ": this folder does not contain a member's data",
                    BackupFile.ACCEPTED_FILES));
  }

  /**
   * Checks and describes a copied database.
   *
   * @param name its name in the archive, otherwise that of the file
   */
  private static ImportedDatabase read(Path from, String name, Path copy) throws IOException {
    boolean hasChecksum = Files.size(copy) % PAGE != 0;
    if (hasChecksum ? !SnapshotSummary.of(copy).isComplete() : !isComplete(copy)) {
      throw BackupFile.damaged(from);
    }
    Optional<Instant> date =
        LastLease.in(copy)
            .or(() -> FileNameTime.of(name.replaceFirst(".*/", "")))
            .or(() -> FileNameTime.of(from.getFileName().toString()))
            // Data that was moved aside is in a folder whose name contains the time.
            .or(() -> FileNameTime.of(from.toString()));
    try {
      return new ImportedDatabase(
          from.toString(),
          hasChecksum,
          date,
          LastChange.in(copy, K3sNode.KEYS, ImportedDatabase::serverVersion),
          StoredState.readFile(copy));
    } catch (IOException e) {
      throw BackupFile.damaged(from);
    }
  }

  private static Optional<K3sVersion> serverVersion(ByteBuffer node) {
    byte[] value = new byte[node.remaining()];
    node.get(value);
    return K3sNode.read(value).filter(K3sNode::isServer).flatMap(K3sNode::version);
  }

  private static boolean isComplete(Path copy) {
    try (BoltFile file = new BoltFile(copy, StandardOpenOption.READ)) {
      return file.isComplete();
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the names of the keys in a database that are encrypted with K3s' token. */
  public static Set<String> encryptedKeys(String file) {
    return FileErrors.reading(file, Path.of(file), SnapshotSummary::of).encrypted();
  }

  /** Returns a file's content as the input of a command. */
  public static CommandInput input(String file) {
    return stdin -> Files.copy(Path.of(file), stdin);
  }

  /** Copies K3s' token to another folder, if there is one next to the snapshot. */
  public static void copyToken(String snapshot, String folder) {
    Path beside = Path.of(snapshot.replaceFirst("\\.db(\\.[a-z]+)?$", "") + ".k3s-token");
    if (Files.isRegularFile(beside) && Files.isReadable(beside)) {
      Path copy = Path.of(folder).resolve(beside.getFileName());
      FileErrors.doing(
          "copying",
          beside,
          beside,
          from -> FolderOwner.inherit(Files.copy(from, copy, StandardCopyOption.REPLACE_EXISTING)));
    }
  }
}
