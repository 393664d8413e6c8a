package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.message.Table;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Draws an overview for 80 columns. Colours only repeat what the words say. */
public record OverviewScreen(Overview overview, boolean colors, RemedyPrinter printer) {
  private static final int RED = 31;
  private static final int GREEN = 32;
  private static final int YELLOW = 33;
  private static final Set<String> GOOD = Set.of("leader", "follower", "ready", "ok");
  private static final Set<String> BAD =
      Set.of(
          "down",
          "no leader",
          "no member",
          "not ready",
          "not listed",
          "stopped",
          "missing",
          "weak");

  public List<String> lines() {
    List<String> lines = new ArrayList<>(top());
    lines.add("");
    overview
        .facts()
        .forEach(fact -> lines.add("%-12s %s".formatted(fact.label(), printer.text(fact.text()))));
    if (!overview.findings().isEmpty()) {
      lines.add("");
    }
    overview.findings().forEach(finding -> lines.addAll(text(finding).lines().toList()));
    return lines;
  }

  /** Returns the verdict and the table. */
  public List<String> top() {
    String verdict =
        painted(overview.worst().map(OverviewScreen::color).orElse(GREEN), overview.verdict());
    return Stream.concat(Stream.of(verdict, ""), table().stream()).toList();
  }

  public String text(Finding finding) {
    String label = finding.severity().label() + ":";
    return (finding.isProblem() ? painted(color(finding), label) : label)
        + printer.text(finding.message()).substring(label.length());
  }

  public String text() {
    return String.join("\n", lines()) + "\n";
  }

  private List<String> table() {
    boolean hasHeat = vitals().anyMatch(one -> one.celsius().isPresent());
    boolean hasPower = vitals().anyMatch(one -> one.power().isPresent());
    List<String> head =
        List.of(
            "PI",
            "ETCD",
            hasK3s() ? "K3S" : "",
            "UP",
            hasCpu() ? "CPU" : "",
            "MEM",
            "FREE",
            hasHeat ? "TEMP" : "",
            hasPower ? "POWER" : "");
    return Table.plain(
        head, overview.pis().stream().map(this::cells).toList(), Terminal.USUAL.columns());
  }

  private boolean hasCpu() {
    boolean hasNoReport = vitals().findAny().isEmpty();
    return hasNoReport || vitals().anyMatch(one -> one.cpuPercent().isPresent());
  }

  private boolean hasK3s() {
    return overview.pis().stream().anyMatch(pi -> !pi.k3s().isEmpty());
  }

  private Stream<Vitals> vitals() {
    return overview.pis().stream().flatMap(pi -> pi.reading().vitals().stream());
  }

  private List<String> cells(Overview.Pi pi) {
    String version = pi.k3sVersion().replaceFirst("\\+k3s\\d+$", "");
    List<String> cells =
        new ArrayList<>(
            List.of(
                name(pi),
                state(pi.etcd()),
                hasK3s() ? (state(pi.k3s()) + " " + version).strip() : ""));
    String without =
        pi.reading().contact() == PiReading.Contact.NOT_ASKED ? "not asked" : "unknown";
    cells.addAll(pi.reading().vitals().map(this::figures).orElse(List.of(without)));
    return cells;
  }

  /** Leaves out the domain, unless Pis differ only in that. */
  private String name(Overview.Pi pi) {
    UnaryOperator<String> label = name -> name.replaceFirst("\\..*", "");
    long labels = overview.pis().stream().map(Overview.Pi::name).map(label).distinct().count();
    return labels == overview.pis().size() ? label.apply(pi.name()) : pi.name();
  }

  private List<String> figures(Vitals vitals) {
    return List.of(
        vitals.uptime().map(OverviewScreen::span).orElse("?"),
        vitals.cpuPercent().map("%d%%"::formatted).orElse(hasCpu() ? "?" : ""),
        vitals.memoryPercent().map("%d%%"::formatted).orElse("?"),
        vitals.freeBytes().map(MembersTable::size).orElse("?"),
        vitals.celsius().map("%d C"::formatted).orElse(""),
        vitals.power().map(this::state).orElse(""));
  }

  /** Returns a length of time in its largest unit, such as `3 h`. */
  public static String span(Duration time) {
    if (time.toHours() == 0) {
      return time.toMinutes() + " min";
    }
    return time.toHours() < 48 ? time.toHours() + " h" : time.toDays() + " d";
  }

  private String state(String word) {
    return word.isEmpty()
        ? "-"
        : painted(GOOD.contains(word) ? GREEN : BAD.contains(word) ? RED : YELLOW, word);
  }

  private static int color(Finding finding) {
    return finding.severity().compareTo(Finding.Severity.FAILURE) <= 0 ? RED : YELLOW;
  }

  private String painted(int color, String text) {
    return colors ? "\u001b[%dm%s\u001b[0m".formatted(color, text) : text;
  }
}
