package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.UnfinishedUpgrade;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import java.util.List;
import java.util.Optional;

/** Judges K3s on each Pi that has it or should have it. It takes a majority of etcd to tell. */
record K3sFindings(List<KnownPi> pis, ClusterRecords records, Seed seed, OwnersCommands commands) {
  private static final HostPath NEEDS_HOOK = HostPath.of("/etc/rc.conf.d/k3s-needs.conf");
  private static final HostPath VOLUME_JOB = Layout.SNAPSHOT_SCRIPT.parent().child("k3s-volumes");

  List<Finding> all() {
    Findings findings = new Findings();
    List<KnownPi> servers = pis.stream().filter(KnownPi::isK3sServer).toList();
    if (!servers.isEmpty() && servers.stream().allMatch(K3sFindings::hasLostEtcd)) {
      String names = Enumeration.and(KnownPi.names(servers));
      findings.add(new Finding(Severity.OUTAGE, "K3s has no server without " + names, ""));
    }
    for (KnownPi pi : pis) {
      if (!hasLostEtcd(pi)) {
        judgeState(pi, findings);
        limits(pi).ifPresent(limits -> judgeLimits(pi, limits, findings));
      }
      pi.vitals()
          .filter(vitals -> vitals.k3sService().isPresent())
          .ifPresent(vitals -> judgeFiles(pi, vitals, findings));
    }
    UnfinishedUpgrade.of(records.nodes())
        .map(
            upgrade ->
                new Finding(
                    Severity.WARNING,
                    "an upgrade of K3s is not finished: " + upgrade.versions(),
                    commands.of("up --k3s --k3s-version " + upgrade.version())))
        .ifPresent(findings::add);
    return findings.all();
  }

  /** K3s on a member ends with its etcd, which has a finding of its own. */
  private static boolean hasLostEtcd(KnownPi pi) {
    return pi.hasSilentEtcd() || pi.isForEtcd() && pi.isOff();
  }

  private boolean areAllServersDown() {
    return pis.stream()
        .filter(KnownPi::isK3sServer)
        .allMatch(pi -> pi.k3s().isDown() || hasLostEtcd(pi));
  }

  private void judgeState(KnownPi pi, Findings findings) {
    String up = commands.of("up");
    if (pi.isOff()) {
      findings.add(
          Severity.FAILURE,
          "no answer from the agent %s",
          pi,
          "check its power and cable, then: " + up);
    } else if (pi.k3s().isDown()) {
      Severity severity =
          pi.isK3sServer() && areAllServersDown() ? Severity.OUTAGE : Severity.FAILURE;
      findings.add(severity, "K3s is down on %s", pi, cure(pi));
    } else if (pi.k3s() == KnownPi.K3s.UNKNOWN) {
      findings.add(Severity.UNKNOWN, "K3s has not heard of %s for minutes", pi, cure(pi));
    } else if (pi.k3s() == KnownPi.K3s.NONE && pi.member().isPresent() && hasHadK3s()) {
      findings.add(Severity.NOTE, "K3s has no node on %s", pi, commands.of("up --k3s"));
    }
  }

  private boolean hasHadK3s() {
    return !records.nodes().isEmpty() || seed.read(Seed.KUBECONFIG).isPresent();
  }

  /**
   * `up` restarts no K3s that runs, and without `--k3s` it starts only the servers that have a
   * node.
   */
  private String cure(KnownPi pi) {
    Optional<Vitals> running =
        pi.vitals().filter(vitals -> vitals.k3sService().isPresent() && !vitals.hasStoppedK3s());
    if (running.isPresent()) {
      String restart = "rc-service %s restart".formatted(running.get().k3sService().orElseThrow());
      return "unless it is just starting: " + running.get().shell().of(restart);
    }
    return commands.of(pi.isForEtcd() && pi.node().isEmpty() ? "up --k3s" : "up");
  }

  private Optional<NodeLimits> limits(KnownPi pi) {
    return records.limits().stream()
        .filter(limits -> pi.node().filter(node -> node.name().equals(limits.node())).isPresent())
        .findFirst();
  }

  private void judgeLimits(KnownPi pi, NodeLimits limits, Findings findings) {
    String node = Shell.quote(SafeText.text(limits.node()));
    if (!limits.pressures().isEmpty()) {
      findings.add(
          Severity.FAILURE,
          "the node of %s takes no pods: it has " + Enumeration.and(limits.pressures()),
          pi,
          "free what it lacks, and wait five minutes. To see what: kubectl describe node " + node);
    }
    boolean isInUpdate =
        records.systems().stream()
            .anyMatch(note -> note.isUnfinished() && note.machine().equalsIgnoreCase(pi.name()));
    String uncordon = "kubectl uncordon " + node;
    if (limits.isCordonedByUp() && !isInUpdate) {
      findings.add(Severity.WARNING, "a restart has left %s cordoned", pi, uncordon);
    } else if (limits.isCordoned() && !limits.isCordonedByUp()) {
      findings.add(Severity.NOTE, "you have cordoned %s, so it gets no new pods", pi, uncordon);
    }
  }

  /** Finds what would keep a K3s that runs now from starting again, or from copying its volumes. */
  private void judgeFiles(KnownPi pi, Vitals vitals, Findings findings) {
    String up = commands.of("up");
    PiFiles files = new PiFiles(vitals);
    // `up` installs a server again only if its service is gone.
    String remove = vitals.shell().of("rc-service k3s stop; rm /etc/init.d/k3s");
    String install = pi.isK3sServer() ? remove + " && " + up : up;
    vitals
        .texts("k3s-lacks")
        .forEach(text -> findings.add(new Finding(Severity.WARNING, text, install)));
    vitals
        .texts("k3s-without-etcd")
        .forEach(
            text -> findings.add(new Finding(Severity.WARNING, text, commands.of("up --k3s"))));
    if (!files.isProgram(Layout.K3S_NEEDS) || !files.isFilled(NEEDS_HOOK)) {
      findings.add(Severity.WARNING, "Alpine is not prepared for K3s on %s", pi, up);
    }
    if (pi.node().isPresent() && VolumeStatus.areCopied(seed) && !files.isProgram(VOLUME_JOB)) {
      findings.add(Severity.WARNING, "the nightly copy of volumes is not set up on %s", pi, up);
    }
  }
}
