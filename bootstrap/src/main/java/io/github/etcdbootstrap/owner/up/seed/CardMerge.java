package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.CardSettings.Card;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Merges the settings of the cards that two machines have prepared.
 *
 * @param place this machine's seed, for messages
 * @param recorded the files from before both changes, if they are known
 */
record CardMerge(String place, Optional<RecordedFiles> recorded, Consumer<String> warnings) {
  /** Returns the other machine's file with the cards that were prepared here. */
  Content join(Content theirs, Content ours) {
    List<Card> others = read(theirs);
    List<Card> own = read(ours);
    List<Card> before =
        recorded
            .filter(files -> files.has(CardSettings.FILE, Optional.of(files.cards())))
            .map(files -> read(files.cards()))
            .orElse(List.of());
    List<Card> taken = new ArrayList<>();
    for (Card card : own) {
      if (before.contains(card) || others.contains(card)) {
        continue;
      }
      boolean isContested =
          others.stream().anyMatch(other -> other.isForHostOf(card) && !before.contains(other));
      boolean isNewestHere = card.equals(own.get(own.size() - 1));
      if (isContested) {
        warn(card, isNewestHere ? "this" : "the other");
      }
      if (!isContested || isNewestHere) {
        taken.add(card);
      }
    }
    return taken.isEmpty() ? theirs : CardSettings.joined(theirs, ours, taken);
  }

  private void warn(Card card, String winner) {
    warnings.accept(
        "another machine has other settings for the card of %s; those of %s machine are kept\n%s"
            .formatted(
                card.host().name(), winner, MessageText.toDo("check its line in " + file())));
  }

  private List<Card> read(Content content) {
    return CardSettings.read(file(), content);
  }

  private String file() {
    return place + "/" + CardSettings.FILE;
  }
}
