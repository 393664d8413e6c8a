package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The services and processes of the machine. */
public interface HostServices {
  /** Returns the state of an OpenRC service. */
  ServiceState service(String name);

  /** Returns whether the service has a process, whatever OpenRC says about its state. */
  default boolean isRunning(String service) {
    return !service(service).pids().isEmpty();
  }

  /** Starts the service at every boot: `rc-update add NAME default`. */
  default void enable(String service) {
    throw SwitchedOffHost.error();
  }

  /** Removes the service from a runlevel: `rc-update del NAME RUNLEVEL`. */
  default void disable(String service, String runlevel) {
    throw SwitchedOffHost.error();
  }

  /** Starts a service now. */
  default void start(String service) {
    throw SwitchedOffHost.error();
  }

  /**
   * Stops the service and makes sure that none of its processes is left. Kills them if they outlive
   * the service's own timeout.
   */
  default void stop(String service) {
    throw SwitchedOffHost.error();
  }

  /**
   * Returns the program that a process runs; empty if the process is gone, or is a shell that runs
   * a script.
   */
  default Optional<Program> program(long pid) {
    return Optional.empty();
  }

  /** Returns the environment and then the arguments of a process; none if it is gone. */
  default List<String> startedWith(long pid) {
    return List.of();
  }

  /** Returns the processes that have files in {@code folder} open. */
  default List<Process> processesUsing(HostPath folder) {
    return List.of();
  }

  /** Returns the folder of the write-ahead log that a process has open, with all links resolved. */
  default Optional<HostPath> openWal(long pid) {
    return Optional.empty();
  }

  /** Returns the programs that listen on these TCP ports, at any address, sorted by port. */
  default List<Listener> listeners(Set<Integer> ports) {
    return List.of();
  }

  /**
   * The state of an OpenRC service.
   *
   * @param runlevels the runlevels that start it
   * @param pids the processes of the service itself, without their supervisor
   */
  record ServiceState(Status status, List<String> runlevels, List<Long> pids) {
    /** The state that `rc-service NAME status` reports with its exit code. */
    public enum Status {
      ABSENT,
      STOPPED,
      STOPPING,
      STARTING,
      STARTED,
      INACTIVE,
      CRASHED
    }

    /**
     * Returns whether the supervisor is about to start the service's program. One that keeps
     * exiting may appear at any moment.
     */
    public boolean isBetweenStarts() {
      return pids.isEmpty() && (status == Status.STARTED || status == Status.STARTING);
    }
  }

  /**
   * The program that a process runs. It may have been replaced on the disk since it was started.
   *
   * @param sum the checksum of the running program
   * @param user the name of its user, or the number if /etc/passwd has no name for it
   */
  record Program(Sha256 sum, String user) {}

  /**
   * A program that listens on a TCP port.
   *
   * @param address the address it listens on; it may be the wildcard address
   * @param process empty if the kernel does not tell
   */
  record Listener(IpAddress address, int port, Optional<Process> process) {
    /** Returns, for a message: "nginx (PID 12)". */
    public String describeProcess() {
      return process
          .map(p -> p.program() + " (PID " + p.pid() + ")")
          .orElse("a program that cannot be seen from here");
    }
  }

  /** A running process, for messages. */
  record Process(long pid, String program) {}
}
