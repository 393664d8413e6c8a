package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.hosts.support.JobRow;
import io.github.etcdbootstrap.hosts.support.Jobs;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A row of the table of jobs, on the fleet in memory. The command, its answer and what it may cost
 * come from the row for the test hosts.
 */
final class FleetJob {
  final JobRow row;
  String line;
  Consumer<ModelFleet> preparation = fleet -> {};
  Consumer<ModelFleet> whileItRuns = fleet -> {};
  Consumer<ModelFleet> afterwards = fleet -> {};
  BiPredicate<ModelFleet, List<Integer>> done;
  Optional<FleetJob> back = Optional.empty();

  /** True if Pis are meant to be off or erased when the command ends. */
  boolean leavesPisDown;

  /** True for the exceptions to the rule that K3s stops on one server at a time. */
  boolean interruptsK3s;

  /** True if the job cannot succeed, so that only the way back leads out. */
  boolean isMistake;

  /** The lasting faults that may stop it. */
  Predicate<SickPi> obstacles = SickPi.NONE;

  private FleetJob(JobRow row) {
    this.row = row;
    String words = String.join(" ", row.arguments);
    this.line = words.matches("(cluster|host|volume) .*") ? words : ("up " + words).strip();
  }

  static FleetJob onHostsToo(String name) {
    return new FleetJob(
        Jobs.all().stream().filter(row -> row.name.equals(name)).findFirst().orElseThrow());
  }

  static FleetJob of(String name, String arguments) {
    return new FleetJob(new JobRow(name, arguments));
  }

  /** Says that this word of the command is a file in the owner's folder. */
  FleetJob withFile(String word) {
    line = line.replace(" " + word, " ~/" + word);
    return this;
  }

  FleetJob after(Consumer<ModelFleet> work) {
    preparation = work;
    return this;
  }

  FleetJob meanwhile(Consumer<ModelFleet> work) {
    whileItRuns = work;
    return this;
  }

  FleetJob then(Consumer<ModelFleet> work) {
    afterwards = work;
    return this;
  }

  FleetJob done(Predicate<ModelFleet> state) {
    done = (fleet, meant) -> state.test(fleet);
    return this;
  }

  /** The job is done if this holds for each of these Pis that was meant. */
  FleetJob doneOn(List<Integer> pis, Predicate<ModelPi> state) {
    done = (fleet, meant) -> pis.stream().filter(meant::contains).map(fleet::pi).allMatch(state);
    return this;
  }

  FleetJob takenBackBy(FleetJob other) {
    back = Optional.of(other);
    return this;
  }

  FleetJob stoppedBy(Predicate<SickPi> faults) {
    obstacles = faults;
    return this;
  }

  FleetJob leavingPisDown() {
    leavesPisDown = true;
    return this;
  }

  FleetJob interruptingK3s() {
    interruptsK3s = true;
    return this;
  }

  FleetJob byMistake() {
    isMistake = true;
    return this;
  }

  @Override
  public String toString() {
    return row.name;
  }
}
