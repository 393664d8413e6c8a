package io.github.etcdbootstrap.owner.up.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the options and registries of three simulated servers. */
class K3sReconfigurationTest {
  private static final String SERVICE = "/etc/init.d/k3s";
  private static final String RESTART = "runs restart k3s";

  @TempDir private Path seed;
  private final List<String> done = new ArrayList<>();
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private K3sNodes nodes;

  @BeforeEach
  void threeServers() throws IOException {
    Files.writeString(
        seed.resolve("cluster.yml"),
        "cluster: k3s\nmembers:\n  x-k3s-m-1: 192.168.7.11\n  x-k3s-m-2: 192.168.7.12\n  x-k3s-m-3: 192.168.7.13\n");
    String third =
        new String(
            Base64.getDecoder()
                .decode(Files.readString(Path.of("src/test/resources/k3s/node")).strip()),
            StandardCharsets.ISO_8859_1);
    String values =
        Stream.of("1", "2", "3")
            .map(number -> third.replaceAll("(x-k3s-m-|192.168.7.1)3", "$1\\" + number))
            // The status keeps its length by a field that nobody reads.
            .map(node -> node.replace("Ready\22\7Unknown", "Ready\22\4True\52\1x"))
            .map(
                node ->
                    Base64.getEncoder().encodeToString(node.getBytes(StandardCharsets.ISO_8859_1)))
            .map("{\"value\":\"%s\"}"::formatted)
            .collect(Collectors.joining(","));
    for (FakeRemote host : hosts) {
      host.look.addAll(List.of("k3s-installed yes", "k3s-runs yes"));
      host.says.put("minions", "{\"kvs\":[%s]}".formatted(values));
      host.says.put(SERVICE, service("--agent-token swordfish --disable servicelb"));
      host.kept = TestDatabase.snapshot();
    }
    nodes = K3sNodes.of(hosts.get(0).reached());
    view.yes = true;
  }

  private static String service(String options) {
    return "command_args=\"server %s >>log\"".formatted(options);
  }

  private K3sReconfiguration typing(String options) {
    UpSeed there = new UpSeed(OwnersFolder.at(seed.toString()), null, "k3s", Optional.empty());
    TypedCommand line =
        new TypedCommand(List.of(), List.of(), Duration.ZERO, new SuggestedCommand("", "--k3s"));
    InstallLine typed = InstallLine.of(Optional.empty(), "stable", options);
    K3sRequest request = new K3sRequest(true, false, typed, false, true, Optional.empty(), false);
    return new K3sReconfiguration(
        TestContext.of(there, line, null, null, view, true), request, nodes);
  }

  private int change(String options, List<FakeRemote> reached) {
    return typing(options).run(FakeRemote.reached(reached), Instant.EPOCH);
  }

  private String said() {
    return String.join("\n", view.said);
  }

  private static List<String> on(int host, String... steps) {
    return Stream.of(steps).map(step -> "x-k3s-m-%d %s".formatted(host, step)).toList();
  }

  @Test
  void showsTheChangeAndTakesASnapshotAndThenEachServerThatLacksIt() {
    hosts.get(1).says.put(SERVICE, service("--disable traefik"));

    assertThat(change("--disable traefik", hosts)).isZero();

    String[] trial = {"k3s-trial begin " + SERVICE, "take", RESTART, "k3s-trial end"};
    assertThat(done)
        .isEqualTo(
            Stream.of(on(1, "keeps"), on(1, trial), on(3, trial)).flatMap(List::stream).toList());
    assertThat(hosts.get(2).given.get(0))
        .contains("'--agent-token=swordfish'", "'--disable=traefik'")
        .doesNotContain("servicelb");
    assertThat(said())
        .startsWith(
            """
            K3s' options change on x-k3s-m-1 and x-k3s-m-3:
              add     --disable=traefik
              remove  --disable=servicelb
              keep    --agent-token=<hidden>
            --disable=traefik deletes\
            """)
        .doesNotContain("swordfish");
  }

