package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The search for a seed, and its use, while a NAS is off, hanging or stale. */
@Timeout(60)
class NetworkSharesTest {
  private static final String KEPT = "var/lib/etcd-bootstrap/seed";
  private final FakeShares fake = new FakeShares();
  @TempDir private Path root;
  private Path nas;

  @BeforeEach
  void seedOnANasThatIsOff() throws IOException {
    nas = addSeed("media/nas");
    fake.states.put(nas, "down");
  }

  @ParameterizedTest
  @CsvSource({"down, does not answer", "stale, is stale"})
  void aMemberUsesItsOwnCopyWithoutWaiting(String state, String words) throws IOException {
    addSeed(KEPT);
    fake.states.put(nas, state);

    Seed seed = find(Optional.empty());

    assertThat(seed.missingSeed()).contains("the share at " + nas + " " + words);
    assertThat(seed.isForUnreachableShare()).isTrue();
    assertThat(seed.writable()).isFalse();
    assertThat(fake.waits).isEmpty();
  }

  @Test
  void aBakedCardUsesItsOwnCopyToo() throws IOException {
    addSeed(KEPT);
    Files.writeString(
        Files.createDirectory(root.resolve("etc")).resolve("etcd-bootstrap.yml"),
        "seed: /media/nas\n");

    assertThat(find(Optional.empty()).isForUnreachableShare()).isTrue();
    assertThat(fake.waits).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"media/usb/seed", "opt"})
  void aSeedOnAStickOrBesideTheJarIsStillUsed(String place) throws IOException {
    addSeed(place);

    assertThat(find(Optional.empty()).place()).isEqualTo("/" + place);
    assertThat(fake.waits).isEmpty();
  }

  @Test
  void aSeedOnAnotherShareHasToBeNamed() throws IOException {
    addSeed(KEPT);
    Path other = addSeed("media/other");
    fake.states.put(other, "up");

    assertThat(find(Optional.empty()).isForUnreachableShare()).isTrue();
    assertThat(find(Optional.of(other.toString())).place()).isEqualTo("/media/other");
  }

  @Test
  void aNewCardWaitsUntilTheNasIsAwake() {
    fake.whileWaiting = () -> fake.states.put(nas, "up");

    assertThat(find(Optional.empty()).place()).isEqualTo("/media/nas");
    assertThat(fake.waits).contains("for the share at " + nas + ", at most 60 s");
  }

  @Test
  void aRunThatWasGivenTheShareWaitsAndGivesUp() throws IOException {
    addSeed(KEPT);

    assertThatThrownBy(() -> find(Optional.of(nas.toString())))
        .hasMessageContaining(nas + " does not answer");
    assertThat(fake.waits).isNotEmpty();
  }

  @Test
  void aBirthThatTimesOutFailsTheRunAndIsReadByTheNext() {
    fake.states.put(nas, "up");
    CompletableFuture<Boolean> awake = new CompletableFuture<>();
    CompletableFuture<Path> arrived = new CompletableFuture<>();
    SeedFiles.Linker late =
        (name, file) -> {
          awake.join();
          arrived.complete(Files.createLink(name, file));
        };
    SeedFiles files = new SeedFiles(nas, HostPath.of("/media/nas"), late, true);
    Seed seed =
        fake.shares().search(nas, true, guard -> new FolderSeed(files, Optional.empty(), guard));
    fake.pace = 100;

    assertThatThrownBy(() -> seed.publish(Birth.FILE, Content.of("x"), "a"))
        .isInstanceOf(HostFailure.class);
    assertThatThrownBy(() -> seed.read(Birth.FILE))
        .as("unknown, not absent")
        .isInstanceOf(HostFailure.class);

    fake.pace = 0;
    awake.complete(true);
    arrived.join();
    assertThat(find(Optional.empty()).read(Birth.FILE)).contains(Content.of("x"));
  }

  @Test
  void aShareWithoutHardLinksIsNamedAndGetsNoBirth() {
    SeedFiles.Linker none =
        (name, file) -> {
          throw new AccessDeniedException(name.toString());
        };
    SeedFiles files = new SeedFiles(nas, HostPath.of("/media/nas"), none, true);

    assertThatThrownBy(() -> files.publish(Birth.FILE, "a", Content.of("x"), Folder.Access.ALL))
        .hasMessageContaining("hard link");
    assertThat(nas.resolve(Birth.FILE)).doesNotExist();
  }

  private Path addSeed(String place) throws IOException {
    Path folder = Files.createDirectories(root.resolve(place));
    Files.writeString(folder.resolve("cluster.yml"), "cluster: c\n");
    return folder;
  }

  private Seed find(Optional<String> flag) {
    return new SeedPlaces(root, fake.shares(), false).find(flag, Map.of(), root.resolve("opt"));
  }
}
