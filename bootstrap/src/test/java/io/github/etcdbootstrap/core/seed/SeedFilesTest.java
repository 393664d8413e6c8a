package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedFilesTest {
  private static final Content FIRST = Content.of("first");
  private static final Content SECOND = Content.of("second");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {"Operation not permitted", "Operation not supported", "Function not implemented"})
  void renamesWhereThereAreNoLinks(String reason) {
    SeedFiles fat = linkedBy(failing(reason));
    assertThat(publish(fat, FIRST)).isTrue();
    assertThat(publish(fat, SECOND)).isFalse();
    assertOnlyHolds(FIRST);
  }

  @Test
  void keepsAConcurrentWritersFileWhereThereAreNoLinks() {
    SeedFiles fat =
        linkedBy(
            (name, file) -> {
              Files.writeString(name, SECOND.text());
              throw new FileSystemException(name.toString(), null, "Operation not permitted");
            });
    assertThat(publish(fat, FIRST)).isFalse();
    assertOnlyHolds(SECOND);
  }

  @Test
  void keepsAConcurrentWritersFile() {
    SeedFiles late =
        linkedBy(
            (name, file) -> {
              Files.writeString(name, SECOND.text());
              Files.createLink(name, file);
            });
    assertThat(publish(late, FIRST)).isFalse();
    assertOnlyHolds(SECOND);
  }

  @Test
  void recognizesItsOwnFileAfterALostAnswer() {
    SeedFiles nfs =
        linkedBy(
            (name, file) -> {
              Files.createLink(name, file);
              throw new FileAlreadyExistsException(name.toString());
            });
    assertThat(publish(nfs, FIRST)).isTrue();
    assertOnlyHolds(FIRST);
  }

  /** A failing stick is noticed at the first file, not when a host needs it. */
  @Test
  void reportsAFileThatReadsBackDifferently() {
    SeedFiles failing = linkedBy((name, file) -> Files.writeString(name, "f\0\0st"));
    assertThatThrownBy(() -> publish(failing, FIRST))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining(SeedFailure.READS_DIFFERENT);
  }

  @Test
  void leavesNoFileAfterAnError() {
    assertThatThrownBy(() -> publish(linkedBy(failing("Input/output error")), FIRST))
        .isInstanceOf(HostFailure.class);
    assertThat(folder).isEmptyDirectory();
  }

  private static SeedFiles.Linker failing(String reason) {
    return (name, file) -> {
      throw new FileSystemException(name.toString(), file.toString(), reason);
    };
  }

  private SeedFiles linkedBy(SeedFiles.Linker linker) {
    return new SeedFiles(folder, HostPath.of(folder.toString()), linker, true);
  }

  private static boolean publish(SeedFiles files, Content content) {
    return files.publish("birth.yml", "me", content, Folder.Access.ALL);
  }

  private void assertOnlyHolds(Content content) {
    assertThat(folder.resolve("birth.yml")).hasContent(content.text());
    assertThat(folder).isDirectoryNotContaining(p -> p.getFileName().toString().startsWith("."));
  }
}
