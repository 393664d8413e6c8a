package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Finding.Severity;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/**
 * Collects findings, and makes one of those that differ only in the Pi, so that they fit a screen.
 */
final class Findings {

  /** The names of the Pis for each finding, whose text has `%s` in their place. */
  private final Map<Finding, List<String>> names = new LinkedHashMap<>();

  void add(Finding finding) {
    names.putIfAbsent(finding, List.of());
  }

  /**
   * @param form the cause, whose first `%s` stands for the names of the Pis
   */
  void add(FindingKind kind, Severity severity, String form, KnownPi pi, Remedy remedy) {
    names
        .computeIfAbsent(new Finding(kind, severity, form, remedy), any -> new ArrayList<>())
        .add(pi.name());
  }

  List<Finding> all() {
    return names.entrySet().stream().map(entry -> named(entry.getKey(), entry.getValue())).toList();
  }

  private static Finding named(Finding form, List<String> pis) {
    if (pis.isEmpty()) {
      return form;
    }
    String text = form.text().replaceFirst("%s", Matcher.quoteReplacement(Enumeration.and(pis)));
    return new Finding(form.kind(), pis, form.severity(), text, form.remedy());
  }
}
