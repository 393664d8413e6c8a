package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.EtcdContents;
import io.github.etcdbootstrap.owner.up.host.MaintenanceRecords;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.LastCopy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Takes a machine out of service before its card dies. It stays a member, as after a dead card, and
 * the `up` after that replaces it.
 *
 * @param member another member if there is one
 */
record CardReplacement(Machine machine, ReachedHost member, SuggestedCommand next) {
  /** Returns why its card cannot be taken out now. */
  List<Problem> problems(MaintenanceRecords notes) {
    return Stream.of(
            Optional.of(
                    new Problem(
                        "the others have no quorum without %s, and its new card could not join"
                            .formatted(machine.name()),
                        "add Pis until there are three members: "
                            + next.with("root@ADDRESS-OF-A-NEW-PI")))
                .filter(any -> MemberGate.smallCluster(machine.host()).isPresent()),
            notes.all().values().stream()
                .filter(
                    note ->
                        note.isUnfinished()
                            && !note.machine().equals(machine.name())
                            && !machine.isDown())
                .findFirst()
                .map(
                    other ->
                        new Problem(
                            "an update or restart of %s is not finished".formatted(other.machine()),
                            "finish it: " + next)),
            new LastCopy(machine.host()).problem(volumes(), next))
        .flatMap(Optional::stream)
        .toList();
  }

  private List<LocalVolume> volumes() {
    return machine.node().stream()
        .flatMap(
            node ->
                new EtcdContents(List.of(member))
                    .volumes().stream()
                        .filter(volume -> !volume.isByHand())
                        .filter(volume -> volume.node().equals(node)))
        .toList();
  }

  /** Ends the warning about the old card, since the new one has no past. */
  void forgetWarning() {
    member.etcdctl("del", DiskWarning.KEYS + machine.name());
  }

  /** Says what the owner does next. */
  static String farewell(String name, UpContext context) {
    return """
    %1$s is off. Once its green light stays dark, take out the card, and keep it until all is back.
    An SSD can replace it too: prepare that like a blank card, with `card %1$s`.
    The old card has to stay out, since a Pi boots its card first.
    To replace it, %2$s, and run:
      %3$s\
    """
        .formatted(name, context.cardAdvice().untilOn(List.of(name)), context.next());
  }
}
