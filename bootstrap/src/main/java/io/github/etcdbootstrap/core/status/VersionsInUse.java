package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.model.EtcdUpgrade;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.MinorStep;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The note about the versions of etcd that the members run. */
public final class VersionsInUse {
  /**
   * How many months before the end of support the note appears: enough to find time for the
   * upgrade.
   */
  private static final int MONTHS_BEFORE = 3;

  private VersionsInUse() {}

  /**
   * Returns the note; empty if there is nothing to say.
   *
   * @param versions the versions of the members that answer
   * @param newest returns the newest known release of the same minor version
   */
  public static Optional<Finding> note(
      List<EtcdVersion> versions, int members, UnaryOperator<EtcdVersion> newest, Instant now) {
    List<EtcdVersion> running = versions.stream().sorted().toList();
    List<String> series = running.stream().map(EtcdVersion::series).distinct().toList();
    if (series.size() > 1) {
      return note(
          "Members run etcd %s: you can go back to %s until the last one runs %s"
              .formatted(
                  String.join(" and ", series), running.get(0), series.get(series.size() - 1)),
          Remedy.NONE);
    }
    Optional<EtcdVersion> lossy =
        running.stream().filter(version -> VersionNotes.canLoseData(version, members)).findFirst();
    if (lossy.isPresent()) {
      return note(
          "etcd %s has bugs that can lose data".formatted(lossy.get()),
          Remedies.upgradeEtcd(EtcdUpgrade.from(lossy.get(), newest)));
    }
    LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
    String verb =
        YearMonth.from(today).isAfter(YearMonth.from(MinorStep.END_OF_3_5))
            ? "got fixes only"
            : "gets fixes";
    return series.contains(EtcdVersion.DEFAULT.series())
            && today.isAfter(MinorStep.END_OF_3_5.minusMonths(MONTHS_BEFORE))
        ? note(
            "etcd 3.5 %s until July 2027".formatted(verb),
            Remedies.upgradeEtcd(EtcdUpgrade.from(running.get(0), newest)))
        : Optional.empty();
  }

  private static Optional<Finding> note(String text, Remedy command) {
    return Optional.of(Finding.note(text, command));
  }
}
