package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A Pi whose card is a folder, on which the scripts for the owner's settings really run. A Pi in
 * memory answers all others. Beside the card are `mirror`, with a folder for each package, and
 * `disks`, with one for each disk that is plugged in. The script `start-NAME` runs when that
 * service starts.
 */
public final class FolderPi implements ModelFleet.Observer {
  private static final String ALPINE =
      """
      mkdir -p mirror/alpine-base disks; cd mirror/alpine-base
      mkdir -p bin boot etc/apk etc/conf.d etc/init.d etc/local.d etc/periodic etc/runlevels/boot etc/runlevels/default \
        etc/sysctl.d home lib/apk/db media/usb mnt opt proc run srv usr/bin usr/local/bin usr/share var/lib
      mkdir -m 700 root
      for file in bin/busybox etc/motd etc/protocols etc/sysctl.conf etc/modules usr/share/data; do echo Alpine >$file; done
      for service in hwdrivers local sysctl crond; do echo '#!/sbin/openrc-run' >etc/init.d/$service; done
      chmod 755 etc/init.d/*
      """;

  private static final String NEW_CARD =
      """
      mkdir -p proc/self proc/sys/kernel/random lib/apk/db etc/apk etc/ssh; mkdir -m 700 root
      apk add alpine-base
      : >etc/apk/repositories
      ln -s /etc/init.d/sysctl etc/runlevels/boot
      printf '%s\\n' 'UUID=1 / ext4 rw,relatime 0 1' '/dev/usbdisk /media/usb vfat noauto 0 0' >etc/fstab
      echo '/dev/mmcblk0p2 / ext4 rw 0 0' >proc/mounts
      echo 'root=UUID=1 quiet cgroup_memory=1 cgroup_enable=memory' | tee boot/cmdline.txt >proc/cmdline
      cat /proc/sys/kernel/random/uuid | tee etc/ssh/ssh_host_ed25519_key >proc/sys/kernel/random/boot_id
      """;

  private static final String ID = "etc/etcd-bootstrap/settings-id";

  public String mac = "dc:a6:32:00:00:01";

  /** The calls of those scripts. */
  public final List<HostCall> calls = new ArrayList<>();

  private final Path folder;
  private final Path bin;
  private final Path applets;
  private Path card;
  private int cards;

  public FolderPi(Path folder) throws Exception {
    this.folder = folder;
    bin = Files.createDirectory(folder.resolve("bin"));
    applets = Applets.install(folder).orElse(Path.of("/usr/bin"));
    Path standIn = Path.of("src/test/resources/folder-pi").toAbsolutePath();
    for (String name : List.of("apk", "mount", "blkid", "rc-service", "modprobe")) {
      command(name, "exec sh '%s' %s \"$@\"".formatted(standIn, name));
    }
    command("sleep", "");
    command("sync", "");
    if (!System.getProperty("user.name").equals("root")) {
      command("chown", "");
      command(
          "stat", applets + "/stat \"$@\" | sed -E 's|^(node( [^ ]+){4}) [^ ]+|\\1 root:root|'");
    }

    card = folder;
    shell(ALPINE);
    insertNewCard();
  }

  /** Replaces a program. `$REAL` is the folder with the real ones. */
  public void command(String name, String text) throws IOException {
    Path file =
        Files.writeString(bin.resolve(name), "#!/bin/sh\nREAL=%s\n%s\n".formatted(applets, text));
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  public void insertNewCard() throws IOException {
    card = Files.createDirectory(folder.resolve("card-" + ++cards));
    shell(NEW_CARD);
  }

  public Path card() {
    return card;
  }

  /** Returns a path on the card, such as `etc/motd`. */
  public Path path(String path) {
    return card.resolve(path);
  }

  /** Runs shell lines in the card's folder that have to succeed, and returns their output. */
  public String shell(String lines) {
    Commands.Outcome ended =
        runInCard(CommandInput.NONE, "set -e; umask 022; cd \"$SETTINGS_ROOT\"\n" + lines);
    assertThat(ended.exit()).as(ended.toString()).isZero();
    return ended.out();
  }

  public void reboot() {
    shell("cat /proc/sys/kernel/random/uuid >proc/sys/kernel/random/boot_id");
  }

  private Commands.Outcome runInCard(CommandInput input, String line) {
    return new Commands(bin + ":" + applets, Map.of("SETTINGS_ROOT", card.toString()))
        .run(Duration.ofMinutes(2), input, OutputListener.NONE, "sh", "-c", line);
  }

  @Override
  public Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
    if (call.script() == HostScript.PACK_SETTINGS || call.script() == HostScript.UNPACK_SETTINGS) {
      calls.add(call);
      return Optional.of(runInCard(call.input(), call.script().line(call.arguments())));
    }
    String id = Files.exists(path(ID)) ? Unchecked.of(() -> Files.readString(path(ID))) : "";
    pi.delete("/" + ID);
    pi.unreported = "mac .*";
    pi.reported = List.of("mac " + mac, "settings-id " + id);
    return Optional.empty();
  }

  /** Passes on an ID that the card has just got. */
  @Override
  public void after(ModelPi pi, HostCall call) {
    if (call.script() == HostScript.UNPACK_FILES && pi.has("/" + ID)) {
      shell("mkdir -p etc/etcd-bootstrap; echo %s >%s".formatted(pi.read("/" + ID), ID));
    }
  }
}
