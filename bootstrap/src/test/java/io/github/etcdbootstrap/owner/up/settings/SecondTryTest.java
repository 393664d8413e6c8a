package io.github.etcdbootstrap.owner.up.settings;

import static io.github.etcdbootstrap.owner.up.settings.OwnersRuns.back;
import static io.github.etcdbootstrap.owner.up.settings.OwnersRuns.section;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what the next run does about settings whose mirror or disk was away. */
@Tag(TestClasses.EXTENDED)
class SecondTryTest extends OnFolderPi {
  private static final String NOT_YET = "not restored yet";

  private static final String K3S_ON_SSD =
      SSD
          + """
          mkdir -p mnt/ssd/rancher/k3s/server/manifests; ln -s /mnt/ssd/rancher var/lib/rancher
          echo '# mine' >mnt/ssd/rancher/k3s/server/manifests/app.yaml
          """;

  private void withPackageAndMirrorAway() throws IOException {
    pi.shell(
        """
        mkdir -p ../mirror/web/etc/init.d; echo '#!/sbin/openrc-run' >../mirror/web/etc/init.d/web
        apk add web; ln -s /etc/init.d/web etc/runlevels/default; echo gone >>etc/apk/world
        echo mail >etc/msmtprc; echo https://example.org/own >etc/apk/repositories
        """);
    owner.up();
    pi.insertNewCard();
    pi.shell(": >../mirror-is-away");
    assertThat(section(owner.up(), NOT_YET))
        .contains("the package web", "the service web", "the repository https://example.org/own");
  }

  @Test
  void repeatsOnlyWhatFailed() throws IOException {
    withPackageAndMirrorAway();
    assertThat(owner.plan()).first().asString().contains("try again", "the package web");
    assertThat(owner.up()).contains(NOT_YET);
    pi.shell("rm ../mirror-is-away etc/msmtprc");
    pi.shell("echo web >>etc/apk/world; ln -s /etc/init.d/web etc/runlevels/default");
    pi.command("rc-service", "cd $SETTINGS_ROOT/run; [ $2 != start ] || touch $1; test -e $1");

    String said = owner.up();

    assertThat(back(said).lines())
        .containsExactly(
            "  the repository https://example.org/own", "  the package web", "  the service web");
    assertThat(section(said, "Lost:")).contains("the package gone");
    assertThat(pi.path("etc/msmtprc")).doesNotExist();
    assertThat(owner.up()).isEmpty();
  }

  @Test
  void theNextCardGetsWhatThisOneNeverHad() throws IOException {
    withPackageAndMirrorAway();
    pi.shell("rm ../mirror-is-away; echo newer >etc/msmtprc");

    assertThat(back(owner.upWithNewCard())).contains("the package web", "the service web");
    assertThat(owner.copy("old-card-1/packages")).content().contains("web");
  }

  @Test
  void theOwnerCanGiveUp() throws IOException {
    withPackageAndMirrorAway();
    Files.delete(owner.copy("to-retry"));

    assertThat(owner.up()).doesNotContain("warning");
  }

  @Test
  void aFolderComesWithItsLinkOnceItsDiskIsMounted() throws IOException {
    pi.shell(K3S_ON_SSD + "echo old | tee mnt/ssd/a mnt/ssd/b");
    service("app", "command=/mnt/ssd/a");
    owner.list("/mnt/ssd/a", "/mnt/ssd/b");
    assertThat(owner.up()).doesNotContain("warning");

    assertThat(section(owner.upWithNewCard(), NOT_YET))
        .contains(
            "/mnt/ssd is not mounted: No such device",
            "/var/lib/rancher: it needs /mnt/ssd",
            "the service app");
    assertThat(pi.path("mnt/ssd")).isEmptyDirectory();
    pi.shell(
        PLUG_IN_SSD
            + "; rm ../disks/ssd/a; echo newer >../disks/ssd/b; mkdir -p var/lib/rancher/k3s");

    assertThat(back(owner.up()))
        .contains("/mnt/ssd in", "/var/lib/rancher", "app.yaml", "the service app");
    assertThat(pi.shell("readlink var/lib/rancher; cat mnt/ssd/a mnt/ssd/b"))
        .isEqualTo("/mnt/ssd/rancher\nold\nnewer");
    assertThat(owner.up()).isEmpty();
  }

  @Test
  void neverReplacesAFolderInWhichK3sHasWritten() throws IOException {
    pi.shell(K3S_ON_SSD);
    owner.up();
    owner.upWithNewCard();
    pi.shell(
        PLUG_IN_SSD + "; mkdir -p var/lib/rancher/k3s/data; echo 1 >var/lib/rancher/k3s/data/new");

    assertThat(section(owner.up(), "Lost:"))
        .contains("/var/lib/rancher: it was a link to /mnt/ssd/rancher");
    assertThat(pi.path("var/lib/rancher/k3s/data/new")).exists();
  }

  @Test
  void neitherItNorABootMountsOverWhatK3sHasWritten() throws IOException {
    pi.shell("echo 'LABEL=k3s /var/lib/rancher ext4 rw 0 0' >>etc/fstab");
    owner.up();
    owner.upWithNewCard();
    assertThat(pi.path("etc/fstab")).content().contains("/var/lib/rancher ext4 rw,nofail 0 0");
    pi.shell("mkdir ../disks/rancher; echo 1 >var/lib/rancher/new");

    assertThat(section(owner.up(), "Lost:")).contains("its disk would hide the files");
    assertThat(pi.path("proc/mounts")).content().doesNotContain("rancher");
    assertThat(pi.path("etc/fstab")).content().contains("rw,nofail,noauto");
  }

  @Test
  void aCardOnWhichEtcdHasRunGetsNoDiskOverItsData() throws IOException {
    pi.shell("echo 'LABEL=etcd /var/lib/etcd ext4 rw 0 0' >>etc/fstab; mkdir ../disks/etcd");
    owner.up();
    pi.insertNewCard();
    pi.shell("mkdir -p var/lib/etcd/member; echo 1 >var/lib/etcd/member/wal");

    assertThat(owner.up()).contains("its disk would hide the files");
    assertThat(pi.shell("cat etc/fstab proc/mounts")).doesNotContain("etcd");
  }

  @Test
  void aBoundFolderThatIsMissingOnItsDiskIsNotMadeAnew() throws IOException {
    pi.shell(SSD + "mkdir mnt/ssd/nas; echo '/mnt/ssd/nas /mnt/nas none bind 0 0' >>etc/fstab");
    owner.up();
    pi.shell("mkdir ../disks/ssd");

    assertThat(section(owner.upWithNewCard(), NOT_YET)).contains("/mnt/nas is not mounted");
    assertThat(pi.path("mnt/ssd/nas")).doesNotExist();
  }

  @Test
  void aLineThatTheOwnerHasRemovedStaysAway() throws IOException {
    pi.shell(SSD);
    owner.up();
    owner.upWithNewCard();
    pi.shell(PLUG_IN_SSD + "; sed -i /ssd/d etc/fstab");

    owner.up();

    assertThat(pi.shell("cat etc/fstab proc/mounts")).doesNotContain("ssd");
    assertThat(owner.up()).isEmpty();
  }
}
