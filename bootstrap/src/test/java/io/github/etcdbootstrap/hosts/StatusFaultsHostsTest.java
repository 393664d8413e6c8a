package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.Fault;
import io.github.etcdbootstrap.hosts.support.Faults;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.KeepalivedOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.ResticOnLaptop;
import io.github.etcdbootstrap.hosts.support.Sample;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * One cluster grows from a single member to three with K3s and an agent. `status` has to call it
 * well at each stage, to find each of the {@link Faults}, and to print the command that cures it.
 *
 * <p>`-Dfaults=PATTERN` selects faults by their names. `-Dstatus.jar=FILE` also prints the verdicts
 * and the time of another build.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("up")
@Covers({
  "core/status/",
  "member/status/",
  "sh/lib/disk-functions",
  "sh/lib/exit-functions",
  "sh/lib/k3s-start-functions",
  "sh/lib/service-functions",
  "sh/lib/snapshot-functions",
  "owner/up/FilesOfUp",
  "sh/status/"
})
class StatusFaultsHostsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final List<Integer> ALL = List.of(1, 2, 3, Faults.AGENT);
  private static final Pattern SELECTED = Pattern.compile(System.getProperty("faults", ""));
  private static final Pattern FIRST_COMMAND =
      Pattern.compile("(?m)^  do: .*?(?<=: )((java -jar|ssh) .*)$");

  @AutoClose
  private final Laptop laptop = Laptop.withHosts(StatusFaultsHostsTest.class, ALL.size());

  private final Faults faults = new Faults(laptop);
  private final Optional<Laptop> otherBuild =
      Optional.ofNullable(System.getProperty("status.jar")).map(Path::of).map(laptop::with);

  private static String verdict(String screen) {
    return screen.lines().findFirst().orElse("");
  }

  private String status() {
    return laptop.run("status").out();
  }

  /** Returns the first screen whose verdict begins with a word and names something. */
  private String await(String word, String subject) {
    List<String> screens = new ArrayList<>();
    Wait.pass(
        PATIENCE,
        () -> {
          screens.add(0, status());
          System.out.println("  " + verdict(screens.get(0)));
          return verdict(screens.get(0)).startsWith(word)
              && verdict(screens.get(0)).contains(subject);
        });
    assertThat(verdict(screens.get(0))).as(screens.get(0)).startsWith(word).contains(subject);
    return screens.get(0);
  }

  @Test
  @Order(1)
  void aNewClusterIsWellWithOneMemberAndWithThree() {
    laptop.hosts.switchOff(Faults.WITH_OWN_CLOCK);
    laptop.hosts.clock(Faults.WITH_OWN_CLOCK, Instant.now());
    laptop.hosts.boot(Faults.WITH_OWN_CLOCK);
    laptop.hosts.clockRight(Faults.WITH_OWN_CLOCK);
    laptop.letIn(Faults.WITH_OWN_CLOCK);
    laptop.seedWithRelease(1);
    laptop.up().expect(0);
    assertThat(status()).startsWith(Phrases.ALL_IS_WELL + ": " + Phrases.ETCD_RUNS_ON + " 1 Pi.\n");

    laptop.up(Laptop.login(2), Laptop.login(3)).expect(0);
    assertThat(status())
        .startsWith(Phrases.ALL_IS_WELL + ": " + Phrases.ETCD_RUNS_ON + " 3 Pis.\n");
    assertThat(laptop.hosts.exec(2, "etcd-bootstrap", "status").out())
        .startsWith(Phrases.ALL_IS_WELL)
        .contains(Phrases.NOT_LOOKED_AT);
  }

  @Test
  @Order(2)
  void writesNothingToACardOrItsLogs() {
    String logs = "cat /var/log/etcd/*.log /var/log/etcd-bootstrap.log | grep -c 192.168.7.1:";
    String lines = laptop.hosts.shell(1, logs).out();
    DiskSnapshot before = DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(1));
    status();
    assertThat(DiskSnapshot.ofAllButLogsAndData(laptop.hosts.disk(1)).changesSince(before))
        .isEmpty();
    assertThat(laptop.hosts.shell(1, logs).out()).isEqualTo(lines);
  }

  @TestFactory
  @Order(3)
  Stream<DynamicTest> findsFaultsWithoutK3s() {
    return rows(faults.withoutK3s());
  }

  @Test
  @Order(4)
  void isWellWithK3sAndAfterARestart() throws IOException {
    K3sOnLaptop.into(laptop.shared("k3s"), StatusFaultsHostsTest.class);
    KeepalivedOnLaptop.into(laptop);
    String restic = ResticOnLaptop.into(laptop);
    ALL.forEach(host -> laptop.hosts.shell(host, KeepalivedOnLaptop.APK + restic).expect(0));
    Files.writeString(laptop.seed("alert"), "/bin/cat\n");
    laptop
        .up("--k3s --yes --k3s-address 192.168.7.50 --agent", Laptop.login(Faults.AGENT))
        .expect(0);
    assertThat(status()).startsWith(Phrases.ALL_IS_WELL).contains("K3s on 4.\n");

    laptop.hosts.switchOff(ALL.toArray(Integer[]::new));
    laptop.hosts.boot(ALL.toArray(Integer[]::new));
    ALL.forEach(laptop::letIn);
    System.out.println(await(Phrases.ALL_IS_WELL, "K3s on 4."));
    otherBuild.ifPresent(this::compareTimes);
  }

  private void compareTimes(Laptop other) {
    for (int round = 0; round < 7; round++) {
      System.out.printf(
          "status: %.2f s, of the other build: %.2f s%n",
          laptop.run("status").seconds(), other.run("status").seconds());
    }
  }

  @TestFactory
  @Order(5)
  Stream<DynamicTest> findsFaultsWithK3s() {
    return rows(faults.withK3s());
  }

  /** An owner whose doas wants a password, on two Pis, and one who has no key. */
  @Test
  @Order(6)
  @Tag("variants")
  void saysWhatAUserCannotSee() throws IOException {
    Stream.of(1, 3)
        .forEach(host -> laptop.hosts.exec(host, "/opt/ssh/start-user", "doas").expect(0));
    Path logins = laptop.seed("ssh.yml");
    Files.writeString(logins, "x-k3s-m-1: pi@ADDRESS\nx-k3s-m-3: pi@ADDRESS\n");
    String screen = await("Unknown", "x-k3s-m-1");
    assertThat(screen)
        .contains("pi@192.168.7.11", "pi@192.168.7.13")
        .doesNotContain("warning: ", "error: ");

    Files.delete(laptop.key().resolveSibling("key"));
    assertThat(await("Unknown", "x-k3s-m-1")).contains("ssh-add");
  }

  private Stream<DynamicTest> rows(List<Fault> all) {
    return Sample.of(2, all)
        .filter(fault -> SELECTED.matcher(fault.name()).find())
        .map(fault -> DynamicTest.dynamicTest(fault.name(), () -> tryOutAndTell(fault)));
  }

  /** A row that fails spoils the next ones, so its failure is printed at once. */
  private void tryOutAndTell(Fault fault) {
    try {
      tryOut(fault);
      System.out.println("|   cured");
    } catch (AssertionError e) {
      System.out.println("| FAILED: " + fault.name() + ": " + e.getMessage());
      throw e;
    }
  }

  private void tryOut(Fault fault) {
    String screen;
    try {
      fault.cause().run();
      screen = await(fault.word() + ": ", fault.subject());
      otherBuild.ifPresent(
          other -> System.out.println("| other build: " + verdict(other.run("status").out())));
    } finally {
      fault.byHand().run();
    }
    System.out.printf("| %s: %s%n", fault.name(), verdict(screen));
    if (fault.hasCommand()) {
      Matcher command = FIRST_COMMAND.matcher(screen.split("\nnote: ")[0]);
      assertThat(command.find()).as(screen).isTrue();
      System.out.println("|   " + command.group(1));
      laptop.type(command.group(1), "yes").expect(0);
    }
    Wait.until("it is cured", PATIENCE, fault.isCured());
    await(Phrases.ALL_IS_WELL, "");
  }
}
