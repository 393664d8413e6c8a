package io.github.etcdbootstrap.advice;

import io.github.etcdbootstrap.advice.Scene.Fact;
import io.github.etcdbootstrap.advice.Scene.Work;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.RemedyPart;
import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.core.text.Spelled;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * An owner who knows what has really happened, but does only what is printed: takes the first way
 * out whose condition is true, does its steps, and reads on.
 */
public final class AdviceDriver {
  private static final int COMMANDS_FOR_EACH_PI = 5;
  private static final Pattern PI = Pattern.compile("x-k3s-m-\\d");
  private static final Pattern ALL_PIS = Pattern.compile("^ (on )?(each|every|all|the other)");
  private static final Pattern SAYS_OUTAGE =
      Pattern.compile("etcd (is down|stops) (meanwhile|on all)|ends the quorum");
  private static final Pattern SAYS_LOSS =
      Pattern.compile(
          "(?s)(# follows: .*(without any data|empty cluster)|.*(written|changed|data) [^.\n]* is lost).*");

  private final Scene scene;
  private final int mostCommands;
  private final List<String> transcript = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();
  private final Set<String> seen = new HashSet<>();
  private int commands;

  private AdviceDriver(Scene scene) {
    this.scene = scene;
    this.mostCommands = COMMANDS_FOR_EACH_PI * Math.max(1, scene.unhealthy().size());
  }

  /** Returns the broken rules, followed by all screens; empty if the advice has led out. */
  public static Optional<String> follow(Scene scene) {
    AdviceDriver driver = new AdviceDriver(scene);
    try {
      driver.getOut();
    } catch (RuntimeException | AssertionError e) {
      driver.findings.add("crashed: " + e);
    }
    if (driver.findings.isEmpty() && !Boolean.getBoolean("advice.show")) {
      return Optional.empty();
    }
    List<String> rules = driver.findings.stream().distinct().toList();
    return Optional.of(String.join("; ", rules) + "\n" + String.join("\n", driver.transcript));
  }

  private void getOut() {
    boolean hadData = !scene.is(Fact.DATA_IS_LOST);
    Screen screen = read(scene.look());
    boolean isFreshLook = true;
    while (!scene.unhealthy().isEmpty()) {
      if (commands > mostCommands) {
        findings.add("more than %d commands".formatted(mostCommands));
        return;
      } else if (!seen.add(screen.withoutTimes())) {
        findings.add("the same screen twice");
        return;
      }
      Optional<Way> way = firstThatApplies(screen);
      if (way.isEmpty() && isFreshLook) {
        findings.add("no remedy applies");
        return;
      }
      Optional<Screen> next = way.isEmpty() ? Optional.empty() : take(way.get(), screen);
      isFreshLook = next.isEmpty();
      if (!scene.unhealthy().isEmpty()) {
        screen = next.orElseGet(() -> read(scene.look()));
      }
    }
    if (hadData
        && !scene.is(Fact.HAS_DATA)
        && transcript.stream().noneMatch(SAYS_LOSS.asMatchPredicate())) {
      findings.add("data is lost, and nothing has said so");
    }
  }

  private Screen read(Screen screen) {
    commands++;
    transcript.add(screen.toString());
    findings.addAll(ScreenRules.brokenBy(screen, scene));
    return screen;
  }

  /**
   * Does the work by hand with which that way begins. A way whose work is impossible does not
   * apply.
   */
  private Optional<Way> firstThatApplies(Screen screen) {
    for (Way way : screen.ways()) {
      boolean isTrue = way.conditions().stream().allMatch(words -> OwnersWords.holds(words, scene));
      if (isTrue && !way.needsFile() && !way.hidesCondition() && doByHand(way)) {
        transcript.add("# follows: " + way.toString().lines().findFirst().orElseThrow());
        return Optional.of(way);
      }
    }
    return Optional.empty();
  }

