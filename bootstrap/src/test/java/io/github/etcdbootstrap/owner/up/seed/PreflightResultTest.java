package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the problems that `up` reports before it changes anything. */
class PreflightResultTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);
  private static final String BOOT = "boot 5a0c8d7e";

  private static final TypedCommand LINE =
      new TypedCommand(
          List.of("up", "--etcd", "3.5.36", "--cluster", "my k3s"),
          List.of(),
          Duration.ZERO,
          new SuggestedCommand(""));

  @TempDir private Path folder;

  private final List<FakeRemote> hosts = FakeRemote.hosts(3, new ArrayList<>());

  private HostSurvey survey() {
    return new HostSurvey(FakeRemote.reached(hosts), List.of());
  }

  private UpSeed seed() {
    OwnersFolder place = OwnersFolder.at(folder.resolve("seed").toString());
    return new UpSeed(place, null, "k3s", Optional.empty());
  }

  private void inventory(String first, String second, String third) throws IOException {
    Files.createDirectories(folder.resolve("seed"));
    Files.writeString(
        folder.resolve("seed/cluster.yml"),
        "cluster: k3s\nmembers: {x-k3s-m-1: %s, x-k3s-m-2: %s, x-k3s-m-3: %s}\n"
            .formatted(first, second, third));
  }

  private List<String> problems(HostSurvey survey) {
    BadInput wrong =
        catchThrowableOfType(BadInput.class, () -> PreflightResult.of(survey, seed(), LINE, NOW));
    return wrong == null ? List.of() : wrong.problems().stream().map(Problem::toString).toList();
  }

  @Test
  void anotherSourceAddressStopsANewClusterButNoRepair() throws IOException {
    hosts
        .get(1)
        .says
        .put(
            "routes",
            """
            route 192.168.7.11 192.168.7.11 dev wlan0 src 192.168.7.112
            2: eth0    inet 192.168.7.12/24 scope global eth0
            3: wlan0    inet 192.168.7.112/24 scope global wlan0
            """);
    String cause = "x-k3s-m-2 reaches the others from 192.168.7.112 (wlan0)";
    assertThat(problems(survey())).singleElement().asString().startsWith(cause);

    inventory("192.168.7.11", "192.168.7.12", "192.168.7.13");
    hosts.forEach(FakeRemote::healthy);
    assertThat(PreflightResult.of(survey(), seed(), LINE, NOW).warnings(seed()))
        .singleElement()
        .asString()
        .startsWith(cause);
  }

  @Test
  void reportsAPortThatIsInUse() {
    hosts.get(0).look.add("listener 0.0.0.0:2379 812/nginx:");
    hosts.get(1).look.add("listener ::ffff:192.168.7.12:2380 9/nc");
    // Other addresses, etcd itself, and this program while it waits are no conflict.
    hosts.get(1).look.add("listener 172.17.0.1:2379 9/nc");
    hosts.get(2).look.addAll(List.of("listener :::2379 77/etcd", "listener :::2380 78/java"));
    assertThat(problems(survey()))
        .hasSize(2)
        .anyMatch(w -> w.startsWith("x-k3s-m-1: port 2379,") && w.contains("nginx: (PID 812)"))
        .anyMatch(w -> w.startsWith("x-k3s-m-2: port 2380,") && w.contains("nc (PID 9)"));
  }

  @Test
  void ignoresPortsIfTheUserIsNotRoot() {
    hosts.get(0).look.replaceAll(line -> line.equals("user 0") ? "user 1000" : line);
    hosts.get(0).look.add("listener :::2379 -");
    assertThat(problems(survey()))
        .singleElement()
        .asString()
        .contains(Phrases.THIS_USER_IS_NOT_ROOT);
  }

  @Test
  void reportsAClockThatIsAhead() {
    hosts.get(1).look.replaceAll(line -> line.replaceFirst("^clock .*", "clock 1863000000"));
    hosts.get(1).look.add("keeper ntpd");
    assertThat(problems(survey()))
        .containsExactly(
            "x-k3s-m-2: its clock says "
                + TimeFormat.date(Instant.parse("2029-01-13T12:00:00Z"))
                + ", and this machine's "
                + TimeFormat.date(Instant.parse("2027-01-15T08:00:00Z"))
                + "\n  if this machine's is right: ssh root@x-k3s-m-2 'date -u"
                + " -s @1800000000; rc-service ntpd restart'; otherwise set this machine's");
  }

  /** A clock that is not synchronized is only behind after a boot, and is set. */
  @Test
  void reportsAWrongClockOnThisMachine() {
    hosts.forEach(
        host -> host.look.replaceAll(l -> l.replaceFirst("^clock .*", "clock 1700000000")));
    assertThat(problems(survey())).isEmpty();
    hosts.get(2).look.add("synchronized /sbin/adjtimex");
    assertThat(problems(survey()))
        .singleElement()
        .asString()
        .startsWith("x-k3s-m-3: its clock says 2023-")
        .endsWith("\n  set this machine's clock: the one there is synchronized by NTP");
  }

  @Test
  void reportsOnlyTheMissingHostIfNoneWasReached() {
    Problem why = new Problem("root@one cannot be reached", "check that it is on");
    HostSurvey.Missing missing = new HostSurvey.Missing(Destination.of("root@one"), why);
    assertThat(problems(new HostSurvey(List.of(), List.of(missing))))
        .containsExactly(why.toString());
  }

  @Test
  void reportsAMissingFirstMember() throws IOException {
    HostSurvey survey = FakeRemote.survey(hosts, 2);
    assertThat(problems(survey))
        .containsExactly(
            "is off\n  look",
            "no cluster was started: its first members have to start together\n"
                + "  run the same command again once all of them answer; or start with the other"
                + " two, neither of which may fail until there is a third: etcd-bootstrap up --etcd"
                + " 3.5.36 --cluster 'my k3s' root@x-k3s-m-1 root@x-k3s-m-2");
    hosts.get(0).look.add(0, "root tmpfs");
    assertThat(problems(FakeRemote.survey(hosts, 1)).get(1))
        .startsWith("no card was erased, " + Phrases.NO_CLUSTER_WAS_STARTED + ": ")
        .endsWith(
            "; or start with the other one alone, and add more later: etcd-bootstrap up"
                + " --etcd 3.5.36 --cluster 'my k3s' root@x-k3s-m-1");
    // None can be left out once the seed lists the members.
    inventory("192.168.7.11", "192.168.7.12", "192.168.7.13");
    assertThat(problems(survey).get(1))
        .endsWith("  run the same command again once all of them answer");
  }

  @Test
  void reportsSwappedAddresses() throws IOException {
    inventory("192.168.7.11", "192.168.7.12", "192.168.7.13");
    hosts.forEach(FakeRemote::healthy);
    hosts.get(0).look.add("peer \"https://192.168.7.11:2380\"");
    hosts.get(1).look.add("peer \"https://192.168.7.13:2380\"");
    hosts.get(2).look.add("peer \"https://192.168.7.14:2380\"");
    assertThat(problems(survey())).isEmpty();
    hosts.get(2).look.add(0, "peer \"https://192.168.7.12:2380\"");
    assertThat(problems(survey()))
        .singleElement()
        .asString()
        .startsWith("x-k3s-m-2 and x-k3s-m-3 have swapped addresses")
        .contains(
            "give x-k3s-m-2 a third address, on the host and in ",
            "then change it to 192.168.7.12");
  }

  /** Containers on one machine have the same boot ID, but different addresses. */
  @Test
  void rejectsAMachineThatIsNamedTwice() {
    hosts.forEach(host -> host.look.add(BOOT));
    assertThat(survey().distinct(false).hosts()).hasSize(3);
    List<ReachedHost> twice =
        Stream.concat(survey().hosts().stream(), Stream.of(hosts.get(1).reached())).toList();
    HostSurvey survey = new HostSurvey(twice, List.of());
    assertThat(survey.distinct(true).hosts()).isEqualTo(twice.subList(0, 3));
    assertThat(catchThrowableOfType(BadInput.class, () -> survey.distinct(false)))
        .hasMessageContaining("are the same machine, x-k3s-m-2");
  }

  @Test
  void reportsTheBuiltInEtcdOfK3s() {
    hosts.get(0).look.add("k3s-etcd /mnt/k3s/server/db/etcd");
    assertThat(problems(survey()))
        .singleElement()
        .asString()
        .startsWith("x-k3s-m-1: K3s already has its own etcd with data here");
  }

  /** On a member that has run, the command `k3s` handles it. */
  @Test
  void reportsAK3sAgentOnANewHost() {
    hosts.get(0).look.add("k3s-agent /etc/init.d/k3s-agent https://192.168.7.2:6443");
    hosts.get(1).healthy().look.add("k3s-agent /etc/init.d/k3s-agent ");
    assertThat(problems(survey()))
        .filteredOn(wrong -> wrong.contains("agent"))
        .singleElement()
        .asString()
        .startsWith("x-k3s-m-1: K3s runs here as an agent of https://192.168.7.2:6443, ")
        .endsWith(": k3s-agent-uninstall.sh; or leave this Pi out   # there: ssh root@x-k3s-m-1");
  }

  private String newInventory() {
    return PreflightResult.of(survey(), seed(), LINE, NOW).inventory().orElseThrow().text();
  }

  /** A release in the seed's folder is preferred to the recommended one. */
  @Test
  void aNewClusterGetsTheRecommendedEtcdOrTheOneInTheSeed() throws IOException {
    String recommended = "\netcd: {version: %s}\n".formatted(PinnedReleases.load().recommended());
    assertThat(newInventory()).endsWith(recommended);
    addRelease("3.5.30", "amd64");
    assertThat(newInventory()).endsWith(recommended);
    addRelease("3.5.9", "arm64");
    addRelease("3.5.30", "arm64");
    assertThat(newInventory()).endsWith("\netcd: {version: 3.5.30}\n");
    addRelease(PinnedReleases.load().recommended().toString(), "arm64");
    addRelease("3.6.14", "arm64");
    assertThat(newInventory()).endsWith(recommended);
  }

  private void addRelease(String version, String architecture) throws IOException {
    Files.createDirectories(folder.resolve("seed"));
    String name = "etcd-v%s-linux-%s.tar.gz".formatted(version, architecture);
    Files.createFile(folder.resolve("seed").resolve(name));
  }
}
