package io.github.etcdbootstrap.owner.up.spare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.storage.TestLease;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.bake.TestMedium;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.fleet.LookAtHosts;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.KnownHost;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members, of which some are silent, and Pis with spare cards at other addresses. */
class AdoptSpareCardsTest {
  @TempDir private Path top;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress view = new RecordedProgress();
  private final Network network = new Network();
  private Optional<String> stolen = Optional.empty();
  private boolean terminal;
  private List<Destination> typed = List.of();

  /** The ssh servers that answer, by address; those with a spare card show its key. */
  private static final class Network implements RemoteHosts {
    private static final String OFF = "ssh: connect to host pi port 22: No route to host";

    private final Map<String, FakeRemote> hosts = new HashMap<>();
    private final Map<String, String> keys = new HashMap<>();
    private List<String> asked = List.of();

    @Override
    public RemoteHost connect(Destination to, boolean mayAsk) {
      return Optional.ofNullable(hosts.get(to.host()))
          .orElseThrow(() -> SshException.of(to, new Commands.Outcome("", 255, "", OFF)));
    }

    @Override
    public RemoteHost connect(Destination to, KnownHost known) {
      assertThat(known.file()).endsWith("/seed/spare-cards");
      return connect(to, false);
    }

    @Override
    public Map<String, String> hostKeys(List<String> addresses) {
      asked = addresses;
      return keys;
    }
  }

  private OwnersFolder seed() {
    return OwnersFolder.at(top.resolve("seed").toString());
  }

  @BeforeEach
  void makeSeed() {
    seed().make(Folder.Access.ALL);
    write(
        "cluster.yml",
        "cluster: k3s\nmembers: {pi-1: 192.168.7.11, pi-2: 192.168.7.12, pi-3: 192.168.7.13}\n");
    write("mac-addresses.yml", "pi-1: \"02:00:01\"\npi-2: \"02:00:02\"\npi-3: \"02:00:03\"\n");
  }

  private void write(String file, String text) {
    seed().replace(file, Content.of(text), Folder.Access.ALL);
  }

  /** Puts a spare card into a Pi, which becomes a member's once it restarts with other settings. */
  private FakeRemote spare(int number, String mac) {
    String key = "ssh-ed25519 AAAA" + number;
    MemberName name = new MemberName("spare-" + number);
    new SpareCards(seed()).add(new SpareCards.Card(name, key, "%032x".formatted(number)));
    String address = "192.168.7.10" + number;
    FakeRemote pi = new FakeRemote(9, done);
    pi.look.removeIf(line -> line.matches("(reached|address|name) .*"));
    pi.look.addAll(List.of("name " + name, "reached " + address, "root tmpfs", "mac " + mac));
    pi.look.add("address %s eth0 24".formatted(address));
    pi.says.put("/etc/apk/repositories", "http://dl-cdn.alpinelinux.org/alpine/v3.22/main");
    pi.says.put("/root/.ssh/authorized_keys", TestMedium.LOGIN);
    pi.onReboot =
        () ->
            Stream.of("192.168.7.12", "192.168.7.13", "192.168.7.21")
                .forEach(to -> network.hosts.put(to, pi));
    network.hosts.put(address, pi);
    network.keys.put(address, key);
    return pi;
  }

  private UpContext context() {
    SeedMaker maker =
        SeedMaker.quiet(seed(), seed().related(top.resolve("ca").toString()), new SystemClock());
    Content none = Content.of("");
    return TestContext.of(
        new UpSeed(seed(), maker, "k3s", Optional.empty()),
        new TypedCommand(List.of(), typed, Duration.ZERO, new SuggestedCommand("")),
        network,
        new BootFiles(none, none, none, none, none),
        view,
        terminal);
  }

  private AdoptSpareCards step(Optional<String> named) {
    return new AdoptSpareCards(context(), named, stolen, new SystemClock());
  }

  @Test
  void aJobThatLooksForNoSpareCardSuspectsThisMachineAtOnce() {
    spare(1, "02:00:03");

    assertThat(new LookAtHosts(context(), true).run(Fleet.unknown()).hosts()).isEmpty();
    assertThatThrownBy(() -> new LookAtHosts(context(), false).run(Fleet.unknown()))
        .hasMessageStartingWith(Phrases.NO_PI_ANSWERS);
  }

  /** Returns the first members as healthy, and the others as silent. */
  private Fleet fleet(int reached) {
    List<ReachedHost> hosts =
        FakeRemote.reached(
            FakeRemote.hosts(reached, done).stream().map(FakeRemote::healthy).toList());
    List<HostSurvey.Missing> missing =
        IntStream.rangeClosed(reached + 1, 3)
            .mapToObj(number -> Destination.of("root@192.168.7.1" + number))
            .map(to -> new HostSurvey.Missing(to, new Problem("off", "on"), true))
            .toList();
    return Fleet.unknown().with(new HostSurvey(hosts, missing));
  }

