package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.TlsFault;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.membership.DisasterRecovery;
import io.github.etcdbootstrap.member.membership.Evidence;
import java.util.ArrayList;
import java.util.List;

/** The refusal for an etcd without TLS. A snapshot carries its data into a new cluster. */
record ClusterWithoutTls(Facts facts, NodeConfig config) implements Evidence {
  private static final String SNAPSHOT = "/root/without-tls.db";

  /**
   * The steps set aside the data of every Pi, so each has to show this fault. A silent one may be a
   * healthy member.
   */
  boolean runsEverywhere() {
    return !facts.service().pids().isEmpty()
        && facts.peers().filter(peers -> peers.own().has(TlsFault.NO_TLS)).isPresent()
        && otherPages().allMatch(ClusterWithoutTls::lacksTls);
  }

  private static boolean lacksTls(Cluster.PeerPage page) {
    return page.has(TlsFault.NO_TLS)
        || page.list().stream()
            .flatMap(list -> list.members().stream())
            .filter(member -> member.hasNameOrAddressOf(page.peer()))
            .anyMatch(
                member ->
                    member.published()
                        && member.clientUrls().stream().allMatch(url -> url.startsWith("http:")));
  }

  Refusal refusal() {
    String save =
        "etcdctl --endpoints http://%s:2379 snapshot save %s"
            .formatted(config.self().address().inUrl(), SNAPSHOT);
    String setAside = "rc-service etcd stop; " + new DisasterRecovery(facts, config).giveUpData();
    List<String> others = config.others().stream().map(member -> member.name().value()).toList();
    List<Remedy> steps = new ArrayList<>();
    steps.add(
        Remedy.here(
            "to move its data into a new cluster, stop its clients, such as K3s; then here: ",
            save));
    steps.add(Remedy.here("once that is saved, on each Pi: ", setAside));
    steps.add(DisasterRecovery.restore(" " + SNAPSHOT, others).after("then here: "));
    if (!others.isEmpty()) {
      steps.add(Remedy.of("then run %s on %s", Remedy.PROGRAM, String.join(", ", others)));
    }
    return Refusal.stands(
        "this cluster does not use TLS, so it cannot be taken over", describePeers(), steps);
  }
}
