package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.stream.Collectors;

/** The nodes of K3s, as `kubectl get nodes` lists them. */
record NodeTable(OwnersFolder seed, Progress view) {

  /**
   * Ends the run with the command that lists the nodes. A log, which lacks the table of `status`,
   * gets the nodes too.
   */
  void show(ReachedHost server) {
    view.sayLast(() -> text(server));
  }

  private Remedy text(ReachedHost server) {
    String said = "";
    String unknown = "";
    try {
      said = server.ask("the nodes of K3s", HostScript.KUBECTL.call("nodes"));
    } catch (HostFailure e) {
      unknown = "The nodes of K3s are unknown: " + e.problem().cause() + "\n";
    }
    String nodes =
        said.lines()
            .dropWhile(l -> !l.startsWith("NAME "))
            .map(line -> line + "\n")
            .collect(Collectors.joining());
    String program = said.lines().filter(l -> l.matches("/\\S+/k3s")).findFirst().orElse("k3s");
    boolean hasKubectl = Commands.ofUser(System.getenv()).has("kubectl");
    return Remedy.of(
        "%sTo list the nodes of K3s:\n  %s",
        view.isTerminal() ? "" : unknown + nodes,
        hasKubectl
            ? Remedy.of(
                "export KUBECONFIG=%s; kubectl get nodes",
                Shell.quote(seed.nameOf(Seed.KUBECONFIG)))
            : server.shell(program + " kubectl get nodes"));
  }
}
