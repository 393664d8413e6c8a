package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the nodes' registries.yaml like the one in the seed. K3s reads it only when it starts.
 *
 * @param wanted the file in the seed; without one, the nodes lose what they have got from it
 * @param isWrong true if K3s could not use the file in the seed, so that the nodes keep theirs
 */
public record RegistriesRollout(Optional<Registries> wanted, boolean isWrong, Progress view) {
  private static final HostPath SAVED = HostPath.of(Registries.FILE + ".before");

  /** The change that a node's file needs. */
  private enum Need {
    NOTHING(""),
    /** The owner's file has the settings of the seed, so that it follows the seed from now on. */
    ADOPT("take over its registries.yaml, which is like the seed's"),
    WRITE("write registries.yaml, and restart K3s"),
    DELETE("delete registries.yaml, which the seed no longer has, and restart K3s"),
    ASK("replace its own registries.yaml after asking, and restart K3s");

    private final String plan;

    Need(String plan) {
      this.plan = plan;
    }
  }

  /** Reads the file in the seed. {@link NameWrongRegistries} reports a wrong one. */
  public static RegistriesRollout of(SmallFiles seed, Progress view) {
    try {
      return new RegistriesRollout(Registries.in(seed), false, view);
    } catch (BadInput e) {
      return new RegistriesRollout(Optional.empty(), true, view);
    }
  }

  /** Says what {@link #run} would do on a host; empty if nothing. */
  public Optional<String> plan(ReachedHost host) {
    Need need = host.report().hasK3s() && mayDiffer(host) ? need(host) : Need.NOTHING;
    return need == Need.NOTHING ? Optional.empty() : Optional.of(need.plan);
  }

  /** Judges by the checksum in the host's report, which saves most runs a question. */
  private boolean mayDiffer(ReachedHost host) {
    return wanted
        .map(registries -> !host.report().has(registries.file()))
        .orElse(host.report().sums().containsKey(Registries.FILE));
  }

  private Need need(ReachedHost host) {
    String there = host.read(Registries.FILE);
    boolean isFromSeed = Registries.isFromSeed(there);
    if (wanted.isEmpty()) {
      return isFromSeed && !isWrong ? Need.DELETE : Need.NOTHING;
    } else if (!there.isEmpty() && wanted.get().areIn(there)) {
      return isFromSeed ? Need.NOTHING : Need.ADOPT;
    }
    return isFromSeed || there.isEmpty() ? Need.WRITE : Need.ASK;
  }

  /**
   * Updates the file on a host that is about to get K3s, which may need it for its first image. A
   * new card may have got an older one back from the old card.
   */
  public void beforeInstallation(ReachedHost host) {
    Need need = host.report().hasK3s() ? Need.NOTHING : need(host);
    if (need != Need.NOTHING && need != Need.ASK) {
      warnOfMissingFiles(host);
      updateWithoutRestart(host);
    }
  }

  private void warnOfMissingFiles(ReachedHost host) {
    for (String file : wanted.map(Registries::tlsFiles).orElse(List.of())) {
      if (HostPath.read(file).filter(host::has).isEmpty()) {
        view.warning(
            "%s lacks %s, which registries.yaml names, and cannot pull from that registry\n%s"
                .formatted(
                    host.name(),
                    SafeText.text(file, 200),
                    MessageText.toDo("copy that file to each Pi, and name it by its full path")));
      }
    }
  }

  private void updateWithoutRestart(ReachedHost host) {
    host.receive(
        wanted
            .map(registries -> new HostFiles(List.of(registries.file()), List.of()))
            .orElse(new HostFiles(List.of(), List.of(Registries.FILE.value()))));
  }

  /** Updates the file on one host after the other, until one fails. Returns the exit code. */
  public int run(List<ReachedHost> hosts) {
    for (ReachedHost host : hosts) {
      if (mayDiffer(host) && !update(host)) {
        view.say("The seed's registries.yaml has not reached all nodes yet.");
        return ExitCode.FAILED;
      }
    }
    return ExitCode.OK;
  }

  /** Returns false if that has failed; the reason is printed. */
  private boolean update(ReachedHost host) {
    try {
      Need need = need(host);
      // This run may have installed or started K3s since the report.
      return need == Need.NOTHING || update(host.again(), need);
    } catch (HostFailure e) {
      view.say(e.problem());
      return false;
    }
  }

  private boolean update(ReachedHost host, Need need) {
    if (!host.report().hasK3s() || need == Need.ASK && !mayReplace(host)) {
      return true;
    }
    warnOfMissingFiles(host);
    if (need == Need.ADOPT || !host.report().runsK3s() && K3sService.on(host).isEmpty()) {
      updateWithoutRestart(host);
      return true;
    }
    K3sSettings.requireReadable(host);
    K3sTrial trial = new K3sTrial(view);
    return wanted.isPresent()
        ? trial.write(host, wanted.get().file())
        : trial.delete(host, Registries.FILE);
  }

  /** Asks, and saves the node's own file. `--yes` is no answer: it was typed for something else. */
  private boolean mayReplace(ReachedHost host) {
    String question = "%s has its own %s. Replace it with the seed's, and keep it as %s?";
    if (!view.confirm(question.formatted(host.name(), Registries.FILE, SAVED.name()))) {
      view.warning(
          "%s keeps its own %s, which differs from the seed's\n%s"
              .formatted(
                  host.name(),
                  Registries.FILE,
                  MessageText.toDo(
                      "to replace it, delete it there, or run `up` on a terminal and say yes")));
      return false;
    }
    host.requireSuccess(
        host.run(HostScript.FILE.call("copy", Registries.FILE.value(), SAVED.value())),
        "its registries.yaml cannot be saved",
        "check whether its card is full or worn out, then run the same command again");
    return true;
  }
}
