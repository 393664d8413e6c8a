package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.hosts.support.Bake;
import io.github.etcdbootstrap.hosts.support.ManualPage;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.ShareHosts;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * The main job on real NFS, with etcd 3.5.2, cfssl's certificates, a domain and the owner's
 * template. A client writes during the repairs.
 */
@Tag("share")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Covers({
  "test-fixtures/share-hosts*",
  "core/seed/NetworkShares",
  "sh/lib/share-*",
  "sh/status/shares"
})
class ShareHostsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String HOURLY =
      "/etc/periodic/hourly/etcd-snapshot; cat /run/etcd-bootstrap/snapshot-trouble 2>/dev/null; :";
  private static final String WRITER =
      """
      touch /tmp/write
      for n in $(seq 2000); do
        [ -e /tmp/write ] || break
        etcdctl put /written/$n x && echo /written/$n >>/tmp/acknowledged
        sleep 1
      done </dev/null >/dev/null 2>&1 &
      """;

  @AutoClose private final TestSeed seed = TestSeed.inFolderOfStick();
  @AutoClose private final ShareHosts hosts = new ShareHosts();
  private String linesOfManual;

  @BeforeAll
  void exportTheSeed() throws IOException {
    List<List<String>> blocks =
        ManualPage.blocks("docs/each-pi.md", "## A network share", "If the NAS is off");
    linesOfManual = String.join(" && ", blocks.get(1)).replace("SERVER", "192.168.7.2");
    seed.make("--manage-hosts", "--template");
    Files.writeString(
        seed.file("cluster.yml"), "snapshots: {copy-to: /media/nas}\n", StandardOpenOption.APPEND);
    Files.createDirectories(seed.file("members/@eaDir"));
    String export = blocks.get(0).get(0);
    hosts.up(getClass(), seed.stick(), export + "\n" + export.replace("/etcd-seed", "/backup"));
    hosts.run("new-card", "1", "2", "3");
  }

  @Test
  @Order(1)
  void theLinesOfTheManualFoundOneClusterAndThenChangeNothing() {
    List<CompletableFuture<Result>> runs =
        Stream.of(1, 2, 3)
            .map(
                host ->
                    CompletableFuture.supplyAsync(
                        () -> hosts.shell(host, linesOfManual), work -> Daemon.start("run", work)))
            .toList();
    runs.forEach(run -> run.join().expect(0));

    for (int host = 1; host <= 3; host++) {
      assertThat(shell(host, "etcd-bootstrap"))
          .contains(Phrases.NOTHING_TO_CHANGE)
          .doesNotContain("conf.yml.in");
    }
    shell(1, WRITER);
  }

  @Test
  @Order(2)
  void aNewCardIsRepaired() {
    hosts.run("new-card", "3");

    shell(3, linesOfManual);

    assertHasAllWrites(3);
  }

  @Test
  @Order(3)
  void aHealthyPiDoesWithoutTheNas() {
    shell(
        1,
        "mkdir /media/nas && echo '192.168.7.2:/backup /media/nas nfs noauto,hard,nolock 0 0' >>/etc/fstab && mount /media/nas");
    hosts.switchNasOff();
    try {
      assertThat(shell(1, "etcd-bootstrap"))
          .contains(Phrases.NOTHING_TO_CHANGE, "/media/seed", "/media/nas");
      assertThat(shell(1, "etcd-bootstrap status")).contains("/media/seed", "/media/nas");
      assertThat(shell(1, HOURLY)).contains("/media/nas");
      assertThat(shell(1, "ls /var/lib/etcd-bootstrap/snapshots")).contains("scheduled-");
    } finally {
      hosts.switchNasOn();
    }
    awaitCopy();

    hosts.onNas("rm -r /backup && mkdir /backup && exportfs -f");
    awaitCopy();
  }

  @Test
  @Order(4)
  void aBakedCardBootsBeforeTheNas() throws IOException {
    Path card = Path.of(hosts.run("card", "2"));
    Files.createDirectories(card.resolve("media/seed"));
    Files.writeString(
        card.resolve("etc/fstab"),
        "192.168.7.2:/etcd-seed /media/seed nfs noauto,soft,nolock 0 0\n",
        StandardOpenOption.APPEND);
    Bake.run(card, seed, "--seed-place", "/media/seed").expect(0);
    hosts.switchNasOff();

    hosts.run("boot", "2");
    Wait.until(
        "the card names the share",
        TIMEOUT,
        () -> hosts.run("console", "2").contains("the seed in /media/seed"));
    hosts.switchNasOn();

    Wait.until(
        "the card is a member",
        TIMEOUT,
        () ->
            shell(2, "sleep 3; cat /var/log/etcd-bootstrap.log")
                .contains(Phrases.IS_A_HEALTHY_MEMBER));
    shell(1, "rm /tmp/write");
    Stream.of(1, 2, 3).forEach(this::assertHasAllWrites);
  }

  private void awaitCopy() {
    Wait.until(
        "a copy on the NAS",
        TIMEOUT,
        () -> shell(1, HOURLY).isEmpty() && !hosts.onNas("find /backup -name '*.db'").isEmpty());
  }

  private void assertHasAllWrites(int host) {
    List<String> acknowledged = shell(1, "cat /tmp/acknowledged").lines().toList();
    String stored =
        shell(
            host,
            "ETCDCTL_ENDPOINTS=https://%s:2379 etcdctl get --prefix --keys-only /written/"
                .formatted(TestHosts.address(host)));

    assertThat(acknowledged).isNotEmpty().isSubsetOf(stored.lines().toList());
  }

  private String shell(int host, String lines) {
    Result result = hosts.shell(host, lines).expect(0);
    return result.out() + result.err();
  }
}
