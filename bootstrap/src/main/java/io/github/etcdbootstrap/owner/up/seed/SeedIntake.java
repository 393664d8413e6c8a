package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.k3s.VolumePassword;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.K3sLogin;
import io.github.etcdbootstrap.core.seed.KubeconfigFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.owner.seed.CardRelease;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The only class that writes into the seed what came from a host. It takes values that were parsed
 * and checked, names what it changes, and keeps what it replaces in {@link ReplacedFiles}.
 *
 * @param log takes a line for each change
 */
public record SeedIntake(OwnersFolder seed, Consumer<String> log) {
  /** Takes the merged seed, with the births and marks of the hosts' copies. */
  public void takeSeed(NewerSeed newer) {
    seed.make(Folder.Access.ALL);
    if (newer.here.isToBeFetched()) {
      new SpareCards(seed).noteSeedFromPis();
    }
    history().add(newer.copies.stream().map(SeedCopy::files).toList());
    history().restoredBirth(newer.hosts).ifPresent(this::takeBirth);

    // Until it has ca.pem, a seed from Git is fetched again after an interruption.
    Comparator<String> caLast =
        Comparator.comparing(
            name -> newer.here.hasOnlySettings() && name.equals(CertificateFiles.CA));
    Map<String, Optional<Content>> files =
        new TreeMap<>(caLast.thenComparing(Comparator.naturalOrder()));
    newer.here.files().keySet().forEach(name -> files.put(name, Optional.empty()));
    newer.merged.files().forEach((name, content) -> files.put(name, Optional.of(content)));
    write(files, Seed::isSecret);
    // The revision comes last, or the files that an interruption leaves would count as later edits.
    new SeedSync(seed).write(newer.merged.revision());
  }

  /** Takes the birth of a cluster that was restored. The present one stays as an earlier birth. */
  public void takeBirth(Birth birth) {
    boolean replaces = history().birth().isPresent();
    history().adopt(birth);
    log.accept("seed: %s %s".formatted(replaces ? "changed" : "added", Birth.FILE));
  }

  /** Adds the marks on the cards. They never replace a file. */
  public void takeMarks(List<ReachedHost> hosts, Instant now) {
    history().collect(hosts, now.toString());
  }

  private MembershipHistory history() {
    return new MembershipHistory(seed.asSeed());
  }

  /** Takes a token that K3s has accepted, and returns false if the seed has it already. */
  public boolean takeToken(Token token) {
    boolean isNew =
        !seed.read(Seed.K3S_TOKEN)
            .map(file -> file.text().strip())
            .equals(Optional.of(token.text()));
    if (isNew) {
      writeSecret(Seed.K3S_TOKEN, Content.of(token.text() + "\n"));
    }
    return isNew;
  }

  /**
   * Takes the keys for kubectl. A file that cannot be read stays beside the new one, since it may
   * have the keys of other clusters.
   *
   * @param server the URL at which this machine reaches K3s
   */
  public void takeKubeconfig(K3sLogin login, String server) {
    Optional<Content> old = seed.read(Seed.KUBECONFIG);
    if (old.isPresent() && KubeconfigFile.in(seed).isEmpty()) {
      writeSecret(Seed.OLD_KUBECONFIG, old.get());
    }
    writeSecret(Seed.KUBECONFIG, KubeconfigFile.forSeed(seed, login, server));
  }

  /** Takes a setting that has reached the Pis by a stick or a baked card. */
  public void takeSetting(String name, Content content) {
    write(Map.of(name, Optional.of(content)), Seed::isSecret);
  }

  /** Takes a key or a certificate that `volume-store` names, and that this machine lacks. */
  public void takeFileOfStore(String name, String text) {
    writeSecret(name, Content.of(text + "\n"));
  }

  /** Makes a password the one of a node's copies. */
  public void takeVolumePassword(String node, VolumePassword password) {
    seed.related(seed.nameOf(Seed.VOLUME_KEYS)).make(Folder.Access.OWNER_ALONE);
    writeSecret(ReplacedFiles.passwordOf(node), password.file());
  }

  /** Keeps a password that was on a card, for the copies that may have been made with it. */
  public void keepVolumePassword(String node, VolumePassword password) {
    ReplacedFiles replaced = new ReplacedFiles(seed);
    if (replaced.keep(ReplacedFiles.passwordOf(node), password.file())) {
      log.accept(
          "seed: kept the password from the card of %s in %s".formatted(node, replaced.place()));
    }
  }

