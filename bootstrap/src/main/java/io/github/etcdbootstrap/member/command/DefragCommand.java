package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.command.WaitOption;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.plan.Defragmentation;
import io.github.etcdbootstrap.member.plan.HealthCheck;
import io.github.etcdbootstrap.member.plan.Session;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "defrag",
    header = "Shrink this member's database.",
    description =
        "Shrink this member's database to what is in it; restarts etcd, if the others can do"
            + " without it.")
public final class DefragCommand extends MemberCommand implements Callable<Integer> {
  @Mixin private final WaitOption wait = new WaitOption();

  @Option(
      names = "--unattended",
      description = "For cron: restart nothing while an alarm is raised.")
  private boolean unattended;

  @Override
  public Integer call() {
    RunOptions decisions = unattended ? RunOptions.UNATTENDED : RunOptions.NONE;
    MemberConsole console = new MemberConsole(options);
    return changeHost("defrag", console, request(decisions, wait), DefragCommand::run);
  }

  private static int run(MemberConsole console, Session session) {
    Defragmentation done = Defragmentation.run(session);
    if (done.health().result() != HealthCheck.Verdict.Result.HEALTHY) {
      return console.unhealthy(session, done.health());
    }
    String before = MembersTable.size(done.before().file());
    if (!done.hasShrunk() && done.before().isWorthShrinking()) {
      throw new HostFailure(
          "the database still has %s, of which %s is in use"
              .formatted(before, MembersTable.size(done.before().inUse())),
          "look for the cause in " + Layout.BOTH_LOGS);
    }
    String change =
        done.hasShrunk() ? " → " + MembersTable.size(done.after()) : ", with nothing to give back";
    return console.finished(session.config().self().name() + ": " + before + change);
  }
}
