package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.model.DatabaseSize;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.VersionsInUse;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Alarm;
import io.github.etcdbootstrap.member.plan.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The findings about etcd's version and the size of its databases. */
record DatabaseNotes(Session session, List<KnownPi> pis, boolean hasQuorum) {
  List<Finding> all() {
    List<MemberStatus> members = pis.stream().flatMap(pi -> pi.status().stream()).toList();
    if (!hasQuorum || !Alarm.of(members).isEmpty()) {
      // The finding about the quorum or the alarm has the only steps that are possible now.
      return List.of();
    }
    List<Finding> notes = new ArrayList<>();
    List<EtcdVersion> versions =
        members.stream().flatMap(status -> EtcdVersion.read(status.version()).stream()).toList();
    VersionsInUse.note(
            versions,
            members.size(),
            PinnedReleases.load()::newestOf,
            session.world().clock().now())
        .ifPresent(notes::add);
    String shrinkable =
        members.stream()
            .filter(status -> size(status).isWorthShrinking())
            .map(status -> status.member().name())
            .collect(Collectors.joining(", "));
    long quota = session.config().quota();
    if (!shrinkable.isEmpty()) {
      notes.add(
          Finding.note(
              "the database of %s is mostly free space".formatted(shrinkable),
              Remedies.DEFRAGMENT));
    }
    notes.addAll(nearQuota(quota));
    return notes;
  }

  private List<Finding> nearQuota(long quota) {
    Findings findings = new Findings();
    String text =
        "the database of %s is over 90 % of its quota: writes fail at " + MembersTable.size(quota);
    Remedy raise = Remedies.raiseQuota(quota);
    // Above this, the warning would be back soon after a defragmentation.
    long roomy = quota / 10 * 8;
    for (KnownPi pi : pis) {
      Optional<DatabaseSize> size = pi.status().map(DatabaseNotes::size);
      if (size.isPresent() && size.get().isNear(quota)) {
        Remedy remedy = size.get().inUse() < roomy ? pi.program("", "defrag") : raise;
        findings.add(FindingKind.QUOTA, Finding.Severity.WARNING, text, pi, remedy);
      }
    }
    return findings.all();
  }

  private static DatabaseSize size(MemberStatus status) {
    return new DatabaseSize(status.dbSize(), status.dbSizeInUse());
  }
}
