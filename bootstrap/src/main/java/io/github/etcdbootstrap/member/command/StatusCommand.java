package io.github.etcdbootstrap.member.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.OverviewScreen;
import io.github.etcdbootstrap.core.status.PiProbe;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.member.k3s.AddressHolder;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.Outage;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.quorum.AlarmAdvice;
import io.github.etcdbootstrap.member.status.AlertLines;
import io.github.etcdbootstrap.member.status.Answers;
import io.github.etcdbootstrap.member.status.ClusterRecords;
import io.github.etcdbootstrap.member.status.MemberStates;
import io.github.etcdbootstrap.member.status.SentFiles;
import io.github.etcdbootstrap.member.status.StatusReader;
import io.github.etcdbootstrap.member.status.StatusWatch;
import io.github.etcdbootstrap.member.wiring.Sessions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "status",
    footer = "etcd-bootstrap status --watch",
    description = {
      "Show whether all is well, and what to do if not.",
      "Each member has 5 seconds to answer, or longer on a slow machine. With --verbose also the"
          + " members' IDs, term and index, and a row for each volume."
    })
public final class StatusCommand extends MemberCommand implements Callable<Integer> {
  private final Function<OwnersFolder, PiProbe> overSsh;
  private final Function<OwnersFolder, SentFiles> sent;

  @Option(names = "--json", description = "Print all of it as JSON.")
  private boolean json;

  @Option(names = "--watch", description = "Stay open, and show each change, until q or Ctrl-C.")
  private boolean watch;

  @Option(
      names = "--unattended",
      hidden = true,
      description = "For etcd-alert: print only the problems that it is to send.")
  private boolean unattended;

  private StatusReader reader;
  private List<Optional<Content>> seedOfReader;

  /**
   * @param overSsh returns the way to the Pis of a seed, from the owner's machine
   */
  public StatusCommand(
      Function<OwnersFolder, PiProbe> overSsh, Function<OwnersFolder, SentFiles> sent) {
    this.sent = sent;
    this.overSsh = overSsh;
  }

  @Override
  public Integer call() {
    if (watch && json) {
      throw new BadInput("--watch cannot be combined with --json", "leave one of the two out");
    }
    try (MemberConsole console = new MemberConsole(options)) {
      PiProbe probe = currentReader(console).probe();
      try (probe) {
        if (unattended) {
          return listAlerts(console);
        }
        return watch ? watch(console) : show(console);
      }
    }
  }

  private int listAlerts(MemberConsole console) {
    Answers answers = reader.ask();
    new AlertLines(answers, reader.overview(answers))
        .all()
        .forEach(line -> console.result(line + "\n"));
    return ExitCode.OK;
  }

  private int watch(MemberConsole console) {
    SystemClock clock = new SystemClock();
    StatusWatch answers = StatusWatch.start(() -> currentReader(console), clock);
    new WatchScreen(options.colors(), console.printer())
        .show(answers::overview, console.isTerminal(), clock);
    return ExitCode.OK;
  }

  /** Asks everybody once, and leaves the connections to the Pis open. */
  public Overview read() {
    StatusReader current = currentReader(new MemberConsole(options));
    return current.overview(current.ask());
  }

  /** Returns the overview as plain text, for a report. */
  public String overview() {
    PiProbe probe = currentReader(new MemberConsole(options)).probe();
    try (probe) {
      return new OverviewScreen(read(), false, options.printer().byName()).text();
    }
  }

  /** Returns the reader, or a new one if an `up` has changed the members or the keys since. */
  private synchronized StatusReader currentReader(MemberConsole console) {
    if (reader == null || !seedOfReader.equals(seedOf(reader.session()))) {
      Optional<Session> outside = sessions.fromOutside(request(), console);
      Session session =
          outside.orElseGet(() -> sessions.open(request(), Sessions.Purpose.ASK, console));
      reader =
          outside.isEmpty()
              ? new StatusReader(
                  session,
                  sessions.ownVitals(session.config().self()),
                  SentFiles.NONE,
                  List::of,
                  session.reader())
              : new StatusReader(
                  session,
                  reader == null ? overSsh.apply(options.ownersSeed()) : reader.probe(),
                  sent.apply(options.ownersSeed()),
                  () -> new SpareCards(options.ownersSeed()).names(),
                  Reader.LAPTOP);
      seedOfReader = seedOf(session);
    }
    return reader;
  }

