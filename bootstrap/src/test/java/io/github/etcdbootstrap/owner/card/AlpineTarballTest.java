package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class AlpineTarballTest {
  @TempDir private Path top;
  private final List<String> warnings = new ArrayList<>();

  private AlpineTarball named(Path file) {
    return AlpineTarball.named("--alpine", file.toString(), warnings::add);
  }

  private void assertRefused(Path file, String why) {
    assertThatThrownBy(() -> named(file)).isInstanceOf(BadInput.class).hasMessageContaining(why);
  }

  @Test
  void comparesANamedFileWithTheChecksumBesideIt() throws IOException {
    Path file = TestTarball.in(top, "3.22.1");
    String sum = Sha256.of(Files.readAllBytes(file)).hex();
    named(file);
    assertThat(warnings).singleElement().asString().endsWith(sum);

    // As PowerShell saves it.
    Path beside = Path.of(file + ".sha256");
    Files.writeString(beside, sum.toUpperCase(Locale.ROOT) + "\r\n", StandardCharsets.UTF_16);
    assertThat(named(file).release()).isEqualTo("v3.22");
    assertThat(warnings).hasSize(1);

    Files.writeString(beside, "0".repeat(64) + "  " + file.getFileName() + "\n");
    assertRefused(file, "does not have the checksum in " + beside);
  }

  @Test
  void refusesOtherFiles() throws IOException {
    assertRefused(top, "is not a file");
    assertRefused(Files.createFile(top.resolve("alpine-rpi.img.gz")), "is a disk image");
    assertRefused(Files.writeString(top.resolve("page.tar.gz"), "<html>"), "is not a tarball");
    assertRefused(TestTarball.in(top, "3.14.2"), "for which there is no Java 17");

    Map<String, String> files = TestTarball.files("3.22.1");
    files.put("./apks/armv7/busybox.apk", files.remove("./apks/aarch64/busybox.apk"));
    assertRefused(TestTarball.write(top.resolve("armv7"), files), "not Alpine for a 64-bit");
  }

  @Test
  void refusesAFileThatIsCutShort() throws IOException {
    Path file = TestTarball.in(top, "3.22.1");
    byte[] whole = Files.readAllBytes(file);
    for (int length : new int[] {0, whole.length / 2, whole.length - 1}) {
      assertRefused(Files.write(file, Arrays.copyOf(whole, length)), "is damaged");
    }
  }

  @Test
  void refusesPathsOutsideOfTheCard() throws IOException {
    for (String path : List.of("./boot/../../outside", top + "/outside")) {
      Map<String, String> files = TestTarball.files("3.22.1");
      files.put(path, "text");
      assertRefused(TestTarball.write(top.resolve("file"), files), "is outside of the card");
    }
  }
}
