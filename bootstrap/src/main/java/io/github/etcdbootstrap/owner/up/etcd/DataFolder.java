package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells a plan that the members will refuse the `data-dir` of cluster.yml, since their data is in
 * another folder. They cannot say so themselves before they have that file.
 *
 * @param wanted the folder that cluster.yml names
 */
record DataFolder(HostPath wanted) {
  private static final Pattern DATA_DIR =
      Pattern.compile("(?m)^data-dir: *[\"']?(/[^\"'#\\r\\n]*)");

  /** Prints the log in the first folder, unless the second one is the same folder. */
  private static final String LOG_ELSEWHERE =
      "[ \"$1\" -ef \"$2\" ] || ls \"$1\"/member/wal/*.wal 2>/dev/null || true";

  Optional<Refusal> refusal(List<ReachedHost> hosts) {
    List<String> seen = new ArrayList<>();
    for (ReachedHost host : hosts) {
      otherFolder(host)
          .ifPresent(
              folder ->
                  seen.add("%s has its data in %s".formatted(host.name(), SafeText.text(folder))));
    }
    if (seen.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Refusal.stands(
            "cluster.yml says `data-dir: %s`, but `up` does not move etcd's data".formatted(wanted),
            seen,
            "write that folder into `data-dir` in cluster.yml",
            "to use an SSD, mount it at that folder, on one Pi at a time: see ssd.md in the manual"));
  }

  private Optional<String> otherFolder(ReachedHost host) {
    if (!host.report().mayHaveRunEtcd()) {
      return Optional.empty();
    }
    return DATA_DIR
        .matcher(host.read(Layout.CONF))
        .results()
        .map(line -> line.group(1).strip())
        .findFirst()
        .filter(folder -> !folder.equals(wanted.value()) && hasLog(host, folder));
  }

  private boolean hasLog(ReachedHost host, String folder) {
    String line =
        "sh -c %s up %s %s"
            .formatted(
                Shell.quote(LOG_ELSEWHERE), Shell.quote(folder), Shell.quote(wanted.value()));
    return !host.ask("the folder of etcd's data", line).isBlank();
  }
}
