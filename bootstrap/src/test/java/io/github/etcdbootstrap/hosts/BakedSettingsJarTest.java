package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.AlpineRoot;
import io.github.etcdbootstrap.hosts.support.Bake;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what `bake` makes of a card's own settings for the network and the clock. */
@Tag("cards")
@Covers({
  "core/model/ChronySettings",
  "openrc/etcd-bootstrap.*",
  "owner/bake/",
  "test-fixtures/chrony/"
})
class BakedSettingsJarTest {
  private static final int REFUSED = 4;
  private static final int NOT_HERE = 3;
  private static final Path CHRONY = Path.of("..", "test-fixtures", "chrony");
  private static final String INTERFACES = "etc/network/interfaces";
  private static final String STATIC = "auto eth0\niface eth0 inet static\n\taddress %s/24\n";

  @AutoClose private final TestSeed seed = TestSeed.onStick();
  @TempDir private Path place;
  private AlpineRoot root;

  @BeforeEach
  void installAlpine() throws IOException {
    Optional<Path> shared = TestHosts.sharedRoot();
    if (shared.isEmpty() || !AlpineRoot.shell("id -u").strip().equals("0")) {
      TestHosts.notHere(BakedSettingsJarTest.class, "only root may bake a card");
    }
    seed.make();
    root = AlpineRoot.in(place.resolve("root"), shared.orElseThrow());
    root.put("etc/chrony/chrony.conf", Files.readString(CHRONY.resolve("chrony.conf")));
    root.put("etc/conf.d/chronyd", Files.readString(CHRONY.resolve("chronyd.confd")));
  }

  private Result bake() {
    return Bake.run(root.folder, seed, "--name", "x-k3s-m-2");
  }

  @Test
  void refusesACopiedCardUntilItHasItsMembersAddress() throws IOException {
    root.put(INTERFACES, STATIC.formatted("192.168.7.11") + "iface eth1 inet dhcp\n");
    String before = root.tree();
    assertThat(bake().expect(REFUSED).err())
        .contains("x-k3s-m-1's address 192.168.7.11 in /" + INTERFACES, "with 192.168.7.12");
    assertThat(root.tree()).isEqualTo(before);
    assertThat(seed.file("birth.yml")).doesNotExist();

    root.put(INTERFACES, STATIC.formatted("192.168.1.12"));
    assertThat(bake().expect(REFUSED).err()).contains("replace 192.168.1.12 with 192.168.7.12");
    assertThat(Bake.run(root.folder, seed).expect(0).err())
        .contains("warning: " + Phrases.THIS_CARD_HAS_FIXED_ADDRESS + " 192.168.1.12");

    root.put(INTERFACES, STATIC.formatted("192.168.7.12"));
    assertThat(bake().expect(0).err()).doesNotContain("address");
  }

  @Test
  void leavesTheOwnersChronyConfAlone() throws IOException {
    root.put("etc/chrony/chrony.conf", "server router iburst\n");

    assertThat(bake().expect(0).err()).contains(Phrases.ADD_THIS_LINE + " 1 3");
    assertThat(root.text("etc/chrony/chrony.conf")).isEqualTo("server router iburst\n");
  }

  /** A Pi 5 without a battery starts in 1970. */
  @Test
  void chronydCorrectsTheClockOnlyOnceTheCardIsBaked() {
    long aYear = Duration.ofDays(365).toSeconds();
    assertThat(secondsBehind(Instant.EPOCH)).hasSize(2).allMatch(behind -> behind > aYear);

    bake().expect(0);

    List<Long> behind = secondsBehind(Instant.EPOCH);
    assertThat(behind.get(0)).as("without the router").isBetween(3500L, 3700L);
    assertThat(behind.get(1)).as("with the router").isBetween(-2L, 2L);
  }

  /** Returns the error of the clock after a power cut: before the router is up, and afterwards. */
  private List<Long> secondsBehind(Instant start) {
    List<String> command =
        List.of("" + CHRONY.resolve("power-cut"), "" + root.folder, "" + start.getEpochSecond());
    Result result = LocalCommand.run(Map.of(), Duration.ofMinutes(5), command);
    if (result.exit() == NOT_HERE) {
      TestHosts.notHere(BakedSettingsJarTest.class, "chronyd cannot run here: " + result.err());
    }
    return result.expect(0).lines().stream().map(Long::valueOf).toList();
  }
}
