package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.command.WaitOption;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.LocalMember.OwnHealth;
import io.github.etcdbootstrap.member.plan.Plan;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.Sessions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "plan",
    footer = "etcd-bootstrap plan --seed /media/usb/seed",
    description = "Print what apply would change; changes nothing and takes no lock.")
public final class PlanCommand extends MemberCommand implements Callable<Integer> {
  @Option(names = "--json", description = "Print the plan as JSON.")
  private boolean json;

  @Mixin private final DecisionOptions decisions = new DecisionOptions();

  @Override
  public Integer call() {
    try (MemberConsole console = new MemberConsole(options)) {
      Session session =
          sessions.open(
              request(decisions.toRunOptions(), new WaitOption()), Sessions.Purpose.LOOK, console);
      Plan plan = session.planWithData();
      session.warnings(plan).forEach(console::warning);
      console.unlisted(session, session.unlistedMembers());
      session.remarks().template().first().forEach(console::note);
      if (json) {
        String host = session.config().self().name().value();
        console.json(PlanJson.of(host, plan, console.printer().byName()));
      } else {
        plan.refusal().ifPresentOrElse(console::result, () -> console.result(plan.text()));
        if (plan.takesOver()) {
          console.result(
              "More may follow, such as a restart of etcd and a change of its peer URL.\n");
        }
      }
      OwnHealth health = session.facts().health();
      if (plan.isEmpty() && health.alarm()) {
        console.notHealthy(session, health.alarm());
      }
      if (plan.refusal().isPresent()) {
        return ExitCode.REFUSED;
      }
      return plan.isEmpty() ? ExitCode.OK : ExitCode.CHANGES_PENDING;
    }
  }
}
