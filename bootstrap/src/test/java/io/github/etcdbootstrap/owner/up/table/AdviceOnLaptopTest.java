package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.advice.Scene;
import io.github.etcdbootstrap.advice.Situation;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice of `status` and `up` on the owner's machine. */
@Tag(TestClasses.SLOW)
class AdviceOnLaptopTest {
  /** What can happen to the first Pi, to the first two, to all three, or to the agent. */
  private static final Map<String, BiConsumer<FleetScene, ModelPi>> BAD_DAYS =
      Map.of(
          "POWER_CUT", (scene, pi) -> pi.cutPower(),
          "ETCD_STOPPED", (scene, pi) -> pi.member().stop(),
          "DEAD_CARD", FleetScene::killCard,
          "NEW_CARD", (scene, pi) -> pi.newCard());

  private static final Map<String, List<Integer>> PLACES =
      Map.of(
          "1",
          List.of(1),
          "2",
          List.of(1, 2),
          "3",
          List.of(1, 2, 3),
          "agent",
          List.of(FleetCell.AGENT));

  /** The jobs in the middle of which the laptop dies. */
  private static final List<String> JOBS =
      List.of(
          "reboot-all",
          "update",
          "replace",
          "k3s-upgrade",
          "k3s-options",
          "shutdown",
          "stolen-laptop");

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
    BAD_DAYS.forEach((day, harm) -> PLACES.keySet().forEach(place -> add(day, harm, place, all)));
    for (LastingFault fault : LastingFault.values()) {
      // K3s that fails at its next start is no bad day yet.
      if (fault != LastingFault.K3S_FAILS_AT_START) {
        for (String place : List.of("1", "2", "agent")) {
          all.add(
              new Situation(
                  "%s.%s.up".formatted(fault, place),
                  () -> after((scene, pi) -> pi.inflict(fault), place, "up")));
        }
      }
    }
    JOBS.forEach(
        job -> all.add(new Situation("LAPTOP_DIES.%s.up".formatted(job), () -> afterCut(job))));
    all.addAll(Situation.pairs(AdviceOnLaptopTest::pair));
    return all;
  }

  /** `status` is judged for the members alone. */
  private static void add(
      String day, BiConsumer<FleetScene, ModelPi> harm, String place, List<Situation> all) {
    boolean isAgent = place.equals("agent");
    if (isAgent && day.equals("ETCD_STOPPED")) {
      return;
    }
    for (String command : isAgent ? List.of("up") : List.of("status", "up")) {
      all.add(
          new Situation(
              "%s.%s.%s".formatted(day, place, command), () -> after(harm, place, command)));
    }
  }

  private static Scene after(BiConsumer<FleetScene, ModelPi> harm, String place, String command) {
    FleetScene scene = new FleetScene(ModelFleets.complete(), command);
    PLACES.get(place).forEach(number -> harm.accept(scene, scene.fleet.pi(number)));
    scene.fleet.rest();
    return scene;
  }

  private static Scene afterCut(String job) {
    JobCuts cuts = JobCuts.of(FleetJobs.named(job));
    return new FleetScene(cuts.at(cuts.count() / 2).fleet, "up");
  }

  /** Draws two faults, and whether the owner has a login with doas, or sits at a second machine. */
  private static Situation pair(Random random, List<Integer> pis) {
    Map<String, BiConsumer<FleetScene, ModelPi>> faults = new TreeMap<>(BAD_DAYS);
    faults.put("FOREIGN_ETCD", FleetScene::addForeignEtcd);
    for (LastingFault fault : EnumSet.complementOf(EnumSet.of(LastingFault.K3S_FAILS_AT_START))) {
      faults.put(fault.name(), (scene, pi) -> pi.inflict(fault));
    }
    List<String> drawn = new ArrayList<>(faults.keySet());
    Collections.shuffle(drawn, random);
    String owner = List.of("root", "doas", "second").get(random.nextInt(3));
    String name =
        "PAIR.%s-%d.%s-%d.%s".formatted(drawn.get(0), pis.get(0), drawn.get(1), pis.get(1), owner);
    return new Situation(
        name,
        () -> {
          ModelFleet fleet = ModelFleets.complete();
          fleet.pis.forEach(pi -> pi.needsDoas = owner.equals("doas"));
          if (owner.equals("second")) {
            fleet.copySeedToSecondMachine();
            fleet.onMachine(2);
          }
          FleetScene scene = new FleetScene(fleet, "up");
          Stream.of(0, 1)
              .forEach(i -> faults.get(drawn.get(i)).accept(scene, fleet.pi(pis.get(i))));
          fleet.rest();
          return scene;
        });
  }
}
