package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.DiskSnapshot;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * A host has only Java, and a stick with the JAR and the seed. One command without options is
 * enough.
 */
@Tag("clusters")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Covers({
  "cli/",
  "core/command/",
  "core/message/",
  "core/seed/",
  "member/command/",
  "member/wiring/",
  "owner/command/",
  "owner/inventory/",
  "owner/seed/"
})
class OneCommandHostsTest {
  private static final String JAR = "/media/usb/etcd-bootstrap.jar";
  private static final Duration RUN = Duration.ofMinutes(6);
  private static final int FAILED = 1;
  private static final int REFUSED = 4;

  private final List<TestSeed> seeds = new ArrayList<>();
  private TestHosts hosts;

  @BeforeAll
  void up() {
    TestSeed empty = TestSeed.onStick();
    seeds.add(empty);
    hosts = TestHosts.up(OneCommandHostsTest.class, 1, "", empty.stick());
  }

  @AfterAll
  void down() {
    if (hosts != null) {
      hosts.close();
    }
    seeds.forEach(TestSeed::close);
  }

  @BeforeEach
  void bare() {
    hosts.newCard(1);
    hosts.unplug(1);
  }

  @AfterEach
  void off() {
    hosts.exec(1, "rc-service", "etcd", "stop");
  }

  @Test
  void findsTheSeedBesideTheJar() {
    plug(TestSeed.onStick(), "--members", "1", "--manage-hosts");
    becomesAClusterOfOne();
  }

  @Test
  @Tag("variants")
  void findsTheSeedInAFolderOfTheStick() {
    plug(TestSeed.inFolderOfStick(), "--members", "1", "--manage-hosts");
    becomesAClusterOfOne();
  }

  private void becomesAClusterOfOne() {
    Result result = hosts.exec(1, RUN, "java", "-jar", JAR);

    assertHealthy(result);
    System.out.printf("one command, a cluster of one: %.1f s%n", result.seconds());
  }

  /** Runs the printed commands for a stick word for word. The folder has a space in its name. */
  @Test
  @Tag("variants")
  void theStepsOfSeedInitWork() throws IOException {
    Path work = TestFolder.temporary("work");
    try {
      List<String> told = seedInit(work.resolve("edge seed"));
      plugStick(told.get(0));
      assertHealthy(hosts.exec(1, RUN, "sh", "-c", told.get(1)));
    } finally {
      TestFolder.remove(work);
    }
  }

  /** Fills an empty stick with a printed command, and plugs it in. */
  private void plugStick(String copy) {
    TestSeed stick = TestSeed.onStick();
    seeds.add(stick);
    String here = copy.replace(" /media/usb/", " " + stick.stick() + "/");
    LocalCommand.run(Map.of(), RUN, List.of("sh", "-c", here)).expect(0);
    hosts.plug(1, stick.stick());
  }

  /** Creates a seed for a single member, and returns the commands that `seed init` prints. */
  private List<String> seedInit(Path folder) throws IOException {
    TestSeed other = TestSeed.onStick();
    seeds.add(other);
    other.make("--members", "1", "--manage-hosts");
    List<String> init = new ArrayList<>(List.of("java", "-jar", "target/etcd-bootstrap.jar"));
    init.addAll(List.of("seed", "init", "--from", "" + other.file("cluster.yml")));
    init.addAll(List.of("--dir", folder.toString()));
    String said = LocalCommand.run(Map.of(), RUN, init).expect(0).out();
    for (Path file : TestFolder.list(other.folder())) {
      if (file.toString().endsWith(".tar.gz")) {
        Files.copy(file, folder.resolve(file.getFileName()));
      }
    }
    return said.lines().filter(line -> line.startsWith("     ")).map(String::strip).toList();
  }

  private static void assertHealthy(Result result) {
    assertThat(result.expect(0).lastLine())
        .startsWith("x-k3s-m-1 " + Phrases.IS_A_HEALTHY_MEMBER + " (");
  }

  /** If each host had its own copy, several could start a cluster. */
  @Test
  void startsNoClusterWithAPrivateSeed() {
    plug(TestSeed.inFolderOfStick(), "--manage-hosts");
    hosts.shell(1, "cp -r /media/usb/seed /root/seed").expect(0);
    DiskSnapshot before = DiskSnapshot.of(hosts.disk(1));

    Result result =
        hosts.exec(1, RUN, "java", "-jar", JAR, "apply", "--wait", "3", "--seed", "/root/seed");

    result.expect(REFUSED);
    assertThat(DiskSnapshot.of(hosts.disk(1)).changesSince(before)).isEmpty();
    assertThat(hosts.shell(1, "ls /root/seed/birth.yml").exit()).isNotZero();
    assertThat(birthIn(result).founders())
        .extracting(founder -> founder.name().value())
        .containsExactly("x-k3s-m-1", "x-k3s-m-2", "x-k3s-m-3");
  }

  /** Returns the birth.yml that the refusal prints. */
  private static Birth birthIn(Result refused) {
    String printed =
        refused
            .err()
            .lines()
            .dropWhile(line -> !line.contains("# " + Phrases.HOW_THIS_CLUSTER_WAS_BORN))
            .collect(Collectors.joining("\n", "", "\n"));
    return Birth.read("the refusal", Content.of(printed));
  }

  @Test
  void refusesASecondRunAtTheSameTime() {
    plug(TestSeed.onStick(), "--manage-hosts");
    // The shell in between keeps the command that enters the host from being stopped too.
    String run = "java -jar " + JAR + "; exit $?";
    Background<Result> first = Background.begin(() -> hosts.exec(1, RUN, "sh", "-c", run));
    Wait.until(
        "the first run stands still, with the lock",
        Duration.ofMinutes(2),
        () -> hosts.shell(1, "kill -STOP $(cat /run/etcd-bootstrap/lock)").exit() == 0);

    Result second = hosts.exec(1, RUN, "java", "-jar", JAR).expect(FAILED);

    hosts.shell(1, "kill -CONT $(cat /run/etcd-bootstrap/lock)").expect(0);
    assertThat(second.err()).contains(Phrases.ETCD_BOOTSTRAP_IS_ALREADY_RUNNING);
    assertThat(second.out()).isEmpty();
    assertThat(first.end().expect(0).out())
        .contains("1 of 3 up; run java -jar " + JAR + " " + Phrases.ON_THE_NEXT);
  }

  private void plug(TestSeed seed, String... options) {
    seeds.add(seed);
    seed.make(options);
    try {
      Files.copy(Path.of("target/etcd-bootstrap.jar"), seed.stick().resolve("etcd-bootstrap.jar"));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    hosts.plug(1, seed.stick());
  }
}
