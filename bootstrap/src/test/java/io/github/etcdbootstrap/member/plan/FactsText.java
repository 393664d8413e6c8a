package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.change.KeptCopy;
import io.github.etcdbootstrap.member.change.MarkWriter;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.LastWriter;
import io.github.etcdbootstrap.member.facts.RunningConfig;
import io.github.etcdbootstrap.member.quorum.QuorumCheck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes facts in plain text. */
final class FactsText {
  private static final int WIDTH = 96;
  private static final int FEW = 4;

  private final Facts facts;
  private final DesiredState desired;
  private final NodeConfig config;

  private FactsText(Facts facts, DesiredState desired) {
    this.facts = facts;
    this.desired = desired;
    this.config = desired.config();
  }

  static String of(Facts facts, DesiredState desired) {
    FactsText text = new FactsText(facts, desired);
    return Stream.of(
            text.host(),
            text.files(),
            text.leftovers(),
            text.clock(),
            text.service(),
            text.running(),
            text.data(),
            text.card(),
            text.seed(),
            text.others(),
            text.command())
        .filter(part -> !part.isEmpty())
        .map(FactsText::wrapped)
        .collect(Collectors.joining());
  }

  private String clock() {
    boolean right = facts.time().equals(FactsBuilder.aBareHost().facts().time());
    return right
        ? ""
        : "Its clock shows %s. The program was built at %s. The certificates are valid from %s."
            .formatted(
                facts.time().now(), facts.time().earliest(), facts.certificates().validFrom());
  }

  private String host() {
    return "This host is %s, one of %d members, at %s%s%s."
        .formatted(
            config.self().name(),
            config.members().size(),
            config.endpoints().advertisePeer(),
            facts.identity().root() ? "" : "; the program does not run as root",
            facts.identity().openRc() ? "" : "; there is no OpenRC");
  }

  private String files() {
    Map<HostPath, String> odd = new LinkedHashMap<>();
    List<HostPath> absent = new ArrayList<>();
    desired.links().forEach((p, t) -> note(p, odd, absent, linkOddity(p, t)));
    desired.folders().forEach(f -> note(f.path(), odd, absent, ownership(f.path(), f.ownership())));
    desired.files().forEach(f -> note(f.path(), odd, absent, fileOddity(f)));
    holders().forEach((p, o) -> ownership(p, o).ifPresent(words -> odd.put(p, words)));
    int all = desired.links().size() + desired.folders().size() + desired.files().size();
    String account = facts.accounts().users().containsKey("etcd") ? "" : " There is no user etcd.";
    String programs = programs();
    if (absent.size() == all) {
      return "Nothing of etcd is installed." + account + programs;
    }
    List<String> words = new ArrayList<>();
    odd.forEach((path, oddity) -> words.add(path + " " + oddity));
    if (absent.size() > FEW) {
      words.add("%d other files are missing".formatted(absent.size()));
    } else {
      absent.forEach(path -> words.add(path + " is missing"));
    }
    return words.isEmpty()
        ? "Its files are correct." + account + programs
        : "Files that differ: " + String.join("; ", words) + "." + account + programs;
  }

  /** Returns the owners of files that may be missing. */
  private Map<HostPath, Ownership> holders() {
    Map<HostPath, Ownership> wanted = new TreeMap<>();
    desired.optionalFolders().forEach(f -> wanted.put(f.path(), f.ownership()));
    wanted.put(Layout.release(config.release().version()).child(Layout.SUMS), DesiredState.TEXT);
    facts.files().keySet().stream()
        .filter(path -> path.parent().equals(Layout.MARKS))
        .forEach(mark -> wanted.put(mark, MarkWriter.OWNERSHIP));
    return wanted;
  }

  private void note(
      HostPath path, Map<HostPath, String> odd, List<HostPath> absent, Optional<String> oddity) {
    if (facts.file(path).is(FileState.Kind.ABSENT)) {
      absent.add(path);
    } else {
      oddity.ifPresent(words -> odd.put(path, words));
    }
  }

  private Optional<String> linkOddity(HostPath path, String target) {
    FileState there = facts.file(path);
    return there.target().isEmpty()
        ? Optional.of("is not a link")
        : there.target().filter(t -> !t.equals(target)).map(t -> "points to " + t);
  }

  private Optional<String> fileOddity(NodeFile file) {
    boolean same = facts.file(file.path()).content().filter(file.content()::equals).isPresent();
    return same ? ownership(file.path(), file.ownership()) : Optional.of("has other contents");
  }

  private Optional<String> ownership(HostPath path, Ownership wanted) {
    return facts.file(path).ownership().filter(o -> !o.equals(wanted)).map(o -> "is " + o);
  }

  private String programs() {
    if (facts.programs().isEmpty()) {
      return "";
    }
    HostPath release = Layout.release(config.release().version());
    String noted = facts.file(release.child(Layout.SUMS)).content().orElseThrow().text();
    List<String> damaged =
        Release.PROGRAMS.stream()
            .filter(p -> !noted.contains(facts.programs().get(p) + "  " + p))
            .toList();
    return damaged.isEmpty()
        ? ""
        : " Changed since the installation: " + String.join(", ", damaged) + ".";
  }

