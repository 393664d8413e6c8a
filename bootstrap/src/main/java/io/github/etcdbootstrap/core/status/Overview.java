package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.text.Remedy;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The answer to "is all well?".
 *
 * @param summary what runs, for the verdict if nothing is wrong
 * @param blindSpot a sentence about what was not looked at
 */
public record Overview(
    String summary,
    Optional<String> blindSpot,
    List<Pi> pis,
    List<Fact> facts,
    List<Finding> findings) {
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
  public record Fact(String key, String label, Remedy text, Optional<Instant> time) {}

  /** Returns the worst problem; empty if all is well. */
  public Optional<Finding> worst() {
    return findings.stream().filter(Finding::isProblem).findFirst();
  }

  /** Returns the first line of the screen. */
  public String verdict() {
    return judgement() + blindSpot.map(" "::concat).orElse("");
  }

  private String judgement() {
    long others = findings.stream().filter(Finding::isProblem).count() - 1;
    Optional<Finding> worst = worst();
    if (worst.isEmpty()) {
      return "All is well: " + summary + ".";
    }
    String more =
        others == 0 ? "" : " (and %d other problem%s)".formatted(others, others == 1 ? "" : "s");
    return "%s: %s%s.".formatted(title(worst.get()), worst.get().headline(), more);
  }

  private static String title(Finding worst) {
    return switch (worst.severity()) {
      case OUTAGE -> "Outage";
      case FAILURE -> "Failure";
      case UNKNOWN -> "Unknown";
      case WARNING, NOTE -> "Warning";
    };
  }
}
