package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A Pi that the seed, etcd or K3s names, with what each of them and the Pi itself say.
 *
 * @param member its entry in cluster.yml
 * @param status its entry in etcd's list of members
 */
record KnownPi(
    String name,
    Optional<Member> member,
    Optional<MemberStatus> status,
    Optional<K3sNode> node,
    K3s k3s,
    PiReading reading) {
  /** The state of K3s on a Pi. */
  enum K3s {
    /** The Pi is meant for etcd alone. */
    NONE,
    READY,
    UNKNOWN,
    STOPPED,
    NOT_READY,
    /** It is installed, but has no node. */
    NOT_LISTED,
    /** It has a node, but is not installed. */
    MISSING;

    boolean isDown() {
      return this != NONE && this != READY && this != UNKNOWN;
    }

    String word() {
      return this == NONE ? "" : name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  Optional<Vitals> vitals() {
    return reading.vitals();
  }

  /** Returns false for a K3s agent. */
  boolean isForEtcd() {
    return member.isPresent() || status.isPresent();
  }

  /** Returns true if its etcd was asked, and gave no answer. */
  boolean hasSilentEtcd() {
    return status.filter(MemberStates::isSilent).isPresent();
  }

  boolean hasLeader() {
    return status.filter(MemberStatus::hasLeader).isPresent();
  }

  /** Returns true if there is no sign of life from the Pi, by ssh or by etcd. */
  boolean isOff() {
    return !reading.isOn()
        && (isForEtcd() ? status.isEmpty() || hasSilentEtcd() : reading.isSilent());
  }

  boolean isK3sServer() {
    boolean isAgent =
        vitals().flatMap(Vitals::k3sService).filter("k3s-agent"::equals).isPresent()
            || node.filter(listed -> listed.arguments().indexOf("agent") == 0).isPresent();
    return node.filter(K3sNode::isServer).isPresent() || isForEtcd() && k3s != K3s.NONE && !isAgent;
  }

  Overview.Pi row() {
    return new Overview.Pi(
        name,
        status.map(MemberStatus::state).orElse(member.isPresent() ? "no member" : ""),
        k3s.word(),
        node.flatMap(K3sNode::version).map(K3sVersion::text).orElse(""),
        reading);
  }

  static List<String> names(List<KnownPi> pis) {
    return pis.stream().map(KnownPi::name).toList();
  }
}
