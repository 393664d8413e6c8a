package io.github.etcdbootstrap.member.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.UnfinishedUpgrade;
import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.message.UpdateReminder;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Keys;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.k3s.AddressHolder;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.Outage;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.plan.VersionsInUse;
import io.github.etcdbootstrap.member.wiring.Sessions;
import java.net.URI;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "status",
    description = {
      "Show all members, and why one is not healthy.",
      "Each has 5 seconds to answer, or longer on a slow machine. With --verbose also their IDs,"
          + " term and index."
    })
public final class StatusCommand extends MemberCommand implements Callable<Integer> {
  @Option(names = "--json", description = "Print the members as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    try (MemberConsole console = new MemberConsole(options.colors())) {
      Optional<Session> outside = sessions.fromOutside(request(), console);
      Session session =
          outside.orElseGet(() -> sessions.open(request(), Sessions.Purpose.ASK, console));
      List<MemberStatus> answers = session.statuses();
      boolean voting = isMajorityVoting(answers);
      // A member does not report this problem itself, although no client can use it.
      Optional<Problem> forbidden = voting ? session.accessProblem() : Optional.empty();
      List<MemberStatus> statuses =
          forbidden.isEmpty()
              ? answers
              : answers.stream().map(status -> status.withError("refuses client.pem")).toList();
      // On a machine that is not a member, only the members' answers are known.
      boolean onMember = outside.isEmpty();
      List<K3sNode> nodes = voting ? k3sNodes(session, statuses) : List.of();
      List<DiskWarning> disks = voting ? wornDisks(session, statuses) : List.of();
      VolumeStatus volumes =
          voting && !onMember
              ? VolumeStatus.read(keys(session, statuses), session.world(), session.config())
              : VolumeStatus.NONE;
      Optional<Outage> outage = voting || !onMember ? Optional.empty() : session.outage();
      boolean isDown = onMember && isDown(session.config().self(), statuses);
      Optional<AddressHolder> holder =
          onMember
              ? AddressHolder.find(session.world(), session.config().members())
              : Optional.empty();
      if (json) {
        JsonObject shown = json(session.config().spec().cluster(), statuses);
        holder.ifPresent(found -> shown.add("k3sAddress", PlanJson.of(found)));
        if (!volumes.rows().isEmpty() || !volumes.problems().isEmpty()) {
          shown.add("volumes", PlanJson.of(volumes));
        }
        if (!disks.isEmpty()) {
          JsonObject worn = new JsonObject();
          disks.forEach(disk -> worn.addProperty(disk.member(), disk.text()));
          shown.add("wornDisks", worn);
        }
        console.json(shown);
      } else {
        console.result(options.verbose ? MembersTable.wide(statuses) : MembersTable.of(statuses));
        if (!onMember) {
          console.result(
              VolumesTable.of(volumes)
                  + advice(session, statuses, nodes)
                  + (voting ? updates(session, statuses) : ""));
        } else if (outage.isEmpty() && !isDown) {
          showNext(console, session, statuses);
        }
        console.result(
            VersionsInUse.remark(
                    statuses, PinnedReleases.load()::newestOf, session.world().clock().now())
                + agents(nodes)
                + (onMember ? ofThisHost(session, statuses) : "")
                + holder.map(found -> found.words() + ".\n").orElse(""));
      }
      session.expiringCertificates().forEach(console::warning);
      for (DiskWarning disk : disks) {
        console.warning(disk.text());
        console.toDo(
            "%setcd-bootstrap host replace-card %s%s"
                .formatted(
                    onMember ? "on your own machine: " : "",
                    disk.member(),
                    onMember ? "" : options.seedArgument()));
      }
      console.alarms(statuses);
      forbidden.map(MessageText::of).map(String::stripTrailing).ifPresent(console::tell);
      Optional<Refusal> conflict = session.twoClusters(statuses);
      if (conflict.isPresent()) {
        console.tell("error:", conflict.get());
      } else if (outage.isPresent() || isDown) {
        console.down(session, outage);
      }
      boolean answered = statuses.stream().anyMatch(s -> !s.version().isEmpty());
      return conflict.isEmpty() && outage.isEmpty() && (onMember ? answered : voting)
          ? ExitCode.OK
          : ExitCode.FAILED;
    }
  }

  /** Returns whether this member does not answer, or is cut off from the others. */
  private static boolean isDown(Member self, List<MemberStatus> statuses) {
    return statuses.stream()
        .filter(status -> status.member().name().equals(self.name().value()))
        .anyMatch(status -> status.wasAsked() && !status.hasLeader());
  }

  /**
   * Says which hosts to repair next. If this one is down, or the whole cluster, other messages say
   * more.
   */
  private static void showNext(
      MemberConsole console, Session session, List<MemberStatus> statuses) {
    String self = session.config().self().name().value();
    List<String> others =
        silent(statuses).filter(name -> !name.isEmpty() && !name.equals(self)).toList();
    if (!others.isEmpty()) {
      SilentMembers members = new SilentMembers(others, voters(statuses).size());
      console.result(members.hasMajority() ? members.state() + "\n" : "");
      console.result(
          Message.Kind.ADVICE,
          "Next: run etcd-bootstrap on %s.\n".formatted(String.join(", ", others)));
    }
  }

  /** Says what is down, and how to repair it from the owner's machine. */
  private String advice(Session session, List<MemberStatus> statuses, List<K3sNode> nodes) {
    String up = "etcd-bootstrap up" + options.seedArgument();
    List<String> silent = silent(statuses).filter(name -> !name.isEmpty()).toList();
    if (!silent.isEmpty()) {
      SilentMembers members = new SilentMembers(silent, voters(statuses).size());
      return "%s\n%s\n"
          .formatted(
              members.state(),
              members.remedies(
                  up,
                  new CardAdvice(
                      new SpareCards(options.ownersSeed()).names(), options.seedArgument())));
    }
    String k3sDown = String.join(", ", withoutK3s(session, nodes));
    return (k3sDown.isEmpty()
            ? ""
            : "K3s is down on %s. To bring it back: %s\n".formatted(k3sDown, up))
        + UnfinishedUpgrade.of(nodes).map(upgrade -> upgrade.words(up) + "\n").orElse("");
  }

  /** Names machines that need an update or a restart. */
  private String updates(Session session, List<MemberStatus> statuses) {
    try {
      Keys keys = keys(session, statuses);
      List<SystemNote> notes =
          keys.names(SystemNote.KEYS).stream()
              .map(
                  key ->
                      SystemNote.read(
                          key.substring(SystemNote.KEYS.length()), keys.value(key).orElse("")))
              .toList();
      LocalDate today = LocalDate.ofInstant(session.world().clock().now(), ZoneOffset.UTC);
      return new UpdateReminder(notes, today, "etcd-bootstrap up" + options.seedArgument()).words();
    } catch (HostFailure e) {
      return "";
    }
  }

  /** Returns the warnings about disks of present members; none if the cluster does not answer. */
  private static List<DiskWarning> wornDisks(Session session, List<MemberStatus> statuses) {
    try {
      Keys keys = keys(session, statuses);
      List<String> warned = keys.names(DiskWarning.KEYS);
      return statuses.stream()
          .map(status -> status.member().name())
          .filter(name -> warned.contains(DiskWarning.KEYS + name))
          .flatMap(
              name ->
                  keys.value(DiskWarning.KEYS + name).stream()
                      .map(text -> new DiskWarning(name, SafeText.text(text, 200))))
          .toList();
    } catch (HostFailure e) {
      return List.of();
    }
  }

  private static Keys keys(Session session, List<MemberStatus> statuses) {
    String endpoint =
        statuses.stream().filter(MemberStatus::hasLeader).findFirst().orElseThrow().endpoint();
    return session.world().cluster().keys(URI.create(endpoint));
  }

  /** Returns the nodes that K3s lists; none if the cluster does not answer. */
  private static List<K3sNode> k3sNodes(Session session, List<MemberStatus> statuses) {
    try {
      return keys(session, statuses).values(K3sNode.KEYS).stream()
          .flatMap(value -> K3sNode.read(value).stream())
          .toList();
    } catch (HostFailure e) {
      return List.of();
    }
  }

  /** Names K3s' agents, which are no members. */
  private static String agents(List<K3sNode> nodes) {
    String names =
        nodes.stream()
            .filter(node -> !node.isServer())
            .map(node -> node.name() + (node.isReady() ? "" : " (not ready)"))
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? "" : "K3s agents: %s.\n".formatted(names);
  }

  /** Returns the members on which K3s lists a server that is not ready. */
  private static List<String> withoutK3s(Session session, List<K3sNode> nodes) {
    List<K3sNode> down = nodes.stream().filter(node -> node.isServer() && !node.isReady()).toList();
    return session.config().members().stream()
        .filter(m -> down.stream().anyMatch(n -> n.isOn(m.name().value(), m.address().value())))
        .map(member -> member.name().value())
        .toList();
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

  private static String ofThisHost(Session session, List<MemberStatus> statuses) {
    String shrinkable =
        statuses.stream()
            .filter(s -> new DatabaseSize(s.dbSize(), s.dbSizeInUse()).isWorthShrinking())
            .map(status -> status.member().name())
            .collect(Collectors.joining(", "));
    long quota = session.config().quota();
    boolean isHalfFull = statuses.stream().anyMatch(status -> status.dbSize() > quota / 2);
    String limit =
        isHalfFull || !shrinkable.isEmpty()
            ? "A database may grow to %s%s.\n"
                .formatted(
                    MembersTable.size(quota),
                    shrinkable.isEmpty()
                        ? ""
                        : "; to shrink it, run `etcd-bootstrap defrag` on " + shrinkable)
            : "";
    return limit
        + "Snapshots on %s: %s.\n"
            .formatted(session.config().self().name(), session.snapshots().words());
  }

  private static List<MemberStatus> voters(List<MemberStatus> statuses) {
    return statuses.stream().filter(s -> !s.member().learner()).toList();
  }

  private static boolean isMajorityVoting(List<MemberStatus> statuses) {
    List<MemberStatus> voters = voters(statuses);
    return 2 * voters.stream().filter(MemberStatus::hasLeader).count() > voters.size();
  }

  /** Returns the names of the members that were asked but do not answer. */
  private static Stream<String> silent(List<MemberStatus> statuses) {
    return statuses.stream()
        .filter(status -> status.wasAsked() && status.version().isEmpty())
        .map(status -> status.member().name());
  }
}
