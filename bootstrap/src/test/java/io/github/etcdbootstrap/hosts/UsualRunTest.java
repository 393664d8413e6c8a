package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.StubCheckout;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what plain `./test` prints. Each of its four steps with cases has one that passes. */
@Needs({"bash", "git"})
class UsualRunTest {
  private static final String FAILING_MAVEN =
      """
      report %s bad <<'XML'
        <testcase name="breaks" classname="x.PodTest" time="0.1">
          <failure message="first line&#10;second line" type="Error"><![CDATA[Error: first line
      second line
      ]]></failure>
          <system-out><![CDATA[noise
          <error message="only printed"/>
      ]]></system-out>
        </testcase>
        <testcase name="waits" classname="x.PodTest" time="0">
          <skipped/>
        </testcase>
      XML
      exit 1
      """;

  private StubCheckout checkout;

  @BeforeEach
  void makeCheckout(@TempDir Path folder) {
    checkout = new StubCheckout(folder);
  }

  @Test
  void printsALineForEachStepAndLogsTheRest() {
    Result result = checkout.shell("./test").expect(0);

    assertThat(result.lines()).hasSize(9).endsWith("4 passed, 0 failed, 0 skipped");
    assertThat(result.err()).isEmpty();
    assertThat(checkout.calls()).hasSize(5).allMatch(call -> call.contains(" -Dall-tests "));
    checkout.shell("grep 'Tests run' bootstrap/target/runner/usual/unit.log").expect(0);
  }

  @ParameterizedTest
  @CsvSource({
    "test, surefire, mvn -pl bootstrap test -Dtest=PodTest",
    "failsafe:verify, failsafe, ./test --all PodTest@usual"
  })
  void printsAFailureAndForgetsItInTheNextRun(String argument, String reports, String again) {
    checkout.answer(argument, FAILING_MAVEN.formatted(reports));

    assertThat(checkout.shell("./test").expect(1).lines())
        .containsSequence(
            "  PodTest#breaks",
            "    Error: first line",
            "    second line",
            "  To repeat it: " + again)
        .endsWith("4 passed, 1 failed, 1 skipped");

    checkout.shell("rm ../answers/*; ./test").expect(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          test-fixtures/prepare.sh | echo why; false; true                     | 0 passed, 1 failed, 0 skipped
          test-fixtures/shellcheck | echo why; exit 1                          | 4 passed, 1 failed, 0 skipped
          ../answers/package       | printf why; exit 1                        | 0 passed, 1 failed, 4 skipped
          test-fixtures/bad-input  | echo why; echo 5 passed, 2 failed; exit 1 | 8 passed, 2 failed, 0 skipped
          packaging/selftest       | echo why; echo 0 passed, 0 failed         | 3 passed, 1 failed, 0 skipped
          packaging/selftest       | echo NOT RUN: why                         | 4 passed, 1 failed, 0 skipped
          """)
  void eachKindOfFailureShowsInTheVerdict(String file, String script, String verdict) {
    Result result = checkout.shell("echo '%s' >>%s; CI=true ./test".formatted(script, file));

    assertThat(result.expect(1).out()).contains("why").endsWith("\n" + verdict + "\n");
  }

  @Test
  void withoutRootTheStepsOnHostsCountAsSkipped() {
    String noRoot = "can_run_hosts() { false; }; missing_hosts() { echo NOT RUN: hosts >&2; }";

    Result result =
        checkout.shell("echo '%s' >>test-fixtures/prepare.sh; ./test".formatted(noRoot));

    assertThat(result.expect(0).lines())
        .endsWith("NOT RUN: hosts", "1 passed, 0 failed, 3 skipped");
  }
}
