package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Secrets of a seed that other users of this machine can read: keys, tokens and snapshots.
 *
 * @param files in the order of their folders; a folder stands for everything in it
 */
public record ExposedSecrets(Host host, List<HostPath> files) {
  /** File systems without file modes: mount options decide the mode of all files. */
  private static final Set<String> WITHOUT_MODES =
      Set.of("vfat", "msdos", "exfat", "fuseblk", "ntfs", "ntfs3");

  private static final Set<String> SMB = Set.of("cifs", "smb3");

  /** The file system type of Windows disks in WSL. */
  private static final String WINDOWS = "9p";

  /**
   * Returns the secrets that others can read, if there are any.
   *
   * @param named the secrets whose names the owner has chosen
   * @param folders a seed, and folders with similar files, such as the one with the CA key
   */
  public static Optional<ExposedSecrets> in(Host host, List<String> named, Seed... folders) {
    List<HostPath> open =
        Arrays.stream(folders)
            .filter(seed -> seed.folder().filter(f -> !host.list(f).isEmpty()).isPresent())
            .flatMap(seed -> secrets(host, seed, named))
            .distinct()
            .filter(path -> isOpen(host.look(path)))
            .toList();
    return Optional.of(new ExposedSecrets(host, open)).filter(found -> !open.isEmpty());
  }

  private static Stream<HostPath> secrets(Host host, Seed seed, List<String> named) {
    HostPath folder = seed.folder().orElseThrow();
    HostPath next = folder.child(Seed.NEXT);

    return Stream.of(
            seed.names().stream().filter(Seed::isSecret).map(seed::nameOf).map(HostPath::of),
            named.stream().map(folder::child),
            host.list(next).stream()
                .filter(name -> Seed.isSecret(name) && !SystemFiles.has(name))
                .map(next::child),
            SeedFile.names(file -> file.isSecret() && file.is(SeedFile.Trait.FOLDER)).stream()
                .map(folder::child)
                .filter(there -> isOpen(host.look(there)) && !host.list(there).isEmpty()))
        .flatMap(paths -> paths);
  }

  private static boolean isOpen(FileState file) {
    return !file.is(FileState.Kind.LINK) && file.ownership().filter(Ownership::isOpen).isPresent();
  }

  /**
   * Returns a warning about the secrets in these folders that others can read, if there are any.
   */
  public static Optional<String> warning(Host host, Seed... folders) {
    return in(host, List.of(), folders).map(ExposedSecrets::warning);
  }

  public String warning() {
    HostPath folder = files.get(0).parent();
    return "keys or tokens in %s can be read by other users: %s"
        .formatted(folder, remedy(host.mount(folder).type()));
  }

  private String remedy(String type) {
    String noModes = "files on " + type + " have no modes; ";
    if (WITHOUT_MODES.contains(type)) {
      return noModes + "mount it with the option umask=077";
    } else if (SMB.contains(type)) {
      return noModes + "mount it with the options file_mode=0600,dir_mode=0700";
    } else if (type.equals(WINDOWS)) {
      return noModes + "move the folder to another disk, such as the one with your home folder";
    }
    return files.stream()
        .map(file -> Shell.quote(file.value()))
        .collect(Collectors.joining(" ", "chmod go= ", ""));
  }

  /**
   * Makes the files readable for their owner only. Returns a line that says so, or a warning about
   * files that the owner has to change.
   */
  public String close() {
    for (HostPath file : files) {
      try {
        Ownership ownership = host.look(file).ownership().orElseThrow();
        host.setOwnership(
            file,
            new Ownership(
                ownership.user(), ownership.group(), ownership.mode() & ~Ownership.OTHERS));
      } catch (HostFailure e) {
        // The file belongs to another user or has no mode of its own. It stays readable and is
        // named below.
      }
    }
    List<HostPath> remaining = files.stream().filter(file -> isOpen(host.look(file))).toList();
    return remaining.isEmpty()
        ? "keys or tokens in %s could be read by other users of this machine: made them private"
            .formatted(
                files.stream()
                    .map(file -> file.parent().value())
                    .distinct()
                    .collect(Collectors.joining(" and ")))
        : "warning: " + new ExposedSecrets(host, remaining).warning();
  }
}
