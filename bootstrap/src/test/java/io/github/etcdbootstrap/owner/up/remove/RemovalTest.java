package io.github.etcdbootstrap.owner.up.remove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.host.TestDatabase;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeClock;
import io.github.etcdbootstrap.owner.up.FailingQuestions;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.StepRefused;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what `cluster destroy` does on the hosts, when it refuses, and how it continues. */
class RemovalTest {
  private static final String INVENTORY =
      """
      cluster: k3s
      members:
        x-k3s-m-1: 192.168.7.11
        x-k3s-m-2: 192.168.7.12
        x-k3s-m-3: 192.168.7.13
      """;
  private static final Birth BIRTH =
      Birth.of(ExampleCluster.spec(3), "token", "2026-12-01T00:00:00Z", "x-k3s-m-1");
  private static final String PROGRAM = "sum " + "0".repeat(64) + "  " + Layout.LAUNCHER;

  @TempDir private Path folder;
  private final FakeClock clock = new FakeClock();
  private final List<String> done = Collections.synchronizedList(new ArrayList<>());
  private final RecordedProgress view = new RecordedProgress();
  private final List<FakeRemote> hosts = FakeRemote.hosts(3, done);
  private OwnersFolder seed;

  @BeforeEach
  void startCluster() {
    seed = OwnersFolder.at(folder.toString());
    seed.replace(ClusterSpec.FILE, Content.of(INVENTORY), Folder.Access.ALL);
    seed.replace(Birth.FILE, BIRTH.toContent(), Folder.Access.ALL);
    hosts.forEach(host -> host.healthy().look.addAll(List.of(PROGRAM, "k3s-runs yes")));
    hosts.forEach(host -> host.seed.put(Birth.FILE, BIRTH.toContent()));
    hosts.forEach(host -> host.kept = TestDatabase.snapshot());
    list(1, 2, 3);
    hosts.forEach(host -> host.onLeave = () -> list(1, 2));
  }

  private void list(Integer... members) {
    StringBuilder lines = new StringBuilder();
    for (int member : members) {
      lines.append(
          "%1$d%1$d, started, x-k3s-m-%1$d, https://192.168.7.1%1$d:2380, , false\n"
              .formatted(member));
    }
    hosts.forEach(host -> host.says.put("members", lines.toString()));
  }

  private UpContext line(Destination... named) {
    UpSeed whole = new UpSeed(seed, null, "k3s", Optional.empty());
    TypedCommand typed =
        new TypedCommand(List.of(), List.of(named), Duration.ZERO, new SuggestedCommand(""));
    return TestContext.of(whole, typed, null, null, view, true);
  }

  private static Destination login(int host) {
    return Destination.of("root@x-k3s-m-" + host);
  }

  private Optional<HostSurvey> remove(HostSurvey survey) {
    return remove(login(3), survey);
  }

  private Optional<HostSurvey> remove(Destination typed, HostSurvey survey) {
    RemoveHost step = new RemoveHost(line(typed), Optional.of(typed), false, clock);
    try {
      return Optional.of(step.run(Fleet.unknown().with(survey)).survey());
    } catch (StepRefused e) {
      return Optional.empty();
    }
  }

  private String inventory() {
    return seed.read(ClusterSpec.FILE).orElseThrow().text();
  }

  @Test
  void aMemberLeavesBeforeItsHostIsCleaned() {
    view.yes = true;
    hosts.get(2).says.put("volumes", "volume 12000 pvc-0a_default_data");

    assertThat(remove(FakeRemote.survey(hosts, 3)).orElseThrow().hosts()).hasSize(2);

    assertThat(done)
        .containsExactly(
            "x-k3s-m-3 volumes",
            "x-k3s-m-1 keeps",
            "x-k3s-m-3 leave",
            "x-k3s-m-3 remove all",
            "x-k3s-m-1 delete node",
            "x-k3s-m-1 del /etcd-bootstrap/system/x-k3s-m-3",
            "x-k3s-m-1 del /etcd-bootstrap/disk/x-k3s-m-3");
    assertThat(String.join("\n", view.said)).contains("default/data on x-k3s-m-3 (12 MB)");
    assertThat(inventory()).isEqualTo(INVENTORY.replace("  x-k3s-m-3: 192.168.7.13\n", ""));
  }

  @Test
  void nothingIsRemovedWithoutAYesOrIfTheOthersNeedTheMember() {
    assertThat(remove(FakeRemote.survey(hosts, 3))).isEmpty();
    assertThat(done).containsExactly("x-k3s-m-3 volumes");

    view.yes = true;
    hosts.get(2).exits.put("leave", ExitCode.REFUSED);
    assertThat(remove(FakeRemote.survey(hosts, 3))).isEmpty();
    assertThat(done).contains("x-k3s-m-3 leave").doesNotContain("x-k3s-m-3 remove all");
    assertThat(inventory()).isEqualTo(INVENTORY);
  }

