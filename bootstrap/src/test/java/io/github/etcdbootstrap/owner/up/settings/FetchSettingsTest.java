package io.github.etcdbootstrap.owner.up.settings;

import static io.github.etcdbootstrap.owner.up.settings.OwnersRuns.back;
import static io.github.etcdbootstrap.owner.up.settings.OwnersRuns.lacking;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each change of the owner's is kept or named, while the old card still works. */
@Tag(TestClasses.EXTENDED)
class FetchSettingsTest extends OnFolderPi {
  @Test
  void namesEachChangeOnceAndKeepsTheList() throws IOException {
    pi.shell(
        """
        mkdir -p etc/chrony etc/rc.conf.d etc/rancher/k3s etc/network
        mkdir etc/alternatives; ln -s xtables-nft-multi etc/alternatives/iptables
        echo hook >etc/rc.conf.d/k3s-needs.conf; echo ARGS='"-s"' >etc/conf.d/chronyd
        printf '# Written by etcd-bootstrap up from the seed. Checksum: %s\\nmirrors: {}\\n' \
          $(echo 'mirrors: {}' | sha256sum | cut -c 1-64) >etc/rancher/k3s/registries.yaml
        echo auto eth0 >etc/network/interfaces; mkdir etc/etcd-bootstrap; echo 1 >etc/etcd-bootstrap/card
        touch -d @2000 etc/network/interfaces etc/etcd-bootstrap/card
        ln -s ../../bin/busybox usr/bin/awk
        """);
    Files.write(pi.path("etc/chrony/chrony.conf"), ChronySettings.OF_NEW_CARD.content().bytes());
    assertThat(owner.up()).doesNotContain("warning");
    assertThat(owner.copy("current/files")).doesNotExist();
    pi.shell(
        """
        echo mine | tee -a etc/motd usr/share/data etc/network/interfaces usr/bin/own etc/rc.conf.d/own.conf
        mkdir -p opt/app/data var/lib/own; rm etc/protocols
        echo 'pi:x:1000:1000::/home/pi:/bin/sh' >etc/passwd; echo '10.0.0.9 X-k3s-m-1.home' >etc/hosts
        echo nftables >>etc/apk/world; echo '/swap none swap sw 0 0' >>etc/fstab
        sed -i s/relatime/noatime/ etc/fstab; printf 'arm_64bit=1\\ngpu_mem=16\\n' >boot/config.txt
        ln -s /mnt var/lib/etcd; printf 'K3S_TOKEN=a\\nexport HTTP_PROXY=b\\n' >etc/rancher/k3s/k3s.env
        """);

    String said = owner.up();

    assertThat(lacking(said))
        .contains("do: to keep a path, add it as a line to seed/pi-files")
        .hasLineCount(10);
    assertThat(owner.copy("current/not-kept"))
        .content()
        .contains(
            "/etc/motd: it is not listed in pi-files",
            "/usr/share/data: it is not listed",
            "/opt/app: it is not listed",
            "/var/lib/own: it is not listed",
            "/etc/rc.conf.d/own.conf: it is not listed",
            "/etc/network/interfaces: the network",
            "/usr/bin/own: it belongs to the system",
            "/etc/protocols: you have deleted it",
            "/var/lib/etcd: this link to /mnt is never restored",
            "the account pi",
            "m-1.home in /etc/hosts: it names a member",
            "HTTP_PROXY in /etc/rancher/k3s/k3s.env: ",
            "the package nftables",
            "none in /etc/fstab",
            "your options for / in /etc/fstab",
            "gpu_mem=16 in config.txt")
        .doesNotContain("k3s-needs", "chrony", "awk", "arm_64bit", "registries", "K3S_TOKEN");

    assertThat(owner.up()).isEmpty();
    assertThat(owner.plan()).isEmpty();
    pi.shell("echo 1 >etc/exports");
    assertThat(lacking(owner.up())).contains("/etc/exports").doesNotContain("/etc/motd");
    assertThat(owner.upWithNewCard().lines())
        .hasSizeLessThan(20)
        .anyMatch(line -> line.endsWith("x-k3s-m-1/restored"));
    assertThat(owner.copy("restored"))
        .content()
        .contains(Files.readAllLines(owner.copy("old-card/not-kept")));
  }

  /** Runs `up`, and counts the calls for the settings. */
  private long callsOfUp() {
    pi.calls.clear();
    owner.up();
    return pi.calls.size();
  }

