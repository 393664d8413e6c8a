package io.github.etcdbootstrap.owner.up.agent;

import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.STARTS;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.inSeed;
import static io.github.etcdbootstrap.owner.up.k3s.K3sFleets.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelJoinTokens;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelObjects;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent has a token of its own, with which it cannot administer K3s. */
@Tag(TestClasses.SLOW)
class AgentTokensTest {
  private static final String SETTINGS = ModelK3s.SETTINGS + "/config.yaml.d/agent.yaml";
  private static final String OWN = "K10[0-9a-f]{64}::[a-z0-9]{6}\\.[a-z0-9]{16}";

  private final ModelFleet fleet = ModelFleets.complete();
  private final ModelPi agent = fleet.pi(4);
  private final String ofServers = inSeed(fleet, "k3s-token").strip();

  private static String tokenOf(ModelPi pi) {
    return pi.read(SETTINGS).replaceFirst("(?s).*token: \"(.*)\"", "$1");
  }

  private void giveToken(String token) {
    String settings = agent.read(SETTINGS).replace(tokenOf(agent), token);
    agent.write(SETTINGS, token.equals(ofServers) ? settings.replaceFirst("#.*\n", "") : settings);
  }

  private static ModelJoinTokens secrets(ModelFleet of) {
    return new ModelJoinTokens(of.etcd().orElseThrow());
  }

  private void assertHasItsOwnToken() {
    assertThat(tokenOf(agent)).matches(OWN);
    assertThat(secrets(fleet).all()).containsOnlyKeys(tokenOf(agent).split("::")[1]);
    assertThat(agent.k3s().isReady()).isTrue();
    assertThat(fleet.type("up").expect(0).calls(STARTS + "|create-token")).isEmpty();
  }

  private void assertUpRestartsOnlyTheAgent() {
    ModelRun run = fleet.type("up").expect(0).neverSays(tokenOf(agent).split("\\.")[1]);
    assertThat(run.calls(STARTS)).singleElement().asString().startsWith("x-k3s-m-4 k3s restart");
    assertHasItsOwnToken();
  }

  @Test
  void eachAgentHasItsOwn() {
    ModelFleet two = ModelFleets.withTwoAgents();

    assertThat(List.of(tokenOf(two.pi(4)), tokenOf(two.pi(7))))
        .allMatch(token -> token.matches(OWN))
        .doesNotHaveDuplicates();
  }

  @Test
  void anAgentOfAnEarlierVersionLosesTheTokenOfTheServers() {
    secrets(fleet).deleteAll();
    giveToken(ofServers);

    fleet.type("up --plan").expect(ExitCode.CHANGES_PENDING).says("x-k3s-m-4: restart");
    assertThat(secrets(fleet).all()).isEmpty();
    assertUpRestartsOnlyTheAgent();
  }

