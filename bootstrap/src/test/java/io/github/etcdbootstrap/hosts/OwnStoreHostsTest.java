package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.FixturePrograms;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.ResticOnLaptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.WritingPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

/**
 * The only copies are on the owner's NAS, for which a fourth host stands. The third member has one
 * volume on its card and one on an SSD.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("volumes")
@Covers({"owner/up/volumes/", "sh/volumes/"})
class OwnStoreHostsTest {
  private static final int NAS = 4;
  private static final String SSD = "/media/ssd";
  private static final String WORKS = "x-k3s-m-[123]: the place in \\S+ works";
  private static final String REST = "rest:https://192.168.7.14:8000/\n";

  private static final String MAKE_KEYS =
      """
      cd "$0"
      ssh-keygen -q -t ed25519 -N '' -f nas-key
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=nas \\
        -addext subjectAltName=IP:192.168.7.14 -keyout tls-key -out nas.crt
      """;

  private static final String START_NAS =
      """
      cat /opt/ssh/nas/nas-key.pub >>/etc/ssh/keys/root
      setsid /opt/ssh/restic/usr/bin/rest-server --path /srv/rest --no-auth --listen :8000 \\
        --tls --tls-cert /opt/ssh/nas/nas.crt --tls-key /opt/ssh/nas/tls-key >/dev/null 2>&1 </dev/null &
      echo "192.168.7.14 $(cat /etc/ssh/host_key.pub)"
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(OwnStoreHostsTest.class, NAS);
  @TempDir private static Path ssd;
  private WritingPod onCard;
  private WritingPod onSsd;

  @BeforeAll
  void prepareHosts() throws IOException {
    SavedCluster.ETCD.putInto(laptop);
    K3sOnLaptop.into(laptop.shared("k3s"), OwnStoreHostsTest.class);
    ResticOnLaptop.into(laptop);
    FixturePrograms.copyPackage("openssh-client", laptop.shared("restic"));
    Stream.of(1, 2, 3).forEach(host -> ResticOnLaptop.connect(laptop, host));
    Path keys = laptop.shared("nas");
    LocalCommand.run(Map.of(), Duration.ofMinutes(1), List.of("sh", "-ec", MAKE_KEYS, "" + keys))
        .expect(0);
    Files.writeString(laptop.seed("nas-host"), laptop.hosts.shell(NAS, START_NAS).expect(0).out());
    Files.copy(keys.resolve("nas-key"), laptop.seed("nas-key"));

    laptop.hosts.plug(3, ssd, SSD);
  }

  @Test
  @Order(1)
  @RunsJobs("volume-copies")
  void eachPiLogsInBySftp() throws IOException {
    store("sftp:root@192.168.7.14:/srv/sftp\nSSH_KEY=nas-key\nSSH_KNOWN_HOSTS=nas-host\n");

    assertWorksOnEachPi(laptop.up("--k3s", "--yes", "--volume-copies", "elsewhere"));

    onCard = new WritingPod(laptop, 3, "photos");
    onSsd = new WritingPod(laptop, 3, "movies", SSD + "/k3s/local-volumes/");
    write(onCard, "by sftp");
    write(onSsd, "copied");
    onCard.copy();
    assertThat(laptop.run("volume list").expect(0).out()).contains("home/photos", "home/movies");
  }

  @Test
  @Order(2)
  void aVolumeOnAnSsdIsNeitherRestoredNorCreatedWhileTheSsdIsAway() {
    write(onSsd, "newer");
    laptop.hosts.unplug(3, SSD);
    replaceCard();

    assertThat(laptop.up().expect(1).out())
        .containsSubsequence(Phrases.ON_ANOTHER_DISK, onSsd.folder);
    assertThat(laptop.hosts.exec(3, "ls", onSsd.folder).exit()).isNotZero();
    assertThat(laptop.hosts.exec(3, "pidof", "k3s-server").exit()).isNotZero();

    laptop.hosts.plug(3, ssd, SSD);
    assertThat(laptop.up().expect(0).out())
        .containsPattern("home/photos " + Phrases.IS_RESTORED + " .* from elsewhere")
        .doesNotContain("home/movies " + Phrases.IS_RESTORED);
    assertThat(read(onCard)).isEqualTo("by sftp");
    assertThat(read(onSsd)).isEqualTo("newer");
  }

  @Test
  @Order(3)
  @Tag("variants")
  void theCertificateOfTheNasTravelsToANewCard() throws IOException {
    store(REST);
    assertThat(laptop.up().expect(0).out())
        .containsPattern(
            Phrases.NOTHING_CAN_BE_COPIED
                + " .* "
                + Phrases.CERTIFICATE_SIGNED_BY_UNKNOWN_AUTHORITY);

    Files.copy(laptop.shared("nas").resolve("nas.crt"), laptop.seed("nas.crt"));
    store(REST + "export RESTIC_CACERT=\"/home/me/nas.crt\"\n");
    assertWorksOnEachPi(laptop.up());
    write(onCard, "by https");
    onCard.copy();
    replaceCard();

    assertThat(laptop.up().expect(0).out())
        .containsPattern("home/photos " + Phrases.IS_RESTORED + " .* from elsewhere");
    assertThat(read(onCard)).isEqualTo("by https");
  }

  private static void assertWorksOnEachPi(Result run) {
    assertThat(run.expect(0).lines())
        .filteredOn(line -> line.matches(WORKS))
        .as(run.out())
        .hasSize(3);
  }

  private void store(String lines) throws IOException {
    Files.writeString(laptop.seed("volume-store"), lines);
  }

  private void replaceCard() {
    laptop.newCards(3);
    ResticOnLaptop.connect(laptop, 3);
  }

  private void write(WritingPod volume, String text) {
    laptop
        .hosts
        .shell(3, "mkdir -p %1$s; echo %2$s >%1$s/file".formatted(volume.folder, text))
        .expect(0);
  }

  private String read(WritingPod volume) {
    return laptop.hosts.exec(3, "cat", volume.folder + "/file").expect(0).out().strip();
  }
}
