package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** `up --k3s` asks before its long steps, and only once. */
class AskAboutK3sTest {
  @TempDir private Path seed;
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, new ArrayList<>());
  private boolean terminal = true;
  private boolean agreed;

  private void ask(boolean isBeforeAlpine) {
    UpContext context =
        TestContext.of(
            new UpSeed(OwnersFolder.at(seed.toString()), null, "k3s", Optional.empty()),
            null,
            null,
            null,
            view,
            terminal);
    K3sRequest request =
        new K3sRequest(true, false, InstallLine.USUAL, false, Optional.empty(), agreed);
    new AskAboutK3s(context, request, isBeforeAlpine)
        .run(Fleet.unknown().with(FakeRemote.survey(hosts, 3)));
  }

  @Test
  void asksBeforeAlpineIsInstalledAndNotAgain() {
    hosts.get(1).look.add(0, "root tmpfs");

    ask(true);
    assertThat(view.said).endsWith(K3sSetup.COPIES, K3sSetup.QUESTION);

    ask(false);
    assertThat(view.said).containsOnlyOnce(K3sSetup.COPIES, K3sSetup.QUESTION);
  }

  @Test
  void asksAfterTheChecksIfAlpineIsInstalled() {
    ask(true);
    assertThat(view.said).isEmpty();

    ask(false);
    assertThat(view.said.get(0)).contains("installs K3s on x-k3s-m-1, x-k3s-m-2, x-k3s-m-3");
  }

  @Test
  void asksNothingWithoutATerminalOrAfterYes() {
    terminal = false;
    ask(false);
    terminal = true;
    agreed = true;
    ask(false);

    assertThat(view.said).isEmpty();
  }
}
