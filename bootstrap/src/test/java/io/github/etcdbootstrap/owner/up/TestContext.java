package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.owner.up.host.EtcdDownloads;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.SeedTarballs;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/** Creates the context for a test of a single step. */
public final class TestContext {
  private TestContext() {}

  public static UpContext of(
      UpSeed seed,
      TypedCommand line,
      RemoteHosts ssh,
      BootFiles program,
      Progress view,
      boolean terminal) {
    EtcdDownloads downloads = new EtcdDownloads(new SeedTarballs(seed.folder(), view));
    return new UpContext(seed, line, ssh, program, view, terminal, new SystemClock(), downloads);
  }
}
