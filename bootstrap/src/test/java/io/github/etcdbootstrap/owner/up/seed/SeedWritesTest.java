package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.k3s.VolumePassword;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.pki.ExamplePairs;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.K3sLogin;
import io.github.etcdbootstrap.core.seed.KubeconfigFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.owner.seed.CardRelease;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What {@link SeedIntake} writes, keeps and names, without a whole command. */
class SeedWritesTest {
  private static final Birth BIRTH = ExampleCluster.BIRTH;
  private static final Mark MARK =
      ExampleCluster.mark(BIRTH, Mark.State.STARTED, ExampleCluster.INSTALL_ID);

  private final ModelFleet fleet = ModelFleets.bare();
  private final OwnersFolder seed = fleet.seed();
  private final ReplacedFiles replaced = new ReplacedFiles(seed);
  private final List<String> said = new ArrayList<>();
  private final SeedIntake intake = new SeedIntake(seed, said::add);

  private void write(Map<String, Content> files) {
    seed.make(Folder.Access.ALL);
    files.forEach((name, content) -> seed.replace(name, content, Folder.Access.ALL));
  }

  private NewerSeed newer(String here, String host) {
    SeedCopy own = ExampleCopies.here(here);
    write(own.files());
    List<SeedCopy> copies = ExampleCopies.hosts(host);
    SeedMerge.Merged merged =
        SeedMerge.of(own, copies, ExampleCopies.cluster("?"), Optional.empty());
    return new NewerSeed(own, merged, List.of(), copies, false);
  }

