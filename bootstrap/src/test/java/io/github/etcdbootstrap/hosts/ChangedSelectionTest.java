package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.hosts.support.StubCheckout;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which tests `./test --changed` selects. */
@Tag(TestClasses.EXTENDED)
class ChangedSelectionTest {
  private StubCheckout checkout;

  @BeforeEach
  void makeCheckout(@TempDir Path folder) {
    checkout = new StubCheckout(folder);
  }

  @Test
  void aPlanListsTheQuickestTestsFirstAndChangesNothing() {
    String state = "find .. -type f | sort | xargs cksum";
    String before = checkout.shell("echo new >sh/a/new; " + state).out();

    assertThat(checkout.shell("./test --changed --plan").expect(0).lines())
        .endsWith(
            "   5 min  unit",
            "   1 min  QuickHostsTest@usual",
            "   6 min  MediumHostsTest",
            "Expect about 12 min on this machine.",
            "Left out, for about 20 min more: ./test --all SlowHostsTest");
    assertThat(checkout.shell(state).out()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo more >>sh/b/two",
        "echo more >>sh/b/two; git add .",
        "git checkout -qb topic; echo more >>sh/b/two; git commit -qam more",
        "touch 'sh/b/with a space'",
        "chmod +x sh/b/two",
        "rm sh/b/two",
        "touch sh/lib/functions",
        "git mv sh/b/two elsewhere",
        "echo more >>test-fixtures/stick",
        "echo more >>$TESTS/hosts/OtherHostsTest.java",
        "echo more >>$TESTS/hosts/support/Pod.java"
      })
  void eachKindOfChangeCounts(String change) {
    assertThat(checkout.planAfter(change)).containsExactly("unit", "OtherHostsTest");
  }

  @ParameterizedTest
  @CsvSource({
    "touch sh/b/two, ''",
    "echo more >>docs/page.md, pages",
    "echo more >>$TESTS/PodTest.java, unit",
    "rm $TESTS/hosts/OtherHostsTest.java, unit",
    "touch README.md, pages build MediumHostsTest",
    "touch sh/kill, unit kills",
    "touch new.sh, shellcheck unit",
    "echo more >>sh/b/special, unit OtherHostsTest QuickHostsTest",
    "rm sh/b/special sh/a/one, unit OtherHostsTest QuickHostsTest"
  })
  void selectsNoMoreThanIsNeeded(String change, String tests) {
    assertThat(String.join(" ", checkout.planAfter(change))).isEqualTo(tests);
  }

  @Test
  void anEditedClassComesBeforeQuickerTests() {
    assertThat(checkout.planAfter("rm sh/b/special; echo >>$TESTS/hosts/MediumHostsTest.java"))
        .containsExactly("unit", "MediumHostsTest", "OtherHostsTest");
  }

  @Test
  void leavesOutWhatOthersHaveCommittedToRev() {
    String branches =
        "git checkout -qb theirs; git rm -q sh/a/one; git commit -qm theirs;"
            + " git checkout -q main; git rm -q sh/b/two; git commit -qm ours";

    assertThat(checkout.planAfter(branches, "theirs")).containsExactly("unit", "OtherHostsTest");
  }

  @ParameterizedTest
  @CsvSource({
    "./test --changed nowhere, \"nowhere\" is not a commit",
    "./test --changed \"\", \"\" is not a commit",
    "./test --changed HEAD:test, is not a commit",
    "./test --changed $(git commit-tree -m other HEAD:), has no history in common",
    "./test --changed main HEAD, takes one commit",
    "./test --changed --dry, has no option --dry",
    "./test --all up nowhere, has no part or test \"nowhere\"",
    "./test --all --shard 3/2, not \"3/2\"",
    "./test --all --shard, --shard takes I/N",
    "./test --all --no-build, which is missing",
    "SAMPLE_SEED=x ./test --long, not a number",
    "rm -rf .git; ./test --changed, git cannot tell"
  })
  void wrongInputGetsACauseAndARemedy(String command, String cause) {
    assertThat(checkout.shell(command).expect(2).err())
        .startsWith("error: ")
        .contains(cause, "\n  do: ")
        .hasLineCount(2);
  }
}
