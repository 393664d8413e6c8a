package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.owner.bake.TestMedium;
import io.github.etcdbootstrap.owner.card.MountedCard;
import io.github.etcdbootstrap.owner.card.TestDrives;
import java.io.IOException;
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

  private MountedCard answering(String answer) {
    return MediumOption.chosen(drives.cards().search().cards(), said::append, () -> answer);
  }

  private MountedCard withoutTerminal() {
    return MediumOption.withoutQuestion(drives.cards().search().cards());
  }

  @Test
  void asksBeforeItTakesAnEmptyDrive() {
    assertThat(answering("Yes").place()).isEqualTo(blank.place());
    assertThat(said).contains(blank.place() + " (31.9 GB)? Type yes");
    String remedy = "--to '" + blank.place() + "'";
    assertThatThrownBy(() -> answering("")).hasMessageEndingWith(remedy);
    assertThatThrownBy(this::withoutTerminal).hasMessageEndingWith(remedy);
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
