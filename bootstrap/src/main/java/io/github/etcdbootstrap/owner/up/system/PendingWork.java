package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.gate.K3sState;
import io.github.etcdbootstrap.owner.up.host.MaintenanceRecords;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.util.List;
import java.util.Optional;

/**
 * The work that a machine needs.
 *
 * @param work the request, or `NONE` to let pods in again that an interrupted run kept out
 * @param update what apk changes; empty if nothing
 * @param problems what would make it fail
 */
record PendingWork(
    Machine machine, Work work, Optional<PackageUpdate> update, List<Problem> problems) {
  private static PendingWork of(Machine machine, Work work) {
    return new PendingWork(machine, work, Optional.empty(), List.of());
  }

  /** Returns the task to take a machine out of service, or to end that once it has its new card. */
  static PendingWork of(CardReplacement card, MaintenanceRecords notes) {
    Machine machine = card.machine();
    return notes.about(machine.name()).hasNewCard(machine.cardId())
        ? of(machine, Work.NONE)
        : new PendingWork(machine, Work.REPLACE, Optional.empty(), card.problems(notes));
  }

  /**
   * Finds out what a machine needs; nothing if it is as the owner wants it.
   *
   * @param restarts the restarts that are wanted; empty if the request is about something else
   */
  static Optional<PendingWork> of(
      Machine machine,
      SystemNote note,
      SystemRequest request,
      Optional<RequestedRestarts> restarts) {
    boolean isUpdating = note.state() == SystemNote.State.UPDATING;
    boolean isWanted = request.work() == Work.UPDATE && !isAhead(machine, request);
    // The card decides whether an update is unfinished: the note outlives a card that is replaced.
    Optional<PackageUpdate> update =
        Optional.of(note)
            .filter(any -> isUpdating)
            .map(begun -> PackageUpdate.of(machine.host(), begun.release()))
            .filter(PackageUpdate::wasCut)
            .or(() -> isWanted ? Optional.of(requested(machine, request)) : Optional.empty())
            .filter(found -> !found.isEmpty() || !found.problems().isEmpty());
    if (update.isPresent()) {
      Work work = restarts.isPresent() ? request.work() : Work.UPDATE;
      return Optional.of(new PendingWork(machine, work, update, update.get().problems()));
    } else if ((isWanted || isUpdating)
        && restarts.isEmpty()
        && machine.host().report().isOutdated()) {
      return Optional.of(of(machine, Work.RESTART));
    }
    if (restarts.filter(wanted -> !wanted.isDone(machine)).isPresent()) {
      return Optional.of(of(machine, request.work()));
    }
    return note.isUnfinished() ? Optional.of(of(machine, Work.NONE)) : Optional.empty();
  }

  private static PackageUpdate requested(Machine machine, SystemRequest request) {
    return PackageUpdate.of(
        machine.host(),
        request.release().filter(named -> !AlpineRelease.find(named).equals(releaseOf(machine))));
  }

  private static Optional<AlpineRelease> releaseOf(Machine machine) {
    return machine.host().report().system().flatMap(AlpineRelease::find);
  }

  /** Returns whether a machine runs a later release than was requested, as a new card may. */
  private static boolean isAhead(Machine machine, SystemRequest request) {
    return request
        .release()
        .flatMap(AlpineRelease::find)
        .flatMap(wanted -> releaseOf(machine).filter(own -> own.isAfter(wanted)))
        .isPresent();
  }

  /**
   * Checks that the requested release is not in the past for all machines.
   *
   * @throws BadInput if it is
   */
  static void requireCurrentRelease(List<Machine> machines, SystemRequest request) {
    if (machines.stream().allMatch(machine -> isAhead(machine, request))) {
      throw new BadInput(
          "all machines run a later release of Alpine than %s"
              .formatted(request.release().orElseThrow()),
          "leave the release out, or pass the next one");
    }
  }

  boolean mayRestart() {
    return work != Work.NONE;
  }

  /** Returns whether its node is drained. A K3s that is down or hangs cannot end its pods. */
  boolean drains() {
    return mayRestart() && machine.node().isPresent() && !machine.isSick();
  }

  /** Says so if its node is not drained. */
  Optional<String> caveat() {
    String pods =
        work == Work.REPLACE
            ? "Pods that still run there may write after the last copy"
            : "Pods that still run there get no time to stop";
    return Optional.of(
            "%s: its node is not drained, since its K3s does not work. %s."
                .formatted(machine.name(), pods))
        .filter(any -> mayRestart() && machine.node().isPresent() && !drains());
  }

  /** Takes a newer state of K3s. A node that has only become slow is still drained as announced. */
  PendingWork withK3s(K3sState state) {
    return state == K3sState.SILENT
        ? this
        : new PendingWork(machine.withK3s(state), work, update, problems);
  }

  String words() {
    return switch (work) {
      case UPDATE -> update.orElseThrow().words() + ", restart if needed";
      case RESTART -> "restart";
      case OFF -> "switch off, and wait until it is on again";
      case REPLACE -> "copy its volumes once more, and switch it off for a new card";
      case NONE -> "uncordon";
    };
  }
}
