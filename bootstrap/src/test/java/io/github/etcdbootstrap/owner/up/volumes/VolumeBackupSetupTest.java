package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings.Copies;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which hosts get what for copies of K3s' volumes. */
class VolumeBackupSetupTest {
  private static final List<Member> MEMBERS = ExampleCluster.spec().members();
  private static final String JOB = "/etc/periodic/hourly/k3s-volumes";
  private static final String SERVICE = "/etc/init.d/volume-store";

  private static final List<K3sNode> NODES =
      List.of(
          VolumesBuilder.node("x-k3s-m-1", "server"),
          VolumesBuilder.node("x-k3s-m-2", "server", "--data-dir", "/mnt/k3s"),
          VolumesBuilder.node("x-k3s-m-3", "server"),
          VolumesBuilder.node("x-k3s-a-1", "agent"));

  @TempDir private Path folder;
  private final List<String> done = new ArrayList<>();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private final RecordedProgress view = new RecordedProgress();
  private List<K3sNode> nodes = NODES;
  private UpSeed seed;

  @BeforeEach
  void copyVolumes() {
    seed = VolumesBuilder.seed(folder, Copies.ON);
  }

  private int run() {
    done.clear();
    VolumeBackupSetup copies = new VolumeBackupSetup(seed, MEMBERS, view, new SuggestedCommand(""));
    int onNodes = copies.onNodes(FakeRemote.reached(hosts), () -> nodes);
    return Math.max(onNodes, copies.onMembers(FakeRemote.reached(hosts)));
  }

