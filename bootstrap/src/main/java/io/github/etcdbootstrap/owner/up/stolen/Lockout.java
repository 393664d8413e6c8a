package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.pki.PemFile;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.List;
import java.util.Optional;

/**
 * Locks out a thief who has a Pi, card, laptop or copy of the seed, in this order:
 *
 * <ol>
 *   <li>{@link LockOutThief} removes stolen ssh keys, with which anybody could fetch the new keys.
 *   <li>It removes a stolen member, so that nothing waits for it.
 *   <li>etcd gets another certificate authority, with the steps of `up` that follow `certs rotate`.
 *   <li>{@link ReplaceK3sKeys} gives K3s a new token and new authorities. By then nobody else can
 *       read or change them.
 *   <li>All members are offered the old keys, and must refuse them.
 * </ol>
 *
 * Each of them asks whether it is still needed, so the next `up` continues after an interruption.
 */
public final class Lockout {
  private Lockout() {}

  /**
   * Checks that only one Pi is named. A second name would be taken for a host to log in to.
   *
   * @param stolen the Pi that was named
   * @param others the hosts that were typed besides
   * @throws BadInput if one of them is a member or agent, and was typed without a user
   */
  public static void requireOne(UpSeed seed, String stolen, List<Destination> others) {
    List<Member> members = seed.spec().map(ClusterSpec::members).orElse(List.of());
    AgentList agents = new AgentList(seed.folder());
    for (Destination other : others) {
      if (other.user().isEmpty()
          && (members.stream().anyMatch(other::leadsTo) || agents.find(other).isPresent())) {
        throw new BadInput(
            "a lockout takes one Pi at a time",
            "run it for %s first, and then for %s".formatted(SafeText.text(stolen), other.host()));
      }
    }
  }

  /** Returns true from the owner's confirmation until the old keys are useless. */
  public static boolean isRunning(UpSeed seed) {
    return Theft.read(seed.folder()).isPresent();
  }

  /**
   * Limits the repair of K3s' token for agents. A lockout replaces that token itself, so during one
   * only a K3s that no longer starts is repaired. The repair gives K3s a new token, which the thief
   * may still read, so the lockout is told to replace that one too.
   */
  public static FleetStep admitting(UpSeed seed, FleetStep repair) {
    return fleet -> {
      Optional<Theft> running = Theft.read(seed.folder());
      if (running.isEmpty()) {
        return repair.changes(fleet);
      } else if (fleet.usable().stream()
          .noneMatch(host -> host.report().k3s().hasOutdatedPasswords())) {
        return Changes.NONE;
      }
      return repair
          .changes(fleet)
          .onlyIf(
              () -> {
                Theft theft = running.get();
                if (theft.isK3sHere()
                    && ReplaceK3sKeys.keysOf(fleet.usable().get(0)).equals(theft.k3sKeys())) {
                  theft.withK3sKeys(Theft.CHANGING_KEYS, seed.folder());
                }
                return true;
              });
    };
  }

  /** Returns true while the servers may have different keys, so that no agent could join. */
  public static boolean isReplacingKeysOfK3s(UpSeed seed, ReachedHost member) {
    return Theft.read(seed.folder())
        .filter(theft -> !theft.isK3sDone() && !theft.k3sKeys().equals(Theft.CHANGING_KEYS))
        .filter(
            theft ->
                !member.report().isHealthy()
                    || !theft.k3sKeys().equals(ReplaceK3sKeys.keysOf(member)))
        .isPresent();
  }

  /**
   * Returns whether a lockout is running, etcd still trusts an authority of the old certificates,
   * and no other one is about to replace it.
   */
  public static boolean needsAuthority(UpSeed seed) {
    if (!isRunning(seed)) {
      return false;
    }

    OwnersFolder old = Theft.folder(seed.folder());
    Content trusted = old.read(CertificateFiles.CA).orElseThrow();
    return seed.maker().next().state().isEmpty()
        && new PemFile(old.nameOf(CertificateFiles.CA), trusted)
            .includes(
                new PemFile(seed.folder().nameOf(CertificateFiles.CA), seed.trustedAuthorities()));
  }

  static Remedy notDone(UpContext context) {
    return Remedy.of("The old keys can still be used. Once the above is fixed: %s", Remedies.UP);
  }
}
