package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.Subcommand;
import io.github.etcdbootstrap.core.command.WaitOption;
import io.github.etcdbootstrap.core.conf.TemplateLint;
import io.github.etcdbootstrap.core.host.LiveHost;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.pki.SeedLog;
import io.github.etcdbootstrap.core.seed.ExposedSecrets;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.UpOptions;
import io.github.etcdbootstrap.owner.up.UpRun;
import io.github.etcdbootstrap.owner.up.alpine.AlpineInstallation;
import io.github.etcdbootstrap.owner.up.host.EtcdDownloads;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Job.DestroyJob;
import io.github.etcdbootstrap.owner.up.host.Job.LockoutJob;
import io.github.etcdbootstrap.owner.up.host.Job.RemovalJob;
import io.github.etcdbootstrap.owner.up.host.Job.ShutdownJob;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.PreparedHosts;
import io.github.etcdbootstrap.owner.up.seed.SshLogins;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.stolen.Lockout;
import io.github.etcdbootstrap.owner.up.volumes.OwnStore;
import io.github.etcdbootstrap.owner.up.volumes.SaveVolumeSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The base of `up` and of the commands for jobs, which all take the steps of `up`. A command offers
 * those of the option groups here that it declares as a mixin; the others keep their defaults.
 */
public abstract class FleetCommand extends Subcommand implements Callable<Integer> {
  static final String DEFAULT_CLUSTER = "k3s";

  final PlanAndWait planAndWait = new PlanAndWait();
  final EtcdOption etcd = new EtcdOption();
  final AuthorityOptions authority = new AuthorityOptions();

  @Spec CommandSpec spec;

  /** Asks the Pis as `status` does. It is set before the command runs. */
  public Function<PiProbe, Overview> status;

  /** The options of all commands that change the cluster. */
  static final class PlanAndWait {
    @Option(names = "--plan", description = "Only print what would be done.")
    boolean planOnly;

    @Option(
        names = "--wait",
        paramLabel = "SECONDS",
        converter = WaitOption.Seconds.class,
        description = "How long to wait for a Pi to start (default: 300).")
    Duration wait = Duration.ofMinutes(5);
  }

  /**
   * Returns the jobs that were typed.
   *
   * @throws BadInput if one of their values is wrong
   */
  public abstract List<Job> jobs();

  /** Returns the hosts as they were typed. */
  public abstract List<String> hosts();

  /**
   * Checks what can be checked before the seed is read.
   *
   * @throws BadInput if the line cannot be carried out
   */
  abstract void check();

  /** Returns all work that was typed. This may ask a question. */
  abstract UpOptions work();

  /** Returns what has to be typed again after a failure. */
  abstract UnfinishedCommand unfinished();

  String cluster() {
    return DEFAULT_CLUSTER;
  }

  boolean erasesCards() {
    return false;
  }

  @Override
  public Integer call() {
    try (LiveWorkstation here = new LiveWorkstation(options, clock, status)) {
      return runOn(here);
    }
  }

  /** Runs the command, and returns its exit code. */
  public int runOn(Workstation here) {
    OwnersFolder writable = options.ownersSeed();
    OwnersFolder folder = planAndWait.planOnly ? writable.readOnly() : writable;
    SeedMaker maker =
        authority.maker(folder, here.clock(), (kind, line) -> showDroppedName(kind, line, here));
    check();
    UpSeed seed =
        new UpSeed(folder, maker, cluster(), etcd.wanted(), line -> here.view().say(line));
    List<Destination> named = namedHosts(seed);
    PreparedHosts prepared = new PreparedHosts(seed);
    List<Destination> destinations =
        named.isEmpty() && seed.spec().isEmpty() ? prepared.firstMembers() : named;
    if (destinations.isEmpty() && seed.spec().isEmpty()) {
      throw new SeedNotHere(
          "there is no seed in %s, and no host is named".formatted(seed.place()),
          SeedNotHere.OR_NEW_CLUSTER.after(SeedNotHere.remedy()));
    }
    UpOptions work = work();
    // A mistake in a file that a shutdown does not read must not hold it up.
    if (work.job(ShutdownJob.class).isEmpty()) {
      new SaveVolumeSettings(folder, work.edits().volumeCopies()).requireValidFiles();
    }
    Progress view = here.view();
    warn(seed, view);
    if (named.isEmpty() && jobs().isEmpty()) {
      showPreparedHosts(prepared, seed, view);
    }
    return run(seed, destinations, work, here);
  }

