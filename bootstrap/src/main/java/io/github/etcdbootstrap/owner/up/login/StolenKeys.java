package io.github.etcdbootstrap.owner.up.login;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stolen ssh keys. They are listed in the seed, and each `up` takes them off the hosts that it
 * reaches: a host that was off before, or a card that was prepared earlier, may still let them in.
 *
 * <p>No key is removed before another one has opened a new connection to every host.
 *
 * @param terminal true if the owner can be asked
 */
public record StolenKeys(Folder seed, Progress view, boolean terminal) {
  private static final String FILE = Seed.STOLEN_SSH_KEYS;

  private static final String HEADER =
      "# Stolen ssh keys. `etcd-bootstrap up` removes them from each Pi.\n";

  /** Returns the keys in the list. */
  public List<LoginKey> all() {
    return seed.read(FILE).stream()
        .flatMap(file -> file.text().lines())
        .filter(line -> !line.startsWith("#"))
        .flatMap(line -> LoginKey.read(line).stream())
        .toList();
  }

  /**
   * Asks which keys were stolen, and takes them off the hosts.
   *
   * @return false if that is not possible; then none was removed, and the reason is printed
   */
  public boolean ask(List<ReachedHost> hosts) {
    view.end();
    List<HostLogins> logins = HostTasks.map(hosts, HostLogins::of);
    List<LoginKey> stolen = new KeyPrompt(logins).stolen(view);
    namePreparedCards(stolen);
    return remove(stolen, logins);
  }

  /** Names the keys that {@link #removeFrom} would take off this host; empty if there are none. */
  public Optional<String> plan(ReachedHost host) {
    List<LoginKey> stolen = all();
    String names = stolen.isEmpty() ? "" : HostLogins.of(host).namesOf(stolen);
    return Optional.of("remove the stolen ssh key " + names).filter(any -> !names.isEmpty());
  }

  /** Takes all keys in the list off these hosts. The result is that of {@link #ask}. */
  public boolean removeFrom(List<ReachedHost> hosts) {
    List<LoginKey> stolen = all();
    return stolen.isEmpty() || remove(stolen, HostTasks.map(hosts, HostLogins::of));
  }

  private boolean remove(List<LoginKey> stolen, List<HostLogins> hosts) {
    List<HostLogins> open =
        hosts.stream().filter(host -> stolen.stream().anyMatch(host::letsIn)).toList();
    if (open.isEmpty()) {
      add(stolen);
      return true;
    }
    view.end();
    if (!canAllBeReachedWithout(stolen, hosts)) {
      return false;
    }
    add(stolen);
    HostTasks.forEach(
        open,
        host -> {
          host.remove(stolen);
          view.say(host.host().label() + " no longer accepts the ssh key " + host.namesOf(stolen));
        });
    return true;
  }

  /** Names the prepared cards that no host has used yet and that would let in a stolen key. */
  private void namePreparedCards(List<LoginKey> stolen) {
    List<String> fingerprints = stolen.stream().map(LoginKey::fingerprint).toList();
    for (PreparedCards.Card card : new PreparedCards(seed).unused()) {
      if (!stolen.isEmpty() && card.mayLetIn(fingerprints)) {
        view.say(
            new Problem(
                "the card that was prepared for %s may accept a stolen ssh key"
                    .formatted(card.host().name()),
                Remedy.owners("card " + card.host().name()).after("prepare it again: ")));
      }
    }
  }

  private void add(List<LoginKey> stolen) {
    List<LoginKey> before = all();
    List<LoginKey> more = stolen.stream().filter(key -> !HostLogins.isAmong(key, before)).toList();
    if (!more.isEmpty()) {
      String lines =
          Stream.concat(before.stream(), more.stream())
              .map(key -> (key.key() + " " + key.comment()).strip() + "\n")
              .collect(Collectors.joining());
      seed.replace(FILE, Content.of(HEADER + lines), Folder.Access.ALL);
    }
  }

  /** Lets in another key where only stolen ones open the host for this machine. */
  private boolean canAllBeReachedWithout(List<LoginKey> stolen, List<HostLogins> hosts) {
    List<HostLogins> closed = new ArrayList<>();
    Optional<LoginKey> own = Optional.empty();
    for (HostLogins host : hosts) {
      Optional<String> used = host.loginWithout(stolen);
      if (used.isEmpty()) {
        closed.add(host);
      } else if (own.isEmpty()) {
        own = host.keys().stream().filter(k -> k.fingerprint().equals(used.get())).findFirst();
      }
    }
    if (closed.isEmpty()) {
      return true;
    }
    SpareKey spare = new SpareKey(closed.get(0).host(), stolen);
    Optional<LoginKey> added = own.or(() -> terminal ? spare.ask(view) : Optional.empty());
    added.ifPresent(key -> closed.forEach(host -> host.add(key, stolen)));
    List<HostLogins> failed =
        closed.stream()
            .filter(host -> added.isEmpty() || host.loginWithout(stolen).isEmpty())
            .toList();
    failed.forEach(host -> view.say(spare.problem(host.host(), added)));
    return failed.isEmpty();
  }
}