  @Test
  void aServerThatIsNotReadyGetsItsOldOptionsBack() {
    FakeRemote second = hosts.get(1);
    second.says.put("is_ready", "K3s keeps exiting: unknown flag");
    second.onK3s = () -> second.exits.put("is_ready", second.exits.isEmpty() ? 3 : 0);

    assertThat(change("--debug", hosts)).isEqualTo(ExitCode.FAILED);

    assertThat(done)
        .endsWith(
            on(2, RESTART, "k3s-trial undo", RESTART, "k3s-trial end").toArray(String[]::new));
    assertThat(said())
        .contains(
            "was undone, since K3s keeps exiting: unknown flag", "new options on x-k3s-m-1 only");
  }

  @Test
  void changesNothingWithoutAYesOrUnlessAllServersAreReady() {
    assertThat(change("--debug", hosts.subList(0, 2))).isEqualTo(ExitCode.REFUSED);
    view.yes = false;
    assertThat(change("--debug", hosts)).isEqualTo(ExitCode.REFUSED);
    view.yes = true;
    hosts.get(1).look.remove("k3s-runs yes");
    assertThat(change("--debug", hosts)).isEqualTo(ExitCode.REFUSED);

    assertThat(done).isEmpty();
    assertThat(said()).contains("not ready: x-k3s-m-3", "not ready: x-k3s-m-2");
  }

  @Test
  void leavesToTheSettingsFilesWhatTheyHave() {
    hosts.forEach(host -> host.says.put("config.yaml", "secrets-encryption: true\ndebug: true"));

    assertThat(change("--disable servicelb --secrets-encryption", hosts)).isZero();

    assertThat(done).isEmpty();
    assertThat(said()).contains("config.yaml.d on x-k3s-m-1, x-k3s-m-2 and x-k3s-m-3:\n  --debug");
  }

