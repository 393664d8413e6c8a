package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Downloads and installs the packages of an update on one host. */
record PackageInstaller(ReachedHost host, PackageUpdate update, Progress view) {
  private static final Duration TIMEOUT = Duration.ofHours(2);

  /** The prefix of a line of the script `update` that names a new configuration file. */
  private static final String UNMERGED = "unmerged ";

  /**
   * Downloads the packages that apk would install.
   *
   * @throws HostFailure if that fails; nothing has changed then
   */
  void download() {
    view.step(host.destination(), "downloading its packages", TIMEOUT);
    Commands.Outcome outcome = run("fetch", CommandInput.NONE);
    if (!outcome.succeeded()) {
      throw new HostFailure(update.failure("its packages were not downloaded", reason(outcome)));
    }
  }

  /** Installs the packages, and returns the problem if apk fails. */
  Optional<Problem> install() {
    view.step(host.destination(), "updating its packages", TIMEOUT);
    Commands.Outcome outcome = run("run", MemberGate.rule());
    if (!outcome.succeeded()) {
      return Optional.of(
          update.failure("it was not restarted, since its update failed", reason(outcome)));
    }
    List<String> unmerged =
        outcome
            .out()
            .lines()
            .filter(line -> line.startsWith(UNMERGED))
            .map(line -> SafeText.text(line.substring(UNMERGED.length())))
            .toList();
    if (!unmerged.isEmpty()) {
      view.say(
          "%s: apk kept the changed files in /etc. Merge what you need from the new versions: %s"
              .formatted(host.label(), String.join(", ", unmerged)));
    }
    return Optional.empty();
  }

  private Commands.Outcome run(String action, CommandInput input) {
    HostCall call = HostScript.UPDATE.call(action, update.release().stream().toList());
    return host.run(call.within(TIMEOUT).withInput(input).withListener(view.output(host)));
  }

  /** The script prints apk's reason as its last line. */
  private static String reason(Commands.Outcome outcome) {
    return outcome.out().lines().reduce((earlier, last) -> last).orElse(outcome.reason());
  }
}
