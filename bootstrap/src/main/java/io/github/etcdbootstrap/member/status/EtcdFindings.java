package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.facts.PeerFault;
import io.github.etcdbootstrap.member.facts.UnresolvedNames;
import io.github.etcdbootstrap.member.membership.DisasterRecovery;
import io.github.etcdbootstrap.member.plan.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Compares etcd's members with those in cluster.yml, and judges each.
 *
 * @param spares the names of the spare cards
 */
record EtcdFindings(
    Session session, MemberStates members, List<KnownPi> pis, List<String> spares, Reader reader) {
  List<Finding> all() {
    List<Finding> findings =
        new ArrayList<>(new AlarmFindings(session, members, pis, reader).all());
    boolean isExplained = !findings.isEmpty();
    List<KnownPi> silent =
        where(pi -> pi.hasSilentEtcd() && isVoter(pi) && !(pi.isStray() && members.hasMajority()));
    if (isOnlyUnreachable()) {
      return List.of(unreachable(silent));
    }
    SilentMembers count = new SilentMembers(KnownPi.names(silent), members.quorum());
    if (!silent.isEmpty()) {
      findings.add(asCause(silence(silent, count), silent));
    }
    if (members.isAnyWithoutLeader() && members.unresolved().areAny()) {
      findings.add(unresolvedNames());
    } else if (!members.hasMajority() && count.hasMajority()) {
      findings.add(
          new Finding(
              FindingKind.ETCD_DOWN,
              Severity.OUTAGE,
              "etcd has no leader, so the cluster cannot work now",
              withoutLeader()));
    } else if (members.hasMajority() && !isExplained) {
      for (KnownPi pi : where(pi -> pi.status().isPresent() && !silent.contains(pi))) {
        ofMember(pi).ifPresent(found -> findings.add(asCause(found, List.of(pi))));
      }
    }
    unlisted()
        .forEach(member -> findings.add(Finding.of(member, session.world().seed().isOnCard())));
    absent().ifPresent(findings::add);
    findings.addAll(brokenLinks());
    otherVersion().ifPresent(findings::add);
    if (findings.isEmpty() && members.voters().size() == 2) {
      findings.add(twoMembers());
    }
    return findings;
  }

  private ClusterSpec spec() {
    return session.config().spec();
  }

  private Finding twoMembers() {
    return Finding.note("with two members, etcd stops if either Pi fails", Remedies.ADD_THIRD_PI);
  }

  /** Returns the members that cluster.yml lacks. One that never started has its own finding. */
  private List<UnlistedMember> unlisted() {
    return UnlistedMember.among(members.all(), spec()).stream()
        .filter(UnlistedMember::hasRun)
        .toList();
  }

  private Finding unresolvedNames() {
    Remedy remedy = UnresolvedNames.REMEDY;
    if (!reader.isOnPi()) {
      remedy =
          remedy.then(
              Remedy.of(
                  "\nif the Pis can resolve them, this prints the cause: %s", Remedies.NEEDS_UP));
    }
    if (members.hasMajority()) {
      return new Finding(
          FindingKind.ETCD_DOWN,
          Severity.FAILURE,
          "a member has no leader: " + members.unresolved().cause(),
          remedy);
    }
    return new Finding(
        FindingKind.ETCD_DOWN,
        Severity.OUTAGE,
        "etcd has no leader: " + members.unresolved().cause(),
        remedy);
  }

  private Remedy withoutLeader() {
    List<Remedy> steps = new ArrayList<>();
    if (!reader.isOnPi() && spec().needsNameServer()) {
      steps.add(
          Remedy.when(
              "if the Pis cannot resolve the names in %s: "
                  .formatted(spec().domain().orElseThrow()),
              "%s",
              UnresolvedNames.REMEDY));
    }
    steps.add(Remedy.of("check the network between the Pis, and " + PeerFault.OPEN_PORTS));
    if (!reader.isOnPi()) {
      steps.add(
          Remedy.when(
              "if their addresses have changed, or cluster.yml lacks a member, ",
              "this prints the way back: %s",
              Remedies.NEEDS_UP));
    }
    return Remedy.join("\n", steps);
  }

  private List<KnownPi> where(Predicate<KnownPi> which) {
    return pis.stream().filter(which).toList();
  }

  private Finding asCause(Finding finding, List<KnownPi> affected) {
    Impact impact = new Impact(pis, members);
    return finding.causing(affected.stream().map(impact::ofK3s).sorted().findFirst().orElseThrow());
  }

  private static boolean isVoter(KnownPi pi) {
    return pi.status().filter(status -> !status.member().learner()).isPresent();
  }

  private static boolean saysItWorks(KnownPi pi) {
    return pi.vitals().filter(Vitals::hasEtcdLeader).isPresent();
  }

  /** Returns true if a majority works by the Pis' own account, but does not answer this machine. */
  private boolean isOnlyUnreachable() {
    int working = where(pi -> isVoter(pi) && (pi.hasLeader() || saysItWorks(pi))).size();
    return !reader.isOnPi()
        && !members.hasMajority()
        && members.conflict().isEmpty()
        && members.quorum().isReachedBy(working);
  }

  private Finding unreachable(List<KnownPi> silent) {
    String why = silent.isEmpty() ? "" : errors(silent.get(0).status().orElseThrow());
    return new Finding(
        FindingKind.FROM_OUTSIDE,
        Severity.UNKNOWN,
        "etcd has a leader, but does not answer this machine on %s: %s"
            .formatted(Enumeration.and(KnownPi.names(silent)), why),
        Remedy.of(
            "let this machine reach port 2379 of the Pis; if it does: %s", Remedies.REPAIR_ALL));
  }

  private Finding silence(List<KnownPi> silent, SilentMembers count) {
    if (isAwaitingFirstMembers()) {
      String names = Enumeration.and(count.names());
      return new Finding(
          FindingKind.ETCD_DOWN,
          Severity.OUTAGE,
          "the cluster has not formed yet: it waits for " + names,
          Remedy.of("set up %s, unless you have: %s", names, Remedies.SET_UP_PIS));
    }
    // A Pi without a majority may be the one that is cut off, so `status` prints its connections.
    boolean isCutOff = reader.isOnPi() && !members.hasMajority();
    List<KnownPi> broken =
        silent.stream()
            .filter(pi -> !pi.isUnlisted())
            .filter(pi -> !isCutOff || pi.reading().isOn())
            .toList();
    Remedy remedy = broken.isEmpty() ? Remedy.NONE : repair(broken);
    List<String> unlisted = KnownPi.names(silent.stream().filter(KnownPi::isUnlisted).toList());
    if (!unlisted.isEmpty() && !count.hasMajority()) {
      String first = UnlistedMember.switchOn(unlisted);
      remedy = broken.isEmpty() ? Remedy.of(first) : remedy.after(first + "\n");
    }
    String cause = causeOfSilence(silent, count);
    String state = cause + ". " + count.consequence();
    if (!count.hasMajority()) {
      return new Finding(
          FindingKind.ETCD_DOWN, Severity.OUTAGE, "etcd has no quorum. " + state, remedy);
    }
    // The script for alerts asks only the members in cluster.yml.
    FindingKind kind =
        silent.stream().allMatch(pi -> pi.member().isPresent())
            ? FindingKind.ETCD_DOWN
            : FindingKind.MEMBER;
    return new Finding(kind, Severity.FAILURE, members.hasMajority() ? state : cause, remedy)
        .about(count.names());
  }

  private static String causeOfSilence(List<KnownPi> silent, SilentMembers count) {
    String names = Enumeration.and(count.names());
    if (silent.stream().allMatch(EtcdFindings::hangs)) {
      return "etcd on %s is slow or starting, or it hangs".formatted(names);
    }
    boolean areOn = silent.stream().allMatch(pi -> pi.reading().isOn() && !saysItWorks(pi));
    return areOn ? "etcd is down on " + names : count.silence();
  }

  /** Only a Pi can read the list of a member that has no leader. */
  private boolean isAwaitingFirstMembers() {
    boolean runsHere =
        members.all().stream()
            .anyMatch(
                status ->
                    status.isAt(session.config().self().address())
                        && status.contact() == MemberStatus.Contact.NO_LEADER);
    return reader.isOnPi()
        && runsHere
        && members.all().stream().noneMatch(status -> status.member().published());
  }

  /** Returns what brings these members back. A repair alone does so only if their Pis work. */
  private Remedy repair(List<KnownPi> broken) {
    Remedy repair = Remedies.repair(KnownPi.names(broken));
    for (KnownPi pi : broken) {
      if (!pi.failedDisks().isEmpty()) {
        return Remedy.of("once the disk of %s works: %s", pi.name(), repair);
      } else if (hangs(pi)) {
        return pi.waitThenVerify()
            .then("\n")
            .then(pi.shell("if it still does not answer then: ", "rc-service etcd restart"));
      } else if (pi.hasSilentEtcd() && saysItWorks(pi)) {
        return Remedy.of(
            "let this machine reach port 2379 of %s; if it does: %s", pi.name(), repair);
      }
    }
    List<KnownPi> unseen = broken.stream().filter(KnownPi::isOff).toList();
    List<String> names = KnownPi.names(unseen.stream().filter(pi -> !answers(pi)).toList());
    int off = names.size();
    if (off == 0) {
      return unseen.isEmpty() ? repair : waitThenRepair(unseen, repair);
    }
    Remedy newCards = Remedy.of(off == 1 ? "a new card" : "new cards");
    if (reader.usesUp()) {
      String card = "card " + (off == 1 ? names.get(0) : "NAME");
      newCards = newCards.then(Remedy.of(" (%s)", Remedies.needingUp(card)));
    }
    Remedy cards =
        spares.size() >= off ? Remedy.of(Enumeration.and(spares.subList(0, off))) : newCards;
    String check = "check power, cable and whether the address has changed";
    boolean needsRestore = !members.quorum().isReachedBy(members.quorum().size() - off);
    if (needsRestore) {
      return Remedy.of("%s; then: %s\n", check, repair)
          .then(
              Remedy.when(
                  "only if too many cards are dead for a quorum, ",
                  "put in %s; then: %s",
                  cards,
                  Remedies.withUpOr("cluster restore", DisasterRecovery.restore("", names))));
    }
    return Remedy.of("%s, or put in %s; then: %s", check, cards, repair);
  }

  /** Returns the advice for silent members whose Pis have only shown that they are on. */
  private static Remedy waitThenRepair(List<KnownPi> switchedOn, Remedy repair) {
    Remedy orFirewall =
        Remedy.when(
            "unless a firewall blocks TCP port 2379 or 2380, ", "this repairs etcd: %s", repair);
    // An etcd that is slow or starting accepts connections.
    if (switchedOn.stream().allMatch(EtcdFindings::refuses)) {
      return orFirewall;
    }
    String subject = switchedOn.size() == 1 ? "its Pi is" : "their Pis are";
    return Remedy.of(
        "%s on, and may be slow or starting: %s\n%s",
        subject, switchedOn.get(0).waitThenVerify(), orFirewall);
  }

  /** Returns true if the Pi of a silent member has shown on the network that it is on. */
  private static boolean answers(KnownPi pi) {
    return refuses(pi)
        || pi.status().filter(own -> own.contact() == MemberStatus.Contact.HOST_ONLY).isPresent();
  }

  private static boolean refuses(KnownPi pi) {
    return pi.status().filter(own -> PeerFault.isRefusal(errors(own))).isPresent();
  }

  /** A repair leaves a process alone that runs with the right settings. */
  private static boolean hangs(KnownPi pi) {
    return pi.hasSilentEtcd()
        && pi.says(Vitals::hasHungEtcd)
        && !pi.says(own -> own.etcdRefusals().findAny().isPresent())
        && !pi.keepsExiting(Layout.SERVICE);
  }

  private static String errors(MemberStatus status) {
    return SafeText.text(String.join("; ", status.errors()), 300);
  }

  private Optional<Finding> ofMember(KnownPi pi) {
    MemberStatus status = pi.status().orElseThrow();
    Remedy repair = repair(List.of(pi));
    if (pi.isStray()) {
      return Optional.of(
          new Finding(
                  FindingKind.MEMBER,
                  isVoter(pi) ? Severity.FAILURE : Severity.WARNING,
                  pi.name()
                      + " was added to etcd but never started. It is not in cluster.yml, and keeps others from joining",
                  KnownPi.onAnyMember(pis, "etcdctl member remove " + status.member().id()))
              .about(pi.name()));
    } else if (pi.keepsExiting(Layout.SERVICE) && !pi.hasSilentEtcd()) {
      return Optional.of(
          pi.exiting(FindingKind.MACHINE, "etcd", Layout.SERVICE_LOG + " " + Layout.LOG));
    } else if (pi.isUnlisted()) {
      // No run repairs it: it has to be removed or put back, which its own finding says.
      return Optional.empty();
    } else if (!status.healthy()) {
      String text = "%s is not healthy: %s".formatted(pi.name(), errors(status));
      String first =
          pi.hasLeader() || pi.hasSilentEtcd()
              ? ""
              : "check that it reaches port 2380 of the other Pis, then: ";
      FindingKind kind = pi.hasLeader() ? FindingKind.MEMBER : FindingKind.ETCD_DOWN;
      return Optional.of(
          new Finding(kind, Severity.FAILURE, text, repair.after(first)).about(pi.name()));
    } else if (hasOtherName(pi)) {
      String text =
          "etcd still knows %s as %s".formatted(pi.name(), SafeText.text(status.member().name()));
      return Optional.of(
          new Finding(FindingKind.MEMBER, Severity.WARNING, text, repair).about(pi.name()));
    } else if (status.member().learner()) {
      return Optional.of(
          new Finding(
                  FindingKind.MEMBER,
                  Severity.WARNING,
                  pi.name() + " has not finished joining",
                  repair)
              .about(pi.name()));
    }
    return Optional.empty();
  }

  /** A member has no name at all until its first start. */
  private static boolean hasOtherName(KnownPi pi) {
    String listed = pi.status().orElseThrow().member().name();
    return !listed.isEmpty() && !listed.equals(pi.name());
  }

  private Optional<Finding> absent() {
    List<KnownPi> absent = where(pi -> pi.member().isPresent() && pi.status().isEmpty());
    if (absent.isEmpty()) {
      return Optional.empty();
    }
    String text =
        "etcd has no member on %s. It has %d of the %d in cluster.yml."
            .formatted(
                Enumeration.and(KnownPi.names(absent)),
                spec().members().size() - absent.size(),
                spec().members().size());
    String name = absent.size() == 1 ? absent.get(0).name() : "NAME";
    Remedy remove =
        Remedies.withUpOr(
            "host remove " + name, Remedy.of("delete its line from cluster.yml on the stick"));
    Remedy ways =
        repair(absent)
            .then(
                Remedy.of("\nor, to do without %s: %s", absent.size() == 1 ? "it" : "one", remove));
    return Optional.of(
        asCause(new Finding(FindingKind.ETCD_DOWN, Severity.FAILURE, text, ways), absent));
  }

  /**
   * Two followers that cannot reach each other are healthy, until their leader fails. A Pi may have
   * listed its connections before its etcd had any, so its own report has to show a leader too.
   */
  private List<Finding> brokenLinks() {
    List<KnownPi> working =
        where(
            pi ->
                pi.member().isPresent() && pi.hasLeader() && (pi.wasNotAsked() || saysItWorks(pi)));
    List<Finding> findings = new ArrayList<>();
    for (int i = 0; i < working.size(); i++) {
      KnownPi one = working.get(i);
      for (KnownPi other : working.subList(i + 1, working.size())) {
        if (isCutOff(one, other) || isCutOff(other, one)) {
          findings.add(
              new Finding(
                      FindingKind.LINK,
                      Severity.FAILURE,
                      "%s and %s cannot reach each other".formatted(one.name(), other.name()),
                      "unless one of them is just starting, check the switch, the routes and the firewalls between them, for TCP port 2380")
                  .about(one.name() + "+" + other.name()));
        }
      }
    }
    return findings;
  }

  private static boolean isCutOff(KnownPi from, KnownPi to) {
    IpAddress address = to.member().orElseThrow().address();
    return from.vitals().filter(vitals -> !vitals.network().reaches(address)).isPresent();
  }

  private boolean runsOtherVersion(KnownPi pi) {
    Optional<EtcdVersion> running = pi.status().flatMap(own -> EtcdVersion.read(own.version()));
    return pi.member().isPresent()
        && running.isPresent()
        && !running.get().equals(spec().version());
  }

  private Optional<Finding> otherVersion() {
    List<String> names = KnownPi.names(where(this::runsOtherVersion));
    if (names.isEmpty()) {
      return Optional.empty();
    }
    String text =
        "etcd on %s is not the %s that cluster.yml names"
            .formatted(Enumeration.and(names), spec().version());
    return Optional.of(
        new Finding(FindingKind.ETCD_VERSION, Severity.WARNING, text, Remedies.repair(names))
            .about(names));
  }
}
