package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sCommandLine;
import io.github.etcdbootstrap.core.k3s.K3sNeeds;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.EtcdUpgrade;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.seed.FilesForUp;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.LastWriter;
import io.github.etcdbootstrap.member.k3s.AlpineSetup;
import io.github.etcdbootstrap.member.k3s.K3sKeyRemoval;
import io.github.etcdbootstrap.member.k3s.OpenToken;
import io.github.etcdbootstrap.member.k3s.ServerSetup;
import io.github.etcdbootstrap.member.plan.Session;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "k3s",
    header = "Configure K3s on this host, and print how to install it.",
    description = "Configure K3s on this host for the cluster, and print how to install it.")
public final class K3sCommand extends MemberCommand implements Callable<Integer> {
  /** The line before the command to run on each host. Scripts look for it. */
  private static final String NEXT = "Next, on one Pi after the other:";

  @Option(
      names = "--start-over",
      description =
          "Remove K3s' keys from the cluster, so that K3s can start over. Saves a snapshot and asks"
              + " first.")
  private boolean startOver;

  @Option(
      names = K3sCommandLine.BEGIN_EMPTY,
      description =
          "Confirm that K3s may start without what is deployed on this host. Otherwise the command"
              + " asks.")
  private boolean beginEmpty;

  @Option(
      names = InstallLine.OPTION,
      hidden = true,
      paramLabel = "LINE",
      description = "The command that installs K3s, as `up` received it.")
  private String install = InstallLine.USUAL.toString();

  @Override
  public Integer call() {
    return changeHost("k3s", new MemberConsole(options), request(), this::run);
  }

  private int run(MemberConsole console, Session session) {
    session.plan();
    Optional<Problem> forbidden = session.facts().peers().flatMap(Facts.Peers::forbidden);
    if (forbidden.isPresent()) {
      throw new HostFailure(forbidden.get());
    }
    Optional<String> why = session.facts().whyNotHealthy(session.config());
    if (why.isPresent()) {
      throw new HostFailure(
          session.config().self().name() + " is not a healthy member: " + why.get(),
          Remedy.of("run %s on this host first", Remedy.PROGRAM));
    }
    return startOver ? startOver(console, session) : setUp(console, session);
  }

  private int setUp(MemberConsole console, Session session) {
    ServerSetup setup = new ServerSetup(session.world(), session.config(), install);
    Optional<Refusal> own = setup.ownDatastore();
    if (own.isPresent() && !beginEmpty) {
      if (System.console() == null) {
        throw new RefusedChange(own.get());
      } else if (!console
          .prompt()
          .confirm(
              console.printer().text(MessageText.body(own.get())) + "\nStart K3s without them?")) {
        console.result("nothing was changed\n");
        return ExitCode.FAILED;
      }
    }
    boolean changed = setup.run(session.facts().seed().shared(), own.isPresent());
    AlpineSetup.Outcome alpine = new AlpineSetup(session.world(), Program.k3sNeedsScript()).run();
    Optional<Problem> missingDisk = alpine.left().missingDisk();
    if (missingDisk.isPresent()) {
      throw new HostFailure(missingDisk.get());
    }
    show(console, alpine.left());
    FilesForUp.warning(session.world().seed()).ifPresent(console::warning);
    OpenToken.warning(session.world().host()).ifPresent(console::warning);
    setup.sharedNode().ifPresent(shared -> warn(console, shared));
    MemberName self = session.config().self().name();
    Optional<String> aside = own.flatMap(any -> setup.aside());
    if (!setup.isInstalled()) {
      EtcdVersion running = etcd(session);
      EtcdUpgrade upgrade = EtcdUpgrade.from(running, PinnedReleases.load()::newestOf);
      Optional<Remedy> tooOld = VersionNotes.beforeK3s(running, Remedies.upgradeEtcd(upgrade));
      tooOld.ifPresent(console::warning);
      setup.warnings().forEach(console::warning);
      String line = aside.map(command -> command + "; ").orElse("") + install;
      console.result(
          self
              + (tooOld.isEmpty()
                  ? " is ready for K3s. "
                  : " has K3s' settings, but upgrade etcd first. "));
      next(console, line);
    } else if (aside.isPresent()) {
      next(console, "rc-service k3s stop; %s; rc-service k3s start".formatted(aside.get()));
    } else if (changed || setup.isOff()) {
      next(console, setup.restart());
    } else {
      String state = alpine.hasChanged() ? "" : "nothing to change: ";
      console.result("%sK3s runs on %s and uses the cluster\n".formatted(state, self));
    }
    return ExitCode.OK;
  }

  private static void warn(MemberConsole console, Problem problem) {
    console.warning(problem.cause());
    console.tell(Message.Kind.WARNING, MessageText.toDo(problem.remedy()));
  }

  private static void show(MemberConsole console, K3sNeeds needs) {
    for (String need : needs.missing()) {
      console.warning("K3s lacks %s. To see why: %s meet".formatted(need, Layout.K3S_NEEDS));
    }
    if (!needs.deferred().isEmpty()) {
      console.result(
          "At the next restart of this Pi, K3s gets %s.\n"
              .formatted(Enumeration.and(needs.deferred())));
    }
  }

  /** Prints the command that the owner has to run next. `up` runs it. */
  private static void next(MemberConsole console, String command) {
    console.result(Message.Kind.ADVICE, Remedy.of(NEXT + "\n  "));
    console.result(Message.Kind.COMMAND, Remedy.of(command + "\n"));
  }

  /** Returns the version of etcd that runs. */
  private static EtcdVersion etcd(Session session) {
    return session
        .facts()
        .data()
        .writer()
        .map(LastWriter::version)
        .orElse(session.config().release().version());
  }

  private static int startOver(MemberConsole console, Session session) {
    K3sKeyRemoval change =
        new K3sKeyRemoval(session.world(), session.config(), session.facts().draws().stamp());
    String cluster = session.config().spec().cluster();
    long keys = change.count();
    if (keys == 0) {
      console.result("nothing to change: K3s has no keys in " + cluster + "\n");
      return ExitCode.OK;
    }
    console.result(
        """
        This removes the keys of K3s, %2$d in all, from the etcd cluster "%1$s",
        and with them everything that was deployed. They are kept in a snapshot:
          %3$s
        First stop K3s on every server: rc-service k3s stop
        """
            .formatted(cluster, keys, change.snapshot()));
    String question = "To continue, type the name of the cluster, %s:".formatted(cluster);
    if (!cluster.equals(console.prompt().ask(question))) {
      console.result("nothing was changed\n");
      return ExitCode.FAILED;
    }
    change.run();
    // The files that K3s has left there belong to the removed keys.
    console.result(
        """
        K3s can start over. Next, on every K3s server:
          k3s-killall.sh; mv /var/lib/rancher/k3s/server /var/lib/rancher/k3s/server.aside
        Then, one after the other, on each: etcd-bootstrap k3s && rc-service k3s start
        """);
    return ExitCode.OK;
  }
}
