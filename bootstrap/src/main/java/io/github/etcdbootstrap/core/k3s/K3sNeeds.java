package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.List;
import java.util.Optional;

/**
 * What K3s still needs of Alpine on a host, as the script `k3s-needs` reports it. That script has
 * the list of all needs.
 *
 * @param missing the needs that can be met while K3s runs
 * @param deferred the needs that are met at the next restart of the host
 * @param blocked the reasons why a disk of K3s' folder is not there
 */
public record K3sNeeds(List<String> missing, List<String> deferred, List<String> blocked) {
  /** Reads the output of the script's actions `check` and `meet`. */
  public static K3sNeeds read(List<String> lines) {
    return new K3sNeeds(
        withState("missing ", lines), withState("deferred ", lines), withState("blocked ", lines));
  }

  /** Returns why K3s does not start; empty if it has all its disks. */
  public Optional<Problem> missingDisk() {
    return blocked.stream()
        .findFirst()
        .map(
            reason ->
                new Problem(
                    "K3s cannot start, because the disk with its data is missing: "
                        + SafeText.text(reason, 200),
                    "mount that disk there while K3s is stopped, then run the same command again."
                        + " If the disk is gone for good, remove that line or link"));
  }

  private static List<String> withState(String state, List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith(state))
        .map(line -> line.substring(state.length()))
        .toList();
  }
}
