package io.github.etcdbootstrap.owner.up.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterReportTest {
  @Test
  void hasAllHostsAndNamesThoseThatAreOff(@TempDir Path seed) {
    ModelPi one = ModelFleets.bare().pi(1);
    one.answer(
        "report.*",
        0,
        """
        Welcome to Alpine!
        part hardware
        line Raspberry Pi 5
        line / has 20G free of 29G
        part kernel
        part end
        """);
    HostSurvey survey =
        new HostSurvey(
            List.of(one.reached()),
            List.of(
                new HostSurvey.Missing(
                    Destination.of("root@192.168.7.13"),
                    new Problem("192.168.7.13 does not answer", "switch it on"))));

    assertThat(
            new ClusterReport(OwnersFolder.at(seed.toString()), () -> "All is well.\n", "Report\n")
                .of(survey))
        .isEqualTo(
            """
            All is well.

            Report


            # root@192.168.7.13

            192.168.7.13 does not answer
            switch it on


            # x-k3s-m-1 (root@192.168.7.11)

            ## hardware
            Raspberry Pi 5
            / has 20G free of 29G
            """);
  }
}
