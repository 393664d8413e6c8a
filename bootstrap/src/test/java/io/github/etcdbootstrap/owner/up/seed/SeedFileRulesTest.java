package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.FilesForUp;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.ReservedNames;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pins what happens to each file that released seeds have. */
class SeedFileRulesTest {
  private static final String SETTINGS =
      "alert k3s-address registries.yaml volumes.yml volume-store";
  private static final String OPTIONAL =
      SETTINGS + " conf.yml.in card-settings.yml agents.yml stolen-ssh-keys";
  private static final String COMMON = OPTIONAL + " cluster.yml ca.pem";
  private static final String PAIRS =
      "client.pem client-key.pem server.pem server-key.pem m1.pem m1-key.pem"
          + " volume_store.pem volume_store-key.pem";
  private static final String ON_MEMBERS = COMMON + " birth.yml revision.yml k3s-token " + PAIRS;
  private static final List<String> ALL =
      names(
          ON_MEMBERS,
          "members volume-keys volume-disks pi-settings pi-files kubeconfig kubeconfig.old",
          "snapshots next replaced cards.yml spare-cards known_hosts ssh-identities ssh.yml",
          "alpine-release erased-cards etcdctl.env first-message mac-addresses.yml stolen",
          "notes.txt");
  private static final Content INVENTORY =
      Content.of("cluster: edge\nmembers: {m1: 192.168.7.11}\n");
  private static final ClusterSpec SPEC = ClusterFile.read(ClusterSpec.FILE, INVENTORY);

  private static List<String> names(String... lists) {
    return List.of(String.join(" ", lists).split(" "));
  }

  private static void assertHoldsOnlyFor(Predicate<String> rule, String... expected) {
    assertThat(ALL.stream().filter(rule)).containsExactlyInAnyOrderElementsOf(names(expected));
  }

  private static FakeSeed seedWith(List<String> names) {
    FakeSeed seed = new FakeSeed();
    names.forEach(name -> seed.files.put(name, Content.of(name)));
    seed.files.put(ClusterSpec.FILE, INVENTORY);
    return seed;
  }

  private static SeedCopy copyWith(String name, String text) {
    Map<String, Content> files = new HashMap<>(Map.of(name, Content.of(text)));
    files.put(ClusterSpec.FILE, INVENTORY);
    return new SeedCopy("m1", SeedRevision.NONE, files, List.of());
  }

  /** With another checksum, each copy on a Pi would count as damaged. */
  @Test
  void theStoredChecksumCoversTheCommonFiles() {
    Map<String, Content> files = ALL.stream().collect(Collectors.toMap(name -> name, Content::of));
    assertThat(SeedRevision.NONE.next(files, List.of()).checksum().hex())
        .isEqualTo("c20d40f7ce4c33b14018e04f0eb5be7bae7edac0e2b1a5fa92b47f2c2d8795de");
  }

  @Test
  void aMemberGetsItsPart() {
    assertThat(HostFiles.ofSeed(SPEC.members().get(0), SPEC, seedWith(ALL)))
        .extracting(file -> file.path().name())
        .containsExactlyInAnyOrderElementsOf(names(ON_MEMBERS));
  }

  @Test
  void aMemberLosesWhatTheOwnerHasDeleted() {
    ModelPi pi = ModelFleets.bare().pi(1);
    ALL.forEach(
        name -> pi.report("sum %s  %s/%s".formatted(INVENTORY.sum(), Layout.PRIVATE_SEED, name)));
    List<String> obsolete =
        HostFiles.of(
                pi.reached(),
                SPEC.members().get(0),
                SPEC,
                seedWith(names("ca.pem", PAIRS)),
                Optional.empty(),
                Optional.empty())
            .obsolete();
    assertHoldsOnlyFor(
        name -> obsolete.contains(Layout.PRIVATE_SEED + "/" + name), OPTIONAL, "birth.yml");
  }

  @Test
  void onlyTheOwnerReadsTheSecrets() {
    assertHoldsOnlyFor(
        Seed::isSecret,
        "k3s-token alert kubeconfig kubeconfig.old volume-store registries.yaml",
        "client-key.pem server-key.pem m1-key.pem volume_store-key.pem");
  }

  @Test
  void allNamesOfTheProgramAreReserved() {
    assertHoldsOnlyFor(name -> !ReservedNames.include(seedWith(ALL), name), "notes.txt");
  }

  @Test
  void aStickNamesWhatOnlyUpApplies() {
    assertThat(FilesForUp.warning(seedWith(ALL)).orElseThrow())
        .contains(
            "has registries.yaml, k3s-address, agents.yml, volumes.yml, volume-store,"
                + " stolen-ssh-keys and pi-files, which");
  }

  @Test
  void aMergeReadsTheCommonFilesAndTheKeys(@TempDir Path folder) {
    OwnersFolder seed = OwnersFolder.at(folder.toString());
    ALL.stream()
        .filter(name -> !name.equals(Seed.MARKS))
        .forEach(name -> seed.replace(name, Content.of(name), Folder.Access.ALL));
    assertHoldsOnlyFor(new SeedSync(seed).here().files()::containsKey, COMMON, PAIRS, "k3s-token");
  }

  @Test
  void theOwnerDecidesBetweenTwoSettings() {
    assertHoldsOnlyFor(
        name -> !copyWith(name, "a").conflictsWith(copyWith(name, "b")).isEmpty(),
        SETTINGS,
        "conf.yml.in ca.pem");
    assertHoldsOnlyFor(
        name -> !copyWith("other", "").conflictsWith(copyWith(name, "b")).isEmpty(),
        "conf.yml.in ca.pem");
  }

  @Test
  void aCopyThatCannotBeParsedIsNotUsed() {
    assertHoldsOnlyFor(
        name ->
            new HostCopies(copyWith("ca.pem", ""), List.of(copyWith(name, "{"))).usable().isEmpty(),
        "ca.pem alert k3s-address agents.yml volumes.yml card-settings.yml revision.yml");
  }

  @Test
  void aLockoutDeletesTheReplacedKeys(@TempDir Path folder) {
    ReplacedFiles replaced = new ReplacedFiles(OwnersFolder.at(folder.toString()));
    ALL.forEach(name -> replaced.keep(name, Content.of(name)));
    replaced.deleteKeys();
    assertHoldsOnlyFor(
        name -> replaced.versionsOf(name).isEmpty(), PAIRS, "ca.pem k3s-token kubeconfig");
  }

  @Test
  void aReplacedCertificateIsNotOfferedForAMissingOne() {
    OwnersFolder seed = ModelFleets.etcd(3).seed();
    ClusterSpec spec = new SeedSync(seed).here().spec();
    new ReplacedFiles(seed).keep("x-k3s-m-1.pem", seed.read("x-k3s-m-1.pem").orElseThrow());
    seed.remove("x-k3s-m-1.pem");

    assertThatThrownBy(() -> SeedCertificates.of(seed.asSeed(), spec, spec.members().get(0).name()))
        .hasMessageContaining("x-k3s-m-1.pem is missing")
        .hasMessageNotContaining("replaced/");
  }
}
