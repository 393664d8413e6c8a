package io.github.etcdbootstrap.hosts.support;

import static io.github.etcdbootstrap.hosts.support.JobCluster.AGENT;
import static io.github.etcdbootstrap.hosts.support.JobCluster.MEMBERS;
import static io.github.etcdbootstrap.hosts.support.JobCluster.NEW;
import static io.github.etcdbootstrap.hosts.support.JobCluster.NODES;
import static io.github.etcdbootstrap.hosts.support.JobCluster.THIRD;
import static io.github.etcdbootstrap.hosts.support.JobRow.Cost.FILES;
import static io.github.etcdbootstrap.hosts.support.JobRow.Cost.MAJORITY;
import static io.github.etcdbootstrap.hosts.support.JobRow.Cost.WRITES;

import io.github.etcdbootstrap.Phrases;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** The jobs that change the members, data, keys or settings of etcd. */
final class EtcdJobs {
  private static final String SETTING_UP = "x-k3s-m-[123]: .*setting up etcd";
  private static final String OWN = "ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 ";
  private static final String IS_HEALTHY = OWN + "etcdctl --command-timeout=30s get x";
  private static final String NEXT_VERSION = "3.5.35";

  /** Succeeds on a member that trusts nothing of the CA that {@link #rememberCa} has seen. */
  private static final String HAS_NEW_CA =
      "! grep -qF $(cat /root/old-ca) $ETCDCTL_CACERT && " + IS_HEALTHY;

  /** Leaves 60 MB of free space in the database. */
  private static final String FILL =
      """
      head -c 1200000 /dev/zero | tr '\\0' x >/tmp/value
      for i in $(seq 50); do etcdctl --command-timeout=60s put filler </tmp/value || exit; done
      revision=$(etcdctl put filler none -w fields | sed -n 's/"Revision" : //p')
      etcdctl --command-timeout=60s compact --physical $revision
      """;

  private EtcdJobs() {}

  static List<JobRow> all() {
    return List.of(
        new JobRow("remove-member", "--remove x-k3s-m-3 --yes")
            .removing(THIRD)
            .without(BadDay.HOST_TYPED, "it names its host anyway")
            .warning("home/photos", FILES)
            .middle(Phrases.LEAVES_THE_CLUSTER)
            .done(cluster -> !isVoter(cluster, THIRD) && isClean(cluster, THIRD)),
        new JobRow("restore-survivor", "--restore --yes")
            .after(EtcdJobs::loseTwoCards)
            .middle(Phrases.COPYING_DATA_TO_RESTORE + "|" + Phrases.STARTING_CLUSTER_FROM)
            .doneOn(MEMBERS, IS_HEALTHY),
        new JobRow("restore-backup", "--restore backup.db")
            .after(EtcdJobs::saveBackup)
            .answering("k3s")
            .warning(Phrases.THIS_RESTORES, MAJORITY, WRITES)
            .middle(Phrases.STOPPING_ETCD)
            .doneOn(MEMBERS, OWN + "etcdctl get state | grep -x saved"),
        new JobRow("stolen-pi", "--stolen x-k3s-m-3 --yes")
            .after(EtcdJobs::stealThird)
            .removing(THIRD)
            .warning(Phrases.IT_IS_INTERRUPTED, MAJORITY)
            .warning("x-k3s-m-3 " + Phrases.IS_REMOVED, FILES)
            .middle(Phrases.NEW_CA_STEP + " 2")
            .done(cluster -> !isVoter(cluster, THIRD) && haveNewCa(cluster, List.of(1, 2))),
        new JobRow("stolen-laptop", "--stolen --yes")
            .after(EtcdJobs::rememberCa)
            .middle(Phrases.NEW_CA_STEP + " 2")
            .done(cluster -> haveNewCa(cluster, MEMBERS)),
        new JobRow("remove-cluster", "--remove")
            .removing(AGENT)
            .answering("k3s")
            .without(BadDay.HOST_TYPED, "that is the job remove-member")
            .warning(Phrases.THIS_DELETES_K3S, MAJORITY, WRITES, FILES)
            .endingK3s()
            .middle(Phrases.REMOVING_K3S_AND_ETCD)
            .done(cluster -> NODES.stream().allMatch(host -> isClean(cluster, host))),
        new JobRow("add-member", Laptop.login(NEW))
            .after(cluster -> cluster.newCards(NEW))
            .changingCluster()
            .middle("x-k3s-m-5: .*" + Phrases.SETTING_UP_ETCD)
            .done(cluster -> isVoter(cluster, NEW)),
        new JobRow("etcd-version", "--etcd " + NEXT_VERSION)
            .after(cluster -> cluster.laptop.want(NEXT_VERSION))
            .changingCluster()
            .middle(SETTING_UP)
            .doneOn(
                MEMBERS, OWN + "etcdctl endpoint status | grep -F ', %s,'".formatted(NEXT_VERSION)),
        new JobRow("new-ca", "--yes")
            .after(EtcdJobs::rotateCa)
            // `up` asks about the test's writer, which is not a member.
            .answering("yes")
            .middle(Phrases.NEW_CA_STEP + " 2")
            .done(cluster -> haveNewCa(cluster, MEMBERS)),
        new JobRow("defrag", "--defrag")
            .after(cluster -> cluster.on(1, FILL))
            .changingCluster()
            .middle("MB → ")
            .doneOn(MEMBERS, "[ $(stat -c %s /var/lib/etcd/member/snap/db) -lt 30000000 ]"),
        new JobRow("alert", "--alert-file address")
            .after(EtcdJobs::chooseAlertCommand)
            .changingCluster()
            .middle("x-k3s-m-[123]: .*copying")
            .doneOn(MEMBERS, "grep -rqF /bin/cat /etc/etcd-bootstrap /etc/etcd"),
        new JobRow("new-cluster", "--wait 5")
            .from(JobCluster.Stage.BARE)
            .middle(SETTING_UP)
            .doneOn(MEMBERS, IS_HEALTHY));
  }