  private String service() {
    Host.ServiceState service = facts.service();
    Cluster.OwnHealth health = facts.health();
    String process = service.pids().isEmpty() ? "no etcd runs" : "etcd runs";
    return "The service is %s%s, %s; %s."
        .formatted(
            service.status().name().toLowerCase(Locale.ROOT),
            runlevels(service.runlevels()),
            process,
            health.healthy() ? "it is healthy" : health.reason());
  }

  private static String runlevels(List<String> runlevels) {
    return runlevels.equals(List.of(Layout.RUNLEVEL))
        ? ""
        : runlevels.isEmpty() ? " and in no runlevel" : " in " + String.join(" and ", runlevels);
  }

  /** Describes leftovers of interrupted runs, and files of other accounts. */
  private String leftovers() {
    List<String> words = new ArrayList<>();
    facts.leftovers().forEach(path -> words.add("An interrupted run has left " + path + "."));
    new TreeMap<>(facts.strays())
        .forEach(
            (tree, count) ->
                words.add("%d files in %s do not belong to etcd.".formatted(count, tree)));
    return String.join(" ", words);
  }

  private String running() {
    List<String> words = new ArrayList<>();
    facts.running().ifPresent(running -> oddities(running, words));
    facts.data().writer().ifPresent(w -> words.add("the data was written by etcd " + w.version()));
    facts
        .data()
        .writer()
        .flatMap(LastWriter::readableBy)
        .ifPresent(version -> words.add("it can be read by etcd " + version + " and later"));
    return words.isEmpty() ? "" : "The running etcd: " + String.join("; ", words) + ".";
  }

  private void oddities(Facts.Running running, List<String> words) {
    if (!running.program().user().equals("etcd")) {
      words.add("its user is " + running.program().user());
    }
    if (!running.program().sum().equals(facts.programs().get("etcd"))) {
      words.add("its program is not the installed one");
    }
    running
        .conf()
        .map(RunningConfig::conf)
        .filter(conf -> !conf.equals(ConfYml.conf(config).text()))
        .ifPresent(conf -> words.add("it was started with another configuration"));
  }

  private String data() {
    Facts.Data data = facts.data();
    List<String> words = new ArrayList<>();
    words.add(
        switch (data.kind()) {
          case NONE -> data.hasMemberFolder() ? "no data, only a folder `member`" : "no data";
          case VALID -> "data of this cluster";
          case EARLIER -> "data of an earlier cluster";
          case FOREIGN -> "data of a cluster that this seed does not know";
          case CORRUPT -> "data of this cluster that etcd cannot continue with";
          case UNKNOWN -> "data of unknown origin";
          case COPY -> "data that was created on another disk";
        });
    data.id().ifPresent(id -> words.add("member " + id));
    data.cluster().ifPresent(id -> words.add("cluster " + id));
    data.damage().ifPresent(words::add);
    if (data.mount().freeBytes() < 8L << 30) {
      words.add(SafeText.mebibytes(data.mount().freeBytes()) + " free");
    }
    data.movedAside().forEach(a -> words.add("moved aside: " + a.name()));
    if (data.hasSnapshots()) {
      words.add("there are snapshots on this host");
    }
    data.otherDisk().ifPresent(d -> words.add("created on disk " + d));
    data.missingMount().ifPresent(m -> words.add(m + " is in fstab, but not mounted"));
    data.otherProcesses()
        .forEach(p -> words.add("in use by " + p.program() + " (PID " + p.pid() + ")"));
    data.otherFolder()
        .ifPresent(
            e -> words.add("there is also data in %s: %s".formatted(e.folder(), e.evidence())));
    return "%s, on %s: %s."
        .formatted(config.dataDir(), data.mount().type(), String.join("; ", words));
  }

  private String card() {
    Facts.Card card = facts.card();
    String who =
        card.install()
            .map(i -> i.member() + (i.isOnDisk(card.disk()) ? "" : ", but on another disk"))
            .orElse("new");
    String voter =
        card.voter().map(note -> "; noted as a voter: " + note.text().strip()).orElse("");
    return "The card is %s; its marks: %s%s.".formatted(who, marks(card.marks()), voter);
  }

  private String seed() {
    Facts.SeedFacts seed = facts.seed();
    return "%s is %s; its birth: %s; earlier births: %s; its marks: %s."
            .formatted(
                seed.isKeptCopy() ? "The copy of the seed on the card" : "The seed",
                seed.shared() ? "shared" : "not shared (" + seed.whyNotShared() + ")",
                seed.birth()
                    .map(Birth::token)
                    .orElse(seed.unreadableBirth().isPresent() ? "unreadable" : "none"),
                seed.earlierBirths().isEmpty()
                    ? "none"
                    : seed.earlierBirths().stream()
                        .map(b -> b.token())
                        .collect(Collectors.joining(", ")),
                marks(seed.marks()))
        + copy();
  }

