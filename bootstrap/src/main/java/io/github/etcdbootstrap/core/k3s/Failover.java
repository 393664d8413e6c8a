package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlReader;
import java.util.Optional;
import java.util.Set;

/**
 * The settings that keep applications answering when a Pi dies. Each server gets them, and the
 * script `k3s-needs` applies them there. Zero leaves a setting to K3s.
 *
 * @param corednsPods the greatest number of nodes that get a CoreDNS
 * @param tolerationSeconds the time for which pods stay on a node that is not ready
 */
public record Failover(int corednsPods, int tolerationSeconds) {
  public static final String FILE = SeedFile.K3S_FAILOVER.fileName();

  public static final HostPath ON_NODE = HostPath.of("/etc/etcd-bootstrap/k3s-failover");

  /** The file from which K3s reads the toleration. */
  public static final HostPath DROP_IN = ServerSettings.MORE.child("zz-toleration.yaml");

  /**
   * A defragmentation has kept a node not ready for over 60 s; docs/performance.md has the figures.
   */
  static final Failover FOR_NEW_CLUSTERS = new Failover(5, 90);

  private static final Failover NONE = new Failover(0, 0);

  /**
   * Reads the seed's file. Without one, K3s keeps its defaults.
   *
   * @throws io.github.etcdbootstrap.core.text.BadInput if the file is wrong
   */
  static Failover in(SmallFiles seed) {
    Optional<Content> file = seed.read(FILE);
    if (file.isEmpty()) {
      return NONE;
    }
    String name = seed.nameOf(FILE);
    YamlFields fields =
        new YamlFields(name, YamlReader.readMapping(name, file.get().bytes()))
            .allowOnly(Set.of("coredns-pods", "toleration"));
    Optional<Integer> pods =
        fields.value(
            "coredns-pods",
            text -> number(text, "\\d{1,3}"),
            "a number of pods",
            "write one such as 5, or 0 to leave CoreDNS as it is");
    Optional<Integer> seconds =
        fields.value(
            "toleration",
            text -> number(text, "\\d{1,5} ?s?"),
            "a time in seconds",
            "write one such as 90s, or 0 for Kubernetes' five minutes");
    fields.throwIfBad();
    return new Failover(pods.orElse(0), seconds.orElse(0));
  }

  private static Optional<Integer> number(String text, String form) {
    if (!text.matches(form)) {
      return Optional.empty();
    }
    return Optional.of(Integer.parseInt(text.replaceAll("\\D", "")));
  }

  /**
   * Returns whether a server has this option from {@link #DROP_IN}. The plus sign before the number
   * tells it from the same option of the owner's.
   */
  static boolean isOwnOption(String option) {
    return option.matches("--kube-apiserver-arg=default-[a-z-]+-toleration-seconds=\\+\\d+");
  }

  Content toContent() {
    return Content.of(
        """
        # Each node gets a CoreDNS, up to this number.
        coredns-pods: %d
        # Pods leave a node that has not been ready for this long.
        toleration: %ds
        """
            .formatted(corednsPods, tolerationSeconds));
  }

  /** Returns the text of {@link #ON_NODE}; empty if a server needs no such file. */
  String forServer() {
    if (equals(NONE)) {
      return "";
    }
    return "coredns-pods %d\ntoleration %d\n".formatted(corednsPods, tolerationSeconds);
  }
}
