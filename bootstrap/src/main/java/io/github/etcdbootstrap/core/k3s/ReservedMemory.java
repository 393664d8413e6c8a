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
 * The memory that kubelet keeps from pods, in MiB. The seed has it for all nodes. Each node gets
 * its own figure, from which the script `k3s-needs` writes kubelet's drop-in before K3s starts.
 */
public record ReservedMemory(int server, int agent) {
  public static final String FILE = SeedFile.K3S_MEMORY.fileName();
  public static final HostPath ON_NODE = HostPath.of("/etc/etcd-bootstrap/k3s-memory");

  /** docs/performance.md has the measurements. */
  static final ReservedMemory FOR_NEW_CLUSTERS = new ReservedMemory(896, 512);

  /**
   * Reads the seed's file. Without one, nothing is reserved.
   *
   * @throws io.github.etcdbootstrap.core.text.BadInput if it is wrong
   */
  static ReservedMemory in(SmallFiles seed) {
    Optional<Content> file = seed.read(FILE);
    if (file.isEmpty()) {
      return new ReservedMemory(0, 0);
    }
    String name = seed.nameOf(FILE);
    YamlFields fields =
        new YamlFields(name, YamlReader.readMapping(name, file.get().bytes()))
            .allowOnly(Set.of("server", "agent"));
    ReservedMemory memory =
        new ReservedMemory(mebibytes(fields, "server"), mebibytes(fields, "agent"));
    fields.throwIfBad();
    return memory;
  }

  private static int mebibytes(YamlFields fields, String key) {
    return fields
        .value(
            key,
            ReservedMemory::parse,
            "a size in Mi",
            "write one such as 512Mi, or 0 to reserve nothing")
        .orElse(0);
  }

  private static Optional<Integer> parse(String size) {
    if (!size.matches("0|\\d{1,6}Mi")) {
      return Optional.empty();
    }
    return Optional.of(Integer.parseInt(size.replace("Mi", "")));
  }

  Content toContent() {
    return Content.of(
        """
        # The memory that pods leave to Alpine, etcd and K3s, but at most half of a Pi's.
        server: %dMi
        agent: %dMi
        """
            .formatted(server, agent));
  }

  /** Returns the text of {@link #ON_NODE}; empty if the node reserves nothing. */
  String forNode(boolean isAgent) {
    int mebibytes = isAgent ? agent : server;
    return mebibytes == 0 ? "" : mebibytes + "\n";
  }
}
