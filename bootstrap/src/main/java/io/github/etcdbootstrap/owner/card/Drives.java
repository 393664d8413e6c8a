package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.HostFolders;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out what is mounted in a folder, without root, on Linux, macOS and WSL.
 *
 * @param devices the folder /dev
 */
record Drives(Commands commands, Path devices) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A partition's name, with the name of its disk first: sdb1, mmcblk0p1, or disk4s1 on macOS. */
  private static final Pattern PARTITION =
      Pattern.compile("((?:[shv]d|ubd)[a-z]+|.*\\d[ps])(\\d{1,4})");

  /** The source of a mount of the type `lifs` on macOS, such as msdos://disk4s1/NAME. */
  private static final Pattern LIFS = Pattern.compile("(\\w+)://(\\w+)/.*");

  /** The format and the label, as lsblk and blkid print them. */
  private static final Pattern FORMAT = Pattern.compile("\\b(?:FS)?TYPE=\"(\\w+)\"");

  private static final Pattern LABEL = Pattern.compile("\\bLABEL=\"([^\"]*)\"");

  /** The type of a partition, as lsblk, blkid and macOS' diskutil print it. */
  private static final Pattern PARTITION_TYPE =
      Pattern.compile("\\b(?:PARTTYPE=\"|PART_ENTRY_TYPE=\"|Partition Type: +)(\\w[\\w -]*)");

  /** A disk that cannot be unplugged, as lsblk prints its bus. A card has the bus mmc or usb. */
  private static final Pattern INTERNAL_ON_LINUX =
      Pattern.compile("TRAN=\"(nvme|s?ata|sas)\" HOTPLUG=\"0\"");

  /** The same from diskutil. The card in a Mac's own reader is internal too, but removable. */
  private static final Pattern INTERNAL_ON_MACOS =
      Pattern.compile("(?s)Device Location: +Internal.*Removable Media: +Fixed");

  private static final String ASK_WINDOWS_FOR_BUS =
      "(Get-Partition -DriveLetter %s | Get-Disk).BusType";

  private static final String INTERNAL_ON_WINDOWS = "NVMe|S?ATA|SAS|RAID";

  /** The types that WSL shows for all drives of Windows. */
  private static final Set<String> WINDOWS = Set.of("9p", "drvfs", "virtiofs");

  private static final String ASK_WINDOWS =
      "$d = [IO.DriveInfo]'%1$s'; $n = (Get-Partition -DriveLetter %1$s | Get-Disk)"
          + ".NumberOfPartitions; $d.DriveFormat + '/' + $n + '/' + $d.VolumeLabel";

  private static final Pattern WINDOWS_ANSWER = Pattern.compile("(\\w+)/(\\d{1,4})/(.*)");

  private static final String ASK_WINDOWS_FOR_PARTITION =
      "$p = Get-Partition -DriveLetter %s; '{0}/0x{1:x}/{2}' -f $p.PartitionNumber, $p.MbrType,"
          + " $p.GptType";

  /** The number, and the type in an MBR or in a GPT. */
  private static final Pattern WINDOWS_PARTITION =
      Pattern.compile("(\\d{1,4})/(?:(0x\\w+)/|0x0?/\\{([\\w-]+)})");

  /** A line of the mount table, with the size of its file system. */
  record Mount(Path folder, String source, String type, long size, boolean isReadOnly) {
    Drive drive(
        String format,
        String label,
        Optional<Partition> partition,
        int partitions,
        boolean isInternal) {
      String known =
          switch (format.toLowerCase(Locale.ROOT)) {
            case "vfat", "msdos", "fat", "fat32", "fuse.fusefat" -> Drive.FAT;
            case "exfat" -> Drive.EXFAT;
            default -> format;
          };
      return new Drive(folder, known, label, partition, partitions, size, isReadOnly, isInternal);
    }

    String name() {
      return String.valueOf(folder.getFileName());
    }
  }

  /** Returns the drive whose top folder this is; empty for any other folder. */
  Optional<Drive> at(Path folder) {
    try {
      Path real = folder.toRealPath();
      if (real.getParent() == null || device(real).equals(device(real.getParent()))) {
        return Optional.empty();
      }
      FileStore store = Files.getFileStore(real);
      return Optional.of(
          of(
              new Mount(
                  real, store.name(), store.type(), store.getTotalSpace(), store.isReadOnly())));
    } catch (IOException e) {
      // The drive was pulled out, or belongs to another user.
      return Optional.empty();
    }
  }

  private static Object device(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  Drive of(Mount mount) throws IOException {
    if (WINDOWS.contains(mount.type())) {
      return ofWindows(mount);
    }
    Matcher lifs = LIFS.matcher(mount.source());
    boolean isLifs = mount.type().equals("lifs") && lifs.matches();
    String device = isLifs ? lifs.group(2) : mount.source().replaceFirst(".*/", "");
    Optional<Partition> partition = partition(device);
    int partitions = partitions(device);
    boolean isInternal = partition.isPresent() && isInternal(device);
    String listed = mount.source().startsWith("/dev/") ? list(mount.source()) : "";
    Matcher format = FORMAT.matcher(listed);
    if (format.find()) {
      Matcher label = LABEL.matcher(listed);
      return mount.drive(
          format.group(1), label.find() ? label.group(1) : "", partition, partitions, isInternal);
    }
    // The folder is named after the label. macOS adds a number if that name is taken.
    String label = mount.name().replaceFirst(" \\d$", "");
    return mount.drive(
        isLifs ? lifs.group(1) : mount.type(), label, partition, partitions, isInternal);
  }

  /** Returns true if a partition is known to be on a built-in disk. Only an eMMC has boot0. */
  private boolean isInternal(String device) {
    String path = "/dev/" + device;
    return Files.exists(devices.resolve(device.replaceFirst("p?\\d+$", "boot0")))
        || INTERNAL_ON_LINUX.matcher(ask("lsblk", "-snPo", "TRAN,HOTPLUG", path)).find()
        || INTERNAL_ON_MACOS.matcher(ask("diskutil", "info", path)).find();
  }

  /**
   * Asks Linux about a device, which also gives the format behind the type `fuseblk`. lsblk needs
   * udev for that, and blkid needs root: its cache may describe the card before this one.
   */
  private String list(String device) {
    String listed = ask("lsblk", "-dnPo", "FSTYPE,LABEL", device);
    return FORMAT.matcher(listed).find() ? listed : ask("blkid", "-c", "/dev/null", device);
  }

  private Optional<Partition> partition(String device) {
    Matcher name = PARTITION.matcher(device);
    if (!name.matches()) {
      return Optional.empty();
    }
    String path = "/dev/" + device;
    Optional<String> type =
        typeIn(ask("lsblk", "-dnPo", "PARTTYPE", path))
            .or(() -> typeIn(ask("blkid", "-p", path)))
            .or(() -> typeIn(ask("diskutil", "info", path)));
    return Optional.of(new Partition(Integer.parseInt(name.group(2)), type));
  }

  private static Optional<String> typeIn(String answer) {
    return PARTITION_TYPE.matcher(answer).results().map(type -> type.group(1).strip()).findFirst();
  }

  private int partitions(String device) throws IOException {
    Matcher partition = PARTITION.matcher(device);
    if (!partition.matches()) {
      return 1;
    }
    String sibling = Pattern.quote(partition.group(1)) + "\\d+";
    return (int) HostFolders.names(devices).stream().filter(name -> name.matches(sibling)).count();
  }

  /** Asks Windows. The drive's letter is in the source of the mount, or is the folder's name. */
  private Drive ofWindows(Mount mount) {
    String letter =
        mount.source().matches("[A-Za-z]:\\\\?") ? mount.source().substring(0, 1) : mount.name();
    Matcher answer = WINDOWS_ANSWER.matcher(askWindows(ASK_WINDOWS, letter));
    if (!answer.matches()) {
      return mount.drive(Drive.UNKNOWN, "", Optional.empty(), 1, false);
    }
    // PowerShell starts slowly, and only a drive with FAT can be used.
    Optional<Partition> partition =
        answer.group(1).startsWith(Drive.FAT)
            ? Optional.of(partitionOfWindows(letter))
            : Optional.empty();
    boolean isInternal =
        answer.group(1).contains(Drive.FAT)
            && askWindows(ASK_WINDOWS_FOR_BUS, letter).matches(INTERNAL_ON_WINDOWS);
    return mount.drive(
        answer.group(1), answer.group(3), partition, Integer.parseInt(answer.group(2)), isInternal);
  }

  private Partition partitionOfWindows(String letter) {
    Matcher answer = WINDOWS_PARTITION.matcher(askWindows(ASK_WINDOWS_FOR_PARTITION, letter));
    if (!answer.matches()) {
      return new Partition(1, Optional.empty());
    }
    String type = answer.group(2) == null ? answer.group(3) : answer.group(2);
    return new Partition(Integer.parseInt(answer.group(1)), Optional.of(type));
  }

  private String askWindows(String question, String letter) {
    return letter.matches("[A-Za-z]")
        ? ask("powershell.exe", "-NoProfile", "-Command", question.formatted(letter))
        : "";
  }

  /** Returns the output of a program; empty if this machine cannot run it. */
  private String ask(String program, String... arguments) {
    try {
      return commands.run(TIMEOUT, program, arguments).out().strip();
    } catch (HostFailure e) {
      return "";
    }
  }
}
