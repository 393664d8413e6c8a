package io.github.etcdbootstrap.core.host;

import io.github.etcdbootstrap.core.host.Processes.Running;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Parse;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The processes of an OpenRC service: its supervise-daemon and the children of that.
 *
 * @param exitMillis how long to wait for processes that are about to end
 * @param ownArguments a program with one of these arguments belongs to the service, even if it was
 *     started by hand
 */
record SupervisedProcesses(
    HostRoot root, Processes processes, long exitMillis, Set<String> ownArguments) {
  /** The kernel shortens the names of processes to this length. */
  private static final int MAX_NAME_LENGTH = 15;

  private static final String SUPERVISOR = "supervise-daemon".substring(0, MAX_NAME_LENGTH);

  /**
   * The same time that the init script allows: an etcd without a quorum needs up to a minute to
   * stop.
   */
  private static final long TERM_MILLIS = 60_000;

  private static final long KILL_MILLIS = 10_000;

  List<Long> pids(String service) {
    return processes(service).stream()
        .filter(p -> !p.program().equals(SUPERVISOR))
        .map(Running::pid)
        .toList();
  }

  /**
   * Returns all processes of a service. The supervisor comes first, because it would start the
   * others again.
   */
  List<Running> processes(String service) {
    Set<Running> all = new LinkedHashSet<>();
    for (String file : pidFiles(service)) {
      // The PID in an old file may belong to another process by now, so its name is compared too.
      named(file, SUPERVISOR).ifPresent(all::add);
      named(file, service).ifPresent(all::add);
    }
    orphanedChild(service).ifPresent(all::add);
    if (all.isEmpty()) {
      all.addAll(startedByHand(service));
    }
    for (Running process : List.copyOf(all)) {
      if (process.program().equals(SUPERVISOR)) {
        all.addAll(processes.childrenOf(process.pid()));
      }
    }
    return List.copyOf(all);
  }

  private Optional<Running> named(String pidFile, String program) {
    return read(pidFile)
        .flatMap(pid -> Parse.of(Long::valueOf, pid))
        .flatMap(processes::find)
        .filter(process -> process.program().equals(program));
  }

  /**
   * Returns the child of a supervisor that was killed. It is a script until it starts the actual
   * program.
   */
  private Optional<Running> orphanedChild(String service) {
    String options = options(service);
    String script = read(options + "/exec").orElse("");
    String name = script.substring(script.lastIndexOf('/') + 1);
    String child = options + "/child_pid";
    return named(child, service)
        .or(() -> named(child, name.substring(0, Math.min(MAX_NAME_LENGTH, name.length()))));
  }

  private List<Running> startedByHand(String service) {
    return processes.named(service).stream()
        .filter(p -> processes.argumentsOf(p.pid()).stream().anyMatch(ownArguments::contains))
        .toList();
  }

  /**
   * Returns whether the service runs without its supervisor. OpenRC still reports it as started
   * then.
   */
  boolean lostItsSupervisor(String service) {
    return read(options(service) + "/child_pid").isPresent()
        && processes(service).stream().noneMatch(p -> p.program().equals(SUPERVISOR));
  }

  /**
   * Returns whether the service has no process, and nothing starts or stops it, for as long as
   * {@code exitMillis}.
   */
  boolean isAbandoned(String service) {
    return !Processes.waitFor(
        () -> !processes(service).isEmpty() || isStartingOrStopping(service), exitMillis);
  }

  /**
   * Returns whether openrc-run, or the shell in which it runs the script, is starting or stopping
   * the service.
   */
  private boolean isStartingOrStopping(String service) {
    String script = Layout.SERVICES.child(service).value();
    return !processes
        .onThisHost(p -> isOpenRcRun(processes.argumentsOf(p.pid()), script))
        .isEmpty();
  }

  private static boolean isOpenRcRun(List<String> arguments, String script) {
    return arguments.contains(script)
        && arguments.stream().anyMatch(a -> a.matches("(.*/)?openrc-run(\\.sh)?"))
        && arguments.stream().anyMatch(Set.of("start", "stop", "restart")::contains);
  }

  private static String options(String service) {
    return "/run/openrc/options/" + service;
  }

  /**
   * Waits until the service's processes have ended, and kills those that do not.
   *
   * @param before the processes that the service had before it was stopped
   */
  void terminate(String service, List<Running> before) {
    Supplier<List<Running>> remaining = () -> remaining(service, before);
    if (!Processes.waitFor(() -> remaining.get().isEmpty(), exitMillis)
        && !Processes.terminate(remaining, TERM_MILLIS, KILL_MILLIS)) {
      throw new HostFailure(
          "processes of the service " + service + " do not exit: " + remaining.get(),
          "check them with ps: state D means that a process is waiting for a disk; restart the host");
    }
  }

  private List<Running> remaining(String service, List<Running> before) {
    Set<Running> remaining = new LinkedHashSet<>(processes(service));
    before.stream().filter(processes::isRunning).forEach(remaining::add);
    return List.copyOf(remaining);
  }

  /** Returns the files in which the versions of OpenRC, and the init script, store a PID. */
  private List<String> pidFiles(String service) {
    Stream<String> usual =
        Stream.of("/run/supervise-" + service + ".pid", "/run/" + service + ".pid");
    return Stream.concat(usual, read(options(service) + "/pidfile").stream()).distinct().toList();
  }

  private Optional<String> read(String file) {
    try {
      return Optional.of(Files.readString(root.follow(HostPath.of(file))).strip());
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
