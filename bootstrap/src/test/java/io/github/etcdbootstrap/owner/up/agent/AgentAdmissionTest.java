package io.github.etcdbootstrap.owner.up.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentAdmissionTest {
  private static final ReachedHost MEMBER = new FakeRemote(1).reached();
  private static final HostSurvey MEMBERS = new HostSurvey(List.of(MEMBER), List.of());

  @TempDir private Path folder;
  private final RecordedProgress view = new RecordedProgress();
  private OwnersFolder seed;
  private AgentAdmission admission;

  @BeforeEach
  void makeSeed() {
    seed = OwnersFolder.at(folder.toString());
    seed.replace(
        ClusterSpec.FILE,
        Content.of("cluster: k3s\nmembers:\n  x-k3s-m-1: 192.168.7.11\n"),
        Folder.Access.ALL);
    TypedCommand line =
        new TypedCommand(List.of(), List.of(), Duration.ZERO, new SuggestedCommand(""));
    admission =
        new AgentAdmission(
            TestContext.of(
                new UpSeed(seed, null, "k3s", Optional.empty()), line, null, null, view, true));
  }

  private void agents(String line) {
    seed.replace(AgentList.FILE, Content.of(line), Folder.Access.ALL);
  }

  private String agents() {
    return seed.read(AgentList.FILE).map(Content::text).orElse("").replaceAll("(?m)^#.*\n", "");
  }

  private static HostSurvey reached(int... hosts) {
    return new HostSurvey(
        IntStream.of(hosts).mapToObj(h -> new FakeRemote(h).reached()).toList(), List.of());
  }

  @Test
  void refusesAMemberAsAnAgent() {
    assertThatThrownBy(() -> admission.check(reached(1), MEMBERS))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("is a member of the cluster");
    assertThat(agents()).isEmpty();
  }

  @Test
  void refusesAHostThatIsNamedAsBoth() {
    FakeRemote host = new FakeRemote(4);
    host.look.add("boot 1");
    HostSurvey both = new HostSurvey(List.of(host.reached()), List.of());
    assertThatThrownBy(() -> admission.check(both, both))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("a member and an agent at once");
  }

  /** The router gave it another address, or its card is new. */
  @Test
  void knowsAnAgentByItsNewAddressAtOnce() {
    agents("x-k3s-m-4: \"root@192.168.7.44\"\n");
    admission.saveLogins(reached(4));
    assertThat(agents()).isEqualTo("x-k3s-m-4: \"root@x-k3s-m-4\"\n");
  }

  @Test
  void anAgentNeverBecomesAMember() {
    agents("pods: \"root@192.168.7.14\"\nx-k3s-m-5: \"root@192.168.7.55\"\n");
    assertThat(admission.withoutAgents(reached(1, 4, 5, 6)).hosts())
        .extracting(ReachedHost::name)
        .containsExactly("x-k3s-m-1", "x-k3s-m-6");
    assertThat(view.said).anyMatch(said -> said.contains("x-k3s-m-4 is a K3s agent"));

    HostSurvey off = FakeRemote.survey(List.of(new FakeRemote(5), new FakeRemote(6)), 0);
    assertThat(admission.withoutAgents(off).missing())
        .extracting(HostSurvey.Missing::destination)
        .containsExactly(Destination.of("root@x-k3s-m-6"));
  }

  @Test
  void aMemberIsNoLongerListedAsAnAgent() {
    agents("x-k3s-m-1: \"root@192.168.7.11\"\n");
    assertThat(admission.withoutAgents(MEMBERS)).isEqualTo(MEMBERS);
    admission.forgetMembers();
    assertThat(agents()).isEmpty();
    assertThat(view.said).anyMatch(said -> said.contains("x-k3s-m-1 is a member"));
  }

  /**
   * An agent that is off may need a new card, like a member. It matters only if nobody is named.
   */
  @Test
  void namesTheCardOfAnAgentThatIsOff() {
    agents("x-k3s-m-4: \"root@x-k3s-m-4\"\n");
    List<HostSurvey.Missing> off = FakeRemote.survey(List.of(new FakeRemote(4)), 0).missing();

    MissingAgents all = new MissingAgents(admission.context(), off, List.of());
    assertThat(all.wanted()).isEqualTo(off);
    assertThat(
            new MissingAgents(admission.context(), off, List.of(Destination.of("root@new")))
                .wanted())
        .isEmpty();
    all.showAdvice();
    assertThat(view.said).last().asString().contains("etcd-bootstrap card x-k3s-m-4\n");

    String key = "ssh-ed25519 AAAA";
    new SpareCards(seed)
        .add(new SpareCards.Card(new MemberName("spare-1"), key, "%032x".formatted(1)));
    all.showAdvice();
    assertThat(view.said)
        .last()
        .asString()
        .contains("put in spare-1")
        .endsWith("\n  etcd-bootstrap up --spare x-k3s-m-4");
  }
}
