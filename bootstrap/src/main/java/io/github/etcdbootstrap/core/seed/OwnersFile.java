package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.MissingFile;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A small file that the owner wrote on any system. Every command reads its text through {@link
 * SavedText}, so that all accept the same encodings.
 *
 * @param name the name for messages
 * @param asSaved the bytes, for readers that handle encodings themselves
 */
public record OwnersFile(String name, Content asSaved) {

  /**
   * Returns the file that an option names.
   *
   * @param option the option, for messages
   * @throws BadInput if it does not exist or is not a file
   */
  public static OwnersFile at(String option, String path) {
    String name = option + " " + SafeText.uri(path);
    try {
      Path file = Path.of(path);
      // A pipe works too, such as the shell's <(pass show x).
      if (!Files.exists(file)) {
        BadInput.throwIfAny(explainMissing(option + " ", path).stream().toList());
      }
      if (!Files.exists(file) || Files.isDirectory(file)) {
        throw new BadInput(
            name + (Files.exists(file) ? " is not a file" : " does not exist"),
            "name another file");
      }
      return new OwnersFile(name, SeedFiles.read(name, file));
    } catch (InvalidPathException e) {
      throw new BadInput(name + " is not a path", "name a file");
    }
  }

  /** Says what may have been meant by a typed path that does not exist. */
  public static Optional<Problem> explainMissing(String option, String path) {
    return MissingFile.explain(option, path, folder -> MisnamedFiles.files(Path.of(folder)));
  }

  /** Returns a file in a fixed place. */
  public static OwnersFile at(Path file) {
    return new OwnersFile(file.toString(), SeedFiles.read(file.toString(), file));
  }

  public String text() {
    return SavedText.of(name, asSaved.bytes());
  }

  /** Returns the text of a secret, in which every character counts. */
  public String secret() {
    return SavedText.secret(name, asSaved.bytes());
  }
}
