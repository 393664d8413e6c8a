package io.github.etcdbootstrap.owner.lab;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.Processes;
import io.github.etcdbootstrap.core.host.Processes.Running;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The processes of one member of a lab. They are recognised by the program that they run. That also
 * finds those of a lab that was killed, and never confuses them with others that have got the same
 * process ID. On an emulated processor, all of them run the emulator, so the name of the
 * configuration file decides.
 *
 * @param pidFile contains the ID of the member's main process
 * @param releases the folder of the member's etcd
 * @param runner the script that starts etcd
 * @param configurations the arguments with which etcd receives its configuration file
 */
record LabProcesses(Path pidFile, Path releases, Path runner, List<String> configurations) {
  private static final Processes ALL = new Processes(Path.of("/proc"));

  /**
   * The names of the processes. Each one replaces the one before it, so searching in this order
   * misses none.
   */
  private static final List<String> NAMES = List.of("sh", "etcd-run", "etcd");

  /**
   * A script that does the work of supervise-daemon while the lab runs. It restarts the member
   * after the same pause as the init script. Its arguments are the lab's process ID, the PID file
   * and the command to run.
   */
  private static final String KEEPER =
      """
      while kill -0 "$0" 2>/dev/null; do
        sh -c 'echo $$ >"$0" && exec "$@"' "$@"
        rm -f "$1"
        sleep 5
      done
      """;

  /**
   * The argument of the processes that watch etcd after a refused or a first start. They end when
   * etcd does.
   */
  private static final String WATCHER = "--watch";

  /**
   * etcd gets only a few seconds to stop. Without a quorum it would take a minute, which is too
   * long for a lab.
   */
  private static final long TERM_MILLIS = 5_000;

  private static final long KILL_MILLIS = 5_000;
  private static final long WATCHER_MILLIS = 3_000;
  private static final long START_MILLIS = 5_000;

  /** Returns the processes of the member's etcd, or of the script that is about to start it. */
  List<Long> pids() {
    return find(arguments -> !arguments.contains(KEEPER) && !arguments.contains(WATCHER)).stream()
        .map(Running::pid)
        .toList();
  }

  /** Returns whether the member is restarted when it stops. */
  boolean areKept() {
    return !find(arguments -> arguments.contains(KEEPER)).isEmpty();
  }

  /** Starts the member unless it is already started, and waits until its process exists. */
  void keep(Commands commands, Path log, List<String> arguments) throws IOException {
    if (!areKept()) {
      String lab = Long.toString(ProcessHandle.current().pid());
      List<String> line =
          new ArrayList<>(List.of("-c", KEEPER, lab, pidFile.toString(), runner.toString()));
      line.addAll(arguments);
      commands.start(log, "sh", line);
      Processes.waitFor(() -> pidFile.toFile().length() > 0, START_MILLIS);
    }
  }

  /**
   * Returns the matching processes. Each one is listed once, even if its name changes during the
   * search.
   */
  private List<Running> find(Predicate<List<String>> such) {
    Map<Long, Running> found = new LinkedHashMap<>();
    for (String name : NAMES) {
      ALL.named(name).stream()
          .filter(process -> isMembers(process, such))
          .forEach(process -> found.put(process.pid(), process));
    }
    return List.copyOf(found.values());
  }

  private boolean isMembers(Running process, Predicate<List<String>> such) {
    List<String> arguments = ALL.argumentsOf(process.pid());
    return such.test(arguments)
        && (Path.of(ALL.executableOf(process.pid())).startsWith(releases)
            || arguments.contains(runner.toString())
            || !Collections.disjoint(arguments, configurations));
  }

  /**
   * Returns the processes to stop. The script that restarts the member comes first, followed by its
   * `sleep`, if there is one.
   */
  private List<Running> kept() {
    Set<Running> all = new LinkedHashSet<>(find(arguments -> !arguments.contains(WATCHER)));
    find(arguments -> arguments.contains(KEEPER))
        .forEach(keeper -> all.addAll(ALL.childrenOf(keeper.pid())));
    return List.copyOf(all);
  }

  /**
   * Stops all processes with SIGTERM, and then with SIGKILL. The watching ones end by themselves
   * once the member is gone.
   */
  void end() {
    if (!Processes.terminate(this::kept, TERM_MILLIS, KILL_MILLIS)) {
      throw new HostFailure(
          "processes of %s do not exit: %s".formatted(releases, pids()),
          "check them with ps: state D means that a process is waiting for a disk");
    }
    Supplier<List<Running>> watchers = () -> find(arguments -> arguments.contains(WATCHER));
    if (!Processes.waitFor(() -> watchers.get().isEmpty(), WATCHER_MILLIS)) {
      Processes.terminate(watchers, TERM_MILLIS, KILL_MILLIS);
    }
  }
}
