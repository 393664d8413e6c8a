package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.AlpineOnLaptop;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.ResticOnLaptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.WritingPod;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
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
class SettingsHostsTest {
  private static final int PI = 3;

  /** Gives a card Alpine's apk and boot files. The mirror lacks the packages that `up` adds. */
  private static final String SYSTEM =
      """
      /opt/ssh/apk/install
      apk del k3s tool
      sed -i '1a case $* in *curl* | *restic* | *rest-server* | *jq*) exec /opt/ssh/k3s/apk "$@" ;; esac' /sbin/apk
      echo root=UUID=$RANDOM modules=ext4 quiet >/boot/cmdline.txt
      echo '# Your own settings' >/boot/usercfg.txt
      """;

  /** The stick that all hosts share stands for a NAS. */
  private static final String SHARE =
      "mkdir -p /media/usb/nas /mnt/nas; echo '/media/usb/nas /mnt/nas none bind 0 0' >>/etc/fstab; mount /mnt/nas";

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
      sleep 2
      """;

  /** Prints a line for each setting on a card. */
  private static final String SETTINGS =
      """
      cd /
      find boot/usercfg.txt etc/rancher/k3s/*.yaml etc/msmtprc etc/localtime opt/fan usr/local/share/ca-certificates \
        var/lib/rancher/k3s/server/manifests ! -name k3s.yaml | while read -r path; do
        echo "$(stat -c '%a %U %n' "$path") $(cat "$path" 2>/dev/null | tr -d '"' | md5sum)"
      done
      tr ' ' '\\n' </proc/cmdline | grep -v ^root=
      cat etc/fstab etc/apk/world etc/apk/repositories
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(SettingsHostsTest.class, PI);
  private String installRestic;
  private WritingPod photos;

  private String on(int host, String lines) {
    return laptop.hosts.shell(host, "set -e; " + lines).expect(0).out();
  }

  @BeforeAll
  void aPiWithSettings() throws IOException {
    K3sOnLaptop.into(laptop.shared("k3s"), SettingsHostsTest.class);
    AlpineOnLaptop.of(laptop, SettingsHostsTest.class);
    installRestic = ResticOnLaptop.into(laptop);
    laptop.seedWithRelease(PI);
    Files.writeString(laptop.seed("volume-store"), "/mnt/nas/pis\n");
    Files.writeString(laptop.seed("pi-files"), "/opt/fan\n/etc/ssh\n");
    IntStream.rangeClosed(1, PI).forEach(host -> on(host, installRestic + SYSTEM + SHARE));
    laptop.up("--k3s --yes --volume-copies elsewhere").expect(0);
    photos = new WritingPod(laptop, PI, "photos");
    on(PI, OWNERS_PART + "mkdir -p %1$s; echo tree >%1$s/1.jpg".formatted(photos.folder));
    photos.copy();
    laptop.run("host reboot x-k3s-m-3 --yes").expect(0);
  }

  private void insertNewCard() {
    laptop.newCards(PI);
    on(PI, installRestic + SYSTEM);
  }

  @Test
  @Order(1)
  void theNewCardIsLikeTheOldOne() {
    assertThat(laptop.up("--plan").expect(0).out())
        .contains("pi-files: /etc/ssh " + Phrases.IS_NOT_KEPT);
    DiskSnapshot copies = DiskSnapshot.of(laptop.seed("pi-settings"));
    laptop.up().expect(0);
    assertThat(DiskSnapshot.of(laptop.seed("pi-settings")).changesSince(copies)).isEmpty();
    List<String> old = on(PI, SETTINGS).lines().toList();
    insertNewCard();
    assertThat(laptop.up("--plan").expect(3).out())
        .containsPattern("7.13: " + Phrases.BRING_BACK_YOUR_SETTINGS_OF + " .*/etc/msmtprc");

    Result back = laptop.up().expect(0);

    System.out.println(back.out());
    assertThat(back.out())
        .containsSubsequence(
            Phrases.YOUR_SETTINGS_OF + " ",
            "/boot/usercfg.txt",
            Phrases.RESTARTING_WITH_YOUR_BOOT_FILES,
            "home/photos " + Phrases.IS_RESTORED,
            Phrases.IS_UP + " (",
            "Done:")
        .doesNotContain("Lost:");
    assertThat(on(PI, "cat %s/1.jpg".formatted(photos.folder))).isEqualTo("tree\n");
    assertThat(on(PI, SETTINGS).replace("bind,nofail", "bind").lines())
        .containsExactlyInAnyOrderElementsOf(old);
    assertThat(laptop.seed("pi-settings/x-k3s-m-3/old-card/files/etc/msmtprc")).exists();
    assertThat(
            laptop.hosts.shell(1, "grep -rl 'password secret' /etc /var/lib/etcd-bootstrap").out())
        .isEmpty();
  }

  @Test
  @Order(2)
  void withTheShareAwayOnlyTheVolumesWait() {
    on(1, "mv /media/usb/nas /media/usb/away");
    insertNewCard();

    Result waiting = laptop.up().expect(1);

    assertThat(waiting.out())
        .contains(
            "/mnt/nas " + Phrases.IS_NOT_MOUNTED, Phrases.K3S_WAS_NOT_STARTED, "3 of 3 members");
    on(1, "mv /media/usb/away /media/usb/nas");
    on(PI, "mount /mnt/nas");
    laptop.up().expect(0);
    assertThat(on(PI, "cat %s/1.jpg".formatted(photos.folder))).isEqualTo("tree\n");
  }

  @Test
  @Order(3)
  void aNewerAlpineKeepsItsRepositoriesAndNamesAMissingPackage() {
    on(
        PI,
        "echo gone >>/etc/apk/world; sed -i s/^tool$/tool=1-r0/ /etc/apk/world; sed -i 's/^token: .*/token: old/' /etc/rancher/k3s/config.yaml");
    laptop.run("host replace-card x-k3s-m-3 --yes").expect(0);
    insertNewCard();
    on(PI, "sed -i s/v3.19/v3.20/ /etc/apk/repositories; apk upgrade -U");

    Result back = laptop.up().expect(0);

    assertThat(back.out()).containsSubsequence("Lost:", "on x-k3s-m-3, the package gone: ");
    assertThat(on(PI, "cat /etc/apk/repositories")).doesNotContain("v3.19");
    assertThat(on(PI, "cat /usr/share/tool/version")).isEqualTo("4\n");
    assertThat(on(PI, "cat /etc/rancher/k3s/config.yaml"))
        .contains(Laptop.text(laptop.seed("k3s-token")).strip());
  }
}
