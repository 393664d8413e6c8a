package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the problems that `up` reports before it changes anything. */
class PreflightResultTest {
  private static final Instant NOW = ModelFleet.START;
  private static final String BOOT = "boot 5a0c8d7e";

  private static final TypedCommand LINE =
      new TypedCommand(
          List.of("up", "--etcd", "3.5.36", "--cluster", "my k3s"),
          List.of(),
          Duration.ZERO,
          UnfinishedCommand.NONE);

  @TempDir private Path folder;

  private final List<ModelPi> hosts = ModelFleets.bare().pis.subList(0, 3);

  private HostSurvey survey() {
    return new HostSurvey(ReachedHosts.of(hosts), List.of());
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
  void pisFromAStickAreNotBlamedForALostSeed() throws IOException {
    inventory("192.168.7.11", "192.168.7.12", "192.168.7.13");
    hosts.forEach(pi -> pi.report("token k3s-fc49a684"));

    assertThat(problems(survey()))
        .hasSize(3)
        .allSatisfy(
            problem ->
                assertThat(problem)
                    .contains("The stick is lost")
                    .doesNotContain("has a founding record"));
  }

  @Test
  void anotherSourceAddressStopsANewClusterButNoRepair() throws IOException {
    hosts
        .get(1)
        .answer(
            "network (?!ports).*",
            0,
            """
            route 192.168.7.11 192.168.7.11 dev wlan0 src 192.168.7.112
            2: eth0    inet 192.168.7.12/24 scope global eth0
            3: wlan0    inet 192.168.7.112/24 scope global wlan0
            """);
    String cause = "x-k3s-m-2 reaches the others from 192.168.7.112 (wlan0)";
    assertThat(problems(survey())).singleElement().asString().startsWith(cause);

    inventory("192.168.7.11", "192.168.7.12", "192.168.7.13");
    hosts.forEach(ReachedHosts::reportHealthy);
    assertThat(Spelled.texts(PreflightResult.of(survey(), seed(), LINE, NOW).warnings(seed())))
        .singleElement()
        .asString()
        .startsWith(cause);
  }

  @Test
  void reportsAPortThatIsInUse() {
    hosts.get(0).report("listener 0.0.0.0:2379 812/nginx:");
    hosts.get(1).report("listener ::ffff:192.168.7.12:2380 9/nc");
    // Other addresses, etcd itself, and this program while it waits are no conflict.
    hosts.get(1).report("listener 172.17.0.1:2379 9/nc");
    hosts.get(2).report("listener :::2379 77/etcd", "listener :::2380 78/java");
    assertThat(problems(survey()))
        .hasSize(2)
        .anyMatch(w -> w.startsWith("x-k3s-m-1: port 2379,") && w.contains("nginx: (PID 812)"))
        .anyMatch(w -> w.startsWith("x-k3s-m-2: port 2380,") && w.contains("nc (PID 9)"));
  }

  @Test
  void ignoresPortsIfTheUserIsNotRoot() {
    hosts.get(0).report("user 1000");
    hosts.get(0).report("listener :::2379 -");
    assertThat(problems(survey()))
        .singleElement()
        .asString()
        .contains(Phrases.THIS_USER_IS_NOT_ROOT);
  }

  @Test
  void reportsAClockThatIsAhead() {
    hosts.get(1).report("clock 1863000000");
    hosts.get(1).report("keeper ntpd");
    assertThat(problems(survey()))
        .containsExactly(
            "x-k3s-m-2: its clock says "
                + TimeFormat.date(Instant.parse("2029-01-13T12:00:00Z"))
                + ", and this machine's "
                + TimeFormat.date(NOW)
                + "\n  if this machine's is right: ssh root@192.168.7.12 'date -u"
                + " -s @1799582400; rc-service ntpd restart'; otherwise set this machine's");
  }

  /** A clock that is not synchronized is only behind after a boot, and is set. */
  @Test
  void reportsAWrongClockOnThisMachine() {
    hosts.forEach(host -> host.report("clock 1700000000"));
    assertThat(problems(survey())).isEmpty();
    hosts.get(2).report("synchronized /sbin/adjtimex");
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
    HostSurvey survey = ReachedHosts.survey(hosts, 2);
    assertThat(problems(survey))
        .containsExactly(
            "is off\n  look",
            "no cluster was started: its first members have to start together\n"
                + "  run the same command again once all of them answer; or start with the other"
                + " two, neither of which may fail until there is a third: etcd-bootstrap up --etcd"
                + " 3.5.36 --cluster 'my k3s' root@192.168.7.11 root@192.168.7.12");
    hosts.get(0).report("root tmpfs");
    assertThat(problems(ReachedHosts.survey(hosts, 1)).get(1))
        .startsWith("no card was erased, " + Phrases.NO_CLUSTER_WAS_STARTED + ": ")
        .endsWith(
            "; or start with the other one alone, and add more later: etcd-bootstrap up"
                + " --etcd 3.5.36 --cluster 'my k3s' root@192.168.7.11");
    // None can be left out once the seed lists the members.
    inventory("192.168.7.11", "192.168.7.12", "192.168.7.13");
    assertThat(problems(survey).get(1))
        .endsWith("  run the same command again once all of them answer");
  }

  @Test
  void reportsSwappedAddresses() throws IOException {
    inventory("192.168.7.11", "192.168.7.12", "192.168.7.13");
    hosts.forEach(ReachedHosts::reportHealthy);
    hosts.get(0).report("peer \"https://192.168.7.11:2380\"");
    hosts.get(1).report("peer \"https://192.168.7.13:2380\"");
    hosts.get(2).report("peer \"https://192.168.7.14:2380\"");
    assertThat(problems(survey())).isEmpty();
    hosts.get(2).reported = List.of("etcd runs", "peer \"https://192.168.7.12:2380\"");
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
    hosts.forEach(host -> host.report(BOOT));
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
    hosts.get(0).report("k3s-etcd /mnt/k3s/server/db/etcd");
    assertThat(problems(survey()))
        .singleElement()
        .asString()
        .startsWith("x-k3s-m-1: K3s already has its own etcd with data here");
  }

  /** On a member that has run, the command `k3s` handles it. */
  @Test
  void reportsAK3sAgentOnANewHost() {
    hosts.get(0).report("k3s-agent /etc/init.d/k3s-agent https://192.168.7.2:6443");
    ReachedHosts.reportHealthy(hosts.get(1));
    hosts.get(1).report("k3s-agent /etc/init.d/k3s-agent ");
    assertThat(problems(survey()))
        .filteredOn(wrong -> wrong.contains("agent"))
        .singleElement()
        .asString()
        .startsWith("x-k3s-m-1: K3s runs here as an agent of https://192.168.7.2:6443, ")
        .endsWith(
            ": k3s-agent-uninstall.sh; or leave this Pi out   # there: ssh root@192.168.7.11");
  }

  private String newInventory() {
    return PreflightResult.of(survey(), seed(), LINE, NOW).inventory().orElseThrow().text();
  }

  /** A release in the seed's folder is preferred to the recommended one. */
  @Test
  void aNewClusterGetsTheRecommendedEtcdOrTheOneInTheSeed() throws IOException {
    String recommended = "version: " + PinnedReleases.load().recommended();
    assertThat(newInventory()).contains(recommended);
    addRelease("3.5.30", "amd64");
    assertThat(newInventory()).contains(recommended);
    addRelease("3.5.9", "arm64");
    addRelease("3.5.30", "arm64");
    assertThat(newInventory()).endsWith("\netcd: {version: 3.5.30}\n");
    addRelease(PinnedReleases.load().recommended().toString(), "arm64");
    addRelease("3.7.4", "arm64");
    assertThat(newInventory()).contains(recommended);
  }

  private void addRelease(String version, String architecture) throws IOException {
    Files.createDirectories(folder.resolve("seed"));
    String name = "etcd-v%s-linux-%s.tar.gz".formatted(version, architecture);
    Files.createFile(folder.resolve("seed").resolve(name));
  }
}
