package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.advice.Situation;
import io.github.etcdbootstrap.core.text.Reader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice of `status` and of the JAR on a Pi, with a stick and with baked cards. */
@Tag(TestClasses.SLOW)
class AdviceOnPisTest {
  /** What can happen to the first Pi, to the first two, or to all three. */
  private enum BadDay {
    POWER_CUT((scene, host) -> scene.act(Event.Act.POWER, host), false),
    CABLE_OUT((scene, host) -> scene.act(Event.Act.CUT_ALL, host), false),
    ETCD_STOPPED(SimScene::stopEtcd, false),
    DEAD_CARD(SimScene::killCard, false),
    NEW_CARD((scene, host) -> scene.act(Event.Act.NEW_CARD, host), true),
    DATA_DELETED((scene, host) -> scene.act(Event.Act.DELETE_DATA, host), false),
    DELETED_UNDER_ETCD((scene, host) -> scene.act(Event.Act.DELETE_UNDER_ETCD, host), false),
    CLONED_CARD((scene, host) -> scene.act(Event.Act.CLONE_CARD, host), true),
    OLD_IMAGE((scene, host) -> scene.act(Event.Act.OLD_IMAGE, host), true),
    ALL_COPIED((scene, host) -> scene.act(Event.Act.COPY_ALL, host), true),
    LEFT(SimScene::leave, false);

    private final ObjIntConsumer<SimScene> harm;
    private final boolean boots;

    BadDay(ObjIntConsumer<SimScene> harm, boolean boots) {
      this.harm = harm;
      this.boots = boots;
    }

    boolean canHit(int pis) {
      return switch (this) {
        case ALL_COPIED -> pis == 3;
        case LEFT, DELETED_UNDER_ETCD -> pis == 1;
        case CLONED_CARD -> pis < 3;
        default -> true;
      };
    }
  }

  @Test
  void theAdviceLeadsOutInASampleOfSituations() {
    Situation.check(situations().stream().filter(Situation::isInSample).toList());
  }

  @Test
  @Tag(TestClasses.EXTENDED)
  void theAdviceLeadsOutInAllOtherSituations() {
    Situation.check(situations().stream().filter(one -> !one.isInSample()).toList());
  }

  private static List<Situation> situations() {
    List<Situation> all = new ArrayList<>();
    for (BadDay day : BadDay.values()) {
      IntStream.rangeClosed(1, 3).filter(day::canHit).forEach(pis -> addViews(day, pis, all));
    }
    all.addAll(Situation.pairs(AdviceOnPisTest::pair));
    return all;
  }

  /** The owner looks on a Pi that was hit, or on the last one. */
  private static void addViews(BadDay day, int pis, List<Situation> all) {
    boolean staysOn = day != BadDay.POWER_CUT && day != BadDay.DEAD_CARD;
    for (Reader reader : List.of(Reader.STICK, Reader.BAKED_CARD)) {
      for (String command : List.of("status", "")) {
        for (int place : staysOn && pis < 3 ? List.of(1, 3) : List.of(3)) {
          if (day == BadDay.DELETED_UNDER_ETCD
              && (place != 1
                  || command.equals(
                      "status"))) { // The member still works, and only a run on its Pi looks at its
            // data.
            continue;
          }
          String name =
              "%s.%d.%s.%s-on-%d"
                  .formatted(day, pis, reader, command.isEmpty() ? "jar" : command, place);
          all.add(new Situation(name, () -> after(day, pis, new SimScene(reader, command, place))));
        }
      }
    }
  }

  private static SimScene after(BadDay day, int pis, SimScene scene) {
    List<Integer> hit = IntStream.rangeClosed(1, pis).boxed().toList();
    hit.forEach(host -> day.harm.accept(scene, host));
    scene.settle(day.boots ? hit : List.of());
    return scene;
  }

  private static Situation pair(Random random, List<Integer> pis) {
    List<BadDay> days =
        new ArrayList<>(Stream.of(BadDay.values()).filter(day -> day.canHit(2)).toList());
    Collections.shuffle(days, random);
    Reader reader = random.nextBoolean() ? Reader.STICK : Reader.BAKED_CARD;
    String command = random.nextBoolean() ? "status" : "";
    int place = 1 + random.nextInt(3);
    String name =
        "PAIR.%s-%d.%s-%d.%s.%s-on-%d"
            .formatted(
                days.get(0),
                pis.get(0),
                days.get(1),
                pis.get(1),
                reader,
                command.isEmpty() ? "jar" : command,
                place);
    return new Situation(
        name,
        () -> {
          SimScene scene = new SimScene(reader, command, place);
          Stream.of(0, 1).forEach(i -> days.get(i).harm.accept(scene, pis.get(i)));
          scene.settle(Stream.of(0, 1).filter(i -> days.get(i).boots).map(pis::get).toList());
          return scene;
        });
  }
}