  @Test
  void replacesOneWhoseSecretIsMissing() {
    secrets(fleet).deleteAll();

    assertUpRestartsOnlyTheAgent();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 70, 85})
  void replacesOneWithAWrongByte(int place) {
    char[] token = tokenOf(agent).toCharArray();
    token[place] = token[place] == 'a' ? 'b' : 'a';
    giveToken(new String(token));

    assertUpRestartsOnlyTheAgent();
  }

  @Test
  void aWrongByteOnTheServersReplacesNoToken() {
    String before = tokenOf(agent);
    String file = ModelK3s.DATA + "/server/agent-token";
    members(fleet).forEach(pi -> pi.write(file, "K10" + "0".repeat(64) + "::server:" + ofServers));

    assertHasItsOwnToken();
    assertThat(tokenOf(agent)).isEqualTo(before);
  }

  @Test
  void anAgentKeepsRunningIfNoServerMakesItsToken() {
    giveToken(ofServers);
    String before = tokenOf(agent);
    members(fleet).forEach(pi -> pi.answer("kubectl tokens", 1, "the request timed out"));

    ModelRun run = fleet.type("up").expect(ExitCode.FAILED).says("the tokens of K3s' agents");

    assertThat(run.calls(STARTS)).isEmpty();
    assertThat(tokenOf(agent)).isEqualTo(before);
  }

  @Test
  void anAgentWhoseNodeWasDeletedJoinsAgainWithTheSameToken() {
    String before = tokenOf(agent);
    agent.k3s().restart();
    fleet.etcd().orElseThrow().delete(K3sNode.KEYS + agent.name());
    fleet.rest();
    assertThat(agent.k3s().isReady()).isFalse();

    assertUpRestartsOnlyTheAgent();
    assertThat(tokenOf(agent)).isEqualTo(before);
  }

  @Test
  void aCardWithTheFileOfAnotherAgentGetsItsOwnToken() {
    ModelFleet two = ModelFleets.withTwoAgents();
    String other = tokenOf(two.pi(7));
    two.pi(4).write(SETTINGS, two.pi(7).read(SETTINGS));

    two.type("up").expect(0);

    assertThat(tokenOf(two.pi(4))).matches(OWN).isNotEqualTo(other);
    assertThat(secrets(two).all()).hasSize(2).containsKey(other.split("::")[1]);
  }

  @Test
  void theTokenOnAnOldCardStopsWorking() {
    String before = tokenOf(agent);
    agent.newCard();

    fleet.type("up").expect(0);

    assertThat(tokenOf(agent)).isNotEqualTo(before);
    assertHasItsOwnToken();
  }

  @Test
  void aLockoutGivesItANewOne() {
    String before = tokenOf(agent);

    fleet
        .type("cluster lock-out --yes")
        .expect(0)
        .says("run: k3s token create")
        .neverSays("from ~/seed/k3s-token");

    assertThat(tokenOf(agent)).doesNotContain(before.split("::"));
    assertHasItsOwnToken();
  }

  @Test
  void removalDeletesOnlyItsOwnTokenAlsoWhileItIsOff() {
    ModelFleet two = ModelFleets.withTwoAgents();
    String owners = secrets(two).create(999_999, "");
    two.pi(4).cutPower();

    two.type("host remove x-k3s-m-4 --yes").expect(0);

    assertThat(secrets(two).all()).containsOnlyKeys(owners, tokenOf(two.pi(7)).split("::")[1]);
  }

  @Test
  void removalNamesATokenThatItCannotDelete() {
    members(fleet).forEach(pi -> pi.answer("kubectl tokens", 1, "the request timed out"));

    fleet.type("host remove x-k3s-m-4 --yes").says("may still accept the token of x-k3s-m-4");
  }

  @Test
  void theOwnersTokenForAgentsStaysInUse() {
    ModelFleet owners = ModelFleets.etcd(3);
    owners.type("up --k3s --yes --k3s-extra-args '--agent-token swordfish'").expect(0);

    owners.type("up --agent root@" + owners.pi(4).address).expect(0);

    assertThat(tokenOf(owners.pi(4))).matches("K10[0-9a-f]{64}::node:swordfish");
    assertThat(secrets(owners).all()).isEmpty();
  }

  @Test
  void anOldK3sGoesOnWithTheTokenOfTheServersUntilItIsUpgraded() {
    ModelFleet old = ModelFleets.etcd(3);
    old.type("up --k3s --yes --k3s-version v1.26.1+k3s1").expect(0);

    old.type("up --agent root@" + old.pi(4).address).expect(0);
    assertThat(tokenOf(old.pi(4))).isEqualTo(inSeed(old, "k3s-token").strip());

    old.type("up --k3s --yes --k3s-version v1.26.2+k3s1").expect(0);
    assertThat(tokenOf(old.pi(4))).matches(OWN);
  }

  /** Its version would become that of the other agents, and hold back that of the servers. */
  @Test
  void anAgentThatCallsItselfAServerIsNone() {
    ModelFleet two = ModelFleets.withTwoAgents();
    two.pi(4).cutPower();
    two.etcd()
        .orElseThrow()
        .put(
            K3sNode.KEYS + "x-k3s-m-4",
            new ModelObjects.Node(
                "x-k3s-m-4",
                two.pi(4).address,
                "v1.24.1+k3s1",
                List.of("server"),
                "",
                Instant.EPOCH,
                false,
                false));
    two.pi(7).newCard();

    two.type("up").neverSays("To continue the upgrade");

    assertThat(two.pi(7).k3s().version()).isEqualTo(ModelFleets.K3S_VERSION);
    assertThat(tokenOf(two.pi(7))).matches(OWN);
    two.type("host reboot x-k3s-m-1 --yes").neverSays("not ready: x-k3s-m-4");
  }
}
