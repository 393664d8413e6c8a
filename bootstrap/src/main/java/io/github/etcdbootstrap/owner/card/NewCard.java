package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.pki.SshHostKey;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.RandomBytes;
import java.util.List;

/**
 * A new card for a host: what is written to it, and what the seed records of it.
 *
 * @param namedKeys the login keys that the owner has named, for the next card; none if they are
 *     those of this machine's user
 * @param number the number by which the seed knows this card
 */
public record NewCard(
    Member host,
    CardNetwork network,
    LoginKeys logins,
    List<String> namedKeys,
    SshHostKey hostKey,
    String number) {
  private static final int NUMBER = 16;

  /** Returns a card with a new host key and a new number. */
  public static NewCard of(
      Member host, CardNetwork network, LoginKeys logins, List<String> namedKeys) {
    return new NewCard(host, network, logins, namedKeys, SshHostKey.generate(), newNumber());
  }

  /** Draws a number for a card. */
  public static String newNumber() {
    return RandomBytes.hex(NUMBER);
  }

  /**
   * Returns the settings that Alpine's image starts with.
   *
   * @param release the name of Alpine's version in the folders of its mirrors
   */
  public CardOverlay overlay(String release) {
    return new CardOverlay(host.name(), network, release, logins, hostKey, number);
  }

  /** Lets `up` erase this card once, and ssh know its host. The host's next card gets the same. */
  public void recordIn(Folder seed) {
    List<String> fingerprints = logins.keys().stream().map(LoginKey::fingerprint).toList();
    new PreparedCards(seed)
        .issue(new PreparedCards.Card(host, number, fingerprints), hostKey.publicKey());
    new CardSettings(seed).add(network.settings(host, namedKeys));
  }
}
