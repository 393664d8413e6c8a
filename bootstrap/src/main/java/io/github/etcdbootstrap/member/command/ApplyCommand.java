package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.command.WaitOption;
import io.github.etcdbootstrap.core.conf.TemplateNotes;
import io.github.etcdbootstrap.core.host.GoAhead;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.port.UnlistedMember;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.KeptCopy;
import io.github.etcdbootstrap.member.facts.PeerFault;
import io.github.etcdbootstrap.member.membership.DisasterRecovery;
import io.github.etcdbootstrap.member.membership.Evidence;
import io.github.etcdbootstrap.member.plan.DesiredState;
import io.github.etcdbootstrap.member.plan.DiskLatency;
import io.github.etcdbootstrap.member.plan.EtcHosts;
import io.github.etcdbootstrap.member.plan.HealthCheck;
import io.github.etcdbootstrap.member.plan.Outage;
import io.github.etcdbootstrap.member.plan.Plan;
import io.github.etcdbootstrap.member.plan.Reconciler;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.plan.VolatileRoot;
import io.github.etcdbootstrap.member.status.LastVerify;
import io.github.etcdbootstrap.member.wiring.Sessions;
import io.github.etcdbootstrap.member.wiring.Sessions.RunRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "apply",
    header = "Set up or repair this member.",
    description =
        "Set up or repair this member: change what differs from the seed, join the cluster, and"
            + " check that it is healthy.",
    footer = "etcd-bootstrap apply --seed /media/usb/seed")
public final class ApplyCommand extends MemberCommand implements Callable<Integer> {
  @Mixin private final DecisionOptions decisions = new DecisionOptions();
  @Mixin private final WaitOption wait = new WaitOption();

  @Option(
      names = "--new-birth",
      paramLabel = "TOKEN",
      hidden = true,
      description = "For `up` alone: it has just created this birth, so no member can have run.")
  private Optional<String> newBirth = Optional.empty();

  @Option(
      names = "--plan-first",
      hidden = true,
      description = "For `up` alone: check as `plan` does, then wait for a byte on the input.")
  private boolean plansFirst;

  private final Runnable abort;

  /**
   * @param abort ends the program if the connection to `up` is lost
   */
  public ApplyCommand(Runnable abort) {
    this.abort = abort;
  }

  @Override
  public Integer call() {
    RunRequest request = request(decisions.toRunOptions().withNewBirth(newBirth), wait);
    if (!plansFirst) {
      return apply(this, request);
    }
    return planPasses()
        ? GoAhead.onStandardInput(abort).then(() -> apply(this, request))
        : ExitCode.REFUSED;
  }

  /**
   * Prints the refusal of `plan`, or else that `apply` comes next. That looks at everything again.
   */
  private boolean planPasses() {
    try (MemberConsole console = new MemberConsole(options)) {
      RunRequest request = request(decisions.toRunOptions(), new WaitOption());
      Plan plan = sessions.open(request, Sessions.Purpose.LOOK, console).planWithData();
      plan.refusal()
          .ifPresentOrElse(
              console::result, () -> console.tell(Message.Kind.COMMAND, Remedy.of("apply")));
      return plan.refusal().isEmpty();
    }
  }

  public static int apply(MemberCommand command, RunRequest request) {
    return command.changeHost(
        request.options().leave() ? "leave" : "apply",
        new ApplyReport(command.options),
        request,
        (report, session) -> new Run(report, session, request.options()).run());
  }

  private static final class Run {
    private final ApplyReport console;
    private final Session session;
    private final NodeConfig config;
    private final boolean unattended;
    private final Optional<String> removed;

    private final Set<Remedy> printed = new HashSet<>();
    private boolean isFirstPlan = true;
    private Optional<Remedy> finalHint = Optional.empty();

    Run(ApplyReport console, Session session, RunOptions options) {
      this.console = console;
      this.session = session;
      this.config = session.config();
      console.config = config;
      this.unattended = options.unattended();
      this.removed = options.gone().filter(name -> !name.equals(config.self().name().value()));
    }

    int run() {
      Reconciler.Outcome outcome = new Reconciler(session, this::withWarnings).run();
      return switch (outcome.ending()) {
        case REFUSED -> throw refused(outcome);
        case LEFT -> left();
        default -> finish(outcome);
      };
    }

