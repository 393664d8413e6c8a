package io.github.etcdbootstrap.scripts;

import static io.github.etcdbootstrap.scripts.EtcdRunHost.ID;
import static io.github.etcdbootstrap.scripts.EtcdRunHost.INSTALL_ID;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.scripts.EtcdRunHost.Finished;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Provides a host on which a real shell runs `etcd-run`. */
abstract class EtcdRunFixture {
  static final String MEMBER = "x-k3s-m-1-" + ID;
  static final String COMMAND = "run etcd-bootstrap on this host";

  EtcdRunHost host;

  @BeforeEach
  void host(@TempDir Path folder) throws Exception {
    host = new EtcdRunHost(folder);
  }

  @AfterEach
  void end() throws Exception {
    host.close();
  }

  /** Asserts that etcd starts, and that one line with its version says so. */
  final void assertStarts(String version) throws Exception {
    Finished runToEnd = host.runToEnd();
    assertThat(runToEnd.status()).isZero();
    assertThat(runToEnd.output())
        .matches("2[0-9]{3}-..-..T..:..:..Z etcd-run: starting etcd " + version);
  }

  final void assertRefused(String... words) throws Exception {
    assertRefusedAfterwards(words);
    assertThat(host.starts()).isEmpty();
  }

  final void assertRefusedAfterwards(String... words) throws Exception {
    Finished refusal = host.runToEnd();
    assertThat(refusal.status()).isEqualTo(1);
    assertThat(refusal.output()).contains(words).contains(COMMAND).hasLineCount(1);
  }

  final void assertStarted(String stem) throws Exception {
    Path mark = host.marks.resolve(stem + ".started");
    assertThat(mark).content().startsWith(EtcdRunHost.mark(stem, INSTALL_ID));
    List<String> lines = Files.readAllLines(mark);
    assertThat(lines).hasSize(5);
    assertNow(lines.get(4));
  }

  static void assertNow(String line) {
    assertThat(line).matches("when: \"2[0-9]{3}-..-..T..:..:..Z\"").doesNotContain("2001-11-23");
  }
}
