package io.github.etcdbootstrap.hosts.support;

import static io.github.etcdbootstrap.hosts.support.JobCluster.AGENT;
import static io.github.etcdbootstrap.hosts.support.JobCluster.BLANK;
import static io.github.etcdbootstrap.hosts.support.JobCluster.NODES;
import static io.github.etcdbootstrap.hosts.support.JobCluster.THIRD;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.JobsHostsTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The jobs that restart Pis or change their cards. */
final class MachineJobs {
  private static final String DRAINING = "x-k3s-m-[123]: draining its node";

  /** The file is gone after a boot. */
  private static final String MARK_BOOT = "touch /run/same-boot";

  private static final String HAS_RESTARTED = "[ ! -e /run/same-boot ]";
  private static final String RUNS_K3S = "k3s kubectl get nodes | grep \"^$(hostname) Ready\"";

  /** Lets a host take its name and address from its card, as Alpine does. */
  private static final String NETWORKING =
      """
      mkdir -p etc/init.d
      cat >etc/init.d/networking <<'END'
      #!/sbin/openrc-run
      depend() {
        provide net
      }
      start() {
        hostname -F /etc/hostname
        ip addr flush dev eth0
        ifup eth0
      }
      END
      chmod 755 etc/init.d/networking
      """;

  private MachineJobs() {}

  static List<JobRow> all() {
    return List.of(
        new JobRow("reboot-one", "--reboot x-k3s-m-3 --yes")
            .after(MachineJobs::markBoots)
            .middle(DRAINING)
            .done(cluster -> cluster.holds(THIRD, HAS_RESTARTED)),
        new JobRow("switch-off", "--reboot x-k3s-m-3 --off --yes")
            .after(MachineJobs::markBoots)
            .middle(cluster -> !cluster.isOn(THIRD))
            .meanwhile(MachineJobs::switchThirdOn)
            .then(MachineJobs::switchThirdOn)
            .done(cluster -> cluster.holds(THIRD, HAS_RESTARTED)),
        new JobRow("update", "--update --yes")
            .after(cluster -> offerNewKernel(cluster, NODES))
            .changingCluster()
            .middle("x-k3s-m-[123]: " + Phrases.UPDATING_ITS_PACKAGES)
            .doneOn(NODES, "[ $(uname -r) = 6.2-rpi ]"),
        new JobRow("replace", "--replace x-k3s-m-3 --yes")
            .after(cluster -> cluster.on(THIRD, "touch /root/old-card"))
            .middle(DRAINING)
            .then(MachineJobs::replaceCardIfOff)
            .done(MachineJobs::isOldCardOutOfUse),
        new JobRow("reboot-all", "--reboot --yes")
            .after(MachineJobs::markBoots)
            .changingCluster()
            .middle(DRAINING)
            .doneOn(NODES, HAS_RESTARTED),
        new JobRow("shutdown", "cluster shutdown --yes")
            .without(BadDay.HOST_TYPED, "it takes no host")
            .warning(Phrases.THIS_STOPS_ALL_PODS, JobRow.Cost.MAJORITY)
            .middle(cluster -> isGoingOff(cluster, AGENT))
            .then(MachineJobs::switchOnAfterShutdown)
            .done(cluster -> NODES.stream().allMatch(host -> hasGoneOff(cluster, host))),
        new JobRow("new-card", "")
            .after(MachineJobs::loseThirdCard)
            .middle("x-k3s-m-3: .*" + Phrases.SETTING_UP_ETCD)
            .doneOn(List.of(THIRD), RUNS_K3S),
        new JobRow("spare", "--spare x-k3s-m-3 --wait 120")
            .after(MachineJobs::insertSpareCard)
            .changingCluster()
            .middle(Phrases.ERASING_THE_CARD)
            .done(cluster -> cluster.holds(BLANK, RUNS_K3S)),
        new JobRow("install", "--install --wait 120 " + Laptop.login(BLANK))
            .after(MachineJobs::insertUnknownCard)
            .changingCluster()
            .answering(TestHosts.name(BLANK))
            .middle(Phrases.ERASING_THE_CARD)
            .done(cluster -> EtcdJobs.isVoter(cluster, BLANK)));
  }

