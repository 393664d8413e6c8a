package io.github.etcdbootstrap.owner.up.settings;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A card that gets settings back: makes changes there, and notes the fate of each setting. */
final class TargetCard {
  /** Packages may be large, and the mirror slow. */
  private static final Duration TIMEOUT = Duration.ofHours(1);

  /** The exit code of `unpack-settings` if an account or a package does not exist. */
  static final int NO_SUCH = 3;

  enum Fate {
    BACK,
    /** The owner has written another one on this card. */
    OWN,
    /** It may work at the next try. */
    PENDING,
    FAILED
  }

  private final ReachedHost host;
  private final CardSurvey survey;
  private final Predicate<String> isDue;
  private final boolean isSecondTry;
  private final Map<String, Fate> fates = new LinkedHashMap<>();
  private final Map<String, String> reasons = new LinkedHashMap<>();

  /**
   * @param survey the card before any change
   * @param isDue tells by its name whether a setting is to be brought back
   */
  TargetCard(ReachedHost host, CardSurvey survey, Predicate<String> isDue, boolean isSecondTry) {
    this.host = host;
    this.survey = survey;
    this.isDue = isDue;
    this.isSecondTry = isSecondTry;
  }

  CardSurvey survey() {
    return survey;
  }

  boolean isSecondTry() {
    return isSecondTry;
  }

  /** Returns true if a setting is to be brought back, and has no final fate yet. */
  boolean isOpen(String name) {
    return isDue.test(name) && fates.getOrDefault(name, Fate.PENDING) == Fate.PENDING;
  }

  Optional<Fate> fate(String name) {
    return Optional.ofNullable(fates.get(name));
  }

  void note(String name, Fate fate) {
    fates.put(name, fate);
    reasons.remove(name);
  }

  void note(String name, Fate fate, String reason) {
    fates.put(name, fate);
    reasons.put(name, reason);
  }

  /** Notes a setting that is not back: as pending if it may still come, and otherwise as failed. */
  void noteMissing(String name, boolean mayCome, String reason) {
    note(name, mayCome ? Fate.PENDING : Fate.FAILED, reason);
  }

  /** Forgets a setting that is not worth a word. */
  void forget(String name) {
    fates.remove(name);
    reasons.remove(name);
  }

  List<String> names(Fate fate) {
    return fates.keySet().stream().filter(name -> fates.get(name) == fate).toList();
  }

  /** Returns true if a line of this list in a copy is pending. */
  boolean isWaitingFor(SettingsCopy copy, String list) {
    return copy.lines(list).stream()
        .anyMatch(line -> fates.get(SettingsCopy.nameOf(list, line)) == Fate.PENDING);
  }

  Map<String, String> reasons(Fate fate) {
    Map<String, String> some = new LinkedHashMap<>(reasons);
    some.keySet().retainAll(names(fate));
    return some;
  }

  /** Returns these paths as they are now. */
  RemoteFileReader look(Collection<String> paths) {
    RemoteFileReader files = new RemoteFileReader(host);
    files.stat(paths);
    return files;
  }

  /** Returns these paths as they are now, with the contents of the files. */
  RemoteFileReader read(Collection<String> paths) {
    RemoteFileReader files = look(paths);
    files.read(paths);
    return files;
  }

  /** Runs an action of the script `unpack-settings`. */
  @CheckReturnValue
  Commands.Outcome run(String... action) {
    return run(Content.of(""), action);
  }

  @CheckReturnValue
  Commands.Outcome run(Content input, String... action) {
    Commands.Outcome outcome =
        host.run(HostScript.UNPACK_SETTINGS.call(action).within(TIMEOUT).withInput(input));
    return new Commands.Outcome(outcome.command(), outcome.exit(), "", outcome.err());
  }

  @CheckReturnValue
  Commands.Outcome write(FileNode file, Content content) {
    String mode = Integer.toOctalString(file.mode());
    return run(content, "put_file", file.path(), "" + content.size(), mode, file.owner());
  }

  /** Writes a file on a partition that has no owners. */
  @CheckReturnValue
  Commands.Outcome writeBootFile(String path, Content content) {
    return run(content, "put_file", path, "" + content.size(), "644");
  }

  /**
   * Changes the lines of a list such as fstab, and keeps its mode.
   *
   * @param isSecret whether to leave it to root alone
   * @throws HostFailure if that fails
   */
  void edit(String path, boolean isSecret, UnaryOperator<List<String>> change) {
    RemoteFileReader files = read(List.of(path));
    FileTree tree = files.tree();
    if (!files.unreadable().isEmpty() || tree.end(path).isPresent() && tree.text(path).isEmpty()) {
      throw new HostFailure(
          host.problem(path + " cannot be read", "check whether its card is worn out"));
    }
    FileNode file =
        tree.end(path)
            .orElse(FileNode.of(tree.real(path), FileNode.Kind.FILE, 0644, FileNode.ROOT));
    List<String> lines = change.apply(tree.text(path).orElse("").lines().toList());
    host.requireSuccess(
        write(isSecret ? file.forRootAlone() : file, Content.of(String.join("\n", lines) + "\n")),
        path + " could not be written",
        "check whether its card is full, then run the same command again");
  }
}
