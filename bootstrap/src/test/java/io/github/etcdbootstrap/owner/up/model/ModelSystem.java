package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/** Alpine on a Pi: its installation, its updates, its ssh keys and its power. */
public record ModelSystem(ModelPi pi) {
  public static final String JAVA = "/usr/bin/java";
  public static final String LOGINS = "/root/.ssh/authorized_keys";
  static final String KERNEL = "/boot/kernel";
  static final String CARD_NUMBER = "/etc/etcd-bootstrap/card";
  private static final String RUNNING_KERNEL = "/run/kernel";
  private static final String IMAGE = "/media/mmcblk0p1/apks";
  private static final String OVERLAY = "/media/mmcblk0p1/overlay";
  private static final String IN_MEMORY = "/run/diskless";

  /** Puts in a card with Alpine's image, which runs from memory, and switches the Pi on. */
  public void insertImage(String name, String address, String cardNumber) {
    pi.newCard();
    pi.cutPower();
    pi.address = address;
    pi.write("/etc/hostname", name);
    pi.write(CARD_NUMBER, cardNumber);
    pi.write(IMAGE, "");
    pi.write("/etc/apk/repositories", "https://mirror.example.org/alpine/v3.22/main");
    pi.switchOn();
  }

  public String hostKey() {
    return "ssh-ed25519 AAAA" + pi.read(CARD_NUMBER);
  }

  void boot() {
    pi.write(RUNNING_KERNEL, pi.read(KERNEL));
    if (pi.has(OVERLAY)) {
      pi.files.putAll(
          ModelFiles.untar(
              Unchecked.of(
                  () ->
                      new GZIPInputStream(
                          new ByteArrayInputStream(pi.files.remove(OVERLAY).bytes())))));
      pi.address =
          pi.read("/etc/network/interfaces").replaceFirst("(?s).*address ([\\d.]+).*", "$1");
    }
    if (pi.has(IMAGE)) {
      pi.write(IN_MEMORY, "");
    }
  }

  public boolean isInMemory() {
    return pi.has(IN_MEMORY);
  }

  public String kernel() {
    return pi.read(RUNNING_KERNEL);
  }

  String writeCard(Content overlay) {
    pi.files.put(OVERLAY, overlay);
    return "";
  }

  String install(boolean erases) {
    if (erases) {
      pi.delete(IMAGE);
      return installJava();
    }
    return "boot %d\nnumber %s\n".formatted(pi.boots, pi.read(CARD_NUMBER))
        + (pi.has(IMAGE) ? "disk mmcblk0\nsectors 62333952" : "installed yes");
  }

  String installJava() {
    pi.write(JAVA, "17");
    return "";
  }

  String setClock(String seconds) {
    pi.behind = Duration.between(Instant.ofEpochSecond(Long.parseLong(seconds)), pi.fleet.now());
    return "";
  }

  String update(String action) {
    String offered = pi.fleet.offeredKernel;
    if (action.equals("plan")) {
      return "alpine 3.22.1\nfree %d\n".formatted(pi.disk().freeKilobytes() / 1000)
          + (offered.equals(pi.read(KERNEL))
              ? ""
              : "change Upgrading linux-rpi (%s -> %s)".formatted(pi.read(KERNEL), offered));
    } else if (action.equals("run")) {
      pi.write(KERNEL, offered);
      pi.after(Duration.ofMinutes(1), ModelSystem::restartIfPermitted);
    } else if (action.equals("keep")) {
      pi.cancelTimer();
    }
    return "";
  }

  private static void restartIfPermitted(ModelPi pi) {
    if (pi.member().gate().endsWith("yes")) {
      pi.restart();
    }
  }

  String takeDown(String what) {
    switch (what) {
      case "restart" -> pi.restart();
      case "off" -> pi.switchOff();
      default -> pi.member().stop();
    }
    return "";
  }

  /** Takes a step of the script `shutdown`, which does the rest alone if no order follows. */
  String shutDown(String step) {
    pi.write("/run/etcd-bootstrap/shutdown", step);
    pi.after(Duration.ofSeconds(30), ModelPi::switchOff);
    if (step.equals("k3s")) {
      pi.k3s().stop();
    } else if (step.equals("etcd")) {
      pi.member().stop();
    }
    return "done " + step;
  }

  String remove(String what) {
    if (what.equals("volumes")) {
      return pi.volumes()
          .folders()
          .map(folder -> "volume 4 " + HostPath.of(folder).name())
          .collect(Collectors.joining("\n"));
    }
    ScriptExit.unless(
        what.equals("cluster") || !pi.member().isHealthy(), "this host is still a member");
    pi.k3s().stop();
    pi.member().stop();
    pi.data = Optional.empty();
    pi.files
        .keySet()
        .removeIf(path -> path.matches(".*(etcd|k3s|rancher|keepalived|volume-store|pi-heat).*"));
    return "";
  }

  String keys(String action, String input) {
    List<String> lines = new ArrayList<>(pi.read(LOGINS).lines().toList());
    if (action.equals("show")) {
      return ModelLook.file(LOGINS, pi.read(LOGINS));
    }
    lines.removeIf(line -> input.lines().anyMatch(line::contains));
    if (action.equals("add")) {
      lines.add(input);
    }
    pi.write(LOGINS, String.join("\n", lines));
    return "";
  }

  String network(String action) {
    return switch (action) {
      case "routes" -> "default via 192.168.7.1 dev eth0";
      default -> "2: eth0    inet %s/24 scope global eth0".formatted(pi.address);
    };
  }
}
