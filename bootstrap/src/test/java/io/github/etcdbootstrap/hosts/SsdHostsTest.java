package io.github.etcdbootstrap.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.hosts.support.K3sCardFixture;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.ManualPage;
import io.github.etcdbootstrap.hosts.support.ResticOnLaptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.WritingPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The first Pi gets an SSD beside its card, the second a new card, and the third boots an SSD. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("volumes")
@Covers({
  "owner/up/alpine/",
  "sh/bin/k3s-needs",
  "sh/lib/community-repository",
  "sh/ssh/install",
  "sh/ssh/java",
  "sh/volumes/volume-report"
})
class SsdHostsTest {
  private static final String SSD = "/media/ssd";
  private static final String BY_HAND = "/srv/byhand";

  /** Gives the SSD a serial number, by which etcd tells it from the card, as on a Pi. */
  private static final String NUMBER_SSD =
      "cd /sys/dev/block; disk=$(mountpoint -d /media/ssd); rm -f $disk; mkdir $disk; echo SSD >$disk/serial";

  /** Gives a host that is yet to be installed Alpine's packages, and K3s' part of the Internet. */
  private static final String CONNECT =
      """
      mkdir -p given/sbin
      ln -sf /opt/ssh/k3s/apk given/sbin/apk
      for file in $(find %s ! -type d -printf '%%P '); do
        mkdir -p "given/${file%%/*}" && ln -sf "/opt/ssh/restic/$file" "given/$file"
      done
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(SsdHostsTest.class, 3);
  @TempDir private static Path ssd;

  /** The card needs its serial number at the first start of etcd, so no saved cluster fits. */
  @BeforeAll
  void installK3s() {
    TestHosts.requireOwnKernel(SsdHostsTest.class);
    K3sOnLaptop.into(laptop.shared("k3s"), SsdHostsTest.class);
    ResticOnLaptop.into(laptop);
    laptop.seedWithRelease(3);
    laptop.hosts.serial(1, "CARD");
    laptop.hosts.switchOff(1);
    laptop.hosts.boot(1);
    laptop.letIn(1);
    Stream.of(1, 2, 3).forEach(host -> ResticOnLaptop.connect(laptop, host));
    laptop.up("--k3s", "--yes").expect(0);
  }

  @Test
  @Order(1)
  void aPlanRefusesAnotherDataDir() throws IOException {
    String inventory = Files.readString(laptop.seed("cluster.yml"));
    Files.writeString(laptop.seed("cluster.yml"), inventory + "data-dir: /media/ssd/etcd\n");
    Result plan = shown(laptop.up("--plan"));
    Files.writeString(laptop.seed("cluster.yml"), inventory);

    assertThat(plan.expect(ExitCode.REFUSED).out()).contains("refused: ", "/var/lib/etcd");
  }

  @Test
  @Order(2)
  void theStepsOfTheManualPutEtcdAndK3sOnAnSsdBesideTheCard() throws IOException {
    WritingPod albums = withFile(1, "albums");
    laptop.hosts.plug(1, ssd, SSD);
    on(1, NUMBER_SSD);
    List<String> steps = ManualPage.blocks("docs/ssd.md", "Then stop the", "Then run").get(0);
    shown(laptop.hosts.shell(1, ". /etc/profile\n" + String.join("\n", steps))).expect(0);

    shown(laptop.up()).expect(0);

    assertThat(ssd.resolve("etcd/member/wal")).isNotEmptyDirectory();
    assertThat(on(1, "cat /var/lib/etcd-bootstrap/marks/data-disk")).startsWith("SSD\n");
    assertThat(on(1, "cat %s/file".formatted(albums.folder))).isEqualTo("albums\n");

    on(1, ". /etc/profile; k3s-killall.sh; umount -l /var/lib/rancher");
    Result refused = shown(laptop.hosts.shell(1, "rc-service k3s start"));
    assertThat(refused.exit()).isNotZero();
    assertThat(refused.err()).contains("/var/lib/rancher");
    assertThat(shown(laptop.up()).expect(1).out()).contains("/var/lib/rancher");
    assertThat(on(1, "ls -A /var/lib/rancher")).isEmpty();
    on(1, "mount /var/lib/rancher");
    shown(laptop.up()).expect(0);
    on(1, "rc-service k3s status");
  }

  @Test
  @Order(3)
  @Tag("variants")
  void aVolumeThatWasMadeByHandOnTheCardHoldsNothingUp() throws IOException {
    WritingPod movies = withFile(2, "movies");
    listByHand(2);
    movies.copy();
    laptop.newCards(2);
    ResticOnLaptop.connect(laptop, 2);

    assertThat(shown(laptop.up()).expect(0).out()).contains(BY_HAND);

    assertThat(on(2, "cat %s/file; ls -A %s".formatted(movies.folder, BY_HAND)))
        .isEqualTo("movies\n");
  }

  /** The host's own kernel has the card slot as ubda, and the SSD as ubdb. */
  @Test
  @Order(4)
  @Tag("variants")
  void aPiMovesFromItsCardToAnSsd() throws IOException {
    WritingPod photos = withFile(3, "photos");
    on(3, "echo 'host mail' >/etc/msmtprc");
    assertThat(shown(laptop.run("host replace-card x-k3s-m-3 --yes")).expect(0).out())
        .contains(Phrases.TAKE_OUT_THE_CARD, "SSD");

    Path image = laptop.hosts.blankCard(3, "ubdb");
    Path host = image.getParent().getParent();
    laptop.run("card x-k3s-m-3 --to " + image + " --key " + laptop.key()).expect(0);
    Files.writeString(image.resolve("config.txt"), "usb_max_current_enable=1\n");
    String connect = "cd " + host + "\n" + CONNECT.formatted(laptop.shared("restic"));
    LocalCommand.run(Map.of(), Duration.ofMinutes(1), List.of("sh", "-ec", connect)).expect(0);
    Files.createDirectories(host.resolve("card/ubda1/var/lib/etcd/member/wal"));
    laptop.hosts.boot(3);
    assertThat(shown(laptop.up()).expect(ExitCode.WRONG_INPUT).err()).contains("/dev/ubda1");

    laptop.hosts.powerCut(3);
    Files.delete(host.resolve("card/ubda.img"));
    laptop.hosts.boot(3);
    shown(laptop.up()).expect(0);

    assertThat(on(3, "cat %s/file /etc/msmtprc".formatted(photos.folder)))
        .isEqualTo("photos\nhost mail\n");
    assertThat(on(3, "cat /boot/usercfg.txt")).contains("usb_max_current_enable=1");
    assertThat(on(3, "k3s kubectl get node x-k3s-m-3")).containsPattern("x-k3s-m-3 +Ready");
  }

  @Test
  @Order(5)
  @Tag("variants")
  void aRestoreNamesTheVolumesThatK3sNoLongerKnows() throws IOException {
    WritingPod newest = withFile(2, "newest");
    listByHand(2);
    newest.copy();
    on(1, K3sCardFixture.ETCDCTL + "del --prefix /registry/persistentvolumes/");
    on(1, ". /etc/profile; etcd-bootstrap snapshot save");

    assertThat(shown(laptop.onTerminal("k3s", "cluster restore --yes")).expect(0).out())
        .containsSubsequence(Phrases.K3S_NO_LONGER_KNOWS_THESE_VOLUMES, newest.folder, BY_HAND);
  }

  private WritingPod withFile(int host, String name) {
    WritingPod volume = new WritingPod(laptop, host, name);
    on(host, "mkdir -p %1$s; echo %2$s >%1$s/file".formatted(volume.folder, name));
    return volume;
  }

  /** Lists a volume of another provisioner. The stored object has the length of each text. */
  private void listByHand(int host) throws IOException {
    String encoded = Files.readString(Path.of("src/test/resources/k3s/volume")).strip();
    String folder = K3sCardFixture.STORAGE + K3sCardFixture.PHOTOS;
    String volume =
        new String(Base64.getDecoder().decode(encoded), ISO_8859_1)
            .replace(folder, BY_HAND + "/".repeat(folder.length() - BY_HAND.length()))
            .replace("rancher.io/local-path", "example.org/by-a-hand")
            .replace("photos", "byhand")
            .replace(TestHosts.name(3), TestHosts.name(host));
    Files.write(laptop.shared("volumes").resolve("byhand"), volume.getBytes(ISO_8859_1));
    on(host, "mkdir -p %1$s; echo wiki >%1$s/file".formatted(BY_HAND));
    on(
        1,
        K3sCardFixture.ETCDCTL + "put /registry/persistentvolumes/byhand </opt/ssh/volumes/byhand");
  }

  private String on(int host, String lines) {
    return laptop.hosts.shell(host, lines).expect(0).out();
  }

  private static Result shown(Result result) {
    System.out.println(result);
    return result;
  }
}
