package io.github.etcdbootstrap.owner.up.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.ssh.NoAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SkipIfUnansweredTest {
  private static final HostFailure SILENT = new NoAnswer("etcd lists no nodes", "run it again");

  private final RecordedProgress view = new RecordedProgress();
  private final List<String> ran = new ArrayList<>();

  /** A step that ends a pass without a leader, or throws its failure. */
  private final class Named implements FleetStep {
    private final String name;
    private final Optional<HostFailure> failure;

    Named(String name, Optional<HostFailure> failure) {
      this.name = name;
      this.failure = failure;
    }

    @Override
    public StepPlan plan(Fleet fleet) {
      return StepPlan.changes(List.of(name), run(fleet));
    }

    @Override
    public Fleet run(Fleet fleet) {
      if (failure.isPresent()) {
        throw failure.get();
      }
      ran.add(name);
      return fleet.withoutLeader();
    }
  }

  private FleetStep steps(Optional<HostFailure> ofSecond) {
    return new SkipIfUnanswered(
        view,
        "checking K3s",
        List.of(
            new Named("first", Optional.empty()),
            new Named("second", ofSecond),
            new Named("third", Optional.empty())));
  }

  @Test
  void takesAllStepsThatGetTheirAnswers() {
    assertThat(steps(Optional.empty()).run(Fleet.unknown()).exit()).isZero();
    assertThat(ran).containsExactly("first", "second", "third");
    assertThat(view.said).isEmpty();
  }

  @Test
  void skipsAndNamesTheRestButKeepsWhatWasFoundBefore() {
    Fleet after = steps(Optional.of(SILENT)).run(Fleet.unknown());

    assertThat(after.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(after.hasLeader()).isFalse();
    assertThat(ran).containsExactly("first");
    assertThat(String.join("\n", view.said))
        .contains("checking K3s is left undone: etcd lists no nodes", "run it again");
  }

  @Test
  void plansTheRestAsUnknownAndLetsLaterStepsBePlanned() {
    StepPlan plan = steps(Optional.of(SILENT)).plan(Fleet.unknown());

    assertThat(plan.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(plan.lines()).hasSize(2).startsWith("first");
    assertThat(plan.lines().get(1)).contains("checking K3s is unknown: etcd lists no nodes");
    assertThat(plan.after()).isPresent();
  }

  @Test
  void passesOtherFailuresOn() {
    HostFailure full = new HostFailure("the card is full", "make room");

    assertThatThrownBy(() -> steps(Optional.of(full)).run(Fleet.unknown())).isSameAs(full);
  }
}
