package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.command.MessageStream;
import io.github.etcdbootstrap.core.command.SignalHandler;
import io.github.etcdbootstrap.core.command.Subcommand;
import io.github.etcdbootstrap.core.command.WaitOption;
import io.github.etcdbootstrap.core.conf.TemplateLint;
import io.github.etcdbootstrap.core.host.ImportedDatabase;
import io.github.etcdbootstrap.core.host.LiveHost;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.ExposedSecrets;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.seed.SeedMaker;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.UpOptions;
import io.github.etcdbootstrap.owner.up.UpRun;
import io.github.etcdbootstrap.owner.up.alpine.Installation;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.PreparedHosts;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHosts;
import io.github.etcdbootstrap.owner.up.ssh.Ssh;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.stolen.Lockout;
import io.github.etcdbootstrap.owner.up.volumes.OwnStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "up",
    description = {
      "Make or repair the cluster from this machine, over ssh.",
      "It creates the seed here if there is none."
    })
public final class UpCommand extends Subcommand implements Callable<Integer> {
  private static final String SPARE = "--spare";

  /**
   * Options that a later command must not repeat, because they are done at once or continued by
   * themselves.
   */
  private static final Set<String> DONE_AT_ONCE =
      Set.of(
          CommonOptions.SEED,
          "--cluster",
          "--restore",
          "--gone",
          "--install",
          "--alert",
          "--alert-file",
          K3sOptions.ADDRESS,
          VolumeOptions.COPIES,
          VolumeOptions.RESTORED,
          "--from",
          RemoveOption.NAME,
          "--stolen",
          SPARE);

