package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.ListedMember;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.ManualPage;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the script of docs/bake.md in a chroot, as alpine-make-rootfs does, and boots the images.
 */
@Tag("cards")
@Covers({"docs/bake.md", "owner/bake/"})
class ImageBuildHostsTest {
  /**
   * Takes the root, the folder of the script, and its arguments. The builder's root is a plain
   * folder, for which the kernel lists no mount, so the card is copied. The build machine has the
   * name of a member.
   */
  private static final String BUILD =
      """
      card=$1 work=$2 root=$2.root; shift 2
      cp -ax "$card" "$root"
      unshare --mount --net --uts sh -ec '
        hostname x-k3s-m-2
        cd "$0"
        mount --rbind "$1/usr/lib/jvm" usr/lib/jvm
        mount --bind "$2" mnt
        mount -t proc none proc
        mount -t tmpfs none dev
        mknod -m 666 dev/null c 1 3; mknod dev/random c 1 8; mknod dev/urandom c 1 9
        shift 2
        env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin chroot . sh -c "cd /mnt && ./member.sh $*"
      ' "$root" "$card" "$work" "$@"
      tar -C "$root" -c etc usr/local usr/bin var | tar -C "$card" -xp
      rm -r "$root"
      """;

  @AutoClose
  private final TestCluster cluster =
      TestCluster.ofBareHosts(getClass(), 3, TestSeed.inFolderOfStick(), "--no-domain");

  @Test
  void threeImagesFormAClusterAndASecondRunRepairsOne() throws IOException {
    assertThat(cluster.run(1, "bake", "--root", "/").expect(2).err()).contains(Phrases.OWN_ROOT);
    Path work = cluster.seed.stick();
    Files.copy(Path.of("target/etcd-bootstrap.jar"), work.resolve("etcd-bootstrap.jar"));
    List<String> script =
        ManualPage.blocks("docs/bake.md", "## In an image build", "## One card").get(0);
    assertThat(Files.write(work.resolve("member.sh"), script).toFile().setExecutable(true))
        .isTrue();
    for (int host : cluster.all()) {
      cluster.hosts.unplug(host);
      cluster.hosts.powerCut(host);
      build(host, work);
    }

    cluster.hosts.boot(cluster.all());
    cluster.awaitHealthy(cluster.all());
    cluster.awaitVoters(1, TestSeed.FIRST);
    cluster.etcdctl(1, "put dinner pizza").expect(0);
    String before = ListedMember.idsByName(cluster, 1).get(TestHosts.name(3));
    cluster
        .hosts
        .shell(
            3, "rc-service etcd-bootstrap stop; rc-service etcd stop && rm -r /var/lib/etcd/member")
        .expect(0);
    cluster.hosts.exec(3, "sh", "-lc", "etcd-bootstrap").expect(0);

    cluster.awaitVoters(1, TestSeed.FIRST);
    assertThat(cluster.readFrom(3, "dinner")).isEqualTo("pizza");
    assertThat(ListedMember.idsByName(cluster, 1)).doesNotContainValue(before);
  }

  private void build(int host, Path work) throws IOException {
    Path card = cluster.hosts.cardOut(host);
    try {
      Files.writeString(card.resolve("etc/hostname"), "localhost\n");
      List<String> command =
          List.of(
              "sh",
              "-ec",
              BUILD,
              "sh",
              card.toString(),
              work.toString(),
              TestHosts.name(host),
              TestHosts.address(host),
              "192.168.7.1");
      LocalCommand.run(Map.of(), Duration.ofMinutes(5), command).expect(0);
      assertThat(card.resolve("etc/hostname")).hasContent(TestHosts.name(host));
    } finally {
      cluster.hosts.cardIn(host);
    }
  }
}
