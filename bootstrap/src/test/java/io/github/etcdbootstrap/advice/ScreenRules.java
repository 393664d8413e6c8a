package io.github.etcdbootstrap.advice;

import io.github.etcdbootstrap.core.port.MessageText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rules that each screen has to keep by itself. */
final class ScreenRules {
  private static final int LINES_BEFORE_A_REMEDY = 10;

  private ScreenRules() {}

  static List<String> brokenBy(Screen screen, Scene scene) {
    List<String> broken = new ArrayList<>();
    List<Way> ways = screen.ways();
    if (screen.text().contains("a bug in etcd-bootstrap")) {
      broken.add("the program has crashed");
    }
    if (screen.firstFailure().filter(line -> !hasEarlyRemedy(line, ways)).isPresent()) {
      broken.add("no remedy within ten lines");
    }
    DataSteps.forOthersIn(screen.text())
        .forEach(line -> broken.add("gives up the data of other Pis: " + line));
    repeatedLine(screen).ifPresent(line -> broken.add("printed twice: " + line));
    for (Way way : ways) {
      if (way.hidesCondition()) {
        broken.add(
            "make its condition with Remedy.when: "
                + way.toString().lines().findFirst().orElseThrow());
      } else if (way.startsOver() && !way.equals(ways.get(ways.size() - 1))) {
        broken.add("starting over is not the last way");
      } else if (way.startsOver() && scene.is(Scene.Fact.SEES_DATA)) {
        broken.add("starting over is offered, although there is data to restore");
      }
    }
    return broken;
  }

  private static boolean hasEarlyRemedy(int failure, List<Way> ways) {
    return ways.stream()
        .anyMatch(way -> way.line() >= failure && way.line() < failure + LINES_BEFORE_A_REMEDY);
  }

  /** Returns a remedy, or a failure with its details, that several Pis print alike. */
  private static Optional<String> repeatedLine(Screen screen) {
    String text = screen.text().replaceAll("(?m)^((?:error: )?)x-k3s-m-\\d: ", "$1");
    Stream<String> failures =
        Stream.of(text.split("\n(?! )")).filter(one -> one.matches("(?s)(error|refused): .*"));
    Stream<String> remedies = text.lines().filter(line -> line.startsWith(MessageText.TO_DO));
    Set<String> said = new HashSet<>();
    return Stream.concat(failures, remedies).filter(one -> !said.add(one)).findFirst();
  }
}
