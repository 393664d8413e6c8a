package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** `up` is disturbed by another laptop, an unplugged cable, or a user who tries to read keys. */
@Tag("up")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({
  "owner/up/",
  "owner/up/fleet/",
  "owner/up/host/",
  "owner/up/login/",
  "owner/up/seed/",
  "owner/up/ssh/",
  "owner/up/step/",
  "sh/ssh/"
})
class UpInterruptedHostsTest {
  private static final int WRONG_INPUT = 2;
  private static final String[] ALL = {Laptop.login(1), Laptop.login(2), Laptop.login(3)};

  @AutoClose private final Laptop laptop = Laptop.withHosts(UpInterruptedHostsTest.class, 3);

  @BeforeEach
  void bare() {
    laptop.forget();
    laptop.newCards(1, 2, 3);
    laptop.seedWithRelease(3);
  }

  @Test
  void onlyOneOfTwoLaptopsCreatesTheCluster() {
    Laptop other = laptop.another();
    other.seedWithRelease(3);

    List<Result> both =
        Stream.of(laptop, other).map(each -> Background.begin(() -> each.up(ALL))).toList().stream()
            .map(Background::end)
            .toList();

    both.forEach(result -> result.expect(0));
    assertThat(both)
        .extracting(Result::out)
        .filteredOn(out -> out.contains(Phrases.COPYING_CLUSTERS_SEED))
        .singleElement()
        .asString()
        .contains(Phrases.WAITING_FOR_ANOTHER_UP_TO_FINISH);
    assertThat(other.seed("birth.yml")).hasSameTextualContentAs(laptop.seed("birth.yml"));
    assertThat(other.seed("ca.pem")).hasSameTextualContentAs(laptop.seed("ca.pem"));

    Laptop late = both.get(0).out().contains(Phrases.COPYING_CLUSTERS_SEED) ? laptop : other;
    late.forget();
    assertThat(late.up(ALL).expect(0).out()).contains(Phrases.COPYING_NEWER_SEED_FROM + " ");
  }

  /** The hosts are known to be new, so the cluster cannot be running already. */
  @Test
  @Tag("variants")
  void startsTheClusterOnlyIfNoHostWouldRefuse() throws IOException {
    laptop.run("seed", "init", "--dir", "seed").expect(0);
    Files.delete(laptop.seed("birth.yml"));
    TestFolder.remove(laptop.seed("../seed-ca"));
    laptop
        .hosts
        .shell(1, "(nc -l -p 2379 >/dev/null 2>&1 </dev/null & echo $! >/run/nc)")
        .expect(0);
    for (String plan : new String[] {"", "--plan"}) {
      assertThat(laptop.up(plan).expect(WRONG_INPUT).err())
          .contains("error: " + TestHosts.name(1) + ": port 2379, " + Phrases.WHICH_ETCD_NEEDS);
    }
    laptop.hosts.shell(1, "kill $(cat /run/nc)").expect(0);

    String left = "mkdir -p /var/lib/etcd/member/wal; echo >/var/lib/etcd/member/wal/0.wal";
    laptop.hosts.shell(2, left).expect(0);
    assertThat(laptop.up().out()).doesNotContain(Phrases.FIRST_MEMBERS_START_TOGETHER);
    laptop.hosts.shell(2, "rm -r /var/lib/etcd").expect(0);

    laptop.up().expect(0);
  }

  @Test
  @Tag("variants")
  void theNextRunContinuesAfterAHostWasUnreachable() throws IOException {
    cutOffAt("copying ");
    assertThat(laptop.hosts.shell(1, "ls /var/lib/etcd/member").exit()).isNotZero();
    // Its card dies while the others wait for it.
    cutOffAt(Phrases.SETTING_UP_ETCD);
    laptop.newCards(2);
    laptop.up().expect(0);

    String settings = "tuning: {election-timeout: 6000}\n";
    Files.writeString(laptop.seed("cluster.yml"), settings, StandardOpenOption.APPEND);
    cutOffAt(Phrases.RESTART_ETCD);
    laptop.up().expect(0);
    assertThat(laptop.up().expect(0).out())
        .contains(TestHosts.name(2) + ": " + Phrases.NOTHING_TO_CHANGE);
  }

  /** The other user searches all readable files and command lines again and again. */
  @Test
  void anotherUserCanNeverReadAKey() {
    String reading =
        """
        echo 'PRIVATE KEY of nobody' >/tmp/control
        touch /tmp/go-on && chmod 644 /tmp/control /tmp/go-on
        setsid su -s /bin/sh daemon -c '
          while [ -e /tmp/go-on ]; do
            find /etc /root /tmp /run /var /proc/[0-9]*/cmdline /proc/[0-9]*/environ -type f ! -path /tmp/seen \\
              -size -64k -exec grep -ahs "PRIVATE[ ]KEY" {} +
          done' >/tmp/seen 2>/dev/null </dev/null &
        """;
    laptop.hosts.shell(1, reading).expect(0);

    laptop.up(ALL).expect(0);

    laptop.hosts.shell(1, "rm /tmp/go-on").expect(0);
    assertThat(laptop.hosts.exec(1, "sort", "-u", "/tmp/seen").expect(0).out())
        .isEqualTo("PRIVATE KEY of nobody\n");
  }

  /** Unplugs the second host when a run has reached this step there. */
  private void cutOffAt(String step) {
    assertThat(laptop.upCutOff(2, step))
        .contains(
            TestHosts.name(2) + " " + Phrases.CANNOT_BE_REACHED + ": ",
            "do: " + Phrases.CHECK_THAT_IT_IS_ON);
  }
}
