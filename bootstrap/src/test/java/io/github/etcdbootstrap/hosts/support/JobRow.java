package io.github.etcdbootstrap.hosts.support;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A row of the table of jobs: a command, the state that it needs, and the state that it leaves. */
public final class JobRow {
  /** What a job may cost, once it has said so. */
  public enum Cost {
    MAJORITY,
    WRITES,
    FILES
  }

  public final String name;

  /** The words after `up`. */
  public final List<String> arguments;

  public JobCluster.Stage stage = JobCluster.Stage.K3S;
  Consumer<JobCluster> preparation = cluster -> {};
  Consumer<JobCluster> whileItRuns = cluster -> {};
  Consumer<JobCluster> afterwards = cluster -> {};
  public Optional<String> answer = Optional.empty();
  boolean changesCluster;
  public boolean endsK3s;
  public final List<Integer> leaving = new ArrayList<>();
  public final Map<BadDay, String> senseless = new EnumMap<>(BadDay.class);

  private final Map<Cost, String> warnings = new EnumMap<>(Cost.class);
  private BiPredicate<JobCluster, String> middle;
  private BiPredicate<JobCluster, List<Integer>> done;

  public JobRow(String name, String arguments) {
    this.name = name;
    this.arguments = Stream.of(arguments.split(" ")).filter(word -> !word.isEmpty()).toList();
  }

  /** Starts from a cluster that is not complete yet, and so has no agent. */
  JobRow from(JobCluster.Stage stage) {
    this.stage = stage;
    return changingCluster().without(BadDay.AGENT_OFF, "no agent before K3s");
  }

  JobRow after(Consumer<JobCluster> preparation) {
    this.preparation = preparation;
    return this;
  }

  /** Sets what the owner does while the command runs. It is called again and again. */
  JobRow meanwhile(Consumer<JobCluster> action) {
    this.whileItRuns = action;
    return this;
  }

  /** Sets what the owner does after the command, before all Pis are switched on. */
  JobRow then(Consumer<JobCluster> action) {
    this.afterwards = action;
    return this;
  }

  /** Runs the command on a terminal, where the owner gives this answer. */
  JobRow answering(String answer) {
    this.answer = Optional.of(answer);
    return this;
  }

  /** Marks a job that leaves another cluster than the next cell needs. */
  JobRow changingCluster() {
    this.changesCluster = true;
    return this;
  }

  /** Names the hosts that the job takes out of the cluster. */
  JobRow removing(Integer... hosts) {
    leaving.addAll(List.of(hosts));
    return changingCluster();
  }

  JobRow endingK3s() {
    this.endsK3s = true;
    return this;
  }

  JobRow without(BadDay day, String reason) {
    senseless.put(day, reason);
    return this;
  }

  /** Allows these costs if the command prints the warning. */
  JobRow warning(String words, Cost... costs) {
    Stream.of(costs).forEach(cost -> warnings.put(cost, words));
    return this;
  }

  /** Sets the moment at which a member or the laptop dies: when the output has this pattern. */
  JobRow middle(String pattern) {
    Predicate<String> isPrinted = Pattern.compile(pattern).asPredicate();
    this.middle = (cluster, output) -> isPrinted.test(output);
    return this;
  }

  JobRow middle(Predicate<JobCluster> state) {
    this.middle = (cluster, output) -> state.test(cluster);
    return this;
  }

  JobRow done(Predicate<JobCluster> state) {
    this.done = (cluster, meant) -> state.test(cluster);
    return this;
  }

  /** The job is done if this shell command succeeds on each of these hosts that was meant. */
  JobRow doneOn(List<Integer> hosts, String test) {
    this.done =
        (cluster, meant) ->
            hosts.stream().filter(meant::contains).allMatch(host -> cluster.holds(host, test));
    return this;
  }

  public boolean hasWarnedOf(Cost cost, String output) {
    return warnings.containsKey(cost) && output.contains(warnings.get(cost));
  }

  boolean isInTheMiddle(JobCluster cluster, String output) {
    return middle.test(cluster, output);
  }

  /**
   * @param meant the hosts that the command was about
   */
  boolean isDone(JobCluster cluster, List<Integer> meant) {
    return done.test(cluster, meant);
  }
}