  @Parameters(
      paramLabel = "[NAME=]USER@HOST",
      description = "A host as ssh knows it; NAME= gives it a new name.")
  private List<String> hosts = List.of();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The name of a new cluster (default: k3s).",
      defaultValue = "k3s")
  private String cluster;

  @Option(names = "--plan", description = "Only print what would be done.")
  private boolean planOnly;

  @Option(names = "--defrag", hidden = true)
  private boolean defrag;

  @Option(names = "--no-snapshot", description = "Do not copy the newest snapshot to this machine.")
  private boolean noSnapshot;

  @Option(names = "--yes", description = "Do not ask before K3s is installed or restarted.")
  private boolean yes;

  @Option(
      names = "--restore",
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "FILE",
      hidden = true)
  private String restore;

  @Option(names = "--gone", paramLabel = "MEMBER", hidden = true)
  private List<String> gone = List.of();

  @Option(
      names = "--stolen",
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "MEMBER",
      hidden = true)
  private String stolen;

  @Option(
      names = SPARE,
      paramLabel = "MEMBER",
      description = "Replace this silent host with a spare Pi.")
  private String spare;

  @Option(names = "--install", description = "Erase the card and install Alpine, after asking.")
  private boolean install;

  @Option(
      names = "--agent",
      paramLabel = "USER@HOST",
      description = "Add a Pi that only runs pods. Repeatable.")
  private List<String> agents = List.of();

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      converter = WaitOption.Seconds.class,
      defaultValue = "300",
      description = "How long to wait for a Pi to start (default: 300).")
  private Duration wait;

  /** The steps of a job that runs in place of the usual ones. */
  Optional<Function<UpContext, List<Step>>> ownSteps = Optional.empty();

  @Spec private CommandSpec spec;
  @Mixin private final EtcdOption etcd = new EtcdOption();
  @Mixin private final RemoveOption remove = new RemoveOption();
  @Mixin private final K3sOptions k3s = new K3sOptions();
  @Mixin private final VolumeOptions volumes = new VolumeOptions();
  @Mixin private final SystemOptions system = new SystemOptions();
  @Mixin private final AlertOptions alert = new AlertOptions();
  @Mixin private final AuthorityOptions authority = new AuthorityOptions();

  @Override
  public Integer call() {
    requireOptionsThatFit();
    OwnersFolder writable = options.ownersSeed();
    OwnersFolder folder = planOnly ? writable.readOnly() : writable;
    SeedMaker maker = authority.maker(folder, line -> {});
    if (stolen != null) {
      authority.requireEncryptionToo(authority.folder(folder));
    } else {
      requireUseOfYes(maker);
    }
    UpSeed seed = new UpSeed(folder, maker, cluster, etcd.wanted());
    List<Destination> named = remove.hosts(typedHosts().map(Destination::of).toList(), seed);
    PreparedHosts prepared = new PreparedHosts(seed);
    List<Destination> destinations =
        named.isEmpty() && seed.spec().isEmpty() ? prepared.firstMembers() : named;
    requireHosts(destinations, seed);
    UpOptions work = work(folder, destinations);
    UpView view = new UpView(new MessageStream(System.out), System.console() != null);
    warn(seed, view);
    if (named.isEmpty()) {
      showPreparedHosts(prepared, seed, view);
    }
    return run(seed, destinations, work, view);
  }

  private void requireOptionsThatFit() {
    k3sRequest();
    system.request();
    OptionRules.check(spec.commandLine().getParseResult(), hosts);
  }

  private void requireUseOfYes(SeedMaker maker) {
    boolean hasQuestion =
        k3sRequest().isWanted()
            || restore != null
            || remove.isWanted()
            || volumes.hasQuestion()
            || system.isWanted();
    if (yes && !hasQuestion && maker.next().state().isEmpty()) {
      throw new BadInput(
          "--yes only answers the questions of --k3s, --restore, --restore-volume, --remove,"
              + " --stolen, --update, --reboot, --replace and `certs rotate`",
          "leave it out");
    }
  }

  /** Returns the hosts as they were typed. */
  private Stream<String> typedHosts() {
    return Stream.concat(
        Stream.ofNullable(restore).filter(typed -> restoreHasHost()), hosts.stream());
  }

  /** After `--restore` without a file, picocli takes the first host for its value. */
  private boolean restoreHasHost() {
    return restore != null && restore.contains("@") && !ImportedDatabase.exists(restore);
  }

  private void requireHosts(List<Destination> destinations, UpSeed seed) {
    if (stolen != null) {
      Lockout.requireOne(seed, stolen, destinations);
    }
    if (destinations.isEmpty() && seed.spec().isEmpty()) {
      throw new BadInput(
          "no host is named, and there is no seed in " + seed.place(),
          "name each host: up root@192.168.7.11 root@192.168.7.12 root@192.168.7.13");
    }
  }

  /** Returns the work that was typed. With `--alert` this asks for the address of messages. */
  private UpOptions work(OwnersFolder folder, List<Destination> destinations) {
    return new UpOptions(
        !noSnapshot,
        defrag,
        k3sRequest(),
        Optional.ofNullable(restore).map(file -> restoreHasHost() ? "" : file),
        gone,
        // A plan does not say the address, so nobody has to type it.
        planOnly && alert.isAsked() ? Optional.of(Content.of("")) : alert.address(),
        k3s.address(),
        volumes.request().checked(folder),
        agents.stream().map(Destination::of).toList(),
        destinations.stream().filter(host -> remove.isWanted()).findAny(),
        remove.isForAll(destinations),
        Optional.ofNullable(stolen),
        Optional.ofNullable(spare),
        system.request(),
        yes);
  }

  /** Names what is wrong in the seed but stops nothing. */
  private void warn(UpSeed seed, UpView view) {
    authority.warnings(seed.folder()).forEach(warning -> view.say("warning: " + warning));
    TemplateLint.unread(seed.folder()).ifPresent(warning -> view.say("warning: " + warning));
    protectKeys(seed.maker(), view);
  }

  /** Names hosts with a prepared card that do not belong to the cluster yet. */
  private void showPreparedHosts(PreparedHosts prepared, UpSeed seed, UpView view) {
    AgentList list = new AgentList(seed.folder());
    seed.spec()
        .map(spec -> prepared.toAdd(spec, host -> list.find(host).isPresent(), next()))
        .filter(text -> !text.isEmpty())
        .ifPresent(view::say);
  }

  private int run(UpSeed seed, List<Destination> destinations, UpOptions work, UpView view) {
    SignalHandler onSignal = new SignalHandler(view::stopped);
    try (Ssh ssh =
        Ssh.create(System.getenv()).withKnownHosts(new PreparedCards(seed.folder()).knownHosts())) {
      BootFiles program = Program.bootFiles(Program.runningJar());
      RemoteHosts remotes = planOnly ? ssh.readOnly() : ssh;
      UpContext all =
          new UpContext(seed, line(destinations), remotes, program, view, view.isTerminal());
      UpRun run = new UpRun(all, Installation.of(all, install));
      return ownSteps
          .map(job -> run.runAlone(job.apply(all), planOnly))
          .orElseGet(() -> planOnly ? run.plan(work) : run.run(work));
    } finally {
      onSignal.disarm();
      // A run that ends with an error has not shown its summary.
      view.summary().show(view::say);
    }
  }

  private TypedCommand line(List<Destination> destinations) {
    List<String> notRepeated = Stream.concat(typedHosts(), Stream.of(RemoveOption.NAME)).toList();
    Duration patience = planOnly ? Duration.ZERO : wait;
    return new TypedCommand(
        TypedOptions.without(notRepeated, spec), destinations, patience, next());
  }

  private K3sRequest k3sRequest() {
    return k3s.request(yes, !agents.isEmpty());
  }

  SuggestedCommand next() {
    return new SuggestedCommand(
        options.seedArgument(), TypedOptions.options(spec, this::isUnfinished));
  }

  /** Returns true if a failed run may not have done yet what this option requests. */
  private boolean isUnfinished(String option) {
    return option.equals("--yes")
        ? k3sRequest().isWanted() || system.isWanted()
        : !DONE_AT_ONCE.contains(option);
  }

  /**
   * Makes keys private that others can read: a copy of the seed or a stick may have lost the modes
   * of its files.
   */
  private void protectKeys(SeedMaker maker, UpView view) {
    List<String> named = OwnStore.secretFiles(maker.folder());
    ExposedSecrets.in(
            LiveHost.readOnly(), named, maker.folder().asSeed(), maker.authority().asSeed())
        .map(open -> planOnly ? "warning: " + open.warning() : open.close())
        .ifPresent(view::say);
  }
}
