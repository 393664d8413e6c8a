package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdict on K3s' own deployments, on nodes from other host names, and on lost leases. */
class K3sVerdictTest {
  private final MadeUpCluster cluster = new MadeUpCluster(3, 0);

  private String screen() {
    return cluster.overview().verdict() + cluster.overview().findings();
  }

  private void deploy(String name, int wanted, int available, int minutesAgo) {
    Instant changed = cluster.world.clock.now().minusSeconds(60L * minutesAgo);
    SystemDeployment.readIfWithoutPods(
            KubernetesObjects.deployment(name, wanted, available, changed))
        .ifPresent(cluster.withoutPods::add);
  }

  private static K3sNode node(String name, int host, boolean isReady, String... arguments) {
    return new K3sNode(name, "192.168.7." + host, Optional.empty(), List.of(arguments), isReady);
  }

  @ParameterizedTest
  @CsvSource({
    "coredns, 1, 0, 11, Failure, true",
    "coredns, 1, 0, 9, All is well, true",
    "coredns, 1, 0, -600, Failure, true",
    "coredns, 3, 2, 99, All is well, false",
    "traefik, 0, 0, 99, All is well, false",
    "photos, 1, 0, 99, All is well, false"
  })
  void judgesOnlyK3sOwnDeploymentsThatWantPods(
      String name, int wanted, int available, int minutes, String verdict, boolean isNamed) {
    deploy(name, wanted, available, minutes);

    assertThat(screen()).startsWith(verdict);
    assertThat(screen().contains("describe replicasets,pods -l k8s-app=kube-dns"))
        .isEqualTo(isNamed);
  }

  @Test
  void withoutTraefikNoIngressAnswers() {
    deploy("traefik", 1, 0, 1);

    assertThat(screen()).contains("so no Ingress answers");
  }

  @Test
  void aDeploymentWithTheNameOfADisabledOneIsTheOwners() {
    deploy("local-path-provisioner", 1, 0, 99);
    cluster.nodes.set(
        0, node("x-k3s-m-1", 11, true, "server", "--disable", "traefik,local-storage"));

    assertThat(screen()).startsWith(Phrases.ALL_IS_WELL);
  }

  @Test
  void listsTheVolumesOfADeadPiAndPointsToTheManual() {
    cluster.stopEtcd(3);
    assertThat(screen()).doesNotContain("home/photos");

    cluster.switchOff(3);
    assertThat(screen())
        .contains(
            "until x-k3s-m-3 is back: home/photos\n",
            "\"While a Pi is dead\" in docs/volume-restores.md");
    assertThat(Path.of("../docs/volume-restores.md")).content().contains("## While a Pi is dead\n");
  }

  @Test
  void aDeadPiWithoutVolumesCostsNone() {
    cluster.switchOff(2);

    assertThat(screen()).doesNotContain("home/photos");
  }

  @Test
  void aNodeFromAnEarlierNameIsANote() {
    cluster.nodes.set(2, node("x-k3s-m-3", 13, true));
    cluster.nodes.addAll(
        0,
        List.of(node("kitchen", 13, false), node("attic", 21, false), node("x-k3s-a-1", 21, true)));
    cluster.ofVolumes.add(new VolumeStatus.Finding("kitchen", "its copy has never run", true));

    assertThat(screen())
        .startsWith(Phrases.ALL_IS_WELL)
        .contains("K3s on 4", "kubectl delete node kitchen", "kubectl delete node attic");
  }

  @Test
  void aNodeThatRunsUnderAnotherNameIsNotDeleted() {
    cluster.nodes.set(2, node("x-k3s-m-3", 13, false));
    cluster.nodes.add(0, node("kitchen", 13, true));

    assertThat(screen())
        .startsWith("Failure: K3s runs on x-k3s-m-3 under")
        .doesNotContain("delete");
  }

  @Test
  void aLostLeaseGetsTheManualsLineAndThenAFasterCard() {
    cluster.answer("x-k3s-m-1", "exiting k3s does not stay up", "k3s-lost-lease yes");
    assertThat(screen()).contains("leaderelection lost", K3sFindings.LONGER_LEASES);
    assertThat(Path.of("../docs/k3s.md"))
        .content()
        .satisfies(
            page ->
                assertThat(page.replaceAll("\\\\\n +", "")).contains(K3sFindings.LONGER_LEASES));

    cluster.nodes.set(
        0,
        node(
            "x-k3s-m-1",
            11,
            true,
            "server",
            "--kube-scheduler-arg",
            "leader-elect-renew-deadline=40s"));
    assertThat(screen()).contains("host replace-card x-k3s-m-1");
  }

  @ParameterizedTest
  @CsvSource({"none, 'Failure: flannel is off', false", "vxlan, 'Outage: K3s is down', true"})
  void namesAMissingNetworkPluginOnlyIfFlannelIsOff(
      String backend, String verdict, boolean advisesRestart) {
    deploy("coredns", 1, 0, 99);
    cluster.nodes.replaceAll(
        node ->
            new K3sNode(
                node.name(),
                node.address(),
                node.version(),
                List.of("server", "--flannel-backend", backend),
                K3sNode.Readiness.NO_NETWORK,
                node.copies()));

    assertThat(screen()).startsWith(verdict);
    assertThat(screen().contains("rc-service k3s restart")).isEqualTo(advisesRestart);
  }

  @ParameterizedTest
  @CsvSource({
    "hostname localhost, echo x-k3s-m-1 >/etc/hostname",
    "k3s-argument --node-name=localhost, set `node-name` to x-k3s-m-1"
  })
  void serversWithOneNameShareANode(String reported, String remedy) {
    cluster.nodes.subList(0, 2).clear();
    cluster.nodes.add(node("localhost", 12, true, "server"));
    cluster.answer("x-k3s-m-1", reported);
    assertThat(screen())
        .contains("x-k3s-m-1 and x-k3s-m-2 share one node", remedy)
        .doesNotContain("K3s is down");

    cluster.readings.remove("x-k3s-m-1");
    assertThat(screen()).contains("Any other server called localhost shares");
  }
}
