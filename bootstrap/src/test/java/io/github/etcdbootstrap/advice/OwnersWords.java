package io.github.etcdbootstrap.advice;

import io.github.etcdbootstrap.advice.Scene.Fact;
import io.github.etcdbootstrap.advice.Scene.Work;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What an owner makes of the conditions of remedies, and of the steps that are done by hand. */
final class OwnersWords {
  private static final Map<String, Predicate<Scene>> CONDITIONS =
      Map.of(
          "only power or network failed", scene -> scene.is(Fact.DISCONNECTED),
          "cards? (is|are) dead, ", scene -> scene.is(Fact.DEAD_CARD),
          "too many (cards|members) are|are gone for good", scene -> scene.is(Fact.QUORUM_IS_LOST),
          "start over", scene -> scene.is(Fact.DATA_IS_LOST),
          "ALL cards were copied", scene -> scene.is(Fact.ALL_CARDS_COPIED),
          "hangs", scene -> scene.is(Fact.K3S_HANGS),
          "unless a firewall|old cards still work|those of .* are right", scene -> true,
          "disk.* not mounted|members have joined since|snapshot somewhere else|none of them has ever run|do without it|from its own card",
              scene -> false);

  private static final Map<Work, String> WORK =
      Map.ofEntries(
          Map.entry(
              Work.RECONNECT,
              "check (its |their )?power|switch (it|them|\\S+) on|network failed|start the other members|check that it is on"),
          Map.entry(
              Work.PUT_IN_NEW_CARDS,
              "put in (a )?(new|spare)|blank cards?|address and card|with new cards"),
          Map.entry(Work.START_STOPPED_MEMBERS, "start the other members"),
          Map.entry(Work.PUT_BACK_OLD_CARDS, "put them back"),
          Map.entry(Work.REPLACE_FAILING_CARD, "failing"),
          Map.entry(Work.MAKE_ROOM, "make room|delete files"),
          Map.entry(Work.CURE_K3S, "cause in its log"),
          Map.entry(Work.START_OVER_BY_THE_MANUAL, "see \"Start over\""),
          Map.entry(Work.SAVE_BIRTH, "save the lines below"),
          Map.entry(Work.RUN_ON_ALL_AT_ONCE, "on all of them within the same"),
          Map.entry(Work.WAIT, "wait a few|again in a minute"),
          Map.entry(Work.STOP_OTHER_PROGRAM, "stop (it|that program)"));

  private OwnersWords() {}

  static boolean holds(String condition, Scene scene) {
    for (Map.Entry<String, Predicate<Scene>> known : CONDITIONS.entrySet()) {
      if (Pattern.compile(known.getKey()).matcher(condition).find()) {
        return known.getValue().test(scene);
      }
    }
    throw new AssertionError("OwnersWords does not know this condition: " + condition);
  }

  static List<Work> workIn(String steps) {
    return Stream.of(Work.values())
        .filter(work -> Pattern.compile(WORK.get(work)).matcher(steps).find())
        .toList();
  }

  /** Returns true if the commands are typed also if the work by hand finds nothing. */
  static boolean onlyChecks(String steps) {
    return steps.strip().matches("(?s)(do: check |Next, with new cards or old).*");
  }

  /** Returns true if the steps end with the command that has printed them. */
  static boolean repeats(String steps) {
    return Pattern.compile("(run|here)( it| this)? again|again here|the same command")
        .matcher(steps)
        .find();
  }
}
