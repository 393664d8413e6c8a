package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.program.Prompt;
import io.github.etcdbootstrap.owner.bake.TestMedium;
import io.github.etcdbootstrap.owner.card.BootMedium;
import io.github.etcdbootstrap.owner.card.CardOverlay;
import io.github.etcdbootstrap.owner.card.MountedCard;
import io.github.etcdbootstrap.owner.card.TestDrives;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MediumOptionTest {
  @TempDir private Path top;
  private TestDrives drives;
  private MountedCard blank;
  private final StringBuilder said = new StringBuilder();

  @BeforeEach
  void mount() throws IOException {
    drives = new TestDrives(top);
    blank = drives.blank("Volumes/NO NAME");
  }

  private Prompt typing(String input) {
    return Prompt.of(
        said::append, new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
  }

  private MountedCard answering(String answer) {
    return MediumOption.chosen(drives.cards().search().cards(), typing(answer));
  }

  private MountedCard withoutTerminal() {
    return MediumOption.withoutQuestion(drives.cards().search().cards());
  }

  @Test
  void asksBeforeItTakesAnEmptyDrive() {
    assertThat(answering("Yes").place()).isEqualTo(blank.place());
    assertThat(said).contains(blank.place() + " (31.9 GB)? yes or no");
    String remedy = "--to '" + blank.place() + "'";
    assertThatThrownBy(() -> answering("")).hasMessageEndingWith(remedy);
    assertThatThrownBy(this::withoutTerminal).hasMessageEndingWith(remedy);
  }

  @Test
  void asksBeforeItOverwritesTheCardOfAnotherPi() throws IOException {
    MountedCard unused = drives.cards().at(TestMedium.make(top.resolve("media/A")).toString());
    BootMedium card = (BootMedium) drives.cards().at("" + TestMedium.make(top.resolve("media/B")));
    CardOverlay overlay = TestMedium.overlay("pi-1");
    card.write(overlay);
    MemberName other = new MemberName("pi-9");

    MediumOption.confirmOverwrite(unused, other, typing(""));
    MediumOption.confirmOverwrite(card, overlay.host(), typing(""));
    assertThat(said).isEmpty();

    MediumOption.confirmOverwrite(card, other, typing("yes"));
    assertThat(said).contains("is the card of " + overlay.host() + ". Overwrite it for pi-9?");
    assertThatThrownBy(() -> MediumOption.confirmOverwrite(card, other, typing("")))
        .hasMessageContainingAll("nothing was written", "plug in the card for pi-9");
  }

  @Test
  void finishesACardWithoutAQuestion() throws IOException {
    Files.createFile(Path.of(blank.place(), "etcd-bootstrap.unfinished"));
    assertThat(answering("").place()).isEqualTo(blank.place());
    assertThat(withoutTerminal().place()).isEqualTo(blank.place());
    assertThat(said).isEmpty();
  }

  @Test
  void anEmptyStickDoesNotStopAScriptThatPreparesACardWithAlpine() throws IOException {
    String image = TestMedium.make(top.resolve("media/PIBOOT")).toString();
    assertThat(withoutTerminal().place()).isEqualTo(image);
    assertThat(answering("2").place()).isEqualTo(blank.place());
    assertThat(said).contains("1  " + image + "\n2  " + blank.place() + " (31.9 GB), empty\n");
    assertThatThrownBy(() -> answering("3")).hasMessageStartingWith("several cards");
  }
}
