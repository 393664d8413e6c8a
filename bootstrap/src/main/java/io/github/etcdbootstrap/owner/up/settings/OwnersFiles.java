package io.github.etcdbootstrap.owner.up.settings;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Knows which files of a Pi are the owner's, and which of them a copy should have. */
final class OwnersFiles {
  private static final List<String> USUAL =
      List.of(
          OwnK3sSettings.FOLDER,
          "/etc/conf.d/k3s",
          "/etc/conf.d/k3s-agent",
          "/etc/localtime",
          "/etc/timezone",
          "/etc/TZ",
          "/etc/apk/keys",
          "/etc/iscsi",
          "/etc/modules",
          "/root/.config/rclone/rclone.conf",
          "/etc/msmtprc",
          "/usr/local/share/ca-certificates");

  private final RemoteFileReader pi;
  private final FileTree tree;
  private final CardSurvey card;
  private final List<FstabLine> mounts;
  private final ListedPaths paths;

  private final Map<String, Set<String>> filesOfServices = new TreeMap<>();

  OwnersFiles(RemoteFileReader pi, CardSurvey card, ListedPaths paths) {
    this.pi = pi;
    this.tree = pi.tree();
    this.card = card;
    this.mounts = card.ownersMounts();
    this.paths = paths;
  }

  /** Returns the paths that belong to a service, once they are collected. */
  Set<String> ofService(String name) {
    return filesOfServices.getOrDefault(name, Set.of());
  }

  /** Asks for as much as possible at once, since each question takes a Pi some time. */
  void describe() {
    List<String> toRead = new ArrayList<>(Defaults.FILES);
    toRead.add(card.userConfig());
    toRead.add(HostsLines.FILE);

    toRead.addAll(OwnK3sSettings.SCRIPTS);
    ownersServices().forEach(service -> toRead.addAll(ServiceDependencies.readByOpenRc(service)));
    pi.stat(
        Stream.of(
                toRead,
                CopyMaker.LISTS,
                usual(),
                PathRules.readByK3s(card),
                mountFolders(),
                paths.listed(),
                ServiceDependencies.HOMES,
                ServiceDependencies.PROGRAMS,
                PathRules.anchors(card),
                UnkeptChanges.paths(card))
            .flatMap(List::stream)
            .toList());
    pi.read(toRead);
  }

  boolean isOwners(FileNode node) {
    return card.differs(node.path()) && !Defaults.isDefault(node, tree);
  }

  private List<String> usual() {
    List<String> usual = new ArrayList<>(USUAL);
    usual.addAll(paths.needed());
    mounts.forEach(line -> usual.addAll(line.namedFiles()));
    return usual;
  }

  /** Returns the mount points, and the folders that are bound to some of them. */
  private List<String> mountFolders() {
    return mounts.stream()
        .filter(FstabLine::mayComeBack)
        .flatMap(
            line ->
                line.isBind() ? Stream.of(line.source(), line.point()) : Stream.of(line.point()))
        .filter(PathRules::isStorable)
        .toList();
  }

  /** The order decides what is left out if there is no room for all. */
  void collect(FileCollector files) {
    List<String> ofAlpine = changesOfAlpinesServices();
    files.explore(
        Stream.of(usual(), PathRules.readByK3s(card), ofAlpine, paths.listed())
            .flatMap(List::stream)
            .toList());
    files.takeFilesIn(usual());
    mountFolders().forEach(files::follow);
    // On another disk, an empty folder must not take the place of one that is missing.
    files.takeFolders(
        mounts.stream()
            .filter(FstabLine::isBind)
            .map(FstabLine::source)
            .filter(source -> !card.isOnOtherDisk(tree.real(source)))
            .toList());
    // The folder above a mount point may be all that protects the disk.
    files.takeFolders(
        mountFolders().stream().map(FileTree::parent).filter(tree::isRootsAlone).toList());
    files.read(List.of());
    untilComplete(this::namedByK3s, files::takeNamed, files);
    files.takeFilesIn(PathRules.readByK3s(card));
    files.takeFilesIn(ofAlpine);
    if (!ownersServices().isEmpty()) {
      pi.list(
          Stream.concat(ServiceDependencies.HOMES.stream(), ServiceDependencies.PROGRAMS.stream())
              .toList());
      untilComplete(this::namedByServices, named -> takeForServices(named, files), files);
    }
    files.takeListed(paths.listed());
    files.read(List.of());
    namedByServices();
  }

  /** Takes and reads files until they name no further ones. */
  private void untilComplete(
      Supplier<Set<String>> named, Consumer<Set<String>> take, FileCollector files) {
    Set<String> taken = new HashSet<>();
    for (Set<String> next = named.get(); taken.addAll(next); next = named.get()) {
      take.accept(next);
      files.read(next.stream().filter(path -> path.matches("/etc/(init|conf)\\.d/.*")).toList());
    }
  }

  private Set<String> namedByK3s() {
    return Stream.concat(OwnK3sSettings.settings(tree).stream(), OwnK3sSettings.SCRIPTS.stream())
        .flatMap(file -> OwnK3sSettings.namedBy(file, tree).stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private List<String> ownersServices() {
    return card.services().stream().filter(name -> !ServiceRules.isAlpines(name)).toList();
  }

  private Set<String> namedByServices() {
    Set<String> all = new LinkedHashSet<>();
    for (String service : ownersServices()) {
      Set<String> named = new LinkedHashSet<>(ServiceDependencies.of(service, tree));
      List<String> ofPackage = card.pathsOfPackageWith(ServiceDependencies.SCRIPTS + service);
      // The package of Alpine's own services has half of /etc.
      if (card.services().stream()
          .noneMatch(
              other ->
                  ServiceRules.isAlpines(other)
                      && ofPackage.contains(ServiceDependencies.SCRIPTS + other))) {
        card.differences().stream()
            .filter(path -> ofPackage.contains(path) || ofPackage.contains(FileTree.parent(path)))
            .forEach(path -> named.addAll(ServiceDependencies.ofScript(path, tree)));
      }
      filesOfServices.put(service, named);
      all.addAll(named);
    }
    return all;
  }

  /** A service's data changes all the time, so it is only kept if the owner lists it. */
  private void takeForServices(Set<String> named, FileCollector files) {
    pi.stat(named);
    Map<Boolean, List<String>> isData =
        named.stream()
            .collect(
                Collectors.partitioningBy(
                    path -> path.startsWith("/var/") || card.isOnOtherDisk(tree.real(path))));
    files.takeNamed(isData.get(false));
    isData.get(true).forEach(files::follow);
  }

  private List<String> changesOfAlpinesServices() {
    List<String> services = card.services().stream().filter(ServiceRules::isAlpines).toList();
    return card.differences().stream()
        .filter(PathRules.PLAIN::mayKeep)
        .filter(path -> path.startsWith("/etc/") && !PathRules.PLAIN.isNotTheOwners(path))
        .filter(
            path ->
                services.stream()
                    .anyMatch(
                        service ->
                            ServiceDependencies.readByOpenRc(service).contains(path)
                                || ServiceDependencies.isNamedAfter(path.split("/")[2], service)))
        .toList();
  }
}
