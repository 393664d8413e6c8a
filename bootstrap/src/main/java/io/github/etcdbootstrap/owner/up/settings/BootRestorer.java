package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts the boot files with which a Pi has booted on its new card. */
record BootRestorer(TargetCard card, SettingsCopy copy) {
  private static final String ANOTHER_PI = "this is another Pi";

  /** Returns the names of those that take a restart. */
  List<String> restore(boolean isSamePi) {
    List<String> words =
        copy.lines(SettingsCopy.CMDLINE).stream()
            .filter(word -> card.isOpen(BootSettings.nameOfWord(word)))
            .toList();
    Optional<Content> config =
        copy.part(SettingsCopy.USER_CONFIG).filter(any -> card.isOpen(BootSettings.USER_CONFIG));
    List<String> placed = new ArrayList<>();
    if (isSamePi) {
      config.ifPresent(file -> putUserConfig(BootSettings.safe(file), placed));
      putWords(words, placed);
    } else {
      config
          .map(file -> ANOTHER_PI + ". It had: " + String.join("; ", BootSettings.settings(file)))
          .ifPresent(why -> card.note(BootSettings.USER_CONFIG, TargetCard.Fate.FAILED, why));
      words.forEach(
          word -> card.note(BootSettings.nameOfWord(word), TargetCard.Fate.FAILED, ANOTHER_PI));
    }
    return placed;
  }

  private void putUserConfig(Content file, List<String> placed) {
    String path = card.survey().userConfig();
    if (read(path)
        .filter(own -> !own.equals(file) && !BootSettings.settings(own).isEmpty())
        .isPresent()) {
      card.note(BootSettings.USER_CONFIG, TargetCard.Fate.OWN);
    } else {
      write(path, file, List.of(BootSettings.USER_CONFIG), placed);
    }
  }

  /** Alpine's words and this program's do not count: some keys may be there twice. */
  private void putWords(List<String> words, List<String> placed) {
    if (words.isEmpty()) {
      return;
    }
    String path = card.survey().bootFolder() + "/cmdline.txt";
    String[] lines = read(path).map(Content::text).orElse("").split("\r?\n", 2);
    String running = " " + card.survey().runningCmdline().orElse("") + " ";
    StringBuilder first = new StringBuilder(lines[0].stripTrailing());
    List<String> names = new ArrayList<>();
    for (String word : words) {
      String name = BootSettings.nameOfWord(word);
      boolean isThere = card.survey().ownersWords().contains(word);
      if (lines[0].isBlank()) {
        card.note(name, TargetCard.Fate.FAILED, "this card has no such file");
      } else if (isThere && running.contains(" " + word + " ")) {
        card.note(name, TargetCard.Fate.BACK);
      } else if (!isThere && hasOwnValue(word)) {
        card.note(name, TargetCard.Fate.OWN);
      } else {
        first.append(isThere ? "" : " " + word);
        names.add(name);
      }
    }
    if (!names.isEmpty()) {
      write(path, Content.of(first + "\n" + (lines.length > 1 ? lines[1] : "")), names, placed);
    }
  }

  private boolean hasOwnValue(String word) {
    return card.survey().ownersWords().stream()
        .filter(own -> !copy.lines(SettingsCopy.CMDLINE).contains(own))
        .anyMatch(own -> own.split("=")[0].equals(word.split("=")[0]));
  }

  private Optional<Content> read(String path) {
    FileTree tree = card.read(List.of(path)).tree();
    return tree.content(tree.real(path));
  }

  private void write(String path, Content file, List<String> names, List<String> placed) {
    Commands.Outcome outcome = card.writeBootFile(path, file);
    if (outcome.succeeded()) {
      placed.addAll(names);
    } else {
      names.forEach(name -> card.note(name, TargetCard.Fate.PENDING, outcome.reason()));
    }
  }
}