  private boolean doByHand(Way way) {
    List<Work> asked = OwnersWords.workIn(way.toString());
    boolean hasHelped = false;
    for (Work work : asked) {
      if (scene.perform(work)) {
        transcript.add("# by hand: " + work);
        hasHelped = true;
        if (work == Work.WAIT) {
          seen.clear();
        }
      }
    }
    boolean hasCommand = !way.steps().commands().isEmpty() || OwnersWords.repeats(way.toString());
    return hasHelped || hasCommand && (asked.isEmpty() || OwnersWords.onlyChecks(way.toString()));
  }

  /** Types the commands of a way, and returns the screen that has to be read next. */
  private Optional<Screen> take(Way way, Screen from) {
    List<RemedyPart> parts = way.steps().parts();
    Optional<Screen> last = Optional.empty();
    for (int i = 0; i < parts.size(); i++) {
      if (parts.get(i) instanceof Command command) {
        String before = Spelled.text(new Remedy(parts.subList(0, i)));
        String after = Spelled.text(new Remedy(parts.subList(i + 1, parts.size())));
        last = typeEverywhere(command, places(command, before, after, from), from);
        if (last.filter(screen -> screen.exit() != 0).isPresent()) {
          return last;
        }
      }
    }
    if (OwnersWords.repeats(way.toString()) && !scene.unhealthy().isEmpty()) {
      List<String> named =
          way.toString().contains("the same command on") ? pisIn(way.toString()) : List.of();
      Command.Kind kind = from.place().isEmpty() ? Command.Kind.OWNERS : Command.Kind.PROGRAM;
      List<String> places = named.isEmpty() ? List.of(from.place().orElse("")) : named;
      return typeEverywhere(new Command(kind, from.command(), Place.HERE), places, from);
    }
    return last;
  }

  /** Returns the last screen. */
  private Optional<Screen> typeEverywhere(Command command, List<String> pis, Screen from) {
    Optional<Screen> last = Optional.empty();
    for (String pi : pis) {
      boolean hadQuorum = scene.is(Fact.HAS_QUORUM);
      Optional<Screen> screen = type(command, pi).map(this::read);
      if (hadQuorum && !scene.is(Fact.HAS_QUORUM) && !SAYS_OUTAGE.matcher(from.text()).find()) {
        findings.add("`%s` ends the quorum, and nothing has said so".formatted(command.line()));
      }
      last = screen.isPresent() ? screen : last;
    }
    return last;
  }

  private Optional<Screen> type(Command command, String pi) {
    if (command.kind() == Command.Kind.OWNERS) {
      return scene.typeOnLaptop(command.line());
    } else if (command.kind() != Command.Kind.SHELL) {
      return scene.typeOn(pi, command.line());
    }
    commands++;
    transcript.add("%s# %s".formatted(pi, command.line()));
    scene.shell(pi, command.line());
    return Optional.empty();
  }

  /** The place of a command is one Pi. Only the words beside it can name several. */
  private List<String> places(Command command, String before, String after, Screen from) {
    if (command.place().equals(Place.EACH)) {
      return scene.pis();
    }
    Optional<String> own = scene.placeOf(command);
    if (own.isPresent() || command.kind() == Command.Kind.OWNERS) {
      return List.of(own.orElse(""));
    }
    String clause = after.split("[;\n]|, then", 2)[0];
    if (!pisIn(clause).isEmpty()) {
      return pisIn(clause);
    } else if (clause.matches(".*(that is (not healthy|still silent)).*")) {
      return scene.unhealthy();
    } else if (ALL_PIS.matcher(clause).find() || before.endsWith("on each host: ")) {
      return scene.pis();
    } else if (clause.startsWith(" there")) {
      return pisIn(before).isEmpty() ? scene.unhealthy() : pisIn(before);
    }
    return from.place().stream().toList();
  }

  private static List<String> pisIn(String words) {
    return PI.matcher(words).results().map(MatchResult::group).distinct().toList();
  }
}
