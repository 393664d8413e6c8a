package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.gate.K3sAction;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.gate.K3sState;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.TrustUpdate;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes sure that the K3s servers trust a new CA before etcd uses its certificates. A server that
 * does not trust it continues on its open connections, and loses its datastore when those end.
 *
 * @param agreed true if K3s may be restarted without a question
 * @param isLockout true if the CA is replaced because of a theft. Then an unknown client may be the
 *     thief, and loses its access
 */
public record K3sTrust(UpContext context, boolean agreed, boolean isLockout) {
  private static final String RESTART = "rc-service k3s restart";

  /**
   * Restarts the servers that need it.
   *
   * @param next follows if all servers trust the new CA, as far as this is known
   */
  public Changes before(FleetStep next, List<TrustUpdate> members) {
    List<ReachedHost> older =
        members.stream().filter(TrustUpdate::isK3sOlderThanEtcd).map(TrustUpdate::host).toList();
    if (!usesOurFiles(members) || !older.isEmpty() && !mayRestart(older)) {
      return Changes.NONE;
    }
    K3sGate gate =
        K3sGate.of(context, members.stream().map(TrustUpdate::host).toList())
            .exempt(isLockout ? K3sGate.Exemption.LOCKOUT : K3sGate.Exemption.AGREED);
    // A lockout does not wait for a server that is down, but tries that one first.
    Stream<ReachedHost> due =
        gate.members().stream()
            .filter(
                host ->
                    older.contains(host)
                        || isLockout && !older.isEmpty() && hasFailedToStart(gate, host));
    return gate.rollout(due, host -> gate.restart(host, "", any -> K3sAction.RESTART))
        .then(
            fleet ->
                hasEnded(older) && areOthersReady(members) ? next.changes(fleet) : Changes.NONE);
  }

  /** Leaves out a server that {@link RepairAgentToken} has to repair. */
  private static boolean hasFailedToStart(K3sGate gate, ReachedHost host) {
    return host.report().k3s().runsServer()
        && !host.report().k3s().hasOutdatedPasswords()
        && gate.state(host) == K3sState.DOWN;
  }

  private Progress view() {
    return context.view();
  }

  private boolean usesOurFiles(List<TrustUpdate> members) {
    List<TrustUpdate> others =
        members.stream().filter(host -> !host.k3sCertificateFiles().isEmpty()).toList();
    for (TrustUpdate host : others) {
      view()
          .say(
              host.host()
                  .problem(
                      "K3s reads %s, which this program does not update"
                          .formatted(String.join(", ", host.k3sCertificateFiles())),
                      Remedy.of(
                          "make it use /etc/etcd/ca.pem, client.pem and client-key.pem: %s; then run the same command again",
                          Remedies.UP.with("--k3s"))));
    }
    return others.isEmpty();
  }

  private boolean mayRestart(List<ReachedHost> older) {
    String question =
        "This restarts K3s on %s%s. Continue?"
            .formatted(ReachedHost.names(older), older.size() == 1 ? "" : ", one at a time");
    if (!agreed && !view().confirm(question)) {
      view()
          .say(
              Remedy.of(
                  """
                  K3s trusts the new CA only after a restart, and would lose its datastore without one. To continue: %s
                  Or restart K3s yourself, and run `up` again:
                    %s\
                  """,
                  Remedies.UP.with("--yes"),
                  Remedy.join("\n  ", older.stream().map(host -> host.shell(RESTART)).toList())));
      return false;
    }
    return true;
  }

  /** Checks that the old processes have ended. */
  private boolean hasEnded(List<ReachedHost> restarted) {
    boolean allEnded = true;
    for (ReachedHost host : restarted) {
      List<String> old = TrustUpdate.olderK3sProcesses(host);
      if (!old.isEmpty()) {
        Remedy remedy =
            Remedy.of(
                "stop it, then run the same command again: %s; %s",
                host.shell("kill " + String.join(" ", old)), host.shell(RESTART));
        view().say(host.problem("K3s was restarted, but its old process has not exited", remedy));
        allEnded = false;
      }
    }
    return allEnded;
  }

  /** Asks about clients on other machines, which `up` does not update. */
  private boolean areOthersReady(List<TrustUpdate> members) {
    List<IpAddress> known =
        new ArrayList<>(context.members().stream().map(m -> m.address()).toList());
    members.forEach(
        host -> host.host().identity().addresses().forEach(own -> known.add(own.address())));
    List<IpAddress> others =
        members.stream()
            .flatMap(host -> host.clients().stream())
            .filter(client -> !known.contains(client) && !client.inet().isLoopbackAddress())
            .distinct()
            .toList();
    if (others.isEmpty()) {
      return true;
    } else if (isLockout) {
      for (IpAddress other : others) {
        view()
            .say(
                other.value()
                    + " is connected to etcd, but is not a member. It is locked out too. If you do not"
                    + " know this machine, give it nothing.");
      }
      return true;
    }
    String files =
        context.seed().maker().next().forClients().stream()
            .map(Shell::quote)
            .collect(Collectors.joining(" "));
    for (IpAddress other : others) {
      view()
          .say(
              """
          %1$s is connected to etcd, but is not a member. If K3s runs there, it needs the new files:
            scp %2$s root@%3$s:/etc/etcd/
            ssh root@%1$s %4$s\
          """
                  .formatted(other.value(), files, other.inUrl(), RESTART));
    }
    if (view().confirm("Is that done, or not needed?")) {
      return true;
    }
    view().say("This needs your confirmation: run `up` on a terminal.");
    return false;
  }
}
