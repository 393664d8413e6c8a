package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The common files that this machine had when it recorded its revision. They show which side of a
 * merge has changed a file.
 *
 * @param sums a line with the name and checksum of each
 * @param cards the text of card-settings.yml, whose entries are merged one by one
 */
record RecordedFiles(String sums, Content cards) {
  static final String FILE = SeedFile.RECORDED_FILES.fileName();

  /** Returns the record, unless the files were changed since their revision. */
  static Optional<Content> of(SeedCopy here) {
    String sums = SeedRevision.listOf(here.files(), SeedRevision.TEXTS::contains);
    Content record =
        Content.of(sums + "\n" + here.file(CardSettings.FILE).map(Content::text).orElse(""));
    return read(record, here.revision()).map(valid -> record);
  }

  /** Returns nothing for a record that is damaged, or belongs to another revision. */
  static Optional<RecordedFiles> read(Content record, SeedRevision revision) {
    String[] parts = record.text().split("(?<=\n)\n", 2);
    if (parts.length < 2 || !Content.of(parts[0]).sum().equals(revision.checksum())) {
      return Optional.empty();
    }
    return Optional.of(new RecordedFiles(parts[0], Content.of(parts[1])));
  }

  /** Returns whether a file, or its absence, is as recorded. */
  boolean has(String name, Optional<Content> file) {
    Optional<String> line = sums.lines().filter(one -> one.startsWith(name + " ")).findFirst();
    return line.equals(file.map(content -> name + " " + content.sum()));
  }

  /**
   * Returns the files in which this machine wins. A change of the CA needs a seed that is up to
   * date.
   */
  List<String> changedOnlyIn(SeedCopy here, SeedCopy other) {
    return changes(here, other)
        .filter(name -> has(name, other.file(name)) && !name.equals(CertificateFiles.CA))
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
        .filter(name -> !has(name, here.file(name)))
        .filter(name -> !here.file(name).equals(other.file(name)));
  }
}
