package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.BUSYBOX)
class EtcdReasonScriptTest {
  private static final String RUNNER = "usr/local/lib/etcd-bootstrap/etcd-run";
  private static final String FATAL =
      "{\"level\":\"fatal\",\"msg\":\"discovery failed\",\"error\":\"address already in use\"}\n";

  @Test
  void namesARefusalThenTheServiceThenAnErrorOfTheLastStart(@TempDir Path folder) throws Exception {
    ScriptHost host = new ScriptHost(folder);
    host.put("etc/conf.d/etcd", "ETCD_DATA_DIR=data");
    Path runner = host.put(RUNNER, Files.readString(Path.of("../openrc/etcd-run")));
    assertThat(runner.toFile().setExecutable(true)).isTrue();
    assertThat(host.run(HostScript.ETCD_REASON))
        .isEqualTo("the data folder 'data' is not an absolute path");

    host.put(RUNNER, "#!/bin/sh\n");
    assertThat(host.run(HostScript.ETCD_REASON)).isEqualTo("its service has not started");

    Path started = Files.createDirectories(host.root.resolve("run/openrc/started"));
    Files.createSymbolicLink(started.resolve("etcd"), runner);
    host.put("var/log/etcd/etcd.log", FATAL);
    assertThat(host.run(HostScript.ETCD_REASON)).isEqualTo("address already in use");

    host.put("var/log/etcd/etcd.log", FATAL + "{\"level\":\"info\"}\n");
    assertThat(host.run(HostScript.ETCD_REASON)).isEmpty();
  }
}
