package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartingHostsTest {
  private static final Destination LATE = Destination.of("root@192.168.7.13");

  @TempDir private Path folder;

  private final RecordedProgress view = new RecordedProgress();
  private final FakeClock clock = new FakeClock();
  private final List<ModelPi> hosts = ModelFleets.bare().pis.subList(0, 3);

  private final List<HostSurvey> looks = new ArrayList<>();

  private boolean started;

  private HostSurvey survey(boolean mayBeStarting) {
    HostSurvey.Missing missing =
        new HostSurvey.Missing(LATE, new Problem("does not answer", ""), mayBeStarting);
    return new HostSurvey(ReachedHosts.of(hosts.subList(0, 2)), List.of(missing));
  }

  private HostSurvey await(boolean mayBeStarting) {
    OwnersFolder place = OwnersFolder.at(folder.toString());
    UpSeed seed = new UpSeed(place, null, "k3s", Optional.empty());
    return new StartingHosts(seed, Duration.ofMinutes(5), clock, view)
        .await(
            survey(mayBeStarting),
            before -> {
              looks.add(before);
              return started ? new HostSurvey(ReachedHosts.of(hosts), List.of()) : before;
            });
  }

  @Test
  void waitsForAFirstMemberThatIsStarting() {
    clock.after(Duration.ofSeconds(63), () -> started = true);

    assertThat(await(true).missing()).isEmpty();

    assertThat(view.said)
        .containsExactly("192.168.7.13: waiting for it to start (0:00 of 5:00 min)");
    assertThat(view.passed)
        .filteredOn(line -> line.startsWith(LATE.host()))
        .containsSequence(
            "192.168.7.13: waiting for it to start (0:28 of 5:00 min)",
            "192.168.7.13: waiting for it to start (0:30 of 5:00 min)",
            "192.168.7.13: check the address, its power and its network cable");
  }

  @Test
  void stopsWaitingAfterFiveMinutes() {
    assertThat(await(true).missing()).hasSize(1);

    assertThat(clock.sinceStart()).isBetween(Duration.ofMinutes(5), Duration.ofSeconds(303));
    assertThat(view.said).last().isEqualTo("192.168.7.13: no answer within 5:00 min");
  }

  /** A changed host key is an example. */
  @Test
  void doesNotWaitForOtherProblems() {
    assertThat(await(false).missing()).hasSize(1);
    hosts.get(0).report("listener :::2379 812/nginx");
    assertThat(await(true).missing()).hasSize(1);
    assertThat(looks).isEmpty();
  }

  @Test
  void waitsInARunningClusterOnlyBeforeInstallingACard() {
    hosts.forEach(ReachedHosts::reportHealthy);
    await(true);
    assertThat(looks).isEmpty();

    Member late = new Member(new MemberName("x-k3s-m-3"), new IpAddress(LATE.host()));
    PreparedCards cards = new PreparedCards(OwnersFolder.at(folder.toString()));
    cards.issue(new PreparedCards.Card(late, "0123", List.of()), "ssh-ed25519 A");
    started = true;
    await(true);
    assertThat(looks).hasSize(1);

    cards.markUsed("0123");
    hosts.get(1).report("root tmpfs");
    await(true);
    assertThat(looks).hasSize(2);
  }
}
