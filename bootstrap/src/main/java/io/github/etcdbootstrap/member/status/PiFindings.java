package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.status.VitalsFindings;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Judges what each Pi says about itself, and names those that do not tell what the others do. */
record PiFindings(List<KnownPi> pis, FileCheck check, Instant now, Reader reader) {
  /** K3s takes a node whose clock is further behind for one that has stopped. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(2);

  /** A Pi starts with an old time, and NTP needs a while to correct it. */
  private static final Duration TIME_FOR_NTP = Duration.ofMinutes(5);

  List<Finding> all() {
    Findings findings = new Findings();
    for (KnownPi pi : pis) {
      if (pi.vitals().isEmpty()) {
        judgeUnanswered(pi, findings);
        continue;
      }
      Vitals vitals = pi.vitals().get();
      new VitalsFindings(vitals).warnings().forEach(findings::add);
      // etcd and K3s are judged with their state.
      for (String service : vitals.exitingServices()) {
        if (!service.matches("etcd|k3s.*")) {
          String log =
              service.equals("volume-store") ? "/var/log/volume-store.log" : "/var/log/messages";
          findings.add(pi.exiting(FindingKind.MACHINE, service, log));
        }
      }
      if (pi.member().isPresent() && vitals.isInMemory() && pi.hasLeader()) {
        findings.add(
            FindingKind.MEMBER,
            Severity.WARNING,
            "Alpine runs from memory on %s, so etcd is gone after the next boot",
            pi,
            Remedy.of("install Alpine in sys mode (setup-alpine)"));
      }
      judgeInstallation(pi, vitals, findings);
      judgeLastVerify(pi, vitals, findings);
      judgeUser(pi, vitals, findings);
    }
    judgeClocks(findings);
    pis.stream()
        .filter(pi -> pi.wasNotAsked() && !pi.hasSilentEtcd())
        .flatMap(pi -> pi.reading().problem().stream())
        .findFirst()
        .ifPresent(why -> findings.add(Finding.note("not asked: " + why.cause(), "")));
    return findings.all();
  }

  /** A Pi that is off has a finding about its etcd or its agent. */
  private void judgeUnanswered(KnownPi pi, Findings findings) {
    if (pi.reading().contact() == PiReading.Contact.PENDING) {
      findings.add(
          FindingKind.UNREAD,
          Severity.UNKNOWN,
          "%s is slow or starting: it has accepted the login, but has not reported yet",
          pi,
          pi.waitThenVerify());
    } else if (pi.reading().isOn()) {
      Problem why = pi.reading().problem().orElseThrow();
      findings.add(
          FindingKind.UNREAD,
          Severity.UNKNOWN,
          "%s could not be asked: " + why.cause(),
          pi,
          why.remedy());
    } else if (pi.reading().isSilent() && !pi.isOff()) {
      findings.add(
          FindingKind.FROM_OUTSIDE,
          Severity.UNKNOWN,
          "no answer by ssh from %s. Its etcd answers, so it is slow or starting, or a firewall blocks ssh",
          pi,
          pi.waitThenVerify());
    }
  }

  private void judgeInstallation(KnownPi pi, Vitals vitals, Findings findings) {
    // On the laptop all Pis have the same remedy, so their findings can be joined.
    Remedy repair = Remedies.repair(List.of(pi.name())).forReader(reader);
    List<Finding> refusals =
        vitals
            .etcdRefusals()
            .map(text -> new Finding(FindingKind.MACHINE, Severity.WARNING, text, repair))
            .toList();
    // The repair of a member that is down or missing covers its files too.
    if (pi.isForEtcd() && pi.status().isEmpty()) {
      return;
    } else if (pi.hasSilentEtcd() && !vitals.hasEtcdLeader()) {
      refusals.forEach(cause -> findings.add(cause.withRemedy(Remedy.NONE)));
      return;
    }
    try {
      List<Finding> files = check.files(pi, pis);
      files.forEach(
          found -> findings.add(found.kind(), found.severity(), found.text(), pi, found.remedy()));
      if (files.isEmpty()) {
        refusals.forEach(findings::add);
      }
    } catch (BadInput e) {
      Problem why = e.problems().get(0);
      findings.add(
          FindingKind.FILES,
          Severity.UNKNOWN,
          "the files on %s cannot be checked: " + why.cause(),
          pi,
          why.remedy());
    }
  }

  /** A problem stands until its file changes, `verify` runs again, or a run has changed that Pi. */
  private void judgeLastVerify(KnownPi pi, Vitals vitals, Findings findings) {
    List<String> lines =
        vitals.problemsOfVerify().filter(line -> !line.startsWith(SnapshotAge.DAMAGED)).toList();
    if (!lines.isEmpty()) {
      String more = lines.size() == 1 ? "" : " (the first of %d problems)".formatted(lines.size());
      boolean differs = lines.get(0).startsWith(LastVerify.DIFFERS);
      Remedy repair = Remedies.REPAIR_HERE;
      findings.add(
          differs ? FindingKind.FILES : FindingKind.VERIFY,
          Severity.WARNING,
          "the last `verify` on %s found a problem: " + lines.get(0) + more,
          pi,
          differs
              ? repair.then(pi.program(" && ", "verify"))
              : pi.program("this says what to do: ", "verify"));
    }
  }

  private void judgeUser(KnownPi pi, Vitals vitals, Findings findings) {
    if (!vitals.isByRoot() && KnownPi.vitalsOf(pis).anyMatch(Vitals::isByRoot)) {
      String user = vitals.user().orElse("USER");
      findings.add(
          FindingKind.FROM_OUTSIDE,
          Severity.UNKNOWN,
          "the snapshots and keys on %s cannot be seen: its user is not root",
          pi,
          vitals.shell("echo permit nopass %1$s >>/etc/doas.d/30-%1$s.conf".formatted(user)));
    }
  }

  /** Returns whether the clock of a Pi differs from that of this machine. */
  static boolean hasOtherTime(Vitals vitals, Instant now) {
    return offset(vitals, now).abs().compareTo(CLOCK_TOLERANCE) > 0;
  }

  private static Duration offset(Vitals vitals, Instant now) {
    return Duration.between(now, vitals.clock().orElseThrow());
  }

  private void judgeClocks(Findings findings) {
    boolean isWrongHere =
        KnownPi.vitalsOf(pis).allMatch(vitals -> hasOtherTime(vitals, now))
            && KnownPi.vitalsOf(pis).anyMatch(Vitals::isSynchronized);
    for (Vitals vitals : KnownPi.vitalsOf(pis).filter(one -> hasOtherTime(one, now)).toList()) {
      Duration offset = offset(vitals, now);
      // The offset is rounded, since the answer has taken some seconds.
      String span = OverviewScreen.span(offset.abs().plusSeconds(30));
      if (isWrongHere) {
        findings.add(
            new Finding(
                FindingKind.FROM_OUTSIDE,
                Severity.WARNING,
                "this machine's clock differs by %s from the Pis', which NTP sets".formatted(span),
                "set the clock of this machine"));
        return;
      }
      findings.add(
          new Finding(
              FindingKind.FROM_OUTSIDE,
              isAwaitingNtp(vitals) ? Severity.NOTE : Severity.WARNING,
              "the clock of %s is %s %s"
                  .formatted(vitals.host(), span, offset.isNegative() ? "behind" : "ahead"),
              vitals.shell("date -u -s").then(" @$(date +%s)")));
    }
  }

  private static boolean isAwaitingNtp(Vitals vitals) {
    return vitals.hasTimeService()
        && vitals.uptime().filter(up -> up.compareTo(TIME_FOR_NTP) < 0).isPresent();
  }
}
