package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the owner's part of one Pi, and finds out what a new card would lack. */
final class CopyMaker {
  /** The lists of which the owner's lines come back. */
  static final List<String> LISTS = List.of(FstabLine.FILE, PackageRestorer.REPOSITORIES);

  private final ReachedHost host;
  private final ListedPaths paths;
  private final HostsLines hosts;
  private final Optional<SettingsCopy> last;
  private final FileTree before;
  private final OwnersFiles owners;
  private final CardSurvey card;
  private final RemoteFileReader pi;
  private final FileTree tree;
  private final List<FstabLine> mounts;
  private final Map<String, String> unkept = new TreeMap<>();

  /**
   * @param last the copy before the new one, which may be of another card
   */
  CopyMaker(
      ReachedHost host,
      CardSurvey card,
      ListedPaths paths,
      HostsLines hosts,
      Optional<SettingsCopy> last) {
    this.host = host;
    this.paths = paths;
    this.hosts = hosts;
    this.last = last;
    this.before = last.map(SettingsCopy::tree).orElseGet(FileTree::new);
    this.card = card;
    this.pi = new RemoteFileReader(host);
    this.tree = pi.tree();
    this.mounts = card.ownersMounts();
    this.owners = new OwnersFiles(pi, card, paths);
  }

  /** Returns the fingerprint of what {@link #make} has seen. */
  Fingerprint fingerprint() {
    return Fingerprint.of(card, pi);
  }

  /**
   * Returns the new copy.
   *
   * @param pending names what the last copy has, and this card has not got yet
   */
  SettingsCopy make(Set<String> pending) {
    owners.describe();
    PathRules rules = PathRules.of(card, tree);
    FileCollector files = new FileCollector(pi, card, rules, owners::isOwners);
    owners.collect(files);
    FileTree kept = files.kept();
    unkept.putAll(files.skipped());
    unkept.putAll(
        new UnkeptChanges(pi, card, rules, owners::isOwners)
            .besides(kept, files.refused().keySet()));
    Map<String, String> refused = files.refused();
    unkept.putAll(refused);
    addUnkeptLines();
    Optional<SettingsCopy> earlier =
        last.filter(copy -> copy.isOfPi(host) || copy.card().equals(card.id()));
    Optional<Content> userConfig = tree.content(tree.real(card.userConfig()));
    if (pi.unreadable().contains(tree.real(card.userConfig()))) {
      userConfig = earlier.flatMap(copy -> copy.part(SettingsCopy.USER_CONFIG));
    }
    SettingsCopy copy =
        withLists(new SettingsCopy(BootSettings.parts(card, userConfig, earlier)), refused)
            .with(kept);
    if (last.isPresent()) {
      copy = withPending(withUnseen(copy, last.get()), last.get(), pending);
    }
    unkept.putAll(LeftOut.of(copy));
    return copy.with(SettingsCopy.NOT_KEPT, SettingsText.lines(unkept));
  }

  private SettingsCopy withLists(SettingsCopy copy, Map<String, String> refused) {
    Stream<String> packages = card.packages().stream().filter(ServiceRules::isOwnersPackage);
    List<String> incomplete = new ArrayList<>();
    for (String file : OwnK3sSettings.settings(tree)) {
      firstRefused(OwnK3sSettings.namedBy(file, tree), refused)
          .ifPresent(path -> incomplete.add(file + "\t" + path));
    }
    return copy.with(SettingsCopy.CARD, card.id().stream().toList())
        .with(SettingsCopy.HOST_KEYS, card.hostKeys())
        .with(SettingsCopy.MAC, host.report().macAddresses())
        .with(SettingsCopy.FSTAB, mounts.stream().map(FstabLine::text).toList())
        .with(SettingsCopy.PARTITIONS, card.partitions().stream().map(FstabLine::text).toList())
        .with(SettingsCopy.UUIDS, uuids())
        .with(SettingsCopy.SECRET_LISTS, LISTS.stream().filter(tree::isRootsAlone).toList())
        .with(SettingsCopy.K3S_DATA, List.of(card.k3sData()))
        .with(SettingsCopy.PACKAGES, packages.toList())
        .with(SettingsCopy.REPOSITORIES, ServiceRules.ownersRepositories(card.repositories()))
        .with(SettingsCopy.SERVICES, services(refused))
        .with(SettingsCopy.HOSTS, hostsLines())
        .with(SettingsCopy.PRESENT, card.packagesAndServices())
        .with(SettingsCopy.REMOVED, removed())
        .with(SettingsCopy.INCOMPLETE, incomplete)
        .with(SettingsCopy.LISTED, paths.listed().stream().filter(this::mayExist).toList());
  }

  /** Returns the lines of /etc/hosts that can come back, and names the others. */
  private List<String> hostsLines() {
    Optional<String> text = tree.text(HostsLines.FILE);
    if (text.isEmpty() && mayExist(HostsLines.FILE)) {
      unkept.put(HostsLines.FILE, "it cannot be read, or is larger than 1 MiB");
      return last.map(copy -> copy.lines(SettingsCopy.HOSTS)).orElse(List.of());
    }
    List<String> lines = hosts.ownersIn(text.orElse(""));
    lines.stream()
        .filter(hosts::namesAPi)
        .forEach(line -> unkept.put(HostsLines.nameOf(line), HostsLines.NAMES_A_PI));
    return lines.stream().filter(line -> !hosts.namesAPi(line)).toList();
  }

