package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a second machine takes from the Pis, what it says, and what it keeps. */
@Tag(TestClasses.EXTENDED)
class SeedIntakeTest {
  private static final String ON_PI = "/etc/etcd-bootstrap/seed/";
  private static final String FETCH = "up root@192.168.7.11";

  private final ModelFleet fleet = ModelFleets.complete();
  private final List<ModelPi> members = fleet.pis.subList(0, 3);

  private String inSeed(String file) {
    return fleet.seed().read(file).map(Content::text).orElse("").strip();
  }

  private void write(String file, String text) {
    fleet.seed().replace(file, Content.of(text + "\n"), Folder.Access.OWNER_ALONE);
  }

  private ModelRun up(int machine) {
    return fleet.onMachine(machine).type("up");
  }

  /** Leaves the second machine with an older alert and inventory than the Pis have. */
  private void changeOnFirstMachine() {
    write(Seed.ALERT, "https://example.org/old");
    up(1).expect(0);
    fleet.copySeedToSecondMachine();
    write(Seed.ALERT, "https://example.org/new");
    write(ClusterSpec.FILE, inSeed(ClusterSpec.FILE) + "\nsnapshots: {every: 6h}");
    up(1).expect(0);
  }

  private void prepareCard(int pi, int prefix) {
    Member host =
        new Member(new MemberName(fleet.pi(pi).name()), new IpAddress(fleet.pi(pi).address));
    new CardSettings(fleet.seed())
        .add(new CardSettings.Card(host, "eth0", prefix, Optional.empty(), List.of(), List.of()));
  }

  private List<Integer> prefixesOfCardsOnPi() {
    return CardSettings.read("", Content.of(fleet.pi(1).read(ON_PI + CardSettings.FILE))).stream()
        .map(CardSettings.Card::prefix)
        .toList();
  }

  @Test
  void namesWhatItChangesAndKeepsItForTheOwnerAlone() throws IOException {
    changeOnFirstMachine();

    up(2)
        .expect(0)
        .says("seed: changed alert and cluster.yml (snapshots.every);")
        .neverSays("example.org");

    Path kept = Path.of(fleet.seed().place(), "replaced", "alert.1");
    assertThat(kept).hasContent("https://example.org/old");
    assertThat(Files.getPosixFilePermissions(kept))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(Files.getPosixFilePermissions(kept.getParent()))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    assertThat(fleet.pis)
        .flatMap(pi -> pi.below("/etc").values())
        .noneMatch(file -> file.text().contains("example.org/old"));
  }

