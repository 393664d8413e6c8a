package io.github.etcdbootstrap.core.status;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.text.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The answer to "is all well?".
 *
 * @param summary what runs, for the verdict if nothing is wrong
 */
public record Overview(String summary, List<Pi> pis, List<Fact> facts, List<Finding> findings) {
  public Overview {
    findings =
        findings.stream().distinct().sorted(Comparator.comparing(Finding::severity)).toList();
  }

  /**
   * A member or a K3s agent.
   *
   * @param etcd the state of its member; empty for an agent
   * @param k3s the state of its node; empty if it has none
   * @param k3sVersion empty if it is not known
   */
  public record Pi(String name, String etcd, String k3s, String k3sVersion, PiReading reading) {}

  /**
   * A line about the whole cluster, such as its newest backup.
   *
   * @param key the name in JSON
   * @param time the moment that the line is about, if it has one
   */
  public record Fact(String key, String label, String text, Optional<Instant> time) {}

  /** Returns the worst problem; empty if all is well. */
  public Optional<Finding> worst() {
    return findings.stream().filter(Finding::isProblem).findFirst();
  }

  public String verdict() {
    long others = findings.stream().filter(Finding::isProblem).count() - 1;
    return worst()
        .map(
            worst ->
                "%s: %s%s."
                    .formatted(
                        title(worst),
                        worst.headline(),
                        others == 0 ? "" : " (and %d more)".formatted(others)))
        .orElse("All is well: " + summary + ".");
  }

  private static String title(Finding worst) {
    return switch (worst.severity()) {
      case OUTAGE -> "Outage";
      case FAILURE -> "Failure";
      case UNKNOWN -> "Unknown";
      case WARNING, NOTE -> "Warning";
    };
  }

  /** Adds the fields of `status --json`, which are part of the command line's contract. */
  public void addTo(JsonObject json) {
    JsonObject all =
        Json.object(
            "allIsWell", worst().isEmpty(),
            "verdict", verdict(),
            "pis", pis.stream().map(Overview::json).toList(),
            "problems", findings.stream().filter(Finding::isProblem).map(Overview::json).toList(),
            "notes",
                findings.stream().filter(one -> !one.isProblem()).map(Overview::json).toList());
    JsonObject lines = new JsonObject();
    facts.forEach(
        fact ->
            lines.add(
                fact.key,
                Json.object(
                    "text", fact.text, "time", fact.time.map(Instant::toString).orElse(null))));
    all.add("facts", lines);
    all.entrySet().forEach(field -> json.add(field.getKey(), field.getValue()));
  }

  private static JsonObject json(Finding finding) {
    return Json.object(
        "severity", finding.severity().name().toLowerCase(Locale.ROOT),
        "text", finding.text(),
        "remedy", finding.remedy());
  }

  private static JsonObject json(Pi pi) {
    Optional<Vitals> vitals = pi.reading.vitals();
    return Json.object(
        "name", pi.name,
        "etcd", pi.etcd.isEmpty() ? null : pi.etcd,
        "k3s", pi.k3s.isEmpty() ? null : pi.k3s,
        "k3sVersion", pi.k3sVersion.isEmpty() ? null : pi.k3sVersion,
        "asked", vitals.isPresent() || pi.reading.isSilent(),
        "uptimeSeconds", vitals.flatMap(Vitals::uptime).map(Duration::toSeconds).orElse(null),
        "cpuPercent", vitals.flatMap(Vitals::cpuPercent).orElse(null),
        "memoryPercent", vitals.flatMap(Vitals::memoryPercent).orElse(null),
        "freeBytes", vitals.flatMap(Vitals::freeBytes).orElse(null),
        "celsius", vitals.flatMap(Vitals::celsius).orElse(null),
        "power", vitals.flatMap(Vitals::power).orElse(null));
  }
}