  @Test
  void aSpareCardInTheMissingPiTakesItsNameWithoutAQuestion() {
    spare(1, "02:00:03");

    Fleet after = step(Optional.empty()).run(fleet(2));

    assertThat(done).containsSubsequence("x-k3s-m-9 gets the card of pi-3", "x-k3s-m-9 reboot");
    assertThat(after.survey().missing()).isEmpty();
    assertThat(after.hosts()).extracting(ReachedHost::login).contains("root@192.168.7.13");
    assertThat(new PreparedCards(seed()).unused())
        .extracting(card -> card.host().name().value() + " " + card.host().address())
        .containsExactly("pi-3 192.168.7.13");
    assertThat(new SpareCards(seed()).all()).as("a used host key is not trusted again").isEmpty();
    assertThat(network.asked)
        .hasSize(251)
        .contains("192.168.7.1", "192.168.7.254")
        .doesNotContain("192.168.7.11", "192.168.7.12", "192.168.7.13");
  }

  @Test
  void aSeedFromThePisSaysThatItLacksTheSpareCards() {
    step(Optional.empty()).run(fleet(2));
    assertThat(view.said).isEmpty();

    new SpareCards(seed()).noteSeedFromPis();
    step(Optional.empty()).run(fleet(3));
    assertThat(view.said).as("while no Pi is silent").isEmpty();

    step(Optional.empty()).run(fleet(2));
    assertThat(view.said).singleElement().asString().contains("copy the file spare-cards");
  }

  @Test
  void twoSpareCardsReplaceTwoDeadOnes() {
    spare(1, "02:00:03");
    spare(2, "02:00:02");

    assertThat(step(Optional.empty()).run(fleet(1)).survey().missing()).isEmpty();

    assertThat(done).contains("x-k3s-m-9 gets the card of pi-2", "x-k3s-m-9 gets the card of pi-3");
  }

  /** A later step installs K3s there again. */
  @Test
  void aSpareCardAlsoReplacesThatOfAnAgent() {
    write("agents.yml", "pod-1: \"pi@192.168.7.21\"\n");
    write("mac-addresses.yml", "pod-1: \"02:00:21\"\n");
    spare(1, "02:00:21");

    Fleet after = step(Optional.empty()).run(fleet(3));

    assertThat(done).containsSubsequence("x-k3s-m-9 gets the card of pod-1", "x-k3s-m-9 reboot");
    assertThat(after.hosts()).as("the members").hasSize(3);
    assertThat(new AgentList(seed()).all())
        .containsOnly(Map.entry("pod-1", Destination.of("root@192.168.7.21")));
  }

  /** The search would take some seconds in each run. */
  @Test
  void looksForTheNewCardOfAnAgentThatIsUsuallyOffOnlyIfItIsNamed() {
    write("agents.yml", "pod-1: \"pi@192.168.7.21\"\n");
    write("mac-addresses.yml", "pod-1: \"02:00:21\"\n");
    spare(1, "02:00:21");
    Fleet fleet = fleet(3);
    heardLast(fleet, Duration.ofHours(25));

    step(Optional.empty()).run(fleet);
    assertThat(network.asked).isEmpty();

    heardLast(fleet, Duration.ofHours(23));
    assertThat(step(Optional.empty()).plan(fleet).lines()).hasSize(1);
    heardLast(fleet, Duration.ofHours(25));
    step(Optional.of("pod-1")).run(fleet);
    assertThat(done).contains("x-k3s-m-9 gets the card of pod-1");
  }

  /** Lets K3s know since when the nodes have been silent. */
  private static void heardLast(Fleet fleet, Duration ago) {
    long renewed = new SystemClock().now().minus(ago).getEpochSecond();
    String lease = Base64.getEncoder().encodeToString(TestLease.of(renewed).toByteArray());
    ((FakeRemote) fleet.hosts().get(0).remote())
        .says.put("leases", "{\"value\":\"%s\"}".formatted(lease));
  }

  /** `cluster lock-out` removes it from the cluster. */
  @Test
  void replacesNoStolenPi() {
    spare(1, "02:00:99");
    stolen = Optional.of("pi-3");
    step(Optional.empty()).run(fleet(2));
    assertThat(view.said).isEmpty();
  }

