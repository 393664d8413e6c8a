package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The kernel's memory cgroup, which each K3s server and agent needs. On a Pi it may be off.
 *
 * @param reader returns the text of a file on the host; empty if it does not exist
 */
public record MemoryCgroup(Function<HostPath, String> reader) {
  private static final HostPath CGROUPS = HostPath.of("/proc/cgroups");
  private static final HostPath CONTROLLERS = HostPath.of("/sys/fs/cgroup/cgroup.controllers");
  private static final HostPath KERNEL_LINE = HostPath.of("/proc/cmdline");
  private static final String TURNS_IT_ON = "cgroup_enable=memory";
  private static final String TURNS_IT_OFF = "cgroup_disable=memory";
  private static final String WORDS = "cgroup_memory=1 " + TURNS_IT_ON;

  /**
   * The files that may contain the kernel's command line on a Pi. The right one depends on where
   * its boot partition is mounted.
   */
  private static final List<HostPath> LINES =
      List.of(
          HostPath.of("/boot/cmdline.txt"),
          HostPath.of("/boot/firmware/cmdline.txt"),
          HostPath.of("/media/mmcblk0p1/cmdline.txt"));

  /** Says that it is off, and how to turn it on; empty if it is on. */
  public Optional<Problem> problem() {
    return isOn()
        ? Optional.empty()
        : Optional.of(new Problem("the kernel's memory cgroup is off, and K3s needs it", remedy()));
  }

  /**
   * Reads the list of cgroups version 1, or, if the kernel has none, that of version 2. The latter
   * is empty until OpenRC's service `cgroups` has run, which K3s' service starts. Then the kernel's
   * command line decides. Its last option counts, because a Pi's firmware adds its own ones at the
   * front.
   */
  private boolean isOn() {
    Optional<String> line =
        reader.apply(CGROUPS).lines().filter(l -> l.matches("memory\\s.*")).findFirst();
    if (line.isPresent()) {
      return !line.get().matches(".*\\s0\\s*");
    }
    String controllers = reader.apply(CONTROLLERS);
    return controllers.isBlank()
        ? !lastSetting(reader.apply(KERNEL_LINE)).equals(TURNS_IT_OFF)
        : List.of(controllers.split("\\s+")).contains("memory");
  }

  /** Returns the option that decides. A Pi's firmware reads only the first line of its file. */
  private static String lastSetting(String text) {
    return text.lines()
        .limit(1)
        .flatMap(line -> Stream.of(line.split("\\s+")))
        .filter(word -> word.equals(TURNS_IT_ON) || word.equals(TURNS_IT_OFF))
        .reduce("", (earlier, later) -> later);
  }

  private Remedy remedy() {
    Optional<HostPath> file =
        LINES.stream().filter(line -> !reader.apply(line).isEmpty()).findFirst();
    if (lastSetting(reader.apply(KERNEL_LINE)).equals(TURNS_IT_ON)) {
      return Remedy.of("install a kernel that supports it, such as Alpine's linux-rpi");
    } else if (file.isEmpty()) {
      return Remedy.of("add %s to the kernel's command line, and reboot", TURNS_IT_ON);
    }
    String text = reader.apply(file.get());
    if (lastSetting(text).equals(TURNS_IT_ON)) {
      return Remedy.of("reboot, since %s turns it on", file.get());
    }
    // Words after the carriage return of a file from Windows would not be on the first line.
    String end = text.contains("\r") ? "\\r*$" : "$";
    return Remedy.shell("sed -i '1s/%s/ %s/' %s; reboot".formatted(end, WORDS, file.get()));
  }
}
