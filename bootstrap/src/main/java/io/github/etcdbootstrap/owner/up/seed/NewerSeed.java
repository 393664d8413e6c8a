package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The changes on the hosts that this machine's seed lacks. */
public final class NewerSeed {
  final SeedCopy here;
  final SeedCopy merged;

  /** The hosts whose copies were read, and those copies. */
  final List<ReachedHost> hosts;

  final List<SeedCopy> copies;
  private final SeedMerge.Merged result;
  private final boolean lacksBirth;

  NewerSeed(
      SeedCopy here,
      SeedMerge.Merged result,
      List<ReachedHost> hosts,
      List<SeedCopy> copies,
      boolean lacksBirth) {
    this.here = here;
    this.merged = result.seed();
    this.result = result;
    this.hosts = hosts;
    this.copies = copies;
    this.lacksBirth = lacksBirth;
  }

  public boolean isEmpty() {
    return merged.equals(here) && !lacksBirth;
  }

  /** Returns the merged inventory; empty if neither this machine nor a host has one. */
  public Optional<ClusterSpec> spec() {
    return merged.isWhole() ? Optional.of(merged.spec()) : Optional.empty();
  }

  /** Returns whether another machine has changed the CA, as a lockout does. */
  public boolean hasOtherAuthority() {
    boolean isUsedSeed = !here.isToBeFetched() || here.file(CertificateFiles.CA).isPresent();
    return isUsedSeed && !here.file(CertificateFiles.CA).equals(merged.file(CertificateFiles.CA));
  }

  /** Returns the files that only this machine has changed or added, so that they stay. */
  public List<String> keptFiles() {
    return result.changedHere().stream().filter(name -> here.file(name).isPresent()).toList();
  }

  /** Returns the files that were deleted or lost here, and that no other machine has changed. */
  public List<String> missingFiles() {
    return result.changedHere().stream().filter(name -> here.file(name).isEmpty()).toList();
  }

  /** Returns the same changes, except that these files are not taken. */
  public NewerSeed without(List<String> names) {
    Map<String, Content> files = new HashMap<>(merged.files());
    files.keySet().removeAll(names);
    SeedMerge.Merged fewer =
        new SeedMerge.Merged(merged.with(files), result.changedHere(), warnings(), problem());
    return new NewerSeed(here, fewer, hosts, copies, lacksBirth);
  }

  /** Names the damaged copies on the hosts. */
  public List<String> warnings() {
    return result.warnings();
  }

  /** Returns why no host may be changed with the merged seed. */
  public Optional<Problem> problem() {
    return result.problem();
  }

  /** Returns the members and agents that only this machine's seed still lists. */
  public List<String> removedHosts() {
    if (here.hasOnlySettings()) {
      return List.of();
    }
    List<String> removed = new ArrayList<>(namesIn(here));
    removed.removeAll(namesIn(merged));
    return removed;
  }

  private static List<String> namesIn(SeedCopy copy) {
    List<Member> members = copy.isWhole() ? copy.spec().members() : List.of();
    return Stream.concat(
            members.stream().map(member -> member.name().value()),
            AgentList.read(copy.file(Seed.AGENTS)).keySet().stream())
        .toList();
  }

  /** Names the settings from Git that differ from the cluster's, and so are not applied. */
  public List<String> unappliedSettings() {
    if (!here.hasOnlySettings()) {
      return List.of();
    }
    List<String> differences =
        new ArrayList<>(
            ChangedKeys.described(
                here.files().get(ClusterSpec.FILE), merged.files().get(ClusterSpec.FILE)));
    for (String name : SeedRevision.TEXTS) {
      boolean differs = here.file(name).isPresent() && !here.file(name).equals(merged.file(name));
      if (differs && !name.equals(ClusterSpec.FILE)) {
        differences.add(name + " differs");
      }
    }
    return differences;
  }

  /** Says where the changes come from. */
  public String description() {
    if (here.hasOnlySettings()) {
      return "%s has only settings, as after a clone from Git. Copying the cluster's seed from the Pis"
          .formatted(here.place());
    }
    for (SeedCopy copy : copies) {
      if (copy.revision().number() > here.revision().number()
          && copy.revision().checksum().equals(merged.revision().checksum())) {
        return "Copying the newer seed from %s to this machine".formatted(copy.place());
      }
    }
    return "Copying missing files of the seed from the hosts to this machine";
  }
}
