package io.github.etcdbootstrap.owner.up.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoreAfterNewRouterTest {
  @Test
  void yesNeedsTheRevisionOfEachMember() {
    ModelFleet fleet = ModelFleets.etcd(3);
    List.of(1, 2, 3).forEach(number -> fleet.pi(number).member().stop());
    fleet.pi(1).report("etcd_debugging_mvcc_current_revision 700");
    fleet.pi(2).report("etcd_debugging_mvcc_current_revision 900");
    String moved = "eth0\nx-k3s-m-2 10.0.0.2 192.168.7.12";
    fleet
        .pi(2)
        .answer(
            "program status",
            0,
            new Message(Message.Kind.ADDRESSES, moved).json(RemedyPrinter.PLAIN));

    ModelRun unknown = fleet.type("cluster restore --yes").expect(ExitCode.REFUSED);
    assertThat(unknown.says("x-k3s-m-3 may have newer data").calls("program restore.*")).isEmpty();

    fleet.pi(3).report("etcd_debugging_mvcc_current_revision 800");
    fleet.type("cluster restore --yes").expect(0).says("the latest data on x-k3s-m-2");
  }
}
