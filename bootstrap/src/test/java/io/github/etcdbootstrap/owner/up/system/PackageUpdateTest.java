package io.github.etcdbootstrap.owner.up.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.text.Spelled;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an update is judged by what apk would install. */
class PackageUpdateTest {
  private final ModelPi host = ModelFleets.bare().pi(1);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''   | change Upgrading alpine-release (3.19.1-r0 -> 3.20.0-r0) | leads to Alpine 3.20.*host update 3.20
          3.20 | change Upgrading alpine-release (3.19.1-r0 -> 3.21.0-r0) | leads to Alpine 3.21, not to 3.20
          3.20 | change Upgrading alpine-release (3.19.1-r0 -> 3.20.0_alpha1-r0) | leads to Alpine edge
          3.20 | change Upgrading musl (1-r0 -> 2-r0) | none of its repositories has Alpine 3.20
          ''   | from http://m/edge/community | takes packages from http://m/edge/community
          ''   | from http://m/latest-stable/community;index v3.21.0-1 [http://m/latest-stable/community] | not Alpine 3.19
          3.99 | unreachable HTTP 404 | can only be updated to 3.20
          3.20 | unreachable http://m/v3.20/main: HTTP 404 | wait until that repository has Alpine 3.20
          ''   | unreachable http://m/own: UNTRUSTED signature | cannot use.*UNTRUSTED signature.*/etc/apk/keys
          3.20 | change Upgrading alpine-release (3.19.1-r0 -> 3.20.0-r0);from http://m/v3.20/main | ''
          ''   | from http://m/v3.19/main http://m/edge/main;from @testing;from http://m/own/v1.0/main | ''
          """)
  void judgesThePlan(String typed, String plan, String problem) {
    host.answer(("update plan " + typed).strip(), 0, "alpine 3.19.1\n" + plan.replace(';', '\n'));

    assertThat(
            PackageUpdate.of(host.reached(), Optional.of(typed).filter(t -> !t.isEmpty()))
                .problems())
        .hasSize(problem.isEmpty() ? 0 : 1)
        .allMatch(
            found -> (found.cause() + Spelled.text(found.remedy())).matches(".*" + problem + ".*"));
  }

  private Machine machine() {
    return new Machine(host.reached(), true, Optional.empty());
  }

  private static SystemRequest updateTo(String release) {
    return new SystemRequest(Work.UPDATE, Optional.of(release), Optional.empty());
  }

  private Optional<PendingWork> task(String note, SystemRequest request) {
    return PendingWork.of(machine(), SystemNote.read("pi", note), request, Optional.empty());
  }

  @Test
  void leavesOutAMachineThatIsAhead() {
    host.report("system Alpine Linux v3.22");

    assertThat(task("unknown current", updateTo("3.21"))).isEmpty();
    assertThatThrownBy(
            () -> PendingWork.requireCurrentRelease(List.of(machine()), updateTo("3.21")))
        .hasMessageContaining("all machines run a later release");
  }

  @Test
  void ignoresTheInterruptedUpdateOfAnEarlierCard() {
    host.report("system Alpine Linux v3.18");
    host.answer("update plan 3.20", 0, "alpine 3.18.0\nunreachable timeout");
    host.answer(
        "update plan 3.19",
        0,
        "alpine 3.18.0\nchange Upgrading alpine-release (3.18.0-r0 -> 3.19.0-r0)");

    PendingWork update = task("unknown updating 3.20", updateTo("3.19")).orElseThrow();
    assertThat(update.problems()).isEmpty();
    assertThat(update.words()).startsWith("go to Alpine 3.19");
    assertThat(task("unknown updating 3.20", SystemRequest.NONE).orElseThrow().work())
        .isEqualTo(Work.NONE);
  }
}
