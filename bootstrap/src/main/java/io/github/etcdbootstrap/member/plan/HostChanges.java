package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.MarkWriter;
import io.github.etcdbootstrap.member.change.ReleaseInstall;
import io.github.etcdbootstrap.member.change.ServiceChange;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The changes that this host itself needs (programs, accounts, folders, files and services),
 * whatever happens to its membership. The least dangerous come first.
 *
 * @param now changes that can be made while etcd runs
 * @param whileStopped changes that have to wait until etcd is stopped. This is only needed if etcd
 *     runs as another user than it should: it could no longer read files that are given to the
 *     right one, and would crash, even if it must not be restarted now
 */
public record HostChanges(
    Facts facts, DesiredState desired, List<Change> now, List<Change> whileStopped) {
  private static final String OURS = "etcd-bootstrap";

  public static HostChanges between(Facts facts, DesiredState desired) {
    HostChanges local = new HostChanges(facts, desired, new ArrayList<>(), new ArrayList<>());
    facts.leftovers().forEach(path -> local.now.add(new FileChange.RemoveLeftover(path)));
    desired.optionalFolders().forEach(folder -> local.addFolder(folder, false));
    local.addRelease();
    local.addAccounts();
    desired.folders().forEach(folder -> local.addFolder(folder, true));
    local.addStrays();
    local.addMarkOwnership();
    local.addDiskNote();
    local.addFiles();
    local.addRunlevels();
    local.addCron();
    local.addShortQueue();
    return local;
  }

  /**
   * Returns the changes that put the release, the links and the files on the card of a machine that
   * is off. Accounts, folders and services are left to its first boot.
   */
  public static List<Change> ofCard(Facts facts, DesiredState desired) {
    HostChanges local = new HostChanges(facts, desired, new ArrayList<>(), new ArrayList<>());
    local.addRelease();
    local.addFiles();
    return local.now;
  }

  private void addRelease() {
    Release release = desired.config().release();
    HostPath folder = Layout.release(release.version());
    if (!ReleaseInstall.isWhole(facts, release)) {
      now.add(new FileChange.InstallRelease(release, folder));
    } else {
      Release.PROGRAMS.forEach(p -> addOwnership(folder.child(p), DesiredState.PROGRAM));
      addOwnership(folder.child(Layout.SUMS), DesiredState.TEXT);
    }
    desired.links().forEach(this::addLink);
  }

  private void addLink(HostPath path, String target) {
    FileState there = facts.file(path);
    if (!there.target().filter(target::equals).isPresent()) {
      if (there.is(FileState.Kind.FILE)) {
        keepOldFile(path);
      }
      now.add(new FileChange.SwitchLink(path, target));
    }
  }

  private void addAccounts() {
    Host.Accounts accounts = facts.accounts();
    if (!accounts.groups().containsKey(Layout.ACCOUNT)) {
      now.add(new ServiceChange.AddGroup(Layout.ACCOUNT));
    }
    if (!accounts.users().containsKey(Layout.ACCOUNT)) {
      now.add(new ServiceChange.AddUser(Layout.ACCOUNT, Layout.ACCOUNT));
    }
  }

  /**
   * Adds what a folder lacks. Does not change a link that replaces it, which may lead to another
   * disk.
   */
  private void addFolder(DesiredState.NodeFolder folder, boolean create) {
    FileState there = facts.file(folder.path());
    if (there.is(FileState.Kind.FOLDER)) {
      addOwnership(folder.path(), folder.ownership());
    } else if (create && there.is(FileState.Kind.ABSENT)) {
      now.add(new FileChange.MakeFolder(folder.path(), folder.ownership()));
    }
  }

  private void addFiles() {
    Set<HostPath> replacedInPairs = new HashSet<>();
    for (NodeFile wanted : desired.files()) {
      Optional<NodeFile> key = keyOf(wanted).filter(k -> isPair(wanted, k));
      key.ifPresent(k -> add(new FileChange.ReplacePair(wanted, k), wanted.ownership()));
      key.ifPresent(k -> replacedInPairs.addAll(List.of(wanted.path(), k.path())));
      if (!replacedInPairs.contains(wanted.path())) {
        addFile(wanted);
      }
    }
  }

  private Optional<NodeFile> keyOf(NodeFile wanted) {
    return desired.config().certificates().withKeys().stream()
        .filter(name -> wanted.path().equals(Layout.ETC.child(name)))
        .map(name -> desired.file(Layout.ETC.child(CertificateFiles.keyOf(name))))
        .findFirst();
  }

  /**
   * Returns whether a certificate and its key have to be replaced together: if both exist and both
   * differ, or if a run was interrupted while it replaced them. If only one of them differs,
   * writing it makes them match.
   */
  private boolean isPair(NodeFile certificate, NodeFile key) {
    List<NodeFile> both = List.of(certificate, key);
    boolean interrupted = both.stream().anyMatch(file -> facts.exists(Layout.nextOf(file.path())));
    return interrupted
        || both.stream().allMatch(file -> facts.exists(file.path()) && !hasContent(file));
  }

  private boolean hasContent(NodeFile wanted) {
    return facts.file(wanted.path()).content().filter(wanted.content()::equals).isPresent();
  }

  private void addFile(NodeFile wanted) {
    if (hasContent(wanted)) {
      addOwnership(wanted.path(), wanted.ownership());
      return;
    }
    FileState there = facts.file(wanted.path());
    if (isOwnersFile(wanted.path(), there)) {
      keepOldFile(wanted.path());
    }
    add(new FileChange.WriteFile(wanted, describe(wanted, there)), wanted.ownership());
  }

  private void addOwnership(HostPath path, Ownership wanted) {
    facts
        .file(path)
        .ownership()
        .filter(was -> !facts.accounts().areSame(was, wanted))
        .ifPresent(was -> add(new FileChange.SetOwnership(path, was, wanted), wanted));
  }

  private void add(Change change, Ownership ownership) {
    boolean runsAsAnother =
        facts.running().filter(r -> !r.program().user().equals(Layout.ACCOUNT)).isPresent();
    boolean readByRunningEtcd = runsAsAnother && ownership.group().equals(Layout.ACCOUNT);
    (readByRunningEtcd ? whileStopped : now).add(change);
  }

  /** Gives everything in etcd's folders to etcd: its account may have got another number. */
  private void addStrays() {
    facts.strays().entrySet().stream()
        .filter(tree -> tree.getValue() > 0)
        .sorted(Map.Entry.comparingByKey())
        .forEach(
            tree ->
                add(
                    new FileChange.GiveToEtcd(tree.getKey(), tree.getValue()),
                    MarkWriter.OWNERSHIP));
  }

  /** Corrects the mode of the marks; {@link #addStrays} corrects their owner. */
  private void addMarkOwnership() {
    facts.files().entrySet().stream()
        .filter(file -> file.getKey().parent().equals(Layout.MARKS))
        .filter(file -> file.getValue().is(FileState.Kind.FILE))
        .filter(
            file -> file.getValue().ownership().orElseThrow().mode() != MarkWriter.OWNERSHIP.mode())
        .map(Map.Entry::getKey)
        .sorted()
        .forEach(mark -> addOwnership(mark, MarkWriter.OWNERSHIP));
  }

  /**
   * Notes on which disk the data is. This comes before the service is set up: if the card is copied
   * later, the note tells the copy from the original.
   */
  private void addDiskNote() {
    if (facts.data().kind() == Facts.Data.Kind.VALID && !facts.exists(Layout.DATA_DISK)) {
      now.add(FileChange.NoteDisk.of(facts, "there is no note of it yet"));
    }
  }

  private void addRunlevels() {
    List<String> runlevels = facts.service().runlevels();
    if (!runlevels.contains(Layout.RUNLEVEL)) {
      now.add(new ServiceChange.EnableService(Layout.SERVICE));
    }
    runlevels.stream()
        .filter(runlevel -> !runlevel.equals(Layout.RUNLEVEL))
        .forEach(other -> now.add(new ServiceChange.DisableService(Layout.SERVICE, other)));
  }

  /**
   * Turns cron on if it is off: without it there are no snapshots and no alerts. `setup-alpine`
   * normally does this.
   */
  private void addCron() {
    boolean hasWork =
        desired.config().spec().snapshots().isOn() || facts.seed().texts().containsKey(Seed.ALERT);
    if (hasWork
        && desired.config().root().isEmpty()
        && facts.exists(Layout.SERVICES.child(Layout.CRON))
        && !facts.exists(Layout.CRON_LINK)) {
      now.add(new ServiceChange.RunCron(Layout.CRON));
    }
  }

  /** The service shortens the queue at each start, so only an etcd that already runs needs this. */
  private void addShortQueue() {
    boolean isScriptNew =
        desired.files().stream()
            .anyMatch(file -> file.path().equals(Layout.QUEUE_SCRIPT) && !hasContent(file));
    if (isScriptNew && facts.running().isPresent()) {
      now.add(new ServiceChange.ShortenQueue(Layout.SERVICE));
    }
  }

  /**
   * Returns whether a file was written by the owner of the host and not by this program, so that a
   * copy has to be kept. Certificates are never copied: no old keys should be left on the disk.
   */
  private static boolean isOwnersFile(HostPath path, FileState there) {
    String text = there.content().map(Content::text).orElse("");
    if (there.is(FileState.Kind.ABSENT)) {
      return false;
    } else if (path.equals(Layout.SEED_SETTING)) {
      return !there.startsWith(Layout.BAKED_HEADER);
    } else if (path.equals(Layout.BOOT_CONF)) {
      return hasOwnersSetting(text, "earliest=.*");
    } else if (path.equals(Layout.CONF_D) && text.contains(OURS)) {
      return hasOwnersSetting(text, "(ETCD_DATA_DIR|respawn_delay)=.*");
    } else if (path.equals(Layout.LOCAL_ETCDCTL)) {
      // Older programs have put a link there.
      return there.is(FileState.Kind.FILE) && !text.contains(OURS);
    }
    return Set.of(
                Layout.INIT_SCRIPT,
                Layout.CONF_D,
                Layout.CONF,
                Layout.PROFILE,
                Layout.SNAPSHOT_SCRIPT,
                Layout.DISK_SCRIPT,
                Layout.CLASSES_SCRIPT,
                Layout.QUEUE_SCRIPT,
                Layout.DEFRAG_SCRIPT,
                Layout.ALERT_SCRIPT)
            .contains(path)
        && !text.contains(OURS);
  }

  /**
   * Returns whether the owner has added a line to the settings of a service.
   *
   * @param ours matches the lines that this program writes
   */
  private static boolean hasOwnersSetting(String text, String ours) {
    return text.lines()
        .anyMatch(line -> !line.isBlank() && !line.startsWith("#") && !line.matches(ours));
  }

  private void keepOldFile(HostPath path) {
    HostPath kept = HostPath.of(Layout.replaced(path) + "." + facts.draws().stamp());
    now.add(new FileChange.KeepReplaced(path, kept));
  }

  private static String describe(NodeFile wanted, FileState there) {
    if (there.is(FileState.Kind.ABSENT)) {
      return "write " + wanted.path();
    } else if (wanted.path().equals(Layout.HOSTS)) {
      return "update the members' block in " + Layout.HOSTS;
    } else if (Set.of(ChronySettings.CONF, ChronySettings.SERVICE_CONF).contains(wanted.path())) {
      return "update %s, so that chronyd corrects the clock after a power cut"
          .formatted(wanted.path());
    }
    String what = "replace " + wanted.path();
    if (there.target().isPresent()) {
      return what + ": it was a link to " + SafeText.text(there.target().get());
    }
    String old = there.content().map(Content::text).orElse("");
    return wanted.path().equals(Layout.CONF)
        ? what + ConfDiff.between(old, wanted.content().text())
        : what;
  }
}
