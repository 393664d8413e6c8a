package io.github.etcdbootstrap.owner.up.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.report.PublicText;
import io.github.etcdbootstrap.owner.up.ssh.CallLog;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The log of a run shows why it has failed, and has no secret. */
class CallLogTest {
  private final List<String> entries = new CopyOnWriteArrayList<>();

  private void logCallsOf(ModelFleet fleet) {
    fleet.log = new CallLog(fleet, text -> PublicText.of(fleet.seed()).of(text), entries::add);
  }

  private String log() {
    return String.join("\n", entries);
  }

  static List<FleetJob> jobs() {
    return FleetJobs.all();
  }

  @ParameterizedTest
  @MethodSource("jobs")
  @Tag(TestClasses.EXTENDED)
  void noJobLogsASecretOfTheSeed(FleetJob job) {
    try (FleetOwner owner = new FleetOwner(job)) {
      List<String> secrets = new ArrayList<>(new SeedSecrets(owner.fleet).lines());
      logCallsOf(owner.fleet);
      secrets.forEach(secret -> failWith(secret, owner.fleet));

      owner.typeJob();

      List<String> added = new ArrayList<>(new SeedSecrets(owner.fleet).lines());
      added.removeAll(secrets);
      added.forEach(secret -> failWith(secret, owner.fleet));
      secrets.addAll(added);
      assertThat(log()).contains(": look, exit 0", "cannot use …");
      assertThat(secrets).isNotEmpty().noneMatch(log()::contains);
    }
  }

  /** A good run prints no secret, so it would pass without any redaction. */
  private static void failWith(String secret, ModelFleet fleet) {
    Supplier<RemoteHost> login =
        () -> {
          throw new HostFailure("cannot use " + secret, "try again");
        };
    assertThatThrownBy(() -> fleet.log.login(Destination.of("pi"), login))
        .isInstanceOf(HostFailure.class);
  }

  @Test
  void anErrorThatQuotesSecretsLosesThem() {
    ModelFleet fleet = ModelFleets.complete();
    String registries = "configs:\n  nas:\n    auth: {username: me, password: swordfish}\n";
    fleet.seed().replace(Seed.REGISTRIES, Content.of(registries), Folder.Access.OWNER_ALONE);
    List<String> secrets = new ArrayList<>(List.of("swordfish"));
    secrets.add(fleet.seed().read(Seed.K3S_TOKEN).orElseThrow().text().strip());
    secrets.add(fleet.pi(1).read("/etc/etcd-bootstrap/volumes/password"));
    secrets.add(fleet.pi(1).read("/etc/etcd/client-key.pem").lines().toList().get(1));
    fleet.pi(1).answer("program .*", 1, "cannot use " + String.join(" or ", secrets));
    logCallsOf(fleet);

    fleet.type("up");

    assertThat(log()).contains("cannot use … or …").doesNotContain(secrets);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "java|ERROR: unable to select packages|ApplyOnHosts] x-k3s-m-2: java, exit 1",
        "k3s install.*|curl: (6) Could not resolve host|InstallK3s] x-k3s-m-2: k3s install, exit 1",
        "program apply.*|etcd: No space left on device|x-k3s-m-2: program apply, exit 1"
      })
  void showsTheCauseOfAFailedInstallation(String call, String error, String entry) {
    ModelFleet fleet = ModelFleets.listed(3);
    fleet.pi(2).answer(call, 1, error);
    logCallsOf(fleet);

    assertThat(fleet.type("up --k3s --yes").exit()).isNotZero();

    assertThat(entries).anyMatch(one -> one.contains(entry) && one.endsWith("\n    " + error));
  }

  @Test
  void namesAPiThatDoesNotAnswer() {
    ModelFleet fleet = ModelFleets.etcd(3);
    fleet.pi(2).cutPower();
    logCallsOf(fleet);

    fleet.type("up");

    assertThat(log()).containsPattern("LookAtHosts] x-k3s-m-2: login, failed, \\d+ ms\n    .+");
  }
}
