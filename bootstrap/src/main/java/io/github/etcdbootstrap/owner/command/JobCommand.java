package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.owner.up.UpOptions;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base of the commands for a job that is done once. */
public abstract class JobCommand extends FleetCommand {
  static final String REPAIRS = "It first repairs the cluster, as `up` does.";

  final YesOption answer = new YesOption();

  /** Returns the job that was typed. */
  abstract Job job();

  /** Returns a word that may be left out. A script with an unset variable passes an empty one. */
  static Optional<String> value(String word) {
    return word.isEmpty() ? Optional.empty() : Optional.of(word);
  }

  @Override
  public List<Job> jobs() {
    return List.of(job());
  }

  /** Returns none, unless the job takes hosts from which a lost seed comes back. */
  @Override
  public List<String> hosts() {
    return List.of();
  }

  @Override
  void check() {
    boolean hasSeed =
        Stream.of(ClusterSpec.FILE, CardSettings.FILE)
            .anyMatch(file -> options.ownersSeed().read(file).isPresent());
    if (!hasSeed && hosts().isEmpty()) {
      throw new SeedNotHere(
          "there is no seed in " + options.ownersSeed().place(), SeedNotHere.remedy());
    }
  }

  @Override
  UpOptions work() {
    return UpOptions.of(job(), answer.yes);
  }

  @Override
  UnfinishedCommand unfinished() {
    boolean isRepeated = job().isRepeated();
    return new UnfinishedCommand(
        isRepeated ? Optional.of(job()) : Optional.empty(),
        TypedOptions.options(
            spec,
            name ->
                isRepeated && name.equals("--yes")
                    || UnfinishedCommand.SHARED_OPTIONS.contains(name)));
  }

  /**
   * The base of the jobs that ask first, and whose help begins with `--yes`, `--plan`, `--wait`.
   */
  abstract static class Asking extends JobCommand {
    @Mixin private final YesOption yes = answer;

    @Mixin private final PlanAndWait run = planAndWait;
  }

  /** The option of the jobs whose question may be answered in advance. */
  static final class YesOption {
    @Option(names = "--yes", description = "Do it without asking, if that is safe.")
    private boolean yes;
  }

  /** The same option for all other jobs. It answers nothing, but scripts always pass it. */
  static final class IgnoredYesOption {
    @Option(names = "--yes", hidden = true)
    private boolean yes;
  }
}
