package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.card.AlpineMirror;
import io.github.etcdbootstrap.owner.card.AlpineTarball;
import io.github.etcdbootstrap.owner.card.BlankCard;
import io.github.etcdbootstrap.owner.card.BootMedium;
import io.github.etcdbootstrap.owner.card.MountedCard;
import io.github.etcdbootstrap.owner.seed.CardRelease;
import io.github.etcdbootstrap.owner.up.seed.MembershipHistory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of `card` for where a blank card gets Alpine from. */
final class AlpineOptions {
  @Option(
      names = "--alpine",
      paramLabel = "FILE",
      description = "Use alpine-rpi-*-aarch64.tar.gz for a blank card.")
  private Optional<String> file = Optional.empty();

  @Option(
      names = "--mirror",
      paramLabel = "URL",
      description = "The https mirror to download Alpine from.")
  private Optional<String> mirror = Optional.empty();

  private final Map<String, String> environment;

  AlpineOptions(Map<String, String> environment) {
    this.environment = environment;
  }

  /**
   * Returns the card with Alpine on it. A blank one gets the cluster's release. The first card of a
   * new cluster decides which one that is.
   */
  BootMedium withAlpine(MountedCard card, OwnersFolder seed, Console console) {
    if (file.isPresent() && mirror.isPresent()) {
      throw new BadInput(
          "--alpine cannot be combined with --mirror: both say where Alpine comes from",
          "leave one out");
    }
    if (card instanceof BlankCard blank) {
      return write(blank, seed, console);
    }
    if (file.isPresent()) {
      console.warning(card.place() + " has Alpine already, so --alpine is not used");
    }
    return (BootMedium) card;
  }

  /** Makes the release of this card that of the next ones, if it is a new cluster's first card. */
  static void rememberRelease(BootMedium medium, OwnersFolder seed) {
    if (seed.read(CardRelease.FILE).isEmpty() && !hasRun(seed)) {
      new CardRelease(seed).write(medium.release());
    }
  }

  private BootMedium write(BlankCard card, OwnersFolder seed, Console console) {
    AlpineTarball alpine = tarball(seed, console);
    String doing =
        "%s Alpine %s on %s"
            .formatted(
                card.isUnfinished() ? "finishing" : "putting", alpine.release(), card.describe());
    console.tell(Message.Kind.PROGRESS, Remedy.of(doing));
    BootMedium medium =
        card.write(
            alpine,
            percent -> console.showOnTerminal(percent + " % written; leave the card plugged in"));
    if (card.isSmall()) {
      console.warning(card.describe() + " is small: `up` needs a card of 2 GB or more");
    }
    return medium;
  }

  private AlpineTarball tarball(OwnersFolder seed, Console console) {
    CardRelease stored = new CardRelease(seed);
    Optional<String> release = stored.read();
    if (file.isPresent()) {
      AlpineTarball named = AlpineTarball.named("--alpine", file.get(), console::warning);
      if (release.isPresent() && !named.release().equals("v" + release.get())) {
        console.warning(
            "this card gets Alpine %s, but the other ones have v%s (%s)"
                .formatted(named.release(), release.get(), stored.place()));
      }
      return named;
    }
    AlpineMirror source = new AlpineMirror(mirror, environment, console);
    if (release.isEmpty() && hasRun(seed)) {
      console.warning(
          "this card gets the newest Alpine, since no `up` has written the cluster's release to %s yet"
              .formatted(stored.place()));
    }
    return source.newest(release);
  }

  private static boolean hasRun(OwnersFolder seed) {
    return seed.read(ClusterSpec.FILE).isPresent()
        && new MembershipHistory(seed.asSeed()).hasRun(List.of());
  }
}
