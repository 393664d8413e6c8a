package io.github.etcdbootstrap.owner.lab;

import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.message.StatusLine;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.facts.EtcdLog;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows the members of a lab: on a terminal all of them, otherwise only those that have changed, so
 * that a log stays readable.
 */
public final class LabView extends StatusLine {
  private static final int WIDEST = 160;

  private final Map<Member, Row> shown = new HashMap<>();

  public LabView(PrintStream out, boolean terminal) {
    super(out, terminal);
  }

  /**
   * The current state of one member.
   *
   * @param news changes when something happens that a log should contain; numbers that always grow
   *     are not part of it
   * @param lines the full text
   */
  record Row(Member member, String news, List<String> lines) {
    /**
     * Creates the row of a member.
     *
     * @param own the status that the member itself reports; empty if it does not answer
     */
    static Row of(Member member, Optional<MemberStatus> own, Host host) {
      String state =
          own.map(MemberStatus::state)
              .orElseGet(() -> host.isRunning(Layout.SERVICE) ? "not ready" : "down");
      String term = own.map(status -> Long.toUnsignedString(status.raftTerm())).orElse("-");
      String size = own.map(status -> MembersTable.size(status.dbSize())).orElse("-");
      List<String> wrong = own.map(MemberStatus::errors).orElseGet(() -> EtcdLog.lastLines(host));
      String line =
          "%-8s %-11s %-10s term %-4s db %s"
              .formatted(member.name(), member.address(), state, term, size);
      Stream<String> below = wrong.stream().map(text -> cut("         " + text));
      return new Row(member, state + term, Stream.concat(Stream.of(line), below).toList());
    }

    private static String cut(String line) {
      return line.length() <= WIDEST ? line : line.substring(0, WIDEST - 1) + "…";
    }
  }

  /** Shows a wait with its time. A log gets a line for it only every ten seconds. */
  void waiting(String forWhat, Duration soFar) {
    show("  waiting " + forWhat, " (%d s)".formatted(soFar.toSeconds()));
  }

  void show(List<Row> rows) {
    replaceLines(rows.stream().flatMap(row -> row.lines.stream()).toList());
    for (Row row : rows) {
      Row before = shown.put(row.member, row);
      if (!isTerminal() && (before == null || !row.news.equals(before.news))) {
        row.lines.forEach(this::say);
      }
    }
  }
}
