package io.github.etcdbootstrap.owner.up.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs random histories on the fleet in memory: `-Dfleet.histories=COUNT` of them, beginning with
 * `-Dfleet.seed`. `-Dfleet.history=EVENTS` repeats one.
 */
class FleetHistoryTest {
  private static final Path TRANSCRIPTS = Path.of("target/fleet");

  @Test
  @Tag(TestClasses.FLEET)
  void everyHistoryKeepsTheRulesAndEndsHealthy() {
    List<FleetHistory> all = histories();
    Map<FleetHistory, String> failed = new ConcurrentHashMap<>();
    IntStream.range(0, all.size())
        .parallel()
        .forEach(
            index ->
                judge(all.get(index), "history-" + index)
                    .ifPresent(
                        found -> {
                          System.out.printf("%s%n  %s%n", all.get(index), found);
                          failed.put(all.get(index), found);
                        }));
    System.out.printf("%d histories, %d wrong%n", all.size(), failed.size());

    List<FleetHistory> wrong = all.stream().filter(failed::containsKey).toList();
    if (!wrong.isEmpty()) {
      FleetHistory shortest = wrong.get(0).shrunk();
      throw new AssertionError(
          "%s%nTo repeat it: mvn -pl bootstrap test -Dtest=FleetHistoryTest -Dfleet.history=%s%nAll failures:%n%s"
              .formatted(
                  judge(shortest, "history-shortest").orElseThrow(),
                  shortest,
                  wrong.stream()
                      .map(one -> one + "\n  " + failed.get(one))
                      .collect(Collectors.joining("\n"))));
    }
  }

  /** The search has found these, and they were corrected. */
  @Tag(TestClasses.FLEET)
  @ParameterizedTest
  @ValueSource(
      strings = {
        "job:replace,job:stolen-laptop",
        "other:stolen-laptop,job:replace",
        "other:stolen-laptop,job:new-card",
        "fault:K3S_HANGS:7,job:registries",
        "unlisted:up:1",
        "job:etcd-version,card:3:2",
        "card:7:1,card:7:2",
        "theft-with-laptop:3",
        "start:k3s+volume+nas,theft-with-laptop:3",
        "fault:DISK_FULL:1,other:stolen-laptop,theft-with-laptop:1",
        "fault:K3S_FAILS_AT_START:2,job:registries,job:no-registries",
        "fault:K3S_FAILS_AT_START:7,job:registries,job:no-registries",
        "fault:K3S_FAILS_AT_START:7,job:k3s-address,fault:K3S_HANGS:4,cure:7,job:up",
        "other:registries,other:replace,job:etcd-version",
        "other:k3s-address,fault:K3S_EXITS:4,job:no-address",
        "fault:K3S_EXITS:1,fault:DISK_FULL:2,job:etcd-version,off:3,job:k3s-address",
        "fault:DISK_FULL:4,other:replace,job:stolen-laptop"
      })
  void anEarlierFailureStaysCorrected(String events) {
    assertThat(judge(new FleetHistory(List.of(events.split(","))), "history-earlier")).isEmpty();
  }

  private static List<FleetHistory> histories() {
    String typed = System.getProperty("fleet.history");
    long first = Long.getLong("fleet.seed", 1);
    return typed != null
        ? Stream.of(typed.split(" ")).map(one -> new FleetHistory(List.of(one.split(",")))).toList()
        : LongStream.range(first, first + Integer.getInteger("fleet.histories", 2))
            .mapToObj(FleetHistory::drawn)
            .toList();
  }

  /** Returns the findings if there are any, and saves the transcript under this name. */
  private static Optional<String> judge(FleetHistory history, String name) {
    FleetOwner owner = history.run();
    if (owner.judge.findings.isEmpty()) {
      return Optional.empty();
    }
    Path file =
        Unchecked.of(
            () ->
                Files.write(Files.createDirectories(TRANSCRIPTS).resolve(name), owner.transcript));
    return Optional.of("%s (see %s)".formatted(String.join("; ", owner.judge.findings), file));
  }
}
