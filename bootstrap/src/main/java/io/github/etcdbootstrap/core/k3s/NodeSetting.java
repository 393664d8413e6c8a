package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.SmallFiles;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings of K3s that a new cluster gets, and an existing one only if its owner writes their
 * file into the seed. Each node gets its own part of that file, for the script `k3s-needs`.
 */
public enum NodeSetting {
  MEMORY(ReservedMemory.FILE, ReservedMemory.ON_NODE, "reserved memory"),
  FAILOVER(Failover.FILE, Failover.ON_NODE, "failover settings");

  private final String inSeed;
  private final HostPath onNode;
  private final String words;

  NodeSetting(String inSeed, HostPath onNode, String words) {
    this.inSeed = inSeed;
    this.onNode = onNode;
    this.words = words;
  }

  /**
   * Reads the files of all settings.
   *
   * @throws io.github.etcdbootstrap.core.text.BadInput if one is wrong
   */
  public static void check(SmallFiles seed) {
    for (NodeSetting setting : values()) {
      setting.text(seed, /* isAgent= */ false);
    }
  }

  public String inSeed() {
    return inSeed;
  }

  public HostPath onNode() {
    return onNode;
  }

  /** Returns the seed's file for a new cluster. */
  public Content forNewClusters() {
    return switch (this) {
      case MEMORY -> ReservedMemory.FOR_NEW_CLUSTERS.toContent();
      case FAILOVER -> Failover.FOR_NEW_CLUSTERS.toContent();
    };
  }

  /**
   * Returns the file for a node; empty if the node keeps K3s' defaults.
   *
   * @throws io.github.etcdbootstrap.core.text.BadInput if the seed's file is wrong
   */
  public Optional<NodeFile> fileFor(SmallFiles seed, boolean isAgent) {
    String text = text(seed, isAgent);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new NodeFile(onNode, Content.of(text), Ownership.root(0644)));
  }

  private String text(SmallFiles seed, boolean isAgent) {
    return switch (this) {
      case MEMORY -> ReservedMemory.in(seed).forNode(isAgent);
      case FAILOVER -> isAgent ? "" : Failover.in(seed).forServer();
    };
  }

  /** Returns the name for messages, which follows "K3s'". */
  @Override
  public String toString() {
    return words;
  }

  /**
   * Returns the seed's file that gives a server this text, as read from one; empty if the text is
   * damaged.
   */
  public Optional<Content> fromServer(String text) {
    List<Integer> numbers =
        Pattern.compile("\\b\\d{1,6}\\b")
            .matcher(text)
            .results()
            .map(found -> Integer.valueOf(found.group()))
            .toList();
    if (this == MEMORY && numbers.size() == 1) {
      return Optional.of(
          new ReservedMemory(numbers.get(0), ReservedMemory.FOR_NEW_CLUSTERS.agent()).toContent());
    } else if (this == FAILOVER && numbers.size() == 2) {
      return Optional.of(new Failover(numbers.get(0), numbers.get(1)).toContent());
    }
    return Optional.empty();
  }
}
