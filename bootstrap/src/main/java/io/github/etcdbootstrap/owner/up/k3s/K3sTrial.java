package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.Agent;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Changes a file that K3s reads at its start, and restarts K3s. If its node does not become ready,
 * the old file comes back. The host keeps that until then, so the next run can finish an
 * interrupted trial.
 */
public record K3sTrial(Progress view) {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Returns the file whose trial was interrupted on a host. */
  private static Optional<HostPath> interrupted(ReachedHost host) {
    return host.report().hasK3s()
        ? host.report().value("k3s-trial").flatMap(HostPath::read)
        : Optional.empty();
  }

  /** Says what {@link #finishInterrupted} would do on a host; empty if nothing. */
  public static Optional<String> plan(ReachedHost host) {
    return interrupted(host).map(file -> "finish the interrupted change of " + subject(file));
  }

  /** Finishes the trials that an earlier run has begun, and returns the exit code. */
  public int finishInterrupted(List<ReachedHost> hosts) {
    int exit = ExitCode.OK;
    for (ReachedHost host : hosts) {
      if (interrupted(host).isPresent()) {
        HostPath file = interrupted(host).orElseThrow();
        view.say("%s: the change of %s was interrupted".formatted(host.name(), subject(file)));
        exit = attempt(host, () -> restart(host, file)) ? exit : ExitCode.FAILED;
      }
    }
    return exit;
  }

  /**
   * Writes a file, and restarts K3s with it.
   *
   * @return false if that has failed; the reason is printed
   */
  boolean write(ReachedHost host, NodeFile file) {
    return change(host, file.path(), new HostFiles(List.of(file), List.of()));
  }

  /** Does the same, but deletes the file. */
  boolean delete(ReachedHost host, HostPath file) {
    return change(host, file, new HostFiles(List.of(), List.of(file.value())));
  }

  private boolean change(ReachedHost host, HostPath file, HostFiles change) {
    return attempt(
        host,
        () -> {
          run(host, "begin", file.value());
          host.receive(change);
          restart(host, file);
        });
  }

  private boolean attempt(ReachedHost host, Runnable work) {
    view.resume(List.of(host));
    HostResult result = HostResult.after(host, work);
    view.end();
    result.failure().ifPresent(view::say);
    return result.succeeded();
  }

  private void restart(ReachedHost host, HostPath file) {
    String subject = subject(file);
    String activity = "changing " + subject;
    Optional<Problem> failure = start(host, activity);
    if (failure.isEmpty()) {
      run(host, "end");
      view.summary().done("changed " + subject, host);
      return;
    }
    run(host, "undo");
    Optional<Problem> withOld = start(host, "undoing the change of " + subject);
    run(host, "end");
    String cause =
        "the change of %s was undone, since %s".formatted(subject, failure.get().cause());
    if (withOld.isPresent()) {
      String state = "K3s is not ready without the change either: " + withOld.get().cause();
      throw new HostFailure(
          "%s: %s\n%s".formatted(host.name(), cause, MessageText.evidence(state)),
          withOld.get().remedy());
    }
    throw new HostFailure(
        "%s: %s\n%s"
            .formatted(host.name(), cause, MessageText.evidence("K3s is ready there again")),
        "correct that, then run the command again. K3s' log: %s tail -n 200 /var/log/%s.log"
            .formatted(host.remote().rootCommand(), service(host)));
  }

  private Optional<Problem> start(ReachedHost host, String activity) {
    view.step(host.destination(), activity);
    return new K3sInstallScript(view, activity, "", service(host))
        .failure(host, Optional.of(K3sAction.RESTART));
  }

  private static String service(ReachedHost host) {
    boolean isAgent = host.report().value("k3s-agent").orElse("").startsWith(Agent.SERVICE.value());
    return isAgent ? "k3s-agent" : "k3s";
  }

  private static String subject(HostPath file) {
    return file.equals(ServerSettings.SERVICE) ? "K3s' options" : file.name();
  }

  private static void run(ReachedHost host, String... arguments) {
    host.requireSuccess(
        host.run(HostScript.K3S_TRIAL.call(arguments).within(TIMEOUT)),
        "the old settings of K3s cannot be saved or restored",
        "check whether its card is full or worn out, then run the same command again");
  }
}
