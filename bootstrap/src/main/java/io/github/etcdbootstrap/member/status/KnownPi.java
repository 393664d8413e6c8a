package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.status.VitalsFindings;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Remedy;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
    /** It works, but its node lacks the network plugin that replaces flannel. */
    NO_NETWORK,
    UNKNOWN,
    STOPPED,
    NOT_READY,
    /** It is installed, but has no node. */
    NOT_LISTED,
    /** It has a node, but is not installed. */
    MISSING;

    boolean isUp() {
      return this == READY || this == NO_NETWORK;
    }

    boolean isDown() {
      return this != NONE && !isUp() && this != UNKNOWN;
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

  /** Returns true if the K3s on this Pi cannot rely on its member. */
  boolean hasLostEtcd() {
    return isForEtcd()
        && (status
                .filter(own -> !own.wasAsked() || own.hasLeader() && !own.member().learner())
                .isEmpty()
            || keepsExiting(Layout.SERVICE));
  }

  /** Returns true for a member that cluster.yml does not list, and that has never started. */
  boolean isStray() {
    return member.isEmpty() && status.filter(own -> !own.member().published()).isPresent();
  }

  /** Returns true for a member that cluster.yml does not list, and that has run. */
  boolean isUnlisted() {
    return member.isEmpty() && status.isPresent() && !isStray();
  }

  boolean wasNotAsked() {
    return reading.contact() == PiReading.Contact.NOT_ASKED;
  }

  boolean says(Predicate<Vitals> fact) {
    return vitals().filter(fact).isPresent();
  }

  List<Finding> failedDisks() {
    return vitals().map(own -> new VitalsFindings(own).failedDisks()).orElse(List.of());
  }

  boolean keepsExiting(String service) {
    return vitals().filter(vitals -> vitals.keepsExiting(service)).isPresent();
  }

  /**
   * Returns the finding for a service that keeps exiting. Only its log or the kernel's has the
   * cause.
   */
  Finding exiting(FindingKind kind, String service, String logs) {
    Optional<Duration> uptime = vitals().flatMap(own -> own.sinceLastStartOf(service));
    String since =
        uptime.isPresent()
            ? ", and was last started %s ago".formatted(OverviewScreen.span(uptime.get()))
            : "";
    return new Finding(
            kind,
            Finding.Severity.WARNING,
            "%s does not stay up on %s: it has exited repeatedly%s. This warning ends once it has stayed up for half an hour"
                .formatted(service, name, since),
            shell(
                "unless you know why, as after a network outage: ",
                "dmesg | grep oom-kill; tail -n 20 %s".formatted(logs)))
        .about(name);
  }

  /** Returns words followed by a line for root's shell on this Pi, as the reader has to type it. */
  Remedy shell(String words, String line) {
    return there(Remedy.shell(line)).after(words);
  }

  /** Returns words followed by a command of this program for this Pi. */
  Remedy program(String words, String command) {
    return there(Remedy.program(command)).after(words);
  }

  /** Returns the advice for a Pi that has answered in some way, but not in time. */
  Remedy waitThenVerify() {
    return program("ask again in a minute. If that lasts, this measures its disk: ", "verify");
  }

  private Remedy there(Remedy command) {
    if (vitals().isPresent()) {
      return command.at(vitals().get().place());
    }
    return Remedy.of("on %s: %s", name, command.at(Place.of(name)));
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

  /**
   * Returns a command of etcdctl, typed on the best Pi: a working member, if possible one that was
   * asked.
   */
  static Remedy onAnyMember(List<KnownPi> pis, String line) {
    return pis.stream()
        .filter(pi -> pi.member().isPresent())
        .min(Comparator.comparing(KnownPi::hasLostEtcd).thenComparing(pi -> pi.vitals().isEmpty()))
        .orElseThrow()
        .shell("", line);
  }

  static Stream<Vitals> vitalsOf(List<KnownPi> pis) {
    return pis.stream().flatMap(pi -> pi.vitals().stream());
  }

  static List<K3sNode> nodesOf(List<KnownPi> pis) {
    return pis.stream().flatMap(pi -> pi.node().stream()).toList();
  }

  /** Returns true if `up` or a job is at work on these Pis now. */
  static boolean isUpRunning(List<KnownPi> pis) {
    return pis.stream().anyMatch(pi -> pi.says(Vitals::isLockedByUp));
  }

  /** Returns true if all Pis that were asked have booted within this time. */
  static boolean haveJustBooted(List<KnownPi> pis, Duration within) {
    return vitalsOf(pis)
        .flatMap(vitals -> vitals.uptime().stream())
        .max(Comparator.naturalOrder())
        .filter(longest -> longest.compareTo(within) < 0)
        .isPresent();
  }

  static List<String> names(List<KnownPi> pis) {
    return pis.stream().map(KnownPi::name).toList();
  }
}