  @Test
  void aCardThatCannotBeWrittenStaysASpareCard() {
    spare(1, "02:00:03").exits.put("card", 1);

    assertThatThrownBy(() -> step(Optional.empty()).run(fleet(2)))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("its card cannot be written");

    assertThat(new SpareCards(seed()).all()).hasSize(1);
    assertThat(new PreparedCards(seed()).unused()).isEmpty();
  }

  @Test
  void inAnotherPiTheOwnerIsAsked() {
    spare(1, "02:00:99");
    terminal = true;

    view.typed = "yes";
    step(Optional.empty()).run(fleet(2));

    assertThat(view.said)
        .containsExactly(
            "spare-1 (192.168.7.101) " + Phrases.IS_NOT_IN_PI_OF + " pi-3.",
            "pi-3 does not answer. If it is only off, switch it on.",
            "To replace it with this Pi, type pi-3:",
            "spare-1 (192.168.7.101) stays a spare card.");
    view.typed = "pi-3";
    assertThat(step(Optional.empty()).run(fleet(2)).survey().missing()).isEmpty();
    assertThat(done).contains("x-k3s-m-9 gets the card of pi-3");
  }

  /** K3s knows since when, and has volumes that are newer than their copies. */
  @Test
  void saysHowLongAMemberHasBeenSilent() {
    spare(1, "02:00:99");
    Fleet fleet = fleet(2);
    heardLast(fleet, Duration.ofMinutes(130));

    step(Optional.empty()).run(fleet);

    assertThat(view.said)
        .contains(
            "pi-3 has been silent for 2 h. If it is only off, switch it on: its volumes are"
                + " newer than the copies.");
  }

  @Test
  void withoutATerminalItNamesTheCommandThatAnswers() {
    spare(1, "02:00:99");
    seed().remove("mac-addresses.yml");

    step(Optional.empty()).run(fleet(1));

    assertThat(view.said)
        .startsWith("spare-1 (192.168.7.101) may not be in the Pi of pi-2 or pi-3.")
        .endsWith(
            "To replace one of them with this Pi, run:",
            "  etcd-bootstrap up --spare pi-2",
            "  etcd-bootstrap up --spare pi-3");
    assertThat(done).isEmpty();

    step(Optional.of("pi-3")).run(fleet(1));
    assertThat(done).contains("x-k3s-m-9 gets the card of pi-3");
  }

  /** The second card was put into a Pi that nobody misses. */
  @Test
  void anotherSpareCardStaysOneIfNobodyElseIsSilent() {
    spare(1, "02:00:99");
    spare(2, "02:00:03");

    step(Optional.empty()).run(fleet(2));

    assertThat(view.said)
        .contains("spare-1 (192.168.7.101) stays a spare card: no other host is silent.");
    assertThat(new SpareCards(seed()).all())
        .extracting(SpareCards.Card::name)
        .containsExactly(new MemberName("spare-1"));
  }

  @Test
  void namesOnlySilentMembersForASpareCard() {
    assertThatThrownBy(() -> step(Optional.of("pi-1")).run(fleet(2)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("--spare pi-1");
    assertThatThrownBy(() -> step(Optional.of("pi-3")).run(fleet(2)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("no Pi with a spare card answers that could replace pi-3");
  }

  @Test
  void saysThatTheTypedHostsLeaveOutTheSilentOne() {
    typed = List.of(Destination.of("root@192.168.7.11"));

    assertThatThrownBy(() -> step(Optional.of("pi-3")).run(fleet(2)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("among the hosts that you typed");
  }

  /** Another version of etcd takes several passes, and the first one has replaced the member. */
  @Test
  void aLaterPassAdoptsNothing() {
    spare(1, "02:00:99");
    Fleet later = fleet(3).forNextPass();
    assertThat(step(Optional.of("pi-3")).run(later)).isEqualTo(later);
    assertThat(network.asked).isEmpty();
  }

  @Test
  void looksForNobodyWithoutSpareCardsOrSilentMembers() {
    step(Optional.empty()).run(fleet(2));
    spare(1, "02:00:99");
    step(Optional.empty()).run(fleet(3));

    assertThat(network.asked).isEmpty();
    assertThat(view.said).isEmpty();
  }

  @Test
  void aPlanChangesNothing() {
    spare(1, "02:00:03");

    StepPlan plan = step(Optional.empty()).plan(fleet(2));

    assertThat(plan.exit()).isEqualTo(ExitCode.CHANGES_PENDING);
    assertThat(plan.lines())
        .containsExactly(
            "root@192.168.7.101: make its spare card that of pi-3, and restart it; the other"
                + " changes depend on it");
    assertThat(done).isEmpty();
    assertThat(new SpareCards(seed()).all()).hasSize(1);
  }
}
