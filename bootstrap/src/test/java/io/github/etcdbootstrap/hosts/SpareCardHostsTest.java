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
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import io.github.etcdbootstrap.hosts.support.WritingPod;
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

/**
 * Spare cards bring back three K3s servers: first one in another Pi, and then two at once. The Pi
 * that was replaced is switched on again, too.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(1)
@Tag("up")
@Covers({
  "openrc/etcd-address",
  "owner/card/",
  "owner/up/seed/",
  "owner/up/spare/",
  "sh/lib/cmdline-functions",
  "sh/ssh/card"
})
class SpareCardHostsTest {
  /** The third member's first Pi, and the one that replaces it. */
  private static final int OLD = 3;

  private static final int NEW = 4;

  private static final int AGENT = 5;

  /**
   * Lets a host take its name and address from its card, as Alpine does. Other test hosts have both
   * before they start.
   *
   * <p>Also gives it the part of the Internet that K3s' installer needs, and Alpine's packages.
   */
  private static final String PREPARE =
      """
      cd %1$s
      mkdir -p sbin usr/bin etc/init.d
      ln -sf /opt/ssh/k3s/apk sbin/apk
      (cd %2$s && find . -type f -o -type l) | while read -r file; do
        mkdir -p "${file%%/*}"
        ln -sf "/opt/ssh/restic/$file" "$file"
      done
      cat >etc/init.d/networking <<'END'
      #!/sbin/openrc-run
      depend() {
        provide net
      }
      start() {
        hostname -F /etc/hostname
        ip addr flush dev eth0
        ifup eth0
      }
      END
      chmod 755 etc/init.d/networking
      """;

  private static final String INTERFACES =
      """
      auto eth0
      iface eth0 inet static
        address 192.168.7.%d
        netmask 255.255.255.0
        gateway 192.168.7.1
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(SpareCardHostsTest.class, AGENT);
  private WritingPod photos;

  @BeforeAll
  void installK3s() {
    TestHosts.requireOwnKernel(SpareCardHostsTest.class);
    SavedCluster.ETCD.putInto(laptop);
    K3sOnLaptop.into(laptop.shared("k3s"), SpareCardHostsTest.class);
    ResticOnLaptop.into(laptop);
    // Alpine's own ifup. The other hosts have that of busybox.
    Path ifup = laptop.shared("ifup");
    FixturePrograms.copyPackage("ifupdown-ng", ifup);
    for (int host : new int[] {1, 2, OLD, AGENT}) {
      laptop.hosts.shell(host, PREPARE.formatted("/", "/opt/ssh/restic")).expect(0);
    }
    String card =
        "mkdir -p /etc/network; echo '%s' >/etc/network/interfaces; cp -a /opt/ssh/ifup/. /";
    laptop.hosts.shell(OLD, card.formatted(INTERFACES.formatted(13))).expect(0);
    laptop
        .hosts
        .shell(OLD, "mkdir -p /boot; echo fan=1 | tee /etc/msmtprc >/boot/usercfg.txt")
        .expect(0);
    laptop.up("--k3s", "--yes", "--agent", Laptop.login(AGENT)).expect(0);
    photos = new WritingPod(laptop, OLD, "photos");
    String photo = "mkdir -p %1$s; echo tree >%1$s/1.jpg".formatted(photos.folder);
    laptop.hosts.shell(OLD, photo).expect(0);
    photos.copy();
  }

  private static void run(String line) {
    LocalCommand.run(Map.of(), Duration.ofMinutes(10), List.of("sh", "-ec", line)).expect(0);
  }

  /** Puts a spare card into a Pi that is off or whose card is dead, and switches it on. */
  private void insertSpareCard(int host) {
    Path image = laptop.hosts.blankCard(host);
    laptop
        .run("card", "--spare", "--to", image.toString(), "--key", laptop.key().toString())
        .expect(0);
    Path given = image.resolve("../../given").normalize();
    run(PREPARE.formatted(given, laptop.shared("restic")));
    laptop.hosts.boot(host);
  }

  private String nodes() {
    return laptop.hosts.exec(1, "k3s", "kubectl", "get", "nodes").expect(0).out();
  }

  @Test
  @Order(1)
  @RunsJobs("spare")
  void inAnotherPiItReplacesTheMemberThatTheOwnerNames() {
    laptop.hosts.cableOut(OLD);
    insertSpareCard(NEW);

    assertThat(laptop.up("--wait", "0").expect(1).out())
        .contains(Phrases.IS_NOT_IN_PI_OF + " x-k3s-m-3", "up --spare x-k3s-m-3");
    Result back = laptop.up("--spare", "x-k3s-m-3").expect(0);

    assertThat(back.out())
        .containsPattern(
            "spare-1 \\(192[.]168[.]7[.]1\\d\\d\\) " + Phrases.IS_NEW_CARD_OF + " x-k3s-m-3")
        .contains(TestHosts.name(OLD) + ": home/photos " + Phrases.IS_RESTORED_AS_ON + " ")
        .contains("3 of 3 members")
        .containsPattern("/boot/usercfg.txt: .*fan=1")
        .doesNotContain(Phrases.ITS_CLOCK_IS_BEHIND);
    assertThat(laptop.hosts.shell(NEW, "cat /etc/msmtprc /boot/usercfg.txt").out())
        .isEqualTo("fan=1\n");
    assertThat(laptop.hosts.exec(NEW, "cat", photos.folder + "/1.jpg").out()).isEqualTo("tree\n");
  }

  /** It has its old card, with a member and a K3s server. */
  @Test
  @Order(2)
  void theOldPiKeepsSilent() {
    laptop.hosts.cableIn(OLD);
    Wait.until(
        "the old Pi falls silent without a restart",
        Duration.ofMinutes(2),
        () -> laptop.hosts.shell(OLD, "ip link show eth0").out().contains("NOARP"));
    assertThat(laptop.hosts.shell(NEW, "ip link show eth0").out()).doesNotContain("NOARP");

    laptop.hosts.powerCut(OLD);
    laptop.hosts.boot(OLD);

    String reason = "has the address 192.168.7.13, so this Pi keeps silent; switch this Pi off if";
    assertThat(laptop.hosts.console(OLD))
        .contains("etcd-run: " + Phrases.NOT_STARTING_ETCD + ": ", reason);
    assertThat(laptop.hosts.exec(OLD, "etcd-bootstrap", "status").err()).contains(reason);
    assertThat(laptop.hosts.exec(OLD, "rc-service", "etcd", "status").out()).contains("stopped");
    assertThat(laptop.hosts.exec(OLD, "k3s", "kubectl", "get", "nodes").exit()).isNotZero();
    String who =
        laptop.hosts.exec(1, "arping", "-b", "-c", "3", "-I", "eth0", "192.168.7.13").out();
    assertThat(who).contains(macAddress(NEW)).doesNotContain(macAddress(OLD));
    // The laptop may have heard the old Pi before that fell silent, and remembers it for a minute.
    laptop.hosts.fromOutside("ip", "neighbour", "flush", "all").expect(0);
    assertThat(laptop.up().expect(0).out()).contains("3 of 3 members");
  }

  private String macAddress(int host) {
    return laptop.hosts.exec(host, "cat", "/sys/class/net/eth0/address").expect(0).out().strip();
  }

  @Test
  @Order(3)
  @Tag("variants")
  void twoAtOnceReplaceTheMajority() {
    laptop.hosts.powerCut(OLD);
    Stream.of(1, 2).forEach(this::insertSpareCard);

    assertThat(laptop.up("--restore", "--yes").expect(0).out())
        .contains(Phrases.IS_NEW_CARD_OF + " x-k3s-m-1", Phrases.IS_NEW_CARD_OF + " x-k3s-m-2")
        .contains("3 of 3 members");

    assertThat(nodes().lines().filter(node -> node.matches("x-k3s-m-[123] +Ready .*"))).hasSize(3);
  }

  @Test
  @Order(4)
  @Tag("variants")
  void itAlsoReplacesThatOfAnAgent() {
    insertSpareCard(AGENT);

    assertThat(laptop.up().expect(0).out()).contains(Phrases.IS_NEW_CARD_OF + " x-k3s-m-5");

    assertThat(nodes()).containsPattern("x-k3s-m-5 +Ready");
  }

  /** Another machine has its address, as if that had replaced it. */
  @Test
  @Order(5)
  @Tag("variants")
  void theOldPiOfAnAgentKeepsSilentToo() {
    laptop.hosts.powerCut(AGENT);
    laptop.hosts.exec(1, "ip", "addr", "add", "192.168.7.15/24", "dev", "eth0").expect(0);

    laptop.hosts.boot(AGENT);

    assertThat(laptop.hosts.console(AGENT))
        .contains("etcd-address: another machine (" + macAddress(1) + ") " + Phrases.HAS_ADDRESS)
        .contains(" 192.168.7.15, " + Phrases.SO_THIS_PI_KEEPS_SILENT);
    String ask = "arping -b -c 3 -I eth0 192.168.7.15";
    assertThat(laptop.hosts.shell(2, ask).out())
        .contains(macAddress(1))
        .doesNotContain(macAddress(AGENT));
  }
}