  /** Describes how the copy on the card differs from the seed. */
  private String copy() {
    List<NodeFile> wanted = KeptCopy.wanted(facts.seed(), Optional.empty());
    List<HostPath> there =
        facts.files().keySet().stream()
            .filter(path -> path.parent().equals(Layout.KEPT_SEED))
            .sorted()
            .toList();
    if (facts.seed().isKeptCopy() || there.isEmpty()) {
      return "";
    }
    List<String> odd = new ArrayList<>();
    wanted.stream()
        .filter(f -> fileOddity(f).isPresent())
        .forEach(f -> odd.add(f.path().name() + " " + copyOddity(f)));
    there.stream()
        .filter(path -> wanted.stream().noneMatch(f -> f.path().equals(path)))
        .forEach(path -> odd.add(path.name() + " is not in the seed"));
    ownership(Layout.KEPT_SEED, KeptCopy.FOLDER).ifPresent(words -> odd.add("it " + words));
    return odd.isEmpty() ? "" : " Its copy on the card differs: " + String.join("; ", odd) + ".";
  }

  private String copyOddity(NodeFile file) {
    return facts.file(file.path()).is(FileState.Kind.ABSENT)
        ? "is missing"
        : fileOddity(file).orElseThrow();
  }

  private String marks(List<Mark> marks) {
    return marks.isEmpty()
        ? "none"
        : marks.stream().map(this::mark).collect(Collectors.joining(", "));
  }

  private String mark(Mark mark) {
    String whose =
        mark.details().isEmpty()
            ? mark.state() == Mark.State.FOUND ? "" : "unreadable"
            : mark.isWrittenBy(facts.installId()) ? "own" : "another card's";
    boolean ofBirth = facts.seed().birth().filter(b -> mark.isOfToken(b.token())).isPresent();
    String other = facts.seed().isEarlier(mark) ? ", of an earlier birth" : ", of an unknown birth";
    String remarks = whose + (mark.details().isEmpty() || ofBirth ? "" : other);
    return mark.fileName() + (remarks.isEmpty() ? "" : " (" + remarks + ")");
  }

  private String command() {
    RunOptions options = facts.options();
    List<String> words = new ArrayList<>();
    words.add(options.leave() ? "leave" : "apply");
    words.add(options.gone().orElse(""));
    words.add(options.rejoin() ? "--rejoin" : "");
    words.add(options.trustCopy() ? "--trust-copy" : "");
    words.add(options.unattended() ? "--unattended" : "");
    words.removeIf(String::isEmpty);
    return options.equals(RunOptions.NONE) ? "" : "The command: " + String.join(" ", words) + ".";
  }

  private String others() {
    return facts.peers().map(this::others).orElse("The other members were not asked.");
  }

  private String others(Facts.Peers peers) {
    List<String> words = new ArrayList<>();
    if (peers.own().answer() != Cluster.PeerPage.Answer.SILENT) {
      words.add("This host's port 2380 " + page(peers.own()));
    }
    peers.others().forEach(p -> words.add(p.peer().name() + " " + page(p)));
    peers
        .namesake()
        .ifPresent(p -> words.add(p.peer().address() + " calls itself " + p.peer().name()));
    words.add(peers.list().map(l -> "A quorum " + list(l)).orElse("No quorum answers"));
    peers.statuses().stream()
        .filter(s -> !s.member().name().equals(config.self().name().value()))
        .filter(s -> !s.errors().isEmpty())
        .forEach(
            s -> words.add(QuorumCheck.name(s.member()) + ": " + String.join(", ", s.errors())));
    if (peers.replacedUnattended().isPresent()) {
      words.add("The cluster remembers an unattended replacement of this member");
    }
    return String.join(". ", words) + ".";
  }

  private String page(Cluster.PeerPage page) {
    return page.list().isPresent()
        ? list(page.list().get())
        : page.answer() == Cluster.PeerPage.Answer.SILENT
            ? "is silent"
            : "cannot be read (" + page.reason() + ")";
  }

  private String list(Cluster.MemberList list) {
    String cluster =
        facts.seed().birth().filter(b -> b.clusterId().equals(list.clusterId())).isPresent()
            ? "this cluster"
            : facts.seed().isEarlier(list.clusterId())
                ? "an earlier cluster"
                : "cluster " + list.clusterId();
    String members =
        list.members().stream().map(FactsText::listed).collect(Collectors.joining(", "));
    return "answers for " + cluster + " with " + (members.isEmpty() ? "no member" : members);
  }

  private static String listed(Cluster.ListedMember member) {
    return (member.name().isEmpty() ? "a member without a name" : member.name())
        + (member.published() ? "" : " (unpublished)")
        + (member.learner() ? " (learner)" : "");
  }

  private static String wrapped(String text) {
    StringBuilder lines = new StringBuilder();
    int length = 0;
    for (String word : text.split(" ")) {
      if (length > 0 && length + 1 + word.length() > WIDTH) {
        lines.append('\n');
        length = 0;
      }
      lines.append(length > 0 ? " " : "").append(word);
      length += word.length() + (length > 0 ? 1 : 0);
    }
    return lines.append('\n').toString();
  }
}
