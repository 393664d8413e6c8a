package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.SecretOptions;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Prepares all members for K3s, and installs it on those without it if the owner agrees. That is
 * not done while a member has a problem.
 *
 * @param isRestored tells whether restored data belongs to K3s, which is then installed without
 *     `--k3s`
 */
public record InstallK3s(UpContext context, K3sRequest request, Predicate<Fleet> isRestored)
    implements FleetStep {
  static final String COPIES =
      "K3s' volumes will then be copied to other Pis every night. To do without, add: --volume-copies off";
  static final String QUESTION = "Install K3s now?";

  @Override
  public Changes changes(Fleet fleet) {
    K3sNodes nodes = fleet.nodes();
    boolean hasK3s = fleet.hosts().stream().anyMatch(host -> nodes.server(host).isPresent());
    if (fleet.hasMemberFailed() || !request.isWanted() && (hasK3s || !isRestored.test(fleet))) {
      return Changes.NONE;
    }
    ServerInstallation installation = new ServerInstallation(context, request, fleet);
    List<String> words =
        new ArrayList<>(
            installation.words(
                fleet.hosts().stream().filter(host -> nodes.server(host).isEmpty()).toList()));
    if (beginsCopies(fleet)) {
      words.add(
          "copy K3s' volumes to other Pis every night. To do without, add: --volume-copies off");
    }
    return Changes.of(words, any -> install(installation, fleet)).leadingToMore();
  }

  private boolean beginsCopies(Fleet fleet) {
    return fleet.nodes().all().isEmpty()
        && VolumeSettings.isOpen(
            context.seed().folder(), Math.max(context.members().size(), fleet.hosts().size()));
  }

  private Changes install(ServerInstallation installation, Fleet fleet) {
    ServerDownloads downloads = installation.downloads(fleet.hosts());
    Runnable meanwhile = isAgreed() ? downloads::make : () -> {};
    List<HostResult> prepared = prepare(installation, fleet.hosts(), meanwhile);
    Map<ReachedHost, String> commands = installation.commands(prepared);
    show(commands, prepared.stream().allMatch(HostResult::succeeded));
    installation.requirePrepared(prepared);
    if (commands.keySet().stream().anyMatch(host -> fleet.nodes().server(host).isEmpty())) {
      installation.lines().difference().ifPresent(context.view()::say);
    }
    List<ReachedHost> hosts = List.of();
    if (!commands.isEmpty() && isConfirmed(fleet)) {
      hosts = prepared.stream().map(HostResult::host).toList();
      if (isNewCluster(fleet)) {
        ShareNodeSettings.recordDefaults(context.seed().folder());
      }
    }
    ServerStarts starts =
        hosts.isEmpty() ? ServerStarts.NONE : installation.starts(hosts, commands, downloads);
    List<HostChange> inTurn =
        isFirstInstallation(fleet) ? starts.founder().stream().toList() : starts.possible();
    Changes rest = installation.withAdvice(Changes.together(starts.without(inTurn)));
    Changes all = installation.completing(Changes.inTurn(inTurn.stream()).then(any -> rest));
    // The new look shows the downloads, which have to be deleted if the first server fails.
    return Changes.found(fleet.lookAgain(request.files().isEmpty() ? hosts : List.of()))
        .then(any -> all)
        .then(after -> showNodes(after, installation.again()));
  }

  /** Nothing can go down then, so only the first server needs a turn of its own. */
  private boolean isFirstInstallation(Fleet fleet) {
    return fleet.nodes().all().isEmpty() && !isRestored.test(fleet);
  }

  /** In any other cluster, the owner's pods may depend on K3s' defaults, or need all memory. */
  private boolean isNewCluster(Fleet fleet) {
    return isFirstInstallation(fleet)
        && fleet.hosts().stream().noneMatch(host -> host.report().k3s().isInstalled());
  }

  /** Prepares the hosts, and again those whose deployments the owner then gives up. */
  private List<HostResult> prepare(
      ServerInstallation installation, List<ReachedHost> hosts, Runnable meanwhile) {
    List<HostResult> first = installation.prepare(hosts, request.agreed(hosts), meanwhile);

    List<ReachedHost> refused =
        first.stream().filter(end -> end.exit() == ExitCode.REFUSED).map(HostResult::host).toList();
    if (refused.isEmpty() || !K3sRequest.mayBeginWithout(refused, context.view())) {
      return first;
    }
    List<HostResult> again =
        installation.prepare(
            first.stream().filter(end -> !end.succeeded()).map(HostResult::host).toList(),
            refused,
            meanwhile);

    return Stream.concat(first.stream().filter(HostResult::succeeded), again.stream()).toList();
  }

  /** Returns whether the owner has agreed already. Nothing is asked here. */
  private boolean isAgreed() {
    Progress view = context.view();
    return request.agreed() || view.hasAsked(QUESTION) && view.confirmOnce(QUESTION);
  }

  /** Prints each command, unless the question at the start of this run has shown it. */
  private void show(Map<ReachedHost, String> commands, boolean areAllReady) {
    Progress view = context.view();
    boolean isAnswered = view.hasAsked(QUESTION);
    boolean isAgreed = isAgreed();
    Map<String, List<String>> hosts = new LinkedHashMap<>();
    commands.forEach(
        (host, line) -> hosts.computeIfAbsent(line, any -> new ArrayList<>()).add(host.label()));
    hosts
        .keySet()
        .removeIf(
            line ->
                isAgreed && (!areAllReady || isAnswered && line.equals(request.line().toString())));
    String unagreed = view.isTerminal() && !isAnswered ? "This installs K3s on " : "Next, on ";
    String when = isAgreed ? "Installing K3s on " : unagreed;
    hosts.forEach(
        (line, names) ->
            view.say(when + String.join(", ", names) + ":\n  " + SecretOptions.hide(line)));
  }

  /** Asks the owner, and turns the copies of volumes on with the first server. */
  private boolean isConfirmed(Fleet fleet) {
    Progress view = context.view();
    if (beginsCopies(fleet) && !request.agreed() && !view.hasAsked(QUESTION)) {
      view.say(COPIES);
    }
    boolean isConfirmed = request.agreed() || view.confirmOnce(QUESTION);
    if (isConfirmed && beginsCopies(fleet)) {
      VolumeSettings.save(context.seed().folder(), VolumeSettings.Copies.ON);
    }
    return isConfirmed;
  }

  private Changes showNodes(Fleet fleet, Remedy again) {
    fleet.nodes().readyFirst(fleet.workingServers()).stream()
        .findFirst()
        .ifPresentOrElse(
            new NodeTable(context.seed().folder(), context.view())::show,
            () ->
                context
                    .view()
                    .say(Remedy.of("Once K3s runs, this fetches the kubeconfig: %s", again)));
    return Changes.NONE;
  }
}
