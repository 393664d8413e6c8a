package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Voter;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.text.Age;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostSnapshot;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells the owner how to restore a cluster that has lost too many cards ever to have a majority
 * again.
 */
public record LostClusterAdvice(UpSeed seed, Instant now) {

  /**
   * Refuses to start on new cards only, and names the snapshot to restore: no run on a host could
   * repair the cluster.
   */
  public Optional<Refusal> forNewCards(HostSurvey survey) {
    if (!isAllLost(survey)) {
      return Optional.empty();
    }
    return newest().map(this::withSnapshot).or(() -> withoutSnapshot(survey));
  }

  /** Refuses if the voters that may still have their data can never be a quorum. */
  Optional<Refusal> forLostQuorum(List<ReachedHost> hosts) {
    boolean hasSurvivor = hosts.stream().anyMatch(RestoreChoice::hasData);
    if (!hasSurvivor || seed.spec().isEmpty() || RestoreChoice.runs(hosts)) {
      return Optional.empty();
    }
    List<String> lost = withNewCards(hosts);
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    OldVoters voters = new OldVoters(seed.spec().orElseThrow(), hosts, seed.history());
    List<String> left =
        Voter.names(voters.all()).stream().filter(name -> !lost.contains(name)).toList();
    if (voters.mayBeMajority(left)) {
      return Optional.empty();
    }
    String cards = lost.size() == 1 ? "has a new card" : "have new cards";
    return Optional.of(
        Refusal.stands(
            "%s has lost its quorum for good: %s %s"
                .formatted(cluster(), Enumeration.and(lost), cards),
            Remedy.of(
                "restore the newest data that is left; it asks first: %s",
                RestoreJob.NEWEST.asRemedy()),
            Remedy.when(
                "or, if the old cards still work, ", "put them back, then: %s", Remedies.UP)));
  }

  /** Returns the members that have run in this cluster, and whose cards know nothing of it. */
  private List<String> withNewCards(List<ReachedHost> hosts) {
    Optional<Birth> birth = seed.history().birth();
    if (birth.isEmpty()) {
      return List.of();
    }
    List<String> started =
        Mark.all(HostFiles.marks(seed.history().seed())).stream()
            .filter(mark -> mark.state() == Mark.State.STARTED && mark.belongsTo(birth.get()))
            .map(Mark::name)
            .toList();
    return hosts.stream()
        .filter(host -> !RestoreChoice.hasData(host))
        .flatMap(host -> MemberIdentity.likeliest(seed.spec().get(), host.identity()).stream())
        .map(member -> member.name().value())
        .filter(started::contains)
        .toList();
  }

  private Refusal withSnapshot(Instant newest) {
    return Refusal.stands(
        "no Pi has any data of " + cluster() + ": all cards are new",
        Remedy.of("restore %s: %s", state(newest), RestoreJob.NEWEST.asRemedy()));
  }

  /** Refuses to start if all cards are new and there is no snapshot either. */
  Optional<Refusal> withoutSnapshot(HostSurvey survey) {
    if (!isAllLost(survey) || newest().isPresent()) {
      return Optional.empty();
    }
    Birth birth = seed.history().birth().orElseThrow();
    String aside =
        "mv %s %s"
            .formatted(
                Shell.quote(seed.folder().nameOf(Birth.FILE)),
                Shell.quote(seed.folder().nameOf("birth-%s.yml".formatted(birth.token()))));
    return Optional.of(
        Refusal.stands(
            "nothing is left of %s: all cards are new, and there is no snapshot in %s"
                .formatted(cluster(), seed.snapshots().folder().place()),
            Remedy.when(
                "if you have a snapshot somewhere else, such as on a NAS: ",
                RestoreJob.of("FILE").asRemedy()),
            Remedy.of(
                "otherwise start an empty cluster: %s && %s", Remedy.shell(aside), Remedies.UP)));
  }

  private boolean isAllLost(HostSurvey survey) {
    List<ReachedHost> hosts = survey.hosts();
    return survey.missing().isEmpty()
        && !hosts.isEmpty()
        && hosts.stream().noneMatch(RestoreChoice::hasData)
        && seed.hasRun(hosts)
        && seed.history().birth().isPresent();
  }

  private String cluster() {
    return seed.spec().map(ClusterSpec::cluster).orElseThrow();
  }

  private Optional<Instant> newest() {
    return seed.snapshots().newest(now).map(HostSnapshot::taken);
  }

  private String state(Instant taken) {
    return "the state of %s, %s ago"
        .formatted(TimeFormat.date(taken), Age.of(Duration.between(taken, now)));
  }

  /** Prints the command if some members are left but none of them is healthy. */
  void tell(List<ReachedHost> hosts, Quorum quorum, Progress view) {
    long left = hosts.stream().filter(RestoreChoice::hasData).count();
    if (!seed.hasRun(hosts) || quorum.isReachedBy(left)) {
      return;
    }
    if (left > 0) {
      view.say(
          Remedy.when(
              "Only if the other Pis are gone for good, ",
              "restore the data that is left:\n  %s",
              RestoreJob.NEWEST.asRemedy()));
    } else {
      newest()
          .ifPresent(
              newest ->
                  view.say(
                      Remedy.when(
                          "Only if the other Pis are gone for good, ",
                          "restore %s:\n  %s",
                          state(newest),
                          RestoreJob.NEWEST.asRemedy())));
    }
  }
}
