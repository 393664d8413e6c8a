package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.files.ImportedDatabase;
import io.github.etcdbootstrap.owner.up.gate.K3sGate;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedSnapshots;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The steps on the hosts until one of them runs the restored data. First the current data is saved,
 * then everything that could write is stopped. Each step checks what an interrupted run has already
 * done, and does not repeat it.
 */
record RestoreSteps(SeedSnapshots here, ClusterSpec spec, Progress view, Instant now) {

  private static final Duration TRANSFER_TIMEOUT = Duration.ofHours(1);

  private static final String REPLACED = "replaced";

  private static final HostPath DATABASE = Layout.SNAPSHOTS.parent().child("restore.db");

  /** Restores the data on one host, and returns the result of its command. */
  HostResult restoreOn(PendingRestore pending, List<ReachedHost> hosts) {
    ReachedHost chosen = chosen(pending, hosts);
    if (!pending.own()) {
      sendData(chosen);
    }
    PendingRestore kept = pending.isDataKept() ? pending : keepSnapshot(pending, hosts);
    onEach(hosts, seen -> seen.k3s().runsServer(), this::stopK3s);
    // The host whose own data is used needs its etcd to read the log.
    onEach(
        hosts.stream().filter(host -> !pending.own() || host != chosen).toList(),
        HostReport::runsEtcd,
        this::stopEtcd);
    if (!kept.isDataKept()) {
      keepDatabase(kept, chosen);
    }
    return begin(pending, chosen);
  }

  /**
   * Returns the host whose own data is used; otherwise the one with the newest data, which has the
   * most to keep.
   */
  private static ReachedHost chosen(PendingRestore pending, List<ReachedHost> hosts) {
    return hosts.stream()
        .filter(host -> pending.own() && host.name().equals(pending.from()))
        .findFirst()
        .orElseGet(() -> RestoreChoice.furthest(hosts));
  }

  private static void onEach(
      List<ReachedHost> hosts, Predicate<HostReport> which, Consumer<ReachedHost> work) {
    HostTasks.forEach(hosts.stream().filter(host -> which.test(host.report())).toList(), work);
  }

  /** Sends the data to the host and checks it there, before anything is stopped. */
  private void sendData(ReachedHost host) {
    view.step(host.destination(), "copying the data to restore", TRANSFER_TIMEOUT);
    host.requireSuccess(
        host.run(
            HostScript.FILE
                .call("write", DATABASE.value())
                .within(TRANSFER_TIMEOUT)
                .withInput(ImportedDatabase.input(here.folder().nameOf(PendingRestore.DATABASE)))),
        "the data could not be copied there",
        host.shell("df -h /var").after("check whether its card is full: "));
    if (host.report().runsEtcd()) {
      host.program()
          .run(OutputListener.NONE, "snapshot", "check", DATABASE.value())
          .requireSuccess(
              "etcd cannot read the snapshot, so nothing was restored",
              Remedy.owners("cluster restore FILE").after("choose another file: "));
    }
    view.idle(host.destination(), "has the data to restore");
  }

  /** Saves a snapshot of the running cluster on this machine; no copy stays on the host. */
  private PendingRestore keepSnapshot(PendingRestore pending, List<ReachedHost> hosts) {
    Optional<ReachedHost> healthy =
        hosts.stream()
            .filter(host -> host.report().isHealthy())
            .min(Comparator.comparing(host -> !host.report().k3s().hasToken()));
    if (healthy.isEmpty()) {
      return pending;
    }
    view.step(healthy.get().destination(), "saving a snapshot of the current data");
    String file = here.create(REPLACED, healthy.get(), now);
    view.idle(healthy.get().destination(), "snapshot saved");
    return kept(pending, file);
  }

  /** Copies the database file if the cluster does not answer. A new card has none. */
  private void keepDatabase(PendingRestore pending, ReachedHost host) {
    HostPath database = Layout.database(spec.dataDir());
    if (RestoreChoice.hasData(host) && host.has(database)) {
      view.step(host.destination(), "copying its current data to this machine");
      String fetched = here.folder().nameOf(PendingRestore.FETCHED);
      host.fetch(database, fetched);
      // Unlike scheduled snapshots, this copy stays until the owner deletes it.
      String stem = REPLACED + "-" + HostSnapshot.timestamp(now);
      String file = here.folder().nameOf(stem + HostSnapshot.DATABASE);
      ImportedDatabase.copy(fetched, file);
      here.folder().remove(PendingRestore.FETCHED);
      kept(pending, file);
    }
  }

  private PendingRestore kept(PendingRestore pending, String file) {
    PendingRestore updated = pending.withKept(file);
    updated.write(here.folder());
    return updated;
  }

  private void stopK3s(ReachedHost host) {
    view.step(host.destination(), "stopping K3s while its data is replaced");
    K3sGate.stop(host, K3sGate.Exemption.RESTORE);
    view.idle(host.destination(), "K3s is stopped");
  }

  private void stopEtcd(ReachedHost host) {
    view.step(host.destination(), "stopping etcd");
    MemberGate.toStop(host, List.of(), Set.of(MemberGate.Interruption.RESTORE)).stopEtcd();
    if (host.again().report().runsEtcd()) {
      throw new HostFailure(
          host.label() + ": etcd was stopped, but is still running",
          Remedy.of("check `%s` for the cause, then run it again", Remedies.STATUS));
    }
    view.idle(host.destination(), "etcd is stopped");
  }

  /** Runs the command `restore` on the host. */
  private HostResult begin(PendingRestore pending, ReachedHost host) {
    List<String> command = new ArrayList<>(List.of("restore", "--yes"));
    if (!pending.own()) {
      command.add(DATABASE.value());
    }
    spec.members().stream()
        .filter(member -> !member.name().matchesHostname(host.name()))
        .forEach(member -> command.addAll(List.of("--lost", member.name().value())));
    pending.unlisted().forEach(name -> command.addAll(List.of("--lost", name)));
    view.step(host.destination(), "starting the cluster from the restored data");
    HostResult ended =
        HostResult.of(
            host, () -> host.program().run(view.output(host), command.toArray(String[]::new)));
    if (ended.failure().isPresent()) {
      throw new HostFailure(
          ended.failure().get().cause(),
          ended.failure().get().remedy().then(". The same command then continues from here"));
    } else if (ended.succeeded()) {
      view.finish(host.destination(), "runs with the restored data; the others can join");
      view.summary().done("restored the cluster", host);
    }
    forget(host, view);
    return ended;
  }

  /** Deletes the data that was sent to the host, once it is restored or no longer wanted. */
  static void forget(ReachedHost host, Progress progress) {
    host.deleteLeftover(DATABASE, progress);
  }
}
