package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.seed.NewClusterFile;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.alpine.AlpineInstallation;
import io.github.etcdbootstrap.owner.up.etcd.ShrinkDatabases;
import io.github.etcdbootstrap.owner.up.fleet.LookAtHosts;
import io.github.etcdbootstrap.owner.up.fleet.UpdateSeed;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Job.DefragJob;
import io.github.etcdbootstrap.owner.up.host.Job.DestroyJob;
import io.github.etcdbootstrap.owner.up.host.Job.LockoutJob;
import io.github.etcdbootstrap.owner.up.host.Job.RemovalJob;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.Job.VolumeRestoreJob;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings.Copies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Walks all steps of `up --plan` with each option, and checks that it cannot change anything. */
class UpPlanTest {
  @TempDir private Path top;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(4, done);
  private Optional<EtcdVersion> etcd = Optional.empty();
  private List<Destination> named = List.of();

  /** A command line, and a part of the plan that it leads to. */
  private enum Typed {
    NOTHING("x-k3s-m-1: copy what has changed there, then update etcd"),
    DEFRAG("x-k3s-m-2: shrink its database: 91 MB, of which 30 MB is in use"),
    K3S(
        """
        x-k3s-m-3: install K3s (channel stable)
        copy K3s' volumes to other Pis every night. To do without, add: --volume-copies off"""),
    RESTORE("The etcd cluster \"k3s\" is running. This restores "),
    ALERT("save the address for messages, and send a first one"),
    K3S_ADDRESS("save 192.168.7.10 as K3s' address"),
    VOLUME_COPIES("turn copies of K3s' volumes to `off`"),
    RESTORE_VOLUME("restore the volume home/photos"),
    AGENT("x-k3s-m-4: install the K3s agent"),
    REMOVE("x-k3s-m-3 leaves the cluster \"k3s\". K3s, etcd and their data are deleted there."),
    REMOVE_ALL("This deletes K3s with everything in it, etcd and their data on x-k3s-m-1, "),
    UPDATE("x-k3s-m-1: update 2 packages, restart if needed"),
    REBOOT("x-k3s-m-3: restart"),
    REPLACE("x-k3s-m-3: copy its volumes once more, and switch it off for a new card"),
    STOLEN("x-k3s-m-3 is removed from the cluster");

    private final String planned;

    Typed(String planned) {
      this.planned = planned;
    }
  }

  @BeforeEach
  void aHealthyCluster() throws IOException {
    List<Map.Entry<String, String>> members =
        IntStream.rangeClosed(1, 3)
            .mapToObj(number -> Map.entry("x-k3s-m-" + number, "192.168.7.1" + number))
            .toList();
    maker(folder())
        .make(Optional.of(NewClusterFile.of("k3s", members, Optional.empty(), Optional.empty())));
    Files.write(top.resolve("backup.db"), TestDatabase.snapshot());
    Content birth = folder().read("birth.yml").orElseThrow();
    String clock = "clock " + new SystemClock().now().getEpochSecond();
    hosts.forEach(host -> host.look.replaceAll(line -> line.replaceFirst("clock .*", clock)));
    hosts.forEach(
        host -> host.look.replaceAll(line -> line.replaceFirst("address .*", "$0 eth0 24")));
    for (FakeRemote host : hosts.subList(0, 3)) {
      host.healthy().seed.put("birth.yml", birth);
      host.look.add("data /var/lib/etcd/member/wal/0.wal");
    }
    hosts
        .get(0)
        .says
        .put(
            "update plan",
            "change Upgrading musl (1.2.5-r8 -> 1.2.5-r9)\nchange Installing acct (6.6.4-r0)");
    hosts
        .get(1)
        .look
        .addAll(
            List.of(
                "etcd_mvcc_db_total_size_in_bytes 9.1e+07",
                "etcd_mvcc_db_total_size_in_use_in_bytes 3e+07"));
  }

  private OwnersFolder folder() {
    return OwnersFolder.at(top.resolve("seed").toString());
  }

