package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells with one call whether a Pi's settings are as they were last read. The Pi answers all
 * requests of that time again. If the answers are the same, so are the further questions and the
 * copy. No clock is involved.
 *
 * @param state a hash of the survey and the answers
 */
record Fingerprint(String state, String requests) {
  /** A card gets its ID, and perhaps the folder for it, after it was read. */
  private static final Pattern OF_CARD_ID =
      Pattern.compile("card .*|(added )?/etc/etcd-bootstrap( FOLDER .*)?");

  static Fingerprint of(CardSurvey card, RemoteFileReader files) {
    return new Fingerprint(
        hash(
            Stream.concat(card.facts(), files.facts())
                .filter(OF_CARD_ID.asMatchPredicate().negate())),
        files.requests());
  }

  /** Returns true if a survey that was sent these requests has found the same state. */
  boolean matches(ReachedHost host, CardSurvey card) {
    RemoteFileReader files = new RemoteFileReader(host);
    return Parse.of(files::take, card.answer()).isPresent() && of(card, files).state.equals(state);
  }

  /**
   * Returns the text to save.
   *
   * @param basis describes all on this machine that the next copy depends on
   */
  String text(String basis) {
    return String.join("\n", hash(Stream.of(basis, state, requests)), state, requests);
  }

  /** Reads a saved text, unless it is damaged or has another basis. */
  static Optional<Fingerprint> parse(String text, String basis) {
    return Optional.of(text.split("\n", 3))
        .filter(parts -> parts.length == 3)
        .map(parts -> new Fingerprint(parts[1], parts[2]))
        .filter(saved -> saved.text(basis).equals(text));
  }

  private static String hash(Stream<String> lines) {
    return Content.of(lines.collect(Collectors.joining("\n"))).sum().toString();
  }
}
