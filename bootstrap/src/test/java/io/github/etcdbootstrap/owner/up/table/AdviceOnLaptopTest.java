package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.advice.Scene;
import io.github.etcdbootstrap.advice.Situation;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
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
}
