package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.k3s.SavedTokens;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Retention;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.files.LocalSnapshots;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The snapshots on this machine, in the folder `snapshots` of the seed. Beside each one are its
 * birth, its revision and the K3s token, if they are known.
 */
public record SeedSnapshots(OwnersFolder seed) {
  public static final String BIRTH = ".birth.yml";
  public static final String REVISION = ".revision";
  public static final String TOKEN = ".k3s-token";

  public OwnersFolder folder() {
    return seed.related(seed.nameOf(SavedTokens.FOLDER));
  }

  /** The backups that were copied from hosts. Others were made before a change, or by the owner. */
  List<HostSnapshot> fetched(Instant now) {
    return newestFirst(now).stream().filter(HostSnapshot::isBackup).toList();
  }

  /**
   * Returns the newest backup, or any newest snapshot if there is no backup. A damaged one does not
   * count.
   */
  public Optional<HostSnapshot> newest(Instant now) {
    return Stream.concat(fetched(now).stream(), newestFirst(now).stream())
        .filter(this::isWhole)
        .findFirst();
  }

  private boolean isWhole(HostSnapshot here) {
    return LocalSnapshots.isWhole(folder().nameOf(here.file()));
  }

  /** Returns all snapshots. Those of clusters that were given up come last. */
  public List<HostSnapshot> newestFirst(Instant now) {
    List<HostSnapshot> all =
        folder().names().stream()
            .flatMap(
                name -> HostSnapshot.read(name).filter(one -> one.file().equals(name)).stream())
            .map(this::withWhatIsBeside)
            .toList();
    return HostSnapshot.newestFirst(all, clusterToken(), now);
  }

  private HostSnapshot withWhatIsBeside(HostSnapshot here) {
    return new HostSnapshot(
        here.stem(),
        text(folder(), here.stem() + REVISION).orElse(""),
        text(folder(), here.stem() + BIRTH).map(SeedSnapshots::tokenOf).orElse(""),
        LocalSnapshots.size(folder().nameOf(here.file())),
        text(folder(), here.stem() + TOKEN).isPresent());
  }

  /** The token of the current cluster's birth, or an empty text if it has none. */
  public String clusterToken() {
    return text(seed, Birth.FILE).map(SeedSnapshots::tokenOf).orElse("");
  }

  private static String tokenOf(String birth) {
    return birth
        .lines()
        .filter(line -> line.startsWith("token: "))
        .map(line -> line.substring("token: ".length()).replace("\"", ""))
        .findFirst()
        .orElse("");
  }

  /** Returns the K3s token that decrypts these keys, if this machine has it. */
  public Optional<Content> token(Collection<String> encrypted) {
    return SavedTokens.opening(seed.asSeed(), encrypted);
  }

  private static Optional<String> text(Folder folder, String name) {
    return folder.read(name).map(Content::text).map(String::strip);
  }

  public void save(String name, String text) {
    save(folder(), name, text);
  }

  public static void save(Folder folder, String name, String text) {
    if (!text.isEmpty()) {
      folder.replace(name, Content.of(text + "\n"), Folder.Access.OWNER_ALONE);
    }
  }

  /**
   * Makes a snapshot of the running cluster on this machine. No copy stays on the host.
   *
   * @param kind the first word of its name
   * @return the file
   */
  public String create(String kind, ReachedHost host, Instant when) {
    folder().make(Folder.Access.OWNER_ALONE);
    String stem = kind + "-" + HostSnapshot.timestamp(when);
    String file = folder().nameOf(stem + HostSnapshot.DATABASE);
    long revision = host.again().report().etcd().revision();
    LocalSnapshots.save(
        file,
        host::fetchSnapshot,
        encrypted -> {
          save(stem + BIRTH, text(seed, Birth.FILE).orElse(""));
          save(stem + REVISION, revision > 0 ? String.valueOf(revision) : "");
          save(stem + TOKEN, token(host, encrypted));
        });
    return file;
  }

  private String token(ReachedHost host, Set<String> encrypted) {
    String own =
        host.report().k3s().hasToken() ? host.read(host.k3sDataDir().child("server/token")) : "";
    if (SavedTokens.opens(own, encrypted)) {
      return own;
    }
    return token(encrypted).map(here -> here.text().strip()).orElse(own);
  }

  /** A snapshot on a host. */
  public record RemoteSnapshot(ReachedHost host, HostSnapshot snapshot) {
    String read(String end) {
      return host.read(Layout.SNAPSHOTS.child(snapshot.stem() + end));
    }
  }

  /**
   * Copies the newest backup from the hosts to this machine, since all cards may be lost at once.
   * It does so for each cluster, because a cluster that was given up may have no other backup. A
   * failure is only a warning, and the existing copies stay.
   */
  public void fetchNewest(List<ReachedHost> hosts, Instant now, Progress progress) {
    List<RemoteSnapshot> all = backupsOn(hosts);
    List<RemoteSnapshot> untried = new ArrayList<>(all);
    // If a host fails, or its snapshot is damaged, the newest of the other hosts is next.
    for (List<RemoteSnapshot> next = newerThanHere(untried, now);
        !next.isEmpty();
        next = newerThanHere(untried, now)) {
      RemoteSnapshot remote = next.get(0);
      untried.remove(remote);
      progress.detail(remote.host.destination(), "copying its newest snapshot to this machine");
      try {
        progress.say(fetch(remote, all, now));
      } catch (HostFailure e) {
        progress.say(
            "warning: no snapshot was copied from %s: %s"
                .formatted(remote.host.name(), e.problem().cause()));
        untried.removeIf(
            other ->
                other.host.equals(remote.host)
                    && other.snapshot.birth().equals(remote.snapshot.birth()));
      }
      progress.idle(remote.host.destination(), "reached");
    }
  }

