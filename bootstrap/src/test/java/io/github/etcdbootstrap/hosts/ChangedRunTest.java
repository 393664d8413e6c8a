package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.StubCheckout;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How `./test --changed` runs tests, and what it remembers. */
@Tag(TestClasses.EXTENDED)
class ChangedRunTest {
  private static final String RUN = "./test --changed";

  private StubCheckout checkout;

  @BeforeEach
  void makeCheckout(@TempDir Path folder) {
    checkout = new StubCheckout(folder);
  }

  @Test
  void aPageNeedsOnlyTheUnitTestsThatReadPages() {
    checkout.shell("echo more >>docs/page.md; " + RUN + "; test ! -e ../prepared").expect(0);

    assertThat(checkout.calls()).singleElement().asString().endsWith(" test -Dtest=PageTest");
  }

  @Test
  void remembersAPassUntilAFileOfThatTestChanges() {
    checkout.shell("rm sh/a/one sh/b/two; " + RUN).expect(0);

    assertThat(checkout.calls())
        .hasSize(4)
        .anyMatch(call -> call.contains("-Dit.test=QuickHostsTest -Dpart=none() "))
        .anyMatch(call -> call.matches(".*=MediumHostsTest .* -Dsample.seed=\\d+"));
    assertThat(checkout.planAfter("git commit -qam gone", "HEAD~1")).isEmpty();
    assertThat(checkout.planAfter("touch sh/b/new", "HEAD~1"))
        .containsExactly("unit", "OtherHostsTest");
    assertThat(checkout.planAfter("rm sh/b/new test-fixtures/stick", "HEAD~1"))
        .contains("MediumHostsTest");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 | echo 'Tests run: 2, Failures: 1, Errors: 0, Skipped: 0'; exit 1",
        "1 | echo 'Tests run: 0, Failures: 0, Errors: 0, Skipped: 0'; exit",
        "1 | exit",
        "3 | echo 'NOT RUN: OtherHostsTest: no root'"
      })
  void remembersNothingButAPass(int exit, String maven) {
    checkout.answer("OtherHostsTest", maven);

    checkout.shell("rm sh/b/two; " + RUN).expect(exit);

    assertThat(checkout.planAfter("")).containsExactly("build", "OtherHostsTest");
  }

  @Test
  void beginsALineWithTheVerdictOnAFailedTest() {
    checkout.answer("OtherHostsTest", "printf 'no line break'; exit 1");

    assertThat(checkout.shell("rm sh/b/two; " + RUN).expect(1).out())
        .contains("no line break\nfailed ");
  }

  @Test
  void remembersNoPassOnAFileThatWasEditedMeanwhile() {
    checkout.answer("OtherHostsTest", "touch sh/b/new");

    checkout.shell("rm sh/b/two; " + RUN).expect(0);

    assertThat(checkout.planAfter("rm sh/b/new")).containsExactly("build", "OtherHostsTest");
  }

  @Test
  void onABusyMachineRunsOneAtATimeAndStopsAtTheFirstFailure() {
    checkout.answer("QuickHostsTest", "sleep 1; exit 1");

    Result result = checkout.shell("echo 50.00 >../load; rm sh/a/one; " + RUN).expect(1);

    assertThat(checkout.calls()).hasSize(2);
    assertThat(result.out()).contains("FAILED: QuickHostsTest@usual, at a load of 50");
    assertThat(result.lastLine()).endsWith("./test --all SlowHostsTest MediumHostsTest");
  }

  @Test
  void endsWithTheCommandThatRunsWhatWasLeftOut() {
    String last = checkout.shell("rm sh/a/one; " + RUN).expect(0).lastLine();
    assertThat(checkout.calls()).noneMatch(call -> call.contains("SlowHostsTest"));

    checkout.shell(last.substring(last.indexOf("./test"))).expect(0);

    assertThat(checkout.calls()).last().asString().contains("SlowHostsTest");
  }

  @Test
  void onASlowMachineStartsNoTestThatWouldEndTooLate() {
    checkout.answer("package", "touch -d '12 minutes ago' bootstrap/target/runner/begun");

    Result result = checkout.shell("rm sh/a/one; " + RUN).expect(0);

    assertThat(checkout.calls()).last().asString().contains("QuickHostsTest");
    assertThat(result.lastLine()).endsWith("./test --all SlowHostsTest MediumHostsTest");
  }

  @Test
  void runsTwoTestsForEachCore() {
    checkout.answer("QuickHostsTest", "until [ -e ../second ]; do sleep 0.1; done; touch ../ended");
    checkout.answer("OtherHostsTest", "sleep 1; touch ../second ../ended");
    checkout.answer("MediumHostsTest", "[ -e ../ended ] || exit 1");

    checkout.shell("rm sh/a/one sh/b/two; " + RUN).expect(0);
  }

  @Test
  void aSignalEndsMavenAndKeepsWhatHasPassed() {
    checkout.answer("OtherHostsTest", "echo $$ >../maven; exec sleep 600");
    String stop =
        """
        rm sh/b/two
        ./test --changed &
        until [ -s ../maven ]; do sleep 0.1; done
        kill $!
        while grep -qs '^State:.[^Z]' /proc/$(cat ../maven)/status; do sleep 0.1; done
        wait $!
        """;

    checkout.shell(stop).expect(130);

    assertThat(checkout.planAfter("")).containsExactly("build", "OtherHostsTest");
  }

  @Test
  void saysThatANewerJdkDoesNotCheckTheFormat() {
    assertThat(checkout.shell("rm docs/page.md; JDK=21 " + RUN).expect(0).out())
        .contains("warning: format and lint were not checked");
  }
}
