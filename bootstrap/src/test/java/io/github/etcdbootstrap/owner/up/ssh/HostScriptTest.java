package io.github.etcdbootstrap.owner.up.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Needs(Needs.LINUX)
class HostScriptTest {
  private static final String OF_17 = "add openjdk17-jre-headless\n";
  private static final String OF_21 = "add openjdk21-jre-headless\n";
  private static final String OF_25 = "add openjdk25-jre-headless\n";

  /**
   * A fake apk that adds packages from the configured repositories, unless the file `unavailable`
   * says how many of them do not answer. `apk update` returns this number.
   */
  private static final String APK =
      """
      #!/bin/sh
      [ "$1 $2" != 'info -e' ] || exec grep -qx "$3" @FOLDER@/installed
      echo "$*" >>@FOLDER@/calls
      [ -e @FOLDER@/installing ] || exit 1
      if [ -e @FOLDER@/unavailable ]; then [ "$1" = update ] && exit "$(cat @FOLDER@/unavailable)" || exit 1; fi
      [ "$1" != add ] || grep -q '^https.*/community$' @FOLDER@/repositories && [ "$2" != "$(cat @FOLDER@/gone)" ]
      """;

  @TempDir private Path folder;

  /** dropbear accepts no longer command line. */
  @ParameterizedTest
  @EnumSource(HostScript.class)
  void staysWithinDropbearsLimit(HostScript script) {
    String arguments = "x".repeat(1000);
    assertThat(Frame.line(script.call(arguments)).length()).isLessThan(9000);
  }

  /**
   * The scripts run without programs in an empty folder, so that one without that check cannot
   * change this machine.
   */
  @ParameterizedTest
  @EnumSource(
      names = {
        "ADDRESS",
        "FILE",
        "K3S",
        "K3S_SERVICE",
        "K3S_TRIAL",
        "K3S_VERSION",
        "KEYS",
        "KUBECTL",
        "NETWORK",
        "NODE",
        "PACK_SETTINGS",
        "PODS",
        "REMOVE",
        "ROTATE",
        "TAKE_DOWN",
        "UPDATE"
      })
  void failsForAnActionThatItDoesNotKnow(HostScript script) {
    String harmless =
        "PATH=/nowhere\n"
            + script
                .text()
                .replaceAll("(?m)^PATH=.*", "")
                .replaceAll("(?<=[\\s=>\"])/(?=(etc|run|var|usr|root|home)/)", folder + "/");

    Commands.Outcome ended =
        Commands.ofUser(Map.of("PATH", "/usr/bin:/bin"))
            .run(Duration.ofSeconds(20), "sh", "-c", harmless, "up", "typo", "typo");

    assertThat(ended.out() + ended.err()).contains(script + ": unknown action typo");
    assertThat(ended.exit()).isEqualTo(2);
  }

  @BeforeEach
  void installFakeApk() throws IOException {
    Path apk = folder.resolve("apk");
    Files.writeString(apk, APK.replace("@FOLDER@", folder.toString()));
    assertThat(apk.toFile().setExecutable(true)).isTrue();
    Files.writeString(folder.resolve("gone"), "nothing");
    Files.createFile(folder.resolve("installed"));
  }

  @Test
  void addsTheCommunityRepositoryForJavaOnce() throws IOException {
    Path repositories = folder.resolve("repositories");
    String main = "https://mirror.example.org/alpine/v3.20/main\n";
    Files.writeString(repositories, main + "#http://old.example.org/v3.20/main\n");

    assertThat(install(repositories)).isZero();
    assertThat(install(repositories)).isZero();

    assertThat(Files.readString(repositories))
        .isEqualTo(
            main
                + "#http://old.example.org/v3.20/main\n"
                + "https://mirror.example.org/alpine/v3.20/community\n");
    assertThat(folder.resolve("calls"))
        .hasContent(OF_17 + OF_21 + OF_25 + "update --force-refresh\n" + OF_17 + OF_17);

    Files.writeString(folder.resolve("gone"), OF_17.substring("add ".length()));
    Files.delete(folder.resolve("calls"));
    assertThat(install(repositories)).isZero();
    assertThat(folder.resolve("calls")).hasContent(OF_17 + OF_21);
  }

  /** The mirror of a company may have no folder `community`, which is not a mirror that is gone. */
  @ParameterizedTest
  @CsvSource({"0, 3", "1, 3", "2, 1"})
  void tellsWhetherTheMirrorHasNoJavaOrDoesNotAnswer(int unavailable, int exit) throws IOException {
    Path repositories = folder.resolve("repositories");
    Files.writeString(repositories, "https://mirror.example.org/alpine/v3.20/main\n");
    Files.writeString(folder.resolve("unavailable"), Integer.toString(unavailable));

    assertThat(install(repositories)).isEqualTo(exit);
  }

  /** After a power cut, apk may list a package whose files never reached the card. */
  @Test
  void reinstallsJavaAfterAPowerCut() throws IOException {
    Path repositories = folder.resolve("repositories");
    Files.writeString(repositories, "https://mirror.example.org/alpine/v3.20/community\n");
    Files.writeString(folder.resolve("gone"), OF_17.substring("add ".length()));
    Files.writeString(folder.resolve("installed"), "openjdk21-jre-headless\n");

    assertThat(install(repositories)).isZero();

    assertThat(folder.resolve("calls"))
        .hasContent(OF_17 + "fix --depends openjdk21-jre-headless\n");
    assertThat(folder.resolve("installing")).doesNotExist();
  }

  private int install(Path repositories) {
    Commands commands = Commands.ofUser(Map.of("PATH", folder + ":/usr/bin:/bin"));
    String line = HostScript.JAVA.line(List.of(repositories.toString(), folder + "/installing"));
    return commands
        .run(Duration.ofSeconds(20), CommandInput.NONE, OutputListener.NONE, "sh", "-c", line)
        .exit();
  }
}
