package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreparedHostsTest {
  @Test
  void preparedCardsAreTheFirstMembersAndLaterTheirOwnerDecides(@TempDir Path folder) {
    OwnersFolder seed = OwnersFolder.at(folder.toString());
    Member host = new Member(new MemberName("pi-4"), new IpAddress("192.168.9.14"));
    new PreparedCards(seed)
        .issue(new PreparedCards.Card(host, "0".repeat(32), List.of()), "ssh-ed25519 AAAA");
    PreparedHosts prepared = new PreparedHosts(new UpSeed(seed, null, "k3s", Optional.empty()));

    assertThat(prepared.firstMembers()).containsExactly(Destination.of("root@192.168.9.14"));
    assertThat(Spelled.text(prepared.toAdd(ExampleCluster.spec(3), agent -> false).get(0)))
        .contains("up root@192.168.9.14", "up --agent root@192.168.9.14");
    assertThat(prepared.toAdd(ExampleCluster.spec(3), agent -> true)).isEmpty();
  }

  @Test
  void namesAnotherLinuxAndWhatToDo() {
    ModelPi pi = ModelFleets.bare().pi(1);
    pi.unreported = "openrc yes";
    pi.report("system Debian GNU/Linux 12 (bookworm)");
    ReachedHost host = pi.reached();
    assertThat(host.problems())
        .singleElement()
        .satisfies(
            problem -> {
              assertThat(problem.cause()).contains("runs Debian GNU/Linux 12 (bookworm)");
              assertThat(Spelled.text(problem.remedy())).contains("card NAME=192.168.7.11");
            });
  }
}