  /** Asks the first or the second member, since one of them may be off. */
  static boolean isVoter(JobCluster cluster, int host) {
    String listed = "%setcdctl member list | grep ', %s, .*false$'";
    return MEMBERS.stream()
        .limit(2)
        .anyMatch(member -> cluster.holds(member, listed.formatted(OWN, TestHosts.name(host))));
  }

  private static boolean isClean(JobCluster cluster, int host) {
    return cluster.holds(host, "[ ! -e /var/lib/etcd/member ] && [ ! -e /usr/local/bin/k3s ]");
  }

  /**
   * Leaves the member that is off on some days as the only one with data. As the leader it has all
   * acknowledged writes, while the laptop has an older snapshot.
   */
  private static void loseTwoCards(JobCluster cluster) {
    cluster.volume().copy();
    cluster.etcd.lead(JobCell.OFF);
    cluster.newCards(1, THIRD);
  }

  private static void saveBackup(JobCluster cluster) {
    String save = "etcdctl put state saved; %setcdctl snapshot save /root/backup.db".formatted(OWN);
    cluster.on(1, save + " && etcdctl put state later");
    try {
      Path backup = cluster.hosts.disk(1).resolve("root/backup.db");
      Files.copy(backup, cluster.home().resolve("backup.db"), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void rememberCa(JobCluster cluster) {
    // The last full line of a certificate is a part of its signature.
    String remember = "grep -x '.\\{64\\}' $ETCDCTL_CACERT | tail -n 1 | grep . >/root/old-ca";
    MEMBERS.forEach(host -> cluster.on(host, remember));
  }

  private static boolean haveNewCa(JobCluster cluster, List<Integer> members) {
    return members.stream().allMatch(host -> cluster.holds(host, HAS_NEW_CA));
  }

  private static void stealThird(JobCluster cluster) {
    rememberCa(cluster);
    cluster.etcd.loseMember(THIRD);
  }

  private static void rotateCa(JobCluster cluster) {
    rememberCa(cluster);
    cluster.laptop.run("certs", "rotate", "--seed", "seed").expect(0);
  }

  private static void chooseAlertCommand(JobCluster cluster) {
    try {
      Files.writeString(cluster.home().resolve("address"), "/bin/cat\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