  private static List<Optional<Content>> seedOf(Session session) {
    return Stream.of(ClusterSpec.FILE, Seed.TEMPLATE, CertificateFiles.CA, CertificateFiles.CLIENT)
        .map(session.world().seed()::read)
        .toList();
  }

  private int show(MemberConsole console) {
    Session session = reader.session();
    boolean isOnPi = reader.isOnPi();
    Answers answers = reader.ask();
    MemberStates members = answers.members();
    Optional<ClusterRecords> records = answers.records();
    Overview overview = reader.overview(answers);
    VolumeStatus volumes = records.map(ClusterRecords::volumes).orElse(VolumeStatus.NONE);
    List<DiskWarning> disks = records.map(ClusterRecords::disks).orElse(List.of());
    Optional<AddressHolder> holder = answers.network().holder();
    if (json) {
      JsonObject shown = json(session.config().spec().cluster(), members.all());
      holder.ifPresent(found -> shown.add("k3sAddress", PlanJson.of(found)));
      if (!volumes.rows().isEmpty() || !volumes.problems().isEmpty()) {
        shown.add("volumes", PlanJson.of(volumes));
      }
      if (!disks.isEmpty()) {
        JsonObject worn = new JsonObject();
        disks.forEach(disk -> worn.addProperty(disk.member(), disk.text()));
        shown.add("wornDisks", worn);
      }
      OverviewJson.addTo(shown, overview, console.printer().byName());
      console.json(shown);
    } else {
      console.result(new OverviewScreen(overview, options.colors(), console.printer()).text());
      if (options.verbose || !console.isTerminal()) {
        console.result(
            "\n"
                + (options.verbose
                    ? MembersTable.wide(members.all())
                    : MembersTable.of(members.all()))
                + VolumesTable.of(volumes));
      }
      holder.ifPresent(found -> console.result(found.words() + ".\n"));
    }
    if (!console.isTerminal()) {
      warnScripts(console, disks);
    }
    return explain(console, members, isOnPi);
  }

  /** Repeats the warnings that scripts read on standard error. */
  private void warnScripts(MemberConsole console, List<DiskWarning> disks) {
    reader.session().expiringCertificates().forEach(console::warning);
    for (DiskWarning disk : disks) {
      console.warning(disk.text());
      console.toDo(Remedies.replaceCard(disk.member()));
    }
  }

  /** Prints the causes and remedies that take several lines, and returns the exit code. */
  private int explain(MemberConsole console, MemberStates members, boolean isOnPi) {
    Session session = reader.session();
    Optional<Outage> outage =
        members.hasMajority() || !isOnPi ? Optional.empty() : session.outage();
    // The overview has the steps. Scripts read the alarm on standard error.
    if (!console.isTerminal() && isOnPi) {
      console.alarms(session, members.all());
    } else if (!console.isTerminal()) {
      AlarmAdvice.refusal(members.all()).map(Refusal::reason).ifPresent(console::warning);
    }
    members.forbidden().map(MessageText::of).ifPresent(console::tell);
    if (members.conflict().isPresent()) {
      console.tell("error:", members.conflict().get());
    } else if (outage.isPresent()
        || isOnPi && members.isDown(session.config().self()) && !members.haveOtherCa()) {
      console.down(session, outage);
    }
    return members.conflict().isEmpty()
            && outage.isEmpty()
            && (isOnPi ? members.isAnyAnswering() : members.hasMajority())
        ? ExitCode.OK
        : ExitCode.FAILED;
  }

  /** The structure is part of the command line's contract. */
  static JsonObject json(String clusterName, List<MemberStatus> statuses) {
    String id = statuses.isEmpty() ? null : statuses.get(0).clusterId().toString();
    return Json.object(
        "cluster", Json.object("id", id, "name", clusterName),
        "members", statuses.stream().map(StatusCommand::json).toList());
  }

  private static JsonObject json(MemberStatus status) {
    return Json.object(
        "name", status.member().name(),
        "id", status.member().id().toString(),
        "peerUrls", status.member().peerUrls(),
        "clientUrls", status.member().clientUrls(),
        "endpoint", status.endpoint(),
        "version", status.version(),
        "dbSize", status.dbSize(),
        "dbSizeInUse", status.dbSizeInUse(),
        "leader", status.isLeader(),
        "learner", status.member().learner(),
        "raftTerm", status.raftTerm(),
        "raftIndex", status.raftIndex(),
        "raftAppliedIndex", status.raftAppliedIndex(),
        "healthy", status.healthy(),
        "errors", status.errors());
  }
}
