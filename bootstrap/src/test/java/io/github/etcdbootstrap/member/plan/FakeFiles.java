package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files and accounts of a {@link FakeHost}, in memory. A change that a real host refuses fails.
 */
abstract class FakeFiles implements Host {
  public final TreeMap<HostPath, FileState> files;

  /** The times at which files were last written. */
  public final Map<HostPath, Instant> written = new HashMap<>();

  /** The size of these files. */
  public long bytes = 20_480;

  private final Map<String, Integer> groups;
  private final Map<String, User> users;

  FakeFiles() {
    files = new TreeMap<>();
    groups = new HashMap<>(Map.of("root", 0));
    users = new HashMap<>(Map.of("root", new User(0, 0)));
    files.put(HostPath.of("/"), FileState.folder(Ownership.root(0755)));
    Stream.of(
            "/etc/init.d",
            "/etc/conf.d",
            "/etc/profile.d",
            "/etc/network/if-pre-up.d",
            "/etc/periodic/15min",
            "/etc/periodic/hourly",
            "/etc/periodic/daily",
            "/etc/periodic/weekly",
            "/usr/bin",
            "/usr/local/bin",
            "/run")
        .forEach(path -> makeMissing(HostPath.of(path)));
    makeMissing(Layout.RUNNER.parent());
  }

  /** Shares the files and accounts of another host. */
  FakeFiles(FakeFiles same) {
    files = same.files;
    groups = same.groups;
    users = same.users;
  }

  final void replaceFiles(FakeFiles other) {
    files.clear();
    files.putAll(other.files);
    groups.putAll(other.groups);
    users.putAll(other.users);
  }

  /** Runs before each change. Subclasses let other runs continue here. */
  protected void changing() {}

  @Override
  public FileState look(HostPath path) {
    return files.getOrDefault(path, FileState.ABSENT);
  }

  @Override
  public Optional<LastWrite> lastWrite(HostPath file) {
    return Optional.ofNullable(written.get(file)).map(when -> new LastWrite(when, bytes));
  }

  @Override
  public List<String> list(HostPath folder) {
    // This range leaves out siblings whose names begin with that of the folder.
    String first = folder.child("\1").value();
    int start = first.length() - 1;
    return files.subMap(HostPath.of(first), folder.child("\uffff")).keySet().stream()
        .map(path -> path.value().substring(start))
        .filter(name -> name.indexOf('/') < 0)
        .toList();
  }

  @Override
  public Map<String, Sha256> checksums(HostPath folder, List<String> wanted) {
    Map<String, Sha256> sums = new HashMap<>();
    for (String name : wanted) {
      look(folder.child(name)).content().ifPresent(c -> sums.put(name, Sha256.of(c.bytes())));
    }
    return sums;
  }

  @Override
  public void rememberChecksums(HostPath folder, Map<String, Sha256> sums) {}

  @Override
  public void write(NodeFile file) {
    changing();
    requireFolder(file.path().parent());
    requireAccount(file.ownership());
    files.put(file.path(), FileState.file(file.content(), file.ownership()));
  }

  @Override
  public void makeFolder(HostPath path, Ownership ownership) {
    changing();
    requireAccount(ownership);
    makeMissing(path.parent());
    files.put(path, FileState.folder(ownership));
  }

  @Override
  public void setOwnership(HostPath path, Ownership ownership) {
    changing();
    FileState was = require(path);
    files.put(path, new FileState(was.kind(), Optional.of(ownership), was.content(), was.target()));
  }

  @Override
  public List<HostPath> pathsNotOwnedBy(HostPath tree, String user, String group) {
    return files.entrySet().stream()
        .filter(file -> file.getKey().isUnder(tree))
        .filter(file -> file.getValue().ownership().filter(o -> !isOf(o, user, group)).isPresent())
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean isOf(Ownership ownership, String user, String group) {
    return ownership.user().equals(user) && ownership.group().equals(group);
  }

  @Override
  public void changeOwner(HostPath tree, String user, String group) {
    for (HostPath path : pathsNotOwnedBy(tree, user, group)) {
      setOwnership(path, new Ownership(user, group, look(path).ownership().orElseThrow().mode()));
    }
  }

  @Override
  public List<HostPath> leftovers(HostPath folder) {
    return list(folder).stream()
        .filter(n -> n.startsWith(".staging-") || n.matches("\\..*\\.etcd-bootstrap-[0-9a-f]{8}"))
        .map(folder::child)
        .toList();
  }

  @Override
  public void removeLeftover(HostPath path) {
    changing();
    files.keySet().removeIf(file -> file.isUnder(path));
  }

  @Override
  public void link(HostPath path, String target) {
    changing();
    requireFolder(path.parent());
    files.put(path, FileState.link(target, Ownership.root(0777)));
  }

  @Override
  public void move(HostPath from, HostPath to) {
    changing();
    require(from);
    require(look(to).is(FileState.Kind.ABSENT), to + " already exists");
    makeMissing(to.parent());
    for (HostPath path : files.keySet().stream().filter(p -> p.isUnder(from)).toList()) {
      String moved = to.value() + path.value().substring(from.value().length());
      files.put(HostPath.of(moved), files.remove(path));
    }
  }

  @Override
  public void copy(HostPath from, HostPath to) {
    changing();
    require(look(to).is(FileState.Kind.ABSENT), to + " already exists");
    makeMissing(to.parent());
    files.put(to, require(from));
  }

  @Override
  public void remove(HostPath file) {
    changing();
    files.remove(file);
  }

  @Override
  public Accounts accounts() {
    return new Accounts(groups, users);
  }

  @Override
  public void addGroup(String group) {
    changing();
    groups.put(group, 101);
  }

  @Override
  public void addUser(String user, String group) {
    changing();
    users.put(user, new User(100, groups.get(group)));
  }

  /** Resolves the links in the path, but not links that these lead to. */
  @Override
  public HostPath realPath(HostPath path) {
    HostPath parent =
        path.equals(path.parent()) ? path : realPath(path.parent()).child(path.name());
    return look(parent).target().map(HostPath::of).orElse(parent);
  }

  @Override
  public List<String> tail(HostPath log, int lines) {
    return look(log).content().map(c -> c.text().lines().toList()).orElse(List.of());
  }

  @Override
  public Optional<String> lastLine(HostPath log, String words) {
    return tail(log, 0).stream().filter(line -> line.contains(words)).reduce((a, b) -> b);
  }

  final void makeMissing(HostPath folder) {
    if (look(folder).is(FileState.Kind.ABSENT)) {
      makeMissing(folder.parent());
      files.put(folder, FileState.folder(Ownership.root(0755)));
    }
  }

  final FileState require(HostPath path) {
    require(!look(path).is(FileState.Kind.ABSENT), path + " is not there");
    return look(path);
  }

  private void requireFolder(HostPath path) {
    require(look(path).is(FileState.Kind.FOLDER), path + " is not a folder");
  }

  private void requireAccount(Ownership ownership) {
    boolean known = ownership.user().equals("root") || users.containsKey(ownership.user());
    require(known, "there is no user " + ownership.user());
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new HostFailure(otherwise, "see to it");
    }
  }
}
