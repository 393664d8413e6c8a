package io.github.etcdbootstrap.owner.up.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HostSurveyTest {
  private final ModelFleet fleet = ModelFleets.bare();
  private final List<String> done = ReachedHosts.changesIn(fleet);
  private final RecordedProgress progress = new RecordedProgress();
  private final List<ModelPi> hosts = fleet.pis.subList(0, 3);

  private boolean take() {
    List<ReachedHost> reached = hosts.stream().map(ModelPi::reached).collect(Collectors.toList());
    Collections.reverse(reached);
    HostSurvey survey = new HostSurvey(reached, List.of());
    return !survey.locked(progress).equals(survey);
  }

  /** Two machines that lock in different orders could wait for each other. */
  @Test
  void locksHostsInTheSameOrderEverywhere() {
    assertThat(take()).isFalse();
    assertThat(done).containsExactly("x-k3s-m-1 lock", "x-k3s-m-2 lock", "x-k3s-m-3 lock");
    assertThat(progress.said).isEmpty();
  }

  @Test
  void suspectsThisMachineOnlyIfNoHostAnswers() {
    Destination to = Destination.of("root@192.168.7.11");
    HostSurvey.Missing silent = new HostSurvey.Missing(to, new Problem("no route", ""), true);
    HostSurvey.Missing rejecting = new HostSurvey.Missing(to, new Problem("denied", ""));
    new HostSurvey(List.of(hosts.get(1).reached()), List.of(silent)).requireAnyAnswer();
    new HostSurvey(List.of(), List.of(silent, rejecting)).requireAnyAnswer();

    assertThatThrownBy(new HostSurvey(List.of(), List.of(silent))::requireAnyAnswer)
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("no Pi answers from this machine: no route");
  }

  @Test
  void saysThatItWaitsForAnotherUp() {
    hosts.get(1).answer("lock.*", 0, "busy\nlocked\n");
    assertThat(take()).isTrue();
    assertThat(progress.said)
        .containsExactly(
            "192.168.7.12: " + Phrases.WAITING_FOR_ANOTHER_UP_TO_FINISH + " (0:00 min of 24 h)");
  }
}
