package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Lists the volumes on each Pi that seems dead, since their pods cannot move to another one. */
record DeadPiVolumes(List<KnownPi> pis, VolumeStatus volumes) {
  private static final String FROM_COPY =
      "to run them on another Pi from a copy, see \"While a Pi is dead\" in docs/volume-restores.md";

  List<Finding> all() {
    List<Finding> notes = new ArrayList<>();
    for (KnownPi pi : pis) {
      if (pi.node().isPresent() && seemsDead(pi)) {
        List<VolumeStatus.Row> rows = claimedOn(pi.node().get());
        if (!rows.isEmpty()) {
          notes.add(note(pi, rows));
        }
      }
    }
    return notes;
  }

  /** Without ssh, its node is all that shows of an agent. */
  private static boolean seemsDead(KnownPi pi) {
    return pi.isOff() || !pi.isForEtcd() && pi.wasNotAsked() && pi.k3s().isDown();
  }

  private List<VolumeStatus.Row> claimedOn(K3sNode node) {
    return volumes.rows().stream()
        .filter(row -> row.node().equalsIgnoreCase(node.name()) && row.hasClaim())
        .toList();
  }

  private static Finding note(KnownPi pi, List<VolumeStatus.Row> rows) {
    String claims =
        rows.stream()
            .map(row -> row.claim() + (row.good().isPresent() ? "" : " (no copy is known)"))
            .collect(Collectors.joining(", "));
    boolean hasCopy = rows.stream().anyMatch(row -> row.good().isPresent());
    String text =
        "the applications with these volumes are down until %s is back: %s"
            .formatted(pi.name(), claims);
    return Finding.note(text, hasCopy ? FROM_COPY : "").about(pi.name());
  }
}
