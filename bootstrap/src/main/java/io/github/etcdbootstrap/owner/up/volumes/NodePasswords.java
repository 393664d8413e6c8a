package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.VolumePassword;
import io.github.etcdbootstrap.core.model.Majority;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.SeedIntake;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Decides which password a node's copies have, if its card and this machine disagree. The card may
 * be damaged, and this machine may have missed a lockout. The right one is the one that the stores'
 * logins accept, and never a stolen one. All others are kept, and restores try them too.
 */
public final class NodePasswords {
  private final SeedIntake intake;
  private final VolumeKeys keys;
  private final StoreLogins stores;
  private final Progress progress;

  /**
   * @param members the members that were reached
   */
  public NodePasswords(UpSeed seed, List<ReachedHost> members, Progress progress) {
    this.intake = seed.intake();
    this.keys = new VolumeKeys(seed.folder());
    this.stores = StoreLogins.of(members);
    this.progress = progress;
  }

  /** Returns whether the card, this machine and the stores agree. */
  boolean isSettled(ReachedHost host, String node) {
    return hasPresentPassword(host, node)
        && !keys.isLost(node)
        && stores.of(node).stream().allMatch(login -> isOurs(node, login));
  }

  private boolean hasPresentPassword(ReachedHost host, String node) {
    return keys.knownFile(node).filter(host.report()::has).isPresent();
  }

  /** Returns whether a login is that of this machine's password, or is to be replaced by that. */
  private boolean isOurs(String node, String login) {
    return keys.present(node).map(VolumePassword::login).equals(Optional.of(login))
        || keys.isRetired(node, login);
  }

  /**
   * Puts the right password of a node into the seed, and returns the file for its card. If it is
   * unknown which one that is, this warns and returns nothing. One that may be stolen is not
   * returned either.
   */
  Optional<NodeFile> settle(ReachedHost host, String node) {
    Optional<VolumePassword> onCard = onCard(host, node);
    Optional<String> before = keys.of(node);
    if (takeRightOne(node, onCard)) {
      warnIfWrong(host, node, onCard);
    } else if (onCard.isEmpty()) {
      beginNewCopies(node);
    } else {
      warnOfDoubt(host, node);
      return Optional.empty();
    }
    before.ifPresent(text -> warnIfWasDamaged(node, new VolumePassword(text)));
    return needsAnother(host, node) ? Optional.empty() : keys.knownFile(node);
  }

  private void warnIfWasDamaged(String node, VolumePassword before) {
    if (!before.isWellFormed() && !keys.present(node).equals(Optional.of(before))) {
      progress.warning(keys.nameOf(node) + " was damaged, and is replaced");
    }
  }

  /** Returns whether a node needs another password before its card can make copies. */
  boolean needsAnother(ReachedHost host, String node) {
    return keys.isLost(node) || keys.mayBeStolen(node) && !hasPresentPassword(host, node);
  }

  /** Replaces a password that may be stolen, unless the card has got its successor elsewhere. */
  void replaceStolen(ReachedHost host, String node) {
    if (keys.isLost(node)) {
      keys.replaceLost(node);
      return;
    }
    Optional<VolumePassword> onCard = onCard(host, node);
    if (takeRightOne(node, onCard) && keys.mayBeStolen(node)) {
      intake.retireLogin(node, keys.present(node).orElseThrow().login());
      beginNewCopies(node);
    }
  }

  /**
   * Keeps this machine's passwords from all further cards. It cannot tell whether another machine
   * has changed the CA because of a theft.
   */
  public static void distrustAll(OwnersFolder seed) {
    new VolumeKeys(seed).distrustAll();
  }

  /** Returns the password on a card, unless it is a stolen one. */
  private Optional<VolumePassword> onCard(ReachedHost host, String node) {
    if (hasPresentPassword(host, node)) {
      return keys.present(node);
    } else if (!host.report().sums().containsKey(VolumeKeys.ON_HOST)) {
      return Optional.empty();
    }
    Optional<VolumePassword> password = VolumePassword.read(host.read(VolumeKeys.ON_HOST));
    if (password.isPresent() && keys.isRetired(node, password.get().login())) {
      // A machine that has retired only its login still lacks it.
      if (!keys.isStolen(node, password.get())) {
        intake.keepVolumePassword(node, password.get());
      }
      return Optional.empty();
    }
    return password;
  }

  /** Makes the right password the seed's, and keeps the card's. Returns false if it is unknown. */
  private boolean takeRightOne(String node, Optional<VolumePassword> onCard) {
    Optional<VolumePassword> right =
        stores.of(node).isEmpty() ? rightByForm(node, onCard) : rightByLogins(node, onCard);
    if (right.isPresent() && !right.equals(keys.present(node))) {
      intake.takeVolumePassword(node, right.get());
    }
    if (onCard.isPresent() && !onCard.equals(keys.present(node))) {
      intake.keepVolumePassword(node, onCard.get());
    }
    return right.isPresent();
  }