  private SeedMaker maker(OwnersFolder seed) {
    return SeedMaker.quiet(
        seed, seed.related(top.resolve("seed-ca").toString()), new SystemClock());
  }

  /** Returns the hosts as `up --plan` gets them. */
  private UpContext readOnly(List<FakeRemote> reached) {
    OwnersFolder seed = folder().readOnly();
    RemoteHosts ssh =
        (to, mayAsk) ->
            reached.stream()
                .filter(host -> host.look.contains("reached " + to.host()))
                .findFirst()
                .orElseThrow(() -> new HostFailure("off", "on"));
    Content none = Content.of("");
    return TestContext.of(
        new UpSeed(seed, maker(seed), "k3s", etcd),
        new TypedCommand(List.of(), named, Duration.ZERO, new SuggestedCommand("")),
        ssh.readOnly(),
        new BootFiles(none, none, none, none, none),
        view,
        false);
  }

  private UpOptions options(Typed typed) {
    boolean installsK3s = typed == Typed.K3S || typed == Typed.AGENT;
    return new UpOptions(
        jobs(typed),
        false,
        new K3sRequest(installsK3s, false, InstallLine.USUAL, false, Optional.empty(), false),
        typed == Typed.AGENT ? List.of(Destination.of("root@192.168.7.14")) : List.of(),
        true,
        new UpOptions.SeedEdits(
            typed == Typed.ALERT ? Optional.of(Content.of("echo")) : Optional.empty(),
            typed == Typed.K3S_ADDRESS
                ? Optional.of(Content.of("192.168.7.10\n"))
                : Optional.empty(),
            Optional.empty(),
            typed == Typed.VOLUME_COPIES ? Optional.of(Copies.OFF) : Optional.empty()));
  }

  private List<Job> jobs(Typed typed) {
    if (typed == Typed.REMOVE) {
      named = List.of(Destination.of("root@192.168.7.13"));
    }
    return switch (typed) {
      case DEFRAG -> List.of(new DefragJob());
      case RESTORE -> List.of(RestoreJob.of(top.resolve("backup.db").toString()));
      case RESTORE_VOLUME -> List.of(new VolumeRestoreJob("home/photos", Optional.empty()));
      case REMOVE -> List.of(new RemovalJob("x-k3s-m-3"));
      case REMOVE_ALL -> List.of(new DestroyJob());
      case STOLEN -> List.of(new LockoutJob(Optional.of("x-k3s-m-3")));
      case UPDATE -> List.of(new SystemRequest(Work.UPDATE, Optional.empty(), Optional.empty()));
      case REBOOT -> List.of(new SystemRequest(Work.RESTART, Optional.empty(), Optional.empty()));
      case REPLACE -> List.of(SystemRequest.of(Work.REPLACE, "x-k3s-m-3"));
      default -> List.of();
    };
  }

  private int plan(UpOptions options, List<FakeRemote> reached) {
    UpContext readOnly = readOnly(reached);
    return new UpRun(readOnly, AlpineInstallation.of(readOnly, false), null).plan(options);
  }

  @ParameterizedTest
  @EnumSource
  void saysWhatEachOptionDoesAndChangesNothing(Typed typed) {
    Map<String, Content> before = files();
    List<FakeRemote> reached = typed == Typed.STOLEN ? hosts.subList(0, 2) : hosts;

    int exit = plan(options(typed), reached);

    assertThat(String.join("\n", view.said)).contains(typed.planned);
    assertThat(exit).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(files()).isEqualTo(before);
  }