  @Test
  void refusesFirstAndAlsoInThePlan() {
    hosts.forEach(host -> host.says.put(SERVICE, service("--data-dir /mnt/k3s")));
    Fleet fleet = Fleet.unknown().with(FakeRemote.survey(hosts, 3));

    assertThat(typing("").admits(fleet.hosts())).isFalse();
    assertThat(view.said).singleElement().asString().contains("leaves out --data-dir=/mnt/k3s");
    assertThat(typing("").plan(fleet).exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(typing("-d /mnt/k3s --node-ip 192.168.7.11").plan(fleet).exit())
        .isEqualTo(ExitCode.REFUSED);
    assertThat(typing("-d /mnt/k3s --debug").plan(fleet).lines()).contains("  add     --debug");
    assertThat(typing("-d /mnt/k3s").plan(fleet).exit()).isZero();
  }

  @Test
  void optionsForAServerThatIsAddedLeaveTheOthersAlone() {
    nodes = new K3sNodes(nodes.all().subList(0, 2));

    assertThat(typing("--node-ip 192.168.7.13").admits(FakeRemote.reached(hosts))).isTrue();
    assertThat(change("--node-ip 192.168.7.13", hosts)).isZero();

    assertThat(done).isEmpty();
  }

  @Test
  void aNewCardKeepsWhatBelongsToItsPiBesideTheTypedOptions() {
    List<String> listed = Shell.split("server --node-name one --data-dir /mnt/k3s --debug");
    K3sNode known = new K3sNode("x-k3s-m-1", "", K3sVersion.read("v1.34.3+k3s1"), listed, false);
    InstallLine typed = InstallLine.of(Optional.empty(), "stable", "--disable traefik");

    InstallLine line =
        new K3sInstallChoice(typed, new K3sNodes(List.of(known)), Optional.empty())
            .of(new FakeRemote(1).reached());

    assertThat(line.arguments())
        .containsExactly("--node-name=one", "--data-dir=/mnt/k3s", "--disable", "traefik");
  }

  @Test
  void theNextRunFinishesAnInterruptedTrial() {
    hosts.get(1).look.add("k3s-trial " + SERVICE);

    assertThat(new K3sTrial(view).finishInterrupted(FakeRemote.reached(hosts))).isZero();

    assertThat(done).isEqualTo(on(2, RESTART, "k3s-trial end"));
    assertThat(said()).startsWith("x-k3s-m-2: the change of K3s' options was interrupted");
  }

  @Test
  void registriesSpareANodesOwnFileAndStopAtTheFirstFailure() {
    Registries wanted = new Registries(Content.of("mirrors: {}\n"));
    hosts.get(0).says.put(Registries.FILE.value(), "configs: {}");
    hosts.get(1).exits.put("is_ready", 3);
    view.yes = false;

    int exit =
        new RegistriesRollout(Optional.of(wanted), false, view).run(FakeRemote.reached(hosts));

    assertThat(exit).isEqualTo(ExitCode.FAILED);
    assertThat(done)
        .allMatch(step -> step.startsWith("x-k3s-m-2"))
        .contains("x-k3s-m-2 k3s-trial undo");
    assertThat(said())
        .contains("warning: x-k3s-m-1 keeps its own", "not ready without the change either");
  }

  @Test
  void aFileThatIsLikeTheSeedsNeedsNoQuestionAndNoRestart() {
    hosts.get(0).says.put(Registries.FILE.value(), "mirrors: {}");
    Registries wanted = new Registries(Content.of("mirrors: {}\n"));

    new RegistriesRollout(Optional.of(wanted), false, view).run(List.of(hosts.get(0).reached()));

    assertThat(done).isEqualTo(on(1, "take"));
    assertThat(view.said).isEmpty();
  }

  @Test
  void aWrongFileRestartsNothingAndFailsNoJob() throws IOException {
    OwnersFolder folder = OwnersFolder.at(seed.toString());
    Files.writeString(seed.resolve("registries.yaml"), "configs: {a: {tls: {ca_file: ca.pem}}}");
    hosts.get(0).says.put("config.yaml", "\tdebug: true");

    assertThat(change("--debug", hosts)).isEqualTo(ExitCode.REFUSED);
    assertThat(RegistriesRollout.of(folder, view).run(FakeRemote.reached(hosts)))
        .isEqualTo(ExitCode.FAILED);
    assertThat(said()).contains("config.yaml:1: a tab is used", "x-k3s-m-1 lacks ca.pem");

    FakeRemote newCard = new FakeRemote(1, done);
    newCard.says.put(
        Registries.FILE.value(), Registries.in(folder).orElseThrow().file().content().text());
    Files.writeString(seed.resolve("registries.yaml"), "mirror: {}");
    RegistriesRollout.of(folder, view).beforeInstallation(newCard.reached());

    assertThat(done).isEmpty();
    assertThat(new NameWrongRegistries(folder, true, view).run(Fleet.unknown()).exit()).isZero();
    assertThat(new NameWrongRegistries(folder, false, view).run(Fleet.unknown()).exit())
        .isEqualTo(ExitCode.WRONG_INPUT);
  }

  @Test
  void refusesOptionsForTheBuiltInEtcdOnlyWhenTheyAreAdded() {
    Fleet fleet = Fleet.unknown().with(FakeRemote.survey(hosts, 3));
    InstallLine typed = InstallLine.of(Optional.empty(), "stable", "--etcd-s3 --debug");
    CheckK3sInput check = new CheckK3sInput(OwnersFolder.at(seed.toString()), typed, false, view);
    assertThatThrownBy(() -> check.run(fleet))
        .hasMessageContainingAll("--etcd-s3 only", "`snapshots`");

    hosts.get(0).says.put(SERVICE, service("--etcd-s3"));
    check.run(fleet);
    assertThat(said()).startsWith("warning: K3s applies --etcd-s3 only");
  }
}
