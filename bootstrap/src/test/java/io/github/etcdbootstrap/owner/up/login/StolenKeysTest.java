package io.github.etcdbootstrap.owner.up.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the keys of stolen machines off three hosts. */
class StolenKeysTest {
  @TempDir private Path top;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private StolenKeys keys;
  private String own;
  private String phone;

  /** This machine has a key in the place that ssh tries first, and none in the second one. */
  @BeforeEach
  void hostsWithTwoKeys() throws IOException {
    keys = new StolenKeys(OwnersFolder.at(top.resolve("seed").toString()), view, true);
    Files.createDirectory(top.resolve("seed"));
    own = make("id_rsa", "jan@laptop");
    phone = make("phone", "jan@phone");
    for (FakeRemote host : hosts) {
      host.logins.addAll(List.of(own, phone));
      host.identities = List.of(top.resolve("id_rsa"), top.resolve("id_ed25519"));
    }
  }

  private String make(String file, String comment) throws IOException {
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
            top.resolve(file).toString())
        .orFail("install openssh-client");
    return Files.readString(top.resolve(file + ".pub")).strip();
  }

  private boolean ask(String... answers) {
    view.answers.addAll(List.of(answers));
    return keys.ask(FakeRemote.reached(hosts));
  }

  @Test
  void removesTheKeysThatTheOwnerNames() {
    assertThat(ask("yes", "3", "2")).isTrue();

    assertThat(view.said)
        .contains(
            """
            These ssh keys can log in to your Pis:
              1  jan@laptop, on all Pis; you are using it now
              2  jan@phone, on all Pis
            Which of them were stolen? Type their numbers, or press Enter for none:\
            """);
    assertThat(hosts).allMatch(host -> host.logins.equals(List.of(own)));
  }

  @Test
  void namesPreparedCardsThatLetInAStolenKey() {
    PreparedCards cards = new PreparedCards(OwnersFolder.at(top.resolve("seed").toString()));
    issue(cards, 5, own);
    issue(cards, 6, phone);
    ask("2");
    assertThat(view.said)
        .filteredOn(said -> said.contains("was prepared for"))
        .singleElement()
        .asString()
        .contains("x-k3s-m-6 may accept a stolen ssh key", "card x-k3s-m-6");
  }

  private static void issue(PreparedCards cards, int host, String login) {
    Member member =
        new Member(new MemberName("x-k3s-m-" + host), new IpAddress("192.168.7.1" + host));
    String fingerprint = LoginKey.read(login).orElseThrow().fingerprint();
    cards.issue(new PreparedCards.Card(member, "0123", List.of(fingerprint)), "ssh-ed25519 A");
  }

  @Test
  void removesNothingIfNoneWasStolen() {
    assertThat(ask("")).isTrue();
    assertThat(done).isEmpty();
    assertThat(keys.all()).isEmpty();
  }

  /** The host was off, or its card was prepared before the theft. */
  @Test
  void removesThemLaterFromOtherHosts() {
    FakeRemote off = new FakeRemote(4);
    off.logins.addAll(List.of(phone, own));
    off.identities = hosts.get(0).identities;
    ask("2");

    assertThat(keys.removeFrom(List.of(off.reached()))).isTrue();

    assertThat(off.logins).containsExactly(own);
  }

  @Test
  void letsInANewKeyFirstIfTheOwnersWasStolenToo() throws IOException {
    assertThat(ask("1 2", "")).isTrue();

    String made = Files.readString(top.resolve("id_ed25519.pub")).strip();
    assertThat(hosts).allMatch(host -> host.logins.equals(List.of(made)));
    assertThat(done)
        .containsSubsequence("x-k3s-m-3 lets in an ssh key", "x-k3s-m-1 removes ssh keys");

    FakeRemote off = new FakeRemote(4);
    off.logins.add(own);
    off.identities = hosts.get(0).identities;
    List<FakeRemote> all = new ArrayList<>(hosts);
    all.add(off);
    assertThat(keys.removeFrom(FakeRemote.reached(all))).isTrue();
    assertThat(off.logins).containsExactly(made);
  }

  /** ssh does not find the key that the owner has named. */
  @Test
  void removesNoKeyWhileAHostWouldBeClosed() throws IOException {
    String other = make("other", "jan@other");
    assertThat(ask("1", top.resolve("other.pub").toString())).isFalse();

    assertThat(view.said).last().asString().contains("jan@other", "IdentityFile");
    assertThat(hosts).allMatch(host -> host.logins.equals(List.of(own, phone, other)));
    assertThat(keys.all()).isEmpty();
  }

  @Test
  void asksForNoKeyWithoutATerminal() {
    ask("2");
    hosts.forEach(host -> host.logins.add(0, phone));
    hosts.forEach(host -> host.identities = List.of(top.resolve("phone")));
    StolenKeys later = new StolenKeys(OwnersFolder.at(top.resolve("seed").toString()), view, false);

    assertThat(later.removeFrom(FakeRemote.reached(hosts))).isFalse();

    assertThat(view.said).last().asString().contains(Phrases.RUN_UP_ON_TERMINAL);
    assertThat(hosts).allMatch(host -> host.logins.contains(phone));
    assertThat(later.all()).extracting(LoginKey::toString).containsExactly("jan@phone");
  }
}
