package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.program.Prompt;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.card.BlankCard;
import io.github.etcdbootstrap.owner.card.BootMedium;
import io.github.etcdbootstrap.owner.card.MountedCard;
import io.github.etcdbootstrap.owner.card.MountedCards;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The option of `card` for the card to prepare. It is found if only one is mounted. */
final class MediumOption {
  @Option(
      names = "--to",
      paramLabel = "FOLDER",
      description = "Where the card is mounted (default: detected).")
  private String to;

  /**
   * Returns the card to prepare for a host. On a terminal, asks before it takes that of another.
   *
   * @throws BadInput if there is none, or if the owner says no
   */
  MountedCard card(MemberName host, Console console) {
    MountedCards mounted = MountedCards.here(System.getenv());
    MountedCard card = to == null ? search(mounted, console) : mounted.at(to);
    if (console.isTerminal()) {
      confirmOverwrite(card, host, console.prompt());
    }
    mounted.warnings(card).forEach(console::warning);
    return card;
  }

  /** Asks if the card is for another host: the owner may have forgotten to swap the cards. */
  static void confirmOverwrite(MountedCard card, MemberName host, Prompt prompt) {
    if (!(card instanceof BootMedium medium) || medium.numbers().isEmpty()) {
      return;
    }
    String other = SafeText.text(medium.host().orElseThrow());
    if (other.equalsIgnoreCase(host.value())) {
      return;
    }
    if (!prompt.confirm(
        "%s is the card of %s. Overwrite it for %s?".formatted(card.place(), other, host))) {
      throw new BadInput(
          "%s is the card of %s; nothing was written".formatted(card.place(), other),
          "eject it, plug in the card for %s, and run the same command again".formatted(host));
    }
  }

  /**
   * Finds the card. Asks if there are several, or if it is blank, since a USB stick is empty too.
   *
   * @throws BadInput if there is none
   */
  private static MountedCard search(MountedCards mounted, Console console) {
    MountedCards.Found found = mounted.search();
    if (found.cards().isEmpty()) {
      BadInput.throwIfAny(found.unusable());
      throw new BadInput(
          "no card is mounted here",
          System.getenv("WSL_DISTRO_NAME") == null
              ? "plug the card in, and open it in your file manager; or name its folder: --to FOLDER."
                  + " A new SSD needs Erase in Raspberry Pi Imager first"
              : "plug the card in, and mount its drive, such as D: sudo mkdir -p /mnt/d; sudo mount"
                  + " -t drvfs D: /mnt/d");
    }
    return console.isTerminal()
        ? chosen(found.cards(), console.prompt())
        : withoutQuestion(found.cards());
  }

  /** Returns whether nobody has said yet that this drive is for a Pi. */
  private static boolean isEmpty(MountedCard card) {
    return card instanceof BlankCard blank && !blank.isUnfinished();
  }

  static MountedCard withoutQuestion(List<MountedCard> all) {
    List<MountedCard> begun = all.stream().filter(card -> !isEmpty(card)).toList();
    if (begun.size() == 1) {
      return begun.get(0);
    }
    throw all.size() == 1 ? unconfirmed(all.get(0)) : several(all);
  }

  static MountedCard chosen(List<MountedCard> all, Prompt prompt) {
    if (all.size() == 1) {
      MountedCard card = all.get(0);
      if (isEmpty(card)
          && !prompt.confirm("Write Alpine to the empty drive %s?".formatted(card.describe()))) {
        throw unconfirmed(card);
      }
      return card;
    }
    StringBuilder list = new StringBuilder();
    for (MountedCard card : all) {
      list.append(
          "%d  %s%s\n"
              .formatted(all.indexOf(card) + 1, card.describe(), isEmpty(card) ? ", empty" : ""));
    }
    String answer = prompt.ask(list + "Which card? Type its number:");
    return all.stream()
        .filter(card -> answer.equals("" + (all.indexOf(card) + 1)))
        .findFirst()
        .orElseThrow(() -> several(all));
  }

  private static BadInput unconfirmed(MountedCard card) {
    return new BadInput(
        card.describe() + " is empty, but may be a USB stick; nothing was written",
        "if it is the card, name it: --to " + Shell.quote(card.place()));
  }

  private static BadInput several(List<MountedCard> all) {
    String places = all.stream().map(MountedCard::describe).collect(Collectors.joining(" and "));
    return new BadInput("several cards are mounted: " + places, "name one: --to FOLDER");
  }
}
