package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.EtcdContents;
import io.github.etcdbootstrap.owner.up.host.MaintenanceRecords;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.LastCopy;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes a machine out of service before its card dies. It stays a member, as after a dead card, and
 * the `up` after that replaces it.
 *
 * @param member another member if there is one
 */
record CardReplacement(Machine machine, ReachedHost member) {
  /** Returns why its card cannot be taken out now. */
  List<Problem> problems(MaintenanceRecords notes) {
    List<Problem> problems = new ArrayList<>();
    if (MemberGate.smallCluster(machine.host()).isPresent()) {
      problems.add(
          new Problem(
              "the others have no quorum without %s, and its new card could not join"
                  .formatted(machine.name()),
              Remedy.of(
                  "add Pis until there are three members: %s",
                  Remedies.UP.with("root@ADDRESS-OF-A-NEW-PI"))));
    }
    notes.all().values().stream()
        .filter(note -> note.isUnfinished() && !note.machine().equals(machine.name()))
        .filter(any -> !machine.isDown())
        .findFirst()
        .map(other -> "an update or restart of %s is not finished".formatted(other.machine()))
        .ifPresent(cause -> problems.add(new Problem(cause, Remedies.UP.after("finish it: "))));
    List<LocalVolume> volumes = volumes().stream().filter(volume -> !volume.isByHand()).toList();
    new LastCopy(machine.host()).problem(volumes).ifPresent(problems::add);
    return problems;
  }

  /** Returns the volumes that K3s lists on the machine. */
  List<LocalVolume> volumes() {
    if (machine.node().isEmpty()) {
      return List.of();
    }
    return new EtcdContents(List.of(member))
        .volumes().stream().filter(volume -> volume.node().equals(machine.node().get())).toList();
  }

  /** Ends the warning about the old card, since the new one has no past. */
  void forgetWarning(Progress progress) {
    member.deleteNote(DiskWarning.KEYS + machine.name(), progress);
  }

  /** Says what the owner does next. */
  static Remedy farewell(String name, UpContext context) {
    return Remedy.of(
        """
        %s is off. Once its green light stays dark, take out the card, and keep it until all is back.
        An SSD can replace it too: prepare that like a blank card, with `card %s`.
        The old card has to stay out, since a Pi boots its card first.
        To replace it, %s, and run:
          %s\
        """,
        name, name, context.cardAdvice().untilOn(List.of(name)), Remedies.UP);
  }
}
