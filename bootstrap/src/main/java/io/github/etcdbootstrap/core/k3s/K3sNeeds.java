package io.github.etcdbootstrap.core.k3s;

import java.util.List;

/**
 * What K3s still needs of Alpine on a host, as the script `k3s-needs` reports it. That script has
 * the list of all needs.
 *
 * @param missing the needs that can be met while K3s runs
 * @param deferred the needs that are met at the next restart of the host
 */
public record K3sNeeds(List<String> missing, List<String> deferred) {
  /** Reads the output of the script's actions `check` and `meet`. */
  public static K3sNeeds read(List<String> lines) {
    return new K3sNeeds(withState("missing ", lines), withState("deferred ", lines));
  }

  private static List<String> withState(String state, List<String> lines) {
    return lines.stream()
        .filter(line -> line.startsWith(state))
        .map(line -> line.substring(state.length()))
        .toList();
  }
}
