package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.Failover;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A merge between two machines, with and without the record of its base, and with an older program.
 */
@Tag(TestClasses.SLOW)
class MergeBaseTest {
  private static final String ON_PI = "/etc/etcd-bootstrap/seed/";
  private final ModelFleet fleet = ModelFleets.etcd(3);

  private void write(String file, String text) {
    fleet.seed().replace(file, Content.of(text + "\n"), Folder.Access.OWNER_ALONE);
  }

  private String inSeed(String file) {
    return fleet.seed().read(file).map(Content::text).orElse("").strip();
  }

  /** Leaves the owner at the second machine, whose cluster.yml is older than that of the Pis. */
  private void changeOnFirstMachine() {
    write(Seed.REGISTRIES, "mirrors: {}");
    fleet.type("up").expect(0);
    fleet.copySeedToSecondMachine();
    write(ClusterSpec.FILE, inSeed(ClusterSpec.FILE) + "\nmanage-hosts: true");
    fleet.type("up").expect(0);
    fleet.onMachine(2);
  }

  @Test
  void eachSideKeepsItsChange() {
    changeOnFirstMachine();
    write(Seed.REGISTRIES, "configs: {}");

    fleet.type("up").says("kept this machine's changes");

    assertThat(inSeed(ClusterSpec.FILE)).contains("manage-hosts");
    assertThat(fleet.pi(1).read(ON_PI + Seed.REGISTRIES)).isEqualTo("configs: {}");
  }

  @Test
  void theRecordOfAnotherRevisionIsIgnoredAndTheConflictNamesAPiWithACopy() {
    changeOnFirstMachine();
    Content later = fleet.onMachine(1).seed().read(RecordedFiles.FILE).orElseThrow();
    fleet.onMachine(2).seed().replace(RecordedFiles.FILE, later, Folder.Access.OWNER_ALONE);
    write(Seed.REGISTRIES, "configs: {}");
    fleet.pi(1).newCard();

    fleet
        .type("up")
        .expect(ExitCode.WRONG_INPUT)
        .says("cluster.yml and registries.yaml", "`up root@192.168.7.12`");

    assertThat(inSeed(Seed.REGISTRIES)).isEqualTo("configs: {}");
  }

  @ParameterizedTest
  @CsvSource({"yes, false", "no, true", ", true"})
  void aMissingFileIsOnlyDeletedAfterAQuestion(String answer, boolean stays) {
    changeOnFirstMachine();
    fleet.seed().remove(Seed.REGISTRIES);

    fleet
        .type("up", Stream.ofNullable(answer).toArray(String[]::new))
        .expect(0)
        .says("registries.yaml is missing, but the Pis use it");

    assertThat(fleet.pi(1).has(ON_PI + Seed.REGISTRIES)).isEqualTo(stays);
    assertThat(fleet.seed().read(Seed.REGISTRIES).isPresent()).isEqualTo(stays);
  }

  @Test
  void aSeedWithoutItsInventoryStillHasItsKeys() {
    fleet.seed().remove(ClusterSpec.FILE);

    assertThat(new SeedSync(fleet.seed()).here().pairs()).containsKey(CertificateFiles.CLIENT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theRevisionOfAnOlderProgramKeepsTheFileThatItDidNotKnow(boolean wasOnThisMachine) {
    SeedRevision without = new SeedSync(fleet.seed()).here().revision();
    write(Failover.FILE, "toleration: 45");
    fleet.type("up").expect(0);
    String older =
        new SeedRevision(without.number() + 5, without.checksum(), without.certificates())
            .toContent()
            .text()
            .strip();
    fleet.pis.subList(0, 3).forEach(pi -> pi.write(ON_PI + SeedRevision.FILE, older));
    if (wasOnThisMachine) {
      write(SeedRevision.FILE, older);
      fleet.seed().remove(Failover.FILE);
    }

    fleet.type("up").expect(0).neverSays("damaged");

    assertThat(inSeed(Failover.FILE))
        .isEqualTo("toleration: 45")
        .isEqualTo(fleet.pi(1).read(ON_PI + Failover.FILE));
  }

  @Test
  void noNewFileEntersTheChecksumThatOlderProgramsVerify() {
    assertThat(String.join(" ", SeedRevision.TEXTS))
        .isEqualTo(
            "cluster.yml conf.yml.in ca.pem alert registries.yaml k3s-address k3s-memory.yml k3s-failover.yml card-settings.yml agents.yml volumes.yml volume-store stolen-ssh-keys");
  }
}
