package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.AlertAddress;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.pki.CertificateWithKey;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.YamlReader;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Tells the sound copies of the seed on the hosts from the damaged ones. A copy is sound if its
 * common files match its revision and can be parsed. One from `bake` or a stick has no revision,
 * and only has to be parsed.
 */
final class HostCopies {
  private static final Comparator<SeedCopy> LATEST_FIRST =
      Comparator.comparing(SeedCopy::revision, SeedRevision.BY_AGE).reversed();

  private static final BiConsumer<String, Content> NOT_PARSED = (name, content) -> {};

  private final SeedCopy here;
  private final List<SeedCopy> sound = new ArrayList<>();
  private final List<SeedCopy> damaged = new ArrayList<>();

  /** Leaves out the copies that were only partly written. */
  HostCopies(SeedCopy here, List<SeedCopy> hosts) {
    this.here = here;
    List<SeedCopy> whole = hosts.stream().filter(SeedCopy::isWhole).toList();
    for (SeedCopy copy : whole) {
      boolean isSound = matchesItsRevision(copy, hosts) && unreadable(copy).isEmpty();
      (isSound ? sound : damaged).add(copy);
    }
    sound.sort(LATEST_FIRST.thenComparing(copy -> copy.files().get(ClusterSpec.FILE).text()));
    damaged.sort(LATEST_FIRST);
  }

  /** The checksum of an older program also covers the certificates of the other members. */
  private boolean matchesItsRevision(SeedCopy copy, List<SeedCopy> hosts) {
    if (copy.file(SeedRevision.FILE).isEmpty() && copy.revision().equals(SeedRevision.NONE)) {
      return true;
    }
    Map<String, Content> files = new HashMap<>();
    hosts.forEach(other -> files.putAll(other.files()));
    files.keySet().removeAll(SeedRevision.TEXTS);
    files.putAll(copy.files());
    // No checksum covers the files that an older program did not know, so other copies have to
    // agree.
    copy.revision()
        .unknownFiles(files)
        .forEach(
            (name, file) -> {
              long same =
                  hosts.stream().filter(other -> file.equals(other.files().get(name))).count();
              if (same > Math.max(1, hosts.size() / 2) || file.equals(here.files().get(name))) {
                files.remove(name);
              }
            });
    return copy.revision().matches(files);
  }

  /**
   * Returns the files on the hosts that the program which has recorded this revision did not know.
   */
  Map<String, Content> unknownTo(SeedRevision revision) {
    Map<String, Content> files = new HashMap<>();
    sound.stream()
        .filter(copy -> copy.revision().isSameAs(revision))
        .forEach(copy -> files.putAll(revision.unknownFiles(copy.files())));
    return files;
  }

  private static List<String> unreadable(SeedCopy copy) {
    return copy.files().keySet().stream()
        .filter(name -> !canParse(name, copy.files().get(name)))
        .sorted()
        .toList();
  }

  static boolean canParse(String name, Content file) {
    try {
      SeedFile.named(name).map(HostCopies::parser).orElse(NOT_PARSED).accept(name, file);
      return true;
    } catch (BadInput e) {
      return false;
    }
  }

  private static BiConsumer<String, Content> parser(SeedFile file) {
    return switch (file) {
      case INVENTORY -> ClusterFile::read;
      case CA -> HostCopies::requireCertificates;
      case ALERT -> AlertAddress::read;
      case K3S_ADDRESS -> SharedAddress::read;
      case AGENTS -> (name, content) -> AgentList.requirePlain(content);
      case VOLUMES -> (name, content) -> YamlReader.readMapping(name, content.bytes());
      case CARD_SETTINGS -> CardSettings::read;
      // These are checked where they are used, and a fault in them stops no run.
      case TEMPLATE, REGISTRIES, K3S_MEMORY, K3S_FAILOVER, VOLUME_STORE, STOLEN_SSH_KEYS ->
          NOT_PARSED;
      // The copies of these are compared one by one.
      case BIRTH, REVISION, MARKS, K3S_TOKEN, STORE_CERTIFICATE, STORE_KEY -> NOT_PARSED;
      // No Pi has these.
      case KUBECONFIG,
          OLD_KUBECONFIG,
          SNAPSHOTS,
          REPLACED,
          VOLUME_KEYS,
          PI_SETTINGS,
          STOLEN,
          NEXT,
          PI_FILES,
          VOLUME_DISKS,
          PREPARED_CARDS,
          SPARE_CARDS,
          ERASED_CARDS,
          MAC_ADDRESSES,
          ALPINE_RELEASE,
          SSH_LOGINS,
          SSH_IDENTITIES,
          KNOWN_HOSTS,
          ETCDCTL_ENV,
          UNFINISHED_SETUP,
          RECORDED_FILES,
          FIRST_MESSAGE ->
          NOT_PARSED;
    };
  }

