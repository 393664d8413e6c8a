package io.github.etcdbootstrap;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.text.Cases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that any damaged file is either read or refused with a plain message. The cases are the
 * same in every run.
 */
@Tag(TestClasses.SLOW)
class DamagedInputTest {
  private static final Duration NO_HANG = Duration.ofMinutes(4);

  @TempDir Path folder;

  @TestFactory
  Stream<DynamicTest> isReadOrRefused() throws IOException {
    return DamagedInput.all(folder, Certificates.Depth.UNCHANGED).stream()
        .map(
            kind ->
                dynamicTest(
                    kind.kind(),
                    () ->
                        assertTimeoutPreemptively(
                            NO_HANG, () -> kind.run(Cases.of(kind.cases()), 7))));
  }
}
