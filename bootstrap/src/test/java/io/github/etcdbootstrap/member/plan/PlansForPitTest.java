package io.github.etcdbootstrap.member.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the stories and the random facts as two tests that end at the first difference, for
 * `test-fixtures/mutate`. PIT restarts JUnit for each case of a class, which would take a minute
 * for each survivor.
 */
@Tag(TestClasses.EXTENDED)
class PlansForPitTest {
  @Test
  void allStoriesHaveTheirPlans() {
    PlanStoriesTest.stories()
        .forEach(story -> Golden.check("plans/" + story.file() + ".txt", story.text()));
  }

  @Test
  void theFirstRowThatFitsDecides() {
    MembershipInvariantsTest.planEach(
        (example, plan) ->
            assertThat(PlannedAction.of(plan)).isEqualTo(new ExpectedDecision(example).action()));
  }
}
