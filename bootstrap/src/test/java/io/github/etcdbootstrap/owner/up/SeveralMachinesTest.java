package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.seed.CaRotation;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.seed.NewerSeed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests two machines that run `up` for the same cluster, and merge their seeds. */
@Needs("git")
@Tag(TestClasses.SLOW)
class SeveralMachinesTest {
  private static final int HOSTS = 6;

  @TempDir private Path top;
  private final List<ModelPi> hosts = ModelFleets.bare().pis.subList(0, HOSTS);

  /** How many of the hosts the cluster lists as members. */
  private int members;

  private OwnersMachine first;
  private OwnersMachine second;

  @BeforeEach
  void createCluster() {
    first = new OwnersMachine(top.resolve("first"));
    second = new OwnersMachine(top.resolve("second"));
    // `card` runs before there is a seed.
    Member one = new Member(new MemberName("x-k3s-m-1"), new IpAddress("192.168.7.11"));
    new PreparedCards(first.own())
        .issue(new PreparedCards.Card(one, "0123", List.of()), "ssh-ed25519 key");
    first.prepareCard(one);
    members = 3;
    first.up(hosts.subList(0, 3));
    tellWhoIsListed();
  }

  private void tellWhoIsListed() {
    String list =
        IntStream.rangeClosed(1, members)
            .mapToObj(
                "1, started, x-k3s-m-%1$d, https://192.168.7.1%1$d:2380, , false\n"::formatted)
            .reduce("", String::concat);
    hosts.subList(0, members).forEach(ReachedHosts::reportHealthy);
    hosts.forEach(host -> host.answer("etcdctl member list", 0, list));
  }

  private List<ModelPi> all() {
    return hosts.subList(0, members);
  }

  private Map<String, Object> state() {
    Map<String, Object> state = new HashMap<>();
    for (OwnersMachine machine : List.of(first, second)) {
      machine.files().forEach(file -> state.put(file.toString(), content(file)));
    }
    hosts.forEach(host -> state.put("host " + state.size(), host.state()));
    return state;
  }

