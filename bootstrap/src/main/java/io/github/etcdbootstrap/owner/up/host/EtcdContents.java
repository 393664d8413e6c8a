package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.ProtoMessage;
import io.github.etcdbootstrap.owner.up.ssh.HostQuery;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * K3s' nodes and volumes, and the notes about the machines, from a single question to etcd. Each
 * method throws {@link NoAnswer} unless its part is whole.
 */
public final class EtcdContents {
  private static final String NOTHING = "{\"header\":{}}\n{\"header\":{}}\ntokens";

  private final List<ReachedHost> members;
  private Optional<String> answer = Optional.empty();
  private Optional<K3sNodes> nodes = Optional.empty();

  /**
   * @param members asked in turn until one answers. Without any there is no cluster, and nothing in
   *     it
   */
  public EtcdContents(List<ReachedHost> members) {
    this.members = members;
  }

  /** Returns whether etcd answers, which takes a leader. */
  public boolean isKnown() {
    try {
      return !answer().isEmpty();
    } catch (HostFailure e) {
      return false;
    }
  }

  private synchronized String answer() {
    for (int i = 0; answer.isEmpty() && i < members.size(); i++) {
      try {
        HostQuery query = members.get(i).question("the data in etcd", HostScript.STORED.call());
        String remedy = "check that a quorum of members is on, then run the same command again";
        answer = Optional.of(query.withRemedy(remedy).answer());
      } catch (HostFailure e) {
        if (i == members.size() - 1) {
          throw e;
        }
      }
    }
    return answer.orElse(NOTHING);
  }

  private <T> T part(int index, String subject, Function<String, Optional<T>> parser) {
    return parser
        .apply((answer() + "\n\n\n").split("\n", 4)[index].strip())
        .orElseThrow(
            () ->
                new NoAnswer(
                    "etcd's list of %s cannot be parsed".formatted(subject),
                    "run the same command again"));
  }

  public synchronized K3sNodes nodes() {
    if (nodes.isEmpty()) {
      nodes =
          Optional.of(
              new K3sNodes(part(0, "nodes", json -> StoredObjects.parse(json, K3sNode::read))));
    }
    return nodes.get();
  }

  /** Returns the volumes on the disks of all nodes, also those made by hand. */
  public List<LocalVolume> volumes() {
    List<byte[]> all = part(1, "volumes", json -> StoredObjects.parse(json, EtcdContents::intact));
    return all.stream().flatMap(value -> LocalVolume.readAmong(all, value).stream()).toList();
  }

  /** Tells a damaged object from a volume of another kind, which {@link LocalVolume} skips too. */
  private static Optional<byte[]> intact(byte[] value) {
    return ProtoMessage.ofKubernetes(value)
        .filter(pv -> !pv.messages(2).isEmpty())
        .map(pv -> value);
  }

  /** Returns the ID of each token of `k3s token create`. The Secrets may be encrypted. */
  public List<String> tokenIds() {
    return part(2, "tokens", EtcdContents::tokenIds);
  }

  private static Optional<List<String>> tokenIds(String line) {
    if (!line.startsWith("tokens")) {
      return Optional.empty();
    }
    return Optional.of(
        Stream.of(line.split(" +")).skip(1).map(key -> key.replaceFirst(".*-", "")).toList());
  }

  public MaintenanceRecords notes() {
    return part(3, "notes", MaintenanceRecords::parse);
  }
}
