package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.k3s.NodeSetting;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Majority;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlReader;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The settings that have reached the Pis by a stick or a baked card, compared with this machine's
 * seed.
 *
 * @param unmentioned the files that keep what this seed does not mention, by their names
 * @param overridden the files and keys for which this seed has other values
 */
public record SettingsOnPis(Map<String, Content> unmentioned, List<String> overridden) {
  /** The remains of another encoding, such as UTF-16. Settings need only ASCII. */
  private static final String NOT_UTF_8 = "[\\x00\\x{fffd}]";

  /** Asks the members of this cluster. Once `up` has given them a seed, that needs no call. */
  public static SettingsOnPis read(OwnersFolder seed, List<ReachedHost> members) {
    SettingsOnPis found = new SettingsOnPis(new TreeMap<>(), new ArrayList<>());
    boolean isFirstUp = members.stream().allMatch(host -> host.report().revision().isEmpty());
    if (isFirstUp) {
      for (String name : SeedRevision.TEXTS) {
        mostFrequent(members, host -> copyOn(host, name))
            .filter(file -> HostCopies.canParse(name, file))
            .ifPresent(file -> found.compare(seed, name, file));
      }
      // The certificates may have been renewed on the stick.
      if (seed.read(CertificateFiles.CLIENT).isPresent()) {
        mostFrequent(members, host -> host.read(Layout.KEPT_SEED.child(CertificateFiles.CLIENT)))
            .ifPresent(file -> found.compare(seed, CertificateFiles.CLIENT, file));
      }
    }
    for (NodeSetting setting : NodeSetting.values()) {
      if (seed.read(setting.inSeed()).isEmpty()) {
        mostFrequent(members, host -> cameByHand(setting, host) ? host.read(setting.onNode()) : "")
            .flatMap(file -> setting.fromServer(file.text()))
            .ifPresent(file -> found.unmentioned.putIfAbsent(setting.inSeed(), file));
      }
    }
    return found;
  }

  /**
   * If the host's copy of the seed has the file, this seed had it too, and the owner has deleted
   * it.
   */
  private static boolean cameByHand(NodeSetting setting, ReachedHost host) {
    Map<HostPath, Sha256> files = host.report().sums();
    return host.report().k3s().isInstalled()
        && files.containsKey(setting.onNode())
        && !files.containsKey(Layout.PRIVATE_SEED.child(setting.inSeed()));
  }

  private static String copyOn(ReachedHost host, String name) {
    if (host.report().sums().containsKey(Layout.PRIVATE_SEED.child(name))) {
      return host.read(Layout.PRIVATE_SEED.child(name));
    }
    boolean isKept =
        name.equals(ClusterSpec.FILE)
            || SeedFile.namesWith(SeedFile.Trait.READ_ON_PI).contains(name);
    return isKept ? host.read(Layout.KEPT_SEED.child(name)) : "";
  }

  private static Optional<Content> mostFrequent(
      List<ReachedHost> hosts, Function<ReachedHost, String> text) {
    List<String> texts =
        HostTasks.map(hosts, text::apply).stream().filter(one -> !one.isBlank()).toList();
    return Majority.ranked(texts).stream()
        .findFirst()
        .map(one -> Content.of(one.replaceAll(NOT_UTF_8, "").stripTrailing() + "\n"));
  }

  private void compare(OwnersFolder seed, String name, Content theirs) {
    Optional<String> own = seed.read(name).map(file -> SavedText.of(name, file.bytes()));
    if (own.isEmpty()) {
      unmentioned.put(name, theirs);
    } else if (name.equals(ClusterSpec.FILE)) {
      compareInventory(own.get(), theirs);
    } else if (!own.get().strip().equals(SavedText.of(name, theirs.bytes()).strip())) {
      overridden.add(name);
    }
  }

  /** Leaves the members to etcd's own list, and a release's checksums to their version. */
  private void compareInventory(String own, Content theirs) {
    YamlFields here = new YamlFields(ClusterSpec.FILE, own);
    YamlFields there =
        new YamlFields(ClusterSpec.FILE, YamlReader.readMapping(ClusterSpec.FILE, theirs.bytes()));
    List<String> lines = new ArrayList<>(there.otherEntries(here.mapping().entries().keySet()));
    String text = own.stripTrailing() + "\n";
    for (String key : List.of("etcd", "snapshots", "tuning")) {
      YamlFields section = here.fields(key);
      List<String> more = there.fields(key).otherEntries(section.mapping().entries().keySet());
      Optional<String> version = section.rawText("version");
      boolean isOtherRelease =
          version.isPresent() && !version.equals(there.fields(key).rawText("version"));
      if (!section.mapping().entries().isEmpty() && !more.isEmpty() && !isOtherRelease) {
        text = text.replaceFirst("(?m)^" + key + ":.*\\R(([ \t#}].*)?\\R)*", "");
        lines.add(
            "%s: {%s, %s}"
                .formatted(
                    key,
                    String.join(", ", section.otherEntries(Set.of())),
                    String.join(", ", more)));
      }
    }
    Content joined = Content.of(text + String.join("\n", lines) + "\n");
    if (!lines.isEmpty() && HostCopies.canParse(ClusterSpec.FILE, joined)) {
      unmentioned.put(ClusterSpec.FILE, joined);
    }
    ChangedKeys.between(theirs, unmentioned.getOrDefault(ClusterSpec.FILE, Content.of(own)))
        .stream()
        .filter(key -> !key.startsWith("members"))
        .forEach(key -> overridden.add("`%s` in cluster.yml".formatted(key)));
  }
}
