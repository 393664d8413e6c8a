package io.github.etcdbootstrap.member.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.k3s.Agent;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.AlertState;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.status.VitalsFindings;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.k3s.AddressHolder;
import io.github.etcdbootstrap.member.plan.DiskLatency;
import io.github.etcdbootstrap.member.plan.Plan;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.Sessions;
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
    footer = "etcd-bootstrap verify --json",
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
    try (MemberConsole console = new MemberConsole(options)) {
      Sessions.Purpose purpose = again ? Sessions.Purpose.ASK : Sessions.Purpose.VERIFY;
      Session session = sessions.open(request(), purpose, console);
      Plan plan = session.plan();
      if (!unattended) {
        List<Remedy> bugs = options.verbose ? List.of() : session.versionNotes().warnings();
        session.warnings(plan).stream()
            .filter(warning -> !bugs.contains(warning))
            .forEach(console::warning);
        session
            .versionNotes()
            .summary()
            .filter(any -> !options.verbose)
            .ifPresent(words -> console.note("etcd " + console.printer().text(words)));
        session.remarks().template().later().forEach(console::note);
        warnOfPowerAndHeat(console, session);
        Agent.on(session.world().host())
            .ifPresent(
                agent -> {
                  console.warning(agent.cause());
                  console.toDo(agent.remedy());
                });
      }
      VerifyResults findings = VerifyResults.look(session, plan, !again);
      if (unattended) {
        DiskLatency measured = findings.disk();
        Optional<String> slow = findings.slowDisk(measured);
        List<String> lines = findings.problemsForCron(slow);
        findings.save(measured, slow, true);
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
        findings.save(speed, findings.slowDisk(speed), false);
      }
      for (String earlier : findings.uncheckedData()) {
        console.warning(
            "an earlier finding could not be checked again: " + earlier,
            Remedy.of("run this again when all members answer"));
      }
      print(console, findings, alerts, disk.map(speed::withTrouble).orElse(speed));
      findings
          .data()
          .ifPresent(
              data -> {
                data.hashes().forEach(line -> console.tell(MessageText.evidence(line)));
                data.commands().forEach(console::toDo);
              });
      for (ListedMember member : findings.neverStarted()) {
        // Members that never started count as down, so fewer others may fail than it seems.
        console.warning(
            member.label() + " was added but never started, and still counts towards the quorum");
        console.toDo(Remedy.here("start it, or: ", "etcdctl member remove " + member.id()));
      }
      if (!findings.damaged().isEmpty()) {
        console.toDo(Remedy.here("take a new one: ", Layout.SNAPSHOT_SCRIPT.value()));
      } else if (findings.snapshots().late()) {
        console.toDo(findings.snapshots().remedy());
      }
      Cluster.OwnHealth health = session.facts().health();
      if (health.healthy()) {
        disk.map(Problem::remedy).ifPresent(console::toDo);
      }
      if (alerts.trouble().isPresent()) {
        console.toDo(Remedy.when("if the address is wrong, ", Remedies.CORRECT_ALERT));
        console.toDo(Remedy.here("otherwise fix the cause, then: ", AlertState.TRY));
      }
      if (!health.healthy()) {
        console.notHealthy(session, health.alarm());
      }
      console.unlisted(session, findings.unlisted());
      if (plan.refusal().isPresent()) {
        return ExitCode.REFUSED;
      }
      boolean good = findings.hasNoProblems() && alerts.trouble().isEmpty() && disk.isEmpty();
      return good ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  /** Neither is a failure of the member. Cron's own script sends a message about them. */
  private void warnOfPowerAndHeat(MemberConsole console, Session session) {
    Member self = session.config().self();
    sessions
        .ownVitals(self)
        .read(
            self.name().value(),
            false,
            reading ->
                reading.vitals().stream()
                    .flatMap(vitals -> new VitalsFindings(vitals).powerAndHeat().stream())
                    .forEach(
                        finding -> {
                          console.warning(finding.text());
                          console.toDo(finding.remedy());
                        }));
  }

  private void print(
      MemberConsole console, VerifyResults findings, AlertState alerts, DiskLatency disk) {
    NodeConfig config = findings.session().config();
    Optional<AddressHolder> holder =
        AddressHolder.find(findings.session().world(), config.members());
    if (json) {
      JsonObject verdict =
          PlanJson.of(config.self().name().value(), findings.plan(), console.printer().byName());
      verdict.addProperty("healthy", findings.whyNotHealthy().isEmpty());
      findings.served().ifPresent(s -> verdict.add("certificates", PlanJson.of(s)));
      findings
          .data()
          .ifPresent(d -> verdict.add("data", PlanJson.of(d, console.printer().byName())));
      verdict.add("snapshots", PlanJson.of(findings.snapshots()));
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
    console.result(Remedy.of("%s%s\n", findings.plan().text(), health));
    findings.served().ifPresent(s -> console.result(s.words() + "\n"));
    findings.data().ifPresent(d -> console.result(d.words() + "\n"));
    findings.volumes().forEach(line -> console.result(line + "\n"));
    console.result("snapshots: " + findings.snapshots().words() + "\n");
    console.result("alerts: " + alerts.summary() + "\n");
    console.result("disk of %s: %s\n".formatted(config.dataDir(), disk.words()));
    holder.ifPresent(found -> console.result(found.words() + "\n"));
  }
}
