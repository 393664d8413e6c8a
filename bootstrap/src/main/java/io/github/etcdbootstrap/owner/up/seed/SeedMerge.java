package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SeedFile;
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
 *       revision: see {@link HostCopies}. If both were changed, each file comes from the side that
 *       has changed it. For one that both have changed, the owner has to decide, unless it is a
 *       list.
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
 * @param record the files of this machine's revision, if it has recorded them
 */
record SeedMerge(
    SeedCopy here, List<SeedCopy> usable, ClusterAnswers cluster, Optional<RecordedFiles> record) {
  private static final List<String> YIELD_IF_MISSING =
      SeedFile.names(file -> file.onConflict() == SeedFile.OnConflict.REFUSE_IF_SET);

  /**
   * The result of a merge.
   *
   * @param seed the files that this machine should have; without an inventory if no copy has one
   * @param changedHere the files that only this machine has changed, while another has changed
   *     others. Those that are missing here may only be lost, so the merged seed has them
   * @param warnings the damage that was found on the hosts
   * @param problem why no host may be changed with this seed
   */
  record Merged(
      SeedCopy seed, List<String> changedHere, List<String> warnings, Optional<Problem> problem) {}

  /**
   * Merges the copies.
   *
   * @param hosts the copies on the hosts, in any order
   * @throws BadInput if the owner has to decide
   */
  static Merged of(
      SeedCopy here, List<SeedCopy> hosts, ClusterAnswers cluster, Optional<RecordedFiles> record) {
    if (hosts.isEmpty()) {
      return new Merged(here, List.of(), List.of(), Optional.empty());
    }
    HostCopies copies = new HostCopies(here, hosts);
    List<String> warnings = new ArrayList<>(copies.warnings());
    List<String> changedHere = new ArrayList<>();
    SeedCopy common =
        new SeedMerge(here, copies.usable(), cluster, record)
            .commonFiles(changedHere::add, warnings::add);

    Map<String, Content> files = new HashMap<>(common.files());
    copies.unknownTo(common.revision()).forEach(files::putIfAbsent);
    TokenVote vote = new TokenVote(here, hosts, common.revision(), cluster);
    Optional<Content> token = vote.winner();
    if (token.isPresent()) {
      files.put(Seed.K3S_TOKEN, token.get());
      warnings.addAll(vote.warnings(token.get()));
    }
    SeedCopy seed =
        new CertificateChoice(here, hosts, common.revision())
            .addTo(common.with(files), warnings::add);
    return new Merged(seed, changedHere, warnings, copies.problem());
  }

  /** Returns this machine's copy with the merged common files, and their revision. */
  private SeedCopy commonFiles(Consumer<String> changedHere, Consumer<String> warnings) {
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
    Optional<RecordedFiles> recorded = ahead > 0 ? record : Optional.empty();
    List<String> own = recorded.map(files -> files.changedOnlyIn(here, latest)).orElse(List.of());
    List<String> contested =
        recorded.map(files -> files.contested(here, latest)).orElse(SeedRevision.TEXTS);
    List<String> conflicts =
        here.conflictsWith(latest).stream().filter(contested::contains).toList();
    if (!conflicts.isEmpty()) {
      throw changedTwice(latest, conflicts);
    }
    own.forEach(changedHere);
    Map<String, Content> files = new HashMap<>(latest.files());
    own.forEach(name -> here.file(name).ifPresent(ours -> files.put(name, ours)));
    SeedCopy merged = basedOn(latest.with(files), contested.contains(ClusterSpec.FILE));
    return withListsOfHere(merged, contested, new CardMerge(here.place(), recorded, warnings));
  }

  private SeedCopy basedOn(SeedCopy base) {
    return basedOn(base, here.isChanged());
  }

  /**
   * Returns this machine's copy with the common files of another, and the members of all.
   *
   * @param mayHaveNewLines true if this machine may have added members since its revision
   */
  private SeedCopy basedOn(SeedCopy base, boolean mayHaveNewLines) {
    Map<String, Content> files = new HashMap<>(here.files());
    for (String name : SeedRevision.TEXTS) {
      files.compute(name, (any, own) -> base.files().get(name));
    }
    files.put(ClusterSpec.FILE, inventory(base, mayHaveNewLines));
    return here.with(files).with(base.revision());
  }

  private Content inventory(SeedCopy base, boolean mayHaveNewLines) {
    Map<String, Member> more = new TreeMap<>();
    if (!here.isToBeFetched()) {
      addLacking(base, here, !mayHaveNewLines, more);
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
  private SeedCopy withListsOfHere(SeedCopy merged, List<String> contested, CardMerge cards) {
    Function<String, Optional<Content>> own =
        name -> here.file(name).filter(any -> contested.contains(name));
    Map<String, Content> files = new HashMap<>(merged.files());
    own.apply(CardSettings.FILE)
        .ifPresent(ours -> files.merge(CardSettings.FILE, ours, cards::join));
    own.apply(Seed.STOLEN_SSH_KEYS)
        .ifPresent(ours -> files.merge(Seed.STOLEN_SSH_KEYS, ours, SeedMerge::withMissingLines));
    Map<String, Destination> theirs = AgentList.read(merged.file(Seed.AGENTS));
    Map<String, Destination> agents = new TreeMap<>(theirs);
    AgentList.read(own.apply(Seed.AGENTS))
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

  private BadInput changedTwice(SeedCopy other, List<String> conflicts) {
    String theirs = other.files().get(ClusterSpec.FILE).text();
    String difference = "they differ in " + Enumeration.and(conflicts);
    if (conflicts.contains(ClusterSpec.FILE)) {
      difference += ", and its cluster.yml says:\n" + SafeText.printable(theirs.stripTrailing());
    }
    String remedy = fetchAgain(here, other);
    if (YIELD_IF_MISSING.containsAll(conflicts)) {
      remedy =
          "move %s out of %s, run `up`, and repeat your change"
              .formatted(Enumeration.and(conflicts), here.place());
    }
    return new BadInput(
        "%s was changed, and another machine has changed the seed on %s as well; %s"
            .formatted(here.place(), other.place(), difference),
        remedy);
  }

  /**
   * Returns the advice to give up this machine's settings for those of the hosts. The folder has to
   * stay, since it may have the only password of a dead card's copies.
   */
  static String fetchAgain(SeedCopy here, SeedCopy source) {
    String pi =
        here.spec().members().stream()
            .filter(member -> member.name().matchesHostname(source.place()))
            .map(member -> "root@" + member.address())
            .findFirst()
            .orElse(source.place());
    return "move only cluster.yml out of %s, take the Pis' settings with `up %s`, and repeat your change; your other files stay in %1$s/replaced"
        .formatted(here.place(), pi);
  }
}