  /** Takes the newer seed up to a file that cannot be written, since a folder is in its place. */
  private void takeUpTo(String name) throws IOException {
    OwnersFolder seed = fleet.seed();
    NewerSeed newer = new SeedSync(seed).newer(members.stream().map(ModelPi::reached).toList());
    Path file = Path.of(seed.nameOf(name));
    Path aside = Files.move(file, fleet.home.resolve(name));
    Files.createDirectory(file);
    assertThatThrownBy(() -> new SeedIntake(seed, line -> {}).takeSeed(newer))
        .hasMessageContaining(name);
    Files.move(aside, file, StandardCopyOption.REPLACE_EXISTING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alert", "cluster.yml", "revision.yml"})
  void anInterruptedIntakeGoesOn(String file) throws IOException {
    changeOnFirstMachine();
    fleet.type("up --agent root@192.168.7.17").expect(0);
    fleet.onMachine(2);
    takeUpTo(file);

    up(2).expect(0);

    assertThat(inSeed(Seed.AGENTS)).contains("x-k3s-m-7");
    assertThat(inSeed(Seed.ALERT)).endsWith("new");
    assertThat(fleet.pi(1).read(ON_PI + ClusterSpec.FILE)).contains("every: 6h");
  }

  @Test
  void anEditAfterAnInterruptedIntakeIsStillAConflict() throws IOException {
    changeOnFirstMachine();
    fleet.onMachine(2);
    takeUpTo(ClusterSpec.FILE);
    write(Seed.ALERT, "https://example.org/mine");

    up(2).expect(2).says("another machine has changed the seed", "move alert out of");
    assertThat(inSeed(Seed.ALERT)).endsWith("mine");

    fleet.seed().remove(Seed.ALERT);
    up(2).expect(0);
    assertThat(inSeed(Seed.ALERT)).endsWith("new");
  }

  @Test
  void eachFileComesFromTheMachineThatHasChangedIt() {
    write(Seed.REGISTRIES, "mirrors: {}");
    prepareCard(3, 24);
    changeOnFirstMachine();
    fleet.seed().remove(Seed.REGISTRIES);
    up(1).expect(0);
    fleet.onMachine(2);
    prepareCard(3, 22);
    write(Seed.VOLUME_STORE, "/mnt/nas");

    up(2)
        .expect(0)
        .says("changed alert, cluster.yml (snapshots.every) and registries.yaml (removed)")
        .says("kept this machine's changes in card-settings.yml and volume-store");

    assertThat(prefixesOfCardsOnPi()).containsExactly(22);
    assertThat(fleet.pi(1).read(ON_PI + Seed.VOLUME_STORE)).isEqualTo("/mnt/nas");
    assertThat(fleet.pi(1).read(ON_PI + Seed.ALERT)).endsWith("new");
    assertThat(fleet.pi(1).has(ON_PI + Seed.REGISTRIES)).isFalse();
  }

  @Test
  void theAdviceAfterAConflictKeepsWhatOnlyThisMachineHas() {
    changeOnFirstMachine();
    fleet.onMachine(2).maker(fleet).renew(true);
    String key = inSeed("client-key.pem");
    write(ClusterSpec.FILE, inSeed(ClusterSpec.FILE) + "\nmanage-hosts: true");
    write(Seed.VOLUME_STORE, "/mnt/nas");
    up(2).expect(2).says("move only cluster.yml out of ~/second/seed", FETCH);

    fleet.seed().remove(ClusterSpec.FILE);
    fleet.pi(3).newCard();
    fleet.type(FETCH).says("volume-store (removed)");
    up(2).expect(0);

    assertThat(inSeed("replaced/volume-store.1")).isEqualTo("/mnt/nas");
    assertThat(fleet.pi(1).read("/etc/etcd/client-key.pem")).isEqualTo(key);
    assertThat(fleet.pi(3).read(ModelFleets.PHOTOS + "/data")).isEqualTo("tree");
  }

  @Test
  void aLockoutDeletesReplacedKeysAndNamesReplacedSecrets() {
    write(Seed.ALERT, "https://example.org/old");
    up(1).expect(0);
    fleet.copySeedToSecondMachine();
    fleet.seed().remove(Seed.ALERT);
    fleet.maker(fleet).renew(true);
    up(1).expect(0);
    up(2).expect(0);
    Path replaced = Path.of(fleet.seed().place(), "replaced");
    assertThat(replaced.resolve("client-key.pem.1")).exists();

    fleet.type("cluster lock-out --yes").expect(0).says("choose a new address for messages");

    assertThat(replaced.toFile().list()).containsExactly("alert.1");
  }

  @Test
  void replacedFilesOutliveTheClusterLikeTheRestOfTheSeed() {
    changeOnFirstMachine();

    fleet.onMachine(2).type("cluster destroy", "k3s").expect(0);

    assertThat(inSeed("replaced/alert.1")).isEqualTo("https://example.org/old");
  }

  @Test
  void aLaterCopyThatDoesNotMatchItsRevisionReplacesNothing() {
    changeOnFirstMachine();
    fleet.pi(1).write(ON_PI + Seed.ALERT, "/bin/false");

    up(2).expect(0).says("warning: x-k3s-m-1: its copy of the seed is damaged");

    assertThat(inSeed(Seed.ALERT))
        .isEqualTo("https://example.org/new")
        .isEqualTo(fleet.pi(1).read(ON_PI + Seed.ALERT));
  }

  @Test
  void anOlderSeedIsNotSentOverANewerOneThatIsDamagedEverywhere() {
    changeOnFirstMachine();
    members.forEach(pi -> pi.write(ON_PI + Seed.ALERT, "/bin/false"));

    ModelRun run =
        up(2).expect(2).says("has a newer seed than ~/second/seed, but its copy is damaged");

    assertThat(inSeed(Seed.ALERT)).isEqualTo("https://example.org/old");
    assertThat(run.calls("unpack-files")).isEmpty();
    up(1).expect(0);
    up(2).expect(0);
  }

  @Test
  void aWrongDigitDoesNotMakeAnOldCopyTheLatest() {
    fleet.pi(3).cutPower();
    write(Seed.ALERT, "https://example.org/new");
    up(1).expect(1);
    String revision = ON_PI + Seed.REVISION;
    fleet
        .pi(3)
        .write(revision, fleet.pi(3).read(revision).replaceFirst("number: \\d", "number: 9"));
    fleet.pi(3).switchOn();

    up(1).expect(0);

    assertThat(inSeed(Seed.ALERT)).isEqualTo("https://example.org/new");
  }

  @Test
  void withoutASeedTheBestCopyIsTakenWithAWarning() {
    members.forEach(pi -> pi.write(ON_PI + Seed.AGENTS, "x-k3s-m-4: root@`reboot`"));

    fleet
        .onMachine(2)
        .type(FETCH)
        .expect(0)
        .says("is damaged, but there is no better one: agents.yml cannot be read");

    assertThat(inSeed(ClusterSpec.FILE)).contains("x-k3s-m-3");
    assertThat(inSeed(Seed.AGENTS)).isEmpty();
  }

  @Test
  void withoutAReadableInventoryAnotherMemberHasToBeNamed() {
    fleet.pi(1).write(ON_PI + ClusterSpec.FILE, "");

    fleet
        .onMachine(2)
        .type(FETCH)
        .expect(2)
        .says("cluster.yml cannot be read", "name another member");
    fleet.type("up root@192.168.7.12").expect(0);
  }

  @Test
  void aCopyWithoutARevisionIsNotDamaged() {
    members.forEach(pi -> pi.delete(ON_PI + Seed.REVISION));

    fleet.onMachine(2).type(FETCH).expect(0).neverSays("damaged");
  }

  @Test
  void withoutEtcdTheMajorityChoosesTheToken() {
    String token = inSeed(Seed.K3S_TOKEN);
    fleet.pi(1).write(ON_PI + Seed.K3S_TOKEN, "other");
    members.forEach(pi -> pi.member().stop());

    fleet.onMachine(2).type(FETCH).says("warning: x-k3s-m-1: its copy of k3s-token is wrong");

    assertThat(inSeed(Seed.K3S_TOKEN)).isEqualTo(token);
  }

  /** The owner may have put it there for a snapshot. */
  @Test
  void aTokenThatK3sDoesNotUseStaysAtHandForARestore() {
    write(Seed.K3S_TOKEN, "earlier");

    up(1).expect(0).says("seed: changed k3s-token");

    String keys = Token.ENCRYPTED + Token.of("earlier").orElseThrow().sum();
    assertThat(new SeedSnapshots(fleet.seed()).token(List.of(keys))).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"x-k3s-m-3", "x-k3s-m-4"})
  void aRemovedHostStaysOutAlsoIfBothSeedsWereChanged(String host) {
    fleet.copySeedToSecondMachine();
    fleet.type("host remove --yes " + host).expect(0);
    fleet.onMachine(2);
    prepareCard(2, 22);

    up(2).expect(0).says(host + " was removed on another machine");

    assertThat(inSeed(ClusterSpec.FILE) + inSeed(Seed.AGENTS)).doesNotContain(host);
    assertThat(prefixesOfCardsOnPi()).containsExactly(22);
    assertThat(fleet.at(host).orElseThrow().k3s().isInstalled()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theNewerCardOfAHostWinsOnEitherMachine(int withCard) {
    prepareCard(2, 24);
    up(1).expect(0);
    fleet.copySeedToSecondMachine();
    fleet.onMachine(withCard);
    prepareCard(2, 22);
    fleet.onMachine(3 - withCard);
    write(Seed.STOLEN_SSH_KEYS, "# none");

    up(1).expect(0);
    up(2).expect(0).neverSays("other settings for the card");

    assertThat(prefixesOfCardsOnPi()).containsExactly(22);
  }

  @Test
  void twoCardsForOneHostAreNamedAndAllOthersKept() {
    fleet.copySeedToSecondMachine();
    prepareCard(1, 21);
    prepareCard(2, 24);
    up(1).expect(0);
    fleet.onMachine(2);
    prepareCard(3, 23);
    prepareCard(2, 22);

    up(2).expect(0).says("other settings for the card of x-k3s-m-2; those of this machine");

    assertThat(prefixesOfCardsOnPi()).containsExactly(21, 23, 22);
  }

  @Test
  void aRemovedMemberStaysOutWhileEtcdCannotBeAsked() {
    fleet.copySeedToSecondMachine();
    fleet.type("host remove --yes x-k3s-m-3").expect(0);
    fleet.pi(2).cutPower();

    up(2).expect(1);

    assertThat(inSeed(ClusterSpec.FILE)).doesNotContain("x-k3s-m-3");
  }

  /** Returns the fleet to the revision of an older program, with certificates as from cfssl. */
  private void useOlderProgramAndCfssl() {
    Clock ahead = mock(Clock.class);
    when(ahead.earliest()).thenReturn(Instant.EPOCH);
    when(ahead.now()).thenReturn(fleet.now().plus(Duration.ofHours(23)));
    fleet.maker(ahead).renew(false);
    up(1).expect(0);
    write(Seed.REVISION, inSeed(Seed.REVISION).replaceFirst("(?s)\ncertificates:.*", ""));
    members.forEach(pi -> pi.write(ON_PI + Seed.REVISION, inSeed(Seed.REVISION)));
  }

  @Test
  void newKeysWinInTheSeedOfAnOlderProgramAndOverAPiThatWasOff() {
    useOlderProgramAndCfssl();
    fleet.copySeedToSecondMachine();
    new SeedSync(fleet.seed()).recordCertificates();
    fleet.maker(fleet).renew(true);
    String key = inSeed("x-k3s-m-3-key.pem");
    fleet.pi(3).cutPower();
    up(1).expect(1);
    fleet.pi(3).switchOn();

    List.of(2, 2, 1, 2).forEach(machine -> up(machine).expect(0));

    assertThat(inSeed("x-k3s-m-3-key.pem"))
        .isEqualTo(key)
        .isEqualTo(fleet.pi(3).read("/etc/etcd/x-k3s-m-3-key.pem"));
  }

  @Test
  void newKeysHereAndAChangeElsewhereAreMerged() {
    changeOnFirstMachine();
    fleet.onMachine(2).maker(fleet).renew(true);
    String key = inSeed("client-key.pem");

    up(2).expect(0);

    assertThat(fleet.pi(1).read("/etc/etcd/client-key.pem")).isEqualTo(key);
    assertThat(fleet.pi(1).read("/etc/etcd/alert")).endsWith("new");
  }

  @Test
  void aChangeHereAndNewKeysElsewhereAreMerged() {
    fleet.copySeedToSecondMachine();
    fleet.maker(fleet).renew(true);
    String key = inSeed("client-key.pem");
    up(1).expect(0);
    fleet.onMachine(2);
    write(Seed.REGISTRIES, "mirrors: {}");

    up(2).expect(0);

    assertThat(inSeed("client-key.pem")).isEqualTo(key);
    assertThat(fleet.pi(1).read(ON_PI + Seed.REGISTRIES)).isEqualTo("mirrors: {}");
  }

  /** Its IDs do not follow from its token, so it can still be read. */
  @Test
  void aWrongTokenInTheBirthOfARestoredClusterIsRepaired() throws IOException {
    Files.write(fleet.home.resolve("backup.db"), fleet.pi(1).member().snapshot());
    fleet.type("cluster restore ~/backup.db", "k3s").expect(0);
    String birth = inSeed(Birth.FILE);
    fleet.pi(1).write(ON_PI + Birth.FILE, birth.replace("token: \"k3s", "token: \"k2s"));

    fleet.onMachine(2).type(FETCH).expect(0);

    assertThat(inSeed(Birth.FILE)).isEqualTo(birth).isEqualTo(fleet.pi(1).read(ON_PI + Birth.FILE));
  }
}
