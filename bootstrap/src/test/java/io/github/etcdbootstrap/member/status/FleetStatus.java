package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.List;

/** Judges the members of the fleet in memory as `status` on the owner's machine does. */
public final class FleetStatus {
  private static final int MEMBERS = 3;

  private FleetStatus() {}

  public static String screen(ModelFleet fleet, RemedyPrinter printer) {
    MadeUpCluster cluster = new MadeUpCluster(MEMBERS, 0);
    for (ModelPi pi : fleet.pis.subList(0, MEMBERS)) {
      cluster.answer(pi.name(), pi.member().vitals().split("\n"));
      if (!pi.isOn) {
        cluster.switchOff(pi.number);
      } else if (pi.member().version().isEmpty()) {
        cluster.stopEtcd(pi.number);
      } else if (!pi.member().isHealthy()) {
        int index = pi.number - 1;
        cluster.members.set(
            index,
            StatusBuilder.like(cluster.members.get(index)).contact(Contact.NO_LEADER).build());
      }
      cluster.nodes.set(pi.number - 1, node(cluster.nodes.get(pi.number - 1), pi));
    }
    return new OverviewScreen(cluster.overview(Reader.LAPTOP), false, printer).text();
  }

  private static K3sNode node(K3sNode usual, ModelPi pi) {
    return new K3sNode(usual.name(), "", usual.version(), List.of(), pi.isOn && pi.k3s().isReady());
  }
}