  /** Shows only the names that a certificate has lost, since clients may still use them. */
  private static void showDroppedName(SeedLog.Kind kind, String line, Workstation here) {
    if (kind == SeedLog.Kind.DROPPED_NAME) {
      here.view().say(line);
    }
  }

  /** Returns the typed hosts, after checking that the jobs can be done with them and this seed. */
  private List<Destination> namedHosts(UpSeed seed) {
    List<Destination> named =
        hosts().stream().map(typed -> withName(Destination.of(typed), seed)).toList();
    for (Job job : jobs()) {
      if (job instanceof LockoutJob lockout) {
        authority.requireEncryptionToo(authority.folder(seed.folder()));
        lockout.stolen().ifPresent(stolen -> Lockout.requireOne(seed, stolen, named));
      } else if ((job instanceof RemovalJob
              || job instanceof DestroyJob
              || job instanceof ShutdownJob)
          && seed.spec().isEmpty()) {
        throw new BadInput("there is no seed in " + seed.place(), SeedNotHere.remedy());
      } else if (job instanceof RemovalJob removal) {
        return List.of(login(Destination.of(removal.host()), seed));
      }
    }
    return named;
  }

  /** Adds the name from the seed, so that messages have it even if its Pi does not answer. */
  private static Destination withName(Destination typed, UpSeed seed) {
    Stream<Member> prepared =
        new PreparedCards(seed.folder()).unused().stream().map(PreparedCards.Card::host);
    return Stream.concat(seed.spec().stream().flatMap(spec -> spec.members().stream()), prepared)
        .filter(typed::leadsTo)
        .findFirst()
        .map(member -> typed.withKnownName(member.name().value()))
        .orElse(typed);
  }

  /** Returns the login of a host that may be named like a member or agent, without a user. */
  private static Destination login(Destination typed, UpSeed seed) {
    return seed.spec().orElseThrow().members().stream()
        .filter(member -> typed.user().isEmpty() && typed.leadsTo(member))
        .findFirst()
        .map(new SshLogins(seed.folder())::destinationOf)
        .or(() -> new AgentList(seed.folder()).find(typed))
        .orElse(typed);
  }

  /** Names what is wrong in the seed but stops nothing. */
  private void warn(UpSeed seed, Progress view) {
    authority.warnings(seed.folder()).forEach(warning -> view.say("warning: " + warning));
    TemplateLint.unread(seed.folder()).ifPresent(warning -> view.say("warning: " + warning));
    protectKeys(seed.maker(), view);
  }

  /** Names hosts with a prepared card that do not belong to the cluster yet. */
  private void showPreparedHosts(PreparedHosts prepared, UpSeed seed, Progress view) {
    AgentList list = new AgentList(seed.folder());
    seed.spec()
        .ifPresent(
            spec -> prepared.toAdd(spec, host -> list.find(host).isPresent()).forEach(view::say));
  }

  private int run(UpSeed seed, List<Destination> destinations, UpOptions work, Workstation here) {
    boolean planOnly = planAndWait.planOnly;
    Duration timeout = planOnly ? Duration.ZERO : planAndWait.wait;
    TypedCommand line =
        new TypedCommand(
            TypedOptions.commandWithout(hosts(), spec), destinations, timeout, unfinished());
    Progress view = here.view();
    RemoteHosts hosts = here.hosts(seed.folder());
    UpContext all =
        new UpContext(
            seed,
            line,
            planOnly ? hosts.readOnly() : hosts,
            here.program(),
            view,
            view.isTerminal(),
            here.clock(),
            new EtcdDownloads(here.releases(seed.folder())));
    UpRun run =
        new UpRun(
            all,
            new AlpineInstallation(all, erasesCards()),
            () -> new OverviewScreen(here.status(seed.folder()), options.colors(), view.printer()));
    try {
      return planOnly ? run.plan(work) : run.run(work);
    } finally {
      // A run that ends with an error has not shown its summary.
      view.summary().show(view::say);
    }
  }

  /**
   * Makes keys private that others can read: a copy of the seed or a stick may have lost the modes
   * of its files.
   */
  private void protectKeys(SeedMaker maker, Progress view) {
    List<String> named = OwnStore.secretFiles(maker.folder());
    ExposedSecrets.in(
            LiveHost.readOnly(), named, maker.folder().asSeed(), maker.authority().asSeed())
        .map(open -> planAndWait.planOnly ? "warning: " + open.warning() : open.close())
        .ifPresent(view::say);
  }
}
