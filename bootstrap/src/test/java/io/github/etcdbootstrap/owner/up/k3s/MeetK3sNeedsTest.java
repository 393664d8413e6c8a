package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeetK3sNeedsTest {
  private final List<String> done = new ArrayList<>();
  private final FakeRemote server = new FakeRemote(1, done);
  private final RecordedProgress view = new RecordedProgress();

  private Fleet fleet() {
    ReachedHost host = server.reached();
    return Fleet.unknown()
        .with(new HostSurvey(List.of(host), List.of()))
        .with(List.of(HostResult.of(host, ExitCode.OK)));
  }

  private int run() {
    return new ReportK3sNeeds(view).run(new MeetK3sNeeds(view).run(fleet())).exit();
  }

  private int plan() {
    return new MeetK3sNeeds(view).plan(fleet()).exit();
  }

  private void hasK3sAndTheScript() {
    NodeFile script = Program.k3sNeedsScript();
    server.look.add("k3s-installed yes");
    server.look.add("sum %s  %s".formatted(script.content().sum(), script.path()));
  }

  @Test
  void leavesAHostAloneThatHasNoK3sOrLacksNothing() {
    run();
    hasK3sAndTheScript();
    run();

    assertThat(plan()).isEqualTo(ExitCode.OK);
    assertThat(done).isEmpty();
  }

  @Test
  void meetsANeedAgainThatWasUndone() {
    hasK3sAndTheScript();
    server.look.add("k3s-need missing a mount");

    assertThat(plan()).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(run()).isEqualTo(ExitCode.OK);
    assertThat(done).contains("x-k3s-m-1 k3s-needs meet");
  }

  @Test
  void failsWhileADiskOfK3sIsMissing() {
    hasK3sAndTheScript();
    server.look.add("k3s-need blocked /etc/fstab has a disk for /var/lib/rancher");

    assertThat(run()).isEqualTo(ExitCode.FAILED);
    assertThat(String.join("\n", view.said)).contains("a disk for /var/lib/rancher", "mount");
    assertThat(done).isEmpty();
  }

  @Test
  void namesWhatIsLeftUntilTheHostRestarts() {
    server.look.add("k3s-installed yes");
    server.says.put("k3s-needs check", "deferred nftables\nmissing a mount");

    assertThat(run()).isEqualTo(ExitCode.OK);

    assertThat(view.said).singleElement().asString().contains("K3s lacks a mount");
    assertThat(view.summary().deferred()).containsExactly("nftables on x-k3s-m-1");
    view.summary().restarted(server.reached());
    assertThat(view.summary().deferred()).isEmpty();
  }

  /** The failure also keeps `host update` from installing a kernel with which K3s would end. */
  @Test
  void failsIfTheNextStartOfK3sCannotBePrepared() {
    server.look.add("k3s-installed yes");
    server.exits.put("k3s-needs meet", 1);

    assertThat(run()).isEqualTo(ExitCode.FAILED);
  }
}
