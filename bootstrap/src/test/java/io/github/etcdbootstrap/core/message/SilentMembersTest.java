package io.github.etcdbootstrap.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.List;
import org.junit.jupiter.api.Test;

class SilentMembersTest {
  private static final Remedy RESTORE = Remedy.owners("cluster restore");
  private static final RemedyPrinter PRINTER = Spelled.printer(Reader.LAPTOP, " --seed s");
  private static final Remedy UP = Remedies.UP;
  private static final CardAdvice NONE = new CardAdvice(List.of());

  @Test
  void saysWhetherK3sStillWorks() {
    assertThat(new SilentMembers(List.of("a"), voters(3)).state())
        .isEqualTo(
            "a does not answer. The cluster still works: 2 of 3 members are up, and no other may fail.");
    assertThat(new SilentMembers(List.of("a"), voters(5)).state())
        .endsWith(Phrases.CLUSTER_STILL_WORKS + ": 4 of 5 members are up, and 1 more may fail.");
    assertThat(new SilentMembers(List.of("a", "b"), voters(3)).state())
        .isEqualTo(
            "a and b do not answer. The cluster cannot work now: 1 of 3 members is up, and 2 are needed.");
  }

  @Test
  void givesBothWaysAsCommands() {
    assertThat(PRINTER.text(SilentMembers.remedies(List.of("a"), UP, UP, NONE)))
        .isEqualTo(
            """
            If only power or network failed, or an address has changed, fix that, then run:
              etcd-bootstrap up --seed s
            If the card is dead, plug a blank card into this machine and run:
              etcd-bootstrap card a --seed s
            Then put it in, switch the Pi on, and run:
              etcd-bootstrap up --seed s\
            """);
    assertThat(
            PRINTER.text(
                new SilentMembers(List.of("a", "b"), voters(3))
                    .remediesWithoutQuorum(UP, RESTORE, NONE)))
        .contains("  etcd-bootstrap card a --seed s\n  etcd-bootstrap card b --seed s\n")
        .endsWith("  etcd-bootstrap cluster restore --seed s");
  }

  @Test
  void namesTheSpareCardsInTheDrawer() {
    CardAdvice cards = new CardAdvice(List.of("spare-1", "spare-2"));
    assertThat(PRINTER.text(SilentMembers.remedies(List.of("a"), UP, UP, cards)))
        .endsWith(
            """
            If the card is dead, put in spare-1, switch the Pi on, wait a minute, and run:
              etcd-bootstrap up --seed s\
            """);
    assertThat(
            PRINTER.text(
                new SilentMembers(List.of("a", "b"), voters(3))
                    .remediesWithoutQuorum(UP, RESTORE, cards)))
        .contains("put in spare-1 and spare-2, switch the Pis on, wait a minute, and restore");
    assertThat(PRINTER.text(SilentMembers.remedies(List.of("a", "b", "c"), UP, UP, cards)))
        .contains("put in spare-1 and spare-2, or plug blank cards into this machine and run:")
        .contains(
            "  etcd-bootstrap card c --seed s\nThen put them in, switch the Pis on, and run:");
  }

  @Test
  void namesThePermissionOnlyOnAMac() {
    assertThat(SilentMembers.checkThisMachine("Mac OS X")).contains("Local Network");
    assertThat(SilentMembers.checkThisMachine("Linux")).doesNotContain("Local Network");
  }

  private static Quorum voters(int count) {
    return Quorum.ofList(List.of("a", "b", "c", "d", "e", "f", "g").subList(0, count));
  }
}
