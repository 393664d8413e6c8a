package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Spelled;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;

class SeedFailureTest {
  @Test
  void suggestsARemedyForEachError() {
    assertProblem(
        new IOException("No space left on device"), "No space left on device", "make room");
    assertProblem(
        new FileSystemException("x", null, "Read-only file system"), "Read-only", "mount it");
    assertProblem(new AccessDeniedException("x"), "permission denied", "run as its owner");
    assertProblem(
        new IOException("Input/output error"), "Input/output error", "check that the stick");
    assertProblem(
        new FileSystemException("x", null, SeedFailure.READS_DIFFERENT),
        "the file reads back differently from what was written",
        "the stick or disk is failing");
    assertProblem(new IOException(), "input/output error", "check that the stick");
  }

  private static void assertProblem(IOException e, String cause, String remedy) {
    HostFailure failure = SeedFailure.writing("/media/usb/birth.yml", e);
    assertThat(failure).hasCause(e);
    assertThat(failure.problem().cause())
        .startsWith("/media/usb/birth.yml cannot be written: " + cause);
    assertThat(Spelled.text(failure.problem().remedy())).startsWith(remedy);
  }
}
