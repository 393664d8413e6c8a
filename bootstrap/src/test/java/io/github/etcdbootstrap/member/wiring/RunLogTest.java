package io.github.etcdbootstrap.member.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.LocalMember.OwnHealth;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.command.FakeSessions;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeEtcd;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a run writes to the host's log. */
class RunLogTest {
  @TempDir private Path root;

  @Test
  void recordsTheChangesAndTheResult() {
    FakeSessions sessions = on(1);
    sessions.warnings.add("conf.yml.in:3: `debug` is left out");
    List<String> planned = Spelled.text(sessions.world.planning().get().text()).lines().toList();
    sessions.run();

    assertThat(sessions.logged)
        .allMatch(l -> l.matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ .*"));
    assertThat(logged())
        .startsWith(
            Program.build() + ": apply",
            "warning: conf.yml.in:3: `debug` is left out",
            Phrases.INSTALL_ETCD + " 3.5.2 for arm64 in /usr/local/lib/etcd/v3.5.2")
        .endsWith("x-k3s-m-1 is a healthy member of k3s-edge");
    assertThat(logged()).containsSequence(planned);
    assertThat(String.join("", logged())).doesNotContain("the PEM of");
  }

  @Test
  void recordsNothingIfNothingIsDone() {
    FakeSessions sessions = on(1);
    sessions.run();
    sessions.logged.clear();
    sessions.warnings.add("conf.yml.in:3: `debug` is left out");
    sessions.run();
    sessions.run("plan");
    sessions.run("verify");

    assertThat(sessions.logged).isEmpty();
  }

  /** A run that is refused on an untouched host leaves it untouched. */
  @Test
  void isOnlyCreatedByAChange() {
    FakeSessions sessions = on(3);
    sessions.world.seed.writable = false;

    assertThat(sessions.run().exit()).isEqualTo(4);
    assertThat(sessions.logged).isEmpty();
  }

  @Test
  void recordsARefusalInFull() {
    FakeSessions sessions = on(3);
    sessions.logBegun = true;
    sessions.world.seed.writable = false;
    sessions.run();

    assertThat(logged())
        .contains(
            "refused: the seed in /media/usb is not shared, so each host could start a"
                + " cluster of its own",
            "  seen: /media/usb is read-only");
  }

  @Test
  void recordsAFailureWithItsRemedy() {
    FakeSessions sessions = on(1);
    sessions.logBegun = true;
    sessions.failure = Optional.of(new HostFailure("the stick is gone", "plug it in"));
    sessions.run();

    assertThat(logged())
        .containsExactly(
            Program.build() + ": apply", "error: the stick is gone", "  do: plug it in");
  }

  @Test
  void recordsABugWithItsStack() {
    FakeSessions sessions = on(1);
    sessions.logBegun = true;
    sessions.failure = Optional.of(new IllegalStateException("oh"));
    sessions.run();

    assertThat(logged())
        .contains("error: a bug in etcd-bootstrap: java.lang.IllegalStateException: oh")
        .anyMatch(line -> line.contains("RunLogTest.java:"));
  }

  /** Wrong input is found before anything is changed, so the log is not changed either. */
  @Test
  void recordsNothingForWrongInput() {
    FakeSessions sessions = on(1);
    sessions.logBegun = true;
    sessions.failure = Optional.of(new BadInput("no seed found", "plug it in"));

    assertThat(sessions.run().exit()).isEqualTo(2);
    assertThat(sessions.logged).isEmpty();
  }

  @Test
  void recordsThatTheMemberIsNotHealthy() {
    FakeSessions sessions = on(1);
    sessions.logBegun = true;
    sessions.run();
    sessions.logged.clear();
    sessions.world.cluster.health = () -> new OwnHealth(true, false, "no leader");
    sessions.run();

    assertThat(logged())
        .endsWith(
            "error: x-k3s-m-1 is not healthy: no leader",
            "  do: look at /var/log/etcd/etcd.log and /var/log/etcd/service.log");
  }

  @Test
  void onlyWarnsIfItCannotBeWritten() {
    FakeSessions sessions = on(1);
    sessions.logFailure = Optional.of(new HostFailure(Layout.RUN_LOG + ": no space", "make room"));
    Ran ran = sessions.run();

    assertThat(ran.exit()).isZero();
    assertThat(ran.err())
        .isEqualTo(
            "warning: this run is not logged on the host: /var/log/etcd-bootstrap.log: no space\n");
  }

  private FakeSessions current;

  private List<String> logged() {
    return current.logged.stream().map(l -> l.substring(l.indexOf(' ') + 1)).toList();
  }

  private FakeSessions on(int members) {
    FakeWorld world = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(members), 1));
    new FakeEtcd().runsOn(world);
    current = new FakeSessions(world, root);
    return current;
  }
}
