package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A clone from Git has only cluster.yml and the template. */
class SeedFromGitTest {
  private final ModelFleet fleet = ModelFleets.complete();
  private final Content current = fleet.seed().read(ClusterSpec.FILE).orElseThrow();

  private void cloneWith(String inventory) {
    fleet.onMachine(2).seed().make(Folder.Access.ALL);
    fleet.seed().replace(ClusterSpec.FILE, Content.of(inventory), Folder.Access.ALL);
  }

  @Test
  void upFetchesTheRest() {
    cloneWith(current.text());

    fleet
        .type("up")
        .expect(0)
        .says("has only settings")
        .neverSays("none is applied", "another machine", "seed init");

    assertThat(fleet.seed().read(CertificateFiles.CA).orElseThrow().text())
        .isEqualTo(fleet.pi(1).member().trusted());
  }

  @Test
  void olderSettingsAreNamedAndKeptButNotApplied() {
    String older = current.text().replace("3.5.33", "3.5.2") + "  x-k3s-m-5: 192.168.7.15\n";
    cloneWith(older);
    fleet.seed().replace(Seed.TEMPLATE, Content.of("snapshot-count: 5\n"), Folder.Access.ALL);
    String[] differences = {
      "etcd.version is \"3.5.2\" here, and \"3.5.33\" on the Pis",
      "members.x-k3s-m-5",
      "conf.yml.in differs"
    };

    fleet.type("up --plan").says(differences);
    fleet.type("up").expect(0).says(differences);

    assertThat(fleet.pi(1).member().version()).isEqualTo("3.5.33");
    assertThat(fleet.pi(5).member().isHealthy()).isFalse();
    assertThat(fleet.seed().read(ClusterSpec.FILE)).contains(current);
    assertThat(fleet.seed().read(Seed.TEMPLATE)).isEmpty();
    assertThat(new ReplacedFiles(fleet.seed()).versionsOf(ClusterSpec.FILE))
        .containsExactly(Content.of(older));
  }

  @Test
  void theSettingsOfAnotherClusterTakeNothing() {
    cloneWith(current.text().replace("cluster: k3s", "cluster: garage"));

    fleet.type("up").expect(2).says("belongs to another cluster");

    assertThat(fleet.seed().names()).doesNotContain(CertificateFiles.CA, Birth.FILE);
  }

  @Test
  void noMessageAdvisesASecondAuthority() {
    cloneWith(current.text());
    ClusterSpec spec = ClusterFile.read(ClusterSpec.FILE, current);

    assertThatThrownBy(
            () -> SeedCertificates.of(fleet.seed().asSeed(), spec, spec.members().get(0).name()))
        .hasMessageContaining("etcd-bootstrap up")
        .hasMessageNotContaining("seed init");
    assertThatThrownBy(() -> fleet.maker(fleet).renew(false))
        .hasMessageContaining("etcd-bootstrap up")
        .hasMessageNotContaining("seed init");
  }

  /** With ca.pem, the settings from Git would count as later edits. */
  @Test
  void anInterruptedFetchLeavesNoAuthority() throws IOException {
    cloneWith(current.text());
    OwnersFolder seed = fleet.seed();
    NewerSeed newer = new SeedSync(seed).newer(List.of(fleet.pi(1).reached()));
    Files.createDirectory(Path.of(seed.nameOf("client.pem")));

    assertThatThrownBy(() -> new SeedIntake(seed, line -> {}).takeSeed(newer))
        .hasMessageContaining("client.pem");

    assertThat(seed.read(CertificateFiles.CA)).isEmpty();
  }
}
