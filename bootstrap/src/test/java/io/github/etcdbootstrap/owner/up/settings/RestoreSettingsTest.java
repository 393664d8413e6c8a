package io.github.etcdbootstrap.owner.up.settings;

import static io.github.etcdbootstrap.owner.up.settings.OwnersRuns.back;
import static io.github.etcdbootstrap.owner.up.settings.OwnersRuns.lacking;
import static io.github.etcdbootstrap.owner.up.settings.OwnersRuns.section;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.seed.SettingsFolder;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that settings come back whole, keep their secrets, and lock nobody out. */
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class RestoreSettingsTest extends OnFolderPi {
  private static final String AUDIT =
      """
      mkdir -p etc/rancher/k3s var/lib/rancher/k3s/server
      echo 'kind: Policy' >var/lib/rancher/k3s/server/audit.yaml
      printf '%s\\n' kube-apiserver-arg: '  - audit-policy-file=/var/lib/rancher/k3s/server/audit.yaml' \
        '  - audit-log-path=/var/log/k3s-audit.log' >etc/rancher/k3s/config.yaml
      """;

  @Test
  void theSettingsOfK3sComeWithTheFilesThatTheyName() throws IOException {
    pi.shell(AUDIT);
    assertThat(owner.up()).doesNotContain("warning");

    assertThat(back(owner.upWithNewCard()))
        .isEqualTo("  /var/lib/rancher/k3s/server/audit.yaml\n  /etc/rancher/k3s/config.yaml\n");
  }

  @Test
  void withoutSuchAFileTheyStayAway() throws IOException {
    pi.shell(AUDIT + "head -c 1100000 /dev/zero >var/lib/rancher/k3s/server/audit.yaml");
    assertThat(lacking(owner.up()))
        .contains("config.yaml: it needs /var/lib/rancher/k3s/server/audit.yaml");

    assertThat(owner.upWithNewCard()).containsSubsequence("Lost:", "config.yaml: it needs");
    assertThat(pi.path("etc/rancher/k3s/config.yaml")).doesNotExist();
  }

  @Test
  void aServiceStartsAfterItsPackageItsDiskAndItsFiles() throws IOException {
    pi.shell(
        SSD
            + """
            mkdir -p ../mirror/web/etc/init.d ../mirror/web/etc/sites opt/fan/v2 opt/fan/empty mnt/ssd/web
            echo '#!/sbin/openrc-run' >../mirror/web/etc/init.d/web; echo new >../mirror/web/etc/sites/main
            echo 'echo generated >etc/sites/id' >../mirror/web/.script
            apk add web; ln -s /etc/init.d/web etc/runlevels/default
            echo 'root /mnt/ssd/web' >etc/sites/main; echo mine >etc/sites/id
            ln -s v2 opt/fan/current; echo true >opt/fan/v2/run; chmod 750 opt/fan/v2/run
            echo 'mount --make-rshared /' >etc/local.d/shared.start; ln -s /etc/init.d/local etc/runlevels/default
            echo vm.swappiness=1 >etc/sysctl.d/mine.conf
            echo 'grep mine etc/sites/id && test -d mnt/ssd/web' >../start-web
            echo 'test -x opt/fan/current/run' >../start-fan
            echo 'echo no sensor; false' >../start-broken
            """);
    service("fan", "command=/opt/fan/current/run\ndirectory=/opt/fan");
    service("broken", "");
    assertThat(owner.up()).doesNotContain("warning");
    pi.shell(PLUG_IN_SSD);

    String said = owner.upWithNewCard();

    assertThat(back(said))
        .contains(
            "the package web", "/etc/local.d/shared.start", "/opt/fan/empty", "the service web")
        .doesNotContain("the service broken");
    assertThat(said)
        .contains(
            "the service broken: it does not start: no sensor",
            "uses /etc/sysctl.d/mine.conf after a restart");
    assertThat(servicesThatAreOn()).isEqualTo("fan\nlocal\nweb");
    assertThat(pi.shell("grep -c 'web start' ../calls")).isEqualTo("1");
    assertThat(owner.up()).containsSubsequence("Lost:", "the service broken");
    assertThat(owner.up()).isEmpty();
  }

  @Test
  void aServiceWithoutItsProgramIsNamed() throws IOException {
    pi.shell("echo true >usr/bin/fan");
    service("fan", "command=/usr/bin/fan");

    assertThat(lacking(owner.up())).contains("the service fan: it needs /usr/bin/fan");
    owner.upWithNewCard();
    assertThat(servicesThatAreOn()).isEmpty();
  }

  @Test
  void nothingForTheNetworkIsTurnedOn() throws IOException {
    service("early", "depend() { before net; }");
    service("indirect", "start() { shut-ports; }");
    service("app", "depend() { need early; }");
    service("nftables", "");
    pi.shell(
        """
        echo 'nft add table inet own' >usr/local/bin/shut-ports
        echo 'ip link set eth0 mtu 9000' >etc/local.d/mtu.start; ln -s /etc/init.d/local etc/runlevels/default
        echo /usr/local/bin/shut-ports >etc/periodic/ports
        """);
    owner.list("/etc/periodic");
    List<String> names =
        Stream.of("early", "indirect", "app", "nftables", "local", "mtu.start", "periodic/ports")
            .map(name -> name + ": " + ServiceRules.LOCKS_OUT)
            .toList();

    assertThat(lacking(owner.up())).contains(names);
    assertThat(section(owner.upWithNewCard(), "Lost:")).contains(names);
    assertThat(servicesThatAreOn()).isEmpty();
    assertThat(pi.shell("find etc/local.d etc/periodic -type f; grep start ../calls || true"))
        .isEmpty();
  }

  @Test
  void aLinkOfAnotherUserIsNotFollowed() throws IOException {
    Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
    pi.shell("mkdir -p srv/app/conf; echo mine >srv/app/conf/file; chown -R 65534 srv/app");
    owner.list("/srv/app/conf/file");
    owner.up();
    pi.insertNewCard();
    pi.shell("mkdir srv/app root/private; ln -s ../../root/private srv/app/conf");
    pi.shell("chown -h 65534 srv/app srv/app/conf");

    assertThat(owner.up()).contains("srv/app/conf is not root's own");

    assertThat(pi.shell("ls -A root/private; stat -c %u root/private")).isEqualTo("0");
  }

  @Test
  void secretsStayWithRoot() throws IOException {
    pi.shell(
        """
        mkdir -p etc/rancher/k3s srv/private/app mnt/closed/nas ../disks/nas; chmod 700 srv/private opt mnt/closed
        echo 'token-file: /root/token' >etc/rancher/k3s/config.yaml
        echo '//nas/x /mnt/closed/nas cifs password=hunter2,credentials=/etc/smb 0 0' >>etc/fstab; chmod 600 etc/fstab
        echo 'https://me:hunter2@example.org/own' >etc/apk/repositories; chmod 640 etc/apk/repositories
        echo secret | tee srv/private/app/key opt/key etc/smb
        """);
    owner.list("/srv/private/app/key", "/opt/key");
    owner.up();

    assertThat(owner.upWithNewCard()).doesNotContain("hunter2");

    assertThat(pi.path("etc/rancher/k3s/config.yaml")).hasContent("token: \"current-token\"");
    assertThat(
            mode("etc/rancher/k3s/config.yaml etc/fstab etc/apk/repositories srv/private opt mnt/closed etc/smb")
                .lines())
        .containsExactly("600", "600", "600", "700", "700", "700", "644");
  }

  @Test
  void onlyWhatTheOwnerWroteOnTheNewCardWins() throws IOException {
    pi.shell(
        """
        mkdir -p etc/chrony usr/share/zoneinfo ../disks/usb; ln -s /usr/share/data etc/localtime
        echo old | tee etc/motd etc/protocols etc/msmtprc etc/chrony/chrony.conf
        printf '%s\\n' 'LABEL=own /media/usb ext4 rw 0 0' 'nas:/old /mnt/nas nfs rw 0 0' >>etc/fstab
        """);
    owner.list("/etc/motd", "/etc/protocols", "/etc/chrony");
    owner.up();
    pi.insertNewCard();
    pi.shell(
        """
        mkdir etc/chrony; ln -s /etc/zoneinfo/UTC etc/localtime
        echo new | tee etc/protocols etc/msmtprc; echo 'nas:/new /mnt/nas nfs rw 0 0' >>etc/fstab
        """);
    Files.write(pi.path("etc/chrony/chrony.conf"), ChronySettings.OF_NEW_CARD.content().bytes());

    String said = owner.up();

    assertThat(back(said)).contains("/etc/motd", "chrony.conf", "/etc/localtime", "/media/usb in");
    assertThat(section(said, "has its own"))
        .contains("/etc/protocols", "/etc/msmtprc", "/mnt/nas in");
    assertThat(pi.shell("cat etc/motd etc/chrony/* etc/protocols etc/msmtprc"))
        .isEqualTo("old\nold\nnew\nnew");
    assertThat(pi.path("etc/fstab"))
        .content()
        .contains("LABEL=own", "nas:/new")
        .doesNotContain("usbdisk", "nas:/old");
  }

  @Test
  void linesOfEtcHostsComeBackUnlessTheyNameAPi() throws IOException {
    Files.writeString(
        pi.path("etc/hosts"),
        """
        127.0.0.1 x-k3s-m-1.home x-k3s-m-1 localhost app
        ff02::1 ipv6-allnodes
        # etcd-bootstrap begin (manage-hosts in cluster.yml)
        10.0.0.2 former
        # etcd-bootstrap end
        10.0.0.9 nas registry.home # cellar
        10.0.0.8 printer
        10.0.0.7 worker
        """);
    assertThat(owner.up()).doesNotContain("warning");
    Files.writeString(folder.resolve("seed/" + AgentList.FILE), "worker: root@10.0.0.6\n");
    pi.insertNewCard();
    pi.shell("echo 10.0.0.5 printer >etc/hosts");

    // The agent is off.
    String said = owner.fleet.type("up").expect(ExitCode.FAILED).out();
    assertThat(section(said, "Lost:")).contains("worker in /etc/hosts").hasLineCount(1);
    assertThat(pi.path("etc/hosts"))
        .hasContent("10.0.0.5 printer\n127.0.0.1 app\n10.0.0.9 nas registry.home # cellar");
  }

  @Test
  void whatTheOwnerHasRemovedIsNamed() throws IOException {
    pi.shell("mkdir ../mirror/doc ../mirror/own ../mirror/early; apk add doc; apk add own");
    owner.up();
    pi.shell("apk del doc; apk del own; rm etc/runlevels/boot/sysctl");
    assertThat(lacking(owner.up())).contains("the package doc: you", "the service sysctl: you");
    pi.insertNewCard();
    pi.shell("apk add doc; apk add early");

    String said = owner.up();

    assertThat(section(said, "Lost:"))
        .contains("the package doc", "the service sysctl")
        .hasLineCount(2);
    assertThat(section(said, "has its own")).isEqualTo("  the package early\n");
  }

  @Test
  void aLinkOnTheNewCardLeadsToNoLogin() throws IOException {
    pi.shell("mkdir opt/own; echo old >opt/own/sshd_config");
    owner.list("/opt/own");
    owner.up();
    pi.insertNewCard();
    pi.shell("ln -s /etc/ssh opt/own");

    assertThat(owner.up()).contains("/opt/own/sshd_config: a link leads to what is never restored");
    assertThat(pi.path("etc/ssh/sshd_config")).doesNotExist();
  }

  @Test
  void aDiskIsFoundUnderAnotherDeviceName() throws IOException {
    pi.shell(
        """
        printf '%s\\n' '/dev/sda1 /mnt/ssd ext4 rw 0 0' '/dev/sda2 /mnt/other ext4 rw 0 0' >>etc/fstab
        mkdir mnt/ssd ../disks/ssd; echo '/dev/sda1 /mnt/ssd ext4 rw 0 0' >>proc/mounts
        """);
    owner.up();
    pi.insertNewCard();
    pi.shell("sed -i s/mmcblk0p2/sda2/ proc/mounts");

    assertThat(owner.up())
        .contains("/mnt/other in /etc/fstab: /dev/sda2 is now on the system's disk");
    assertThat(pi.path("etc/fstab"))
        .content()
        .contains("UUID=1234-abcd /mnt/ssd")
        .doesNotContain("sda");
  }

  @Test
  void nothingComesBackThatNamesAPartitionOfTheOldCard() throws IOException {
    pi.shell(
        """
        echo 'UUID=0123-4567-89 /data ext4 defaults 0 0' >>etc/fstab; echo '/dev/mmcblk0p3 /data ext4 rw 0 0' >>proc/mounts
        echo disk 0123-4567-89 >etc/msmtprc
        """);

    assertThat(lacking(owner.up()))
        .contains("/etc/msmtprc: it names a partition", "/data in /etc/fstab");
    assertThat(back(owner.upWithNewCard())).isEmpty();
  }

  @Test
  void usercfgFromTheInstallationHasBeenBootedWith() throws IOException {
    pi.shell(
        "mkdir -p etc/etcd-bootstrap; echo fan=1 | tee etc/etcd-bootstrap/first-usercfg.txt >boot/usercfg.txt");
    assertThat(owner.up()).doesNotContain("not seen to boot");

    pi.shell("echo arm_freq=9999 >boot/usercfg.txt");
    assertThat(owner.up()).contains("not seen to boot");
    owner.upWithNewCard();
    assertThat(pi.path("boot/usercfg.txt")).hasContent("fan=1");
  }

  @Test
  void usercfgComesBackOnlyAsThePiHasBootedWithIt() throws IOException {
    pi.shell("echo fan=1 >boot/usercfg.txt; touch -d @1000 boot/usercfg.txt");
    assertThat(lacking(owner.up()))
        .contains("not seen to boot with it. It has: fan=1", "host reboot");
    pi.reboot();
    owner.up();
    pi.shell(
        "echo arm_freq=9999 >boot/usercfg.txt; touch -d @1000 boot/usercfg.txt; sed -i '1s/$/ wild=1/' boot/cmdline.txt");
    owner.up();

    assertThat(owner.upWithNewCard())
        .contains("It has: arm_freq=9999", "wild=1 in /boot/cmdline.txt: the Pi");
    assertThat(pi.path("boot/usercfg.txt")).hasContent("fan=1");
    assertThat(pi.path("boot/cmdline.txt")).content().doesNotContain("wild");
    assertThat(owner.copy("current/usercfg.txt")).hasContent("fan=1");
  }

  @Test
  void bootFilesAreFoundBelowMediaAndUnderTheFirmwaresNames() throws IOException {
    pi.shell(
        """
        mkdir -p media/mmcblk0p1/boot; rm -r boot; ln -s media/mmcblk0p1/boot boot; cd media/mmcblk0p1
        echo '/dev/mmcblk0p1 /media/mmcblk0p1 vfat defaults 0 0' | tee -a ../../etc/fstab >>../../proc/mounts
        printf '\\357\\273\\277console=serial0,115200 root=/dev/mmcblk0p2 cgroup_enable=cpuset own="a b" quirks=old\\r\\nx\\n' >cmdline.txt
        head -n 1 cmdline.txt | tr -cd ' -~' | sed s/serial0/ttyS0/ >../../proc/cmdline
        echo dtoverlay=rpi-poe >usercfg.txt
        """);
    owner.up();
    pi.reboot();
    owner.up();
    pi.insertNewCard();
    pi.shell(
        "printf 'cgroup_enable=memory quirks=new\\r\\nnote\\n' >boot/cmdline.txt; echo quirks=new >proc/cmdline");

    assertThat(owner.up()).contains("after a restart").doesNotContain("warning");
    assertThat(pi.path("boot/usercfg.txt")).hasContent("dtoverlay=rpi-poe");
    assertThat(pi.path("boot/cmdline.txt"))
        .hasContent(
            "cgroup_enable=memory quirks=new console=serial0,115200 cgroup_enable=cpuset own=\"a b\"\nnote");
  }

  @Test
  void bootFilesAreOnlyShownForAnotherPi() throws IOException {
    pi.shell(
        "echo fan=1 >boot/usercfg.txt; sed -i '1s/$/ quirks=1/' boot/cmdline.txt proc/cmdline");
    owner.up();
    pi.reboot();
    owner.up();
    pi.mac = "dc:a6:32:00:00:02";

    assertThat(owner.upWithNewCard())
        .contains(
            "this is another Pi. It had: fan=1",
            "quirks=1 in /boot/cmdline.txt: this is another Pi");
    assertThat(pi.path("boot/usercfg.txt")).doesNotExist();
  }

  @Test
  void aPiThatHasItsCardIsNotChangedAlsoAfterItsRemoval() throws IOException {
    pi.shell("echo mail >etc/msmtprc");
    owner.up();
    pi.shell("rm -r etc/msmtprc etc/etcd-bootstrap");

    assertThat(owner.plan()).noneMatch(line -> line.contains("bring back"));
    assertThat(owner.up()).contains("its earlier settings are kept").doesNotContain("warning");
    assertThat(pi.path("etc/msmtprc")).doesNotExist();
  }

  @Test
  void aCopyIsFoundAfterAKillBetweenTwoRenames() throws IOException {
    pi.shell("echo mail >etc/msmtprc");
    owner.up();
    Files.move(owner.copy("current"), owner.copy("new"));

    assertThat(back(owner.upWithNewCard())).contains("/etc/msmtprc");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theCopyOfAStolenPiNeedsAnAnswer(boolean answer) throws IOException {
    pi.shell("echo my password >etc/msmtprc");
    owner.up();
    new SettingsFolder(owner.seed(), "x-k3s-m-1").markStolen();
    assertThat(SettingsCopy.stolenSecrets(owner.seed(), Optional.empty()))
        .containsExactly("/etc/msmtprc");

    owner.upWithNewCard();
    assertThat(pi.path("etc/msmtprc")).doesNotExist();
    assertThat(owner.up(answer ? "yes" : "no")).doesNotContain("warning");
    assertThat(Files.exists(pi.path("etc/msmtprc"))).isEqualTo(answer);
    assertThat(owner.up()).isEmpty();
  }

  /** The last version that wrote format 1 has written this copy. */
  @Test
  void aCopyInFormat1IsRestored() throws IOException {
    pi.shell(
        """
        mkdir -p ../seed/pi-settings/x-k3s-m-1 ../disks/nas ../mirror/tool ../mirror/guard/etc/init.d
        cp -r '%s' ../seed/pi-settings/x-k3s-m-1/current
        echo 'depend() { provide firewall; }' >../mirror/guard/etc/init.d/guard
        """
            .formatted(Path.of("src/test/resources/settings-format-1").toAbsolutePath()));

    String said = owner.up();

    assertThat(back(said))
        .contains(
            "/etc/msmtprc",
            "/opt/fan/run",
            "home.yaml",
            "the package tool",
            "/mnt/nas in",
            "the service fan");
    assertThat(section(said, "Lost:"))
        .contains(
            "/opt/fan/large",
            "/etc/init.d/hwdrivers",
            "the service guard: it could",
            "audit.yaml: it needs /var")
        .hasLineCount(4);
    assertThat(
            mode("etc/rancher/k3s/config.yaml etc/fstab etc/msmtprc srv/private opt/fan").lines())
        .containsExactly("600", "600", "600", "700", "750");
    assertThat(pi.shell("cat boot/*")).contains("usb-storage.quirks", "gpio-fan");
    assertThat(owner.copy("old-card/too-large")).exists();
  }
}
