package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.cli.ParsedCommand;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.command.Workstation;
import io.github.etcdbootstrap.owner.up.host.EtcdDownloads;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.ssh.CallLog;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.KnownHost;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** The owner's machine during one command, which goes through the program's own parser. */
final class ModelWorkstation implements Workstation, RemoteHosts, ModelFleet.Observer {

  private final ModelFleet fleet;
  private final ModelScreen view;
  private final Rounds rounds = new Rounds();
  private final Rounds timeouts = new Rounds();
  private final List<String> calls = new CopyOnWriteArrayList<>();

  ModelWorkstation(ModelFleet fleet, List<String> answers) {
    this.fleet = fleet;
    this.view = new ModelScreen(answers, fleet.printer);
  }

  ModelRun run(String line) {
    String seed = " --seed " + fleet.seed().place();
    fleet.settle();
    fleet.observers.add(this);
    try {
      int exit =
          HostTasks.withoutThreads(
              () -> rounds.sideBySide(timeouts.sideBySide(Runnable::run)),
              () -> exitOf(Shell.split(line.replace("~/", fleet.home + "/") + seed)));
      return new ModelRun(
          line,
          exit,
          String.join("\n", view.said).replace(seed, "").replace(fleet.home + "/", "~/"),
          List.copyOf(calls),
          rounds.count(),
          timeouts.count());
    } finally {
      fleet.observers.remove(this);
    }
  }

  private int exitOf(List<String> words) {
    try {
      return ReusedRsaKey.during(() -> ParsedCommand.of(words).runOn(this));
    } catch (BadInput e) {
      e.problems().forEach(view::say);
      return ExitCode.WRONG_INPUT;
    } catch (HostFailure e) {
      view.say(e.problem());
      return ExitCode.FAILED;
    }
  }

  @Override
  public void after(ModelPi pi, HostCall call) {
    rounds.add();
    calls.add(pi + " " + call.toString().replaceAll(" +", " "));
  }

  @Override
  public RemoteHost connect(Destination to, boolean mayAsk) {
    return log().login(to, () -> open(to));
  }

  @Override
  public CallLog log() {
    return fleet.log;
  }

  private RemoteHost open(Destination to) {
    synchronized (fleet) {
      rounds.add();
      if (fleet.at(to.host()).isEmpty()) {
        timeouts.add();
      }
      return fleet.at(to.host()).orElseThrow(() -> ModelConnection.silent(to)).connect();
    }
  }

  @Override
  public RemoteHost connect(Destination to, KnownHost known) {
    return connect(to, false);
  }

  @Override
  public Map<String, String> hostKeys(List<String> addresses) {
    fleet.observers.forEach(observer -> observer.searching(addresses));
    return fleet
        .running()
        .filter(pi -> addresses.contains(pi.address))
        .collect(Collectors.toMap(pi -> pi.address, pi -> pi.system().hostKey()));
  }

  @Override
  public Set<String> trustedKeys(Destination to) {
    return fleet.knownHosts.getOrDefault(to.host(), Set.of());
  }

  @Override
  public Set<String> presentedKeys(Destination to) {
    return Set.copyOf(hostKeys(List.of(to.host())).values());
  }

  @Override
  public Clock clock() {
    return fleet;
  }

  @Override
  public Progress view() {
    return view;
  }

  @Override
  public RemoteHosts hosts(OwnersFolder seed) {
    return this;
  }

  @Override
  public BootFiles program() {
    return fleet.program;
  }

  @Override
  public EtcdDownloads.Source releases(OwnersFolder seed) {
    return (name, spec, architecture) -> {
      if (fleet.missingReleases.contains(spec.version().toString())) {
        throw new HostFailure("cannot download " + name, "check the network");
      }
      return Content.of(name);
    };
  }

  /** The judge looks at the Pis themselves, so nothing depends on this verdict. */
  @Override
  public Overview status(OwnersFolder seed) {
    throw new HostFailure("`status` is not modelled", "");
  }
}
