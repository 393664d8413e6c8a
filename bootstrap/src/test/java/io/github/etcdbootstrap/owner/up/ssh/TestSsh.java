package io.github.etcdbootstrap.owner.up.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;

/** Gives other packages' tests the program's own connections. */
public final class TestSsh {
  private TestSsh() {}

  /** Returns connections that use the program `ssh` in this folder. */
  public static Ssh from(Path folder) {
    assertThat(folder.resolve("ssh")).isExecutable();
    return Ssh.create(Map.of("PATH", folder + ":/usr/bin:/bin"));
  }
}
