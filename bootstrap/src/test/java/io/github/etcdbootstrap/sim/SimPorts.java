package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.Step;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.ServiceChange;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.member.plan.FakeReleases;
import io.github.etcdbootstrap.member.plan.FakeReport;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The simulated world as one run of the program sees it. */
final class SimPorts extends FakeClock {
  /** Changes that are left out of the text of a history, since they do not explain anything. */
  private static final Set<Class<? extends Change>> LOCAL =
      Set.of(
          FileChange.InstallRelease.class,
          FileChange.SwitchLink.class,
          ServiceChange.AddGroup.class,
          ServiceChange.AddUser.class,
          FileChange.MakeFolder.class,
          FileChange.WriteFile.class,
          FileChange.SetOwnership.class,
          FileChange.KeepReplaced.class,
          FileChange.KeepSeed.class,
          ServiceChange.EnableService.class);

  private final SimWorld world;
  private final Pi pi;
  private final Run run;
  private final long began;

  SimPorts(SimWorld world, Pi pi, Run run) {
    this.world = world;
    this.pi = pi;
    this.run = run;
    this.began = world.millis;
  }

  World world(Seed seed) {
    return world(seed, new Teller());
  }

  World world(Seed seed, Report report) {
    SimCluster cluster = new SimCluster(world, pi, run);
    return new World(
        new SimHost(pi, run),
        cluster,
        cluster.display(),
        seed,
        (FakeReleases) FakeWorld::unpack,
        new ValidCertificates(),
        report,
        this);
  }

  @Override
  public Instant now() {
    return START.plusMillis(world.millis);
  }

  @Override
  public Duration sinceStart() {
    return Duration.ofMillis(world.millis - began);
  }

  @Override
  public void sleep(Duration duration) {
    run.sleep(duration);
  }

  private final class Teller extends FakeReport {
    @Override
    public void applying(Step change) {
      if (!LOCAL.contains(change.getClass())) {
        world.tell(() -> pi + ": " + change.describe());
      }
      run.change(change);
    }
  }

  private static final class ValidCertificates implements Certificates {
    @Override
    public Verdict check(NodeConfig config, Depth depth) {
      return new Verdict(List.of(), List.of());
    }

    @Override
    public Optional<End> firstToEnd(Collection<String> files) {
      return Optional.of(new End("client.pem", START.plus(Duration.ofDays(3650))));
    }
  }
}