  /** The program is removed first, and it would be needed to leave. */
  @Test
  void anInterruptedRemovalContinuesAfterTheMemberHasLeft() {
    view.yes = true;
    list(1, 2);
    hosts.get(2).look.remove(PROGRAM);

    assertThat(remove(FakeRemote.survey(hosts, 3))).isPresent();

    assertThat(done).contains("x-k3s-m-3 remove all").doesNotContain("x-k3s-m-3 leave");
    assertThat(inventory()).doesNotContain("x-k3s-m-3");
  }

  @Test
  void anotherMemberRemovesOneWhosePiIsGone() {
    view.yes = true;
    assertThat(remove(FakeRemote.survey(hosts, 2)).orElseThrow().missing()).isEmpty();
    assertThat(done)
        .containsExactly(
            "x-k3s-m-1 keeps",
            "x-k3s-m-1 leave",
            "x-k3s-m-1 delete node",
            "x-k3s-m-1 del /etcd-bootstrap/system/x-k3s-m-3",
            "x-k3s-m-1 del /etcd-bootstrap/disk/x-k3s-m-3");
    assertThat(view.said).contains("x-k3s-m-1: removing x-k3s-m-3 from the cluster");
    assertThat(inventory()).doesNotContain("x-k3s-m-3");
  }

  /** Its data would be missing to the others, although nobody counts on an agent. */
  @Test
  void anAgentThatIsAMemberTooLeavesAsAMember() {
    listAsAgent(3);
    view.yes = true;
    hosts.get(2).exits.put("leave", ExitCode.REFUSED);
    assertThat(remove(FakeRemote.survey(hosts, 3))).isEmpty();
    assertThat(done).contains("x-k3s-m-3 leave").doesNotContain("x-k3s-m-3 remove all");
    assertThat(seed.read(AgentList.FILE)).isPresent();

    hosts.get(2).exits.clear();
    assertThat(remove(FakeRemote.survey(hosts, 3))).isPresent();
    assertThat(inventory()).doesNotContain("x-k3s-m-3");
    assertThat(seed.read(AgentList.FILE)).isEmpty();
  }

  @Test
  void aMemberThatOnlyEtcdListsLeavesToo() {
    seed.replace(
        ClusterSpec.FILE,
        Content.of(INVENTORY.replace("  x-k3s-m-3: 192.168.7.13\n", "")),
        Folder.Access.ALL);
    listAsAgent(3);
    view.yes = true;

    assertThat(remove(FakeRemote.survey(hosts, 3))).isPresent();

    assertThat(done).containsSubsequence("x-k3s-m-3 leave", "x-k3s-m-3 remove all");
    assertThat(seed.read(AgentList.FILE)).isEmpty();
  }

  @Test
  void anAgentIsRemovedEvenIfNoMemberAnswers() {
    seed.replace(AgentList.FILE, Content.of("pods: root@192.168.7.14\n"), Folder.Access.ALL);
    FakeRemote agent = new FakeRemote(4, done);
    HostSurvey alone = new HostSurvey(List.of(agent.reached()), List.of());
    Destination typed = agent.reached().destination();
    view.yes = true;

    assertThat(remove(typed, alone)).isPresent();

    assertThat(done).containsExactly("x-k3s-m-4 volumes", "x-k3s-m-4 remove all");
    assertThat(seed.read(AgentList.FILE)).isEmpty();
  }

  @Test
  void theNodeOfAnAgentThatIsOffIsDeleted() {
    seed.replace(AgentList.FILE, Content.of("pods: root@192.168.7.14\n"), Folder.Access.ALL);

    assertThat(remove(Destination.of("pods"), FakeRemote.survey(hosts, 3))).isPresent();

    assertThat(done).contains("x-k3s-m-1 delete node", "x-k3s-m-1 del /etcd-bootstrap/disk/pods");
    assertThat(view.said).anyMatch(said -> said.contains("K3s there would join again"));
    assertThat(seed.read(AgentList.FILE)).isEmpty();
  }

  @Test
  void namesTheNodeThatStaysListedWhileK3sRunsNowhere() throws IOException {
    view.yes = true;
    for (FakeRemote host : hosts) {
      host.look.remove("k3s-runs yes");
      host.says.put("minions", FailingQuestions.stored("node"));
      host.exits.put("delete node", 1);
    }

    assertThat(remove(FakeRemote.survey(hosts, 2))).isPresent();

    assertThat(view.said)
        .anyMatch(said -> said.startsWith("warning: K3s still lists the node x-k3s-m-3."));
  }

