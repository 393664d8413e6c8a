package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds seeds on the sticks and cards that are mounted on this machine. */
final class MountedMedia {
  static final String SEED = "seed";

  /** The folders in which people and desktops mount sticks and cards. */
  private static final List<Path> PLACES =
      List.of(Path.of("/media"), Path.of("/run/media"), Path.of("/mnt"), Path.of("/Volumes"));

  private MountedMedia() {}

  static boolean isBelowMedia(Path path) {
    return PLACES.stream().anyMatch(place -> path.startsWith(place) && !path.equals(place));
  }

  /**
   * Returns true if anything has the name `cluster.yml`. If it is not a file, the owner is told
   * later, and it is not skipped.
   */
  static boolean carriesSeed(Path folder) {
    return Files.exists(folder.resolve(ClusterSpec.FILE), LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns true also for a similar name, such as `cluster.yaml`. */
  static boolean mayCarrySeed(Path folder) {
    return !MisnamedFiles.of(folder, ClusterSpec.FILE).isEmpty();
  }

  /**
   * Returns true for a folder that nobody named but that looks like a seed. Other programs have a
   * `cluster.yaml` too, but not beside a CA certificate.
   */
  static boolean looksLikeSeed(Path folder) {
    return mayCarrySeed(folder) && !MisnamedFiles.of(folder, CertificateFiles.CA).isEmpty();
  }

  /**
   * Returns the seed that a place means: the place itself, or otherwise the folder `seed` in it.
   * openrc/at-boot has the same rule.
   */
  static Optional<Path> seedAt(Path place) {
    return seedAt(place, MountedMedia::carriesSeed)
        .or(() -> seedAt(place, MountedMedia::mayCarrySeed));
  }

  static Optional<Path> seedAt(Path place, Predicate<Path> carries) {
    return Stream.of(place, place.resolve(SEED)).filter(carries).findFirst();
  }

  static Path real(Path folder) {
    try {
      return folder.toRealPath();
    } catch (IOException e) {
      return folder;
    }
  }

  /** Returns the device number, which identifies a file system while it is mounted. */
  static Optional<Object> device(Path folder) {
    try {
      return Optional.of(Files.getAttribute(folder, "unix:dev"));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Judges by the type of the file system, as Linux and macOS name it. An unknown one may be a
   * share.
   */
  static boolean isShareOrStick(Path folder) {
    try {
      return Files.getFileStore(folder)
          .type()
          .matches("nfs4?|cifs|smb.*|afpfs|webdav|9p|ceph|.*fuse.*|.*fat|msdos");
    } catch (IOException e) {
      return !device(folder).equals(device(Path.of("/")));
    }
  }
}
