package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.command.Subcommand;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.files.LogFolder;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.report.ClusterReport;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.PreparedHosts;
import io.github.etcdbootstrap.owner.up.seed.SshLogins;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.ssh.Ssh;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "report",
    footer = "etcd-bootstrap report x-k3s-m-1",
    description = {
      "Write a report on all Pis to attach when you ask for help.",
      "It has hardware, versions, plans and errors, but no keys or passwords. It is a text file, which"
          + " you can read first; this program sends it nowhere."
    })
public final class ReportCommand extends Subcommand implements Callable<Integer> {
  private static final String HEADING =
      """
      etcd-bootstrap report, %s
      %s, Java %s on %s %s
      Keys, tokens and passwords are shown as …
      """;

  @Parameters(
      paramLabel = "HOST",
      description = "A Pi's name, or USER@ADDRESS (default: all Pis in the seed).")
  private List<String> hosts = List.of();

  private final Supplier<String> overview;

  /**
   * @param overview returns what `status` shows, beginning with its verdict
   */
  public ReportCommand(Supplier<String> overview) {
    this.overview = overview;
  }

  @Override
  public Integer call() {
    Instant now = clock.now().truncatedTo(ChronoUnit.SECONDS);
    OwnersFolder seed = options.ownersSeed();
    ClusterReport report =
        new ClusterReport(seed, HostTasks.start(this::verdict)::join, heading(now));
    List<Destination> wanted = hosts.isEmpty() ? known(seed) : typed(seed);
    String text =
        wanted.isEmpty() && Program.isOnHost()
            ? report.ofThisHost(Commands.ofUser(System.getenv()))
            : overSsh(report, wanted, seed);
    String file = "etcd-bootstrap-report-%s.txt".formatted(now.toString().replaceAll("[-:]", ""));
    OwnersFolder.at(".")
        .add(
            file,
            Content.of(
                text
                    + lastRun(seed, LogFolder.Kind.FAILED, "failed")
                    + lastRun(seed, LogFolder.Kind.REJECTED, "rejected its input")),
            Folder.Access.OWNER_ALONE);
    try (Console console = new Console(options)) {
      console.result("written: " + file + "\n  Read it, then attach it to your question.\n");
    }
    return ExitCode.OK;
  }

  private static String lastRun(Folder seed, LogFolder.Kind kind, String ending) {
    Optional<String> log = LogFolder.of(System.getenv(), seed).flatMap(logs -> logs.last(kind));
    return log.isPresent()
        ? "\n\n# The last run that %s on this machine\n\n%s".formatted(ending, log.get())
        : "";
  }

  private String verdict() {
    try {
      return overview.get();
    } catch (BadInput | HostFailure e) {
      return "Unknown: %s\n".formatted(e.getMessage());
    }
  }

  private static String heading(Instant now) {
    return HEADING.formatted(
        TimeFormat.utc(now),
        Program.build(),
        System.getProperty("java.version"),
        System.getProperty("os.name"),
        System.getProperty("os.arch"));
  }

  /** Returns the typed hosts. A Pi's name or address alone stands for its login in the seed. */
  List<Destination> typed(OwnersFolder seed) {
    return hosts.stream()
        .map(Destination::of)
        .map(host -> host.login().equals(host.host()) ? inSeed(host, seed) : host)
        .toList();
  }

  private Destination inSeed(Destination typed, OwnersFolder seed) {
    try {
      return known(seed).stream()
          .filter(pi -> Stream.of(pi.label(), pi.host()).anyMatch(typed.host()::equalsIgnoreCase))
          .findFirst()
          .orElse(typed);
    } catch (BadInput damagedSeed) {
      // The report names the damage itself, and ssh may know the host anyway.
      return typed;
    }
  }

  /** Returns the members and agents in the seed, or the hosts whose cards are prepared. */
  private List<Destination> known(OwnersFolder folder) {
    UpSeed seed = new UpSeed(folder, SeedMaker.quiet(folder, folder, clock), "", Optional.empty());
    List<Destination> members =
        seed.spec().stream()
            .flatMap(spec -> spec.members().stream())
            .map(new SshLogins(folder)::destinationOf)
            .toList();
    return members.isEmpty()
        ? new PreparedHosts(seed).firstMembers()
        : Stream.concat(members.stream(), new AgentList(folder).all().values().stream()).toList();
  }

  private String overSsh(ClusterReport report, List<Destination> wanted, OwnersFolder seed) {
    if (wanted.isEmpty()) {
      throw new BadInput(
          "there is no seed in " + seed.place() + ", and no host was named",
          Remedy.of(
              "%s; or name the Pis: %s",
              SeedNotHere.remedy(), Remedy.owners("report root@192.168.7.11")));
    }
    UpView view = UpView.on(System.err, clock, options.printer());
    try (Ssh ssh = Ssh.forSeed(seed, CommandLog.ofStatus(options, seed, clock))) {
      view.begin(wanted);
      return report.of(HostSurvey.of(ssh, wanted, view.isTerminal(), view));
    } finally {
      view.leaveScreen();
    }
  }
}
