package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.ConfigFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.K3sVitals;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Two Pis whose K3s registers under one name, so that only one of them has a node.
 *
 * @param pi the one without a node
 * @param holder the one whose address the node has
 */
record SharedNode(KnownPi pi, KnownPi holder) {

  /** Returns the node that a Pi shares by its own report. */
  static Optional<SharedNode> of(KnownPi pi, List<KnownPi> pis) {
    if (pi.k3s() != KnownPi.K3s.NOT_LISTED || pi.vitals().isEmpty()) {
      return Optional.empty();
    }
    K3sVitals k3s = pi.vitals().get().k3s();
    String name = option(k3s).or(k3s::hostname).orElse("");
    return pis.stream()
        .filter(
            other -> other.node().filter(node -> node.name().equalsIgnoreCase(name)).isPresent())
        .findFirst()
        .map(holder -> new SharedNode(pi, holder));
  }

  /**
   * Returns the node that a Pi which was not asked may share: a server's with a name not its own.
   */
  static Optional<SharedNode> suspected(KnownPi pi, List<KnownPi> pis) {
    if (pi.vitals().isPresent()) {
      return Optional.empty();
    }
    return pis.stream()
        .filter(SharedNode::hasForeignName)
        .findFirst()
        .map(holder -> new SharedNode(pi, holder));
  }

  private static boolean hasForeignName(KnownPi pi) {
    return pi.member().isPresent()
        && pi.node().isPresent()
        && !pi.member().get().name().matchesHostname(pi.node().get().name());
  }

  /** Returns the value of `node-name`. Files that cannot be read have a finding of their own. */
  private static Optional<String> option(K3sVitals k3s) {
    Map<HostPath, Content> files =
        Parse.of(ConfigFiles::decode, k3s.encodedFiles()).orElse(Map.of());
    return Parse.unlessBad(() -> new ConfigFiles(files))
        .flatMap(settings -> settings.value("node-name", k3s.arguments().toList()));
  }

  private String name() {
    return SafeText.text(holder.node().orElseThrow().name());
  }

  /** The node keeps its name, since volumes may be bound to it. */
  Finding finding() {
    String text =
        "%s and %s share one node of K3s, since both register as %s"
            .formatted(pi.name(), holder.name(), name());
    KnownPi renamed = pi.name().equalsIgnoreCase(name()) ? holder : pi;
    String restart = "rc-service %s restart".formatted(renamed.isK3sServer() ? "k3s" : "k3s-agent");
    boolean hasOption = renamed.says(vitals -> option(vitals.k3s()).isPresent());
    Remedy remedy =
        hasOption
            ? renamed.shell(
                "set `node-name` to %s in K3s' settings there, then: ".formatted(renamed.name()),
                restart)
            : renamed.shell("", MemberName.renameCommand(renamed.name()) + " && " + restart);
    return new Finding(FindingKind.K3S, Finding.Severity.FAILURE, text, remedy).about(pi.name());
  }

  /** Returns the end of the note that a Pi has no node. */
  String suspicion() {
    return ". Any other server called %s shares the node of %s".formatted(name(), holder.name());
  }
}
