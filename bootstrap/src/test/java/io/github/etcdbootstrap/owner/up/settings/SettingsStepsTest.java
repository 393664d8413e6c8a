package io.github.etcdbootstrap.owner.up.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.seed.SettingsFolder;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which card's settings are kept, and which of them come back. */
class SettingsStepsTest {
  private static final String MAC = "mac dc:a6:32:00:00:01";

  @TempDir private Path seed;
  private final RecordedProgress view = new RecordedProgress();
  private final FakeRemote pi = new FakeRemote(1);
  private boolean isTerminal;

  @BeforeEach
  void aPiWithItsCard() {
    pi.look.add(MAC);
    pi.look.replaceAll(line -> line.replaceFirst("clock .*", "clock 9000000000"));
  }

  private UpContext context() {
    OwnersFolder folder = OwnersFolder.at(seed.toString());
    Content none = Content.of("");
    return new UpContext(
        new UpSeed(
            folder, SeedMaker.quiet(folder, folder, new SystemClock()), "k3s", Optional.empty()),
        new TypedCommand(List.of(), List.of(), Duration.ZERO, new SuggestedCommand("")),
        (to, mayAsk) -> pi,
        new BootFiles(none, none, none, none, none),
        view,
        isTerminal);
  }

  private static String file(String path, String text) {
    return "file 600 root:root %s\ndata %s"
        .formatted(path, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
  }

  private void fetch(String... lines) {
    pi.says.put("pack-settings", String.join("\n", lines));
    new FetchSettings(context(), new SystemClock()).from(List.of(pi.reached()));
  }

  /** Returns all that was sent to the Pi. */
  private String restore() {
    pi.given.clear();
    Fleet fleet = Fleet.unknown().with(new HostSurvey(List.of(pi.reached()), List.of()));
    assertThat(new RestoreSettings(context(), new SystemClock()).run(fleet).exit()).isZero();
    return String.join("\n", pi.given);
  }

  private Path copy(String path) {
    return seed.resolve("pi-settings/x-k3s-m-1/" + path);
  }

  @Test
  void keepsThePreviousCopyAndThatOfTheOldCard() throws IOException {
    fetch("card a", file("/etc/msmtprc", "one"));
    fetch("card a", file("/etc/msmtprc", "two"));
    fetch("card a", file("/etc/msmtprc", "two"));
    assertThat(copy("previous/files/etc/msmtprc")).hasContent("one");

    fetch("package tool");
    assertThat(copy("current/files/etc/msmtprc"))
        .as("a card without an ID is new")
        .hasContent("two");

    fetch("card b", "package tool");
    fetch("card b", "package other");
    assertThat(copy("old-card/files/etc/msmtprc")).hasContent("two");
    assertThat(Files.getPosixFilePermissions(seed.resolve("pi-settings")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void aFailedOrHostileAnswerChangesNothing() {
    fetch(
        "card a",
        file("/etc/msmtprc", "one"),
        file("/../../../escaped", "x"),
        file("/etc/shadow", "x"));
    pi.exits.put("pack-settings", 1);

    fetch("card a");

    assertThat(copy("current/modes")).hasContent("600 root:root /etc/msmtprc");
    assertThat(view.said).anyMatch(line -> line.startsWith("warning: the copy of your settings"));
  }

  @Test
  void aCopyIsFoundAfterAKillBetweenTwoRenames() throws IOException {
    fetch("card a", file("/etc/msmtprc", "my password"));
    Files.move(copy("current"), copy("new"));

    assertThat(restore()).contains("my password");
  }

  @Test
  void onlyBootFilesWithWhichThePiHasBootedComeBack() {
    fetch("card a", "boot 1", "booted yes", file("/boot/usercfg.txt", "fan=1"), "word quirks=1");
    fetch(
        "card a",
        "boot 1",
        file("/boot/usercfg.txt", "overclock=1"),
        "word quirks=1",
        "new-word wild=1");

    assertThat(restore()).contains("fan=1", "quirks=1").doesNotContain("overclock", "wild");
    assertThat(String.join("\n", view.said)).contains("never booted with it. It had: overclock=1");

    fetch("card a", "boot 2", file("/boot/usercfg.txt", "overclock=1"));
    assertThat(restore()).contains("overclock=1");
  }

  @Test
  void bootFilesAreOnlyShownForAnotherPi() {
    fetch(
        "card a",
        "booted yes",
        file("/boot/usercfg.txt", "fan=1"),
        "word quirks=1",
        file("/etc/msmtprc", "mail"));
    pi.look.replaceAll(line -> line.equals(MAC) ? "mac dc:a6:32:00:00:02" : line);

    assertThat(restore()).contains("mail").doesNotContain("fan=1", "quirks=1");
    assertThat(String.join("\n", view.said))
        .contains(
            Phrases.THIS_IS_ANOTHER_PI + ": fan=1",
            "quirks=1 in /boot/cmdline.txt: this is another Pi");
  }

  @Test
  void nothingComesBackThatNamesAPartitionOfTheOldCard() {
    fetch(
        "card a",
        "partition UUID=0123-4567-89 /data ext4 defaults 0 0",
        file("/etc/own.conf", "disk 0123-4567-89"));

    assertThat(restore()).doesNotContain("0123-4567-89");
    assertThat(String.join("\n", view.said))
        .contains("/etc/own.conf: it names a partition", "/data in /etc/fstab");
  }

  @Test
  void aPiThatHasItsCardIsNotChanged() {
    fetch("card a", file("/etc/msmtprc", "mail"));
    pi.look.add("settings-id a");

    assertThat(restore()).isEmpty();
  }

  @Test
  void theCopyOfAStolenPiNeedsAnAnswer() {
    fetch("card a", file("/etc/msmtprc", "my password"));
    OwnersFolder folder = OwnersFolder.at(seed.toString());
    new SettingsFolder(folder, "x-k3s-m-1").markStolen();
    assertThat(SettingsCopy.stolenSecrets(folder, Optional.empty()))
        .containsExactly("/etc/msmtprc");

    assertThat(restore()).isEmpty();
    isTerminal = true;
    assertThat(restore()).contains("settings-id").doesNotContain("my password");
    view.yes = true;
    assertThat(restore()).contains("my password");
  }
}
