package io.github.etcdbootstrap.member.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Mark.State;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeHost;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import io.github.etcdbootstrap.member.plan.ObservedHost;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contents of the seed, and whether it is shared by all members. */
class SeedObserverTest extends ObservedHost {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "vfat     | 8:0   | ''",
        "vfat     | 179:0 | /media/usb is on the same disk as /",
        "tmpfs    | 0:31  | /media/usb is in memory (tmpfs)",
        "nfs4     | 0:40  | ''",
        "9p       | 179:0 | ''",
        "virtiofs | 0:41  | ''",
      })
  void aSharedSeedHasItsOwnDisk(String type, String disk, String why) {
    HostPath place = HostPath.of(FakeSeed.PLACE);
    world.host.mounts.put(place, FakeHost.mount(FakeSeed.PLACE, type, disk, "X"));

    assertThat(observe().seed().whyNotShared()).isEqualTo(why);
    assertThat(observe().seed().shared()).isEqualTo(why.isEmpty());
  }

  @Test
  void aSeedOnTheDatasOwnDiskIsNotShared() {
    world.host.mounts.put(
        ExampleCluster.DATA,
        new Host.Mount(ExampleCluster.DATA, "ext4", true, Set.of("8:0"), "X", "x", 1));

    assertThat(observe().seed().whyNotShared())
        .isEqualTo("/media/usb is on the same disk as /var/lib/etcd");
  }

  @Test
  void aReadOnlySeedIsNotShared() {
    world.seed.writable = false;

    assertThat(observe().seed().whyNotShared()).isEqualTo("/media/usb is read-only");
  }

  @Test
  void theCopyOnTheCardIsNotShared() {
    world.seed.standsInFor = Optional.of("no seed found");

    assertThat(observe().seed().whyNotShared())
        .isEqualTo("it is " + Phrases.COPY_KEPT_ON_THIS_CARD);
    assertThat(observe().seed().isKeptCopy()).isTrue();
  }

  @Test
  void anUnreadableBirthIsNotAMissingOne() {
    world.seed.files.put(Birth.FILE, Content.of("token: \"k3s"));

    assertThat(observe().seed().birth()).isEmpty();
    assertThat(observe().seed().unreadableBirth()).isPresent();
  }

  /** An older seed was copied over this one. */
  @Test
  void aBirthThatWasGivenUpIsRefused() {
    born();
    world.seed.files.put("birth-20261201T000000.yml", ExampleCluster.EARLIER_BIRTH.toContent());
    assertThat(observe().seed().birth()).contains(ExampleCluster.BIRTH);

    world.seed.files.put(Birth.FILE, ExampleCluster.EARLIER_BIRTH.toContent());

    assertThat(observe().seed().birth()).isEmpty();
    assertThat(Spelled.text(observe().seed().unreadableBirth().orElseThrow().remedy()))
        .startsWith(
            "if `restore` was interrupted, run it again; otherwise delete that file (rm"
                + " /media/usb/")
        .contains(", then run first on a healthy member, ");
  }

  @Test
  void onlyMarksAreReadFromTheirFolders() {
    marked(ExampleCluster.BIRTH, State.INTENDED);
    text(Layout.DATA_DISK, "SERIAL-1\n");
    text(Layout.MARKS.child("x-k3s-m-1-d23d84f4e3d4ac93.started"), "");
    world.seed.files.put("members/README.txt", Content.of("x"));
    world.seed.files.put("members/x-k3s-m-2-ac6538479921669f.left", Content.of("cut"));

    Facts facts = observe();

    assertThat(facts.card().marks())
        .extracting(Mark::state)
        .containsExactly(State.INTENDED, State.STARTED);
    assertThat(facts.card().marks().get(1).details()).isEmpty();
    assertThat(facts.seed().marks()).extracting(Mark::state).containsExactly(State.LEFT);
  }
}
