package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.bake.BootedMedium;
import io.github.etcdbootstrap.owner.bake.RepackedOverlay;
import io.github.etcdbootstrap.owner.bake.TestMedium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Needs(Needs.LINUX)
class BootMediumTest {
  private static final String FILE = "x-k3s-m-1.apkovl.tar.gz";
  private static final byte[] APPLE_DOUBLE = {0, 5, 22, 7, 0, 2, 0, 0};

  @TempDir private Path top;
  private Path folder;

  @BeforeEach
  void make() throws IOException {
    folder = TestMedium.make(top.resolve("media/me/PIBOOT"));
  }

  private BootMedium medium() {
    return at(folder.toString());
  }

  private BootMedium at(String place) {
    return (BootMedium) new TestDrives(top).cards().at(place);
  }

  private static List<MountedCard> mounted(Path root) {
    return new TestDrives(root).cards().search().cards();
  }

  private static CardOverlay overlay(String host) {
    return TestMedium.overlay(host);
  }

  /** `up` would erase the card, and then find no Java for it. */
  @ParameterizedTest
  @CsvSource({"3.14.2, false", "3.9.1, false", "3.15.0, true", "3.23.2, true", "4.0.1, true"})
  void refusesAnAlpineWithoutJava(String version, boolean isTaken) throws IOException {
    Files.writeString(folder.resolve(".alpine-release"), "alpine-rpi-" + version + " 210827\n");
    if (isTaken) {
      medium().write(overlay("x-k3s-m-1"));
    } else {
      assertThatThrownBy(() -> medium().write(overlay("x-k3s-m-1")))
          .hasMessageContaining("for which there is no Java 17");
    }
  }

  @Test
  void findsACardWhereverItIsMounted() throws IOException {
    for (String place : new String[] {"Volumes/A", "run/media/me/B", "mnt/d", "media/usb"}) {
      TestMedium.make(top.resolve(place));
    }
    Files.createDirectories(top.resolve("media/me/photos"));
    Files.createDirectories(top.resolve("mnt/c/Users"));
    // The partition from which an installed Alpine starts.
    Files.createDirectories(top.resolve("media/me/boot"));
    Files.createFile(top.resolve("media/me/boot/cmdline.txt"));
    assertThat(mounted(top))
        .extracting(medium -> top.relativize(Path.of(medium.place())).toString())
        .containsExactlyInAnyOrder(
            "media/me/PIBOOT", "Volumes/A", "run/media/me/B", "mnt/d", "media/usb");
    assertThat(mounted(top.resolve("empty"))).isEmpty();
  }

  /** The label of the card was written in another encoding. */
  @Test
  void findsACardWithAnInvalidName() throws Exception {
    String moving = "mv me/PIBOOT me/$(printf 'gr\\374n')";
    new ProcessBuilder("sh", "-c", moving)
        .directory(top.resolve("media").toFile())
        .start()
        .waitFor();
    assertThat(mounted(top)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "alpine-rpi-3.22.1 250715, v3.22",
    "alpine-rpi-3.9.0 200101, v3.9",
    "alpine-rpi-3.23.0_rc2 251127, v3.23",
    "alpine-rpi-3.24.0_alpha20260127 260127, edge",
    "alpine-rpi-20260127 260127, edge",
    "alpine-rpi-edge 260127, edge",
  })
  void readsTheReleaseForTheMirrors(String said, String release) throws IOException {
    Files.writeString(folder.resolve(".alpine-release"), said + "\n");
    assertThat(medium().release()).isEqualTo(release);
  }

