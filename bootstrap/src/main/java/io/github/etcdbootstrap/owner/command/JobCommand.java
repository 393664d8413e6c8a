package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.Subcommand;
import io.github.etcdbootstrap.core.command.WaitOption;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.step.Step;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The base of the commands for a job that is done once. Each becomes a line of `up`. */
public abstract class JobCommand extends Subcommand implements Callable<Integer> {
  static final String REPAIRS = "It first repairs the cluster, as `up` does.";

  @Spec private CommandSpec spec;

  /** Returns the words that make `up` do this job. The typed options follow them. */
  abstract Stream<String> words();

  /** Returns the steps of a job that is no part of `up`, and does not repair the cluster first. */
  Optional<Function<UpContext, List<Step>>> ownSteps() {
    return Optional.empty();
  }

  /** Returns the arguments of `up` that mean the same as what was typed. */
  public List<String> upLine() {
    Stream<String> typed =
        spec.commandLine().getParseResult().matchedOptions().stream()
            .filter(option -> !option.inherited())
            .distinct()
            .flatMap(TypedOptions::words);
    return Stream.concat(words(), typed).toList();
  }

  @Override
  public Integer call() {
    boolean hasSeed =
        Stream.of(ClusterSpec.FILE, CardSettings.FILE)
            .anyMatch(file -> options.ownersSeed().read(file).isPresent());
    if (!hasSeed && !hasHosts()) {
      throw new BadInput(
          "there is no seed in " + options.ownersSeed().place(),
          Program.isOnHost()
              ? "type this on your own machine; on a Pi there are `restore`, `defrag` and `leave`"
              : "type this beside the folder `seed`, or pass --seed FOLDER");
    }
    UpCommand up = new UpCommand();
    up.options = options;
    up.ownSteps = ownSteps();
    new CommandLine(up).setExpandAtFiles(false).parseArgs(upLine().toArray(String[]::new));
    return up.call();
  }

  /** Returns true if hosts were typed, from which a lost seed comes back. */
  boolean hasHosts() {
    return false;
  }

  /** The options that all jobs with changes have. `up` reads their values. */
  static final class PlanAndWait {
    @Option(names = "--plan", description = "Only print what would be done.")
    private boolean planOnly;

    @Option(
        names = "--wait",
        paramLabel = "SECONDS",
        converter = WaitOption.Seconds.class,
        description = "How long to wait for a Pi to start (default: 300).")
    private Duration wait;
  }

  /** The option of the jobs whose question may be answered in advance. */
  static final class YesOption {
    @Option(names = "--yes", description = "Do it without asking, if that is safe.")
    private boolean yes;
  }
}
