package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.host.RunLock;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.Step;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.Sessions;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lets the program's own commands run on a simulated host. */
record SimSessions(Pi pi, Run run) implements Sessions {
  @Override
  public Session open(RunRequest request, Purpose purpose, Report report) {
    Seed seed = seed(request.seed(), report);
    World ports = new SimPorts(pi.world, pi, run).world(seed, tellingTheRun(report));
    report.readBy(World.readerOn(ports.host(), seed));
    return new Session(ports, pi.config(), ExampleCluster.SERVICE_FILES, request.options());
  }

  private Report tellingTheRun(Report report) {
    return (Report)
        Proxy.newProxyInstance(
            Report.class.getClassLoader(),
            new Class<?>[] {Report.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("applying")) {
                run.change((Step) arguments[0]);
              }
              return method.invoke(report, arguments);
            });
  }

  @Override
  public Seed seed(Optional<String> place, Report report) {
    Seed seed = SimSeed.of(pi.world, pi, run);
    if (seed == null) {
      throw new BadInput("there is no seed", "plug in the stick");
    }
    return seed;
  }

  @Override
  public PiProbe ownVitals(Member self) {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "uptime 100000",
                "free 21000000",
                "clock " + new SimPorts(pi.world, pi, run).now().getEpochSecond()));
    pi.world.pis.forEach(peer -> lines.add("peer %02X07A8C0".formatted(10 + peer.number)));
    if (pi.etcd != null) {
      lines.add("etcd_server_has_leader " + (pi.world.raft.leaderOf(pi.etcd) == null ? 0 : 1));
    }
    PiReading own = PiReading.of(new Vitals(pi.name(), Place.HERE, lines));
    return (name, isWatching, receiver) ->
        receiver.accept(name.equals(pi.name()) ? own : PiReading.NOT_ASKED);
  }

  @Override
  public Host.Identity machine() {
    return pi.card.identity();
  }

  /** A host runs one command at a time here. */
  @Override
  public RunLock lock() {
    return null;
  }

  @Override
  public void log(List<String> lines, boolean hasChanges) {
    // Nobody reads the log.
  }
}
