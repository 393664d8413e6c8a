package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.UnfinishedSetup;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.plan.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the answers with what the seed says should be there. Each thing is seen to be good, or
 * has a finding, or is named as not looked at.
 */
final class Verdict {
  /** A file that is in the seed from the start of a job until its end. */
  private record Job(String file, String text) {}

  private static final Job RESTORE =
      new Job(Seed.SNAPSHOTS + "/restore.yml", "a restore is not finished");
  private static final List<Job> JOBS =
      List.of(
          new Job(
              "stolen/stolen.yml", "a lockout is not finished, so the stolen keys may still work"),
          RESTORE,
          new Job(Seed.NEXT + "/" + CertificateFiles.CA, "the change to a new CA is not finished"));

  private final Session session;
  private final Answers answers;
  private final Reader reader;
  private final Instant now;
  private final List<KnownPi> pis;
  private final List<SecondNode> secondNodes;

  Verdict(Session session, Answers answers, Reader reader) {
    this.session = session;
    this.answers = answers;
    this.reader = reader;
    this.now = session.world().clock().now();
    PiRows rows =
        PiRows.of(
            session.config().spec(),
            answers,
            session.world().seed().read(Seed.REVISION).isPresent(),
            now);
    this.pis = rows.pis();
    this.secondNodes = rows.secondNodes();
  }

  /**
   * @param spares the names of the spare cards
   */
  Overview overview(List<String> spares, FileCheck files) {
    BackupState backups = new BackupState(session, pis, reader);
    ClusterFacts others = new ClusterFacts(session, answers.records(), pis, spares, reader);
    CertificateState certificates = new CertificateState(session, pis, answers.network(), reader);
    List<Overview.Fact> facts = new ArrayList<>(List.of(backups.fact()));
    facts.addAll(others.facts());
    facts.add(certificates.fact());
    SeedFindings seed = new SeedFindings(session, answers.members(), pis);
    Optional<Finding> misfit = seed.otherAuthority().or(seed::withoutTls);
    if (misfit.isPresent() || isCutOff()) {
      return new Overview(
          "", Optional.empty(), unknownRows(), facts, List.of(misfit.orElseGet(this::cutOff)));
    }
    Impact impact = new Impact(pis, answers.members());
    // Of findings that are equally grave the first is the verdict, so causes come before their
    // effects.
    List<Finding> findings =
        Stream.of(
                failedDisks(impact),
                unfinishedJobs(),
                new EtcdFindings(session, answers.members(), pis, spares, reader).all(),
                k3s(impact, files),
                certificates.findings(),
                new PiFindings(pis, files, now, reader).all(),
                backups.findings(),
                others.findings(),
                new DatabaseNotes(session, pis, answers.members().hasMajority()).all())
            .flatMap(List::stream)
            .map(this::withoutSecondUp)
            .toList();
    return new Overview(
        summary(),
        blindSpot(),
        pis.stream().map(KnownPi::row).toList(),
        facts,
        seed.withWrongAddress(findings));
  }

  private List<Finding> failedDisks(Impact impact) {
    List<Finding> disks = new ArrayList<>();
    for (KnownPi pi : pis) {
      pi.failedDisks().forEach(disk -> disks.add(disk.causing(impact.ofEtcd(pi))));
    }
    return disks;
  }

  /** Names the jobs that the seed lists as begun. */
  private List<Finding> unfinishedJobs() {
    Seed seed = session.world().seed();
    List<Finding> findings = new ArrayList<>();
    for (Job job : JOBS) {
      if (seed.read(job.file).isPresent()) {
        // A restore stops all members on purpose.
        boolean explainsOutage = job.equals(RESTORE) && !answers.members().hasMajority();
        findings.add(
            new Finding(
                    FindingKind.JOB,
                    explainsOutage ? Severity.OUTAGE : Severity.WARNING,
                    job.text,
                    Remedies.NEEDS_UP)
                .about(job.file));
      }
    }
    UnfinishedSetup setup = UnfinishedSetup.in(seed);
    if (!setup.isEmpty()) {
      findings.add(setup.finding(seed));
    }
    return findings;
  }

  private List<Finding> k3s(Impact impact, FileCheck files) {
    if (answers.records().isEmpty()) {
      return answers.members().hasMajority() ? List.of(slowEtcd()) : List.of();
    }
    Seed seed = session.world().seed();
    ClusterRecords records = answers.records().get();
    List<Finding> findings =
        new ArrayList<>(secondNodes.stream().map(SecondNode::finding).toList());
    findings.addAll(new K3sFindings(pis, records, impact, files, seed, reader).all());
    findings.addAll(new DeadPiVolumes(pis, records.volumes()).all());
    findings.addAll(new PodFindings(pis, records, now).all());
    try {
      Optional<SharedAddress> shared = Seed.k3sAddress(seed);
      findings.addAll(new K3sOptionNotes(pis, KnownPi.nodesOf(pis)).all(shared));
      shared
          .map(address -> new AddressFindings(address, pis))
          .ifPresent(address -> findings.addAll(address.all(answers.network().holder())));
    } catch (BadInput e) {
      e.problems()
          .forEach(
              why ->
                  findings.add(
                      new Finding(
                          FindingKind.UNREAD, Severity.UNKNOWN, why.cause(), why.remedy())));
    }
    return findings;
  }

