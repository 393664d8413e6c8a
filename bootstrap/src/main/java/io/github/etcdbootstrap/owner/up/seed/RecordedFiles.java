package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The common files that this machine had when it recorded its revision. They show which side of a
 * merge has changed a file. Only their checksum is stored, so they are found by trying the versions
 * that are at hand.
 */
record RecordedFiles(Map<String, Content> files) {
  /** A seed with many settings and many replaced versions has too many combinations. */
  private static final int MOST_TRIES = 50_000;

  /**
   * Returns nothing if the recorded version of some file is gone.
   *
   * @param replaced returns the versions of a file that those from a host have replaced
   */
  static Optional<RecordedFiles> find(
      SeedCopy here, SeedCopy other, Function<String, List<Content>> replaced) {
    Map<String, List<Optional<Content>>> versions = new TreeMap<>();
    long tries = 1;
    for (String name : SeedRevision.TEXTS) {
      Set<Optional<Content>> known =
          new LinkedHashSet<>(List.of(here.file(name), other.file(name), Optional.empty()));
      replaced.apply(name).forEach(version -> known.add(Optional.of(version)));
      versions.put(name, List.copyOf(known));
      tries = Math.min(MOST_TRIES, tries * known.size());
    }
    for (int number = 0; number < tries; number++) {
      Map<String, Content> files = combination(versions, number);
      if (here.revision().matches(files)) {
        return Optional.of(new RecordedFiles(files));
      }
    }
    return Optional.empty();
  }

  /** Reads the number as one digit for each file, which selects its version. */
  private static Map<String, Content> combination(
      Map<String, List<Optional<Content>>> versions, int number) {
    Map<String, Content> files = new HashMap<>();
    int rest = number;
    for (String name : versions.keySet()) {
      List<Optional<Content>> known = versions.get(name);
      known.get(rest % known.size()).ifPresent(content -> files.put(name, content));
      rest /= known.size();
    }
    return files;
  }

  Optional<Content> file(String name) {
    return Optional.ofNullable(files.get(name));
  }

  /**
   * Returns the files in which this machine wins. A change of the CA needs a seed that is up to
   * date.
   */
  List<String> changedOnlyIn(SeedCopy here, SeedCopy other) {
    return changes(here, other)
        .filter(name -> other.file(name).equals(file(name)) && !name.equals(CertificateFiles.CA))
        .toList();
  }

  /** Returns the other files that this machine has changed. */
  List<String> contested(SeedCopy here, SeedCopy other) {
    List<String> won = changedOnlyIn(here, other);
    return changes(here, other).filter(name -> !won.contains(name)).toList();
  }

  /** Leaves out the changes that the other copy has too, as after an interrupted intake. */
  private Stream<String> changes(SeedCopy here, SeedCopy other) {
    return SeedRevision.TEXTS.stream()
        .filter(name -> !here.file(name).equals(file(name)))
        .filter(name -> !here.file(name).equals(other.file(name)));
  }
}
