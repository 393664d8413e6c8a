package io.github.etcdbootstrap.owner.up.k3s;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigTest {
  /** The file as earlier versions of this program have copied it from a server. */
  private static final String EARLIER =
      """
      apiVersion: v1
      clusters:
      - cluster:
          server: https://192.168.7.11:6443
        name: default
      contexts:
      - context:
          cluster: default
          namespace: photos
          user: default
        name: default
      current-context: default
      kind: Config
      users:
      - name: default
        user:
          client-key-data: old
      """;

  @TempDir private Path seed;
  private final ModelFleet fleet = ModelFleets.servers(3);

  @BeforeEach
  void aClusterWhoseServersAreStopped() throws IOException {
    members(fleet).forEach(pi -> pi.k3s().stop());
    Files.writeString(
        seed.resolve("cluster.yml"), "cluster: home\nmembers: {x-k3s-m-1: 192.168.7.11}\n");
  }

  private Kubeconfig kubeconfig() {
    return new Kubeconfig(OwnersFolder.at(seed.toString()));
  }

  private List<ReachedHost> reached() {
    return members(fleet).stream().map(ModelPi::reached).toList();
  }

  private void start(int server) {
    fleet.pi(server).k3s().start();
    fleet.rest();
    fleet
        .pi(server)
        .write(
            ModelK3s.SETTINGS + "/k3s.yaml",
            ModelK3s.kubeconfig("key").replace("users:", "preferences: {}\nusers:"));
  }

  private String text() throws IOException {
    return Files.readString(seed.resolve("kubeconfig"));
  }

  @Test
  void namesAServerThatAnswers() throws IOException {
    assertThat(kubeconfig().update(reached())).isEmpty();

    start(2);
    start(3);
    assertThat(kubeconfig().update(reached())).map(ReachedHost::name).contains("x-k3s-m-2");
    assertThat(text()).contains("https://192.168.7.12:6443\n");
    assertThat(Files.getPosixFilePermissions(seed.resolve("kubeconfig")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void changesTheServerOnlyWhenItIsDown() throws IOException {
    start(2);
    kubeconfig().update(reached());

    start(1);
    assertThat(kubeconfig().update(reached())).map(ReachedHost::name).contains("x-k3s-m-2");

    fleet.pi(2).k3s().stop();
    assertThat(kubeconfig().update(reached())).map(ReachedHost::name).contains("x-k3s-m-1");
    assertThat(text()).contains("https://192.168.7.11:6443\n").doesNotContain("192.168.7.12");
  }

  /** Otherwise kubectl would lose this cluster when it merges the file with another one. */
  @Test
  void aNewFileHasTheNameOfTheCluster() throws IOException {
    start(1);
    kubeconfig().update(reached());

    assertThat(text())
        .isEqualTo(
            """
            apiVersion: v1
            clusters:
            - cluster:
                certificate-authority-data: Q0E=
                server: https://192.168.7.11:6443
              name: home
            contexts:
            - context:
                cluster: home
                user: home
              name: home
            current-context: home
            kind: Config
            preferences: {}
            users:
            - name: home
              user:
                client-key-data: key
            """);
  }

  @Test
  void anExistingFileKeepsItsContextAndWhatItsOwnerHasAdded() throws IOException {
    Files.writeString(seed.resolve("kubeconfig"), EARLIER);
    start(1);
    kubeconfig().update(reached());

    String updated = text();
    assertThat(updated)
        .contains(
            """
            - context:
                cluster: home
                namespace: photos
                user: home
              name: default
            - context:
                cluster: home
                user: home
              name: home
            current-context: default
            """)
        .contains("client-key-data: key\n")
        .doesNotContain("old");
    kubeconfig().update(reached());
    assertThat(text()).isEqualTo(updated);

    String work = "- {name: default, cluster: {server: https://work.example:6443}}\n";
    Files.writeString(
        seed.resolve("kubeconfig"), updated.replace("clusters:\n", "clusters:\n" + work));
    kubeconfig().update(reached());
    assertThat(text()).contains("https://work.example:6443", "https://192.168.7.11:6443");
  }

  @Test
  void keepsAFileThatCannotBeReadBesideTheNewOne() throws IOException {
    Files.writeString(seed.resolve("kubeconfig"), "{");
    start(1);
    assertThat(kubeconfig().update(reached())).isPresent();
    assertThat(text()).contains("current-context: home\n");
    assertThat(seed.resolve("kubeconfig.old")).hasContent("{");
  }

  /** The result of the run still has to be printed. */
  @Test
  void skipsAServerThatDoesNotAnswer() {
    ReachedHost first = fleet.pi(1).reached();
    RemoteHost silent =
        mock(
            RemoteHost.class,
            asked -> {
              throw new HostFailure("did not answer within 60 s", "look");
            });
    ReachedHost host = new ReachedHost(first.destination(), silent, first.report());
    assertThat(kubeconfig().update(List.of(host))).isEmpty();
  }
}
