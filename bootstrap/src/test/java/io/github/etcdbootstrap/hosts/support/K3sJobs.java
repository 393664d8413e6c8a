package io.github.etcdbootstrap.hosts.support;

import static io.github.etcdbootstrap.hosts.support.JobCluster.AGENT;
import static io.github.etcdbootstrap.hosts.support.JobCluster.MEMBERS;
import static io.github.etcdbootstrap.hosts.support.JobCluster.NEW;
import static io.github.etcdbootstrap.hosts.support.JobCluster.NODES;
import static io.github.etcdbootstrap.hosts.support.JobCluster.THIRD;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.nio.file.Files;
import java.util.List;

/** The jobs that change K3s, its agents or its volumes. */
final class K3sJobs {
  private static final String NEXT_VERSION = "v1.35.1+k3s1";
  private static final String ADDRESS = "192.168.7.50";
  private static final String PHOTO = "/var/lib/rancher/k3s/storage/*_photos/first";

  private K3sJobs() {}

  static List<JobRow> all() {
    return List.of(
        new JobRow("k3s", "--k3s --yes")
            .from(JobCluster.Stage.ETCD)
            .middle(Phrases.ITS_NODE_IS_READY)
            .doneOn(MEMBERS, "k3s kubectl get nodes | grep \"^$(hostname) Ready\""),
        new JobRow("k3s-upgrade", "--k3s --yes --k3s-version " + NEXT_VERSION)
            .changingCluster()
            .middle(Phrases.UPGRADING_K3S)
            .doneOn(NODES, "k3s --version | grep -F " + NEXT_VERSION),
        new JobRow("k3s-options", "--k3s --yes --k3s-extra-args '--disable=runtimes'")
            .changingCluster()
            .middle("x-k3s-m-2: changing")
            .doneOn(MEMBERS, "grep -e --disable=runtimes /etc/init.d/k3s"),
        new JobRow("registries", "")
            .after(K3sJobs::writeRegistries)
            .changingCluster()
            .middle("x-k3s-m-2: changing")
            .doneOn(NODES, "grep mirror.example.org /etc/rancher/k3s/registries.yaml"),
        new JobRow("add-agent", "--agent " + Laptop.login(NEW))
            .after(cluster -> cluster.newCards(NEW))
            .changingCluster()
            .middle("x-k3s-m-5: .*K3s")
            .done(cluster -> isNode(cluster, NEW)),
        new JobRow("remove-agent", "--remove x-k3s-m-4 --yes")
            .removing(AGENT)
            .without(BadDay.HOST_TYPED, "it names its host anyway")
            .middle(Phrases.REMOVING_K3S)
            .done(cluster -> !isNode(cluster, AGENT)),
        new JobRow("k3s-address", "--k3s-address " + ADDRESS)
            .after(K3sJobs::offerKeepalived)
            .changingCluster()
            .middle(Phrases.SETTING_UP_K3S_ADDRESS)
            .doneOn(MEMBERS, "pidof keepalived && ping -c 1 -w 30 " + ADDRESS),
        new JobRow("volume-copies", "--volume-copies on")
            .after(cluster -> cluster.laptop.up("--volume-copies", "off").expect(0))
            .changingCluster()
            .middle("x-k3s-m-4: " + Phrases.ITS_NODE_IS_READY)
            .doneOn(NODES, "grep '^store ' /etc/etcd-bootstrap/volumes/settings"),
        new JobRow("restore-volume", "--restore-volume home/photos --yes")
            .after(cluster -> cluster.on(THIRD, "echo spoiled tree >$(ls %s)".formatted(PHOTO)))
            .changingCluster()
            .middle("home/photos")
            .done(cluster -> cluster.holds(THIRD, "grep -x tree " + PHOTO)));
  }

  private static boolean isNode(JobCluster cluster, int host) {
    return cluster.holds(THIRD, "k3s kubectl get nodes | grep " + TestHosts.name(host));
  }

  static void offerKeepalived(JobCluster cluster) {
    KeepalivedOnLaptop.into(cluster.laptop);
    MEMBERS.forEach(host -> cluster.on(host, KeepalivedOnLaptop.APK));
  }

  private static void writeRegistries(JobCluster cluster) {
    Unchecked.of(() -> Files.writeString(cluster.laptop.seed("registries.yaml"), Jobs.REGISTRIES));
  }
}
