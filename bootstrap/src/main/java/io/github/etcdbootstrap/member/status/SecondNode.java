package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;

/** A node with the address of a Pi's own node. K3s makes a new node for each host name. */
record SecondNode(KnownPi pi, K3sNode node) {
  Finding finding() {
    String name = SafeText.text(node.name());
    if (node.isReady() && pi.k3s() == KnownPi.K3s.NOT_READY) {
      String rename =
          "%s && rc-service %s restart"
              .formatted(
                  MemberName.renameCommand(pi.name()), pi.isK3sServer() ? "k3s" : "k3s-agent");
      return new Finding(
              FindingKind.K3S,
              Finding.Severity.FAILURE,
              "K3s runs on %s under another host name, %s".formatted(pi.name(), name),
              pi.shell("", rename))
          .about(pi.name());
    }
    return Finding.note(
        "the node %s is left over from another host name of %s".formatted(name, pi.name()),
        "kubectl delete node " + Shell.quote(name));
  }
}
