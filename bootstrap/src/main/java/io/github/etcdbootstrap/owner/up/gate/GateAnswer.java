package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.core.text.KeyLines;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import java.util.Optional;

/**
 * The answer of the script `gate` on one member.
 *
 * @param self the state of that member: `up`, `down` or `unknown`
 * @param down the other voters that are not up
 * @param voters the number of voters; empty if etcd gave no list
 */
record GateAnswer(boolean isPermitted, String self, List<String> down, Optional<Integer> voters) {
  /** With fewer voters, the others are no majority. */
  private static final int LEAST_VOTERS = 3;

  private enum Key {
    PERMIT,
    VOTERS,
    DOWN,
    SELF
  }

  static GateAnswer of(ReachedHost host) {
    return host.question("the state of etcd's members", HostScript.GATE.call())
        .answer(GateAnswer::parse);
  }

  private static Optional<GateAnswer> parse(String text) {
    KeyLines<Key> lines = new KeyLines<>(Key.class, text);
    if (!lines.has(Key.PERMIT)) {
      return Optional.empty();
    }
    return Optional.of(
        new GateAnswer(
            lines.all(Key.PERMIT).equals(List.of("yes")),
            lines.first(Key.SELF).orElse("unknown"),
            lines.all(Key.DOWN),
            lines.number(Key.VOTERS).map(Long::intValue)));
  }

  boolean isUp() {
    return self.equals("up");
  }

  /** Returns true if neither its own etcd nor any other has answered that member. */
  boolean knowsNothing() {
    return self.equals("unknown") && voters.isEmpty();
  }

  /** Returns what follows from this answer for another member. */
  GateAnswer about(String member) {
    List<String> others = down.stream().filter(name -> !name.equalsIgnoreCase(member)).toList();
    return new GateAnswer(others.isEmpty(), "unknown", others, voters);
  }

  Optional<Integer> smallCluster() {
    return voters.filter(count -> count < LEAST_VOTERS);
  }

  Problem problem(ReachedHost host) {
    if (down.isEmpty()) {
      return host.problem(
          "not taken down, because etcd cannot tell whether the other members are up",
          host.shell("rc-service etcd restart")
              .after(
                  "repair the cluster with `up`, then run the same command again. If etcd hangs there: "));
    }
    String names = String.join(", ", down);
    return host.problem(
        "not taken down, because %s %s down: etcd could lose its quorum"
            .formatted(names, down.size() == 1 ? "is" : "are"),
        "switch on or repair %s with `up`, then run the same command again".formatted(names));
  }
}
