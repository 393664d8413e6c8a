package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The folders of K3s' volumes on a host. This works without the scripts that copy them. */
record VolumeFolders(ReachedHost host) {
  /**
   * Prints a line for each folder without files: `missing` or `empty`, then `card`, `disk` or
   * `unmounted`. The last means that a link or /etc/fstab leads to a disk that is not there. Lines
   * with `mounted` and each mount point follow.
   */
  private static final String LOOK =
      """
      for folder; do
        state=missing near=$folder place=card
        if [ -d "$folder" ]; then
          state=empty
          files=$(ls -A "$folder") || exit
          [ -d "$folder/.restored" ] || [ "${files:-lost+found}" = lost+found ] || continue
        elif [ -e "$folder" ]; then
          continue
        fi
        until [ -e "$near/" ] || [ -L "$near" ] || [ -z "$near" ]; do near=${near%/*}; done
        [ "$(stat -c %d "$near/")" = "$(stat -c %d /)" ] || place=disk
        [ -e "$near/" ] || place=unmounted
        for point in $(awk '!/^ *#/ && $2 ~ "^/." { sub("/$", "", $2); print $2 }' /etc/fstab); do
          case $folder/ in "$point"/*) grep -qF " $point " /proc/mounts || place=unmounted ;; esac
        done
        printf '%s %s %s\\n' $state $place "$folder"
      done 2>/dev/null
      awk '{ gsub(/\\\\040/, " ", $2); print "mounted", $2 }' /proc/mounts

      """;

  private static final String MOUNTED = "mounted ";

  /** K3s keeps the folder of its volumes closed, since each of them has the mode 777. */
  private static final String CREATE =
      """
      for folder; do
        if [ ! -d "${folder%/*}/" ]; then
          (umask 022 && mkdir -p "${folder%/*}") || exit
          case ${folder##*/} in pvc-*_*_*) chmod 700 "${folder%/*}" ;; esac
        fi
        mkdir -p -m 777 "$folder" && rm -rf "$folder/.restored" || exit
      done
      """;

  private static final String PROVISIONED =
      "for parent; do ls -d \"$parent\"/pvc-*_*_* 2>/dev/null; done; true";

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
     * Returns true if the volume was on a disk that is not mounted now, or may have been. Its
     * copies tell, or those of the volumes beside it. Without any, only K3s' own folder counts as
     * the card.
     */
    boolean mayBeOnAbsentDisk(CopyList copies, Instant now) {
      String parent = parentOf(volume.folder());
      Optional<String> disk =
          Stream.concat(
                  copies.ranked(copy -> copy.isOf(volume), now).stream(),
                  copies
                      .ranked(
                          copy -> !volume.isByHand() && parentOf(copy.folder()).equals(parent), now)
                      .stream())
              .map(VolumeCopy::disk)
              .filter(point -> !point.isEmpty())
              .findFirst();
      boolean wasOnCard =
          disk.map("/"::equals).orElse(volume.folder().startsWith("/var/lib/rancher/"));
      // The mount point of the absent disk may itself be on another disk.
      boolean isDiskGone =
          !wasOnCard && disk.filter(point -> !mountPoints.contains(point)).isPresent();
      return isUnmounted || isDiskGone || isOnCard && !wasOnCard;
    }
  }

  private static String parentOf(String folder) {
    return folder.substring(0, folder.lastIndexOf('/') + 1);
  }

  /** Returns those of these volumes whose folder is missing, empty or half restored. */
  List<Gap> lacking(List<LocalVolume> volumes) {
    List<Gap> gaps = new ArrayList<>();
    List<String> lines = ask(LOOK, volumes.stream().map(LocalVolume::folder));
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
                          host.login() + ": the state of its volumes cannot be parsed",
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
    for (String line : commands(CREATE, volumes.stream().map(LocalVolume::folder))) {
      host.requireSuccess(
          host.remote().run(LostVolumes.LIST_TIMEOUT, line),
          "the folders of its volumes cannot be created",
          "fix that there, then run the same command again");
    }
  }

  /** Returns the folders of `local-path` that belong to none of the volumes that K3s lists. */
  List<String> unlisted(HostPath storage, List<LocalVolume> listed) {
    List<String> folders = listed.stream().map(LocalVolume::folder).toList();
    Stream<String> parents =
        folders.stream().map(folder -> parentOf(folder).replaceFirst("/$", ""));
    return ask(PROVISIONED, Stream.concat(Stream.of(storage.value()), parents)).stream()
        .filter(folder -> folder.startsWith("/") && !folders.contains(folder))
        .filter(folder -> !folder.matches(".*\\.before-\\d{8}T\\d{6}Z"))
        .toList();
  }

  private List<String> ask(String script, Stream<String> folders) {
    return commands(script, folders).stream()
        .flatMap(line -> host.ask("the folders of its volumes", line).lines())
        .toList();
  }

  private static List<String> commands(String script, Stream<String> folders) {
    List<String> words = folders.distinct().map(Shell::quote).toList();
    List<String> lines = new ArrayList<>();
    for (int from = 0; from < words.size(); from += FOLDERS_PER_COMMAND) {
      List<String> some = words.subList(from, Math.min(words.size(), from + FOLDERS_PER_COMMAND));
      lines.add("sh -c %s up %s".formatted(Shell.quote(script), String.join(" ", some)));
    }
    return lines;
  }
}
