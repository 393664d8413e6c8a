package io.github.etcdbootstrap.member.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.port.AlertState;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.facts.SnapshotAge;
import io.github.etcdbootstrap.member.k3s.AddressHolder;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.DataComparison;
import io.github.etcdbootstrap.member.plan.DiskLatency;
import io.github.etcdbootstrap.member.plan.Plan;
import io.github.etcdbootstrap.member.plan.ServedCertificates;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Prints a plan as JSON. The structure is part of the command line's contract. */
final class PlanJson {
  private PlanJson() {}

  static JsonObject of(String host, Plan plan, RemedyPrinter printer) {
    return Json.object(
        "host", host,
        "changes", plan.changes().stream().map(PlanJson::of).toList(),
        "refusal", plan.refusal().map(refusal -> of(refusal, printer)).orElse(null),
        "row", plan.row().orElse(null));
  }

  private static JsonObject of(Change change) {
    return Json.object(
        "kind", change.kind(),
        "target", change.target(),
        "summary", change.describe());
  }

  private static JsonObject of(Refusal refusal, RemedyPrinter printer) {
    return Json.object(
        "reason", refusal.reason(),
        "evidence", refusal.evidence(),
        "commands",
            Stream.of(refusal.remedies(), refusal.footer())
                .flatMap(List::stream)
                .map(printer::text)
                .toList());
  }

  /**
   * Returns the speed of the disk, for `verify`. The times are null if they could not be measured.
   */
  static JsonObject of(DiskLatency disk) {
    return Json.object(
        "p50Micros", disk.times().map(t -> t.p50().toNanos() / 1000).orElse(null),
        "p99Micros", disk.times().map(t -> t.p99().toNanos() / 1000).orElse(null),
        "verdict", disk.words());
  }

  /** Returns the age of the snapshots, for `verify`. The time is null if there are none. */
  static JsonObject of(SnapshotAge snapshots) {
    return Json.object(
        "newest", snapshots.newest().map(Instant::toString).orElse(null),
        "late", snapshots.late(),
        "verdict", snapshots.words());
  }

  /** Returns the copies of K3s' volumes, for `status`. */
  static JsonObject of(VolumeStatus volumes) {
    return Json.object(
        "writtenLastNight", volumes.written(),
        "newestGoodCopies",
            volumes.rows().stream()
                .map(
                    row ->
                        Json.object(
                            "node", row.node(),
                            "claim", row.claim(),
                            "time", row.good().map(Instant::toString).orElse(null),
                            "trouble", row.trouble(),
                            "places", row.places()))
                .toList(),
        "problems", volumes.problems());
  }

  /** Returns the machine that holds the address of K3s, for `verify`. */
  static JsonObject of(AddressHolder holder) {
    return Json.object(
        "address", holder.address().toString(),
        "holder", holder.name().orElse(null),
        "verdict", holder.words());
  }

  /** Returns the state of the alerts, for `verify`. */
  static JsonObject of(AlertState alerts) {
    return Json.object(
        "on", alerts.on(),
        "trouble", alerts.trouble().orElse(null),
        "verdict", alerts.summary());
  }

  /**
   * Returns whether a healthy member presents the right certificates, for `verify`; null if none
   * can be read.
   */
  static JsonObject of(ServedCertificates served) {
    boolean compared = !served.at().isEmpty() || !served.wrong().isEmpty();
    return Json.object(
        "served", compared ? served.wrong().isEmpty() : null, "verdict", served.words());
  }

  /**
   * Returns the comparison with the other members, for `verify`; null if they could not be
   * compared.
   */
  static JsonObject of(DataComparison data, RemedyPrinter printer) {
    boolean compared = data.verdict() != DataComparison.Verdict.UNKNOWN;
    return Json.object(
        "same", compared ? data.verdict() == DataComparison.Verdict.SAME : null,
        "verdict", data.words(),
        "seen", data.hashes(),
        "commands", data.commands().stream().map(printer::text).toList());
  }
}
