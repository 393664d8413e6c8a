package io.github.etcdbootstrap.owner.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class LabFolderTest {
  @TempDir private Path home;

  private static LabFolder open(Path folder) {
    return LabFolder.open(Optional.of(folder.toString()), Map.of());
  }

  @Test
  void isInTheUsersCacheByDefault() throws IOException {
    Map<String, String> environment = Map.of("HOME", home.toString());
    Path real = home.toRealPath();
    try (LabFolder folder = LabFolder.open(Optional.empty(), environment)) {
      assertThat(folder.place()).isEqualTo(real + "/.cache/etcd-bootstrap/lab");
      assertThat(folder.seed()).isEqualTo(folder.place() + "/seed");
    }
    assertThatThrownBy(() -> LabFolder.open(Optional.empty(), Map.of()))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("--dir");
  }

  @Test
  void refusesASecondLab() {
    Path folder = home.resolve("lab");
    try (LabFolder first = open(folder)) {
      assertThatThrownBy(() -> open(folder))
          .isInstanceOf(HostFailure.class)
          .hasMessageContaining(Phrases.LAB_RUNS_IN + " " + first.place())
          .hasMessageContaining("process " + ProcessHandle.current().pid());
    }
    open(folder).close();
  }

  /** Both start at the same moment in a new folder. */
  @Test
  void onlyOneOfTwoLabsStarts() throws Exception {
    for (int round = 0; round < 150; round++) {
      Path folder = home.resolve("lab-" + round);
      CyclicBarrier both = new CyclicBarrier(2);
      Callable<String> start =
          () -> {
            both.await();
            try (LabFolder ours = open(folder)) {
              Files.createDirectories(Path.of(ours.seed()));
              both.await();
              return "started";
            } catch (HostFailure | BadInput e) {
              both.await();
              return e.getMessage();
            }
          };
      FutureTask<String> other = new FutureTask<>(start);
      new Thread(other).start();
      String one = start.call();

      assertThat(List.of(one, other.get()))
          .contains("started")
          .anyMatch(said -> said.startsWith("a lab runs in %s, or is starting".formatted(folder)));
    }
  }

  @Test
  void refusesAFolderWithOtherFiles() throws IOException {
    Files.writeString(home.resolve("letter"), "dear");

    assertThatThrownBy(() -> open(home))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("something other than a lab");
    assertThat(home.resolve("lab.lock")).doesNotExist();
  }

  @Test
  void refusesANameThatNeedsQuotes() {
    assertThatThrownBy(() -> open(home.resolve("my lab")))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("spaces");
  }
}