  @Test
  void noHostIsCleanedBeforeItHasLeft() {
    List<ReachedHost> all = FakeRemote.reached(hosts);
    assertThatThrownBy(() -> MemberGate.toErase(all.get(2), all.subList(0, 2)))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("still lists it as a member");
    hosts.forEach(host -> host.says.remove("members"));
    assertThatThrownBy(() -> MemberGate.toErase(all.get(2), all.subList(0, 2)))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("no quorum can confirm");
  }

  private void listAsAgent(int host) {
    seed.replace(
        AgentList.FILE,
        Content.of("x-k3s-m-%1$d: \"root@192.168.7.1%1$d\"\n".formatted(host)),
        Folder.Access.ALL);
  }

  @Test
  void aHostOfAnotherClusterIsLeftAlone() {
    Birth other = Birth.of(ExampleCluster.spec(3), "x", "2026-12-01T00:00:00Z", "x-k3s-m-3");
    hosts.get(2).seed.put(Birth.FILE, other.toContent());
    assertThatThrownBy(() -> remove(FakeRemote.survey(hosts, 3)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("belongs to another cluster");
    assertThat(done).isEmpty();
  }

  @Test
  void theClusterIsGivenUpOnceAllHostsAreClean() {
    RemoveCluster removal = new RemoveCluster(line(), clock);
    HostSurvey all = FakeRemote.survey(hosts, 3);
    HostSurvey none = new HostSurvey(List.of(), List.of());
    assertThat(removal.remove(FakeRemote.survey(hosts, 2), none)).isFalse();
    view.typed = "yes";
    assertThat(removal.remove(all, none)).isFalse();
    assertThat(done).doesNotContain("x-k3s-m-1 remove cluster");

    view.typed = "k3s";
    hosts.get(1).exits.put("remove", 1);
    assertThatThrownBy(() -> removal.remove(all, none))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("not everything could be removed");
    assertThat(view.said).contains("The cluster is only partly removed.");
    assertThat(seed.read(Birth.FILE)).isPresent();

    hosts.get(1).exits.clear();
    assertThat(removal.remove(all, none)).isTrue();
    assertThat(seed.read(Birth.FILE)).isEmpty();
    assertThat(seed.names()).anyMatch(Birth::isEarlierFile).contains(ClusterSpec.FILE);
    assertThat(folder.resolve("snapshots").toFile().list()).anyMatch(f -> f.endsWith(".db"));
  }

  /** The third Pi answers, or is gone. */
  @ParameterizedTest
  @ValueSource(ints = {3, 2})
  void failsOrRemovesTheSameIfAQuestionFails(int reached) {
    FailingQuestions.check(
        folder,
        place -> {
          RemovalTest fresh = new RemovalTest();
          return fresh.job(
              place, () -> fresh.remove(FakeRemote.survey(fresh.hosts, reached)).isPresent());
        });
  }

  @Test
  void failsOrRemovesTheSameClusterIfAQuestionFails() {
    HostSurvey none = new HostSurvey(List.of(), List.of());
    FailingQuestions.check(
        folder,
        place -> {
          RemovalTest fresh = new RemovalTest();
          return fresh.job(
              place,
              () ->
                  new RemoveCluster(fresh.line(), clock)
                      .remove(FakeRemote.survey(fresh.hosts, 3), none));
        });
  }

  /** Returns a removal whose result is what it changed, and whether it warned of the volume. */
  private FailingQuestions.Job job(Path place, BooleanSupplier removal) throws IOException {
    folder = place;
    startCluster();
    view.yes = true;
    view.typed = "k3s";
    for (FakeRemote host : hosts) {
      host.says.put("minions", FailingQuestions.stored("node"));
      host.says.put("persistentvolumes", FailingQuestions.stored("volume"));
    }
    hosts.get(2).says.put("volumes", "volume 12000 pvc-0a_home_photos");
    return new FailingQuestions.Job(
        hosts,
        () ->
            removal.getAsBoolean()
                ? Optional.of(
                    List.of(changes(), inventory(), view.said.toString().contains("home/photos")))
                : Optional.empty());
  }

  /** Returns the changes without their hosts, since any member can make most of them. */
  private List<String> changes() {
    return done.stream()
        .map(what -> what.replaceFirst("\\S+ ", ""))
        .filter(what -> what.matches("keeps|leave|remove .*|delete node"))
        .sorted()
        .toList();
  }
}
