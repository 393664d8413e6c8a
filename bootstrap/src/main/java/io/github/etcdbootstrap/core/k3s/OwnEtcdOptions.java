package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.List;
import java.util.Optional;

/**
 * The options for K3s' built-in etcd. K3s accepts them beside another datastore, and ignores them.
 */
public final class OwnEtcdOptions {
  private OwnEtcdOptions() {}

  /** Names such options among these, and what takes their place here; empty if there are none. */
  public static Optional<Problem> among(List<K3sOption> options) {
    List<String> names =
        options.stream()
            .map(option -> "--" + SafeText.text(option.name()))
            .filter(name -> name.matches("--(etcd-.*|disable-etcd|cluster-reset.*)"))
            .distinct()
            .toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            "K3s applies %s only to its built-in etcd, and neither backs up nor tunes this one"
                .formatted(Enumeration.and(names)),
            Remedy.of(
                "leave that out, and use `snapshots` and `tuning` in cluster.yml; `%s` saves a backup on your machine",
                Remedy.program("snapshot save"))));
  }
}
