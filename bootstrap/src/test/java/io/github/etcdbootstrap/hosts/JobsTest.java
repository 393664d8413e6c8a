package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.hosts.support.Jobs;
import io.github.etcdbootstrap.owner.command.UpCommand;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Each job of `up` has a row in the table of jobs and bad days. */
class JobsTest {
  /** The options that only say how, where or with what a job is done. */
  private static final Set<String> NOT_JOBS =
      Set.of(
          "--plan",
          "--cluster",
          "--no-snapshot",
          "--begin-empty",
          "--k3s-channel",
          "--k3s-airgap",
          "--from",
          "--gone",
          "--alert", // It asks for what --alert-file reads.
          "--ca-dir",
          "--validity",
          "--passphrase",
          "--passphrase-file");

  private final List<String> options =
      CommandSpec.forAnnotatedObject(new UpCommand()).options().stream()
          .map(OptionSpec::longestName)
          .toList();

  @Test
  void eachOptionHasARowOrIsNoJob() {
    Stream<String> inRows =
        Jobs.all().stream()
            .flatMap(job -> job.arguments.stream())
            .filter(word -> word.startsWith("--"));

    assertThat(options)
        .as("the options of `up`; add a new one to a row in Jobs, or to NOT_JOBS")
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(inRows.distinct(), NOT_JOBS.stream()).toList());
  }

  @Test
  void eachRowHasItsOwnName() {
    assertThat(Jobs.all()).extracting(job -> job.name).doesNotHaveDuplicates();
  }
}
