package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.port.Layout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the owner's changes on a Pi that its copy does not have. */
final class UnkeptChanges {
  static final String NOT_LISTED = "it is not listed in " + ListedPaths.FILE;

  /** Folders that have files of K3s or this program, and perhaps the owner's too. */
  private static final List<String> MIXED =
      List.of(
          "/etc/rancher/k3s/config.yaml.d",
          "/etc/alternatives",
          "/etc/rc.conf.d",
          "/etc/logrotate.d",
          "/etc/ssh/sshd_config.d",
          "/etc/dropbear",
          "/etc/network/if-pre-up.d",
          "/etc/apk/keys",
          "/etc/chrony",
          "/root/.ssh",
          "/root/.kube",
          "/usr/local/bin",
          "/usr/local/lib",
          "/usr/local/share/bash-completion/completions",
          "/usr/lib/jvm",
          "/etc/apk/protected_paths.d");

  private static final List<String> MIXED_IN_K3S = List.of("/server/etc", "/agent/etc/cni/net.d");

  /** This program owns keepalived's files if it has put this script beside them. */
  private static final String KEEPALIVED_CHECK = "/etc/keepalived/k3s-ready";

  private final RemoteFileReader pi;
  private final FileTree tree;
  private final CardSurvey card;
  private final PathRules rules;
  private final Predicate<FileNode> isOwners;
  private final Map<String, String> unkept = new TreeMap<>();

  UnkeptChanges(
      RemoteFileReader pi, CardSurvey card, PathRules rules, Predicate<FileNode> isOwners) {
    this.pi = pi;
    this.tree = pi.tree();
    this.card = card;
    this.rules = rules;
    this.isOwners = isOwners;
  }

  private static List<String> mixed(CardSurvey card) {
    List<String> folders = new ArrayList<>(MIXED);
    folders.addAll(PathRules.readByK3s(card));
    MIXED_IN_K3S.forEach(below -> folders.add(card.k3sData() + below));
    return folders;
  }

  /** Returns the paths that have to be described first. */
  static List<String> paths(CardSurvey card) {
    return Stream.of(
            card.differences().stream().filter(path -> !PathRules.PLAIN.isNotTheOwners(path)),
            mixed(card).stream(),
            Stream.of(Layout.CARD_NUMBER.value(), KEEPALIVED_CHECK))
        .flatMap(paths -> paths)
        .toList();
  }

  /**
   * Returns each change with the reason why it is not kept.
   *
   * @param refused the paths that are named already
   */
  Map<String, String> besides(FileTree kept, Set<String> refused) {
    addMovedFolders(kept);
    card.k3sVariables().forEach(this::addVariable);
    if (card.isAudited()) {
      addPaths(kept, refused);
      addLines();
    }
    return unkept;
  }

  /** The data of etcd or K3s never comes back, but the owner has to hear of a link to it. */
  private void addMovedFolders(FileTree kept) {
    PathRules.anchors(card).stream()
        .flatMap(anchor -> tree.node(tree.realPlace(anchor)).stream())
        .filter(node -> node.isLink() && !kept.has(node.path()) && !node.path().equals("/boot"))
        .filter(link -> rules.never(link.path()).isPresent() && card.differs(link.path()))
        .forEach(
            link ->
                unkept.put(
                    link.path(),
                    "this link to %s is never restored; a line in %s with the option bind would"
                        .formatted(tree.real(link.path()), FstabLine.FILE)));
  }

  /** Names a folder as a whole, unless some of what is in it has another fate. */
  private void addPaths(FileTree kept, Set<String> refused) {
    Set<String> points = new HashSet<>(card.mounted().keySet());
    card.fstab().forEach(line -> points.add(tree.real(line.point())));
    Set<String> opened = new HashSet<>();
    Stream.of(mixed(card), PathRules.anchors(card), refused, points)
        .flatMap(Collection::stream)
        .forEach(path -> opened.addAll(tree.way(path)));

    kept.nodes().forEach(node -> opened.add(node.path()));
    opened.removeIf(
        path ->
            !tree.isFolder(path)
                || !PathRules.isStorable(path)
                || !card.differs(path)
                || refused.contains(path)
                || rules.isNotTheOwners(path)
                || card.isOnOtherDisk(path));
    pi.list(opened);
    Set<String> candidates = new TreeSet<>(card.differences());
    opened.forEach(folder -> tree.children(folder).forEach(node -> candidates.add(node.path())));
    for (String path : candidates) {
      if (kept.has(path)
          || opened.contains(path) && !card.hasOtherMode(path)
          || refused.contains(path)
          || points.contains(path)
          || rules.isNotTheOwners(path)) {
        continue;
      } else if (!PathRules.isStorable(path)) {
        unkept.put(path, FileCollector.ODD_NAME);
      } else if (tree.node(path).filter(this::isOwnersChange).isPresent()) {
        unkept.putIfAbsent(path, reason(tree.node(path).orElseThrow()));
      }
    }
  }

  private String reason(FileNode node) {
    String otherwise = node.kind() == FileNode.Kind.OTHER ? FileCollector.NO_FILE : NOT_LISTED;
    return rules.never(node.path()).map(never -> never.reason).orElse(otherwise);
  }

  private boolean isOwnersChange(FileNode node) {
    boolean isOfKeepalived =
        node.path().matches("/etc/(conf\\.d/)?keepalived(/keepalived\\.conf|/k3s-ready)?");
    return isOwners.test(node)
        && !isWrittenByCard(node.path())
        && !(isOfKeepalived && tree.has(KEEPALIVED_CHECK));
  }

  private boolean isWrittenByCard(String path) {
    return rules.never(path).isPresent() && pi.hasDateOfCard(path);
  }

  /** Takes `FILE:NAME=`. `up` itself tells K3s its token, its server and its datastore. */
  private void addVariable(String line) {
    String[] words = line.split(":\\s*(export\\s+)?|=", -1);
    if (words.length > 2 && !words[1].matches("K3S_((AGENT_)?TOKEN(_FILE)?|URL|DATASTORE_\\w+)")) {
      String settings = words[0].replace(OwnK3sSettings.FOLDER, "/etc/conf.d").replace(".env", "");
      unkept.put(
          words[1] + " in " + words[0],
          "K3s' installer overwrites that file; export it in " + settings);
    }
  }

  private void addLines() {
    String logins = PathRules.Never.LOGINS.reason;
    card.accounts().forEach(name -> unkept.put("the account " + name, logins));
    card.accountsWithPassword().forEach(name -> unkept.put("the password of " + name, logins));

    card.deleted().stream()
        .filter(path -> !rules.isNotTheOwners(path) && !card.differs(FileTree.parent(path)))
        .forEach(path -> unkept.put(path, "you have deleted it, and a new card has it again"));
  }
}
