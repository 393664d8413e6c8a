package io.github.etcdbootstrap.owner.up.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.FailingQuestions;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.volumes.LostVolumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentSetupTest {
  private static final String TOKEN = "drawn-by-up";
  private static final NodeFile NEEDS = Program.k3sNeedsScript();
  private static final String SETTINGS =
      "server: \"https://192.168.7.11:6443\"\ntoken: \"" + TOKEN + "\"";

  @TempDir private Path folder;
  private final List<String> done = new ArrayList<>();
  private final FakeRemote member = new FakeRemote(1, done);
  private final FakeRemote agent = new FakeRemote(4, done);

  private void setUp() {
    setUp(agent);
  }

  private void setUp(FakeRemote host) {
    setup().run(host.reached());
  }

  private AgentSetup setup() {
    K3sRequest order =
        new K3sRequest(false, false, InstallLine.USUAL, false, Optional.empty(), false);
    return new AgentSetup(
        List.of("https://192.168.7.12:6443", "https://192.168.7.11:6443"),
        TOKEN,
        K3sVersion.read("v1.35.1+k3s1").orElseThrow(),
        member.reached(),
        K3sNodes.of(member.reached()),
        new LostVolumes(
            new UpSeed(OwnersFolder.at(folder.toString()), null, "k3s", Optional.empty()),
            List.of(),
            new RecordedProgress(),
            new SystemClock()),
        order,
        new RecordedProgress());
  }

  @Test
  void installsTheVersionOfTheServersWithoutShowingTheToken() {
    setUp();
    assertThat(done)
        .anyMatch(line -> line.contains("INSTALL_K3S_VERSION=v1.35.1+k3s1 sh -s - agent"))
        .noneMatch(line -> line.contains(TOKEN));
  }

  @Test
  void meetsTheNeedsOfK3sBeforeItIsInstalled() {
    setUp();
    assertThat(String.join("\n", done)).containsSubsequence("k3s-needs meet", "sh -s - agent");
  }

  @Test
  void changesNothingOnAnAgentThatIsSetUpCorrectly() {
    agent.says.put("/etc/rancher/k3s/config.yaml.d/agent.yaml", SETTINGS);
    agent.says.put("k3s-version", "k3s version v1.35.1+k3s1 (1234)");
    setUp();
    assertThat(done).noneMatch(line -> line.contains("INSTALL_K3S"));
  }

  /** Its first server may have died while it was installed. */
  @Test
  void givesAnAgentThatHasNeverJoinedTheServerThatAnswers() {
    agent.says.put("/etc/rancher/k3s/config.yaml.d/agent.yaml", SETTINGS);
    agent.says.put("k3s-version", "k3s version v1.35.1+k3s1 (1234)");
    agent.says.put("/etc/rancher/k3s/first-start", "yes");

    setUp();

    assertThat(done).anyMatch(line -> line.contains("runs restart"));
  }

  /** It keeps silent if another Pi has replaced it. */
  @Test
  void letsAnAgentCheckItsAddress() {
    agent.says.put("/etc/rancher/k3s/config.yaml.d/agent.yaml", SETTINGS);
    agent.says.put("k3s-version", "k3s version v1.35.1+k3s1 (1234)");
    agent.look.add("sum %s  %s".formatted(NEEDS.content().sum(), NEEDS.path()));
    String script = "/etc/network/if-pre-up.d/etcd-address";
    assertThat(setup().plan(agent.reached())).contains("write " + script);

    setUp();

    assertThat(agent.given).singleElement().asString().contains(script.substring(1));
    agent.look.add("sum %s  %s".formatted(Program.serviceFiles().addressCheck().sum(), script));
    agent.look.add(
        "sum %s  %s".formatted(Program.script("cron/pi-heat").sum(), AgentSetup.HEAT_SCRIPT));

    assertThat(setup().plan(agent.reached())).isEmpty();
    setUp();
    assertThat(agent.given).hasSize(1);
  }

  /** The installer would need the Internet. */
  @Test
  void restartsAnAgentThatOnlyNeedsAnotherToken() {
    agent.says.put("/etc/rancher/k3s/config.yaml.d/agent.yaml", SETTINGS.replace(TOKEN, "old"));
    agent.says.put("k3s-version", "k3s version v1.35.1+k3s1 (1234)");
    setUp();
    assertThat(done).anyMatch(line -> line.contains("runs restart"));
    assertThat(done).noneMatch(line -> line.contains("INSTALL_K3S"));
  }

  /** The servers have another CA since K3s has started over. */
  @Test
  void restartsAnAgentThatDoesNotTrustTheServers() {
    Instant end = Instant.parse("2036-01-01T00:00:00Z");
    agent.runK3sUntil(end, "k3s-agent");
    member.runK3sUntil(end, "k3s");
    agent.says.put("/etc/rancher/k3s/config.yaml.d/agent.yaml", SETTINGS);
    agent.says.put("k3s-version", "k3s version v1.35.1+k3s1 (1234)");
    agent.says.put("/mnt/k3s/agent/server-ca.crt", "new");
    member.says.put("/mnt/k3s/server/tls/server-ca.crt", "new");
    setUp();
    assertThat(done).noneMatch(line -> line.contains("restart"));

    agent.says.put("/mnt/k3s/agent/server-ca.crt", "old");
    setUp();
    assertThat(done).anyMatch(line -> line.contains("runs restart"));
  }

  /** An upgrade of the servers that was interrupted may have left it like that. */
  @Test
  void leavesANewerVersionOnAnAgent() {
    agent.says.put("/etc/rancher/k3s/config.yaml.d/agent.yaml", SETTINGS);
    agent.says.put("k3s-version", "k3s version v1.36.0+k3s1 (1234)");
    setUp();
    assertThat(done).noneMatch(line -> line.contains("INSTALL_K3S"));
  }

  @Test
  void keepsTheArgumentsOfTheService() {
    agent.says.put(
        "/etc/init.d/k3s-agent", "command_args=\"agent \\\n  '--node-label' \\\n  'a=b' >>log\"");
    setUp();
    assertThat(done).anyMatch(line -> line.contains(" sh -s - agent --node-label a=b"));
  }

  /** Kubelet refuses some options that it gets twice. */
  @Test
  void leavesOutWhatTheSettingsOnANewCardContain() throws IOException {
    String node = Files.readString(Path.of("src/test/resources/k3s/node")).strip();
    member.says.put("minions", "{\"kvs\":[{\"value\":\"%s\"}]}".formatted(node));
    FakeRemote replaced = new FakeRemote(3, done);
    replaced.says.put("config.yaml", "node-label: [a=b]\n");
    setUp(replaced);
    assertThat(done)
        .anyMatch(line -> line.contains("--disable=traefik") && !line.contains("node-label"));
  }

  @Test
  void listsAgentsByNameAndAddress() {
    OwnersFolder seed = OwnersFolder.at(folder.toString());
    AgentList list = new AgentList(seed);
    Destination login = Destination.of("root@192.168.7.21");
    list.add("x-k3s-a-1", login);
    assertThat(list.find(Destination.of("x-k3s-a-1"))).contains(login);
    assertThat(list.find(Destination.of("192.168.7.21"))).contains(login);
    list.remove(login);
    assertThat(seed.names()).isEmpty();

    seed.replace(AgentList.FILE, Content.of("- x\n"), Folder.Access.ALL);
    assertThatThrownBy(list::all).isInstanceOf(BadInput.class).hasMessageContaining(AgentList.FILE);
  }

  /** The agent is new, is as it should be, or has an old token. */
  @ParameterizedTest
  @ValueSource(strings = {"", TOKEN, "old"})
  void failsOrDoesTheSameIfAQuestionFails(String token) {
    FailingQuestions.check(folder, place -> new AgentSetupTest().job(token, place));
  }

  /** Returns a job whose result is the commands that K3s was installed or restarted with. */
  private FailingQuestions.Job job(String token, Path place) {
    folder = place;
    if (!token.isEmpty()) {
      agent.says.put("/etc/rancher/k3s/config.yaml.d/agent.yaml", SETTINGS.replace(TOKEN, token));
      agent.says.put("k3s-version", "k3s version v1.35.1+k3s1 (1234)");
    }
    return new FailingQuestions.Job(
        List.of(member, agent),
        () ->
            setup().run(agent.reached()).succeeded()
                ? Optional.of(done.stream().filter(what -> what.contains(" runs ")).toList())
                : Optional.empty());
  }
}
