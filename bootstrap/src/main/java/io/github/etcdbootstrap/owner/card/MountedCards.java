package io.github.etcdbootstrap.owner.card;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the cards that are mounted on this machine: by hand, by a desktop, or in WSL. */
public final class MountedCards {
  private final Path root;
  private final Function<Path, Optional<Drive>> drives;

  /**
   * @param drives returns the drive whose top folder is given
   */
  MountedCards(Path root, Function<Path, Optional<Drive>> drives) {
    this.root = root;
    this.drives = drives;
  }

  public static MountedCards here(Map<String, String> environment) {
    Drives drives = new Drives(Commands.ofUser(environment), Path.of("/dev"));
    return new MountedCards(Path.of("/"), drives::at);
  }

  /**
   * The result of a search.
   *
   * @param unusable why the drives that may be cards too cannot be used
   */
  public record Found(List<MountedCard> cards, List<Problem> unusable) {}

  /** Looks in the folders in which people and desktops mount cards. */
  public Found search() {
    Found found = new Found(new ArrayList<>(), new ArrayList<>());
    for (Path folder : places()) {
      if (hasAlpine(folder)) {
        driveProblem(folder)
            .or(() -> filesProblem(BootMedium.of(folder)))
            .ifPresentOrElse(found.unusable()::add, () -> found.cards().add(BootMedium.of(folder)));
      } else {
        drives.apply(folder).filter(Drive::mayBeCard).ifPresent(drive -> add(drive, found));
      }
    }
    return found;
  }

  private void add(Drive drive, Found found) {
    BlankCard card = new BlankCard(drive, drives);
    try {
      card.problem().ifPresentOrElse(found.unusable()::add, () -> found.cards().add(card));
    } catch (HostFailure e) {
      // A drive that cannot be read must not hide the other ones.
      found.unusable().add(e.problem());
    }
  }

  private List<Path> places() {
    Path media = root.resolve("media");
    Path mnt = root.resolve("mnt");
    Stream<Path> below =
        Stream.of(
                Stream.of(media, root.resolve("Volumes"), mnt),
                entries(media).stream(),
                entries(root.resolve("run/media")).stream())
            .flatMap(places -> places)
            .flatMap(place -> entries(place).stream());
    return Stream.concat(below, Stream.of(mnt)).toList();
  }

  private static List<Path> entries(Path folder) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  private static boolean hasAlpine(Path folder) {
    return BootMedium.isOne(folder) && !BlankCard.isUnfinished(folder);
  }

  /**
   * Checks the drive of a folder that has Alpine's files. A folder that is not on a card passes:
   * its files may be copied to one later.
   */
  private Optional<Problem> driveProblem(Path folder) {
    return drives
        .apply(folder)
        .filter(drive -> drive.mayBeCard() || drive.partition().isPresent())
        .flatMap(drive -> drive.internalProblem().or(drive::bootProblem).or(drive::sharingProblem));
  }

  /** Returns why a drive with Alpine and other files is only taken if the owner names it. */
  private static Optional<Problem> filesProblem(BootMedium medium) {
    List<String> files = medium.ownersFiles();
    if (files.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            "%s has files besides Alpine's, which `up` would erase: %s"
                .formatted(medium.place(), SafeText.text(String.join(", ", files))),
            "move them away; or, if you do not need them, name it: --to "
                + Shell.quote(medium.place())));
  }

  /** Returns what the owner should know about the card that is prepared. */
  public List<String> warnings(MountedCard card) {
    Optional<Problem> files =
        card instanceof BootMedium medium ? filesProblem(medium) : Optional.empty();
    return Stream.concat(files.map(Problem::cause).stream(), typeWarning(card).stream()).toList();
  }

  /** Returns a warning if this machine does not say whether a Pi boots from a card's partition. */
  private Optional<String> typeWarning(MountedCard card) {
    return drives
        .apply(Path.of(card.place()))
        .flatMap(Drive::partition)
        .filter(partition -> partition.type().isEmpty())
        .map(
            unknown ->
                "the partition type of %s cannot be read: if the Pi does not boot from it, choose"
                        .formatted(card.place())
                    + " Erase in Raspberry Pi Imager, and run this again");
  }

  /**
   * Returns the card that is mounted in this folder.
   *
   * @throws BadInput if it neither has Alpine nor is blank, or if a Pi does not boot from it
   */
  public MountedCard at(String place) {
    Path folder = folder(place);
    if (hasAlpine(folder)) {
      BadInput.throwIfAny(driveProblem(folder).stream().toList());
      return BootMedium.of(folder);
    }
    BlankCard card =
        new BlankCard(drives.apply(folder).orElseThrow(() -> notTop(place, folder)), drives);
    BadInput.throwIfAny(card.problem().stream().toList());
    return card;
  }

  private static Path folder(String place) {
    try {
      Path folder = Path.of(place).toAbsolutePath().normalize();
      if (!Files.exists(folder)) {
        BadInput.throwIfAny(OwnersFile.explainMissing("", place).stream().toList());
      }
      if (!Files.isDirectory(folder)) {
        throw new BadInput(
            SafeText.uri(place) + " is not a folder",
            "plug the card in, and name the folder where it is mounted");
      }
      return folder;
    } catch (InvalidPathException e) {
      throw new BadInput(SafeText.text(place) + " is not a path", "name a folder");
    }
  }

  private BadInput notTop(String place, Path folder) {
    Optional<Drive> above =
        Stream.iterate(folder.getParent(), Objects::nonNull, Path::getParent)
            .flatMap(parent -> drives.apply(parent).stream())
            .findFirst()
            .filter(Drive::mayBeCard);
    return new BadInput(
        SafeText.uri(place) + " does not have Alpine's image, and no card is mounted there",
        above
            .map(
                drive ->
                    "name the top folder of the card: --to " + Shell.quote("" + drive.folder()))
            .orElse("plug the card in again, and name the folder where it is mounted"));
  }
}
