package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.card.BootMedium;
import io.github.etcdbootstrap.owner.card.TestDrives;
import io.github.etcdbootstrap.owner.card.TestMirror;
import io.github.etcdbootstrap.owner.card.TestTarball;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Which release of Alpine a blank card gets. */
@Timeout(120)
@Needs(Needs.LINUX)
class AlpineOptionsTest {
  @TempDir private Path top;
  @AutoClose private TestMirror mirror;
  private Path release;
  private final List<String> warnings = new ArrayList<>();
  private int cards;

  @BeforeEach
  void publish() throws Exception {
    mirror = new TestMirror(top.resolve("mirror"));
    mirror.publish("v3.22", "3.22.4");
    mirror.publish("latest-stable", "3.23.0");
    release = top.resolve("seed/alpine-release");
  }

  private String card(String... arguments) throws IOException {
    AlpineOptions options = new AlpineOptions(Map.of("HOME", top.toString()));
    new CommandLine(options).parseArgs(arguments);
    OwnersFolder seed = OwnersFolder.at(top + "/seed");
    Console console =
        new Console(new CommonOptions()) {
          @Override
          public void warning(String what) {
            warnings.add(what);
          }
        };
    BootMedium medium = options.withAlpine(new TestDrives(top).blank("" + ++cards), seed, console);
    AlpineOptions.rememberRelease(medium, seed);
    return medium.release();
  }

  private String download() throws IOException {
    return card("--mirror", mirror.url());
  }

  @Test
  void allFirstCardsGetTheReleaseOfTheFirst() throws IOException {
    mirror.publish("latest-stable", "3.22.4");
    assertThat(download()).isEqualTo("v3.22");
    assertThat(release).hasContent("3.22\n");
    mirror.publish("latest-stable", "3.23.0");
    assertThat(download()).isEqualTo("v3.22");
    assertThat(warnings).isEmpty();
  }

  @Test
  void aNamedFileMayHaveAnotherRelease() throws IOException {
    Files.createDirectories(release.getParent());
    Files.writeString(release, "\ufeffv3.22\r\n");
    assertThat(card("--alpine", TestTarball.in(top, "3.23.1").toString())).isEqualTo("v3.23");
    assertThat(warnings).last().asString().contains("v3.23, but the other ones have v3.22");
    assertThat(download()).isEqualTo("v3.22");
    assertThatThrownBy(() -> card("--alpine", "x", "--mirror", "y")).hasMessageContaining("both");
  }

  @Test
  void theNewestReleaseIsNotTakenForThatOfAClusterThatRuns() throws IOException {
    Files.createDirectories(top.resolve("seed/members"));
    Files.writeString(top.resolve("seed/cluster.yml"), "cluster: k3s\nmembers: {pi-1: 10.0.0.5}\n");
    Files.createFile(top.resolve("seed/members/pi-1-00000000000000aa.started"));
    assertThat(download()).isEqualTo("v3.23");
    assertThat(warnings).singleElement().asString().contains("gets the newest Alpine");
    assertThat(release).doesNotExist();
  }

  @Test
  void reportsADamagedFileBeforeTheCardIsChanged() throws IOException {
    Files.createDirectories(release.getParent());
    Files.writeString(release, "../edge\n");
    assertThatThrownBy(this::download).hasMessageContaining("alpine-release is ../edge, expected");
    assertThat(top.resolve("1")).isEmptyDirectory();
  }
}
