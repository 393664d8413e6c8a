package io.github.etcdbootstrap.advice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * A bad day, and the command with which the owner looks first. `-Dadvice.cells=PATTERN` selects
 * situations by their names, and `-Dadvice.show=true` prints their screens.
 */
public record Situation(String name, Supplier<Scene> scene) {
  private static final int SAMPLED = 10;

  /** Plain `./test` has two dead cards, and one in ten of the other situations. */
  public boolean isInSample() {
    return name.startsWith("DEAD_CARD.2.") || Math.floorMod(name.hashCode() / 7, SAMPLED) == 0;
  }

  /**
   * Follows the advice in each situation, and fails with the screens of those that break a rule.
   */
  public static void check(List<Situation> all) {
    String selected = System.getProperty("advice.cells", ".*");
    List<Situation> tried = all.stream().filter(one -> one.name.matches(selected)).toList();
    List<String> wrong = new ArrayList<>();
    for (Situation situation : tried) {
      AdviceDriver.follow(situation.scene.get())
          .ifPresent(findings -> wrong.add("=== %s: %s".formatted(situation.name, findings)));
    }
    System.out.printf("%d situations, %d wrong%n", tried.size(), wrong.size());
    if (!wrong.isEmpty()) {
      throw new AssertionError(String.join("\n", wrong));
    }
  }

  /**
   * Returns seeded pairs of faults on different Pis. `-Dadvice.pairs=N` sets their number, up to
   * 500.
   *
   * @param draw gets the source of its choices, and the Pis 1 to 3 in a random order
   */
  public static List<Situation> pairs(BiFunction<Random, List<Integer>, Situation> draw) {
    Random random = new Random(1);
    Map<String, Situation> different = new LinkedHashMap<>();
    while (different.size() < Math.min(500, Integer.getInteger("advice.pairs", 30))) {
      List<Integer> pis = new ArrayList<>(List.of(1, 2, 3));
      Collections.shuffle(pis, random);
      Situation next = draw.apply(random, pis);
      different.put(next.name, next);
    }
    return List.copyOf(different.values());
  }
}
