package io.github.etcdbootstrap.member.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.k3s.Agent;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.AlertState;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.core.status.VitalsFindings;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import io.github.etcdbootstrap.member.k3s.AddressHolder;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.DataComparison;
import io.github.etcdbootstrap.member.plan.DiskLatency;
import io.github.etcdbootstrap.member.plan.DiskTrouble;
import io.github.etcdbootstrap.member.plan.Plan;
import io.github.etcdbootstrap.member.plan.ServedCertificates;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.Sessions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Checks the member. Succeeds only if there is nothing to change and it is healthy. Reads installed
 * programs in full, to find damage on the disk.
 */
@Command(
    name = "verify",
    header = "Check this member thoroughly.",
    description =
        "Check this member thoroughly. Fails if anything is to be changed, or it is not healthy.")
public final class VerifyCommand extends MemberCommand implements Callable<Integer> {
  @Option(names = "--json", description = "Print the verdict as JSON.")
  private boolean json;

  @Option(names = "--unattended", description = "For cron: print only the problems, one per line.")
  private boolean unattended;

  @Option(
      names = "--again",
      hidden = true,
      description = "For up, after a full check: use stored checksums, and do not time the disk.")
  private boolean again;

  @Override
  public Integer call() {
    try (MemberConsole console = new MemberConsole(options.colors())) {
      Sessions.Purpose purpose = again ? Sessions.Purpose.ASK : Sessions.Purpose.VERIFY;
      Session session = sessions.open(request(), purpose, console);
      Plan plan = session.plan();
      if (!unattended) {
        session.warnings(plan).forEach(console::warning);
        session.remarks().leftOut().ifPresent(console::note);
        warnOfPowerAndHeat(console, session.config().self());
        Agent.on(session.world().host())
            .ifPresent(
                agent -> {
                  console.warning(agent.cause());
                  console.toDo(agent.fix());
                });
      }
      Findings findings = Findings.look(session, plan);
      if (unattended) {
        List<String> lines = findings.problemsForCron();
        LastVerify.save(session, lines);
        lines.forEach(line -> console.result(line + "\n"));
        return lines.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
      }
      AlertState alerts =
          AlertState.read(
              session.world().host(), session.facts().seed().texts().containsKey(Seed.ALERT));
      DiskLatency speed =
          again ? new DiskLatency(Optional.empty(), false, "not measured") : findings.disk();
      Optional<Problem> disk = findings.diskTrouble(speed);
      if (!again) {
        LastVerify.save(session, findings.lastingProblems(speed));
      }
      print(console, findings, alerts, disk.map(speed::withTrouble).orElse(speed));
      findings.data.ifPresent(
          data -> {
            data.hashes().forEach(line -> console.tell(MessageText.evidence(line)));
            data.commands().forEach(console::toDo);
          });
      for (ListedMember member : findings.neverStarted) {
        // Members that never started count as down, so fewer others may fail than it seems.
        console.warning(
            member.label() + " was added but never started, and still counts towards the quorum");
        console.toDo(Remedy.here("start it, or: ", "etcdctl member remove " + member.id()));
      }
      if (findings.snapshots.late()) {
        console.toDo(findings.snapshots.remedy());
      }
      Cluster.OwnHealth health = session.facts().health();
      if (health.healthy()) {
        disk.map(Problem::fix).ifPresent(console::toDo);
      }
      if (alerts.trouble().isPresent()) {
        console.toDo("fix that, then test it: " + AlertState.TRY);
      }
      if (!health.healthy()) {
        console.notHealthy(session, health.alarm());
      }
      if (plan.refusal().isPresent()) {
        return ExitCode.REFUSED;
      }
      boolean good = findings.hasNoProblems() && alerts.trouble().isEmpty() && disk.isEmpty();
      return good ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  /** Neither is a failure of the member. Cron's own script sends a message about them. */
  private void warnOfPowerAndHeat(MemberConsole console, Member self) {
    sessions
        .ownVitals(self)
        .read(
            self.name().value(),
            false,
            reading ->
                reading.vitals().stream()
                    .flatMap(
                        vitals ->
                            new VitalsFindings(vitals, new OwnersCommands("", true))
                                .powerAndHeat().stream())
                    .forEach(
                        finding -> {
                          console.warning(finding.text());
                          console.toDo(finding.remedy());
                        }));
  }

  private void print(
      MemberConsole console, Findings findings, AlertState alerts, DiskLatency disk) {
    NodeConfig config = findings.session.config();
    Optional<AddressHolder> holder = AddressHolder.find(findings.session.world(), config.members());
    if (json) {
      JsonObject verdict = PlanJson.of(config.self().name().value(), findings.plan);
      verdict.addProperty("healthy", findings.whyNotHealthy().isEmpty());
      findings.served.ifPresent(s -> verdict.add("certificates", PlanJson.of(s)));
      findings.data.ifPresent(d -> verdict.add("data", PlanJson.of(d)));
      verdict.add("snapshots", PlanJson.of(findings.snapshots));
      verdict.add("alerts", PlanJson.of(alerts));
      verdict.add("disk", PlanJson.of(disk));
      holder.ifPresent(found -> verdict.add("k3sAddress", PlanJson.of(found)));
      console.json(verdict);
      return;
    }
    String health =
        findings
            .whyNotHealthy()
            .map(reason -> config.self().name() + " is not healthy: " + reason)
            .orElseGet(() -> MemberConsole.healthyWords(config));
    console.result(findings.plan.text() + health + "\n");
    findings.served.ifPresent(s -> console.result(s.words() + "\n"));
    findings.data.ifPresent(d -> console.result(d.words() + "\n"));
    findings.volumes.forEach(line -> console.result(line + "\n"));
    console.result("snapshots: " + findings.snapshots.words() + "\n");
    console.result("alerts: " + alerts.summary() + "\n");
    console.result("disk of %s: %s\n".formatted(config.dataDir(), disk.words()));
    holder.ifPresent(found -> console.result(found.words() + "\n"));
  }

  /**
   * The results of all checks.
   *
   * @param served the certificates that a healthy member presents
   * @param data the comparison with the other members; only for a healthy member that has some
   * @param volumes what is wrong with the copies of K3s' volumes
   */
  private record Findings(
      Session session,
      Plan plan,
      Optional<ServedCertificates> served,
      Optional<DataComparison> data,
      List<ListedMember> neverStarted,
      SnapshotAge snapshots,
      List<String> volumes) {

    static Findings look(Session session, Plan plan) {
      Optional<World> healthy =
          Optional.of(session.world()).filter(any -> session.facts().health().healthy());
      Optional<DataComparison> data =
          healthy
              .filter(any -> session.config().members().size() > 1)
              .map(world -> DataComparison.compare(world.cluster(), world.clock()));
      data.filter(d -> d.verdict() == DataComparison.Verdict.SAME)
          .ifPresent(same -> session.consistencyCheck().note());
      return new Findings(
          session,
          plan,
          healthy.map(world -> ServedCertificates.look(world, session.config())),
          data,
          session.voters().neverStarted(),
          session.snapshots(),
          VolumeStatus.problems(session.world(), session.config()));
    }

    Optional<String> whyNotHealthy() {
      String self = session.config().self().name().value();
      return session
          .facts()
          .whyNotHealthy(session.config())
          .or(
              () ->
                  data.filter(d -> d.odd().contains(self))
                      .map(d -> "its data differs from that of the majority"));
    }

    DiskLatency disk() {
      return DiskLatency.measure(session.world().host(), session.config());
    }

    /**
     * Returns a problem with the disk. If its speed was not measured in this run, this writes to it
     * as a test.
     */
    Optional<Problem> diskTrouble(DiskLatency measured) {
      return measured.times().isPresent()
          ? DiskTrouble.of(session.facts().data().mount())
          : DiskTrouble.find(session.world().host(), session.config().dataDir());
    }

    boolean hasNoProblems() {
      return whyNotHealthy().isEmpty() && problems().isEmpty();
    }

    private List<String> problems() {
      List<String> lines = new ArrayList<>();
      plan.refusal().map(Refusal::reason).ifPresent(lines::add);
      if (!plan.changes().isEmpty()) {
        lines.add("differs from the seed: " + plan.changes().get(0).target());
      }
      served.ifPresent(s -> lines.addAll(s.wrong()));
      data.filter(d -> d.verdict() == DataComparison.Verdict.DIFFERENT)
          .ifPresent(d -> lines.add(d.words()));
      neverStarted.forEach(member -> lines.add(member.label() + " was added but never started"));
      lines.addAll(session.facts().certificates().expired());
      lines.addAll(volumes);
      if (snapshots.late()) {
        lines.add(
            snapshots
                .newest()
                .map(when -> "no snapshot since " + TimeFormat.day(when))
                .orElse("no snapshot is taken"));
      } else {
        snapshots.trouble().ifPresent(lines::add);
      }
      return lines;
    }

    /**
     * Returns the problems for cron, a line each. Details that change from day to day are left out,
     * so that the same problem always has the same line.
     */
    List<String> problemsForCron() {
      return lastingProblems(disk());
    }

    /** Returns the same after the disk was measured. */
    List<String> lastingProblems(DiskLatency measured) {
      List<String> lines = problems();
      session.facts().certificates().expiring().stream()
          .map(line -> line.replaceFirst(", in \\d+ days", ""))
          .filter(line -> !lines.contains(line))
          .forEach(lines::add);
      // Measured twice, because other programs may have used the disk the first time.
      if (measured.tooSlow() && disk().tooSlow()) {
        lines.add("its disk is too slow for etcd");
      }
      return lines;
    }
  }
}
