package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.text.BadInput;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpareCardsTest {
  @TempDir private Path top;

  private SpareCards cards() {
    return new SpareCards(OwnersFolder.at(top.resolve("seed").toString()));
  }

  private void add(String number) {
    MemberName name = cards().unusedName();
    cards().add(new SpareCards.Card(name, "ssh-ed25519 AAAA" + number, number.repeat(32)));
  }

  @Test
  void aSeedFromThePisCannotTellUntilItGetsAList() {
    cards().folder().make(Folder.Access.ALL);
    assertThat(SpareCards.areUnknown(cards().folder())).isFalse();

    cards().noteSeedFromPis();
    assertThat(SpareCards.areUnknown(cards().folder())).isTrue();
    assertThat(cards().all()).isEmpty();

    cards().add(new SpareCards.Card(cards().unusedName(), "ssh-ed25519 AAAA", "0".repeat(32)));
    cards().noteSeedFromPis();
    assertThat(SpareCards.areUnknown(cards().folder())).isFalse();
    assertThat(cards().names()).containsExactly("spare-1");
  }

  @Test
  void aNameIsFreeAgainOnceItsCardIsUsed() {
    add("1");
    add("2");
    cards().remove("1".repeat(32));
    assertThat(cards().all())
        .extracting(SpareCards.Card::hostKey)
        .containsExactly("ssh-ed25519 AAAA2");
    assertThat(cards().unusedName()).hasToString("spare-1");

    cards().remove("2".repeat(32));
    cards().remove("2".repeat(32));
    assertThat(top.resolve("seed").resolve(SpareCards.FILE)).doesNotExist();
  }

  @Test
  void refusesALineThatItDidNotWrite() {
    add("1");
    cards().folder().replace(SpareCards.FILE, Content.of("* ssh-rsa AAAA\n"), Folder.Access.ALL);
    assertThatThrownBy(() -> cards().all())
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("did not write: * ssh-rsa AAAA");
  }
}
