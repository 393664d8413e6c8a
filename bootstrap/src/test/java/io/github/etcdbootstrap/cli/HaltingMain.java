package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.host.RunLock;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.Step;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.LiveSessions;
import io.github.etcdbootstrap.member.wiring.Sessions;
import io.github.etcdbootstrap.member.wiring.Sessions.RunRequest;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Runs the program, and kills it just before one of its changes, which is given by its number or
 * kind.
 */
public final class HaltingMain {
  private static final int AS_IF_KILLED = 137;

  private HaltingMain() {}

  /** Takes the number or kind of the change, followed by the program's own arguments. */
  public static void main(String[] args) {
    String where = args[0];
    Sessions live = new LiveSessions();
    Sessions halting =
        new Sessions() {
          @Override
          public Host.Identity machine() {
            return live.machine();
          }

          @Override
          public RunLock lock() {
            return live.lock();
          }

          @Override
          public void log(List<String> lines, boolean begin) {
            live.log(lines, begin);
          }

          @Override
          public Seed seed(Optional<String> place, Report report) {
            return live.seed(place, report);
          }

          @Override
          public Session open(RunRequest request, Purpose purpose, Report report) {
            return live.open(request, purpose, new Halting(report, where));
          }
        };
    System.exit(Main.run(halting, Arrays.copyOfRange(args, 1, args.length)));
  }

  /** Ends the JVM without flushing, unlocking or cleaning up anything. */
  private static final class Halting implements Report {
    private final Report report;
    private final String where;
    private int count;

    Halting(Report report, String where) {
      this.report = report;
      this.where = where;
    }

    @Override
    public void applying(Step change) {
      count++;
      if (where.equals(change.kind()) || where.equals(Integer.toString(count))) {
        System.err.println("halting before: " + change.describe());
        Runtime.getRuntime().halt(AS_IF_KILLED);
      }
      report.applying(change);
    }

    @Override
    public void warning(String what) {
      report.warning(what);
    }

    @Override
    public void sourceFailed(URI source, Problem why) {
      report.sourceFailed(source, why);
    }

    @Override
    public Download downloading(URI source, OptionalLong bytes) {
      return report.downloading(source, bytes);
    }

    @Override
    public void waiting(String forWhat) {
      report.waiting(forWhat);
    }
  }
}