  private Optional<VolumePassword> rightByLogins(String node, Optional<VolumePassword> onCard) {
    List<VolumePassword> candidates =
        Stream.concat(onCard.stream(), keys.others(node).stream()).toList();
    List<VolumePassword> votes = new ArrayList<>();
    for (String login : stores.of(node)) {
      if (isOurs(node, login)) {
        keys.present(node).ifPresent(votes::add);
      } else {
        candidates.stream().filter(one -> one.login().equals(login)).limit(1).forEach(votes::add);
      }
    }
    return Majority.of(votes);
  }

  /** Without a store that knows the node, only a damaged form tells two passwords apart. */
  private Optional<VolumePassword> rightByForm(String node, Optional<VolumePassword> onCard) {
    Optional<VolumePassword> here = keys.present(node);
    if (onCard.equals(here)) {
      return here;
    }
    List<VolumePassword> wellFormed =
        Stream.concat(here.stream(), onCard.stream()).filter(VolumePassword::isWellFormed).toList();
    return wellFormed.size() == 1 ? Optional.of(wellFormed.get(0)) : Optional.empty();
  }

  /**
   * Draws a password for a card without one. One that is here, but that the stores refuse, may have
   * been replaced by a lockout on another machine.
   */
  private void beginNewCopies(String node) {
    retireLogins(node);
    if (keys.of(node).isPresent()) {
      intake.takeVolumePassword(node, VolumeKeys.random());
    } else {
      keys.draw(node);
    }
  }

  private void retireLogins(String node) {
    stores.of(node).stream()
        .filter(login -> !isOurs(node, login))
        .forEach(login -> intake.retireLogin(node, login));
  }

  private void warnIfWrong(ReachedHost host, String node, Optional<VolumePassword> onCard) {
    if (onCard.isPresent() && !onCard.equals(keys.present(node))) {
      progress.warning(
          host.label() + ": its password for the copies of volumes is wrong, and is replaced");
    }
  }

  private void warnOfDoubt(ReachedHost host, String node) {
    Remedy remedy =
        Remedy.when(
            "if another machine has changed the passwords, ",
            "copy its file to %s. Otherwise delete the card's, and run `up` again: %s",
            keys.nameOf(node),
            host.shell("rm " + VolumeKeys.ON_HOST));
    progress.warning(
        "%s: it is unknown which password its copies of volumes have, so its card stays as it is, and this machine keeps both"
            .formatted(host.label()),
        remedy);
  }

  /**
   * Returns the logins that the stores should accept. Those of passwords that only another machine
   * has stay as they are.
   *
   * @param hosts the hosts that were reached, by the names of their nodes
   */
  SortedMap<String, String> logins(Map<String, ReachedHost> hosts) {
    SortedMap<String, String> logins = keys.logins();
    hosts.forEach(
        (node, host) -> {
          // A new login would settle the doubt by chance.
          if (stores.of(node).isEmpty() && isInDoubt(host, node)) {
            logins.remove(node);
          }
        });
    stores
        .agreed()
        .forEach(
            (node, login) -> {
              if (!isOurs(node, login)) {
                logins.put(node, login);
              }
            });
    return logins;
  }

  private boolean isInDoubt(ReachedHost host, String node) {
    Sha256 onCard = host.report().sums().get(VolumeKeys.ON_HOST);
    return keys.others(node).stream()
        .anyMatch(other -> other.isWellFormed() && other.file().sum().equals(onCard));
  }

  /**
   * Draws other passwords for all copies after a theft. Each Pi gets its own when `up` reaches it.
   * Those on the cards are taken first, so that they count as stolen too.
   *
   * @param lost a node whose Pi was stolen. Its copies stay until they are on another card
   */
  public void replaceAll(Fleet fleet, Optional<String> lost) {
    byNode(fleet, fleet.all()).forEach((node, host) -> takeRightOne(node, onCard(host, node)));
    stores.agreed().keySet().forEach(this::retireLogins);
    keys.replaceAll(lost);
  }

  /** Returns those of these hosts that K3s lists, by the names of their nodes. */
  static Map<String, ReachedHost> byNode(Fleet fleet, List<ReachedHost> hosts) {
    Map<String, ReachedHost> nodes = new LinkedHashMap<>();
    hosts.forEach(host -> fleet.nodes().node(host).ifPresent(node -> nodes.put(node.name(), host)));
    return nodes;
  }
}
