package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the nodes' registries.yaml like the one in the seed. K3s reads it only when it starts.
 * {@link NameWrongK3sFiles} reports a wrong one, in which case the nodes keep theirs.
 */
public record ShareRegistries(UpContext context, HostRole role) implements FleetStep {
  private static final HostPath SAVED = HostPath.of(Registries.FILE + ".before");

  /** The change that a node's file needs. */
  private enum Need {
    NOTHING(""),
    /** The owner's file has the settings of the seed, so that it follows the seed from now on. */
    ADOPT("take over its registries.yaml, which is like the seed's"),
    WRITE("write registries.yaml, and restart K3s"),
    DELETE("delete registries.yaml, which the seed no longer has, and restart K3s"),
    ASK("replace its own registries.yaml after asking, and restart K3s");

    private final String words;

    Need(String words) {
      this.words = words;
    }
  }

  /** Agents get a new file only once it has worked on the servers. */
  @Override
  public Changes changes(Fleet fleet) {
    K3sGate gate = K3sGate.of(context, fleet);
    if (role == HostRole.AGENT
        && fleet.hasMemberFailed()
        && fleet.usable().stream()
            .anyMatch(
                server -> server.report().k3s().isInstalled() && need(server) == Need.WRITE)) {
      return Changes.NONE;
    }
    List<ReachedHost> nodes =
        fleet.usable(role).stream().filter(host -> host.report().k3s().isInstalled()).toList();
    Map<ReachedHost, Need> needs = HostTasks.byHost(nodes, this::need);
    return gate.rollout(
            nodes.stream().filter(host -> needs.get(host) != Need.NOTHING),
            host -> change(gate, host, needs.get(host)))
        .ifFailed(
            any ->
                Remedy.of(
                    "The seed's registries.yaml has not reached all nodes yet. To take it back, undo your edit of %s, then run: %s",
                    context.seed().folder().nameOf(Seed.REGISTRIES), Remedies.UP));
  }

  private Optional<Registries> wanted() {
    return Registries.in(context.seed().folder());
  }

  private Need need(ReachedHost host) {
    Optional<Registries> wanted;
    try {
      wanted = wanted();
    } catch (BadInput e) {
      return Need.NOTHING;
    }
    // The checksum in the report saves most runs a question.
    boolean hasFile = host.report().sums().containsKey(Registries.FILE);
    if (wanted.map(registries -> host.report().has(registries.file())).orElse(!hasFile)) {
      return Need.NOTHING;
    }
    String there = hasFile ? host.read(Registries.FILE) : "";
    boolean isFromSeed = Registries.isFromSeed(there);
    if (wanted.isEmpty()) {
      return isFromSeed ? Need.DELETE : Need.NOTHING;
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
    Need need = host.report().k3s().isInstalled() ? Need.NOTHING : need(host.again());
    if (need != Need.NOTHING && need != Need.ASK) {
      warnOfMissingFiles(host);
      write(host);
    }
  }

  private HostChange change(K3sGate gate, ReachedHost host, Need need) {
    HostChange change =
        new HostChange(
            host,
            need.words,
            () -> {
              if (need == Need.ASK && !mayReplace(host)) {
                return;
              }
              warnOfMissingFiles(host);
              if (need == Need.ADOPT || !host.report().k3s().isStarted()) {
                write(host);
              } else {
                new K3sTrial(gate, host, Registries.FILE).run(wanted().map(Registries::file));
              }
            });
    return need == Need.ASK
        ? change
        : change.shownAs("changing registries.yaml", "changed registries.yaml");
  }

  private void write(ReachedHost host) {
    host.receive(
        wanted()
            .map(registries -> new HostFiles(List.of(registries.file()), List.of()))
            .orElse(new HostFiles(List.of(), List.of(Registries.FILE.value()))));
  }

  private void warnOfMissingFiles(ReachedHost host) {
    for (String file : wanted().map(Registries::tlsFiles).orElse(List.of())) {
      if (HostPath.read(file).filter(host::has).isEmpty()) {
        context
            .view()
            .warning(
                "%s lacks %s, which registries.yaml names, and cannot pull from that registry\n%s"
                    .formatted(
                        host.name(),
                        SafeText.text(file, 200),
                        MessageText.toDo(
                            "copy that file to each Pi, and name it by its full path")));
      }
    }
  }

  /** Asks, and saves the node's own file. `--yes` is no answer: it was typed for something else. */
  private boolean mayReplace(ReachedHost host) {
    Progress view = context.view();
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
    view.summary().done("kept its own registries.yaml as " + SAVED.name(), host);
    return true;
  }
}
