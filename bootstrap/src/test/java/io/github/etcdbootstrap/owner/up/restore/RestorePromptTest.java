package io.github.etcdbootstrap.owner.up.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which restores need a confirmation. */
class RestorePromptTest extends RestoreDecisionFixture {
  private static final RestoreChoice.Source YESTERDAY =
      new RestoreChoice.Source(
          "x.db", false, Optional.of(Instant.parse("2026-12-21T16:00:00Z")), Optional.empty());

  private boolean isConfirmed(
      HostSurvey survey, RestoreChoice.Source source, boolean yes, boolean terminal) {
    return prompt(survey, source).isConfirmed(progress, yes, terminal);
  }

  private RestorePrompt prompt(HostSurvey survey, RestoreChoice.Source source) {
    OldVoters voters = new OldVoters(spec, survey.hosts(), upSeed().history());
    UnreachedMembers silent = UnreachedMembers.of(spec, voters, survey, gone);
    return new RestorePrompt(spec, survey, silent, Optional.of("x.db"), source, false, NEXT, NOW);
  }

  @Test
  void asksForTheNameOfARunningClusterEvenWithYes() {
    hosts.forEach(ReachedHosts::reportHealthy);
    assertThat(isConfirmed(survey(3), YESTERDAY, true, false)).isFalse();
    assertThat(said())
        .first()
        .asString()
        .startsWith(
            "The etcd cluster \"k3s-edge\" is running. This restores the state of 2026-12-21 ")
        .endsWith("; everything written in the 9 h since is lost.");

    assertThat(isConfirmed(survey(3), YESTERDAY, true, true)).isFalse();
    assertThat(said()).contains("To continue, type the name of the cluster, k3s-edge:");
    progress.yes = true;
    assertThat(isConfirmed(survey(3), YESTERDAY, false, true)).isFalse();
    progress.typed = "k3s-edge";
    assertThat(isConfirmed(survey(3), YESTERDAY, false, true)).isTrue();
  }

  @Test
  void asksForTheNameIfTheOtherHostsMayRunTheCluster() {
    assertThat(isConfirmed(survey(1), YESTERDAY, true, false)).isFalse();
    assertThat(String.join("\n", said()))
        .contains("x-k3s-m-2, x-k3s-m-3 cannot be reached")
        .endsWith("etcd-bootstrap cluster restore x.db --lost x-k3s-m-2 --lost x-k3s-m-3 --yes");
    gone.addAll(List.of("x-k3s-m-2", "x-k3s-m-3"));
    assertThat(isConfirmed(survey(1), YESTERDAY, true, false)).isTrue();
    assertThat(isConfirmed(survey(3), YESTERDAY, true, false))
        .as("all hosts have new cards")
        .isTrue();
    assertThat(isConfirmed(survey(3), YESTERDAY, false, false)).isFalse();
  }

  @Test
  void refusesToRestoreFromOneHostIfAMajorityHasItsData() {
    hosts.forEach(host -> host.report(DATA));
    RestoreChoice.Source own =
        new RestoreChoice.Source("x-k3s-m-1", true, Optional.empty(), Optional.empty());
    assertThat(Spelled.text(MessageText.of(prompt(survey(3), own).refusal().orElseThrow())))
        .contains("a quorum of members has its data", "etcd-bootstrap up");
  }
}
