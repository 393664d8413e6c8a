package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The folders of K3s' volumes on a host. This works without the scripts that copy them. */
record VolumeFolders(ReachedHost host) {

  private static final String MOUNTED = "mounted ";

  /** dropbear accepts a command of 9,000 bytes at most. */
  private static final int FOLDERS_PER_COMMAND = 20;

  /**
   * A volume whose folder has no files.
   *
   * @param isOnCard true if the folder would be on the root file system
   * @param isUnmounted true if the host itself shows that its disk is absent
   * @param mountPoints all mount points of the host
   */
  record Gap(
      LocalVolume volume,
      boolean isMissing,
      boolean isOnCard,
      boolean isUnmounted,
      List<String> mountPoints) {
    /**
     * Returns why this volume must not be put here, if its disk is away or may be.
     *
     * @param noted the mount point of the disk on which it lay; empty if that is unknown
     */
    Optional<String> absentDisk(Optional<String> noted) {
      if (isUnmounted) {
        return Optional.of("/etc/fstab or a link leads to a disk that is not there");
      } else if (noted.isEmpty()) {
        // An owner who has created the folder has said where it belongs.
        return isOnCard && isMissing ? Optional.of("its disk was never noted") : Optional.empty();
      }
      String disk = noted.get();
      if (disk.equals(VolumeDisks.CARD)) {
        return Optional.empty();
      } else if (!mountPoints.contains(disk)) {
        return Optional.of("it was on the disk at " + disk);
      }
      return isOnCard
          ? Optional.of("%s is mounted, but the link that led there is missing".formatted(disk))
          : Optional.empty();
    }
  }

  /**
   * A folder that exists.
   *
   * @param disk the mount point of its file system
   */
  record Place(String folder, String disk, boolean hasFiles) {}

  static String parentOf(String folder) {
    return folder.substring(0, folder.lastIndexOf('/') + 1);
  }

  /** Returns the disks of those of these folders that exist. */
  List<Place> places(List<String> folders) {
    return ask("places", folders.stream()).stream()
        .map(line -> line.split("\t"))
        .filter(fields -> fields.length == 3 && folders.contains(fields[0]))
        .map(fields -> new Place(fields[0], fields[1], fields[2].equals("files")))
        .toList();
  }

  /** Returns those of these volumes whose folder is missing, empty or half restored. */
  List<Gap> lacking(List<LocalVolume> volumes) {
    List<Gap> gaps = new ArrayList<>();
    List<String> lines = ask("gaps", volumes.stream().map(LocalVolume::folder));
    List<String> mountPoints =
        lines.stream()
            .filter(line -> line.startsWith(MOUNTED))
            .map(line -> line.substring(MOUNTED.length()))
            .toList();
    for (String line : lines.stream().filter(line -> !line.startsWith(MOUNTED)).toList()) {

      String[] words = line.split(" ", 3);
      LocalVolume volume =
          volumes.stream()
              .filter(asked -> words.length == 3 && asked.folder().equals(words[2]))
              .findFirst()
              .orElseThrow(
                  () ->
                      new NoAnswer(
                          host.label() + ": the state of its volumes cannot be parsed",
                          "run the same command again"));
      gaps.add(
          new Gap(
              volume,
              words[0].equals("missing"),
              words[1].equals("card"),
              words[1].equals("unmounted"),
              mountPoints));
    }
    return gaps;
  }

  /** Creates empty folders, without which kubelet does not start the pods. */
  void create(List<LocalVolume> volumes) {
    for (HostCall call : calls("create", volumes.stream().map(LocalVolume::folder))) {
      host.requireSuccess(
          host.run(call.within(LostVolumes.LIST_TIMEOUT)),
          "the folders of its volumes cannot be created",
          "fix that there, then run the same command again");
    }
  }

  /**
   * Returns the folders that have files of a volume, but belong to none of those that K3s lists.
   *
   * @param noted folders that are known to have been volumes
   */
  List<String> unlisted(HostPath storage, List<LocalVolume> listed, Collection<String> noted) {
    List<String> folders = listed.stream().map(LocalVolume::folder).toList();
    Stream<String> parents =
        Stream.concat(folders.stream(), noted.stream())
            .map(folder -> parentOf(folder).replaceFirst("/$", ""));
    List<String> found = ask("former", Stream.concat(Stream.of(storage.value()), parents));
    List<String> former =
        Stream.concat(found.stream(), noted.stream())
            .map(folder -> folder.replaceAll("/+", "/"))
            .filter(folder -> folder.startsWith("/") && !folders.contains(folder))
            .filter(folder -> !folder.matches(".*\\.before-\\d{8}T\\d{6}Z"))
            .toList();
    return places(former).stream().filter(Place::hasFiles).map(Place::folder).toList();
  }

  private List<String> ask(String action, Stream<String> folders) {
    return calls(action, folders).stream()
        .flatMap(call -> host.ask("the folders of its volumes", call).lines())
        .toList();
  }

  private static List<HostCall> calls(String action, Stream<String> folders) {
    List<String> words = folders.distinct().toList();
    List<HostCall> calls = new ArrayList<>();
    for (int from = 0; from < words.size(); from += FOLDERS_PER_COMMAND) {
      List<String> some = words.subList(from, Math.min(words.size(), from + FOLDERS_PER_COMMAND));
      calls.add(HostScript.VOLUME_FOLDERS.call(action, some));
    }
    return calls;
  }
}
