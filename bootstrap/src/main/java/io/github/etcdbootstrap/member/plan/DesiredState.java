package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdctlProfile;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Install;
import io.github.etcdbootstrap.core.model.MinorStep;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.ServiceFiles;
import io.github.etcdbootstrap.core.model.SnapshotSchedule;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.membership.Evidence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The folders, files and links that should be on this host, whatever the state of the cluster.
 *
 * @param links from path to target, in the order in which they are created
 */
public record DesiredState(
    NodeConfig config,
    List<NodeFolder> folders,
    List<NodeFile> files,
    Map<HostPath, String> links) {
  public static final Ownership PROGRAM = Ownership.root(0755);
  public static final Ownership TEXT = Ownership.root(0644);
  private static final Ownership SHARED = Ownership.root(0755);
  public static final Ownership SECRET = new Ownership("root", Layout.ACCOUNT, 0640);

  /** Enough room for a release of etcd, its first log, and this program. */
  public static final long ROOM_FOR_ALL = 200L << 20;

  public record NodeFolder(HostPath path, Ownership ownership) {}

  public static DesiredState of(NodeConfig config, Facts facts, ServiceFiles serviceFiles) {
    return new DesiredState(
        config, folders(config), files(config, facts, serviceFiles), links(config));
  }

  /** Returns the state of a host that may become any member. */
  public static DesiredState ofAnyMember(
      NodeConfig config, Facts facts, ServiceFiles serviceFiles) {
    return new DesiredState(
        config, folders(config), filesOfEveryMember(config, facts, serviceFiles), links(config));
  }

  /**
   * Returns the part of a member's state that follows from the seed, without a look at its host.
   */
  public static DesiredState ofSeed(NodeConfig config, ServiceFiles serviceFiles) {
    List<NodeFile> files = new ArrayList<>(serviceFiles(config, serviceFiles));
    files.add(conf(config));
    files.addAll(cronFiles(config, serviceFiles));
    return new DesiredState(config, folders(config), files, links(config));
  }

  /** Returns etcd's configuration for every start but the first. */
  public Content conf() {
    return file(Layout.CONF).content();
  }

  NodeFile file(HostPath path) {
    return files.stream().filter(file -> file.path().equals(path)).findFirst().orElseThrow();
  }

  private static List<NodeFolder> folders(NodeConfig config) {
    return List.of(
        new NodeFolder(Layout.ETC, SHARED),
        new NodeFolder(Layout.STATE, SHARED),
        new NodeFolder(Layout.MARKS, ownedByEtcd(0750)),
        new NodeFolder(Layout.LOGS, ownedByEtcd(0750)),
        new NodeFolder(config.dataDir(), ownedByEtcd(0700)));
  }

  /**
   * Returns folders that are only created when something is put into them. If they exist, their
   * owner and mode have to be right.
   */
  List<NodeFolder> optionalFolders() {
    return List.of(
        new NodeFolder(Layout.RELEASES, SHARED),
        new NodeFolder(Layout.release(config.release().version()), SHARED),
        new NodeFolder(Layout.RUNNER.parent(), SHARED),
        new NodeFolder(Layout.REPLACED, Ownership.ROOT_ALONE),
        new NodeFolder(Layout.SNAPSHOTS, Ownership.ROOT_ALONE));
  }

  private static List<NodeFile> files(NodeConfig config, Facts facts, ServiceFiles serviceFiles) {
    List<NodeFile> files = new ArrayList<>(certificates(config, facts));
    Install card =
        new Install(facts.installId(), config.self().name().value(), facts.card().disk());
    files.add(new NodeFile(Layout.INSTALL, card.toContent(), TEXT));
    files.addAll(filesOfEveryMember(config, facts, serviceFiles));
    files.add(conf(config));
    if (config.root().isEmpty()) {
      files.addAll(cronFiles(config, serviceFiles));
      files.addAll(chrony(facts).missing());
    }
    files.addAll(program(config, facts, serviceFiles));
    return files;
  }

  private static List<NodeFile> certificates(NodeConfig config, Facts facts) {
    Map<String, Content> there = facts.seed().certificates();
    return config.certificates().all().stream()
        .map(name -> new NodeFile(Layout.ETC.child(name), there.get(name), SECRET))
        .toList();
  }

  /** Returns the files that every host has, whichever member it is. */
  private static List<NodeFile> filesOfEveryMember(
      NodeConfig config, Facts facts, ServiceFiles serviceFiles) {
    List<NodeFile> files = new ArrayList<>(serviceFiles(config, serviceFiles));
    if (config.root().isEmpty() && isFreeForEtcdctl(facts.file(Layout.ETCDCTL))) {
      files.add(new NodeFile(Layout.ETCDCTL, serviceFiles.etcdctl(), PROGRAM));
    }
    addHostsFile(config, facts, files);
    return files;
  }

  private static List<NodeFile> serviceFiles(NodeConfig config, ServiceFiles serviceFiles) {
    Content profile =
        EtcdctlProfile.of(
            "Written by etcd-bootstrap: etcdctl finds the cluster without a flag.",
            config.release().version(),
            config.members(),
            config.self(),
            file -> config.pathForProcesses(Layout.ETC.child(file)));
    List<NodeFile> files = new ArrayList<>();
    files.add(new NodeFile(Layout.RUNNER, serviceFiles.runner(), PROGRAM));
    files.add(new NodeFile(Layout.CONF_D, fillIn(serviceFiles.confD(), config), TEXT));
    files.add(new NodeFile(Layout.INIT_SCRIPT, serviceFiles.initScript(), PROGRAM));
    files.add(new NodeFile(Layout.PROFILE, profile, TEXT));
    if (config.root().isEmpty()) {
      files.add(new NodeFile(Layout.ADDRESS_CHECK, serviceFiles.addressCheck(), PROGRAM));
      files.add(new NodeFile(Layout.LOCAL_ETCDCTL, serviceFiles.etcdctl(), PROGRAM));
    }
    return files;
  }

  /** Returns whether no other program is there, such as the one of Alpine's package. */
  private static boolean isFreeForEtcdctl(FileState there) {
    return there.is(FileState.Kind.ABSENT)
        || there.content().filter(content -> content.text().contains("etcd-bootstrap")).isPresent();
  }

  /** Returns the settings of chronyd that the host has now. */
  public static ChronySettings chrony(Facts facts) {
    return ChronySettings.read(file -> facts.file(file).content().map(Content::text));
  }

  /** Returns the scripts that cron runs. */
  private static List<NodeFile> cronFiles(NodeConfig config, ServiceFiles serviceFiles) {
    return List.of(
        new NodeFile(Layout.SNAPSHOT_SCRIPT, fillIn(serviceFiles.snapshots(), config), PROGRAM),
        new NodeFile(Layout.DISK_SCRIPT, fillIn(serviceFiles.disk(), config), PROGRAM),
        new NodeFile(Layout.CLASSES_SCRIPT, serviceFiles.classes(), PROGRAM),
        new NodeFile(Layout.DEFRAG_SCRIPT, serviceFiles.defrag(), PROGRAM),
        new NodeFile(Layout.QUEUE_SCRIPT, serviceFiles.cardQueue(), PROGRAM),
        new NodeFile(Layout.ALERT_SENDER, fillIn(serviceFiles.alertSender(), config), PROGRAM),
        new NodeFile(Layout.ALERT_SCRIPT, fillIn(serviceFiles.alert(), config), PROGRAM));
  }

  /**
   * Fills in the placeholders in a file of `openrc/`. Each member takes its snapshots at another
   * time, so that they are spread evenly.
   */
  private static Content fillIn(Content file, NodeConfig config) {
    SnapshotSchedule schedule = config.spec().snapshots();
    long every = schedule.every().toSeconds();
    long after = every * config.members().indexOf(config.self()) / config.members().size();
    String members =
        config.members().stream()
            .map(member -> member.name() + "=" + config.clientEndpoint(member))
            .collect(Collectors.joining(" "));
    return file.replace("@CLUSTER@", config.spec().cluster())
        .replace("@MEMBER@", config.self().name().value())
        .replace("@MEMBERS@", members)
        .replace("@ENDPOINT@", config.clientEndpoint(config.self()))
        .replace("@DATA_DIR@", config.dataDir().value())
        .replace("@EVERY@", Long.toString(every))
        .replace("@AFTER@", Long.toString(after))
        .replace("@KEEP@", schedule.keep().toString())
        .replace("@COPY_TO@", schedule.copyTo().map(HostPath::value).orElse(""));
  }

  /**
   * Returns the files of this program itself, so that the host's owner and cron's weekly job can
   * run `etcd-bootstrap`. They are left out if etcd would lack the room.
   *
   * <p>There is one exception: an older program on the card does not know the key `snapshots` in
   * cluster.yml, or etcd 3.6, and would fail at each boot of a baked card. So it is always replaced
   * before such a cluster.yml is copied to the card.
   */
  private static List<NodeFile> program(NodeConfig config, Facts facts, ServiceFiles serviceFiles) {
    Optional<Content> keptInventory =
        facts.file(Layout.KEPT_SEED.child(ClusterSpec.FILE)).content();
    boolean outdated =
        (config.spec().snapshots().named() || MinorStep.into(config.spec().version()).isPresent())
            && facts.exists(Layout.JAR)
            && !keptInventory.equals(
                Optional.ofNullable(facts.seed().texts().get(ClusterSpec.FILE)));
    boolean fits =
        facts
            .environment()
            .mountOf(Layout.JAR)
            .filter(mount -> mount.writable() && mount.freeBytes() >= ROOM_FOR_ALL)
            .isPresent();
    return outdated || fits && config.root().isEmpty() ? serviceFiles.program().get() : List.of();
  }

  private static NodeFile conf(NodeConfig config) {
    return new NodeFile(Layout.CONF, ConfYml.conf(config), TEXT);
  }

  /**
   * Adds `/etc/hosts` if the members' block in it has to change. Its other lines, its owner and its
   * mode stay as they are.
   */
  private static void addHostsFile(NodeConfig config, Facts facts, List<NodeFile> files) {
    FileState there = facts.file(Layout.HOSTS);
    Content content = there.content().orElse(Content.of(""));
    Content wanted = EtcHosts.in(content, config.spec(), Evidence.of(facts, config).voters());
    boolean isRead = there.content().isPresent() || there.is(FileState.Kind.ABSENT);
    if (isRead && !wanted.equals(content)) {
      files.add(new NodeFile(Layout.HOSTS, wanted, there.ownership().orElse(TEXT)));
    }
  }

  /** Returns the links of a member. On a machine, but not in a lab, etcdctl is a script instead. */
  private static Map<HostPath, String> links(NodeConfig config) {
    Map<HostPath, String> links = links(config.release());
    if (config.root().isEmpty()) {
      links.remove(Layout.LOCAL_ETCDCTL);
    }
    return links;
  }

  public static Map<HostPath, String> links(Release release) {
    Map<HostPath, String> links = new LinkedHashMap<>();
    links.put(Layout.CURRENT, "v" + release.version());
    Release.PROGRAMS.forEach(
        p -> links.put(Layout.PROGRAMS.child(p), Layout.CURRENT.child(p).value()));
    return links;
  }

  private static Ownership ownedByEtcd(int mode) {
    return new Ownership(Layout.ACCOUNT, Layout.ACCOUNT, mode);
  }
}