  /** Returns and names the packages and services that this card had at an earlier run. */
  private Set<String> removed() {
    Set<String> names = new TreeSet<>();
    if (last.filter(copy -> copy.card().equals(card.id())).isPresent()) {
      names.addAll(last.get().lines(SettingsCopy.PRESENT));
      names.addAll(last.get().lines(SettingsCopy.REMOVED));
    }
    names.removeAll(card.packagesAndServices());
    names.forEach(name -> unkept.put(name, ServiceRules.REMOVED));
    return names;
  }

  private List<String> uuids() {
    List<String> devices = mounts.stream().map(FstabLine::source).toList();
    return card.uuids().stream()
        .filter(line -> devices.contains(line.split(" ")[0]))
        .sorted()
        .distinct()
        .toList();
  }

  private boolean mayExist(String path) {
    return tree.has(tree.realPlace(path)) || tree.way(path).stream().anyMatch(unseen()::contains);
  }

  /** Returns the links of the services that can come back whole, and names the others. */
  private List<String> services(Map<String, String> refused) {
    List<String> links = new ArrayList<>();
    for (String link : card.runlevelLinks().stream().sorted().toList()) {
      String name = ServiceRules.name(link);
      Set<String> files = owners.ofService(name);
      Optional<String> missing = firstRefused(files, refused);
      if (ServiceRules.changeNetwork(files, tree)) {
        unkept.put(SettingsCopy.nameOf(SettingsCopy.SERVICES, link), ServiceRules.LOCKS_OUT);
      } else if (missing.isPresent()) {
        unkept.put(SettingsCopy.nameOf(SettingsCopy.SERVICES, link), LeftOut.needs(missing.get()));
      } else if (!ServiceRules.isAlpines(name)
          || !ServiceRules.isSetUpAnyway(name) && link.matches("(boot|default)/.*")) {
        links.add(link);
      }
    }
    return links;
  }

  /**
   * Returns the first of these paths that the copy lacks. What cannot be seen now stays in the
   * copy, and a link that leads nowhere is not missed.
   */
  private Optional<String> firstRefused(Set<String> named, Map<String, String> refused) {
    Set<String> unseen = unseen();
    return named.stream()
        .filter(
            path -> before.end(path).isEmpty() || !FileTree.isWithinAny(tree.real(path), unseen))
        .filter(path -> tree.end(path).filter(owners::isOwners).isPresent())
        .flatMap(path -> tree.nodesOnWay(path).stream())
        .filter(node -> !node.isFolder() && refused.containsKey(node.path()))
        .map(FileNode::path)
        .findFirst();
  }

  /** Returns the paths that cannot be read, and the mount points whose disks are away. */
  private Set<String> unseen() {
    Set<String> unseen = new TreeSet<>(pi.unreadable());
    unseen.addAll(card.unreadable());
    mounts.stream()
        .filter(FstabLine::mayComeBack)
        .map(line -> tree.real(line.point()))
        .filter(point -> !card.mounted().containsKey(point))
        .forEach(unseen::add);
    return unseen;
  }

  /** Keeps unreadable paths, and the links to them, as the last copy has them. */
  private SettingsCopy withUnseen(SettingsCopy copy, SettingsCopy last) {
    Set<String> unseen = unseen();

    Predicate<String> isUnseen =
        path ->
            before.has(path)
                && (FileTree.isWithinAny(path, unseen)
                    || tree.has(path) && FileTree.isWithinAny(before.real(path), unseen));
    before.nodes().stream()
        .map(FileNode::path)
        .filter(isUnseen.and(path -> !unseen.contains(path)))
        .forEach(unkept::remove);
    return copy.plus(last, isUnseen);
  }

  /** The next card gets what this one still lacks. */
  private SettingsCopy withPending(SettingsCopy copy, SettingsCopy last, Set<String> pending) {
    SettingsCopy all = copy.plus(last, pending::contains);
    Set<String> secretLists = new TreeSet<>(copy.lines(SettingsCopy.SECRET_LISTS));
    if (!pending.isEmpty()) {
      secretLists.addAll(last.secretLists());
    }
    Map<String, String> uuids = new TreeMap<>();
    Stream.of(last, copy)
        .flatMap(one -> one.lines(SettingsCopy.UUIDS).stream())
        .forEach(line -> uuids.put(line.split(" ")[0], line));
    uuids
        .keySet()
        .retainAll(
            FstabLine.all(all.lines(SettingsCopy.FSTAB)).stream().map(FstabLine::source).toList());
    return all.with(SettingsCopy.SECRET_LISTS, secretLists)
        .with(SettingsCopy.UUIDS, uuids.values());
  }

  private void addUnkeptLines() {
    List<String> repositories = card.repositories();
    List<String> own = ServiceRules.ownersRepositories(repositories);
    for (String line : repositories) {
      if (!own.contains(line) && !ServiceRules.isDefaultRepository(line)) {
        unkept.put(
            SettingsCopy.nameOf(SettingsCopy.REPOSITORIES, line),
            "a new card keeps its own mirror and release of Alpine");
      }
    }
    BootSettings.ownersConfigLines(card)
        .forEach(line -> unkept.put(line + " in config.txt", "move it to usercfg.txt"));
  }
}
