package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.K3sAction;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes a file that K3s reads at its start, and restarts K3s. If its node does not become ready,
 * the old file comes back. The host keeps that until then, so that the next run can undo an
 * interrupted trial.
 */
record K3sTrial(K3sGate gate, ReachedHost host, HostPath file) {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * @param content the new file; empty to delete it
   */
  void run(Optional<NodeFile> content) {
    K3sSettings.requireReadable(host);
    gate.permit(host);
    script("begin", file.value());
    host.receive(
        new HostFiles(
            content.stream().toList(), content.isEmpty() ? List.of(file.value()) : List.of()));
    K3sGate.Permit permit = permitAgain();
    Optional<Problem> failure = restart(permit);
    if (failure.isEmpty()) {
      script("end");
      return;
    }
    gate.context().view().step(host.destination(), "undoing the change of " + subject());
    Optional<Problem> withOld = undo(permit);
    String state =
        withOld
            .map(why -> "K3s is not ready without the change either: " + why.cause())
            .orElse("K3s is ready there again");
    throw new HostFailure(
        "%s: the change of %s was undone, since %s\n%s"
            .formatted(host.name(), subject(), failure.get().cause(), MessageText.evidence(state)),
        withOld
            .map(Problem::remedy)
            .orElse(
                Remedy.of(
                    "correct that, then run the command again. K3s' log: %s",
                    host.shell("tail -n 200 /var/log/%s.log".formatted(gate.service(host))))));
  }

  /** Asks the gate once more, since writing to a slow card takes a while. */
  private K3sGate.Permit permitAgain() {
    try {
      return gate.permit(host);
    } catch (StepFailure e) {
      script("undo");
      script("end");
      throw e;
    }
  }

  /**
   * Puts the old file back and restarts K3s. Returns K3s' reason if it is not ready with that
   * either.
   */
  Optional<Problem> undo(K3sGate.Permit permit) {
    script("undo");
    Optional<Problem> failure = restart(permit);
    script("end");
    return failure;
  }

  private static Optional<Problem> restart(K3sGate.Permit permit) {
    try {
      permit.run(K3sAction.RESTART);
      return Optional.empty();
    } catch (StepFailure e) {
      return Optional.of(e.problem());
    }
  }

  String subject() {
    return Map.of(
            ServerSettings.SERVICE, "K3s' options", SharedAddress.K3S_SETTINGS, "K3s' address")
        .getOrDefault(file, file.name());
  }

  private void script(String... arguments) {
    host.requireSuccess(
        host.run(HostScript.K3S_TRIAL.call(arguments).within(TIMEOUT)),
        "the old settings of K3s cannot be saved or restored",
        "check whether its card is full or worn out, then run the same command again");
  }
}