  @Test
  void refusesOtherFolders() throws IOException {
    String photos = Files.createDirectories(top.resolve("photos")).toString();
    assertThatThrownBy(() -> at(photos))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(photos + " does not have Alpine's image");
    assertThatThrownBy(() -> at(photos + "/none")).hasMessageContaining("is not a folder");
    Files.delete(folder.resolve("apks/aarch64"));
    Files.createDirectories(folder.resolve("apks/armv7"));
    assertThatThrownBy(() -> medium().write(overlay("x-k3s-m-1"))).hasMessageContaining("32-bit");
    Files.writeString(folder.resolve(".alpine-release"), "\u0000");
    assertThatThrownBy(this::medium)
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("does not say which Alpine this is");
  }

  /**
   * The overlay may contain the only copy of a diskless Pi's settings. Alpine also accepts the
   * unusual names.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        FILE,
        "X-K3S-M-1.APKOVL.TAR.GZ",
        "pi.apkovl.tar.gz",
        "pi.apkovl.tar.gz.aes-256-cbc",
        "._pi.apkovl.tar.gz"
      })
  void keepsTheOverlayOfAnotherProgram(String name) throws IOException {
    byte[] theirs = RepackedOverlay.of(overlay("x-k3s-m-1").toContent()).bytes();
    Path file = Files.write(folder.resolve(name), theirs);
    assertThatThrownBy(() -> medium().write(overlay("x-k3s-m-1")))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(file + " is an overlay from another program");
    assertThat(file).hasBinaryContent(theirs);
  }

  @Test
  void replacesItsOwnOverlay() throws IOException {
    medium().write(overlay("another"));
    assertThat(medium().host()).contains("another");
    assertThat(medium().numbers()).containsExactly(TestMedium.NUMBER);
    medium().write(overlay("x-k3s-m-1"));
    assertThat(medium().host()).contains("x-k3s-m-1");
    medium().write(overlay("x-k3s-m-1"));
    assertThat(BootedMedium.from(folder).overlays()).containsExactly(FILE);
  }

  /** On FAT, macOS stores the attributes of a file in a hidden file next to it. */
  @Test
  void ignoresTheHiddenFilesOfMacOs() throws IOException {
    for (String name : new String[] {"._" + FILE, "._pi.apkovl.tar.gz"}) {
      Files.write(folder.resolve(name), APPLE_DOUBLE);
    }
    assertThat(medium().host()).isEmpty();
    medium().write(overlay("x-k3s-m-1"));
    assertThat(BootedMedium.from(folder).overlays()).containsExactly(FILE);
  }

  /** An overlay in the trash is not used for booting. */
  @Test
  void keepsTheFoldersOfMacOsAndWindows() throws IOException {
    Path volume = TestMedium.make(top.resolve("Volumes/PIBOOT"));
    Files.createSymbolicLink(top.resolve("Volumes/Macintosh HD"), top);
    Files.createDirectories(top.resolve("mnt/wsl"));
    Path[] kept = {
      volume.resolve("._cmdline.txt"),
      volume.resolve(".Trashes/501/pi.apkovl.tar.gz"),
      volume.resolve(".fseventsd/fseventsd-uuid"),
      volume.resolve("System Volume Information/IndexerVolumeGuid"),
    };
    for (Path file : kept) {
      Files.createDirectories(file.getParent());
      Files.write(file, APPLE_DOUBLE);
    }
    assertThat(mounted(top))
        .extracting(MountedCard::place)
        .containsExactlyInAnyOrder(folder.toString(), volume.toString());
    at(volume.toString()).write(overlay("x-k3s-m-1"));
    assertThat(BootedMedium.from(volume).overlays()).containsExactly(FILE);
    assertThat(kept).allMatch(Files::exists);
  }

  /** A host must never boot with a part of an overlay. */
  @Test
  void leavesNoPartialOverlayAfterAFailure() throws IOException {
    Path inTheWay = Files.createDirectories(folder.resolve(FILE).resolve("folder"));
    assertThatThrownBy(() -> medium().write(overlay("x-k3s-m-1")))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining(FILE);
    assertThat(BootedMedium.from(folder).overlays()).isEmpty();
    assertThat(inTheWay).exists();
  }
}