  private String accessTo(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(seed.nameOf(name))));
  }

  @Test
  void aNewerSeedIsWrittenAndWhatItReplacesIsKept() throws IOException {
    NewerSeed newer = newer("1 store1 conf1 a1 +a1", "2 hosts mirror1 conf2 b1 +a1 +b1");

    intake.takeSeed(newer);

    assertThat(new SeedSync(seed).here().files()).isEqualTo(newer.merged.files());
    assertThat(new SeedSync(seed).here().revision()).isEqualTo(newer.merged.revision());
    assertThat(replaced.versionsOf(Seed.VOLUME_STORE)).containsExactly(Content.of("store1"));
    assertThat(replaced.versionsOf(CertificateFiles.CA)).isEmpty();
    assertThat(accessTo("client-key.pem")).isEqualTo("rw-------");
    assertThat(accessTo("client.pem")).isEqualTo("rw-r--r--");
    assertThat(SpareCards.areUnknown(seed)).isFalse();
    assertThat(said).hasSize(2).startsWith("seed: added registries.yaml");
    assertThat(said.get(1))
        .contains("cluster.yml (manage-hosts), conf.yml.in and volume-store (removed);");
  }

  @Test
  void aFirstFetchTakesTheBirthAndTheMarks() {
    SeedCopy here = new SeedSync(seed).here();
    List<SeedCopy> copies =
        List.of(SeedCopy.onHost("pi1", Map.of(MARK.fileName(), MARK.toContent())));
    SeedMerge.Merged merged =
        new SeedMerge.Merged(ExampleCopies.here("1"), List.of(), List.of(), Optional.empty());
    fleet.pi(1).write(Layout.PRIVATE_SEED.child(Birth.FILE).value(), BIRTH.toContent().text());

    intake.takeSeed(new NewerSeed(here, merged, List.of(fleet.pi(1).reached()), copies, true));

    assertThat(seed.read(Birth.FILE)).contains(BIRTH.toContent());
    assertThat(new SeedSync(seed).here().hasMarkOf(ExampleCluster.member(1))).isTrue();
    assertThat(SpareCards.areUnknown(seed)).isTrue();
    assertThat(said).containsExactly("seed: added birth.yml", "seed: added ca.pem and cluster.yml");
  }

  /** With ca.pem or the revision, the files that are left would count as later edits. */
  @Test
  void anInterruptedFetchLeavesNoAuthorityAndNoRevision() throws IOException {
    NewerSeed newer = newer("0 -ca.pem", "1 store1");
    Files.createDirectory(Path.of(seed.nameOf(Seed.VOLUME_STORE)));

    assertThatThrownBy(() -> intake.takeSeed(newer)).hasMessageContaining(Seed.VOLUME_STORE);

    assertThat(seed.names()).doesNotContain(CertificateFiles.CA, Seed.REVISION);
  }

  @Test
  void theMarksOnTheCardsAreTaken() {
    write(Map.of());
    fleet.pi(1).write(Layout.MARKS.child(MARK.fileName()).value(), MARK.toContent().text());

    intake.takeMarks(List.of(fleet.pi(1).reached()), fleet.now());

    assertThat(seed.asSeed().list(Seed.MARKS)).containsExactly(MARK.fileName());
  }

  @Test
  void noSecretIsLostOrReadableForOthers() throws IOException {
    write(Map.of(Seed.K3S_TOKEN, Content.of("old")));
    Token token = Token.of("new").orElseThrow();
    K3sLogin login = new K3sLogin(ExamplePairs.authority(1), ExamplePairs.named("a1"), 6443);

    assertThat(intake.takeToken(token)).isTrue();
    assertThat(intake.takeToken(token)).isFalse();
    intake.takeKubeconfig(login, "https://first:6443");
    write(Map.of(Seed.KUBECONFIG, Content.of("{")));
    intake.takeKubeconfig(login, "https://first:6443");
    intake.takeKubeconfig(login, "https://second:6443");
    intake.takeFileOfStore("store.key", "key");
    intake.takeVolumePassword("m1", new VolumePassword("first"));
    intake.takeVolumePassword("m1", new VolumePassword("second"));
    intake.keepVolumePassword("m1", new VolumePassword("card"));

    assertThat(seed.read(Seed.K3S_TOKEN)).contains(Content.of("new\n"));
    assertThat(replaced.versionsOf(Seed.K3S_TOKEN)).containsExactly(Content.of("old"));
    assertThat(seed.read(Seed.OLD_KUBECONFIG)).contains(Content.of("{"));
    assertThat(KubeconfigFile.serverIn(seed)).contains("https://second:6443");
    assertThat(seed.read("volume-keys/m1")).contains(Content.of("second\n"));
    assertThat(replaced.versionsOf("volume-keys/m1"))
        .containsOnly(Content.of("first\n"), Content.of("card\n"));
    assertThat(said).last().asString().contains("kept the password");
    assertThat(accessTo("store.key")).isEqualTo("rw-------");
    assertThat(accessTo(Seed.VOLUME_KEYS)).isEqualTo("rwx------");
  }

  @Test
  void aNoteIsOnlyNamedAndKeptIfItLosesALine() {
    write(Map.of());
    ReachedHost agent = fleet.pi(1).reached();
    fleet.pi(2).report("name localhost");
    intake.takeAgent(fleet.pi(2).reached());
    intake.takeVolumeDisks(List.of());
    assertThat(seed.names()).doesNotContain(Seed.AGENTS);
    intake.takeAgent(agent);
    intake.takeMacAddresses(List.of(agent), host -> Optional.of(host.name()));
    intake.takeAlpineRelease(3, 22);
    intake.takeVolumeDisks(List.of("m1 photos /mnt"));
    assertThat(seed.names())
        .contains(Seed.AGENTS, MacAddresses.FILE, CardRelease.FILE, Seed.VOLUME_DISKS);
    intake.takeVolumeDisks(List.of());
    assertThat(seed.names()).doesNotContain(Seed.VOLUME_DISKS);
    assertThat(said).isEmpty();

    intake.takeAgent(ExampleCluster.member(1), Destination.of("root@192.168.7.40"));

    assertThat(said).singleElement().asString().contains("changed agents.yml");
    assertThat(replaced.versionsOf(Seed.AGENTS)).hasSize(1);
  }
}
