package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The problems that the script `etcd-alert` is to send, in lines `TEXT [KIND SUBJECT]`. The script
 * compares them by the part in brackets.
 */
public record AlertLines(Answers answers, Overview overview) {
  /** This line tells the script that a problem which is not listed may still be there. */
  static final String PARTIAL = "partial";

  private static final int LONGEST_TEXT = 700;

  public List<String> all() {
    Stream<String> problems =
        overview.findings().stream().filter(this::isSent).flatMap(this::lines);
    boolean isPartial =
        isUpRunning() || answers.records().isEmpty() || vitals().findAny().isEmpty();
    return (isPartial ? Stream.concat(problems, Stream.of(PARTIAL)) : problems).toList();
  }

  private Stream<Vitals> vitals() {
    return answers.readings().values().stream().flatMap(reading -> reading.vitals().stream());
  }

  private boolean isUpRunning() {
    return vitals().anyMatch(Vitals::isLockedByUp);
  }

  private boolean isSent(Finding finding) {
    return finding.isProblem()
        && switch (finding.kind().alert()) {
          case ALWAYS -> true;
          case BETWEEN_JOBS -> !isUpRunning();
          case BY_SCRIPT, NEVER -> false;
        };
  }

  private Stream<String> lines(Finding finding) {
    if (finding.subjects().isEmpty()) {
      return Stream.of(line(finding.text(), finding.kind(), "cluster"));
    }
    String all = Enumeration.and(finding.subjects());
    return finding.subjects().stream()
        .filter(subject -> !isBeingRestarted(subject))
        .map(subject -> line(finding.text().replace(all, subject), finding.kind(), subject));
  }

  private boolean isBeingRestarted(String pi) {
    return isUpRunning()
        && answers.records().stream()
            .flatMap(records -> records.systems().stream())
            .anyMatch(note -> note.isUnfinished() && note.machine().equalsIgnoreCase(pi));
  }

  private static String line(String text, FindingKind kind, String subject) {
    return "%s [%s %s]"
        .formatted(
            SafeText.text(text, LONGEST_TEXT),
            kind.name().toLowerCase(Locale.ROOT),
            subject.replaceAll("[^\\w.-]", "_"));
  }
}
