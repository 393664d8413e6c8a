package io.github.etcdbootstrap.owner.up.spare;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.seed.MacAddresses;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The member x-k3s-m-3 was last seen on the Pi 02:00:33. */
class ReplacedPisTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "02:00:03, data, 02:00:33, true",
    "02:00:03, data, '', false",
    "02:00:33, data, 02:00:03, false",
    "02:00:03, healthy, 02:00:33, false",
    "02:00:03, new card, 02:00:33, false"
  })
  void leavesOutAnOldCardInAnotherPiWhoseAddressIsTaken(
      String pi, String state, String otherMachine, boolean isLeftOut) {
    OwnersFolder seed = OwnersFolder.at(folder.toString());
    seed.replace("mac-addresses.yml", Content.of("x-k3s-m-3: \"02:00:33\"\n"), Folder.Access.ALL);
    ModelPi host = ModelFleets.bare().pi(3);
    host.report("mac " + pi);
    if (!state.equals("new card")) {
      host.report("data /var/lib/etcd/member/wal/0.wal");
    }
    if (state.equals("healthy")) {
      ReachedHosts.reportHealthy(host);
    }
    HostSurvey found = ReachedHosts.survey(List.of(host), 1);
    host.answer("address-conflict.*", 0, otherMachine);

    HostSurvey left =
        new ReplacedPis(ExampleCluster.spec(), new MacAddresses(seed)).leaveOut(found);

    assertThat(left.hosts()).hasSize(isLeftOut ? 0 : 1);
    assertThat(left.missing())
        .hasSize(isLeftOut ? 1 : 0)
        .allMatch(missing -> missing.problem().cause().contains("another machine (02:00:33)"));
  }
}
