package io.github.etcdbootstrap.owner.up.etcd;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Refuses the `data-dir` of cluster.yml if the members have their data in another folder. They
 * cannot say so themselves before they have that file.
 *
 * @param wanted the folder that cluster.yml names
 */
record DataFolder(HostPath wanted) {
  private static final Pattern DATA_DIR =
      Pattern.compile("(?m)^data-dir: *[\"']?(/[^\"'#\\r\\n]*)");

  Optional<Refusal> refusal(List<ReachedHost> hosts) {
    List<String> seen = hosts.stream().flatMap(host -> evidence(host).stream()).toList();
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

  /** Says where a host has its data, if that is another folder. */
  private Optional<String> evidence(ReachedHost host) {
    if (!host.report().mayHaveRunEtcd()) {
      return Optional.empty();
    }
    return DATA_DIR
        .matcher(host.report().etcdConf())
        .results()
        .map(line -> line.group(1).strip())
        .findFirst()
        .filter(folder -> !folder.equals(wanted.value()) && hasLog(host, folder))
        .map(folder -> "%s has its data in %s".formatted(host.name(), SafeText.text(folder)));
  }

  /** Returns whether a folder has etcd's log, and is not just another name for the wanted one. */
  private boolean hasLog(ReachedHost host, String folder) {
    String subject = "the folder of etcd's data";
    return host.ask(subject, HostScript.FILE.call("list", folder + "/member/wal"))
            .lines()
            .anyMatch(name -> name.endsWith(".wal"))
        && host.question(subject, HostScript.FILE.call("same", folder, wanted.value())).exitCode()
            != 0;
  }
}
