package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All machines of the cluster that were reached. */
record Machines(List<Machine> all) {
  /** Time for the list of packages over a slow line. */
  private static final Duration LONGEST_LOOK = Duration.ofMinutes(5);

  /** Lists agents first, and the leader of etcd last, so that it changes only once. */
  static Machines of(List<ReachedHost> members, List<ReachedHost> agents) {
    K3sNodes nodes =
        K3sNodes.ofAny(members.stream().filter(host -> host.report().isHealthy()).toList());
    Stream<Machine> first =
        agents.stream().map(host -> new Machine(host, false, nodes.node(host).map(K3sNode::name)));
    Stream<Machine> last =
        members.stream()
            .sorted(Comparator.comparing(host -> host.report().isLeader()))
            .map(host -> new Machine(host, true, nodes.node(host).map(K3sNode::name)));
    return new Machines(Stream.concat(first, last).toList());
  }

  Machines with(Machine changed) {
    return new Machines(
        all.stream()
            .map(one -> one.destination().equals(changed.destination()) ? changed : one)
            .toList());
  }

  Machines without(Machine gone) {
    return new Machines(
        all.stream().filter(one -> !one.destination().equals(gone.destination())).toList());
  }

  Stream<Machine> members() {
    return all.stream().filter(Machine::isMember);
  }

  /** Asks all machines for their state again, and leaves out those that do not answer now. */
  Machines again() {
    HostSurvey survey = new HostSurvey(all.stream().map(Machine::host).toList(), List.of()).again();
    return new Machines(
        all.stream()
            .flatMap(one -> survey.only(one.destination()::equals).hosts().stream().map(one::with))
            .toList());
  }

  /**
   * Returns a healthy member that can be asked while this machine restarts, or itself if it is
   * alone.
   *
   * @throws HostFailure if no member is healthy
   */
  ReachedHost memberBeside(Machine machine) {
    return healthyBeside(machine)
        .findFirst()
        .orElseThrow(
            () ->
                new HostFailure(
                    "no member of etcd is healthy", "switch all Pis on, then run `up`"));
  }

  /** Returns the pods on a machine; empty if it has no node of K3s, or no server runs. */
  Optional<NodeDrainer> podsOf(Machine machine) {
    List<ReachedHost> servers =
        healthyBeside(machine).filter(host -> host.report().runsK3s()).toList();
    return machine
        .node()
        .filter(any -> !servers.isEmpty())
        .map(node -> new NodeDrainer(servers, node));
  }

  List<ReachedHost> healthyWithout(Machine machine) {
    return without(machine).healthyBeside(machine).toList();
  }

  /** Lists the healthy members, and this machine last. */
  private Stream<ReachedHost> healthyBeside(Machine machine) {
    return members()
        .filter(one -> !one.isDown())
        .sorted(Comparator.comparing(one -> one.destination().equals(machine.destination())))
        .map(Machine::host);
  }

  /**
   * Lets pods in again on a machine that this program has closed, through any server that answers.
   *
   * @throws HostFailure if none does
   */
  void open(Machine machine) {
    if (machine.node().isPresent()) {
      podsOf(machine)
          .orElseThrow(
              () ->
                  machine.failure(
                      "no K3s server runs that could uncordon the node", "run `up` again"))
          .open();
    }
  }

  /**
   * Checks that K3s can spare this machine now; the gate speaks for etcd. Its own K3s need not be
   * ready: an update may have been interrupted there.
   *
   * @throws HostFailure if it cannot
   */
  void requireNotNeeded(Machine next) {
    List<String> others = without(next).all.stream().flatMap(one -> one.node().stream()).toList();
    for (K3sNode node : K3sNodes.of(memberBeside(next)).all()) {
      if (!node.isReady() && others.contains(node.name())) {
        throw new HostFailure(
            "the K3s node %s is not ready".formatted(node.name()), "run `up` to repair it");
      }
    }
    for (Machine one : all) {
      if (ask(one.host(), "copying").value("copying").isPresent()) {
        throw one.failure(
            "volumes of K3s are being copied or restored there",
            "run the same command again when that has finished");
      }
    }
  }

  /**
   * Runs an action of the script `update` that only reads.
   *
   * @throws HostFailure if that fails
   */
  static HostReport ask(ReachedHost host, String... words) {
    return new HostReport(
        host.ask("the state of its system", HostScript.UPDATE.call(words).within(LONGEST_LOOK)));
  }
}
