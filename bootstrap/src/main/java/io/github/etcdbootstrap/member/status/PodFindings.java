package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges whether pods can run, by K3s' own deployments and by the nodes that take new pods. */
record PodFindings(List<KnownPi> pis, ClusterRecords records, Instant now) {
  /** A Pi needs minutes to pull an image, and K3s up to six to move a pod from a dead node. */
  private static final Duration TIME_TO_START = Duration.ofMinutes(10);

  List<Finding> all() {
    List<K3sNode> nodes = KnownPi.nodesOf(pis);
    List<K3sOption> options =
        K3sOption.parse(nodes.stream().flatMap(node -> node.options().stream()).toList());
    return Stream.concat(
            allCordoned(nodes).stream(),
            records.withoutPods().stream()
                .filter(deployment -> !deployment.isDisabledBy(options))
                .sorted(Comparator.comparing(SystemDeployment::name))
                .map(this::withoutPods))
        .toList();
  }

  /** A node that `up` has cordoned has a finding of its own. */
  private Optional<Finding> allCordoned(List<K3sNode> nodes) {
    List<String> ready = nodes.stream().filter(K3sNode::isReady).map(K3sNode::name).toList();
    List<NodeLimits> cordoned =
        records.limits().stream()
            .filter(node -> node.isCordoned() && ready.contains(node.node()))
            .toList();
    if (cordoned.size() < ready.size() || cordoned.stream().allMatch(NodeLimits::isCordonedByUp)) {
      return Optional.empty();
    }
    String names =
        ready.stream().map(SafeText::text).map(Shell::quote).collect(Collectors.joining(" "));
    return Optional.of(
        new Finding(
            FindingKind.CORDON,
            Severity.FAILURE,
            "no new pod can start: all nodes that are ready are cordoned",
            "kubectl uncordon " + names));
  }

  private Finding withoutPods(SystemDeployment deployment) {
    String name = deployment.name();
    String effect = name.equals("traefik") ? ", so no Ingress answers" : "";
    String why =
        "see why: kubectl -n kube-system describe "
            + (deployment.selector().isEmpty()
                ? "deployment " + name
                : "replicasets,pods -l " + Shell.quote(SafeText.text(deployment.selector(), 300)));
    // A time far in the future comes from a wrong clock, and must not hide the failure.
    boolean isRecent = Duration.between(deployment.since(), now).abs().compareTo(TIME_TO_START) < 0;
    if (isRecent || KnownPi.haveJustBooted(pis, TIME_TO_START)) {
      return Finding.note(
          "K3s' %s has no working pod yet%s".formatted(name, effect), "if that lasts, " + why);
    }
    String text = "K3s' %s has had no working pod for over ten minutes%s".formatted(name, effect);
    return new Finding(FindingKind.DEPLOYMENT, Severity.FAILURE, text, why).about(name);
  }
}