  private static void requireCertificates(String name, Content file) {
    if (!CertificateWithKey.hasCertificates(file)) {
      throw new BadInput(name + " is damaged", "");
    }
  }

  /**
   * Returns the copies whose common files may be used, the latest one first. A damaged one is only
   * used without a seed here, and if there is no better one.
   */
  List<SeedCopy> usable() {
    return salvaged().map(List::of).orElse(sound);
  }

  /** Returns the best damaged copy without its unreadable files, if it is needed. */
  private Optional<SeedCopy> salvaged() {
    boolean isNeeded = here.isToBeFetched() && (sound.isEmpty() || isLatestRevisionDamaged());
    if (!isNeeded) {
      return Optional.empty();
    }
    for (SeedCopy copy : damaged) {
      List<String> unreadable = unreadable(copy);
      if (!unreadable.contains(ClusterSpec.FILE) && !unreadable.contains(CertificateFiles.CA)) {
        Map<String, Content> files = new HashMap<>(copy.files());
        files.keySet().removeAll(unreadable);
        return Optional.of(copy.with(files));
      }
    }
    return Optional.empty();
  }

  /** Returns whether most hosts have a later revision than that of any usable copy. */
  private boolean isLatestRevisionDamaged() {
    SeedRevision best = here.isToBeFetched() ? SeedRevision.NONE : here.revision();
    if (!sound.isEmpty() && sound.get(0).revision().number() > best.number()) {
      best = sound.get(0).revision();
    }
    SeedRevision usable = best;
    long later =
        damaged.stream()
            .map(SeedCopy::revision)
            .filter(
                one -> one.number() > usable.number() && !one.checksum().equals(usable.checksum()))
            .count();
    return later > sound.size();
  }

  /** Returns why the run cannot go on. With an older seed, it would undo the changes since. */
  Optional<Problem> problem() {
    if (!here.isToBeFetched() && isLatestRevisionDamaged()) {
      return Optional.of(
          new Problem(
              "%s has a newer seed than %s, but its copy is damaged, or from a newer program"
                  .formatted(damaged.get(0).place(), here.place()),
              "update this program on all your machines; switch on the other members, or run `up` on the machine that has changed the seed. Otherwise "
                  + SeedMerge.fetchAgain(here, damaged.get(0))));
    }
    if (here.isToBeFetched() && !damaged.isEmpty() && usable().isEmpty()) {
      SeedCopy copy = damaged.get(0);
      return Optional.of(
          new Problem(
              "%s: its copy of the seed is damaged: %s cannot be read"
                  .formatted(copy.place(), Enumeration.and(unreadable(copy))),
              "name another member"));
    }
    return Optional.empty();
  }

  /** Names each damaged copy. */
  List<String> warnings() {
    Optional<String> used = salvaged().map(SeedCopy::place);
    List<String> warnings = new ArrayList<>();
    for (SeedCopy copy : damaged) {
      if (used.equals(Optional.of(copy.place()))) {
        warnings.add(
            "%s: its copy of the seed is damaged, but there is no better one%s\n%s"
                .formatted(
                    copy.place(),
                    unreadableInWords(copy),
                    MessageText.toDo("check the settings in " + here.place())));
      } else {
        warnings.add(
            "%s: its copy of the seed is damaged or was edited, and is replaced%s"
                .formatted(copy.place(), unreadableInWords(copy)));
      }
    }
    return warnings;
  }

  private static String unreadableInWords(SeedCopy copy) {
    List<String> names = unreadable(copy);
    return names.isEmpty() ? "" : ": %s cannot be read".formatted(Enumeration.and(names));
  }
}
