package io.github.etcdbootstrap.owner.up.etcd;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.seed.UpgradePath;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Prepares the cluster for another minor version of etcd, which the later steps install. It changes
 * one minor version in each pass of `up`. The versions that its members run tell the next one, so
 * an interrupted upgrade continues where it stopped.
 */
public record ChangeEtcdVersion(UpContext context) implements FleetStep {
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Duration CONVERSION_TIMEOUT = Duration.ofMinutes(2);

  @Override
  public Changes changes(Fleet fleet) {
    UpgradePath path = path(fleet);
    Runnable cancel = () -> cancelDowngrade(path.isDowngrade() ? HostSurvey.NONE : fleet.survey());
    if (path.steps().isEmpty()) {
      return Changes.found(after(path, fleet)).thenRun(cancel);
    }
    HostSurvey survey = fleet.survey().settled(context.clock(), context.view());
    StepFailure.refuseIfAny(refusal(path, survey).stream());
    Fleet after = after(path, fleet.with(survey));
    return Changes.found(after)
        .thenRun(() -> download(path, after))
        .thenRun(cancel)
        .thenRun(() -> begin(path, after))
        .describedAs(List.of(path.description()));
  }

  /** The upgrade begins only if it can end. */
  private void download(UpgradePath path, Fleet fleet) {
    context
        .seed()
        .etcd()
        .inventoriesAlong(path, fleet.changes())
        .forEach(spec -> context.downloads().require(fleet.hosts(), spec));
  }

  private void begin(UpgradePath path, Fleet after) {
    Progress view = context.view();
    view.say(path.description() + ", one host at a time");
    boolean wasSetUpWithoutSsh =
        after.hosts().stream().anyMatch(host -> host.report().revision().isEmpty());
    if (wasSetUpWithoutSsh) {
      view.say(
          "USB sticks and baked cards still have the old etcd: copy the seed and this program to a"
              + " stick again, and bake such cards again");
    }
    if (path.isDowngradeOfAll()) {
      convertData(after.hosts().get(0), path.steps().get(0), path.running().size());
    }
  }

  private UpgradePath path(Fleet fleet) {
    return context.seed().etcd().path(fleet.hosts(), fleet.changes());
  }

  /**
   * Returns the reason why the next step cannot begin. It is found before any host is changed. A
   * downgrade is not refused while some members still run the old version, since the new one may
   * not work.
   */
  private Optional<Refusal> refusal(UpgradePath path, HostSurvey survey) {
    if (path.isDowngrade() && !path.isDowngradeOfAll()) {
      return Optional.empty();
    }
    List<String> seen = new ArrayList<>();
    survey.missing().forEach(missing -> seen.add(missing.problem().cause()));
    survey.hosts().stream()
        .filter(host -> !host.report().isHealthy())
        .forEach(host -> seen.add(host.label() + ": its etcd is not healthy"));
    ListedMembers members = ListedMembers.of(survey.hosts());
    if (seen.isEmpty() && !members.areKnown()) {
      seen.add("etcd does not list its members");
    }
    members.all().stream()
        .filter(ListedMember::learner)
        .forEach(listed -> seen.add("a member that is still joining: " + listed.label()));
    if (seen.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Refusal.stands(
            path.description() + ": all members have to be healthy first",
            seen,
            repairFirst(path)));
  }

  /** A repair with the running version takes the new one out of cluster.yml, if it is there. */
  private List<Remedy> repairFirst(UpgradePath path) {
    EtcdVersion running = Collections.min(path.running());
    boolean isSaved =
        context.seed().spec().filter(spec -> spec.version().equals(running)).isEmpty();
    return List.of(
        Remedy.of(
            "fix that first, with the current version: %s",
            isSaved ? Remedies.UP.with("--etcd " + running) : Remedies.UP),
        Remedies.UP.with("--etcd " + path.wanted()).after("then: "));
  }

  /** Leaves the first version to this pass, and the second one to the next. */
  private Fleet after(UpgradePath path, Fleet fleet) {
    return fleet
        .with(context.seed().etcd().changesFor(path, fleet.changes()))
        .withNext(path.steps().stream().skip(1).findFirst().map(version -> "etcd " + version));
  }

  /**
   * Cancels an unfinished downgrade, which would keep the cluster at the older version. If there is
   * none, etcd says so and nothing changes.
   */
  private void cancelDowngrade(HostSurvey survey) {
    survey.hosts().stream()
        .filter(host -> host.report().etcd().isAheadOfItsCluster())
        .findFirst()
        .ifPresent(
            host ->
                host.cleanUp(
                    context.view(), "etcd still prepares for a downgrade", "downgrade", "cancel"));
  }

  /**
   * Makes all members write their data in the format of an older version, which only etcd itself
   * can do.
   *
   * @throws HostFailure if a member keeps the newer format
   */
  private void convertData(ReachedHost host, EtcdVersion reader, int members) {
    context
        .view()
        .step(
            host.destination(),
            "converting the data to the format of etcd " + reader.series(),
            CONVERSION_TIMEOUT);
    String[] enable = {"downgrade", "enable", reader.series()};
    Deadline deadline = Deadline.in(context.clock(), CONVERSION_TIMEOUT);
    Commands.Outcome enabled = host.etcdctl(enable);
    while (countReady(host, reader) < members) {
      if (deadline.isOver()) {
        throw new HostFailure(
            "etcd does not convert its data to the format of %s: %s"
                .formatted(reader.series(), enabled.reason()),
            Remedy.of(
                "stay with the version that runs, or restore a snapshot from before the upgrade, which `snapshot list` shows: %s",
                RestoreJob.of("FILE").asRemedy().with("--etcd " + reader)));
      }
      context.clock().sleep(PAUSE);
      // After an upgrade or downgrade, etcd refuses another one for some seconds.
      enabled = enabled.succeeded() ? enabled : host.etcdctl(enable);
    }
  }

  /** Returns how many members are known to have converted their data. */
  private static long countReady(ReachedHost host, EtcdVersion reader) {
    try {
      String answer =
          host.askEtcd(
              List.of("endpoint", "status", "--cluster", "--write-out=json"), Optional::of);
      return Json.read("the status of etcd", answer).getAsJsonArray().asList().stream()
          .map(member -> member.getAsJsonObject().getAsJsonObject("Status"))
          .filter(status -> isReady(status, reader))
          .count();
    } catch (NoAnswer e) {
      // The caller asks again until its deadline.
      return 0;
    }
  }

  /** Without the second condition, a member that is being upgraded would count too. */
  private static boolean isReady(JsonObject status, EtcdVersion reader) {
    return status.has("storageVersion")
        && EtcdVersion.read(status.get("storageVersion").getAsString())
            .filter(reader::isOfSameMinor)
            .isPresent()
        && status.has("downgradeInfo")
        && status.getAsJsonObject("downgradeInfo").has("enabled");
  }
}
