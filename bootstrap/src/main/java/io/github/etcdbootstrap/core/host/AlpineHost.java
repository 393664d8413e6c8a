package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState;
import io.github.etcdbootstrap.core.port.HostServices.ServiceState.Status;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Remedy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Implements the parts of {@link Host} that differ between Alpine Linux and a lab: the machine's
 * identity, its disks, and the services of OpenRC.
 */
final class AlpineHost extends LiveHost {
  private static final Set<Status> TRANSITIONAL =
      Set.of(Status.STARTING, Status.STOPPING, Status.INACTIVE);

  /** The limit for starting a service, with everything that it needs. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(120);

  /**
   * The limit for stopping a service. The init script itself waits 60 s after SIGTERM, and 5 s
   * after SIGKILL.
   */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(80);

  private final Path sys;
  private final SupervisedProcesses supervised;

  AlpineHost(Path sys, String path, ChecksumCacheMode cacheMode, SupervisedProcesses supervised) {
    super(supervised.root(), supervised.processes().proc(), path, cacheMode);
    this.sys = sys;
    this.supervised = supervised;
  }

  @Override
  public Identity identity() {
    String machine = System.getProperty("os.arch");
    return new Identity(
        // The kernel's name for this machine. A DNS lookup could take long.
        read("sys/kernel/hostname").strip(),
        addresses(NetworkInterface::networkInterfaces),
        Architecture.of(machine),
        machine,
        Processes.effectiveUid(read("self/status")) == 0,
        hasOpenRc());
  }

  private String read(String file) {
    return FileErrors.reading(proc.resolve(file), proc.resolve(file), Files::readString);
  }

  /** Lists the network interfaces as Java does, which fails if there are none. */
  interface NetworkInterfaces {
    Stream<NetworkInterface> all() throws SocketException;
  }

  /**
   * Returns the own addresses of all interfaces, without the one that K3s' servers share. They
   * include interfaces without a cable, which Java does not count as up.
   */
  static List<NetworkAddress> addresses(NetworkInterfaces interfaces) {
    try {
      return interfaces.all().flatMap(AlpineHost::ownAddresses).toList();
    } catch (SocketException e) {
      return List.of();
    }
  }

  private static Stream<NetworkAddress> ownAddresses(NetworkInterface networkInterface) {
    return networkInterface.getInterfaceAddresses().stream()
        .filter(own -> !isShared(own.getAddress(), networkInterface))
        .map(own -> new NetworkAddress(networkInterface.getName(), Resolver.ip(own.getAddress())));
  }

  /** Java shows an address with a label as that of a part of its interface, such as eth0:k3s. */
  private static boolean isShared(InetAddress address, NetworkInterface networkInterface) {
    return networkInterface
        .subInterfaces()
        .filter(part -> part.getName().endsWith(SharedAddress.LABEL))
        .flatMap(NetworkInterface::inetAddresses)
        .anyMatch(address::equals);
  }

  @Override
  public boolean isInUse(NetworkAddress other) {
    String[] question = {"-f", "-w", "1", "-I", other.networkInterface(), other.address().value()};
    return other.address().isV4() && commands.has("arping")
        ? commands.run(QUICK, "arping", question).succeeded()
        : hardwareAddress(other.address()).isPresent();
  }

  @Override
  public Mount mount(HostPath path) {
    return Mounts.of(path, root, proc.resolve("self/mountinfo"), sys);
  }

  @Override
  public ServiceState service(String service) {
    ServiceState state = currentState(service);
    if (!TRANSITIONAL.contains(state.status()) || !supervised.isAbandoned(service)) {
      return state;
    }
    // Either the program that was starting or stopping the service was killed, or the state has
    // just changed. OpenRC cannot tell these apart.
    ServiceState later = currentState(service);
    return later.equals(state)
        ? new ServiceState(Status.CRASHED, state.runlevels(), state.pids())
        : later;
  }

  private ServiceState currentState(String service) {
    List<Long> pids = supervised.pids(service);
    return new ServiceState(status(service, !pids.isEmpty()), Runlevels.of(service, this), pids);
  }

  @Override
  public boolean isRunning(String service) {
    return !supervised.pids(service).isEmpty();
  }

  private Status status(String service, boolean runs) {
    FileState script = look(Layout.SERVICES.child(service));
    Status guess = runs ? Status.STARTED : Status.STOPPED;
    if (script.is(FileState.Kind.ABSENT)) {
      return Status.ABSENT;
    } else if (script.is(FileState.Kind.LINK) || !commands.has("rc-service")) {
      // For a symlinked init script, OpenRC reports the status of the target service.
      return guess;
    }
    return switch (commands.run(QUICK, "rc-service", service, "status").exit()) {
      case 0 -> supervised.lostItsSupervisor(service) ? Status.CRASHED : Status.STARTED;
      case 3 -> Status.STOPPED;
      case 4 -> Status.STOPPING;
      case 8 -> Status.STARTING;
      case 16 -> Status.INACTIVE;
      case 32, 64 -> Status.CRASHED;
      // A broken init script reports nothing useful. This program will repair it.
      default -> guess;
    };
  }

  @Override
  public void enable(String service) {
    update("add", service, Layout.RUNLEVEL);
  }

  @Override
  public void disable(String service, String runlevel) {
    update("del", service, runlevel);
  }

  private void update(String verb, String service, String runlevel) {
    commands
        .run(QUICK, "rc-update", verb, service, runlevel)
        .orFail(Remedy.here("see `", "rc-update show " + runlevel).then("`, then run again"));
    Path folder = root.follow(Runlevels.FOLDER.child(runlevel));
    try {
      HostFolders.sync(folder);
    } catch (IOException e) {
      throw FileErrors.of("writing", folder, e);
    }
  }

  @Override
  public void start(String service) {
    commands
        .run(START_TIMEOUT, "rc-service", service, "start")
        .orFail(
            Remedy.here("see `", "rc-service " + service + " start")
                .then("` and the service's log"));
  }

  @Override
  public void stop(String service) {
    List<Processes.Running> before = supervised.processes(service);
    Commands.Outcome outcome = commands.run(STOP_TIMEOUT, "rc-service", service, "stop");
    supervised.terminate(service, before);
    if (!outcome.succeeded()) {
      // Without this, OpenRC would still consider the service started, and would not start it
      // again.
      commands
          .run(QUICK, "rc-service", service, "zap")
          .orFail(
              Remedy.here("see `", "rc-service " + service + " stop")
                  .then("`: " + outcome.reason()));
    }
  }
}
