package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.seed.EditedClusterFile;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges the seed on this machine with the copies on the hosts, which another machine may have
 * changed:
 *
 * <ol>
 *   <li>Files that all hosts have in common come from this machine, unless a sound copy has a later
 *       revision: see {@link HostCopies}. If both were changed, in more than their members, the
 *       owner has to decide.
 *   <li>Members that only another copy has are added, unless they were removed.
 *   <li>Of each certificate, the newest one that has its key is used: see {@link
 *       CertificateChoice}. Those of a CA that is no longer trusted are left out: a card that was
 *       stolen, and found again, still has them.
 *   <li>{@link TokenVote} chooses K3s' token.
 * </ol>
 *
 * <p>Merging the result again does not change it, so all machines end up with the same seed.
 *
 * @param usable the copies on the hosts whose common files may be used, the latest one first
 * @param replaced returns the versions of a file here that those from a host have replaced
 */
record SeedMerge(
    SeedCopy here,
    List<SeedCopy> usable,
    ClusterAnswers cluster,
    Function<String, List<Content>> replaced) {
  /**
   * The result of a merge.
   *
   * @param seed the files that this machine should have; without an inventory if no copy has one
   * @param warnings the damage that was found on the hosts
   * @param problem why no host may be changed with this seed
   */
  record Merged(SeedCopy seed, List<String> warnings, Optional<Problem> problem) {}

  /**
   * Merges the copies.
   *
   * @param hosts the copies on the hosts, in any order
   * @throws BadInput if the owner has to decide
   */
  static Merged of(
      SeedCopy here,
      List<SeedCopy> hosts,
      ClusterAnswers cluster,
      Function<String, List<Content>> replaced) {
    if (hosts.isEmpty()) {
      return new Merged(here, List.of(), Optional.empty());
    }
    HostCopies copies = new HostCopies(here, hosts);
    List<String> warnings = new ArrayList<>(copies.warnings());
    SeedCopy common =
        new SeedMerge(here, copies.usable(), cluster, replaced).commonFiles(warnings::add);

    Map<String, Content> files = new HashMap<>(common.files());
    TokenVote vote = new TokenVote(here, hosts, common.revision(), cluster);
    Optional<Content> token = vote.winner();
    if (token.isPresent()) {
      files.put(Seed.K3S_TOKEN, token.get());
      warnings.addAll(vote.warnings(token.get()));
    }
    SeedCopy seed =
        new CertificateChoice(here, hosts, common.revision())
            .addTo(common.with(files), warnings::add);
    return new Merged(seed, warnings, copies.problem());
  }

  /** Returns this machine's copy with the merged common files, and their revision. */
  private SeedCopy commonFiles(Consumer<String> warnings) {
    if (usable.isEmpty()) {
      return here;
    }
    SeedCopy latest = usable.get(0);
    long ahead = latest.revision().number() - here.revision().number();
    if (here.isToBeFetched()) {
      return basedOn(latest);
    } else if (latest.revision().checksum().equals(here.revision().checksum())) {
      // Only certificates can have changed elsewhere.
      return basedOn(
          here.with(
              BinaryOperator.maxBy(SeedRevision.BY_AGE).apply(here.revision(), latest.revision())));
    } else if (ahead < 0) {
      return basedOn(here);
    } else if (ahead > 0 && !here.isChanged()) {
      return basedOn(latest);
    }
    // With equal numbers both machines have recorded their change, so neither revision is the
    // common one.
    Optional<RecordedFiles> recorded =
        ahead > 0 ? RecordedFiles.find(here, latest, replaced) : Optional.empty();
    if (recorded.isPresent() && recorded.get().areAllChangesIn(latest, here)) {
      return new SeedMerge(withCommonFiles(recorded.get().files()), usable, cluster, replaced)
          .basedOn(latest);
    } else if (!here.differsInMembersAlone(latest)) {
      throw changedTwice(latest);
    }
    return withListsOfHere(basedOn(latest), new CardMerge(here.place(), recorded, warnings));
  }

  /** Returns this machine's copy with the common files of another, and the members of all. */
  private SeedCopy basedOn(SeedCopy base) {
    Map<String, Content> files = new HashMap<>(base.files());
    files.put(ClusterSpec.FILE, inventory(base));
    return withCommonFiles(files).with(base.revision());
  }

  private SeedCopy withCommonFiles(Map<String, Content> others) {
    Map<String, Content> files = new HashMap<>(here.files());
    for (String name : SeedRevision.TEXTS) {
      files.compute(name, (any, own) -> others.get(name));
    }
    return here.with(files);
  }

  private Content inventory(SeedCopy base) {
    Map<String, Member> more = new TreeMap<>();
    if (!here.isToBeFetched()) {
      boolean isOutdated = isOlder(here, base) && !here.isChanged();
      addLacking(base, here, isOutdated, more);
    }
    for (SeedCopy copy : usable) {
      // The owner may have deleted members from this revision on purpose.
      if (!copy.revision().checksum().equals(base.revision().checksum())) {
        addLacking(base, copy, isOlder(copy, base), more);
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

  private static boolean isOlder(SeedCopy copy, SeedCopy base) {
    return copy.revision().number() < base.revision().number();
  }

  private void addLacking(
      SeedCopy base, SeedCopy other, boolean isOutdated, Map<String, Member> more) {
    for (Member member : other.spec().members()) {
      boolean isLacking =
          Stream.concat(base.spec().members().stream(), more.values().stream())
              .noneMatch(member::clashesWith);
      if (isLacking && !wasRemoved(member, base, isOutdated)) {
        more.put(member.name().value(), member);
      }
    }
  }

  /**
   * Tells a member that was removed from one that another machine has added.
   *
   * @param isFromOutdatedCopy true if only a copy that is older than the base lists it
   */
  private boolean wasRemoved(Member member, SeedCopy base, boolean isFromOutdatedCopy) {
    ListedMembers listed = cluster.members();
    if (listed.has(member)) {
      return false;
    }
    return base.hasMarkOf(member) || isFromOutdatedCopy && listed.areKnown();
  }

  /** Adds the cards, the agents and the stolen ssh keys that only this machine has. */
  private SeedCopy withListsOfHere(SeedCopy merged, CardMerge cards) {
    Map<String, Content> files = new HashMap<>(merged.files());
    here.file(CardSettings.FILE)
        .ifPresent(ours -> files.merge(CardSettings.FILE, ours, cards::join));
    here.file(Seed.STOLEN_SSH_KEYS)
        .ifPresent(ours -> files.merge(Seed.STOLEN_SSH_KEYS, ours, SeedMerge::withMissingLines));
    Map<String, Destination> theirs = AgentList.read(merged.file(Seed.AGENTS));
    Map<String, Destination> agents = new TreeMap<>(theirs);
    AgentList.read(here.file(Seed.AGENTS))
        .forEach(
            (name, login) -> {
              if (!theirs.containsKey(name) && !theirs.containsValue(login) && mayBeNode(name)) {
                agents.put(name, login);
              }
            });
    if (!agents.equals(theirs)) {
      files.put(Seed.AGENTS, AgentList.text(agents));
    }
    return merged.with(files);
  }

  /** The removal of an agent deletes its node. */
  private boolean mayBeNode(String agent) {
    String key = K3sNode.KEYS + agent.toLowerCase(Locale.ROOT);
    Optional<List<String>> nodes = cluster.keys(key);
    return nodes.isEmpty() || nodes.get().contains(key);
  }

  private static Content withMissingLines(Content theirs, Content ours) {
    List<String> lines = theirs.text().lines().toList();
    return Content.of(
        Stream.concat(lines.stream(), ours.text().lines().filter(line -> !lines.contains(line)))
            .map(line -> line + "\n")
            .collect(Collectors.joining()));
  }

  private BadInput changedTwice(SeedCopy other) {
    String theirs = other.files().get(ClusterSpec.FILE).text();
    String difference =
        theirs.equals(here.files().get(ClusterSpec.FILE).text())
            ? "they differ in " + Enumeration.and(here.conflictsWith(other))
            : "its cluster.yml says:\n" + SafeText.printable(theirs.stripTrailing());
    return new BadInput(
        "%s was changed, and another machine has changed the seed on %s as well; %s"
            .formatted(here.place(), other.place(), difference),
        fetchAgain(here) + ", and repeat your change");
  }

  /** Returns the advice to give up this machine's seed for that of the hosts. */
  static String fetchAgain(SeedCopy here) {
    return "move %s away, fetch the other seed with `up root@%s`"
        .formatted(here.place(), here.spec().members().get(0).address());
  }
}
