package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.pki.CertificateWithKey;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.seed.EditedClusterFile;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges the seed on this machine with the copies on the hosts, which another machine may have
 * changed:
 *
 * <ol>
 *   <li>Files that all hosts have in common come from this machine, unless a host has a later
 *       revision. If both were changed, in more than their members, the owner has to decide.
 *   <li>Members that only another copy has are added, unless that copy is older and the cluster
 *       does not list them.
 *   <li>Of each certificate, the newest one that has its key is used. Those of a CA that is no
 *       longer trusted are left out: a card that was stolen, and found again, still has them.
 * </ol>
 *
 * <p>Merging the result again does not change it, so all machines end up with the same seed.
 *
 * @param whole the complete copies on the hosts, the latest one first
 */
record SeedMerge(
    SeedCopy here, List<SeedCopy> hosts, List<SeedCopy> whole, Predicate<Member> listed) {
  /** Two machines that reached different hosts may have created the same revision number. */
  private static final Comparator<SeedCopy> BY_AGE =
      Comparator.comparing((SeedCopy copy) -> copy.revision().number())
          .thenComparing(copy -> copy.revision().checksum().toString())
          .thenComparing(copy -> copy.files().get(ClusterSpec.FILE).text());

  /**
   * Merges the copies.
   *
   * @param hosts the copies on the hosts, in any order
   * @param listed returns true if the cluster lists a member, or cannot be asked
   * @return the files that this machine should have; without an inventory if no copy has one
   * @throws BadInput if the owner has to decide
   */
  static SeedCopy of(SeedCopy here, List<SeedCopy> hosts, Predicate<Member> listed) {
    List<SeedCopy> whole =
        hosts.stream().filter(SeedCopy::isWhole).sorted(BY_AGE.reversed()).toList();
    return hosts.isEmpty() ? here : new SeedMerge(here, hosts, whole, listed).merged();
  }

  private SeedCopy merged() {
    if (whole.isEmpty()) {
      return with(here, listed);
    }
    SeedCopy latest = whole.get(0);
    long ahead = latest.revision().number() - here.revision().number();
    if (!here.isWhole() || ahead > 0 && !here.isChanged()) {
      return with(latest, listed);
    } else if (ahead < 0 || latest.revision().equals(here.revision())) {
      return with(here, listed);
    } else if (!here.differsInMembersAlone(latest)) {
      throw changedTwice(latest);
    }
    return withLinesOfHere(with(latest, any -> true));
  }

  /** Adds the lines that only this machine has in files that were changed here and elsewhere. */
  private SeedCopy withLinesOfHere(SeedCopy merged) {
    Map<String, Content> files = new HashMap<>(merged.files());
    SeedRevision.LISTS.stream()
        .filter(here.files()::containsKey)
        .forEach(name -> files.merge(name, here.files().get(name), SeedMerge::withMissingLines));
    return new SeedCopy(merged.place(), merged.revision(), files);
  }

  private static Content withMissingLines(Content theirs, Content ours) {
    List<String> lines = theirs.text().lines().toList();
    return Content.of(
        Stream.concat(lines.stream(), ours.text().lines().filter(line -> !lines.contains(line)))
            .map(line -> line + "\n")
            .collect(Collectors.joining()));
  }

  /**
   * Combines a copy with the members and certificates of the others.
   *
   * @param base the copy whose common files are used
   * @param ofHere selects the members of this machine's copy that are added
   */
  private SeedCopy with(SeedCopy base, Predicate<Member> ofHere) {
    Map<String, Content> files = new HashMap<>(here.files());
    files.keySet().removeAll(SeedRevision.TEXTS);
    SeedRevision.TEXTS.stream()
        .filter(base.files()::containsKey)
        .forEach(name -> files.put(name, base.files().get(name)));
    if (base.isWhole()) {
      files.put(ClusterSpec.FILE, inventory(base, ofHere));
    }
    // K3s' token is the same on all servers, and is replaced together with the seed's copies.
    base.files().entrySet().stream()
        .filter(file -> file.getKey().equals(Seed.K3S_TOKEN))
        .forEach(token -> files.putIfAbsent(token.getKey(), token.getValue()));
    certificates(files);
    return new SeedCopy(here.place(), base.revision(), files);
  }

  private Content inventory(SeedCopy base, Predicate<Member> ofHere) {
    Map<String, Member> more = new TreeMap<>();
    if (here.isWhole()) {
      lacking(base, here, ofHere, more);
    }
    for (SeedCopy copy : whole) {
      // The owner may have removed members from this revision on purpose.
      if (!copy.revision().equals(base.revision())) {
        boolean older = copy.revision().number() < base.revision().number();
        lacking(base, copy, older ? listed : any -> true, more);
      }
    }
    Content text = base.files().get(ClusterSpec.FILE);
    String file = here.place() + "/" + ClusterSpec.FILE;
    for (Member member : more.values()) {
      text =
          new EditedClusterFile(file, text)
              .with(Map.entry(member.name().value(), member.address().value()));
    }
    return text;
  }

  private static void lacking(
      SeedCopy base, SeedCopy other, Predicate<Member> comesIn, Map<String, Member> more) {
    for (Member member : other.spec().members()) {
      if (Stream.concat(base.spec().members().stream(), more.values().stream())
              .noneMatch(member::clashesWith)
          && comesIn.test(member)) {
        more.put(member.name().value(), member);
      }
    }
  }

  private void certificates(Map<String, Content> files) {
    Content trusted = files.getOrDefault(CertificateFiles.CA, Content.of(""));
    List<SeedCopy> all = Stream.concat(Stream.of(here), hosts.stream()).toList();
    all.stream()
        .flatMap(copy -> copy.files().keySet().stream())
        .filter(name -> name.endsWith(".pem") && !name.endsWith("-key.pem"))
        .filter(name -> !name.equals(CertificateFiles.CA))
        .distinct()
        .forEach(
            name -> {
              String key = CertificateFiles.keyOf(name);
              CertificateWithKey.newest(
                      trusted, all.stream().flatMap(c -> pair(c, name, key)).toList())
                  .ifPresent(
                      pair -> {
                        files.put(name, pair.certificate());
                        files.put(key, pair.key());
                      });
            });
  }

  private static Stream<CertificateWithKey> pair(SeedCopy copy, String name, String key) {
    Map<String, Content> files = copy.files();
    return files.containsKey(name) && files.containsKey(key)
        ? Stream.of(new CertificateWithKey(files.get(name), files.get(key)))
        : Stream.empty();
  }

  private BadInput changedTwice(SeedCopy other) {
    String theirs = other.files().get(ClusterSpec.FILE).text();
    String difference =
        theirs.equals(here.files().get(ClusterSpec.FILE).text())
            ? "the template, the CA or the address for messages differs"
            : "its cluster.yml says:\n" + theirs.stripTrailing();
    return new BadInput(
        "%s was changed, and another machine has changed the seed on %s as well; %s"
            .formatted(here.place(), other.place(), difference),
        "move %s away, run the same command again to get the other seed, and repeat your change"
            .formatted(here.place()));
  }
}