  /** Notes that a login at the stores is to be replaced, although its password is not here. */
  public void retireLogin(String node, String login) {
    new ReplacedFiles(seed).keep(ReplacedFiles.loginOf(node), Content.of(login));
  }

  /** Lists a host as an agent, unless it has no name that an agent can have. */
  public void takeAgent(ReachedHost agent) {
    if (ReachedHost.isUsableName(agent.name())) {
      takeAgent(agent.name(), agent.destination());
    }
  }

  /** Notes the login of an agent on its new card. */
  public void takeAgent(Member agent, Destination login) {
    takeAgent(agent.name().value(), login);
  }

  private void takeAgent(String name, Destination login) {
    note(AgentList.FILE, Optional.of(new AgentList(seed).with(name, login)));
  }

  /**
   * Notes the Pi of each host.
   *
   * @param nameOf returns the name of a host in the seed
   */
  public void takeMacAddresses(
      List<ReachedHost> hosts, Function<ReachedHost, Optional<String>> nameOf) {
    new MacAddresses(seed)
        .with(hosts, nameOf)
        .ifPresent(file -> note(MacAddresses.FILE, Optional.of(file)));
  }

  /** Notes the release of Alpine that the members run. */
  public void takeAlpineRelease(int major, int minor) {
    note(CardRelease.FILE, Optional.of(Content.of(major + "." + minor + "\n")));
  }

  /**
   * Notes the disks of all volumes.
   *
   * @param lines a node, a folder and a mount point each
   */
  public void takeVolumeDisks(List<String> lines) {
    Content file = Content.of(String.join("\n", lines) + "\n");
    // The lines come and go with the nodes' own reports, which is of no interest to the owner.
    new SeedIntake(seed, unnamed -> {})
        .note(Seed.VOLUME_DISKS, lines.isEmpty() ? Optional.empty() : Optional.of(file));
  }

  /**
   * Writes a note of this program. One that only gains lines replaces nothing, and is not named.
   */
  private void note(String name, Optional<Content> wanted) {
    if (wanted.isPresent() && lines(wanted).containsAll(lines(seed.read(name)))) {
      seed.update(name, wanted.get(), Folder.Access.ALL);
    } else {
      write(Map.of(name, wanted), any -> false);
    }
  }

  private static List<String> lines(Optional<Content> file) {
    return file.stream().flatMap(content -> content.text().lines()).toList();
  }

  private void writeSecret(String name, Content content) {
    write(Map.of(name, Optional.of(content)), any -> true);
  }

  /**
   * Writes the files that differ, and names them. Steps on several hosts may do that at once.
   *
   * @param files empty for those that are to be removed
   */
  private void write(Map<String, Optional<Content>> files, Predicate<String> isSecret) {
    synchronized (SeedIntake.class) {
      List<String> changes = new ArrayList<>();
      List<String> added = new ArrayList<>();
      files.forEach(
          (name, wanted) -> {
            Optional<Content> present = seed.read(name);
            if (present.equals(wanted)) {
              return;
            } else if (present.isEmpty()) {
              added.add(name);
            } else {
              new ReplacedFiles(seed).keep(name, present.get());
              changes.add(change(name, present.get(), wanted));
            }
            Folder.Access access =
                isSecret.test(name) ? Folder.Access.OWNER_ALONE : Folder.Access.ALL;
            wanted.ifPresentOrElse(
                content -> seed.replace(name, content, access), () -> seed.remove(name));
          });
      if (!added.isEmpty()) {
        log.accept("seed: added " + Enumeration.and(added));
      }
      if (!changes.isEmpty()) {
        log.accept(
            "seed: changed %s; what was there is in %s"
                .formatted(Enumeration.and(changes), new ReplacedFiles(seed).place()));
      }
    }
  }

  private static String change(String name, Content present, Optional<Content> wanted) {
    if (wanted.isEmpty()) {
      return name + " (removed)";
    }
    List<String> keys =
        name.equals(ClusterSpec.FILE) ? ChangedKeys.between(present, wanted.get()) : List.of();
    return keys.isEmpty() ? name : "%s (%s)".formatted(name, String.join(", ", keys));
  }
}
