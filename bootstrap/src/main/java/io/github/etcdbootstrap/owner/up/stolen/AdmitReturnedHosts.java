package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostChange;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.List;

/**
 * Lets hosts join again that left the cluster before it got another CA, such as a stolen Pi that is
 * found. Their old certificates are deleted if the cluster confirms that they have left: a run on a
 * host does not replace those of a member by itself, since the other members would no longer trust
 * it.
 */
public record AdmitReturnedHosts(UpContext context) implements FleetStep {
  /** K3s has to end its containers. */
  private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(10);

  @Override
  public Changes changes(Fleet fleet) {
    String words = "delete its old keys, since it left before the cluster got another CA";
    return Changes.inTurn(
        fleet.hosts().stream()
            .filter(host -> hasReturned(host, fleet.hosts()))
            .map(host -> new HostChange(host, words, () -> admit(host))));
  }

  private boolean hasReturned(ReachedHost host, List<ReachedHost> hosts) {
    return host.report().hasData()
        && !host.report().isHealthy()
        && !host.report().tokens().isEmpty()
        && PreflightResult.otherClusters(List.of(host), context.seed()).isEmpty()
        && hasOtherAuthority(host)
        && hasLeft(host, hosts);
  }

  private boolean hasOtherAuthority(ReachedHost host) {
    String installed = host.read(Layout.ETC.child(CertificateFiles.CA));
    return !installed.isEmpty()
        && !installed.equals(context.seed().trustedAuthorities().text().strip());
  }

  private static boolean hasLeft(ReachedHost host, List<ReachedHost> hosts) {
    ListedMembers members =
        ListedMembers.of(hosts.stream().filter(other -> !other.equals(host)).toList());
    return members.areKnown() && !members.has(host);
  }

  private void admit(ReachedHost host) {
    Progress view = context.view();
    HostCall delete = HostScript.DELETE_OLD_KEYS.call(host.k3sDataDir().value());
    host.requireSuccess(
        host.run(delete.within(DELETION_TIMEOUT)),
        "its old keys cannot be deleted",
        "give it a new card");
    view.say(
        "%s: left the cluster before that got another CA, and gets new keys. If somebody else has had it, give it a new card instead"
            .formatted(host.label()));
    if (host.report().k3s().runsServer()) {
      view.say(
          Remedy.of(
              "%s: K3s was removed with its old keys. To install it there again: %s",
              host.label(), Remedies.UP.with("--k3s")));
    }
  }
}
