package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.AlpineOnLaptop;
import io.github.etcdbootstrap.hosts.support.BasePackage;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.ResticOnLaptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.WritingPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** A new card gets back what the owner had set on the old one, with Alpine's own apk. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1)
@Tag("up")
@Covers({"owner/up/settings/", "sh/ssh/*pack-settings"})
class SettingsHostsTest {
  private static final int PI = 3;

  /** Gives a card Alpine's apk and boot files. The mirror lacks the packages that `up` adds. */
  private static final String SYSTEM =
      """
      /opt/ssh/apk/install
      # Alpine's localmount does this at each boot, and that of a test host does not.
      sed -i '1a mount -a' /etc/local.d/test.start
      apk del k3s tool
      sed -i '1a case $* in *curl* | *restic* | *rest-server* | *jq*) exec /opt/ssh/k3s/apk "$@" ;; esac' /sbin/apk
      echo root=UUID=$RANDOM modules=ext4 quiet >/boot/cmdline.txt
      echo '# Your own settings' >/boot/usercfg.txt
      """;

  /** The stick that all hosts share stands for a NAS. */
  private static final String SHARE =
      "mkdir -p /media/usb/nas /mnt/nas; echo '/media/usb/nas /mnt/nas none bind 0 0' >>/etc/fstab; mount /mnt/nas";

  private static final String K3S_ON_SSD =
      """
      mkdir /media/usb/ssd /mnt/ssd; echo '/media/usb/ssd /mnt/ssd none bind 0 0' >>/etc/fstab; mount /mnt/ssd
      rc-service k3s stop; mv /var/lib/rancher /mnt/ssd; ln -s /mnt/ssd/rancher /var/lib/rancher; rc-service k3s start
      """;

  private static final String OWNERS_PART =
      """
      echo dtoverlay=gpio-fan >/boot/usercfg.txt
      sed -i '1s/$/ usb-storage.quirks=152d:0578:u/' /boot/cmdline.txt
      echo '@next http://127.0.0.1:8080/v3.20/main' >>/etc/apk/repositories
      apk add tool

      mkdir -p /etc/rancher/k3s /usr/local/share/ca-certificates /var/lib/rancher/k3s/server/manifests /opt/fan
      cd /etc/rancher/k3s
      echo 'mirrors: {}' >registries.yaml
      printf 'node-label: shelf=top\\ntoken: %s\\n' $(cat /etc/etcd-bootstrap/seed/k3s-token) >config.yaml
      echo 'kind: Namespace' >/var/lib/rancher/k3s/server/manifests/home.yaml
      cp /etc/etcd/ca.pem /usr/local/share/ca-certificates/home.crt
      (umask 077; echo 'password secret' >/etc/msmtprc)
      echo CET >/etc/localtime
      echo true >'/opt/fan/turn on'; chmod 750 /opt/fan /opt/fan/*
      sed -i '1s/$/ console=serial0,115200 cgroup_enable=cpuset/' /boot/cmdline.txt

      echo 'kind: Policy' >/var/lib/rancher/k3s/server/audit.yaml
      printf 'kube-apiserver-arg:\\n  - audit-policy-file=/var/lib/rancher/k3s/server/audit.yaml\\n' >>config.yaml
      service() { printf '#!/sbin/openrc-run\\n%s\\n' "$2" >/etc/init.d/$1; chmod 755 /etc/init.d/$1; rc-update add $1; }
      mkdir /opt/fan/v2 /opt/fan/empty; ln -s v2 /opt/fan/current
      printf '#!/bin/sh\\nexec sleep 3600\\n' >/opt/fan/v2/run; chmod 755 /opt/fan/v2/run
      service fan 'supervisor=supervise-daemon command=/opt/fan/current/run'
      service guard 'depend() { provide firewall; }; start() { true; }'
      printf '#!/bin/sh\\nmount --make-rshared /\\n' >/etc/local.d/shared.start; chmod 755 /etc/local.d/shared.start
      echo '# mine' | tee -a /etc/init.d/syslog /etc/protocols /etc/exports /usr/share/tool/version
      mkdir -p /srv/private/app /opt/unlisted; chmod 700 /srv/private; echo secret >/srv/private/app/key
      mkdir /srv/data /opt/data; echo '/srv/data /opt/data none bind 0 0' >>/etc/fstab; mount /opt/data
      echo '192.0.2.9 nas' >>/etc/hosts
      mkdir -p /opt/fan/server/db; touch /opt/fan/server/db/schema.sql /usr/local/bin/k3s-prune.sh
      chmod 600 /etc/fstab; adduser -D pi; rm /etc/rpc
      """;

  /** Prints each path on a card that could be the owner's, with its mode and content. */
  private static final String ALL_PATHS =
      """
      find /boot /etc /home /opt /root /srv /usr/local /usr/share /var/lib -xdev | while read -r path; do
        [ ! -L "$path" ] || echo "$path\t$(readlink "$path")"
        [ -L "$path" ] || echo "$path" >&3
      done 3>/tmp/paths
      tr '\\n' '\\0' </tmp/paths | xargs -0 stat -c '%n\t%a %U'
      tr '\\n' '\\0' </tmp/paths | xargs -0 md5sum 2>/dev/null | sed -E 's/(\\w+)  (.*)/\\2\t\\1/'
      """;

