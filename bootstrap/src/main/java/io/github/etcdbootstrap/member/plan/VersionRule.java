package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.LastWriter;
import java.util.Optional;

/**
 * Decides which version of etcd may run on the data: an older one only if a person has asked for
 * it, and another minor version only if {@link MinorStepRule} allows it.
 */
final class VersionRule {
  private VersionRule() {}

  /**
   * Returns the reason why the wanted version must not run, if there is one.
   *
   * @param replaced whether other data takes the place of the current data
   */
  static Optional<Refusal> refusal(Facts facts, NodeConfig config, boolean replaced) {
    return olderVersionRefusal(facts, config)
        .or(() -> replaced ? Optional.empty() : MinorStepRule.refusal(facts, config));
  }

  /** Refuses an older version of etcd unless a person has asked for it. */
  private static Optional<Refusal> olderVersionRefusal(Facts facts, NodeConfig config) {
    EtcdVersion wanted = config.release().version();
    Optional<LastWriter> written = facts.data().writer();
    // The installed version may have written the data, or may do so when it is started.
    Optional<EtcdVersion> newer =
        written
            .map(LastWriter::version)
            .or(() -> facts.file(Layout.CURRENT).target().flatMap(EtcdVersion::read))
            .filter(description -> description.compareTo(wanted) > 0);
    Optional<Remedy> confirmation = confirmation(facts, config);
    if (newer.isEmpty() || confirmation.isEmpty()) {
      return Optional.empty();
    }
    String description =
        written.isPresent()
            ? "%s was written by etcd %s".formatted(config.dataDir(), newer.get())
            : "etcd %s is installed".formatted(newer.get());
    String wants = config.spec().versionNamed() ? "wants " : "names no version, which means ";
    return Optional.of(
        Refusal.stands(
            description + ", but cluster.yml " + wants + wanted,
            written.map(LastWriter::evidence).stream().toList(),
            Remedy.of(
                "set `version: \"%s\"` under etcd: in cluster.yml, then run again", newer.get()),
            Remedy.of("or, to go back to %s, %s", wanted, confirmation.get())));
  }

  /** Returns how to confirm that the older version is wanted; empty if that is already clear. */
  private static Optional<Remedy> confirmation(Facts facts, NodeConfig config) {
    if (!config.spec().versionNamed()) {
      return Optional.of(Remedy.of("write that version there"));
    } else if (isTakenOver(facts)) {
      return Optional.of(Remedy.of("run once with the newer version first"));
    }
    return Optional.of(Remedy.of("run %s yourself, without --unattended", Remedy.PROGRAM))
        .filter(any -> facts.options().unattended());
  }

  /** Returns whether no etcd that etcd-run has started ever wrote to the data. */
  private static boolean isTakenOver(Facts facts) {
    return facts.data().hasWal()
        && (facts.seed().birth().isEmpty() || !facts.exists(Layout.DATA_VERSION));
  }
}