  private static Content content(Path file) {
    try {
      return Content.of(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void isSettled() {
    first.up(all());
    second.up(all());
    first.up(all());
    Map<String, Object> before = state();
    second.up(all());
    first.up(all());
    assertThat(state()).isEqualTo(before);
    assertThat(first.names())
        .containsAll(IntStream.rangeClosed(1, members).mapToObj("x-k3s-m-%d"::formatted).toList());
  }

  /** Only the first machine has the key of the authority. */
  @Test
  void createsAMissingSeedFromTheHosts() {
    second.up(hosts.subList(0, 1));
    assertThat(second.names()).hasSize(3);
    assertThat(SpareCards.areUnknown(second.own())).isTrue();
    assertThat(SpareCards.areUnknown(first.own())).isFalse();
    second.up(hosts.subList(1, 2));
    second.lose("x-k3s-m-2.*|client.*|birth.yml|revision.yml");
    second.up(all());
    assertThat(second.read("birth.yml")).isEqualTo(first.read("birth.yml"));
    assertThat(second.read(CardSettings.FILE)).isEqualTo(first.read(CardSettings.FILE));
    Map<String, Object> before = state();
    first.up(all());
    second.up(all());
    assertThat(state()).isEqualTo(before);
  }

  @Test
  void aNewRevisionKeepsUnknownKeys() throws IOException {
    Path revision = first.folder.resolve("revision.yml");
    Files.writeString(revision, "by: me\n", StandardOpenOption.APPEND);
    String before = Files.readString(revision);

    first.prepareCard(new Member(new MemberName("x-k3s-m-2"), new IpAddress("192.168.7.12")));
    first.up(all());

    assertThat(revision).content().isNotEqualTo(before).containsPattern("\nby: \"?me\"?\n$");
  }

  @Test
  void bothMachinesPrepareCards() {
    second.up(all());
    first.prepareCard(new Member(new MemberName("x-k3s-m-2"), new IpAddress("192.168.7.12")));
    second.prepareCard(new Member(new MemberName("x-k3s-m-3"), new IpAddress("192.168.7.13")));
    first.up(all());
    second.up(all());
    isSettled();
  }

  @Test
  void issuesLostCertificatesOnlyForANewCard() {
    second.up(hosts.subList(0, 2));
    hosts.get(2).newCard();
    assertThatThrownBy(() -> second.up(all()))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("ca-key.pem");
    second.bring(first);
    second.up(all());
    isSettled();
    assertThat(first.read("x-k3s-m-3.pem")).isEqualTo(second.read("x-k3s-m-3.pem"));
  }

  @Test
  void listsANewMemberOnlyOnceItHasCertificates() {
    second.up(all());
    assertThatThrownBy(() -> second.up(hosts.subList(0, 4)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("ca-key.pem");
    assertThat(second.names()).hasSize(3);
    second.bring(first);
    second.up(hosts.subList(0, 4));
    assertThat(second.names()).hasSize(4);
  }

  /** Its old card may be in other hands. The client's keys are on all cards. */
  @Test
  void aNewCardGetsOtherKeysThanTheOldOne() {
    Map<String, Content> old = OwnersMachine.seedOn(hosts.get(2));
    Map<String, Content> other = OwnersMachine.seedOn(hosts.get(1));
    hosts.get(2).newCard();

    first.up(all());

    Map<String, Content> given = OwnersMachine.seedOn(hosts.get(2));
    assertThat(given.keySet()).containsAll(old.keySet());
    assertThat(given.keySet().stream().filter(file -> !given.get(file).equals(old.get(file))))
        .contains("x-k3s-m-3-key.pem", "x-k3s-m-3-server-key.pem")
        .doesNotContain("client-key.pem", "ca.pem");
    assertThat(OwnersMachine.seedOn(hosts.get(1)))
        .containsEntry("x-k3s-m-2.pem", other.get("x-k3s-m-2.pem"));
    isSettled();
  }

  @Test
  void keepsHostsThatWereAddedOnBothMachines() {
    second.bring(first);
    second.up(all());
    first.up(List.of(hosts.get(0), hosts.get(3)));
    second.up(List.of(hosts.get(1), hosts.get(4)));
    members = 5;
    tellWhoIsListed();
    isSettled();
  }

  /** The other machine and a host that was off still have an older copy with its line. */
  @Test
  void doesNotAddARemovedMemberAgain() {
    first.up(List.of(hosts.get(0), hosts.get(1), hosts.get(2), hosts.get(3)));
    members = 4;
    tellWhoIsListed();
    second.up(all());
    members = 3;
    tellWhoIsListed();
    first.write("cluster.yml", first.read("cluster.yml").replaceFirst("(?m)^.*x-k3s-m-4.*\n", ""));
    first.up(hosts.subList(0, 2));
    second.up(all());
    assertThat(second.names()).hasSize(3);
    isSettled();
  }

  /** If two machines have written the same file, such a folder keeps both. */
  @Test
  void letsGitTakeTheSettingsAlone() throws Exception {
    assertThat(git("init", "-q")).isEmpty();
    assertThat(git("add", "--all")).isEmpty();
    assertThat(git("ls-files")).containsExactly("seed/.gitignore", "seed/cluster.yml");
  }

  private List<String> git(String... arguments) throws IOException {
    ProcessBuilder git = new ProcessBuilder("git", "-C", top.resolve("first").toString());
    git.command().addAll(List.of(arguments));
    try (BufferedReader lines = git.redirectErrorStream(true).start().inputReader()) {
      return lines.lines().toList();
    }
  }

  @Test
  void ignoresConflictCopiesOfASynchronizedFolder() {
    second.up(all());
    for (String file : List.of("cluster.yml", "birth.yml", "x-k3s-m-1.pem", "ca.pem")) {
      String old = first.read(file);
      first.write(file.replace(".", ".sync-conflict-20261222-100000-ABCDEFG."), old);
      first.write(file.replace(".", " (Anna's conflicted copy 2026-12-22)."), old);
    }
    isSettled();
    hosts.forEach(
        host -> assertThat(host.state().keySet()).noneMatch(name -> name.contains("conflict")));
  }

  @Test
  void addsAMemberToAnInventorySavedOnWindows() {
    first.write("cluster.yml", first.read("cluster.yml").replace("\n", "\r\n"));
    first.up(hosts.subList(0, 4));
    members = 4;
    tellWhoIsListed();
    isSettled();
    assertThat(second.names()).hasSize(4);
  }

  @Test
  void asksTheOwnerIfBothMachinesChangedTheSettings() {
    second.up(all());
    second.write("cluster.yml", second.read("cluster.yml") + "manage-hosts: true\n");
    second.up(all());
    first.write("cluster.yml", first.read("cluster.yml") + "domain: lan\n");
    assertThatThrownBy(() -> first.up(all()))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("manage-hosts: true");
    second.lose(".*");
    second.up(all());
    assertThat(second.read("cluster.yml")).contains("manage-hosts: true");
  }

  /** It is copied to and removed from all machines and hosts, and no message shows it. */
  @Test
  void sharesTheAlertAddressWithoutShowingIt() throws IOException {
    second.up(all());
    first.seed().saveAlert(Content.of("https://example.org/one\n"));
    first.up(all());
    second.up(all());
    assertThat(second.read("alert")).isEqualTo("https://example.org/one\n");
    assertThat(Files.getPosixFilePermissions(second.folder.resolve("alert")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    isSettled();

    second.write("alert", "https://example.org/two\n");
    second.up(all());
    first.write("alert", "https://example.org/three\n");
    assertThatThrownBy(() -> first.up(all()))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("they differ in alert")
        .hasMessageNotContaining("example.org");

    second.lose("alert");
    second.up(all());
    assertThat(OwnersMachine.seedOn(hosts.get(0))).doesNotContainKey("alert");
  }

  /** The other machine neither continues nor undoes the change, even with an old seed. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyOneMachineChangesTheAuthority(boolean always) {
    second.up(all());
    first.maker().makeNext();
    List<CaRotation.State> states = new ArrayList<>();
    for (var at = first.next(); at.isPresent(); at = first.next()) {
      states.add(at.get());
      first.up(all());
      if (always) {
        second.up(all());
        first.up(all());
      }
      assertThat(first.next()).isEqualTo(at);
      first.maker().next().advance();
    }
    assertThat(states).containsExactly(CaRotation.State.values());
    second.up(all());
    assertThat(second.read("ca.pem")).isEqualTo(first.read("ca.pem")).containsOnlyOnce("BEGIN");
    assertThat(second.read("client.pem")).isEqualTo(first.read("client.pem"));
    isSettled();
  }

  @Test
  void takesNothingFromAnotherCluster() {
    OwnersMachine other = new OwnersMachine(top.resolve("other"));
    List<ModelPi> others = hosts.subList(3, 5);
    other.up(others);
    String before = other.read("cluster.yml");
    first.write("cluster.yml", first.read("cluster.yml") + "manage-hosts: true\n");
    first.up(all());
    first.up(all());
    assertThat(other.seed().sync().newer(ReachedHosts.of(all()))).matches(NewerSeed::isEmpty);
    assertThat(other.read("cluster.yml")).isEqualTo(before);
    assertThatThrownBy(() -> second.up(List.of(hosts.get(0), hosts.get(3))))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("belong to different clusters");
  }
}
