package io.github.etcdbootstrap.owner.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;

/** Lets each question of a job fail in turn. */
public final class FailingQuestions {
  private FailingQuestions() {}

  /** A job on fresh hosts. It returns what it has done, or nothing if it ends with an error. */
  public record Job(List<FakeRemote> hosts, Supplier<Optional<Object>> run) {}

  private enum Failure {
    EXIT_CODE,
    CUT_OFF,
    LOST_CONNECTION
  }

  /** Hosts are asked at the same time, so a question is known by its host, text and repetition. */
  private record Asked(int host, String line, int repetition) {}

  /** Creates a job whose seed is in an empty folder. */
  public interface JobInFolder {
    Job create(Path folder) throws IOException;
  }

  /** Does the same as {@link #check(Supplier)}, with a new folder below this one for each run. */
  public static void check(Path folder, JobInFolder jobs) {
    check(
        () -> {
          try {
            return jobs.create(Files.createTempDirectory(folder, "seed"));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Checks that the job ends with an error, or as it does without a failure. */
  public static void check(Supplier<Job> jobs) {
    List<Asked> all = new CopyOnWriteArrayList<>();
    Optional<Object> expected = run(jobs.get(), all, any -> Optional.empty());
    assertThat(expected).as("the job without a failure").isPresent();
    assertThat(all).isNotEmpty();
    SoftAssertions softly = new SoftAssertions();
    // The first `look` comes before any decision, and a host that fails it counts as off.
    all.removeIf(asked -> asked.repetition == 0 && asked.line.equals("look"));
    for (Asked question : all) {
      for (Failure failure : failures(question)) {
        run(
                jobs.get(),
                new CopyOnWriteArrayList<>(),
                asked -> Optional.of(failure).filter(any -> asked.equals(question)))
            .ifPresent(
                result ->
                    softly
                        .assertThat(result)
                        .as(
                            "%s of host %d, time %d: %s",
                            failure,
                            question.host + 1,
                            question.repetition + 1,
                            question.line.substring(Math.max(0, question.line.length() - 90)))
                        .isEqualTo(expected.get()));
      }
    }
    softly.assertAll();
  }

  /** Returns one way for each question to fail, and all three with `-Dcases.all=true`. */
  private static List<Failure> failures(Asked question) {
    List<Failure> all = List.of(Failure.values());
    int one = (question.host + question.repetition + question.line.length()) % all.size();
    return Boolean.getBoolean("cases.all") ? all : List.of(all.get(one));
  }

  private static Optional<Object> run(
      Job job, List<Asked> all, Function<Asked, Optional<Failure>> failures) {
    for (FakeRemote host : job.hosts) {
      int number = job.hosts.indexOf(host);
      Map<String, Integer> counts = new ConcurrentHashMap<>();
      host.onQuestion =
          (call, answer) -> {
            String line = call.toString();
            Asked asked = new Asked(number, line, counts.merge(line, 1, Integer::sum) - 1);
            all.add(asked);
            return failures.apply(asked).map(failure -> spoil(failure, line)).orElseGet(answer);
          };
    }
    try {
      return job.run.get();
    } catch (HostFailure | BadInput e) {
      return Optional.empty();
    }
  }

  private static Commands.Outcome spoil(Failure failure, String line) {
    return switch (failure) {
      case EXIT_CODE -> new Commands.Outcome(line, 1, "", "failed");
      case CUT_OFF -> new Commands.Outcome(line, RemoteHost.INCOMPLETE, "", "cut off");
      case LOST_CONNECTION ->
          throw SshException.of(
              Destination.of("root@pi"), new Commands.Outcome("ssh", 255, "", "Broken pipe"));
    };
  }

  /** Returns the answer of etcd that has this object of K3s, a file in the test resources. */
  public static String stored(String object) throws IOException {
    return "{\"value\":\"%s\"}"
        .formatted(Files.readString(Path.of("src/test/resources/k3s", object)).strip());
  }
}
