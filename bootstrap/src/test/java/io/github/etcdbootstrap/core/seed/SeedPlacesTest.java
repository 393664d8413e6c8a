package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeedPlacesTest {
  @TempDir Path root;

  @Test
  void looksInEachPlaceInOrder() throws IOException {
    addSeed("media/usb");
    assertThat(found()).isEqualTo("/media/usb");
    addSeed("opt/seed");
    assertThat(found()).isEqualTo("/opt/seed");
    addSeed("opt");
    assertThat(found()).isEqualTo("/opt");
    addSeed("srv/named");
    write("etc/etcd-bootstrap.yml", "seed: /srv/named\n");
    assertThat(found()).isEqualTo("/srv/named");
    String variable = addSeed("srv/variable").toString();
    assertThat(found(Optional.empty(), variable)).isEqualTo("/srv/variable");
    String flag = addSeed("srv/flag").toString();
    assertThat(found(Optional.of(flag), variable)).isEqualTo("/srv/flag");
  }

  @Test
  void findsAFolderOnAStick() throws IOException {
    addSeed("media/usb/seed");
    Files.createDirectories(root.resolve("media/cdrom"));
    assertThat(found()).isEqualTo("/media/usb/seed");
  }

  /**
   * The rule is the same for every way to name a place: on a stick, docs/seed.md puts the seed into
   * `seed`.
   */
  @Test
  void findsTheFolderSeedInsideAPlace() throws IOException {
    String stick = addSeed("media/usb/seed").getParent().toString();
    assertThat(found(Optional.of(stick), "")).isEqualTo("/media/usb/seed");
    assertThat(found(Optional.empty(), stick)).isEqualTo("/media/usb/seed");
    write("etc/etcd-bootstrap.yml", "seed: \"/media/usb\"\n");
    assertThat(found()).isEqualTo("/media/usb/seed");
    addSeed("media/usb");
    assertThat(found()).isEqualTo("/media/usb");
  }

  /** Other programs have such a file too, but not beside a CA certificate. */
  @Test
  void acceptsASimilarInventoryNameWhereThereIsNoExactOne() throws IOException {
    write("opt/cluster.yaml", "kind: Cluster\n");
    write("media/usb/seed/cluster.yaml", "cluster: c\n");
    write("media/usb/seed/ca.crt", "x");
    assertThat(found()).isEqualTo("/media/usb/seed");
    assertThat(found(Optional.of(root.resolve("media/usb").toString()), ""))
        .isEqualTo("/media/usb/seed");
    addSeed("media/sda1");
    assertThat(found()).isEqualTo("/media/sda1");
  }

  @Test
  void refusesTwoMediaWithSeeds() throws IOException {
    addSeed("media/sda1");
    addSeed("media/usb/seed");
    assertThatThrownBy(this::found)
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("two media carry a seed: /media/sda1 and /media/usb/seed");
  }

  /** The place is not skipped, because reading the inventory will report the problem. */
  @Test
  void findsAnInventoryThatIsNotAFile() throws IOException {
    Files.createDirectories(root.resolve("media/usb/cluster.yml"));
    assertThat(found()).isEqualTo("/media/usb");
    Files.delete(root.resolve("media/usb/cluster.yml"));
    Files.createSymbolicLink(root.resolve("media/usb/cluster.yml"), Path.of("nothing"));
    assertThat(found()).isEqualTo("/media/usb");
  }

  @Test
  void refusesAFolderInPlaceOfItsSettingsFile() throws IOException {
    Files.createDirectories(root.resolve("etc/etcd-bootstrap.yml"));
    assertThatThrownBy(this::found)
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("/etc/etcd-bootstrap.yml is not a file");
  }

  @Test
  void countsALinkedMediumOnce() throws IOException {
    addSeed("media/sda1");
    Files.createSymbolicLink(root.resolve("media/usb"), Path.of("sda1"));
    assertThat(found()).isEqualTo("/media/sda1");
  }

  @Test
  void saysWhereItLooked() {
    assertThatThrownBy(this::found)
        .isInstanceOf(BadInput.class)
        .hasMessageContaining(
            "looked at ETCD_BOOTSTRAP_SEED (not set), /etc/etcd-bootstrap.yml (missing), /opt,"
                + " /opt/seed, /media/* and /media/*/seed");
  }

  @Test
  void looksOnlyInThePlaceThatWasNamed() throws IOException {
    addSeed("media/usb");
    String empty = Files.createDirectories(root.resolve("srv/empty")).toString();
    assertThatThrownBy(() -> found(Optional.of(empty), ""))
        .hasMessageContaining("--seed " + empty + ": there is no /srv/empty/cluster.yml");
    assertThatThrownBy(() -> found(Optional.empty(), empty + "/gone"))
        .hasMessageContaining("ETCD_BOOTSTRAP_SEED " + empty + "/gone: there is no folder");
    write("srv/empty/clutser.yml", "");
    assertThatThrownBy(() -> found(Optional.of(empty), ""))
        .hasMessageContaining("did you mean `clutser.yml`? name it cluster.yml; or name the");
    write("etc/etcd-bootstrap.yml", "# where it is\nseed: file:///srv/empty\n");
    assertThatThrownBy(this::found)
        .hasMessageContaining("/etc/etcd-bootstrap.yml:2: `seed` file:///srv/empty: there is no");
    assertThatThrownBy(
            () -> found(Optional.of(root.resolve("media/usb/cluster.yml").toString()), ""))
        .hasMessageContaining("/media/usb/cluster.yml is a file");
    assertThatThrownBy(() -> found(Optional.of(" "), "")).hasMessageContaining("an empty name");
  }

  /** A stick has no effect on a host that has its own seed. */
  @Test
  void namesTheSeedBesideTheJarIfAnotherIsUsed() throws IOException {
    addSeed("opt/seed");
    assertThat(unusedSeedBesideJar()).isEmpty();
    addSeed("srv/own");
    write("etc/etcd-bootstrap.yml", "seed: /srv/own\n");
    assertThat(unusedSeedBesideJar()).contains("/opt/seed");
    write("etc/etcd-bootstrap.yml", "seed: /srv/link\n");
    Files.createSymbolicLink(root.resolve("srv/link"), root.resolve("opt/seed"));
    assertThat(unusedSeedBesideJar()).isEmpty();
  }

  private Optional<String> unusedSeedBesideJar() {
    return new SeedPlaces(root, new FakeShares().shares(), false)
        .unusedSeedBesideJar(find(Optional.empty(), ""), root.resolve("opt"));
  }

  /** The message names the missing seed, and there is no copy where none was kept. */
  @Test
  void usesTheCopyOnTheCardWhereThereIsNoSeed() throws IOException {
    addSeed("var/lib/etcd-bootstrap/seed");
    assertThat(find(Optional.empty(), "").missingSeed().orElseThrow())
        .startsWith(Phrases.NO_SEED_FOUND)
        .endsWith("/media/* and /media/*/seed");
    String gone = root.resolve("media/usb").toString();
    assertThat(find(Optional.of(gone), "").missingSeed())
        .contains("--seed " + gone + ": there is no folder /media/usb");
    Files.createDirectories(root.resolve("media/usb"));
    assertThat(find(Optional.empty(), gone).missingSeed())
        .contains("ETCD_BOOTSTRAP_SEED " + gone + ": there is no /media/usb/cluster.yml");
    write("etc/etcd-bootstrap.yml", "seed: /media/usb\n");
    Seed copy = find(Optional.empty(), "");
    assertThat(copy.missingSeed().orElseThrow()).startsWith("/etc/etcd-bootstrap.yml:1: `seed`");
    assertThat(copy.place()).isEqualTo("/var/lib/etcd-bootstrap/seed");
    assertThat(copy.writable()).isFalse();
    assertThat(copy.uriOf("cluster.yml")).isEmpty();
    assertThat(copy.list("")).containsExactly("cluster.yml");

    addSeed("media/usb");
    assertThat(find(Optional.empty(), "").missingSeed()).isEmpty();
  }

  @Test
  void writesNothingToTheCopy() throws IOException {
    addSeed("var/lib/etcd-bootstrap/seed");
    Seed copy = find(Optional.empty(), "");
    Content content = Content.of("x");
    assertThatThrownBy(() -> copy.put("members/x", content))
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> copy.publish("birth.yml", content, "x"))
        .isInstanceOf(IllegalStateException.class);
  }

  /** The copy must not hide an error in a place, or two conflicting places. */
  @Test
  void reportsErrorsDespiteTheCopyOnTheCard() throws IOException {
    addSeed("var/lib/etcd-bootstrap/seed");
    String file = addSeed("media/sda1").resolve("cluster.yml").toString();
    for (String wrong : List.of(file, " ", "https://seed.example/x")) {
      assertThatThrownBy(() -> find(Optional.of(wrong), "")).isInstanceOf(BadInput.class);
    }
    addSeed("media/usb");
    assertThatThrownBy(this::found).hasMessageContaining("two media carry a seed");
    write("etc/etcd-bootstrap.yml", "seeds: x\n");
    assertThatThrownBy(this::found).isInstanceOf(BadInput.class);
  }

  @Test
  void acceptsFileUrisAndRelativePaths() throws IOException {
    Path folder = addSeed("srv/with space");
    assertThat(found(Optional.of(folder.toUri().toString()), "")).isEqualTo("/srv/with space");
    Path relative = Path.of("").toAbsolutePath().relativize(folder);
    assertThat(found(Optional.of(relative.toString()), "")).isEqualTo("/srv/with space");
  }

  @ParameterizedTest
  @CsvSource({
    "https://seed.example/x, not supported yet; a seed must be a folder",
    "ssh://nas/seed, not supported yet; a seed must be a folder",
    "file:relative, not a file: URI",
    "file://host/x, not a file: URI"
  })
  void refusesOtherUris(String place, String said) throws IOException {
    addSeed("media/usb");
    assertThatThrownBy(() -> found(Optional.of(place), ""))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("--seed " + place + ": " + said);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "seed:\n", "seed: 5\n", "seeds: /x\n", "seed: relative\n", "a\n"})
  void readsItsFileStrictly(String text) throws IOException {
    addSeed("media/usb");
    write("etc/etcd-bootstrap.yml", text);
    assertThatThrownBy(this::found)
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("/etc/etcd-bootstrap.yml");
  }

  private Path addSeed(String folder) throws IOException {
    write(folder + "/cluster.yml", "cluster: c\n");
    return root.resolve(folder);
  }

  private void write(String file, String text) throws IOException {
    Path path = root.resolve(file);
    Files.createDirectories(path.getParent());
    Files.writeString(path, text);
  }

  private String found() {
    return found(Optional.empty(), "");
  }

  private String found(Optional<String> flag, String variable) {
    return find(flag, variable).place();
  }

  private Seed find(Optional<String> flag, String variable) {
    return new SeedPlaces(root, new FakeShares().shares(), false)
        .find(flag, Map.of(SeedPlaces.VARIABLE, variable), root.resolve("opt"));
  }
}
