package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.k3s.SecretOptions;
import io.github.etcdbootstrap.core.k3s.ServerMemory;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UnplannedStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Asks the questions of `--k3s` before the long steps, so that the owner can walk away. {@link
 * InstallK3s} uses the answer.
 *
 * @param agents the hosts that this run adds as agents
 * @param isBeforeAlpine true to ask only if Alpine is about to be installed; false to ask after the
 *     hosts were checked
 */
public record AskAboutK3s(
    UpContext context, K3sRequest k3s, List<Destination> agents, boolean isBeforeAlpine)
    implements UnplannedStep {

  @Override
  public Fleet run(Fleet fleet) {
    boolean isDue =
        !isBeforeAlpine || fleet.hosts().stream().anyMatch(host -> host.report().isInMemory());
    List<ReachedHost> lacking =
        fleet.hosts().stream().filter(host -> !host.report().k3s().runsServer()).toList();
    Progress view = context.view();
    if (isDue
        && k3s.isWanted()
        && !k3s.agreed()
        && context.terminal()
        && !lacking.isEmpty()
        && !view.hasAsked(InstallK3s.QUESTION)) {
      view.end();
      view.say(announcement(fleet, lacking));
      if (lacking.size() == fleet.hosts().size()
          && VolumeSettings.isOpen(context.seed().folder(), lacking.size())) {
        view.say(InstallK3s.COPIES);
      }
      warnOfMemory(lacking);
      view.confirmOnce(InstallK3s.QUESTION);
      view.resume(fleet.hosts());
    } else if (isBeforeAlpine && k3s.isWanted() && (k3s.agreed() || !context.terminal())) {
      warnOfMemory(lacking);
    }
    return fleet;
  }

  /** A server that is added gets the version of the others, whatever the channel has. */
  private String announcement(Fleet fleet, List<ReachedHost> lacking) {
    String names = lacking.stream().map(ReachedHost::name).collect(Collectors.joining(", "));
    boolean isEtcdUp = fleet.healthy().size() == fleet.hosts().size();
    String start = isEtcdUp ? "This installs" : "Once etcd is up, this installs";
    InstallLine line = k3s.line();
    if (!k3s.isReleaseNamed() && fleet.stored().isKnown()) {
      Optional<K3sVersion> running = fleet.nodes().newestVersion();
      if (running.isPresent()) {
        line = line.with(running.get(), line.arguments());
      }
    }
    if (!agents.isEmpty()) {
      names +=
          ", and then its agent on "
              + agents.stream().map(Destination::label).collect(Collectors.joining(", "));
    }
    return "%s K3s on %s:\n  %s".formatted(start, names, SecretOptions.hide(line.toString()));
  }

  private void warnOfMemory(List<ReachedHost> servers) {
    List<String> small =
        servers.stream().filter(AskAboutK3s::lacksMemory).map(ReachedHost::name).toList();
    if (!small.isEmpty()) {
      Problem why = ServerMemory.warning(small, K3sOption.parse(k3s.line().options()));
      context.view().warning(why.cause());
      context.view().say(MessageText.toDo(why.remedy()));
    }
  }

  private static boolean lacksMemory(ReachedHost host) {
    return host.report().memoryKilobytes().filter(ServerMemory::isTooSmall).isPresent();
  }
}
