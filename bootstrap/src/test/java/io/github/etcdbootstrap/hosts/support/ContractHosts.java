package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.up.contract.ContractFleet;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.Ssh;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The cluster of the jobs, reached through the port of `up`. */
public final class ContractHosts implements ContractFleet, AutoCloseable {
  private final JobCluster cluster = new JobCluster();
  private final Ssh ssh = cluster.laptop.connections();
  private final Clock clock = new SystemClock();
  private final Map<Integer, RemoteHost> open = new HashMap<>();

  public void build() {
    cluster.setUp();
    K3sJobs.offerKeepalived(cluster);
  }

  @Override
  public Commands.Outcome run(int pi, HostCall call) {
    try {
      return open.computeIfAbsent(pi, any -> ssh.connect(Destination.of(Laptop.login(pi)), false))
          .run(call);
    } catch (HostFailure e) {
      open.remove(pi);
      throw e;
    }
  }

  @Override
  public void up(String options) {
    cluster.laptop.up(options).expect(0);
  }

  @Override
  public Path seed() {
    return cluster.laptop.seed("");
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public boolean isOn(int pi) {
    return cluster.isOn(pi);
  }

  @Override
  public void cutPower(int pi) {
    open.remove(pi);
    cluster.etcd.loseMember(pi);
  }

  @Override
  public void switchOn(int pi) {
    cluster.hosts.boot(pi);
  }

  @Override
  public void newCard(int pi) {
    open.remove(pi);
    cluster.newCards(pi);
  }

  @Override
  public void inflict(int pi, LastingFault fault) {
    new SickHost(cluster.hosts, pi).inflict(fault);
  }

  @Override
  public void cure(int pi) {
    new SickHost(cluster.hosts, pi).cure();
  }

  @Override
  public Content insertImage() {
    String name = TestHosts.name(BLANK);
    Path image = MachineJobs.prepareCard(cluster, name + "=" + TestHosts.address(BLANK));
    byte[] overlay = Unchecked.of(() -> Files.readAllBytes(image.resolve(name + ".apkovl.tar.gz")));
    switchOn(BLANK);
    return Content.of(overlay);
  }

  @Override
  public void offerNewKernel(int pi) {
    MachineJobs.offerNewKernel(cluster, List.of(pi));
  }

  @Override
  public void close() {
    try (cluster) {
      ssh.close();
    }
  }
}
