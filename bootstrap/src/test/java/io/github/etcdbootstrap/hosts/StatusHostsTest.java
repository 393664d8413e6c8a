package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** `status` from the laptop and on a Pi, once and while it stays open. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("up")
@Covers({
  "core/status/",
  "member/command/",
  "member/status/",
  "member/wiring/",
  "owner/up/report/",
  "sh/lib/machine-*",
  "sh/ssh/report",
  "sh/ssh/vitals",
  "sh/status/"
})
class StatusHostsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Stands for the log of a kernel whose power supply is too weak. */
  private static final String WEAK_SUPPLY =
      """
      rm /bin/dmesg
      echo '#!/bin/sh
      for i in 1 2 3; do echo "[ $(cut -d " " -f 1 /proc/uptime)] hwmon hwmon1: Undervoltage detected!"; done' >/bin/dmesg
      chmod 755 /bin/dmesg
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(StatusHostsTest.class, 3);

  @BeforeAll
  void up() {
    SavedCluster.ETCD.putInto(laptop);
  }

  @Test
  @Order(1)
  void showsTheVerdictAndTheFiguresOfEachPi() {
    String shown = laptop.onTerminal("", "status", "--color", "never").expect(0).out();

    System.out.println(shown);
    assertThat(shown.strip())
        .startsWith(Phrases.ALL_IS_WELL + ": " + Phrases.ETCD_RUNS_ON + " 3 Pis.")
        .containsPattern("x-k3s-m-2 +(leader|follower) +\\d+ \\w+ +\\d+% +\\d+% +[\\d.]+ GB")
        .containsPattern("certificate +\\S+[.]pem expires on \\d{4}-")
        .doesNotContain("| NAME");
    assertThat(laptop.run("status", "--json").expect(0).out())
        .contains("\"allIsWell\": true")
        .doesNotContain("\"freeBytes\": null");
  }

  @Test
  @Order(2)
  void showsAFailureAndItsRepairWhileItStaysOpen() {
    Path log = laptop.seed("../log");
    TestFolder.remove(log);
    DiskSnapshot before = DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(1));
    Background<Result> watch =
        Background.begin(() -> laptop.onTerminal("", "status", "--watch", "--color", "never"));
    awaitScreen(log, Phrases.ALL_IS_WELL);
    assertThat(laptop.hosts.exec(1, "pidof", "java").out()).isEmpty();

    laptop.hosts.powerCut(3);
    awaitScreen(log, "x-k3s-m-3 " + Phrases.DOES_NOT_ANSWER);
    assertThat(DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(1)).changesSince(before))
        .isEmpty();
    laptop.hosts.boot(3);
    laptop.letIn(3);
    laptop.up().expect(0);
    awaitScreen(log, Phrases.ALL_IS_WELL);

    LocalCommand.run(
            Map.of(),
            PATIENCE,
            List.of("kill", "-TERM", Laptop.text(laptop.seed("../pid")).strip()))
        .expect(0);
    assertThat(watch.end().out())
        .containsSubsequence("\u001b[?1049h", "Ctrl-C ends this", "\u001b[?1049l");
  }

  private static void awaitScreen(Path log, String text) {
    long start = System.nanoTime();
    Wait.until(
        "the screen shows " + text,
        PATIENCE,
        () -> {
          String all = Laptop.text(log);
          return all.substring(all.lastIndexOf("\u001b[H") + 1).contains(text);
        });
    System.out.printf("%s: after %.1f s%n", text, (System.nanoTime() - start) / 1e9);
  }

  @Test
  @Order(3)
  void aWeakSupplyIsNamedEverywhereAndFailsNothing() {
    laptop.hosts.shell(2, WEAK_SUPPLY).expect(0);
    String weak = "the power supply of x-k3s-m-2 is too weak";

    assertThat(laptop.run("status").expect(0).out()).startsWith("Warning: " + weak);
    assertThat(laptop.hosts.exec(2, "etcd-bootstrap", "status").expect(0).out())
        .startsWith("Warning: " + weak);
    assertThat(laptop.hosts.exec(2, "etcd-bootstrap", "verify").expect(0).err())
        .contains("warning: " + weak);
    assertThat(laptop.up().expect(0).out()).contains("warning: " + weak);
    String name = laptop.run("report").expect(0).out().lines().findFirst().orElseThrow();
    assertThat(Laptop.text(laptop.seed("..").resolve(name.replace("written: ", ""))))
        .startsWith("Warning: " + weak)
        .containsOnlyOnce("Undervoltage detected!")
        .contains("detected! (3 times)");
  }
}
