package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewK3sCertificatesTest {
  /** The clock of each fake host. */
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);

  private static final Instant NEXT_YEAR = NOW.plus(Duration.ofDays(365));

  @TempDir private Path folder;
  private final List<String> done = new ArrayList<>();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private final RecordedProgress view = new RecordedProgress();

  private void ends(int host, int days, String service) {
    FakeRemote remote = hosts.get(host - 1);
    remote.runK3sUntil(NOW.plus(Duration.ofDays(days)), service);
    remote.onK3s = () -> remote.runK3sUntil(NEXT_YEAR, service);
  }

  private RenewK3sCertificates renewal() {
    OwnersFolder seed = OwnersFolder.at(folder.toString());
    return new RenewK3sCertificates(new UpSeed(seed, null, "k3s", Optional.empty()), view, NOW);
  }

  private int renew() {
    return renewal().onMembers(FakeRemote.reached(hosts), List.of("x-old"));
  }

  @Test
  void restartsOneServerAfterTheOtherIfTheirCertificatesEndSoon() {
    ends(1, 61, "k3s");
    ends(2, 59, "k3s");
    ends(3, 30, "k3s");

    assertThat(renew()).isZero();
    assertThat(done).containsExactly("x-k3s-m-2 runs restart k3s", "x-k3s-m-3 runs restart k3s");
    assertThat(view.said).anyMatch(line -> line.startsWith("K3s also runs on x-old, which"));
    done.clear();
    view.said.clear();
    assertThat(renew()).isZero();
    assertThat(done).isEmpty();
    assertThat(view.said).isEmpty();
  }

  @Test
  void keepsTheOtherServersUpIfOneDoesNotComeBack() {
    ends(1, 20, "k3s");
    ends(2, 20, "k3s");
    hosts.get(0).exits.put("is_ready", 3);

    assertThat(renew()).isEqualTo(ExitCode.FAILED);
    assertThat(done).containsExactly("x-k3s-m-1 runs restart k3s");
    assertThat(view.said).contains("x-k3s-m-2: skipped, because another host failed");
  }

  /** With an ended certificate no server answers, so none may wait for another. */
  @Test
  void restartsAllServersWhoseCertificatesHaveEnded() {
    for (int host : new int[] {1, 2, 3}) {
      ends(host, -21, "k3s");
      hosts.get(host - 1).exits.put("is_ready", 3);
    }

    assertThat(renew()).isEqualTo(ExitCode.FAILED);
    assertThat(done).hasSize(3);
  }

  @Test
  void doesNothingWhileAClockIsNotSet() {
    ends(1, 20, "k3s");
    ends(2, -400, "k3s");
    hosts.get(1).look.replaceAll(l -> l.startsWith("clock ") ? "clock 1600000000" : l);

    assertThat(renew()).isEqualTo(ExitCode.FAILED);
    assertThat(done).containsExactly("x-k3s-m-1 runs restart k3s");
    assertThat(view.said).anyMatch(line -> line.contains("x-k3s-m-2: its clock is not set"));
  }

  @Test
  void saysSoIfARestartHasNotHelped() {
    ends(1, 20, "k3s");
    hosts.get(0).onK3s = () -> {};

    assertThat(renew()).isEqualTo(ExitCode.FAILED);
    assertThat(String.join("\n", view.said))
        .contains("K3s was restarted, but its certificates still expire on 2027-02-04");
  }

  /** Nothing warns of an agent's certificate, so it must not end before those of the servers. */
  @Test
  void restartsAgentsWhoseCertificatesEndBeforeThoseOfTheServers() {
    ends(1, 365, "k3s");
    ends(2, 364, "k3s-agent");
    ends(3, 200, "k3s-agent");

    int exit =
        renewal()
            .onAgents(
                FakeRemote.reached(hosts.subList(1, 3)),
                any -> true,
                FakeRemote.reached(hosts.subList(0, 1)));
    assertThat(exit).isZero();
    assertThat(done)
        .singleElement()
        .asString()
        .startsWith("x-k3s-m-3 runs ")
        .contains("renew k3s-agent /mnt/k3s");
  }
}
