package io.github.etcdbootstrap.member.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** The overview's fields in `status --json`, which are part of the command line's contract. */
final class OverviewJson {
  private OverviewJson() {}

  static void addTo(JsonObject json, Overview overview, RemedyPrinter printer) {
    JsonObject all =
        Json.object(
            "allIsWell", overview.worst().isEmpty(),
            "verdict", overview.verdict(),
            "pis", overview.pis().stream().map(OverviewJson::json).toList(),
            "problems",
                overview.findings().stream()
                    .filter(Finding::isProblem)
                    .map(one -> json(one, printer))
                    .toList(),
            "notes",
                overview.findings().stream()
                    .filter(one -> !one.isProblem())
                    .map(one -> json(one, printer))
                    .toList());
    JsonObject lines = new JsonObject();
    for (Overview.Fact fact : overview.facts()) {
      String time = fact.time().map(Instant::toString).orElse(null);
      lines.add(fact.key(), Json.object("text", printer.text(fact.text()), "time", time));
    }
    all.add("facts", lines);
    all.entrySet().forEach(field -> json.add(field.getKey(), field.getValue()));
  }

  private static JsonObject json(Finding finding, RemedyPrinter printer) {
    return Json.object(
        "severity", finding.severity().name().toLowerCase(Locale.ROOT),
        "text", finding.text(),
        "remedy", printer.text(finding.remedy()));
  }

  private static JsonObject json(Overview.Pi pi) {
    Optional<Vitals> vitals = pi.reading().vitals();
    return Json.object(
        "name", pi.name(),
        "etcd", pi.etcd().isEmpty() ? null : pi.etcd(),
        "k3s", pi.k3s().isEmpty() ? null : pi.k3s(),
        "k3sVersion", pi.k3sVersion().isEmpty() ? null : pi.k3sVersion(),
        "asked", vitals.isPresent() || pi.reading().isSilent(),
        "uptimeSeconds", vitals.flatMap(Vitals::uptime).map(Duration::toSeconds).orElse(null),
        "cpuPercent", vitals.flatMap(Vitals::cpuPercent).orElse(null),
        "memoryPercent", vitals.flatMap(Vitals::memoryPercent).orElse(null),
        "freeBytes", vitals.flatMap(Vitals::freeBytes).orElse(null),
        "celsius", vitals.flatMap(Vitals::celsius).orElse(null),
        "power", vitals.flatMap(Vitals::power).orElse(null));
  }
}