  /** The records are read from the leader, and every read waits for its disk. */
  private Finding slowEtcd() {
    KnownPi leader =
        pis.stream()
            .min(Comparator.comparing(pi -> pi.status().filter(MemberStatus::isLeader).isEmpty()))
            .orElseThrow();
    return new Finding(
        FindingKind.UNREAD,
        Severity.UNKNOWN,
        "etcd is slow or starting: it has not answered a read in time",
        leader.waitThenVerify());
  }

  private Finding withoutSecondUp(Finding finding) {
    Remedy steps = finding.remedy().forReader(reader);
    boolean isAtWork =
        KnownPi.isUpRunning(pis) && steps.equals(Remedies.NEEDS_UP.forReader(reader));
    return finding.withRemedy(
        isAtWork ? Remedy.of("wait for the `up` or job that is running") : steps);
  }

  /** On another network, even a machine that refuses the login may be somebody else's. */
  private boolean isCutOff() {
    return !reader.isOnPi()
        && !answers.members().isAnyAnswering()
        && KnownPi.vitalsOf(pis).findAny().isEmpty();
  }

  private List<Overview.Pi> unknownRows() {
    return pis.stream()
        .map(
            pi ->
                new Overview.Pi(
                    pi.name(), pi.isForEtcd() ? "unknown" : "", "unknown", "", pi.reading()))
        .toList();
  }

  private Finding cutOff() {
    String first = SilentMembers.checkThisMachine() + ". If so, ";
    Remedy power =
        Remedy.of(
            "check their power and their switch%s\n%s",
            SilentMembers.AFTER_NEW_ROUTER, SilentMembers.IF_ALL_CARDS_ARE_DEAD);
    for (KnownPi pi : pis) {
      if (pi.reading().problem().isPresent()) {
        Problem ssh = pi.reading().problem().get();
        String reason = pi.reading().sshReason().map(" (%s)"::formatted).orElse("");
        return new Finding(
            FindingKind.FROM_OUTSIDE,
            Severity.UNKNOWN,
            "no Pi answers from this machine%s. %s".formatted(reason, ssh.cause()),
            (pi.reading().isOn() ? ssh.remedy() : power).after(first));
      }
    }
    String reason =
        pis.stream().anyMatch(pi -> pi.reading().isSilent())
            ? "ssh got no answer within %d s".formatted(StatusReader.PATIENCE.toSeconds())
            : "it has no ssh, and etcd is silent";
    return new Finding(
        FindingKind.FROM_OUTSIDE,
        Severity.UNKNOWN,
        "no Pi answers from this machine (%s)".formatted(reason),
        power.after(first));
  }

  private String summary() {
    long members = pis.stream().filter(KnownPi::hasLeader).count();
    long nodes = pis.stream().filter(pi -> pi.k3s() == KnownPi.K3s.READY).count();
    return "etcd runs on %d %s".formatted(members, members == 1 ? "Pi" : "Pis")
        + (nodes == 0 ? "" : ", and K3s on " + nodes);
  }

  /** Names what this machine has no way to see. What a single Pi does not tell is a finding. */
  private Optional<String> blindSpot() {
    String onPis = "disks, services, clocks and snapshots";
    List<KnownPi> real = pis.stream().filter(pi -> !pi.isStray()).toList();
    List<String> notAsked = KnownPi.names(real.stream().filter(KnownPi::wasNotAsked).toList());
    if (!reader.isOnPi() && notAsked.size() == real.size()) {
      return Optional.of("Not looked at, without ssh: %s.".formatted(onPis));
    }
    List<String> unseen = new ArrayList<>();
    if (!notAsked.isEmpty()) {
      unseen.add(
          reader.isOnPi()
              ? "any clock; disks, services and snapshots of the other Pis"
              : onPis + " of " + Enumeration.and(notAsked));
    }
    if (KnownPi.vitalsOf(pis).findAny().isPresent()
        && KnownPi.vitalsOf(pis).noneMatch(Vitals::isByRoot)) {
      unseen.add("snapshots, keys and `verify`, which only root can see");
    }
    return unseen.isEmpty()
        ? Optional.empty()
        : Optional.of("Not looked at: %s.".formatted(String.join("; ", unseen)));
  }
}