    /** The refusal itself names a lost quorum, and a member in its way that has never started. */
    private RefusedChange refused(Reconciler.Outcome outcome) {
      if (session.facts().quorum().isPresent()) {
        name(session.unlistedMembers().stream().filter(UnlistedMember::hasRun).toList());
      }
      return new RefusedChange(outcome.refusal());
    }

    private int left() {
      String cluster = config.spec().cluster();
      if (removed.isEmpty()) {
        return console.finished(
            "%s has left %s; its data is kept in %s/aside"
                .formatted(config.self().name(), cluster, config.dataDir()));
      }
      name(session.unlistedMembers());
      if (!console.isForUp()) {
        console.note(
            "if %s is still on, switch it off, or type there: rc-service etcd stop; rc-update del etcd default"
                .formatted(removed.get()));
      }
      return console.finished("%s is no longer a member of %s".formatted(removed.get(), cluster));
    }

    private void name(List<UnlistedMember> unlisted) {
      if (console.isForUp()) {
        unlisted.forEach(member -> console.log.note(member.cause()));
      }
      console.unlisted(session, unlisted);
    }

    private void warnOnce(Remedy warning) {
      if (printed.add(warning)) {
        console.log.warning(warning);
      }
    }

    /** Prints the warnings before the first change, each only once. */
    private Plan withWarnings(Plan plan) {
      console.members = Evidence.of(session.facts(), config).voters().withInventory();
      finalHint = finalHint.or(() -> EtcHosts.hint(plan, session.facts(), config));
      if (isFirstPlan && !plan.isEmpty()) {
        List<Remedy> atTheEnd = console.verbose ? List.of() : session.versionNotes().warnings();
        session.warnings(plan).stream()
            .filter(warning -> !atTheEnd.contains(warning))
            .forEach(this::warnOnce);
        TemplateNotes notes = session.remarks().template();
        (KeptCopy.hasTemplate(session.facts()) ? notes.later() : notes.first())
            .forEach(console::note);
        isFirstPlan = false;
      }
      return plan;
    }

    private int finish(Reconciler.Outcome outcome) {
      session.facts().certificates().expiring().forEach(this::warnOnce);
      session.remarks().addressWarning().ifPresent(this::warnOnce);
      VolatileRoot.of(session.world().host())
          .map(VolatileRoot::warning)
          .map(Remedy::of)
          .ifPresent(this::warnOnce);
      DesiredState.chrony(session.facts()).warning().map(Remedy::of).ifPresent(this::warnOnce);
      if (outcome.firstRun()) {
        // The disk's speed is printed once in a member's life: all members' settings depend on it.
        phase("disk", DiskLatency.measure(session.world().host(), config).words());
      }
      boolean isHealthy =
          outcome.ending() == Reconciler.Ending.HEALTHY
              || outcome.ending() == Reconciler.Ending.NOTHING_TO_CHANGE;
      // The result of a good run is its last line. After a bad one, the quorum comes first.
      if (isHealthy) {
        name(session.unlistedMembers());
      }
      int exit =
          switch (outcome.ending()) {
            case HEALTHY -> healthy(outcome.firstRun());
            case WAITING_FOR_OTHERS -> waiting(outcome.health());
            case UNHEALTHY -> unhealthy(outcome.health());
            default -> nothingToChange(session.warnings(outcome.last()));
          };
      if (!isHealthy) {
        name(session.unlistedMembers());
      }
      return exit;
    }

    /** A healthy member has not asked its peers, but knows whether all of them are connected. */
    private List<Member> missingPeers() {
      boolean isReadHere = !unattended && !console.isForUp();
      if (isReadHere && !session.world().cluster().ownMetrics().reachesAll()) {
        return config.others();
      }
      return session.facts().silentPeers();
    }

    private int nothingToChange(List<Remedy> warnings) {
      console.unreachable(session.faults(missingPeers()));
      if (console.verbose) {
        warnings.forEach(this::warnOnce);
      }
      // The bugs of a version are no fault of this Pi: `status` and `plan` name them.
      long hidden =
          warnings.stream()
              .filter(warning -> !session.versionNotes().warnings().contains(warning))
              .filter(warning -> !printed.contains(warning))
              .count();
      return console.finished(
          Remedy.of(
              "nothing to change: %s%s", MemberConsole.healthyWords(config), warningCount(hidden)));
    }

