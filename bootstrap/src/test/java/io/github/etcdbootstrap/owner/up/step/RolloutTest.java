package io.github.etcdbootstrap.owner.up.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.model.ModelSystem;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in which order the members get their files and run `apply`. */
class RolloutTest {
  private static final String APPLY = "program apply";

  /** A Pi has no clock chip, and Alpine comes without Java. */
  @Test
  void startsTheFirstMembersWhenAllHaveTheTimeJavaAndTheirFiles() {
    ModelFleet fleet = ModelFleets.listed(3);
    fleet.pi(2).behind = Duration.ofDays(9000);
    fleet.pi(3).write(ModelSystem.JAVA, "17");
    List<Boolean> recorded = new CopyOnWriteArrayList<>();
    fleet.pi(1).afterCall(APPLY + ".*", () -> recorded.add(isStartRecorded(fleet)));

    ModelRun run = fleet.type("up").expect(0);

    assertThat(run.pisOf("set-clock")).containsExactly(2);
    assertThat(run.pisOf("java")).containsExactly(1, 2);
    List<String> before = run.calls().stream().takeWhile(call -> !call.contains(APPLY)).toList();
    assertThat(before)
        .contains("x-k3s-m-1 unpack-files", "x-k3s-m-3 unpack-files")
        .containsSubsequence(
            run.calls("set-clock").get(0), "x-k3s-m-2 java", "x-k3s-m-2 unpack-files");
    assertThat(recorded).containsOnly(true);
  }

  @Test
  void sendsTheJarAgainIfTheProgramFailsAndAFullReadShowsDamage() {
    ModelFleet fleet = ModelFleets.etcd(3);
    ModelPi second = fleet.pi(2);
    String jar = second.read(Layout.JAR.value());
    second.answer("program .*", ExitCode.FAILED, "");
    assertThat(fleet.type("up").pisOf("unpack-files")).isEmpty();

    second.afterCall("look afresh", () -> second.write(Layout.JAR.value(), "decayed"));

    assertThat(fleet.type("up").calls())
        .containsSubsequence(
            "x-k3s-m-2 look afresh", "x-k3s-m-2 unpack-files", "x-k3s-m-2 " + APPLY);
    assertThat(second.read(Layout.JAR.value())).isEqualTo(jar);
  }

  private static boolean isStartRecorded(ModelFleet fleet) {
    return ModelHome.read(fleet.home).keySet().stream().anyMatch(file -> file.endsWith(".begun"));
  }

  /** Members may have joined before the second run, so it has to listen for them. */
  @Test
  void tellsOnlyTheFirstRunOnEachHostThatTheBirthIsNew() {
    ModelFleet fleet = ModelFleets.listed(3);
    fleet.pi(1).answer(APPLY + ".*--new-birth.*", ExitCode.FAILED, "");

    ModelRun run = fleet.type("up").expect(0);

    assertThat(run.pisOf(APPLY + " --wait 120 --new-birth k3s-"))
        .containsExactlyInAnyOrder(1, 2, 3);
    assertThat(run.pisOf(APPLY + " --wait 120$")).containsExactly(1);
  }

  /** The other members would wait for it in vain. */
  @ParameterizedTest
  @CsvSource({"program plan, 4", "unpack-files, 1"})
  void startsNoFirstMemberIfOneWouldRefuseOrLacksItsFiles(String call, int exit) {
    ModelFleet fleet = ModelFleets.listed(2);
    fleet.pi(2).answer(call, exit, "");

    assertThat(fleet.type("up").expect(exit).calls(APPLY)).isEmpty();
    assertThat(isStartRecorded(fleet)).isFalse();
  }

  /** Returns three healthy members that each lack a file. */
  private static ModelFleet outdated() {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.pis.forEach(pi -> pi.delete(Layout.PRIVATE_SEED + "/client.pem"));
    return fleet;
  }

  /** For example, another member may first have to free its address. */
  @Test
  void retriesAHostThatFailedBeforeTheOthersRan() {
    ModelFleet fleet = outdated();
    fleet.pi(1).answer(APPLY, ExitCode.REFUSED, "");
    fleet.pi(3).afterCall(APPLY, () -> fleet.pi(1).answer(APPLY, 0, ""));

    assertThat(fleet.type("up").expect(0).pisOf(APPLY)).containsExactly(1, 2, 3, 1);
  }

  @Test
  void continuesAfterAHostFails() {
    ModelFleet fleet = outdated();
    fleet.pi(1).answer(APPLY, ExitCode.REFUSED, "");
    fleet.pi(2).answer("unpack-files", 1, "");

    assertThat(fleet.type("up").expect(ExitCode.REFUSED).pisOf(APPLY)).containsOnly(1, 3);
  }

  @Test
  void appliesNothingIfAllMembersAreHealthy() {
    assertThat(ModelFleets.etcd(3).type("up").expect(0).says("nothing to change").calls(APPLY))
        .isEmpty();
  }

  /** Members are only restarted while a majority is healthy. */
  @Test
  void runsOnOneHostAtATimeAndStartsWithThoseThatAreDown() {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.pi(1).delete("/etc/etcd/client.pem");
    fleet.pi(3).member().stop();

    assertThat(fleet.type("up").expect(0).pisOf(APPLY)).containsExactly(3, 1);
  }

  /**
   * After all certificates have expired, for example, each member waits for the others. So do the
   * hosts of a restored cluster whose first member has never run.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void runsOnAllHostsAtOnceWithoutAMajority(boolean isRestored) {
    CyclicBarrier all = new CyclicBarrier(3);
    Map<ReachedHost, HostFiles> files = new LinkedHashMap<>();
    for (int number = 1; number <= 3; number++) {
      // A fleet takes one call at a time, so each Pi has its own.
      ModelPi pi = ModelFleets.bare().pi(number);
      pi.answer(APPLY + (isRestored ? " --rejoin" : ""), 0, "");
      pi.afterCall(APPLY + ".*", () -> Unchecked.of(() -> all.await(1, TimeUnit.MINUTES)));
      files.put(pi.reached(), new HostFiles(List.of(), List.of()));
    }
    Rollout rollout =
        new Rollout(
            files,
            !isRestored,
            Optional.empty(),
            () -> fail("no cluster is founded"),
            new FakeClock(),
            new RecordedProgress());

    assertThat(rollout.run(isRestored, List.of())).hasSize(3).allMatch(HostResult::succeeded);
  }
}