  /**
   * The third member is a K3s server with a volume and a note. A warning may say what is unknown.
   */
  @ParameterizedTest
  @EnumSource
  void failsOrPlansTheSameIfAQuestionFails(Typed typed) throws IOException {
    for (FakeRemote host : hosts) {
      host.says.put("minions", FailingQuestions.stored("node"));
      if (typed != Typed.REPLACE) {
        host.says.put("persistentvolumes", FailingQuestions.stored("volume"));
      }
      host.says.put("keys", "/etcd-bootstrap/system/x-k3s-m-3\n2026-11-01 closed");
    }
    List<FakeRemote> reached = typed == Typed.STOLEN ? hosts.subList(0, 2) : hosts;
    FailingQuestions.check(
        () ->
            new FailingQuestions.Job(
                hosts,
                () -> {
                  view.said.clear();
                  boolean isPlanned =
                      List.of(ExitCode.OK, ExitCode.CHANGES_PENDING)
                          .contains(plan(options(typed), reached));
                  view.said.removeIf(line -> line.startsWith("warning: "));
                  return isPlanned ? Optional.of(List.copyOf(view.said)) : Optional.empty();
                }));
  }

  private Map<String, Content> files() {
    Map<String, Content> all = new TreeMap<>();
    try (Stream<Path> files = Files.walk(top)) {
      for (Path file : files.toList()) {
        all.put(
            file.toString(),
            Content.of(Files.isDirectory(file) ? new byte[0] : Files.readAllBytes(file)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all;
  }

  /** Without certificates, and then also without an inventory. */
  @Test
  void plansANewCluster() {
    folder().names().forEach(folder()::remove);
    String inventory = "cluster: k3s\nmembers:\n  x-k3s-m-4: 192.168.7.14\n";
    folder().replace("cluster.yml", Content.of(inventory), Folder.Access.ALL);
    assertThat(plan(options(Typed.K3S), hosts)).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(view.said)
        .contains(
            "x-k3s-m-4: copy this program and its files there, then set up etcd",
            "x-k3s-m-4: install K3s (channel stable)")
        .anyMatch(said -> said.endsWith("client.pem: issue it, because it was missing"));

    folder().remove("cluster.yml");
    named = List.of(Destination.of("root@192.168.7.14"));
    assertThat(plan(options(Typed.K3S), hosts)).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(view.said).anyMatch(said -> said.startsWith("create a seed in " + folder().place()));
  }

  @Test
  void checksTheNetworkOfANewAgent() {
    hosts.get(3).look.add("address 10.42.0.14 eth1 24");
    assertThatThrownBy(() -> plan(options(Typed.AGENT), hosts))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(Phrases.THIS_HOST_USES + " 10.42.0.14 (eth1)");
  }

  @Test
  void namesTheVersionsOnTheWayToAnother() {
    etcd = Optional.of(new EtcdVersion(3, 6, 17));
    hosts.get(0).says.put("members", "1, started, x-k3s-m-1, https://192.168.7.11:2380, , false");
    hosts
        .subList(0, 3)
        .forEach(host -> host.look.add("etcd_server_version{server_version=\"3.5.2\"} 1"));
    assertThat(plan(options(Typed.NOTHING), hosts)).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(view.said)
        .anyMatch(said -> said.matches("etcd 3\\.5\\.2 → 3\\.5\\.\\d+ → 3\\.6\\.17"));
  }

  /** This is what ensures that the plan of a new step cannot change anything either. */
  @Test
  void hostsAndSeedCannotBeChanged() {
    UpContext readOnly = readOnly(hosts);
    Fleet found =
        new LookAtHosts(readOnly, /* adoptsSpareCards= */ true)
            .plan(Fleet.unknown())
            .after()
            .orElseThrow();
    for (UnaryOperator<Fleet> change :
        List.<UnaryOperator<Fleet>>of(
            fleet -> run(new UpdateSeed(readOnly, new SystemClock()), fleet),
            fleet -> run(new ShrinkDatabases(true, view), fleet.with(succeeded(fleet))))) {
      assertThatThrownBy(() -> change.apply(found))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageStartingWith("`up --plan` must not ");
    }
  }

  private static Fleet run(FleetStep step, Fleet fleet) {
    return step.run(fleet);
  }

  private static List<HostResult> succeeded(Fleet fleet) {
    return fleet.hosts().stream().map(host -> HostResult.of(host, 0)).toList();
  }
}
