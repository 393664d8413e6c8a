package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.k3s.Registries;
import io.github.etcdbootstrap.core.model.ChronySettings;
import io.github.etcdbootstrap.core.model.Content;
import java.util.List;
import java.util.Optional;

/** Recognizes files that differ from their package, though the owner has not written them. */
final class Defaults {
  /** The files that {@link #isDefault} has to read. */
  static final List<String> FILES =
      List.of(
          ChronySettings.CONF.value(),
          ChronySettings.SERVICE_CONF.value(),
          OwnK3sSettings.REGISTRIES);

  private Defaults() {}

  /** Returns true for a file or link as Alpine's installer or this program leaves it. */
  static boolean isDefault(FileNode node, FileTree tree) {
    Optional<String> text = tree.content(node.path()).map(Content::text);
    if (node.path().equals(ChronySettings.CONF.value())) {
      return new ChronySettings(text, Optional.empty()).isAlpines();
    } else if (node.path().equals(ChronySettings.SERVICE_CONF.value())) {
      return text.filter(ChronySettings::isAlpinesServiceConf).isPresent();
    } else if (node.path().equals(OwnK3sSettings.REGISTRIES)) {
      return text.filter(Registries::isFromSeed).isPresent();
    }
    return node.path().equals("/etc/localtime")
        && node.target().filter(target -> target.endsWith("/UTC")).isPresent();
  }
}
