package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.Loss;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member loses all or part of its data, or finds it in another state than it left it. */
@Tag("losses")
@Covers({"member/etcd/", "member/facts/", "member/membership/"})
class LossHostsTest extends Loss {
  private static final String MEMBER = DATA + "/member";

  LossHostsTest() {
    super(CURRENT, 3);
  }

  @Test
  @Tag("variants")
  void replacesAMemberWithANewCard() {
    isReplaced("new card", 2, () -> cluster.hosts.newCard(2));
  }

  @Test
  @Tag("variants")
  void replacesAStoppedMemberWithoutData() {
    isReplaced("data deleted while stopped", 3, () -> byHand(3, STOP + "rm -r " + DATA));
  }

  @Test
  @Tag("variants")
  void replacesAKilledMemberWithoutData() {
    isReplaced(
        "data deleted while running, etcd killed",
        1,
        () -> {
          byHand(1, "rm -r " + MEMBER);
          cluster.killEtcd(1);
        });
  }

  /** The other members may lack the last writes of a leader that dies. */
  @Test
  void replacesALeaderWithoutData() {
    int leader = leader();
    isReplaced(
        "data of the leader deleted, etcd killed",
        leader,
        () -> {
          byHand(leader, "rm -r " + MEMBER);
          cluster.killEtcd(leader);
        });
  }

  /** An interrupted `cp` has copied a part of the database, and nothing of the log. */
  @Test
  @Tag("variants")
  void replacesAMemberWhoseDataWasHalfCopied() {
    String half =
        "mkdir -p MEMBER/snap; mv MEMBER MEMBER.old; mkdir -p MEMBER/snap\n"
            + "head -c 100000 MEMBER.old/snap/db >MEMBER/snap/db; rm -r MEMBER.old\n";
    isReplaced("member/ half copied", 2, () -> byHand(2, STOP + half.replace("MEMBER", MEMBER)));
    isKeptAside(2, "snap/db");
  }

  @Test
  @Tag("variants")
  void repairsDataThatBelongsToRoot() {
    isRepaired(
        "data owned by root",
        3,
        () -> {
          byHand(3, "chown -R root:root " + DATA);
          cluster.killEtcd(3);
        });
  }

  /** A mount point can be neither renamed nor deleted. */
  @Test
  void replacesAMemberWhoseDataFolderIsAMountPoint() {
    String onto =
        "mkdir -p /srv/disk; cp -a DATA/. /srv/disk; chown etcd:etcd /srv/disk; chmod 700"
            + " /srv/disk\n"
            + "mount --bind /srv/disk DATA\n";
    byHand(1, STOP + onto.replace("DATA", DATA) + START);
    cluster.awaitHealthy(1);
    isReplaced("data deleted from a disk of its own", 1, () -> byHand(1, STOP + "rm -r " + MEMBER));
    assertThat(cluster.hosts.exec(1, "ls", "/srv/disk").out()).contains("member");
    cluster.hosts.exec(1, "grep", "-q", " " + DATA + " ", "/proc/self/mountinfo").expect(0);
    String back = "umount DATA; rm -r DATA; cp -a /srv/disk DATA; rm -r /srv/disk\n";
    byHand(1, STOP + back.replace("DATA", DATA) + START);
    cluster.awaitHealthy(1);
  }
}
