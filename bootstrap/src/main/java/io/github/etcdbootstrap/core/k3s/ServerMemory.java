package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Problem;
import java.util.List;

/** The memory that a K3s server needs. K3s has measured 1.2 GB on a Pi 4, without etcd. */
public final class ServerMemory {
  /** A Pi with 2 GB shows about 1.8. */
  private static final long LEAST_KILOBYTES = 1_500_000;

  /** The packaged components that take the most memory, and that K3s works without. */
  private static final List<String> OPTIONAL = List.of("traefik", "metrics-server");

  private ServerMemory() {}

  public static boolean isTooSmall(long kilobytes) {
    return kilobytes < LEAST_KILOBYTES;
  }

  /** Returns the warning for these Pis, with the options that the owner has not named yet. */
  public static Problem warning(List<String> pis, List<K3sOption> options) {
    List<K3sOption> saving =
        OPTIONAL.stream().map(K3sOption::disabling).filter(one -> !options.contains(one)).toList();
    String way = options.isEmpty() ? "add --k3s-extra-args '%s'" : "add %s to --k3s-extra-args";
    return new Problem(
        "a K3s server needs 2 GB of memory, and there is less on %s: it may be slow, and pods may be killed"
            .formatted(Enumeration.and(pis)),
        saving.isEmpty()
            ? "run your pods on agents"
            : "to save the most, " + way.formatted(K3sOption.text(saving)));
  }
}
