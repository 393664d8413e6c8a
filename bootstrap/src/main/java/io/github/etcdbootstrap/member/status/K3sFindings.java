package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.k3s.ConfigFiles;
import io.github.etcdbootstrap.core.k3s.NetworkPlugin;
import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.k3s.UnfinishedUpgrade;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.status.VitalsFindings;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Judges K3s on each Pi that has it or should have it. It takes a majority of etcd to tell.
 *
 * @param check finds what is wrong with the settings that this program gives K3s
 */
record K3sFindings(
    List<KnownPi> pis,
    ClusterRecords records,
    Impact impact,
    FileCheck check,
    Seed seed,
    Reader reader) {

  private static final HostPath VOLUME_JOB = Layout.SNAPSHOT_SCRIPT.parent().child("k3s-volumes");

  /** The plus signs add to the owner's options. k3s.md has the same line. */
  static final String LONGER_LEASES =
      "printf \"kube-%s-arg+: [leader-elect-lease-duration=60s, leader-elect-renew-deadline=40s]\\n\""
          + " controller-manager scheduler cloud-controller-manager"
          + " >/etc/rancher/k3s/config.yaml.d/slow-card.yaml && rc-service k3s restart";

  List<Finding> all() {
    Findings findings = new Findings();
    List<KnownPi> servers = pis.stream().filter(KnownPi::isK3sServer).toList();
    if (!servers.isEmpty()
        && servers.stream()
            .allMatch(pi -> pi.hasLostEtcd() && impact.ofK3s(pi) == Severity.OUTAGE)) {
      String names = Enumeration.and(KnownPi.names(servers));
      findings.add(
          new Finding(
              FindingKind.ETCD_DOWN, Severity.OUTAGE, "K3s has no server without " + names, ""));
    }
    for (KnownPi pi : pis) {
      obstacles(pi).forEach(cause -> findings.add(cause.causing(impact.ofK3s(pi))));
      // K3s on a member ends with its etcd, which has a finding of its own.
      if (!pi.hasLostEtcd()) {
        judgeState(pi, findings);
        limits(pi).ifPresent(limits -> judgeLimits(pi, limits, findings));
      }
      pi.vitals()
          .filter(vitals -> vitals.k3sService().isPresent())
          .ifPresent(vitals -> judgeFiles(pi, vitals, findings));
    }
    UnfinishedUpgrade.of(KnownPi.nodesOf(pis)).map(this::unfinished).ifPresent(findings::add);
    return findings.all();
  }

  private Finding unfinished(UnfinishedUpgrade upgrade) {
    Remedy up = Remedies.finishK3sUpgrade(upgrade.version().toString());
    return new Finding(
        FindingKind.K3S_VERSION,
        Severity.WARNING,
        "an upgrade of K3s is not finished: " + upgrade.versions(),
        up);
  }

  private void judgeState(KnownPi pi, Findings findings) {
    Remedy up = Remedies.REPAIR_K3S;
    String service = pi.vitals().flatMap(Vitals::k3sService).orElse("k3s");
    Optional<SharedNode> shared = SharedNode.of(pi, pis);
    if (shared.isPresent()) {
      findings.add(shared.get().finding());
    } else if (pi.isOff()) {
      findings.add(
          FindingKind.K3S,
          Severity.FAILURE,
          "no answer from the agent %s",
          pi,
          Remedy.of(
              "check its power, its cable and whether its address has changed, then: %s", up));
    } else if (pi.keepsExiting(service)) {
      findings.add(exiting(pi, service).causing(impact.ofK3s(pi)));
    } else if (pi.k3s() == KnownPi.K3s.MISSING) {
      findings.add(
          FindingKind.K3S,
          impact.ofK3s(pi),
          "K3s is no longer installed on %s, whose node it lists",
          pi,
          up);
    } else if (pi.k3s() == KnownPi.K3s.NO_NETWORK) {
      findings.add(
          FindingKind.K3S,
          Severity.FAILURE,
          NetworkPlugin.MISSING,
          pi,
          Remedy.of(NetworkPlugin.REMEDY));
    } else if (pi.k3s().isDown()) {
      findings.add(FindingKind.K3S, impact.ofK3s(pi), "K3s is down on %s", pi, cure(pi));
    } else if (pi.k3s() == KnownPi.K3s.UNKNOWN) {
      findings.add(
          FindingKind.K3S, Severity.UNKNOWN, "K3s has not heard of %s for minutes", pi, cure(pi));
    } else if (pi.k3s() == KnownPi.K3s.NONE && pi.member().isPresent() && hasHadK3s()) {
      findings.add(
          FindingKind.ADVICE,
          Severity.NOTE,
          "K3s has no node on %s"
              + SharedNode.suspected(pi, pis).map(SharedNode::suspicion).orElse(""),
          pi,
          Remedies.INSTALL_K3S);
    }
  }

  private Finding exiting(KnownPi pi, String service) {
    if (!pi.says(own -> own.k3s().hasLostLease())) {
      return pi.exiting(FindingKind.K3S, "K3s", "/var/log/%s.log".formatted(service));
    }
    boolean hasLongerLeases =
        pi.node().stream()
            .flatMap(node -> node.arguments().stream())
            .anyMatch(word -> word.contains("leader-elect-renew-deadline"));
    String text =
        "K3s does not stay up on %s: it exits with `leaderelection lost` when etcd answers too slowly, as on a card that stalls"
            .formatted(pi.name());
    Remedy remedy =
        hasLongerLeases
            ? Remedy.of("give it a faster card or an SSD: %s", Remedies.replaceCard(pi.name()))
            : pi.shell("let it wait longer, which also slows failover: ", LONGER_LEASES);
    return new Finding(FindingKind.K3S, Severity.WARNING, text, remedy).about(pi.name());
  }

  private boolean hasHadK3s() {
    return !records.nodes().isEmpty() || seed.read(Seed.KUBECONFIG).isPresent();
  }

  /**
   * `up` restarts no K3s that runs, and without `--k3s` it starts only the servers that have a
   * node.
   */
  private Remedy cure(KnownPi pi) {
    Optional<String> running =
        pi.vitals().filter(vitals -> !vitals.hasStoppedK3s()).flatMap(Vitals::k3sService);
    if (running.isPresent()) {
      String restart = "rc-service %s restart".formatted(running.get());
      return pi.shell("unless it is just starting: ", restart);
    }
    return pi.isForEtcd() && pi.node().isEmpty() ? Remedies.INSTALL_K3S : Remedies.REPAIR_K3S;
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
          FindingKind.PRESSURE,
          Severity.FAILURE,
          "the node of %s takes no pods: it has " + Enumeration.and(limits.pressures()),
          pi,
          Remedy.of(
              "free what it lacks, and wait five minutes. To see what: kubectl describe node "
                  + node));
    }
    boolean isInUpdate =
        records.systems().stream()
            .anyMatch(note -> note.isUnfinished() && note.machine().equalsIgnoreCase(pi.name()));
    String uncordon = "kubectl uncordon " + node;
    if (limits.isCordonedByUp() && !isInUpdate) {
      findings.add(
          FindingKind.CORDON,
          Severity.WARNING,
          "a restart has left %s cordoned",
          pi,
          Remedy.of(uncordon));
    } else if (limits.isCordoned() && !limits.isCordonedByUp()) {
      findings.add(
          FindingKind.ADVICE,
          Severity.NOTE,
          "you have cordoned %s, so it gets no new pods",
          pi,
          Remedy.of(uncordon));
    }
  }

  /** Returns what keeps K3s from starting, now or the next time. */
  private List<Finding> obstacles(KnownPi pi) {
    if (!pi.says(Vitals::hasK3s)) {
      return List.of();
    }
    Vitals vitals = pi.vitals().orElseThrow();
    Remedy up = Remedies.REPAIR_K3S;
    // `up` installs a server again only if its service is gone.
    Remedy remove = pi.shell("", "rc-service k3s stop; rm /etc/init.d/k3s");
    return Stream.of(
            new VitalsFindings(vitals).blockedK3s(),
            mistakeInOwnersFiles(vitals).stream(),
            warnings(
                vitals.k3s().missingProgram(),
                pi.isK3sServer()
                    ? remove.then(up.after(reader.isOnPi() ? "\nthen " : " && "))
                    : up),
            warnings(
                vitals.k3s().missingRoute(),
                Remedy.of(
                    "see that /etc/network/interfaces or DHCP names a gateway, then: %s",
                    Remedies.reboot(pi.name()))),
            vitals.k3s().missingDatastore().findAny().isPresent()
                ? warnings(vitals.k3s().missingDatastore(), Remedies.SET_UP_K3S)
                : wrongSettings(pi))
        .flatMap(some -> some)
        .toList();
  }

  /**
   * Returns a warning if K3s cannot read one of the files that the owner may edit. It reads them
   * when it starts.
   */
  static Optional<Finding> mistakeInOwnersFiles(Vitals vitals) {
    String lines = vitals.k3s().encodedFiles();
    Map<HostPath, Content> files = Parse.of(ConfigFiles::decode, lines).orElseGet(HashMap::new);
    try {
      Optional.ofNullable(files.remove(Registries.FILE)).ifPresent(Registries::requireReadable);
      new ConfigFiles(files);
      return Optional.empty();
    } catch (BadInput e) {
      Problem why = e.problems().get(0);
      return Optional.of(
          new Finding(
                  FindingKind.K3S_SETTINGS,
                  Severity.WARNING,
                  "K3s cannot read its settings on %s: %s".formatted(vitals.host(), why.cause()),
                  why.remedy().after("in that file on " + vitals.host() + ", "))
              .about(vitals.host()));
    }
  }

  private Stream<Finding> wrongSettings(KnownPi pi) {
    try {
      return check.k3sSettings(pi, pis).stream();
    } catch (BadInput e) {
      return e.problems().stream()
          .map(why -> new Finding(FindingKind.UNREAD, Severity.UNKNOWN, why.cause(), why.remedy()));
    }
  }

  private static Stream<Finding> warnings(Stream<String> problems, Remedy remedy) {
    return problems.map(text -> new Finding(FindingKind.MACHINE, Severity.WARNING, text, remedy));
  }

  /** Finds what K3s starts without, but should have. */
  private void judgeFiles(KnownPi pi, Vitals vitals, Findings findings) {
    PiFiles files = new PiFiles(vitals);
    warnings(vitals.k3s().unmetNeeds(), Remedies.MEET_K3S_NEEDS).limit(1).forEach(findings::add);
    if (pi.node().isPresent() && VolumeStatus.areCopied(seed) && !files.isProgram(VOLUME_JOB)) {
      findings.add(
          FindingKind.FILES,
          Severity.WARNING,
          "the nightly copy of volumes is not set up on %s",
          pi,
          Remedies.NEEDS_UP);
    }
  }
}
