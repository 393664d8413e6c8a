package io.github.etcdbootstrap.owner.up.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RolloutTest {
  private static final HostFiles NOTHING = new HostFiles(List.of(), List.of());
  private static final HostFiles SOMETHING =
      new HostFiles(List.of(HostFiles.secret("ca.pem", Content.of("x"))), List.of());

  private final List<String> done = new ArrayList<>();
  private final FakeClock clock = new FakeClock();
  private final RecordedProgress progress = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);

  private List<HostResult> run(HostFiles files) {
    Map<ReachedHost, HostFiles> all = new LinkedHashMap<>();
    hosts.forEach(host -> all.put(host.reached(), files));
    boolean hasRun = all.keySet().stream().anyMatch(host -> host.report().mayHaveRunEtcd());
    Optional<String> birth = Optional.of("x-k3s-0b1e55ed");
    return new Rollout(all, hasRun, birth, () -> done.add("founding"), clock, progress).run(false);
  }

  @Test
  void startsTheFirstMembersWhenAllHaveTheirFiles() {
    assertThat(run(SOMETHING)).hasSize(3).allMatch(HostResult::succeeded);
    assertThat(done.subList(0, 3)).allMatch(what -> what.endsWith(" take"));
    assertThat(done.subList(3, 6)).allMatch(what -> what.endsWith(" plan"));
    assertThat(done.get(6)).isEqualTo("founding");
    assertThat(done.subList(7, 10)).allMatch(what -> what.endsWith(" apply"));
  }

  /** Members may have joined before the second run, so it has to listen for them. */
  @Test
  void tellsOnlyTheFirstRunOnEachHostThatTheBirthIsNew() {
    hosts.get(0).exits.put("apply", ExitCode.FAILED);
    run(SOMETHING);
    assertThat(hosts.get(0).applied)
        .containsExactly("--wait 120 --new-birth x-k3s-0b1e55ed", "--wait 120");
    assertThat(hosts.get(1).applied).containsExactly("--wait 120 --new-birth x-k3s-0b1e55ed");
  }

  /** The others refuse until the restored member runs, which an interruption can prevent. */
  @Test
  void startsARestoredMemberThatHasNeverRun() {
    Map<ReachedHost, HostFiles> all = new LinkedHashMap<>();
    hosts.forEach(host -> all.put(host.reached(), NOTHING));
    hosts.get(1).exits.put("plan", ExitCode.REFUSED);
    Rollout rollout =
        new Rollout(all, false, Optional.empty(), () -> done.add("founding"), clock, progress);

    assertThat(rollout.run(true)).hasSize(3).allMatch(HostResult::succeeded);
    assertThat(hosts).allSatisfy(host -> assertThat(host.applied).containsExactly("--rejoin"));
    assertThat(done).doesNotContain("founding");
  }

  /** The other members would wait for it in vain. */
  @Test
  void startsNoFirstMemberIfOneWouldRefuse() {
    hosts.forEach(host -> host.exits.put("plan", ExitCode.CHANGES_PENDING));
    hosts.get(1).exits.put("plan", ExitCode.REFUSED);
    assertThat(run(SOMETHING)).extracting(HostResult::exit).containsExactly(ExitCode.REFUSED);
    assertThat(done).doesNotContain("founding", "x-k3s-m-1 apply");
  }

  /** For example, another member may first have to free its address. */
  @Test
  void retriesAHostThatFailedBeforeTheOthersRan() {
    hosts.forEach(FakeRemote::healthy);
    hosts.get(0).exits.put("apply", ExitCode.REFUSED);
    hosts.get(2).onApply = () -> hosts.get(0).exits.remove("apply");
    assertThat(run(SOMETHING)).hasSize(3).allMatch(HostResult::succeeded);
    assertThat(done)
        .filteredOn(what -> what.endsWith("apply"))
        .containsExactly(
            "x-k3s-m-1 apply", "x-k3s-m-2 apply", "x-k3s-m-3 apply", "x-k3s-m-1 apply");
  }

  /** After all certificates have expired, for example, each member waits for the others. */
  @Test
  void runsOnAllHostsAtOnceWithoutAMajority() {
    hosts.forEach(host -> host.look.add("etcd runs"));
    CountDownLatch all = new CountDownLatch(3);
    hosts.forEach(host -> host.onApply = () -> await(all));
    assertThat(run(SOMETHING)).hasSize(3).allMatch(HostResult::succeeded);
  }

  private static void await(CountDownLatch all) {
    all.countDown();
    try {
      assertThat(all.await(1, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void startsNoFirstMemberIfOneLacksItsFiles() {
    hosts.get(1).failure = Optional.of("no room");
    assertThat(run(SOMETHING)).singleElement().matches(ended -> !ended.succeeded());
    assertThat(done).noneMatch(what -> what.endsWith("apply"));
  }

  /** A Pi has no clock chip, and Alpine comes without Java. */
  @Test
  void setsTheClockAndInstallsJavaFirst() {
    hosts.get(0).look.removeIf(line -> line.startsWith("java"));
    hosts.get(1).look.replaceAll(line -> line.replaceFirst("^clock .*", "clock 1000"));
    run(SOMETHING);
    assertThat(done).containsSubsequence("x-k3s-m-1 java", "x-k3s-m-1 take", "founding");
    assertThat(done).containsSubsequence("x-k3s-m-2 set-clock", "x-k3s-m-2 take", "founding");
    assertThat(done).hasSize(12);
    assertThat(progress.said)
        .contains("x-k3s-m-1: installing Java (0:00 of 15:00 min)", "x-k3s-m-1: Java installed")
        .contains(
            "x-k3s-m-2: "
                + Phrases.ITS_CLOCK_IS_BEHIND
                + ": setting it to "
                + TimeFormat.date(clock.now()));
  }

  @Test
  void appliesNothingIfAllMembersAreHealthy() {
    hosts.forEach(FakeRemote::healthy);
    assertThat(run(NOTHING)).hasSize(3).allMatch(HostResult::succeeded);
    assertThat(done).hasSize(3).allMatch(what -> what.endsWith("plan"));
    assertThat(progress.said).contains("x-k3s-m-2: nothing to change");
  }

  /** Members are only restarted while a majority is healthy. */
  @Test
  void runsOnOneHostAtATimeAndStartsWithThoseThatAreDown() {
    hosts.get(0).healthy().exits.put("plan", 3);
    hosts.get(1).healthy();
    assertThat(run(NOTHING)).hasSize(3).allMatch(HostResult::succeeded);
    assertThat(done)
        .filteredOn(what -> what.endsWith("apply"))
        .containsExactly("x-k3s-m-3 apply", "x-k3s-m-1 apply");
  }

  @Test
  void continuesAfterAHostFails() {
    hosts.forEach(FakeRemote::healthy);
    hosts.get(0).exits.put("apply", 4);
    hosts.get(1).failure = Optional.of("gone");
    List<HostResult> ended = run(SOMETHING);
    assertThat(ended).extracting(HostResult::exit).containsExactlyInAnyOrder(0, 1, 4);
    assertThat(done).contains("x-k3s-m-3 apply");
  }
}
