package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.ssh.CallLog;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.Ssh;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Reads the vitals of the members and agents in a seed over ssh, with one connection to each. */
public final class SshProbe implements PiProbe {
  /** The script ends by itself before that. */
  private static final Duration LONGEST = Duration.ofHours(2);

  private final OwnersFolder seed;
  private final Ssh ssh;
  private final boolean holdsLocks;
  private final Map<String, RemoteHost> connections = new ConcurrentHashMap<>();

  private SshProbe(OwnersFolder seed, Ssh ssh, boolean holdsLocks) {
    this.seed = seed;
    this.ssh = ssh;
    this.holdsLocks = holdsLocks;
  }

  /**
   * Returns a probe for the end of `up`. It shares the connections of that run, for which the owner
   * may have typed passwords, and does not take its locks for those of another run.
   */
  public static PiProbe during(OwnersFolder seed, Ssh ssh) {
    return new SshProbe(seed, ssh, true);
  }

  /** Returns the probe for a seed. It asks nobody if this machine has no ssh. */
  public static PiProbe of(OwnersFolder seed, CallLog log) {
    try {
      return new SshProbe(seed, Ssh.forSeed(seed, log), false);
    } catch (BadInput | HostFailure e) {
      return PiProbe.NONE;
    }
  }

  /** A damaged list is left to `up`, which names the line. K3s lists the agents too. */
  @Override
  public List<String> agents() {
    try {
      return List.copyOf(new AgentList(seed).all().keySet());
    } catch (BadInput e) {
      return List.of();
    }
  }

  @Override
  public void read(String name, boolean isWatching, Consumer<PiReading> receiver) {
    Optional<Problem> silence = silence(name);
    if (silence.isPresent()) {
      receiver.accept(PiReading.without(PiReading.Contact.SILENT, silence.get()));
      return;
    }
    try {
      RemoteHost host =
          connections.containsKey(name) ? connections.get(name) : connect(login(name));
      connections.put(name, host);
      runScript(host, name, isWatching ? Vitals.WATCH : "", receiver);
    } catch (HostFailure e) {
      boolean wasConnected = connections.remove(name) != null;
      PiReading reading =
          PiReading.without(wasConnected ? PiReading.Contact.SILENT : contact(e), e.problem());
      receiver.accept(
          e instanceof SshException ssh ? reading.withSshReason(ssh.reason()) : reading);
    } catch (BadInput e) {
      receiver.accept(PiReading.without(PiReading.Contact.FAILED, e.problems().get(0)));
    }
  }

  @Override
  public boolean isKnownSilent(String name) {
    return silence(name).isPresent();
  }

  private Optional<Problem> silence(String name) {
    return holdsLocks ? knownLogin(name).flatMap(ssh::silence) : Optional.empty();
  }

  @Override
  public Duration longestQueue(String name, int questions) {
    return holdsLocks
        ? Duration.ZERO
        : knownLogin(name).map(to -> ssh.longestQueue(to, questions)).orElse(Duration.ZERO);
  }

  /** {@link #read} reports a mistake in the seed. */
  private Optional<Destination> knownLogin(String name) {
    return new InputProblems().collect(() -> login(name));
  }

  private static PiReading.Contact contact(HostFailure failure) {
    return failure instanceof SshException ssh && ssh.isSilent()
        ? PiReading.Contact.SILENT
        : PiReading.Contact.REFUSED;
  }

  private RemoteHost connect(Destination to) {
    return ssh.openConnection(to).filter(any -> holdsLocks).orElseGet(() -> ssh.connect(to, false));
  }

  private Vitals withoutOwnLock(Vitals vitals) {
    return holdsLocks ? vitals.withoutLock() : vitals;
  }

  private void runScript(RemoteHost host, String name, String mode, Consumer<PiReading> receiver) {
    Place place = Place.over(host.rootCommand());
    receiver.accept(PiReading.PENDING);
    Consumer<String> onLine =
        Vitals.listener(name, place, found -> receiver.accept(PiReading.of(withoutOwnLock(found))));
    HostCall call =
        HostScript.STATUS.call(name, mode).within(LONGEST).withInput(Program.script(Vitals.SCRIPT));
    Commands.Outcome ended = host.run(call.withListener(new OutputListener(onLine, line -> {})));
    if (!ended.succeeded()) {
      receiver.accept(PiReading.failed(place, SafeText.text(ended.reason())));
    }
  }

  private Destination login(String name) {
    return seed.read(ClusterSpec.FILE).stream()
        .flatMap(text -> ClusterFile.read(seed.nameOf(ClusterSpec.FILE), text).members().stream())
        .filter(member -> member.name().value().equals(name))
        .map(new SshLogins(seed)::destinationOf)
        .findFirst()
        .or(() -> Optional.ofNullable(new AgentList(seed).all().get(name)))
        .orElseThrow(() -> new BadInput(name + " is not in " + seed.place(), "run `up`"));
  }

  @Override
  public void close() {
    ssh.close();
  }
}