  @Test
  void unchangedSettingsCostOneCallAndNoDateHidesAChange() throws IOException {
    pi.shell(
        "mkdir -p opt/app/sub; echo one | tee opt/app/conf root/log; touch -d @5 opt/app/conf");
    owner.list("/opt/app");
    owner.up();
    pi.shell("echo more >>root/log; touch opt/app");
    assertThat(callsOfUp()).isOne();

    pi.shell("echo two >opt/app/conf; touch -d @5 opt/app/conf");
    owner.up();
    assertThat(owner.copy("current/files/opt/app/conf")).hasContent("two");
    pi.shell(": >opt/app/sub/new");
    owner.up();
    assertThat(owner.copy("current/files/opt/app/sub/new")).exists();
    pi.shell("chmod 600 opt/app/conf");
    owner.up();
    assertThat(owner.copy("current/modes")).content().contains("600 root:root /opt/app/conf");
    assertThat(callsOfUp()).isOne();
  }

  @Test
  void aChangeOnThisMachineHasTheSettingsReadAgain() throws IOException {
    pi.shell("echo one >opt/conf");
    owner.up();
    Path saved = owner.copy("current/files/opt/conf");

    owner.list("/opt/conf");
    owner.up();
    assertThat(saved).hasContent("one");
    Files.writeString(saved, "bad\n");
    owner.up();
    assertThat(saved).hasContent("one");
    pi.shell("rm -r ../seed/pi-settings/*/current");
    owner.up();
    assertThat(saved).hasContent("one");
    pi.shell("sed -i '$d' ../seed/pi-settings/*/fingerprint");
    assertThat(callsOfUp()).isGreaterThan(1);
    owner.fleet.program = Program.bootFiles(Content.of("newer"));
    assertThat(callsOfUp()).isGreaterThan(1);
  }

  @Test
  void ignoresARemarkAndNamesAPathThatNoPiHas() throws IOException {
    pi.shell("echo true >etc/local.d/a.start; echo 1 >etc/exports; echo mine >etc/motd");
    owner.list("/etc/local.d   # for the storage driver", "/etc/export", "/etc/motd");

    assertThat(owner.up())
        .contains("pi-files: /etc/export is not kept, since no Pi has it", "/etc/exports: it is")
        .containsOnlyOnce("no Pi has it");
    assertThat(back(owner.upWithNewCard())).isEqualTo("  /etc/local.d/a.start\n  /etc/motd\n");
    pi.shell("rm -r etc/local.d");
    assertThat(owner.up()).contains("/etc/local.d is not kept, since no Pi has it any more");
  }

  @Test
  void aNameLikeOursLosesNothingAndAListedFolderHidesNothing() throws IOException {
    pi.shell(
        SSD
            + """
            k3s=mnt/ssd/rancher/k3s; mkdir -p $k3s/server/tls $k3s/server/manifests
            echo '/mnt/ssd/rancher /var/lib/rancher none bind 0 0' >>etc/fstab
            touch $k3s/server/tls/any.key $k3s/server/manifests/coredns.yaml
            k3s=var/lib/rancher/k3s; mkdir -p $k3s/server/static/charts $k3s/agent/images $k3s/server/etc
            touch $k3s/server/static/charts/mine-1.0.tgz $k3s/server/etc/own.yaml $k3s/server/etc/cloud-config.yaml
            head -c 1100000 /dev/zero >$k3s/agent/images/mine.tar
            touch usr/local/bin/k3s usr/local/bin/k3s-prune.sh
            """);
    service("etcd-offsite", "");
    owner.list("/usr/local/bin", "/mnt", "/mnt/ssd/rancher");

    String said = owner.up();

    assertThat(OwnersRuns.section(said, "left out of your listed"))
        .contains("/usr/local/bin/k3s: ", "/server/tls: ", "/coredns.yaml: ")
        .hasLineCount(3);
    assertThat(lacking(said))
        .contains(
            "/mnt/ssd: it is a mount point",
            "mine.tar: it is larger",
            "/own.yaml: it is not listed")
        .hasLineCount(5);
    assertThat(pi.shell("find ../seed/pi-settings/*/current/files -type f | sed 's|.*/||'").lines())
        .containsExactlyInAnyOrder("k3s-prune.sh", "mine-1.0.tgz", "etcd-offsite");
  }

  @Test
  void theUnchangedFileOfAPackageIsNotTheOwners() throws IOException {
    pi.shell("echo '# mine' >>etc/init.d/crond");
    owner.list("/etc", "/usr/share");
    owner.up();

    assertThat(owner.copy("current/modes"))
        .content()
        .contains("/etc/init.d/crond")
        .doesNotContain("hwdrivers", "motd", "data");
  }