  /** Returns the backups on the hosts that come before all sound ones here, the newest first. */
  public List<RemoteSnapshot> newerOn(List<ReachedHost> hosts, Instant now) {
    Optional<HostSnapshot> local = newest(now).filter(HostSnapshot::isBackup);
    List<RemoteSnapshot> remote = backupsOn(hosts);
    List<HostSnapshot> all =
        Stream.concat(local.stream(), remote.stream().map(RemoteSnapshot::snapshot))
            .distinct()
            .toList();
    return HostSnapshot.newestFirst(all, clusterToken(), now).stream()
        .takeWhile(one -> local.isEmpty() || !one.stem().equals(local.get().stem()))
        .flatMap(one -> remote.stream().filter(copy -> copy.snapshot.equals(one)))
        .toList();
  }

  /** Names the backups that {@link #fetchNewest} would copy. */
  public List<String> planFetch(List<ReachedHost> hosts, Instant now) {
    return newerThanHere(backupsOn(hosts), now).stream()
        .map(
            remote ->
                "copy the snapshot of %s to %s"
                    .formatted(TimeFormat.date(remote.snapshot.taken()), folder().place()))
        .toList();
  }

  private static List<RemoteSnapshot> backupsOn(List<ReachedHost> hosts) {
    return hosts.stream()
        .flatMap(host -> host.report().snapshots().stream().map(s -> new RemoteSnapshot(host, s)))
        .filter(remote -> remote.snapshot.isBackup())
        .toList();
  }

  /** Returns the newest backup of each cluster, unless this machine has one that is as new. */
  private List<RemoteSnapshot> newerThanHere(List<RemoteSnapshot> all, Instant now) {
    Comparator<HostSnapshot> byData = HostSnapshot.oldestDataFirst(now);
    Map<String, RemoteSnapshot> newest = new TreeMap<>();
    BinaryOperator<RemoteSnapshot> newer =
        BinaryOperator.maxBy(Comparator.comparing(RemoteSnapshot::snapshot, byData));
    all.forEach(remote -> newest.merge(remote.snapshot.birth(), remote, newer));
    List<HostSnapshot> fetched = fetched(now);
    return newest.values().stream()
        .filter(
            remote ->
                fetched.stream()
                    .filter(here -> here.birth().equals(remote.snapshot.birth()))
                    .allMatch(here -> isNewer(remote.snapshot, here, byData) || !isWhole(here)))
        .toList();
  }

  private static boolean isNewer(HostSnapshot one, HostSnapshot here, Comparator<HostSnapshot> by) {
    return !one.stem().equals(here.stem()) && by.compare(one, here) > 0;
  }

  private String fetch(RemoteSnapshot newest, List<RemoteSnapshot> all, Instant now) {
    folder().make(Folder.Access.OWNER_ALONE);
    long size = copy(newest, all);
    removeSurplus(now);
    return "Copied the snapshot of %s to %s (%s)"
        .formatted(
            TimeFormat.date(newest.snapshot.taken()), folder().place(), MembersTable.size(size));
  }

  /** Copies the database last, so that a file with its name is always complete. */
  private long copy(RemoteSnapshot newest, List<RemoteSnapshot> all) {
    String stem = newest.snapshot.stem();
    String file = newest.snapshot.file();
    try {
      return LocalSnapshots.save(
          folder().nameOf(file),
          to -> newest.host.fetch(Layout.SNAPSHOTS.child(file), to),
          encrypted -> {
            save(stem + BIRTH, newest.read(BIRTH));
            save(stem + REVISION, newest.snapshot.revision());
            save(stem + TOKEN, token(newest, all, encrypted));
          });
    } catch (HostFailure e) {
      remove(newest.snapshot);
      throw e;
    }
  }

  /**
   * Returns the K3s token for this data. If the one beside the snapshot is missing or damaged,
   * another host or this machine may have it.
   */
  private String token(RemoteSnapshot newest, List<RemoteSnapshot> all, Set<String> encrypted) {
    String own = newest.read(TOKEN);
    if (encrypted.isEmpty() || SavedTokens.opens(own, encrypted)) {
      return own;
    }
    Stream<String> others =
        all.stream().map(other -> other.read(TOKEN)).filter(t -> SavedTokens.opens(t, encrypted));
    return token(encrypted).map(here -> here.text().strip()).or(others::findFirst).orElse(own);
  }

  /**
   * Removes old backups. The newest one of each cluster always stays, and the newest one with a K3s
   * token: they may be all that is left of that cluster.
   */
  private void removeSurplus(Instant now) {
    List<HostSnapshot> all = fetched(now).stream().filter(here -> !here.isManual()).toList();
    Set<String> clusters = new HashSet<>();
    Set<String> usable = new HashSet<>();
    Set<HostSnapshot> last = new HashSet<>();
    for (HostSnapshot here : all) {
      boolean isLast = clusters.add(here.birth());
      boolean isLastUsable = here.hasToken() && usable.add(here.birth());
      if (isLast || isLastUsable) {
        last.add(here);
      }
    }
    Retention.DEFAULT.surplus(all, HostSnapshot::taken).stream()
        .filter(here -> !last.contains(here))
        .forEach(this::remove);
  }

  private void remove(HostSnapshot here) {
    Stream.of(HostSnapshot.DATABASE, BIRTH, REVISION, TOKEN)
        .forEach(end -> folder().remove(here.stem() + end));
  }
}
