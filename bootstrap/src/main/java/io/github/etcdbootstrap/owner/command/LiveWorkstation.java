package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.owner.up.host.EtcdDownloads;
import io.github.etcdbootstrap.owner.up.host.SeedTarballs;
import io.github.etcdbootstrap.owner.up.seed.SshProbe;
import io.github.etcdbootstrap.owner.up.ssh.CallLog;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import io.github.etcdbootstrap.owner.up.ssh.Ssh;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** This machine, with its terminal, its ssh and its network. */
final class LiveWorkstation implements Workstation, AutoCloseable {
  private final CommonOptions options;
  private final Clock clock;
  private final Function<PiProbe, Overview> status;
  private final List<String> saidBeforeLog = new ArrayList<>();
  private Optional<UpView> view = Optional.empty();
  private Optional<SignalHandler> onSignal = Optional.empty();
  private Optional<Ssh> ssh = Optional.empty();

  LiveWorkstation(CommonOptions options, Clock clock, Function<PiProbe, Overview> status) {
    this.options = options;
    this.clock = clock;
    this.status = status;
  }

  @Override
  public Clock clock() {
    return clock;
  }

  /** Takes over the screen at the first call, since an option may ask a question before that. */
  @Override
  public UpView view() {
    if (view.isEmpty()) {
      view = Optional.of(UpView.on(System.out, clock, options.printer()));
      view.get().logTo(saidBeforeLog::add);
    }
    return view.orElseThrow();
  }

  @Override
  public RemoteHosts hosts(OwnersFolder seed) {
    onSignal = Optional.of(new SignalHandler(view()::stopped));
    CallLog log = CommandLog.ofRun(options, seed, clock, view(), saidBeforeLog);
    ssh = Optional.of(Ssh.forSeed(seed, log).reportingTo(view()::commandStarted));
    return ssh.orElseThrow();
  }

  @Override
  public BootFiles program() {
    return Program.bootFiles(Program.runningJar());
  }

  @Override
  public EtcdDownloads.Source releases(OwnersFolder seed) {
    return new SeedTarballs(seed, view());
  }

  @Override
  public Overview status(OwnersFolder seed) {
    return status.apply(SshProbe.during(seed, ssh.orElseThrow()));
  }

  @Override
  public void close() {
    ssh.ifPresent(Ssh::close);
    onSignal.ifPresent(SignalHandler::disarm);
    view.ifPresent(UpView::leaveScreen);
  }
}
