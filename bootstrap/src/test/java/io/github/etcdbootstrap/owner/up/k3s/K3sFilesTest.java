package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class K3sFilesTest {
  @TempDir private Path folder;

  private void check(String... machines) {
    List<ReachedHost> hosts =
        List.of(machines).stream()
            .map(machine -> ReachedHosts.host("x", List.of("machine " + machine)))
            .toList();
    new K3sFiles(OwnersFolder.at(folder.toString())).check(hosts);
  }

  private void file(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private static String line(String name, String text) {
    return Sha256.of(text.getBytes(StandardCharsets.UTF_8)) + "  " + name + "\n";
  }

  @Test
  void findsMissingAndDamagedFiles() throws IOException {
    assertThatThrownBy(() -> check("aarch64", "aarch64"))
        .isInstanceOf(BadInput.class)
        .hasMessageContainingAll(
            "/sha256sum-arm64.txt is missing",
            "/k3s-arm64 is missing",
            "/k3s-airgap-images-arm64.tar.zst is missing",
            "install.sh: " + Phrases.INSTALLER_OF_K3S_IS_MISSING + " or damaged\n  curl -fLo ");

    file("install.sh", "#!/bin/sh\n");
    file("k3s-arm64", "program");
    file("k3s-airgap-images-arm64.tar.gz", "images");
    file(
        "sha256sum-arm64.txt",
        line("k3s-airgap-images-arm64.tar.gz", "images") + line("k3s-arm64", "program"));
    assertThatCode(() -> check("aarch64")).doesNotThrowAnyException();
    assertThatThrownBy(() -> check("aarch64", "x86_64")).hasMessageContaining("/k3s is missing");

    // PowerShell's > writes UTF-16 with a byte order mark.
    Path sums = folder.resolve("sha256sum-arm64.txt");
    Files.writeString(sums, "\ufeff" + Files.readString(sums), StandardCharsets.UTF_16LE);
    assertThatCode(() -> check("aarch64")).doesNotThrowAnyException();
    file("install.sh", "#!/bin/sh\r\n");
    assertThatThrownBy(() -> check("aarch64")).hasMessageContaining("installer of K3s is missing");

    file("k3s-arm64", "progr");
    file("install.sh", "<html>");
    assertThatThrownBy(() -> check("aarch64"))
        .hasMessageContainingAll(
            "/k3s-arm64 does not match its checksum in sha256sum-arm64.txt",
            "installer of K3s is missing");
  }

  /** An agent with a newer one may misunderstand the servers. */
  @Test
  void givesAnAgentOnlyTheVersionOfTheServers() throws IOException {
    file("install.sh", "#!/bin/sh\n");
    file("k3s-arm64", "program");
    file("k3s-airgap-images-arm64.tar.zst", "images");
    ModelPi agent = ModelFleets.bare().pi(4);
    agent.answer("k3s-version file.*", 0, "k3s version v1.36.0+k3s1 (1234)\ngo version go1.26");
    K3sFiles files = new K3sFiles(OwnersFolder.at(folder.toString()));

    assertThatThrownBy(() -> copyToAgent(files, agent, "v1.35.1+k3s1"))
        .hasMessageContaining("the servers run K3s v1.35.1+k3s1, and ")
        .hasMessageContaining("k3s-arm64 is v1.36.0+k3s1");
    assertThatCode(() -> copyToAgent(files, agent, "v1.36.0+k3s1")).doesNotThrowAnyException();
  }

  private static void copyToAgent(K3sFiles files, ModelPi agent, String servers) {
    files.copyToAgent(
        agent.reached(),
        InstallLine.USUAL,
        K3sVersion.read(servers).orElseThrow(),
        new RecordedProgress());
  }

  @Test
  void upSaysThatTheFilesUpgradeNoInstalledK3s() throws IOException {
    file("install.sh", "#!/bin/sh\n");
    file("k3s-arm64", "program");
    file("k3s-airgap-images-arm64.tar.gz", "images");
    file(
        "sha256sum-arm64.txt",
        line("k3s-airgap-images-arm64.tar.gz", "images") + line("k3s-arm64", "program"));

    ModelFleets.servers(1)
        .type("up --k3s --yes --k3s-airgap " + Shell.quote(folder.toString()))
        .expect(0)
        .says("--k3s-airgap upgrades no K3s");
  }
}
