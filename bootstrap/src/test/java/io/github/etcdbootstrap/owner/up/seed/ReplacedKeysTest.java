package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.pki.CertificateWithKey;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A second machine with an older seed never brings back a key that the first has replaced. */
@Tag(TestClasses.SLOW)
class ReplacedKeysTest {
  private static final String REVISION = "/etc/etcd-bootstrap/seed/revision.yml";
  private static final String WARNING = "another machine has replaced the keys of client.pem";

  private final ModelFleet fleet = ModelFleets.etcd(3);
  private final List<ModelPi> members = fleet.pis.subList(0, 3);
  private final List<String> first = keysOnPis();

  private List<String> keysOnPis() {
    return members.stream()
        .flatMap(
            pi ->
                Stream.of("client", pi.name(), pi + "-server")
                    .map(name -> pi.read("/etc/etcd/" + name + "-key.pem")))
        .toList();
  }

  private ModelRun renew(int machine, boolean newKeys) {
    new SeedSync(fleet.onMachine(machine).seed()).recordCertificates();
    fleet.maker(fleet).renew(newKeys);
    return fleet.type("up");
  }

  /** Leaves only the certificates in the revision, as an older program has written it. */
  private void forgetKeys() {
    SeedSync sync = new SeedSync(fleet.seed());
    SeedCopy here = sync.here();
    List<String> certificates =
        here.pairs().values().stream().map(CertificateWithKey::fingerprint).toList();
    SeedRevision older =
        new SeedRevision(here.revision().number(), here.revision().checksum(), certificates);
    sync.write(older);
    members.forEach(pi -> pi.write(REVISION, older.toContent().text().strip()));
  }

  private void assertBothMachinesAgreeOnNewKeys() {
    for (int machine : List.of(2, 1)) {
      fleet.onMachine(machine).type("up").expect(0);
      assertThat(keysOnPis()).doesNotContainAnyElementsOf(first);
    }
    assertThat(fleet.onMachine(2).type("up").expect(0).calls("unpack-files")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPlainRenewalLosesToNewKeysElsewhere(boolean isOfOlderProgram) {
    if (isOfOlderProgram) {
      forgetKeys();
    }
    fleet.copySeedToSecondMachine();
    renew(1, true).expect(0);
    List<String> replaced = keysOnPis();

    renew(2, false).expect(0).says(WARNING);

    assertThat(keysOnPis()).isEqualTo(replaced);
    assertBothMachinesAgreeOnNewKeys();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void newKeysWinOverAnyRenewalElsewhere(boolean hadNewKeys) {
    fleet.copySeedToSecondMachine();
    renew(1, hadNewKeys).expect(0);
    List<String> before = keysOnPis();

    renew(2, true).expect(0).neverSays(WARNING);

    assertThat(keysOnPis()).doesNotContainAnyElementsOf(before);
  }

  @Test
  void aPiThatWasOffKeepsItsNewKeys() {
    fleet.copySeedToSecondMachine();
    renew(1, true).expect(0);
    fleet.pi(3).cutPower();
    renew(2, false).expect(1);
    fleet.pi(3).switchOn();

    assertBothMachinesAgreeOnNewKeys();
  }

  @Test
  void aPlainRenewalLosesEvenWithALaterRevision() {
    fleet.copySeedToSecondMachine();
    fleet.onMachine(2);
    for (int renewals = 0; renewals < 2; renewals++) {
      fleet.maker(fleet).renew(false);
      new SeedSync(fleet.seed()).recordRevision();
    }
    renew(1, true).expect(0);

    assertBothMachinesAgreeOnNewKeys();
  }

  @Test
  void aDamagedKeyIsNotRepairedWithTheOldOne() {
    fleet.copySeedToSecondMachine();
    renew(1, true).expect(0);
    fleet.pi(3).write("/etc/etcd-bootstrap/seed/x-k3s-m-3-key.pem", "");

    assertBothMachinesAgreeOnNewKeys();
  }

  @Test
  void aReplacedKeyLeavesTheSeedWhileItsPiIsOff() {
    fleet.copySeedToSecondMachine();
    renew(1, true).expect(0);
    fleet.pi(3).cutPower();

    fleet.onMachine(2).type("up").expect(1);

    assertThat(fleet.seed().read("x-k3s-m-3-key.pem")).isEmpty();
  }

  /** The passwords of volumes are distrusted then. */
  @ParameterizedTest
  @ValueSource(strings = {"alert", "cluster.yml"})
  void anotherAuthorityIsNoticedAfterAChangeHere(String changed) {
    fleet.copySeedToSecondMachine();
    fleet.type("cluster lock-out --yes").expect(0);
    OwnersFolder seed = fleet.onMachine(2).seed();
    if (changed.equals(ClusterSpec.FILE)) {
      seed.remove(changed);
    } else {
      seed.replace(changed, Content.of("https://example.org/\n"), Folder.Access.ALL);
    }

    NewerSeed newer = new SeedSync(seed).newer(ReachedHosts.of(members));

    assertThat(newer.hasOtherAuthority()).isTrue();
    assertThat(newer.merged.files().values())
        .doesNotContain(
            seed.read("client-key.pem").orElseThrow(), seed.read("ca.pem").orElseThrow());
  }
}
