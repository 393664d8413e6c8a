package io.github.etcdbootstrap.owner.up.login;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.inSeed;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.saveInSeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.owner.up.model.ModelSystem;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Takes the ssh keys of stolen machines off the Pis. */
@Needs("ssh-keygen")
class StolenKeysTest {
  private static final String LOCK_OUT = "cluster lock-out";

  private final ModelFleet fleet = ModelFleets.etcd(3);
  private final String own = make("id_rsa", "jan@laptop");
  private final String phone = make("phone", "jan@phone");

  /** This machine has a key in the place that ssh tries first, and none in the second one. */
  @BeforeEach
  void hostsWithTwoKeys() {
    fleet.pis.forEach(pi -> pi.write(ModelSystem.LOGINS, own + "\n" + phone));
    fleet.identities = List.of(fleet.home + "/id_rsa", fleet.home + "/id_ed25519");
  }

  private String make(String file, String comment) {
    new Commands(Commands.PATH)
        .run(
            Duration.ofSeconds(30),
            "ssh-keygen",
            "-qt",
            "ed25519",
            "-N",
            "",
            "-C",
            comment,
            "-f",
            fleet.home + "/" + file)
        .orFail("install openssh-client");
    return publicKey(file);
  }

  private String publicKey(String file) {
    return Unchecked.of(() -> Files.readString(fleet.home.resolve(file + ".pub"))).strip();
  }

  private void assertAllLetIn(String... keys) {
    assertThat(members(fleet))
        .map(pi -> pi.read(ModelSystem.LOGINS))
        .containsOnly(String.join("\n", keys));
  }

  private void prepareCard(ModelPi pi, String login) {
    Member member = new Member(new MemberName(pi.name()), new IpAddress(pi.address));
    String fingerprint = LoginKey.read(login).orElseThrow().fingerprint();
    new PreparedCards(fleet.seed())
        .issue(new PreparedCards.Card(member, "0123", List.of(fingerprint)), "ssh-ed25519 A");
    pi.cutPower();
  }

  @Test
  void removesTheKeysThatTheOwnerNamesAndNamesPreparedCardsWithThem() {
    prepareCard(fleet.pi(5), own);
    prepareCard(fleet.pi(6), phone);

    fleet
        .type(LOCK_OUT, "yes", "all", "3", "2")
        .expect(0)
        .says(
            "1  jan@laptop, on all Pis; you are using it now\n  2  jan@phone, on all Pis\n",
            "x-k3s-m-6 may accept a stolen ssh key",
            "card x-k3s-m-6")
        .neverSays("x-k3s-m-5 may accept");

    assertAllLetIn(own);
  }

  @Test
  void removesNothingIfNoneWasStolen() {
    fleet.type(LOCK_OUT, "yes", "").expect(0);

    assertAllLetIn(own, phone);
    assertThat(inSeed(fleet, Seed.STOLEN_SSH_KEYS)).isEmpty();
  }

  @Test
  void letsInANewKeyFirstIfTheOwnersWasStolenTooAndAlsoOnALaterHost() {
    ModelRun run = fleet.type(LOCK_OUT, "yes", "1 2", "").expect(0);

    assertThat(run.calls("keys (add|remove)"))
        .map(call -> call.split(" ")[2])
        .startsWith("add")
        .isSorted();
    assertAllLetIn(publicKey("id_ed25519"));

    fleet.type("up --yes " + fleet.pi(4).login()).expect(0);
    assertThat(fleet.pi(4).read(ModelSystem.LOGINS)).isEqualTo(publicKey("id_ed25519"));
  }

  /** ssh does not find the key that the owner has named. */
  @Test
  void removesNoKeyWhileAHostWouldBeClosed() {
    String other = make("other", "jan@other");

    fleet
        .type(LOCK_OUT, "yes", "1", fleet.home + "/other.pub")
        .expect(ExitCode.REFUSED)
        .says("jan@other", "IdentityFile");

    assertAllLetIn(own, phone, other);
    assertThat(inSeed(fleet, Seed.STOLEN_SSH_KEYS)).isEmpty();
  }

  @Test
  void asksForNoKeyWithoutATerminal() {
    saveInSeed(fleet, Seed.STOLEN_SSH_KEYS, own);

    fleet.type("up").expect(ExitCode.CHANGES_PENDING).says(Phrases.RUN_UP_ON_TERMINAL);

    assertAllLetIn(own, phone);
    assertThat(inSeed(fleet, Seed.STOLEN_SSH_KEYS)).isEqualTo(own);
  }
}
