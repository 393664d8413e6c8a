package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import io.github.etcdbootstrap.owner.up.seed.PreflightResult;
import io.github.etcdbootstrap.owner.up.seed.SeedChanges;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which birth the next `up` gives to the hosts if the last one was interrupted before the
 * first members could start.
 */
class InterruptedBirthTest {
  @TempDir private Path top;
  private final List<ModelPi> hosts = ModelFleets.bare().pis.subList(0, 3);
  private OwnersFolder folder;

  @BeforeEach
  void interruptedBeforeTheFirstStart() {
    folder = OwnersFolder.at(top.resolve("seed").toString());
    up(3);
  }

  private UpSeed seed() {
    OwnersFolder authority = OwnersFolder.at(top.resolve("seed-ca").toString());
    return new UpSeed(
        folder, SeedMaker.quiet(folder, authority, new SystemClock()), "k3s", Optional.empty());
  }

  /** Runs `up` until this number of hosts have their files. Returns the token of its birth. */
  private String up(int given) {
    UpSeed seed = seed();
    List<ReachedHost> reached = ReachedHosts.of(hosts);
    assertThat(PreflightResult.otherClusters(reached, seed)).isEmpty();
    Optional<Content> inventory =
        seed.spec().isEmpty() ? Optional.of(seed.inventory(reached)) : Optional.empty();
    HostSurvey survey = new HostSurvey(reached, List.of());
    ClusterSpec spec =
        seed.update(new PreflightResult(survey, inventory, List.of()), SeedChanges.NONE);
    seed.history().collect(reached, "2026-01-01T00:00:00Z");
    for (int i = 0; i < given; i++) {
      ReachedHost host = reached.get(i);
      host.receive(
          HostFiles.of(
              host,
              Inventory.memberOf(spec, host),
              spec,
              folder.asSeed(),
              Optional.empty(),
              Optional.empty()));
    }
    return seed.history().token();
  }

  private Birth birth() {
    return seed().history().birth().orElseThrow();
  }

  @Test
  void aBirthThatOnlySomeHostsHaveStays() {
    String token = birth().token();
    hosts.get(2).newCard();
    assertThat(up(3)).isEqualTo(token);
    assertThat(folder.names()).noneMatch(Birth::isEarlierFile);
  }

  /** The owner corrects an address, and that `up` is interrupted too. */
  @Test
  void aHostThatStillHasAReplacedBirthIsKnown() {
    String first = birth().token();
    Content corrected =
        Content.of(folder.read(ClusterSpec.FILE).orElseThrow().text().replace("7.13", "7.33"));
    folder.replace(ClusterSpec.FILE, corrected, Folder.Access.ALL);
    hosts.get(2).address = "192.168.7.33";

    assertThat(up(1)).isNotEqualTo(first);
    String last = up(3);

    assertThat(birth().matches(seed().spec().orElseThrow())).isTrue();
    assertThat(hosts)
        .allMatch(host -> OwnersMachine.seedOn(host).get(Birth.FILE).text().contains(last));
    assertThat(up(3)).isEqualTo(last);
  }

  /** A card died while the first members waited for each other. */
  @Test
  void theOthersWaitForNobodyWhoseCardIsDead() {
    String first = birth().token();
    seed().history().recordStart();
    hosts.get(2).newCard();

    String second = up(3);
    assertThat(second).isNotEqualTo(first);
    assertThat(up(3)).isEqualTo(second);
  }

  /**
   * The founders have met, so the one whose card died may have started. The power cut has damaged
   * the mark of another one.
   */
  @Test
  void aBirthStaysOnceAMemberMayHaveStarted() {
    Birth first = birth();
    seed().history().recordStart();
    Founder met = first.founders().get(0);
    hosts.get(0).report("file " + Mark.fileName(met.name().value(), met.id(), Mark.State.MET));
    hosts.get(2).newCard();

    assertThat(up(3)).isEqualTo(first.token());
  }

  /** After all cards were lost, the new ones got the birth, and that `up` was interrupted too. */
  @Test
  void aBirthOnNewCardsDoesNotShowThatNobodyHasStarted() {
    String first = birth().token();
    seed().history().recordStart();
    hosts.forEach(host -> host.newCard());
    assertThat(up(3)).isEqualTo(first);
    assertThat(up(3)).isEqualTo(first);
  }
}
