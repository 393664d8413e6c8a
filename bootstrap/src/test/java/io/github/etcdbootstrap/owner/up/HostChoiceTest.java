package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.seed.SshLogins;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.HostSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests to which hosts `up` connects. */
class HostChoiceTest {
  private static final String INVENTORY =
      "cluster: edge\nmembers: {x-k3s-m-1: 192.168.7.11, x-k3s-m-2: 192.168.7.12}\n";

  @TempDir private Path folder;

  /** The hosts by their ssh login. */
  private final Map<String, ModelPi> there = new TreeMap<>();

  /** The hosts of each survey. */
  private final List<String> looks = new ArrayList<>();

  @BeforeEach
  void on() throws IOException {
    Files.writeString(folder.resolve("cluster.yml"), INVENTORY);
    for (int host = 1; host <= 3; host++) {
      there.put("root@192.168.7.1" + host, ModelFleets.bare().pi(host));
    }
  }

  private HostSurvey look(List<Destination> hosts) {
    looks.add(String.join(" ", hosts.stream().map(Destination::toString).toList()));
    return new HostSurvey(
        hosts.stream()
            .filter(to -> there.containsKey(to.login()))
            .map(to -> ReachedHost.of(to, there.get(to.login()).connect()))
            .toList(),
        hosts.stream()
            .filter(to -> !there.containsKey(to.login()))
            .map(to -> new HostSurvey.Missing(to, new Problem(to + " is off", "")))
            .toList());
  }

  private HostSurvey visit(String... named) {
    UpSeed seed = new UpSeed(OwnersFolder.at(folder.toString()), null, "", Optional.empty());
    List<Destination> hosts = Stream.of(named).map(Destination::of).toList();
    TypedCommand line = new TypedCommand(List.of(), hosts, Duration.ZERO, UnfinishedCommand.NONE);
    return new HostSearch(seed, line, null, null, false, null).surveyAll(this::look);
  }

  @Test
  void connectsToAllMembersWhenAHostIsAdded() {
    assertThat(visit("root@192.168.7.13").hosts()).hasSize(3);
    assertThat(looks).containsExactly("root@192.168.7.13", "root@192.168.7.11 root@192.168.7.12");
  }

  @Test
  void connectsToEachHostOnce() {
    there.put("pi1", there.remove("root@192.168.7.11"));
    assertThat(visit("pi1", "root@192.168.7.12").hosts()).hasSize(2);
    there.remove("root@192.168.7.12");
    assertThat(visit("pi1", "root@192.168.7.12").missing()).hasSize(1);
    assertThat(looks).hasSize(2);
  }

  /** Another machine may have added a member. */
  @Test
  void connectsToMembersThatOnlyTheHostsKnow() {
    String newer = INVENTORY.replace("}", ", x-k3s-m-3: 192.168.7.13}");
    ModelPi host = there.get("root@192.168.7.12");
    SeedRevision revision =
        SeedRevision.NONE
            .next(Map.of(), List.of())
            .next(Map.of("cluster.yml", Content.of(newer)), List.of());
    host.write(Layout.PRIVATE_SEED + "/cluster.yml", newer.strip());
    host.write(Layout.PRIVATE_SEED + "/" + SeedRevision.FILE, revision.toContent().text());
    assertThat(visit().hosts()).hasSize(3);
    assertThat(looks).containsExactly("root@192.168.7.11 root@192.168.7.12", "root@192.168.7.13");
  }

  /** A name in ~/.ssh/config may lead to another machine by now. */
  @Test
  void doesNotAddAnotherMachineAtAMembersAddress() throws IOException {
    Files.writeString(folder.resolve(SshLogins.FILE), "x-k3s-m-2: pi2\n");
    there.put("pi2", there.get("root@192.168.7.13"));
    HostSurvey survey = visit();
    assertThat(survey.hosts()).hasSize(1);
    assertThat(survey.missing())
        .extracting(missing -> missing.problem().cause())
        .containsExactly(
            "pi2: this is x-k3s-m-3, which is not a member in " + folder + "/cluster.yml");
  }
}
