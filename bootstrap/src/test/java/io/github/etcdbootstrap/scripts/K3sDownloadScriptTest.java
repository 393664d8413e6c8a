package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads K3s on a host that reaches only a mirror, and only through its proxy. */
@Needs(Needs.BUSYBOX)
class K3sDownloadScriptTest {
  private ScriptHost host;

  @BeforeEach
  void aPi(@TempDir Path folder) throws Exception {
    host = new ScriptHost(folder);
    host.put("web/get.k3s.io", "#!/bin/sh\n");
    host.command("uname", "echo aarch64");
    host.command("sync", "");
    host.command(
        "curl",
        """
        until [ "$1" = -o ]; do shift; done
        [ "$HTTPS_PROXY" = http://proxy.invalid ] && cat "%s/web/${3#https://}" >"$2"
        """
            .formatted(host.root));
  }

  @ParameterizedTest
  @CsvSource({
    "etc/conf.d/k3s, v1.35.1%2Bk3s1",
    "etc/conf.d/k3s-agent, v1.35.1-k3s1",
    "etc/rancher/k3s/k3s.env, v1.35.1-k3s1",
    "etc/rancher/k3s/k3s-agent.env, v1.35.1%2Bk3s1"
  })
  void usesTheProxyAndTheMirrorOfEitherPlace(String settings, String release) throws IOException {
    host.put(
        settings,
        """
        export HTTPS_PROXY=http://proxy.invalid
        INSTALL_K3S_ARTIFACT_URL="https://mirror.invalid/"
        name=mine
        [ -f absent ] && . ./absent
        """);
    Path program = host.put("web/mirror.invalid/" + release + "/k3s-arm64", "K3s");
    host.run("cd %s && sha256sum k3s-arm64 >sha256sum-arm64.txt".formatted(program.getParent()));
    String script =
        Program.script("ssh/k3s-download")
            .text()
            .replaceAll("(?m)^PATH=.*", "")
            .replaceAll("/(etc|usr/local)/", host.root + "$0");

    host.run("set -- v1.35.1+k3s1\n" + script);

    assertThat(host.root.resolve("usr/local/lib/etcd-bootstrap/k3s-download/k3s"))
        .hasContent("K3s");
  }
}
