package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.SafeText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Combines what etcd, K3s and the Pis themselves say into a row for each Pi.
 *
 * @param records empty if etcd gave none
 * @param readings the reading of each member and agent that was asked
 */
record PiRows(
    NodeConfig config,
    MemberStates members,
    Optional<ClusterRecords> records,
    Map<String, PiReading> readings,
    Instant now) {
  static final String READY = "ready";
  private static final String UNKNOWN = "unknown";

  /** A node renews its lease every ten seconds. If no server runs, nobody notes that it stopped. */
  private static final Duration LONGEST_SILENCE = Duration.ofMinutes(2);

  List<Overview.Pi> all() {
    List<Overview.Pi> rows = new ArrayList<>();
    List<K3sNode> nodes = new ArrayList<>(records.map(ClusterRecords::nodes).orElse(List.of()));
    for (MemberStatus status : members.all()) {
      String name = status.member().label();
      String address =
          config.members().stream()
              .filter(member -> member.name().value().equals(name))
              .map(member -> member.address().value())
              .findFirst()
              .orElse(name);
      rows.add(row(name, status.state(), take(nodes, node -> node.isOn(name, address))));
    }
    readings.keySet().stream()
        .filter(
            name ->
                config.members().stream().noneMatch(member -> member.name().value().equals(name)))
        .sorted()
        .forEach(
            name ->
                rows.add(row(name, "", take(nodes, node -> node.name().equalsIgnoreCase(name)))));
    nodes.forEach(node -> rows.add(row(SafeText.text(node.name()), "", Optional.of(node))));
    return rows;
  }

  private static Optional<K3sNode> take(List<K3sNode> nodes, Predicate<K3sNode> which) {
    Optional<K3sNode> found = nodes.stream().filter(which).findFirst();
    found.ifPresent(nodes::remove);
    return found;
  }

  private Overview.Pi row(String name, String etcd, Optional<K3sNode> node) {
    PiReading reading = reading(name);
    // K3s needs a minute to notice that a node has gone.
    boolean isSilent = etcd.isEmpty() ? reading.isSilent() : members.silent().contains(name);
    String k3s =
        node.map(listed -> state(listed, reading, isSilent))
            .orElse(records.isEmpty() ? UNKNOWN : etcd.isEmpty() ? "not listed" : "");
    return new Overview.Pi(
        name, etcd, k3s, node.flatMap(K3sNode::version).map(K3sVersion::text).orElse(""), reading);
  }

  /** If no Pi answers by ssh although etcd does, a firewall is in the way. */
  private PiReading reading(String name) {
    boolean isBlocked =
        members.hasMajority() && readings.values().stream().allMatch(PiReading::isSilent);
    return isBlocked ? PiReading.NOT_ASKED : readings.getOrDefault(name, PiReading.NOT_ASKED);
  }

  private String state(K3sNode node, PiReading reading, boolean isSilent) {
    Instant clock = reading.vitals().flatMap(Vitals::clock).orElse(now);
    boolean isStale =
        records
            .map(all -> all.heard().get(node.name()))
            .filter(clock.minus(LONGEST_SILENCE)::isAfter)
            .isPresent();
    if (reading.vitals().filter(Vitals::hasStoppedK3s).isPresent()) {
      return "stopped";
    } else if (!node.isReady()) {
      return "not ready";
    }
    return isSilent || isStale ? UNKNOWN : READY;
  }

  /** Returns what is wrong with the Pis and their nodes, apart from their members. */
  List<Finding> findings(OwnersCommands commands) {
    List<Overview.Pi> all = all();
    List<Overview.Pi> others =
        all.stream().filter(pi -> !members.silent().contains(pi.name())).toList();
    Predicate<Overview.Pi> isSilentAgent = pi -> pi.etcd().isEmpty() && pi.reading().isSilent();
    Predicate<Overview.Pi> isDown = pi -> !Set.of("", READY, UNKNOWN).contains(pi.k3s());
    String up = commands.of("up");
    return Stream.of(
            finding(
                Finding.Severity.FAILURE,
                "no answer from the agent %s",
                others,
                isSilentAgent,
                "check its power and cable, then: " + up),
            finding(
                Finding.Severity.FAILURE,
                "K3s is down on %s",
                others,
                isDown.and(isSilentAgent.negate()),
                up),
            finding(
                Finding.Severity.UNKNOWN,
                "K3s has not heard of %s for minutes",
                others,
                isSilentAgent.negate().and(pi -> records.isPresent() && pi.k3s().equals(UNKNOWN)),
                up),
            finding(
                Finding.Severity.UNKNOWN,
                "no answer by ssh from %s",
                others,
                pi -> !pi.etcd().isEmpty() && pi.reading().isSilent(),
                up),
            all.stream()
                .map(pi -> pi.reading().reason())
                .filter(reason -> !reason.isEmpty())
                .limit(1)
                .map(reason -> new Finding(Finding.Severity.NOTE, "not asked: " + reason, "")),
            all.stream()
                .flatMap(pi -> pi.reading().vitals().stream())
                .flatMap(vitals -> vitals.findings(commands).stream()))
        .flatMap(findings -> findings)
        .toList();
  }

  private static Stream<Finding> finding(
      Finding.Severity severity,
      String text,
      List<Overview.Pi> pis,
      Predicate<Overview.Pi> which,
      String remedy) {
    String names =
        pis.stream().filter(which).map(Overview.Pi::name).collect(Collectors.joining(", "));
    return names.isEmpty()
        ? Stream.empty()
        : Stream.of(new Finding(severity, text.formatted(names), remedy));
  }
}
