package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A member that etcd has and cluster.yml lacks. Deleting a line removes nothing, so it still counts
 * towards the quorum.
 *
 * @param name its name, or its peer URL if it has never started
 * @param address empty if etcd knows it by a name that does not resolve
 */
public record UnlistedMember(
    String name, EtcdId id, Optional<IpAddress> address, boolean votes, State state) {

  /** The states, in the order in which members can be removed: all that stay must be up. */
  public enum State {
    NEVER_STARTED,
    DOWN,
    NOT_ASKED,
    UP
  }

  /**
   * Returns the members of these statuses that cluster.yml lacks, in the order of {@link State}.
   */
  public static List<UnlistedMember> among(List<MemberStatus> statuses, ClusterSpec spec) {
    return statuses.stream()
        .filter(status -> !status.member().isIn(spec))
        .filter(status -> spec.members().stream().noneMatch(m -> status.answersAt(m.address())))
        .map(UnlistedMember::of)
        .sorted(Comparator.comparing(UnlistedMember::state))
        .toList();
  }

  /** Counts the voters among these members together with the lines of cluster.yml. */
  public static Quorum quorumWithInventory(List<UnlistedMember> unlisted, List<Member> lines) {
    return Quorum.ofInventoryAndUnlisted(
        lines, unlisted.stream().filter(UnlistedMember::votes).map(UnlistedMember::name).toList());
  }

  private static UnlistedMember of(MemberStatus status) {
    ListedMember member = status.member();
    return new UnlistedMember(
        SafeText.text(member.label()),
        member.id(),
        ListedMember.addressIn(status.endpoint()),
        !member.learner(),
        stateOf(status));
  }

  private static State stateOf(MemberStatus status) {
    if (!status.member().published()) {
      return State.NEVER_STARTED;
    } else if (!status.wasAsked()) {
      return State.NOT_ASKED;
    }
    return status.version().isEmpty() ? State.DOWN : State.UP;
  }

  public boolean hasRun() {
    return state != State.NEVER_STARTED;
  }

  public boolean isDown() {
    return state == State.DOWN || state == State.NEVER_STARTED;
  }

  public String cause() {
    if (state == State.NEVER_STARTED) {
      String effect = votes ? "still counts towards the quorum" : "keeps others from joining";
      return name + " was added but never started, and " + effect;
    }
    return name
        + " is a member of etcd, but is not in cluster.yml"
        + (votes ? ": it still counts towards the quorum" : "");
  }

  /**
   * Returns the two ways to make etcd and cluster.yml agree.
   *
   * @param removal the command that removes this member, as the reader has to type it
   */
  public List<Remedy> remedies(Remedy removal) {
    if (state == State.NEVER_STARTED) {
      return List.of(Remedy.of("start it, or type on a member: etcdctl member remove " + id));
    }
    String line = name + ": " + address.map(IpAddress::value).orElse("ADDRESS");
    return List.of(
        removal.after("to remove it: "),
        Remedy.of("or, to keep it, put its line back into cluster.yml: " + line));
  }

  /** Returns the first advice for a cluster that has no quorum without these members. */
  public static String switchOn(List<String> names) {
    return "switch %s on again: a member that is deleted from cluster.yml still votes, and only a quorum can remove it"
        .formatted(Enumeration.and(names));
  }

  /** Returns the line that tells `up`, which knows the commands of its machine. */
  public String data() {
    return "%s %s %s %s %s"
        .formatted(id, address.map(IpAddress::value).orElse("-"), votes, state, name);
  }

  /** Reads {@link #data}; empty for any other text. */
  public static Optional<UnlistedMember> read(String data) {
    String[] words = data.strip().split(" ", 5);
    return words.length < 5 ? Optional.empty() : Parse.of(any -> parse(words), data);
  }

  private static UnlistedMember parse(String[] words) {
    return new UnlistedMember(
        SafeText.text(words[4]),
        EtcdId.parse(words[0]),
        IpAddress.read(words[1]),
        Boolean.parseBoolean(words[2]),
        State.valueOf(words[3]));
  }
}