  private static boolean isGoingOff(JobCluster cluster, int host) {
    return cluster.holds(host, "[ -e /run/etcd-bootstrap/shutdown ]");
  }

  /** Waits as the owner waits for the green light, if the Pi has begun to shut down. */
  private static boolean hasGoneOff(JobCluster cluster, int host) {
    if (!cluster.holds(host, "[ ! -e /run/etcd-bootstrap/shutdown ]")) {
      Wait.until(
          TestHosts.name(host) + " is off", Duration.ofMinutes(3), () -> !cluster.isOn(host));
    }
    return !cluster.isOn(host);
  }

  private static void switchOnAfterShutdown(JobCluster cluster) {
    NODES.stream().filter(host -> hasGoneOff(cluster, host)).toList().forEach(cluster.hosts::boot);
  }

  private static void markBoots(JobCluster cluster) {
    NODES.forEach(host -> cluster.on(host, MARK_BOOT));
  }

  private static void switchThirdOn(JobCluster cluster) {
    if (isSwitchedOff(cluster)) {
      cluster.hosts.boot(THIRD);
    }
  }

  private static boolean isOldCardOutOfUse(JobCluster cluster) {
    awaitEndOfShutdown(cluster);
    return !cluster.holds(THIRD, "[ -e /root/old-card ]");
  }

  /** Waits as the owner waits for the green light: `up` ends once ssh no longer answers. */
  private static void awaitEndOfShutdown(JobCluster cluster) {
    Wait.pass(
        Duration.ofMinutes(2),
        () -> !cluster.isOn(THIRD) || cluster.laptop.ssh(THIRD, "true").exit() == 0);
  }

  private static void replaceCardIfOff(JobCluster cluster) {
    awaitEndOfShutdown(cluster);
    if (isSwitchedOff(cluster)) {
      cluster.newCards(THIRD);
    }
  }

  /** Returns whether the third Pi is off, and not just between the two halves of a restart. */
  private static boolean isSwitchedOff(JobCluster cluster) {
    Wait.pass(Duration.ofSeconds(5), () -> cluster.isOn(THIRD));
    return !cluster.isOn(THIRD);
  }

  static void offerNewKernel(JobCluster cluster, List<Integer> hosts) {
    AlpineOnLaptop alpine = AlpineOnLaptop.of(cluster.laptop, JobsHostsTest.class);
    hosts.forEach(host -> cluster.on(host, "/opt/ssh/apk/install"));
    alpine.release(2);
  }

  /** The card dies just after its volume was copied, so no file has to be lost. */
  private static void loseThirdCard(JobCluster cluster) {
    cluster.volume().copy();
    cluster.newCards(THIRD);
  }

  private static void insertSpareCard(JobCluster cluster) {
    cluster.volume().copy();
    cluster.hosts.powerCut(THIRD);
    prepareCard(cluster, "--spare");
    cluster.hosts.boot(BLANK);
  }

  /** Inserts a card that this laptop does not know, and so does not erase without `--install`. */
  private static void insertUnknownCard(JobCluster cluster) {
    prepareCard(cluster, TestHosts.name(BLANK) + "=" + TestHosts.address(BLANK));
    TestFolder.remove(cluster.laptop.seed("cards.yml"));
    cluster.hosts.boot(BLANK);
  }

  static Path prepareCard(JobCluster cluster, String kind) {
    TestHosts.requireOwnKernel(JobsHostsTest.class);
    Path image = cluster.hosts.blankCard(BLANK);
    cluster
        .laptop
        .run("card", kind, "--to", "" + image, "--key", "" + cluster.laptop.key())
        .expect(0);
    String lines = cluster.equipment(image.resolve("../../given").normalize()) + NETWORKING;
    LocalCommand.run(Map.of(), Duration.ofMinutes(1), List.of("sh", "-ec", lines)).expect(0);
    return image;
  }
}