  @Test
  void theUsualFilesComeFirstWhenRoomRunsOut() throws IOException {
    pi.shell(
        """
        mkdir -p opt/many var/lib/rancher/k3s/server/manifests
        for n in $(seq 1100); do : >opt/many/$n; done
        echo mine >var/lib/rancher/k3s/server/manifests/home.yaml
        """);
    owner.list("/opt/many");

    assertThat(lacking(owner.up()))
        .contains("/opt/many: it has more than 1,000", "paths in /opt/many: the copy is full")
        .hasLineCount(3);
    assertThat(owner.copy("current/files/var/lib/rancher/k3s/server/manifests/home.yaml")).exists();
  }

  @ParameterizedTest
  @CsvSource({"find, /opt/fan", "base64, /opt/fan/run"})
  void whatCannotBeReadStaysInTheCopy(String program, String path) throws IOException {
    pi.shell("mkdir opt/fan; echo true >opt/fan/run");
    owner.list("/opt/fan");
    owner.up();
    pi.command(
        program,
        "case \"$* \" in *'.%2$s '*) echo '%1$s: .%2$s: I/O error' >&2; exit 1; esac; exec $REAL/%1$s \"$@\""
            .formatted(program, path));
    pi.command("sha256sum", "[ $# = 0 ] && exec $REAL/sha256sum");

    assertThat(lacking(owner.up())).contains(path + ": it cannot be read");
    assertThat(owner.copy("current/files/opt/fan/run")).hasContent("true");
  }

  @Test
  void aDiskThatIsAwayIsNotEmpty() throws IOException {
    pi.shell(SSD + "mkdir mnt/ssd/app; echo 1 >mnt/ssd/app/conf; ln -s /mnt/ssd/app opt/app");
    owner.list("/opt/app");
    owner.up();
    pi.shell("rm -r mnt/ssd/app; sed -i /ssd/d proc/mounts");

    assertThat(owner.up()).isEmpty();
    assertThat(owner.copy("current/files/mnt/ssd/app/conf")).exists();
    assertThat(owner.copy("current/links")).content().contains("/opt/app");
  }

  @Test
  void aFailedAnswerChangesNothing() throws IOException {
    pi.shell("echo one >etc/msmtprc");
    owner.up();
    pi.shell("rm etc/msmtprc");
    pi.command("apk", "exit 1");

    assertThat(owner.up()).startsWith("warning: the copy of your settings may be out of date");
    assertThat(owner.copy("current/files/etc/msmtprc")).hasContent("one");
  }

  @Test
  void noLinkLeadsPastWhatIsNeverKept() throws IOException {
    pi.shell(
        SSD
            + """
            ln -s /etc/ssh srv/ssh; mkdir opt/own; ln -s ../../etc/ssh/ssh_host_ed25519_key opt/own/key
            mkdir -p opt/own/net mnt/ssd/rancher/k3s/storage; ln -s /opt/own/net etc/network
            ln -s /mnt/ssd/rancher var/lib/rancher
            echo 1 | tee opt/own/net/interfaces mnt/ssd/rancher/k3s/storage/data opt/own/fine
            """);
    owner.list("/srv/ssh", "/srv/ssh/ssh_host_ed25519_key", "/opt/own", "/mnt/ssd");

    assertThat(lacking(owner.up()))
        .contains(
            "/srv/ssh: it leads to /etc/ssh",
            "/opt/own/key: it leads to",
            "/opt/own/net: the network");
    assertThat(pi.shell("cd ../seed/pi-settings/*/current/files; find . -type f"))
        .isEqualTo("./opt/own/fine");
  }

  @Test
  void noCopyOfAnOldCardIsOverwritten() throws IOException {
    pi.shell("echo one >etc/msmtprc");
    owner.up();
    pi.shell("echo two >etc/msmtprc");
    owner.up();
    assertThat(owner.copy("previous/files/etc/msmtprc")).hasContent("one");
    pi.insertNewCard();
    new OwnersRuns(folder.resolve("other-laptop"), pi).up();

    assertThat(owner.up()).contains("another machine has set up its new card", "old-card");
    assertThat(pi.path("etc/msmtprc")).doesNotExist();
    owner.upWithNewCard();

    assertThat(owner.copy("old-card-1/files/etc/msmtprc")).hasContent("two");
    assertThat(Files.getPosixFilePermissions(folder.resolve("seed/pi-settings")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }
}