    private static Remedy warningCount(long count) {
      if (count == 0) {
        return Remedy.NONE;
      } else if (count == 1) {
        return Remedy.of(" (1 warning: `%s` shows it)", Remedy.program("plan"));
      }
      return Remedy.of(" (%s warnings: `%s` shows them)", count, Remedy.program("plan"));
    }

    private int healthy(boolean first) {
      console.log.note(MemberConsole.healthyWords(config));
      LastVerify.afterRepair(session.world(), config, first);
      List<MemberStatus> statuses = session.world().display().statuses();
      List<Member> late = lateMembers(statuses);
      List<Member> started = started(late, statuses);
      List<PeerFault> faults =
          session.faults(started).stream()
              .filter(fault -> fault.kind() != PeerFault.Kind.BUSY)
              .toList();
      List<Member> slow =
          new ArrayList<>(late.isEmpty() ? late : session.world().cluster().listening(late));
      faults.forEach(fault -> slow.remove(fault.peer()));
      console.cluster(statuses, slow);
      recommendVersion();
      console.unreachable(faults);
      List<Member> notNext = Stream.concat(started.stream(), slow.stream()).toList();
      console.healthy(statuses, notNext, session.world().clock().sinceStart(), first, !unattended);
      finalHint.ifPresent(console::finished);
      return ExitCode.OK;
    }

    /**
     * Returns the listed members that have sent no status. One whose peer port is open is only
     * slow: the kernel accepts a connection however busy etcd is.
     */
    private List<Member> lateMembers(List<MemberStatus> statuses) {
      return config.members().stream()
          .filter(
              m -> statuses.stream().anyMatch(s -> s.isAt(m.address()) && s.version().isEmpty()))
          .toList();
    }

    /** Returns those of the members that have started, according to the cluster or the seed. */
    private List<Member> started(List<Member> members, List<MemberStatus> statuses) {
      List<Member> recorded = members.isEmpty() ? members : session.startedMembers();
      return members.stream()
          .filter(
              m ->
                  recorded.contains(m)
                      || statuses.stream()
                          .anyMatch(s -> s.isAt(m.address()) && s.member().published()))
          .toList();
    }

    private int waiting(HealthCheck.Verdict health) {
      Optional<Outage> outage = session.outage();
      if (outage.isPresent()) {
        return cannotWrite(outage.get());
      }
      recommendVersion();
      List<Member> silent = health.silent();
      // Only a shared seed tells that a member has not started.
      List<Member> started = session.facts().seed().shared() ? started(silent, List.of()) : silent;
      List<Member> next = silent.stream().filter(member -> !started.contains(member)).toList();
      console.unreachable(session.faults(started));
      String count = "%d of %d up".formatted(health.up(), health.up() + silent.size());
      return console.finished(
          console.isForUp() || next.isEmpty()
              ? Remedy.of(count + ", not yet: " + MemberConsole.names(silent))
              : Remedy.of(
                  "%s; run %s on the next: %s", count, Remedy.PROGRAM, MemberConsole.names(next)));
    }

    /**
     * Reports that the cluster cannot write. With `--unattended` that is not a failure, because a
     * run that fails at boot is repeated for ever.
     */
    private int cannotWrite(Outage outage) {
      console.outage(session, outage);
      offerRestore(outage);
      if (unattended) {

        return ExitCode.OK;
      }
      console.log.failed(outage.words());
      return ExitCode.FAILED;
    }

    private int unhealthy(HealthCheck.Verdict health) {
      int exit = console.unhealthy(session, health);
      session.outage().ifPresent(this::offerRestore);
      return exit;
    }

    private void offerRestore(Outage outage) {
      // `up` has its own restore.
      if (outage.mayBeLost() && !console.isForUp()) {
        List<Remedy> recovery = DisasterRecovery.ofSurvivor(session.facts(), config);
        console.tell(Message.Kind.ADVICE, Remedy.join("\n", MessageText.footer(recovery)));
      }
    }

    /** Recommends a newer etcd. That comes at the end, since the owner asked for something else. */
    private void recommendVersion() {
      if (!console.verbose) {
        session.versionNotes().summary().ifPresent(console::newerEtcd);
      }
    }

    private void phase(String name, String words) {
      console.log.note(name + ": " + words);
      console.phase(name, words);
    }
  }
}
