package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.Inventory;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Proves that the old keys are useless: a member's host offers them to all members, on their client
 * ports and peer ports.
 */
public record OldKeys(OwnersFolder folder, ClusterSpec spec, Progress view) {
  private static final HostPath THERE = HostPath.of("/run/etcd-bootstrap/stolen");

  /** Returns true if all members refuse the old keys. Otherwise, prints which ones accept them. */
  boolean areRefused(ReachedHost host) {
    HostResult ended = offer(host, OutputListener.NONE);
    if (!ended.succeeded()) {
      view.end();
      view.say(
          host.problem(
              "the old keys were not refused everywhere: " + ended.reason(),
              "make sure that all members are running, then run `up` again: it continues from here"));
    }
    return ended.succeeded();
  }

  /**
   * Lets a host offer the keys to all members.
   *
   * @param answers receives a line for each member and port
   */
  public HostResult offer(ReachedHost host, OutputListener answers) {
    view.step(host.destination(), "offering the old keys to all members");
    host.receive(keysFor(host));
    HostResult ended = host.program().run(answers, "certs", "refused", THERE.value());
    host.deleteLeftover(THERE, view);
    return ended;
  }

  /**
   * Returns the host that can offer the most of these keys: a stolen card has only its own.
   *
   * @throws BadInput if the folder has none
   */
  public ReachedHost bestOf(List<ReachedHost> hosts) {
    return hosts.stream()
        .filter(host -> !keysFor(host).isEmpty())
        .max(Comparator.comparing(host -> keysFor(host).size()))
        .orElseThrow(
            () ->
                new BadInput(
                    folder.nameOf(CertificateFiles.CLIENT) + " is missing",
                    "name a folder with the keys that must not work any more"));
  }

  /**
   * Returns the old keys for a host. Each host has its own, because a member only accepts a
   * certificate with the address that the connection comes from.
   */
  private List<NodeFile> keysFor(ReachedHost host) {
    CertificateFiles files =
        SeedCertificates.toCreate(folder.asSeed(), spec, Inventory.memberOf(spec, host).name());
    return files.withKeys().stream()
        .distinct()
        .flatMap(name -> Stream.of(name, CertificateFiles.keyOf(name)))
        .flatMap(
            name ->
                folder
                    .read(name)
                    .map(content -> new NodeFile(THERE.child(name), content, Ownership.root(0600)))
                    .stream())
        .toList();
  }
}
