package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.command.WaitOption;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.port.Voter;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import io.github.etcdbootstrap.member.membership.RestoreCheck;
import io.github.etcdbootstrap.member.plan.ClusterRestore;
import io.github.etcdbootstrap.member.plan.HealthCheck;
import io.github.etcdbootstrap.member.plan.LostMembers;
import io.github.etcdbootstrap.member.plan.OtherVoters;
import io.github.etcdbootstrap.member.plan.Reconciler;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.Sessions.RunRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "restore",
    footer = "etcd-bootstrap restore /media/usb/saved.db",
    header = "Restore the cluster here, if its quorum is lost for good.",
    description =
        "Only if the quorum is lost for good: restore the cluster on this host, from its own data"
            + " or a snapshot. Asks first.")
public final class RestoreCommand extends MemberCommand implements Callable<Integer> {
  /** The first version in which a single member does not lose acknowledged writes. */
  private static final EtcdVersion SAFE_ALONE = new EtcdVersion(3, 5, 5);

  private static final String K3S =
      """
      Then, on every K3s server, one after the other: rc-service k3s restart
        (agents, and what runs in K3s, reconnect by themselves)
      """;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "A snapshot. Default: this host's own data if it is intact, otherwise its newest"
              + " snapshot.")
  private String file;

  @Option(
      names = "--lost",
      paramLabel = "NAME",
      description = "Confirm that this member, which does not answer, is gone for good.")
  private List<String> lost = List.of();

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Mixin private final WaitOption wait = new WaitOption();

  @Override
  public Integer call() {
    RunRequest request = request(RunOptions.NONE, wait);
    return changeHost("restore", new MemberConsole(options), request, this::run);
  }

  private int run(MemberConsole console, Session session) {
    ClusterRestore restoration =
        new ClusterRestore(
            session, new LostMembers(lost, console.isForUp()), membersInCopies(session));
    Optional<HostPath> named = Optional.ofNullable(file).map(Program::absolute).map(HostPath::of);
    Optional<ClusterRestore.Source> source = restoration.choose(named);
    if (source.isPresent()) {
      // `up` has asked the owner, and takes the other steps itself.
      if (!console.isForUp()) {
        console.result(offer(session, source.get(), restoration.others()));
      }
      if (!yes && !console.prompt().confirm("Continue?")) {
        restoration.giveUp();
        console.result("nothing was restored\n");
        return ExitCode.FAILED;
      }
      restoration.begin(source.get());
    }
    boolean ofK3s = source.map(s -> s.content().ofK3s()).orElseGet(() -> hasK3s(session));
    int exit = finish(console, session, ofK3s);
    if (source.isEmpty() && !console.isForUp()) {
      console.result(
          Remedy.of(
              "To restore other data: rc-service etcd stop; %s\n", Remedy.program("restore FILE")));
    }
    return exit;
  }

  private static List<Member> membersInCopies(Session session) {
    Host host = session.world().host();
    return Stream.of(Layout.KEPT_SEED, Layout.PRIVATE_SEED)
        .flatMap(seed -> host.look(seed.child(ClusterSpec.FILE)).content().stream())
        .flatMap(copy -> ClusterFile.membersIfReadable(copy).stream())
        .toList();
  }

  private static boolean hasK3s(Session session) {
    return session.world().host().list(Layout.SERVICES).contains("k3s");
  }

  private static String offer(Session session, ClusterRestore.Source source, OtherVoters others) {
    NodeConfig config = session.config();
    List<String> lines = new ArrayList<>();
    lines.add(
        "This restores %s on %s, as a cluster with one member, from"
            .formatted(config.spec().cluster(), config.self().name()));
    lines.add(
        "  %s, %s"
            .formatted(
                source.own() ? "this host's own data" : source.database(), age(session, source)));
    lines.add("  " + source.content().words());
    if (!source.own() && !source.content().proved()) {
      lines.add("  a member's own database: it has no checksum, and may lack the last writes");
    }
    source.content().state().notes().forEach(note -> lines.add("  " + note));
    source.notes().forEach(note -> lines.add("  newer data cannot be used: " + note));
    lines.add("Everything written later is lost, and perhaps the last seconds before.");
    List<String> silent = Voter.names(others.silent());
    List<Member> up = RestoreCheck.running(session.facts(), config);
    if (!up.isEmpty()) {
      lines.add(
          "%s: also up, without a quorum. If it was up longer than this host, restore there."
              .formatted(MemberConsole.names(up)));
    }
    if (!silent.isEmpty()) {
      lines.add(
          "%s: lost. Never start etcd there with the old data; afterwards they join again."
              .formatted(String.join(", ", silent)));
    }
    others.uncertain().forEach(former -> lines.add(former.formerMemberNote()));
    lines.add("The data that is here now is kept in %s/aside.".formatted(config.dataDir()));
    if (source.content().ofK3s() || hasK3s(session)) {
      lines.add("K3s is stopped here. First stop it on every other server: rc-service k3s stop");
    }
    return String.join("\n", lines) + "\n";
  }

  /**
   * Describes how old the data is. The time of the file does not count, since copying changes it.
   */
  private static String age(Session session, ClusterRestore.Source source) {
    Instant now = session.world().clock().now();
    if (source.when().isPresent()) {
      return "of " + SnapshotAge.words(source.when().get(), now);
    } else if (source.own()) {
      return "as it was when it last had a quorum";
    }
    return "of an unknown time: it contains none"
        + session
            .world()
            .host()
            .lastWrite(source.database())
            .map(w -> ", and the file was written or copied " + SnapshotAge.words(w.when(), now))
            .orElse("");
  }

  /** Starts the restored member, as every run does. */
  private static int finish(MemberConsole console, Session session, boolean ofK3s) {
    Reconciler.Outcome outcome = new Reconciler(session, UnaryOperator.identity()).run();
    if (outcome.ending() == Reconciler.Ending.REFUSED) {
      throw new RefusedChange(outcome.refusal());
    }
    if (outcome.health().result() != HealthCheck.Verdict.Result.HEALTHY) {
      return console.unhealthy(session, outcome.health());
    }
    String when = session.facts().seed().birth().orElseThrow().when();
    console.finished(
        MemberConsole.healthyWords(session.config())
            + ", restored at "
            + TimeFormat.utc(when)
            + " as a cluster of one.");
    if (!console.isForUp()) {
      console.result(next(session, ofK3s));
    }
    return ExitCode.OK;
  }

  private static Remedy next(Session session, boolean ofK3s) {
    NodeConfig config = session.config();
    Optional<Remedy> newer = session.versionNotes().summary();
    Remedy next = Remedy.NONE;
    if (newer.isPresent() && config.spec().version().compareTo(SAFE_ALONE) < 0) {
      next =
          Remedy.of(
              "While it is the only member, a power cut can lose writes. Note that etcd %s\n",
              newer.get());
    }
    if (!config.others().isEmpty()) {
      next = next.then(Remedies.joinAfterRestore(MemberConsole.names(config.others())));
    }
    return next.then(ofK3s ? K3S : "");
  }
}