  /**
   * Files that etcd, K3s, this program and the test's ssh server write, and lists that are compared
   * by line.
   */
  private static final String NOT_THE_OWNERS =
      "/(etc|var/lib|usr/local/lib)/(etcd|volume-store|rancher/node|kubelet).*|/etc/ssh/host_key.*|/etc/(fstab|apk/repositories)"
          + "|/boot/cmdline.txt|/etc/rancher/k3s/(k3s|config).yaml|/etc/(passwd|shadow|group)-?"
          + "|/var/lib/rancher/k3s/(begun|agent|data|storage|server/(tls|cred|db|token|node-token)).*";

  /** Prints a line for each setting on a card. */
  private static final String SETTINGS =
      """
      cd /
      find boot/usercfg.txt etc/rancher/k3s/*.yaml etc/msmtprc etc/localtime opt/fan usr/local/share/ca-certificates \
        var/lib/rancher/k3s/server/manifests ! -name k3s.yaml | while read -r path; do
        echo "$(stat -c '%a %U %n' "$path") $(cat "$path" 2>/dev/null | tr -d '"' | md5sum)"
      done
      tr ' ' '\\n' </proc/cmdline | grep -v ^root=
      cat etc/hosts etc/fstab etc/apk/world etc/apk/repositories
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(SettingsHostsTest.class, PI);
  private String installRestic;
  private WritingPod photos;
  private String notKept;

  private String on(int host, String lines) {
    return laptop.hosts.shell(host, "set -e; " + lines).expect(0).out();
  }

  /** Alpine's base package is made of a bare card, so no saved cluster fits. */
  @BeforeAll
  void aPiWithSettings() throws IOException {
    K3sOnLaptop.into(laptop.shared("k3s"), SettingsHostsTest.class);
    AlpineOnLaptop.of(laptop, SettingsHostsTest.class);
    installRestic = ResticOnLaptop.into(laptop);
    laptop.seedWithRelease(PI);
    Files.writeString(laptop.seed("volume-store"), "/mnt/nas/pis\n");
    Files.writeString(
        laptop.seed("pi-files"), "/opt/fan\n/etc/ssh\n/srv/private/app  # keys\n/etc/export\n");
    IntStream.rangeClosed(1, PI).forEach(host -> on(host, installRestic + SYSTEM + SHARE));
    BasePackage.make(laptop, PI);
    on(PI, BasePackage.REGISTER);
    System.out.println(laptop.up("--k3s --yes --volume-copies elsewhere").expect(0).out());
    photos = new WritingPod(laptop, PI, "photos");
    on(PI, OWNERS_PART + "mkdir -p %1$s; echo tree >%1$s/1.jpg".formatted(photos.folder));
    photos.copy();
    String atFetch = laptop.run("host reboot x-k3s-m-3 --yes").expect(0).out();
    System.out.println(atFetch);
    Path list = laptop.seed("pi-settings/x-k3s-m-3/current/not-kept");
    assertThat(atFetch).containsSubsequence("would lack", "/etc/exports", "list is in " + list);
    notKept = Laptop.text(list);
  }

  private void insertNewCard() {
    laptop.newCards(PI);
    on(PI, installRestic + SYSTEM + BasePackage.REGISTER);
  }

  @Test
  @Order(1)
  void theNewCardIsLikeTheOldOne() throws IOException {
    assertThat(laptop.up("--plan").expect(0).out())
        .contains(
            "pi-files: /etc/ssh " + Phrases.IS_NOT_KEPT,
            "pi-files: /etc/export " + Phrases.IS_NOT_KEPT);
    DiskSnapshot copies = DiskSnapshot.of(laptop.seed("pi-settings"));
    Path calls = logCallsForSettings();
    assertThat(laptop.up().expect(0).out()).doesNotContain("/etc/exports");
    assertThat(Laptop.text(calls)).hasLineCount(PI);
    assertThat(DiskSnapshot.of(laptop.seed("pi-settings")).changesSince(copies)).isEmpty();
    List<String> old =
        on(PI, SETTINGS)
            .replaceAll("644( root etc/rancher/k3s/config.yaml)", "600$1")
            .lines()
            .toList();
    List<String> oldPaths = on(PI, ALL_PATHS).lines().toList();
    insertNewCard();
    assertThat(laptop.up("--plan").expect(3).out())
        .containsPattern("x-k3s-m-3: " + Phrases.BRING_BACK_YOUR_SETTINGS_OF + " .*/etc/msmtprc");

    Result back = laptop.up().expect(0);

    System.out.println(back.out());
    assertThat(back.out())
        .containsSubsequence(
            Phrases.YOUR_SETTINGS_OF + " ",
            Phrases.RESTARTING_WITH_YOUR_BOOT_FILES,
            "/boot/usercfg.txt",
            "home/photos " + Phrases.IS_RESTORED,
            Phrases.IS_UP + " (",
            "Done:",
            "Lost:",
            "guard")
        .doesNotContain(Phrases.IS_NOT_MOUNTED);
    assertEachDifferenceWasNamed(oldPaths);
    assertThat(on(PI, "rc-service fan status; stat -c %a /etc/fstab")).endsWith("started\n600\n");
    assertThat(on(PI, "cat %s/1.jpg".formatted(photos.folder))).isEqualTo("tree\n");
    assertThat(on(PI, SETTINGS).replace("bind,nofail", "bind").lines())
        .containsExactlyInAnyOrderElementsOf(old);
    assertThat(laptop.seed("pi-settings/x-k3s-m-3/old-card/files/etc/msmtprc")).exists();
    assertThat(
            laptop.hosts.shell(1, "grep -rl 'password secret' /etc /var/lib/etcd-bootstrap").out())
        .isEmpty();
  }

  /** Returns a file that gets a line whenever the laptop's ssh runs a script for the settings. */
  private Path logCallsForSettings() throws IOException {
    Path ssh = laptop.shared("bin").resolve("ssh");
    Path log = ssh.resolveSibling("calls");
    List<String> lines = new ArrayList<>(Files.readAllLines(ssh));
    lines.add(1, "case $* in *SETTINGS_ROOT*) echo call >>%s ;; esac".formatted(log));
    Files.write(ssh, lines);
    return log;
  }

  private void assertEachDifferenceWasNamed(List<String> old) {
    List<String> now = on(PI, ALL_PATHS).lines().toList();
    Map<String, Optional<String>> lines = new TreeMap<>();
    Stream.concat(old.stream(), now.stream())
        .filter(line -> !old.contains(line) || !now.contains(line))
        .map(line -> line.split("\t")[0])
        .forEach(path -> lines.put(path, lineThatNames(path)));
    lines.forEach((path, line) -> System.out.println(path + "  <-  " + line.orElse("-")));
    assertThat(lines.keySet())
        .contains("/etc/exports", "/etc/protocols", "/usr/share/tool/version", "/etc/rpc")
        .doesNotContain("/etc/init.d/syslog", "/etc/local.d/shared.start", "/srv/private")
        .filteredOn(path -> lines.get(path).isEmpty() && !path.matches(NOT_THE_OWNERS))
        .isEmpty();
  }

  /** Returns the line in `not-kept` that names a path, a folder above it, or its service. */
  private Optional<String> lineThatNames(String path) {
    String name = path.replaceFirst("/etc/runlevels/default/", "the service ") + "/";
    return notKept
        .lines()
        .map(String::strip)
        .filter(line -> line.contains(": ") && name.startsWith(line.split(": ")[0] + "/"))
        .findFirst();
  }

  @Test
  @Order(2)
  @Tag("variants")
  void withTheShareAwayOnlyTheVolumesWait() {
    on(1, "mv /media/usb/nas /media/usb/away");
    insertNewCard();

    Result waiting = laptop.up().expect(1);

    assertThat(waiting.out())
        .contains(
            "/mnt/nas " + Phrases.IS_NOT_MOUNTED, Phrases.K3S_WAS_NOT_STARTED, "3 of 3 members");
    on(1, "mv /media/usb/away /media/usb/nas");
    System.out.println(waiting.out() + laptop.up().expect(0).out());
    assertThat(on(PI, "cat %s/1.jpg".formatted(photos.folder))).isEqualTo("tree\n");
  }

  @Test
  @Order(3)
  @Tag("variants")
  void aNewerAlpineKeepsItsRepositoriesAndNamesAMissingPackage() {
    on(PI, K3S_ON_SSD);
    on(
        PI,
        "echo gone >>/etc/apk/world; sed -i s/^tool$/tool=1-r0/ /etc/apk/world; sed -i 's/^token: .*/token: old/' /etc/rancher/k3s/config.yaml");
    laptop.run("host replace-card x-k3s-m-3 --yes").expect(0);
    insertNewCard();
    on(PI, "sed -i s/v3.19/v3.20/ /etc/apk/repositories; apk upgrade -U");

    Result back = laptop.up().expect(0);

    System.out.println(back.out());
    assertThat(back.out()).containsSubsequence("Lost:", "on x-k3s-m-3, the package gone: ");
    assertThat(on(PI, "readlink /var/lib/rancher")).isEqualTo("/mnt/ssd/rancher\n");
    assertThat(on(PI, "cat /etc/apk/repositories")).doesNotContain("v3.19");
    assertThat(on(PI, "cat /usr/share/tool/version")).isEqualTo("4\n");
    assertThat(on(PI, "cat /etc/rancher/k3s/config.yaml"))
        .contains(Laptop.text(laptop.seed("k3s-token")).strip());
  }
}
