package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.k3s.StrandedVolume;
import io.github.etcdbootstrap.core.k3s.VolumeChoices;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.k3s.VolumeStatus.Finding;
import io.github.etcdbootstrap.member.k3s.VolumeStatus.Listed;
import io.github.etcdbootstrap.member.k3s.VolumeStatus.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the volumes that K3s lists on one node with the node's report.
 *
 * @param choices empty if copies are off
 */
record NodeCopies(
    Listed<K3sNode> node,
    List<Listed<LocalVolume>> volumes,
    Optional<VolumeChoices> choices,
    CopyPlaces places,
    Instant now) {
  /** The reasons of restic and ssh are long, and their end matters. */
  static final int LONGEST_TEXT = 1500;

  /** One night may fail: a Pi was off, or a store did not answer. */
  private static final Duration LATE = Duration.ofDays(2);

  /** The clocks of a Pi and of this machine may differ by so much. */
  private static final Duration SKEW = Duration.ofHours(1);

  private String name() {
    return node.value().name();
  }

  private VolumeReport report() {
    return node.value().copies();
  }

  private boolean isPast(Instant time) {
    return time.isBefore(now.plus(SKEW));
  }

  private boolean isRecent(Optional<Instant> time) {
    return time.filter(this::isPast).filter(now.minus(LATE)::isBefore).isPresent();
  }

  /**
   * A Pi that was removed and added again has a new node, which has no report of the earlier
   * copies.
   */
  private boolean isNewHere(Listed<LocalVolume> volume) {
    return isRecent(volume.created()) || isRecent(node.created());
  }

  private boolean isCopied(Listed<LocalVolume> volume) {
    return choices.filter(chosen -> chosen.covers(volume.value())).isPresent();
  }

  private Finding finding(boolean isProblem, String form, Object... values) {
    return new Finding(name(), SafeText.text(form.formatted(values), LONGEST_TEXT), isProblem);
  }

  Stream<Row> rows() {
    return volumes.stream().map(this::row);
  }

  private Row row(Listed<LocalVolume> listed) {
    LocalVolume volume = listed.value();
    Optional<VolumeReport.Volume> entry = report().of(volume);
    Optional<Instant> good = entry.flatMap(VolumeReport.Volume::good).filter(this::isPast);
    List<String> where =
        entry.stream()
            .flatMap(found -> found.copies().entrySet().stream())
            .filter(copy -> good.equals(Optional.of(copy.getValue())))
            .map(copy -> places.name(copy.getKey()))
            .toList();
    return new Row(
        SafeText.text(volume.claim().isEmpty() ? volume.folder() : volume.claim(), 320),
        SafeText.text(name()),
        good,
        where,
        SafeText.text(trouble(listed, entry), LONGEST_TEXT));
  }

  private String trouble(Listed<LocalVolume> volume, Optional<VolumeReport.Volume> entry) {
    if (choices.isEmpty()) {
      return VolumeStatus.OFF;
    }
    if (stranded(volume).isPresent()) {
      return "its Pi was removed";
    }
    if (!isCopied(volume)) {
      return VolumeChoices.whyLeftOut(volume.value());
    }
    if (report().areVolumesUnsent()) {
      return "unknown, since its Pi cannot send its report";
    }
    if (entry.isEmpty()) {
      return isNewHere(volume) ? "it waits for its first night" : "its Pi has not reported a copy";
    }
    VolumeReport.Volume found = entry.get();
    if (!found.trouble().isEmpty()) {
      return found.trouble() + (found.remedy().isEmpty() ? "" : "; " + found.remedy());
    }
    if (!found.good().map(this::isPast).orElse(true)) {
      return "its copy is dated in the future, so a clock is wrong";
    }
    return found.isMade() && isRecent(found.good()) ? "" : report().trouble();
  }

  Stream<Finding> findings() {
    if (choices.isEmpty()) {
      return Stream.empty();
    }
    if (isRemoved()) {
      return volumes.stream()
          .filter(this::isCopied)
          .flatMap(volume -> stranded(volume).stream())
          .map(Finding::of);
    }
    return Stream.of(job().stream(), ofVolumes(), report().stores().stream().flatMap(this::ofStore))
        .flatMap(findings -> findings);
  }

  /** Returns whether only its volumes still name this node. */
  private boolean isRemoved() {
    return !name().isEmpty() && node.value().equals(K3sNode.named(name()));
  }

  private Optional<StrandedVolume> stranded(Listed<LocalVolume> volume) {
    return isRemoved() ? StrandedVolume.of(volume.value(), List.of()) : Optional.empty();
  }

  private Stream<Finding> ofVolumes() {
    if (report().areVolumesUnsent()) {
      String form =
          "%s cannot send its report on the copies of its volumes: it is too large, or K3s refuses"
              + " it. That Pi has %d volumes, and the limit is %d";
      return Stream.of(finding(true, form, name(), volumes.size(), VolumeLimits.ON_A_PI));
    }
    return volumes.stream().filter(this::isCopied).flatMap(volume -> ofVolume(volume).stream());
  }

  /** A node that has just joined, or has only new volumes, gets two days. */
  private Optional<Finding> job() {
    if (name().isEmpty() || isRecent(report().tried())) {
      return Optional.empty();
    }
    boolean hasRun = report().tried().isPresent();
    boolean isOld =
        !isRecent(node.created())
            && Stream.concat(Stream.of(node.created()), volumes.stream().map(Listed::created))
                .anyMatch(created -> created.isPresent() && !isRecent(created));
    // Copies by hand show that the job is set up, and the hourly run will find it due.
    boolean wasCopiedByHand = report().volumes().stream().anyMatch(one -> isRecent(one.good()));
    if (!hasRun && (!isOld || wasCopiedByHand)) {
      return Optional.empty();
    }
    String form =
        "the nightly copy of volumes %s on %s, or its report does not reach K3s: check that this Pi"
            + " is on, that its clock is right and that crond and K3s run there, and run `up`";
    return Optional.of(
        hasRun
            ? finding(true, form, "has not run for two days", name()).overdue()
            : finding(true, form, "has never run", name()));
  }

  private Optional<Finding> ofVolume(Listed<LocalVolume> volume) {
    Row row = row(volume);
    Optional<VolumeReport.Volume> entry = report().of(volume.value());
    String about = row.claim() + (name().isEmpty() ? "" : " on " + name());
    String why = row.trouble().isEmpty() ? "" : ": " + row.trouble();
    if (row.good().isEmpty()) {
      return Optional.of(finding(true, "no good copy of the volume %s%s", about, why))
          .filter(any -> entry.isPresent() || !isNewHere(volume));
    }
    if (!isRecent(row.good())) {
      return Optional.of(
          finding(true, "no good copy of the volume %s for two days%s", about, why).overdue());
    }
    String form = "the last copy of the volume %s is not good%s";
    return entry
        .filter(found -> !found.trouble().isEmpty())
        .map(found -> finding(!found.remedy().isEmpty(), form, about, why));
  }

  private Stream<Finding> ofStore(VolumeReport.Store store) {
    String place = places.name(store.name());
    String why = store.trouble().isEmpty() ? "" : ": " + store.trouble();
    if (store.isFull()) {
      why += places.roomComesBack(store.name()).map("; %s"::formatted).orElse("");
    }
    if (store.isDamaged()) {
      return Stream.of(
          finding(
              true, "the copies of %s on %s are damaged, and not repaired%s", name(), place, why));
    }
    List<Finding> findings = new ArrayList<>();
    if (store.damageFound().isPresent()) {
      String form =
          "copies of %s on %s were damaged, and are repaired: the disk there may be failing";
      findings.add(finding(isRecent(store.damageFound()), form, name(), place));
    }
    if (isLate(store)) {
      findings.add(
          finding(true, "%s has had no copies from %s for two days%s", place, name(), why)
              .overdue());
    } else if (!store.trouble().isEmpty()) {
      findings.add(finding(false, "%s did not get all copies from %s%s", place, name(), why));
    }
    return findings.stream();
  }

  /**
   * Returns whether a store lacks a recent copy of some volume, either because of its own trouble,
   * or although another store has one.
   */
  private boolean isLate(VolumeReport.Store store) {
    return volumes.stream()
        .filter(this::isCopied)
        .flatMap(volume -> report().of(volume.value()).stream())
        .filter(volume -> !isRecent(Optional.ofNullable(volume.copies().get(store.name()))))
        .anyMatch(volume -> !store.trouble().isEmpty() || isRecent(volume.good()));
  }
}
