package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The account of a store has a key of its own, which etcd does not accept. */
@Tag(TestClasses.SLOW)
class StoreCertificateTest {
  private static final String ON_HOST = "/etc/etcd-bootstrap/volume-store/server";
  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final String WARNING = "use a key that etcd accepts";

  private final ModelFleet fleet = ModelFleets.complete();
  private final List<ModelPi> stores = fleet.pis.subList(0, 3);

  private String inSeed() {
    return fleet.seed().read(CertificateFiles.STORE).map(file -> file.text().strip()).orElse("");
  }

  private void assertCopiesWork() {
    assertThat(unusableStores()).isEmpty();
  }

  private void assertStoresHaveTheirOwn() {
    assertThat(inSeed()).isNotEmpty();
    assertThat(stores).allMatch(store -> store.volumes().served().equals(inSeed()));
    assertCopiesWork();
  }

  /** Leaves the cluster as an earlier version has set it up. */
  private void withoutCertificate() {
    for (String name : CertificateFiles.OF_STORES) {
      fleet.seed().remove(name);
      stores.forEach(store -> store.delete("/etc/etcd-bootstrap/seed/" + name));
    }
    stores.forEach(store -> store.delete(ON_HOST + ".pem", ON_HOST + "-key.pem"));
  }

  private OwnersFolder authority() {
    return fleet.maker(fleet).authority();
  }

  @Test
  void itOnlyServes() throws Exception {
    X509Certificate certificate =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(Content.of(inSeed()).bytes()));

    assertThat(certificate.getExtendedKeyUsage()).containsExactly(SERVER_AUTH);
    assertStoresHaveTheirOwn();
    assertThat(fleet.pi(4).below("/etc").keySet()).noneMatch(path -> path.endsWith("-key.pem"));
  }

  @Test
  void storesOfAnEarlierVersionGetItWithoutARestartOfK3s() {
    withoutCertificate();

    fleet.type("up --plan").expect(ExitCode.CHANGES_PENDING).says("certificate for the stores");
    assertThat(inSeed()).isEmpty();
    ModelRun run = fleet.type("up").expect(0).neverSays(WARNING);

    assertThat(run.calls("k3s (re)?start")).isEmpty();
    assertStoresHaveTheirOwn();
    fleet.type("up --plan").expect(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-----BEGIN ENCRYPTED PRIVATE KEY-----", "damaged"})
  void withoutTheKeyOfTheCaTheyGoOnAsBefore(String key) {
    withoutCertificate();
    authority().replace("ca-key.pem", Content.of(key), Folder.Access.OWNER_ALONE);
    if (key.isEmpty()) {
      authority().remove("ca-key.pem");
    }

    fleet.type("up").expect(0).says(WARNING, "certs renew");

    assertThat(stores).allMatch(store -> store.volumes().served().isEmpty());
    assertCopiesWork();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRenewalGivesThemANewOne(boolean newKeys) {
    String before = inSeed();
    String key = fleet.pi(1).read(ON_HOST + "-key.pem");

    fleet.maker(fleet).renew(newKeys);
    fleet.type("up").expect(0);

    assertThat(fleet.pi(1).read(ON_HOST + "-key.pem").equals(key)).isNotEqualTo(newKeys);

    assertThat(inSeed()).isNotEqualTo(before);
    assertStoresHaveTheirOwn();
  }

  @Test
  void aLockoutGivesThemANewOne() {
    String before = inSeed();

    fleet.type("cluster lock-out --yes").expect(0);

    assertThat(inSeed()).isNotEqualTo(before);
    assertStoresHaveTheirOwn();
  }

  @Test
  void copiesGoOnInEachStateOfARotation() {
    fleet.maker(fleet).makeNext();
    // `up` can take the steps with the new key elsewhere.
    authority().related(authority().nameOf(Seed.NEXT)).remove("ca-key.pem");
    List<String> failed = new CopyOnWriteArrayList<>();
    fleet.pi(1).afterCall("program .*", () -> failed.addAll(unusableStores()));

    // It stops before K3s restarts.
    fleet.type("up").expect(ExitCode.CHANGES_PENDING);
    assertCopiesWork();
    fleet.type("up --yes").expect(0).neverSays(WARNING);

    assertThat(failed).isEmpty();
    assertStoresHaveTheirOwn();
  }

  @Test
  void aNewMemberIsCovered() {
    String before = inSeed();

    fleet.type("up --k3s --yes " + fleet.pi(5).login()).expect(0);

    assertThat(inSeed()).isNotEqualTo(before);
    assertThat(fleet.pi(5).volumes().served()).isEqualTo(inSeed());
    assertStoresHaveTheirOwn();
  }

  @Test
  void aSeedWithoutItGetsItFromThePis() {
    String before = inSeed();
    CertificateFiles.OF_STORES.forEach(fleet.seed()::remove);
    authority().remove("ca-key.pem");

    fleet.type("up").expect(0).neverSays(WARNING);

    assertThat(inSeed()).isEqualTo(before);
    assertStoresHaveTheirOwn();
  }

  @Test
  void oneThatDoesNotFitIsTakenOff() {
    withoutCertificate();
    stores.forEach(store -> store.write(ON_HOST + ".pem", "of an earlier CA"));
    authority().remove("ca-key.pem");

    fleet.type("up").expect(0).says(WARNING);

    assertThat(stores).noneMatch(store -> store.has(ON_HOST + ".pem"));
    assertCopiesWork();
  }

  private List<String> unusableStores() {
    return fleet.pis.subList(0, 4).stream()
        .flatMap(node -> node.volumes().unusableStores().stream())
        .toList();
  }
}
