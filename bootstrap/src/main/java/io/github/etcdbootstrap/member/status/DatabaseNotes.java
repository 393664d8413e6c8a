package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.core.status.VersionsInUse;
import io.github.etcdbootstrap.member.plan.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The notes about etcd's version and the size of its databases. */
record DatabaseNotes(Session session, List<MemberStatus> members, OwnersCommands commands) {
  List<Finding> all() {
    List<Finding> notes = new ArrayList<>();
    List<EtcdVersion> versions =
        members.stream().flatMap(status -> EtcdVersion.read(status.version()).stream()).toList();
    VersionsInUse.note(
            versions,
            members.size(),
            PinnedReleases.load()::newestOf,
            session.world().clock().now(),
            commands)
        .ifPresent(notes::add);
    String shrinkable =
        members.stream()
            .filter(
                status ->
                    new DatabaseSize(status.dbSize(), status.dbSizeInUse()).isWorthShrinking())
            .map(status -> status.member().name())
            .collect(Collectors.joining(", "));
    long quota = session.config().quota();
    if (!shrinkable.isEmpty()) {
      notes.add(
          new Finding(
              Finding.Severity.NOTE,
              "the database of %s is mostly free space".formatted(shrinkable),
              commands.isOnPi()
                  ? "run `etcd-bootstrap defrag` there"
                  : commands.of("cluster defrag")));
    }
    if (members.stream().anyMatch(status -> status.dbSize() > quota / 2)) {
      notes.add(
          new Finding(
              Finding.Severity.NOTE,
              "a database has more than half of the %s to which it may grow"
                  .formatted(MembersTable.size(quota)),
              ""));
    }
    return notes;
  }
}