  private String settings(K3sNode node) {
    VolumeFiles files =
        new VolumeFiles(seed.folder(), VolumeSettings.in(seed.folder()).orElseThrow(), MEMBERS);
    return files.ofNode(node, K3sNode.storage(NODES)).stream()
        .filter(file -> file.path().name().equals("settings"))
        .map(file -> file.content().text())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aNodeCopiesToTheTwoMembersThatFollowIt() {
    assertThat(settings(NODES.get(1)))
        .isEqualTo(
            """
            name x-k3s-m-2
            storage /mnt/k3s/storage
            hour 2
            store 192.168.7.13
            store 192.168.7.11
            """);
    assertThat(settings(NODES.get(2)).lines())
        .containsSubsequence("store 192.168.7.11", "store 192.168.7.12");
    assertThat(settings(NODES.get(3)).lines().filter(line -> line.startsWith("store ")))
        .as("an agent is not a member")
        .hasSize(2);
  }

  @Test
  void eachNodeHasAPasswordThatOnlyItsOwnCardGets() {
    assertThat(run()).isZero();

    for (FakeRemote host : hosts) {
      String name = host.reached().name();
      String password = new VolumeKeys(seed.folder()).of(name).orElseThrow();
      assertThat(hosts.stream().filter(any -> any.given.toString().contains(password)))
          .containsExactly(host);
      assertThat(done)
          .containsSubsequence(
              name + " k3s-volumes install", name + " take", name + " volume-store install");
      assertThat(host.given.toString())
          .contains("x-k3s-m-1:{SHA}", "x-k3s-m-2:{SHA}", "x-k3s-m-3:{SHA}");
    }
  }

  /** Makes a host report what it has got. */
  private void report(FakeRemote host) {
    VolumeFiles files =
        new VolumeFiles(seed.folder(), VolumeSettings.in(seed.folder()).orElseThrow(), MEMBERS);
    K3sNode node = VolumesBuilder.node(host.reached().name());
    List<NodeFile> all = new ArrayList<>(files.ofNode(node, K3sNode.storage(NODES)));
    all.add(new VolumeKeys(seed.folder()).file(host.reached(), node.name()));
    all.addAll(files.ofStore());
    all.forEach(file -> reportSum(host, file.path(), file.content()));
    reportSum(host, HostPath.of(JOB), Content.of("job"));
    reportSum(host, HostPath.of(SERVICE), Content.of("service"));
  }

  private static void reportSum(FakeRemote host, HostPath path, Content content) {
    host.look.add("sum %s  %s".formatted(content.sum().hex(), path));
  }

  @Test
  void changesNothingIfAllIsThere() {
    run();
    hosts.forEach(this::report);

    assertThat(run()).isZero();

    assertThat(done).isEmpty();
  }

  /** After a change of the CA, no node would trust its old certificate. */
  @Test
  void restartsAStaleStore() {
    run();
    hosts.forEach(this::report);
    hosts.get(1).look.add("stale-store yes");

    assertThat(run()).isZero();

    assertThat(done).containsExactly("x-k3s-m-2 volume-store install");
  }

  /** A later run tries again, and this machine has no password for copies that do not exist. */
  @Test
  void goesOnIfTheMirrorLacksAProgram() {
    hosts.get(0).exits.put("k3s-volumes install", 3);

    assertThat(run()).isZero();

    assertThat(view.said)
        .anyMatch(said -> said.startsWith("warning: x-k3s-m-1: K3s' volumes there are not"));
    assertThat(folder.resolve("volume-keys/x-k3s-m-1")).doesNotExist();
    assertThat(folder.resolve("volume-keys/x-k3s-m-2")).exists();
  }

  /** Another laptop has set up the copies. */
  @Test
  void takesThePasswordsFromTheCards() {
    FakeRemote host = hosts.get(0);
    reportSum(host, VolumeFiles.FOLDER.child("password"), Content.of("drawn elsewhere\n"));
    host.says.put("/etc/etcd-bootstrap/volumes/password", "drawn elsewhere\n");

    run();

    assertThat(folder.resolve("volume-keys/x-k3s-m-1")).hasContent("drawn elsewhere");
    assertThat(host.given.toString()).doesNotContain("drawn elsewhere");
  }

  @Test
  void takesTheJobsOffWhenCopiesAreTurnedOff() {
    run();
    hosts.forEach(this::report);
    VolumeSettings.save(seed.folder(), Copies.OFF);

    assertThat(run()).isZero();

    assertThat(done)
        .hasSize(6)
        .contains("x-k3s-m-1 k3s-volumes remove", "x-k3s-m-3 volume-store remove");
    assertThat(folder.resolve("volume-keys/x-k3s-m-1")).as("its copies stay").exists();
  }

  @Test
  void membersStoreNothingIfTheOwnersPlaceIsEnough() {
    VolumeSettings.save(seed.folder(), Copies.ELSEWHERE);
    seed.folder().replace(Seed.VOLUME_STORE, Content.of("/mnt/nas\n"), Folder.Access.ALL);

    run();

    assertThat(done).noneMatch(line -> line.contains("volume-store"));
    assertThat(settings(NODES.get(0))).doesNotContain("store ");
    assertThat(hosts.get(0).given.toString()).contains("RESTIC_REPOSITORY=/mnt/nas\n");
  }

  /** A Pi that was off gets its new password later, and the old one never comes back from it. */
  @Test
  void replacesAllPasswordsAfterATheft() {
    run();
    String before = password("x-k3s-m-1");
    hosts.forEach(this::report);

    VolumeBackupSetup.replacePasswords(seed.folder(), Optional.of("x-k3s-m-3"));
    VolumeBackupSetup.replacePasswords(seed.folder(), Optional.of("x-k3s-m-3"));
    hosts.forEach(host -> host.says.put("/etc/etcd-bootstrap/volumes/password", before));
    run();

    assertThat(password("x-k3s-m-1")).isNotEqualTo(before);
    assertThat(hosts.get(0).given).anyMatch(given -> given.contains(password("x-k3s-m-1")));
    assertThat(done)
        .filteredOn(line -> line.contains("install"))
        .as("members get the new logins")
        .hasSize(3)
        .allMatch(line -> line.endsWith("volume-store install"));
    assertThat(folder.resolve("volume-keys").toFile().list())
        .as("the volumes of the stolen Pi are still to be restored")
        .contains("x-k3s-m-3_lost")
        .doesNotContain("x-k3s-m-3_stolen");
  }

  /** A thief could read the old copies, but there may be no others yet. */
  @Test
  void oldCopiesGoAfterATheftOnceThereAreNewOnes() {
    String report =
        "{\"volumes\": [{\"claim\": \"home/photos\", \"good\": \"2026-12-20T02:00:00Z\"}]}";
    nodes =
        List.of(
            new K3sNode(
                "x-k3s-m-1",
                "",
                Optional.empty(),
                List.of("server"),
                true,
                VolumeReport.read(report)));
    run();
    String repository = Content.of(password("x-k3s-m-1")).sum().hex().substring(0, 16);
    VolumeBackupSetup.replacePasswords(seed.folder(), Optional.empty());
    report(hosts.get(0));
    run();
    assertThat(hosts.get(1).given.toString()).doesNotContain(repository);

    hosts
        .get(0)
        .says
        .put("k3s-volumes list", "pvc-1_home_photos\t2026-12-21T02:00:00Z\tgood\t5\tabc\tx\n");
    run();

    assertThat(hosts.get(1).given.toString()).contains("x-k3s-m-1/" + repository + "\n");
  }

  private String password(String node) {
    return new VolumeKeys(seed.folder()).of(node).orElseThrow();
  }
}
