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

/** What plain `./test`, `--all` and `--long` do differently from `--changed`. */
@Tag(TestClasses.EXTENDED)
class RunnerTest {
  private StubCheckout checkout;

  @BeforeEach
  void makeCheckout(@TempDir Path folder) {
    checkout = new StubCheckout(folder);
  }

  @ParameterizedTest
  @CsvSource({
    "--all usual, shellcheck unit OtherHostsTest QuickHostsTest@usual",
    "--all up kills, build SlowHostsTest MediumHostsTest QuickHostsTest@up kills",
    "--all QuickHostsTest@up, build QuickHostsTest@up",
    "--long, build all-kills"
  })
  void selectsPartsAndTestsByName(String arguments, String tests) {
    assertThat(String.join(" ", checkout.plan(arguments))).isEqualTo(tests);
  }

  @Test
  void onlyLongRunsVariantsAndWholeTables() {
    addVariants();

    checkout.shell("./test --all up; ./test --long variants").expect(0);

    assertThat(checkout.calls())
        .filteredOn(call -> call.contains("-Dit.test="))
        .extracting(call -> call.replaceAll(".*-Dit.test=| -D(it.reports|tempDir)=\\S+|=\\d+$", ""))
        .containsExactlyInAnyOrder(
            "SlowHostsTest -Dpart=!alpine & !variants -Dsample.seed",
            "QuickHostsTest -Dpart=up & !variants -Dsample.seed",
            "SlowHostsTest -Dpart=!alpine",
            "MediumHostsTest -Dpart=!alpine");
  }

  @Test
  void variantsRunOnlyByName() {
    addVariants();

    assertThat(checkout.plan("--all MediumHostsTest")).containsExactly("build", "MediumHostsTest");
    assertThat(checkout.planAfter("rm sh/a/one; echo >>$TESTS/hosts/SlowHostsTest.java"))
        .containsExactly("unit", "QuickHostsTest@usual");
    assertThat(checkout.shell("./test --changed --plan").lastLine())
        .endsWith("./test --all SlowHostsTest SlowHostsTest@variants MediumHostsTest");
  }

  /** Makes one case of a class a variant, and all cases of another. */
  private void addVariants() {
    String edit =
        """
        echo '  @Tag("variants")' >>$TESTS/hosts/SlowHostsTest.java
        sed -i s/up/variants/ $TESTS/hosts/MediumHostsTest.java
        git commit -qam variants
        """;
    checkout.shell(edit).expect(0);
  }

  @Test
  void eachTestIsInOneShardWhateverThisMachineHasMeasured() {
    assertThat(checkout.plan("--all --shard 1/2"))
        .containsExactly("build", "SlowHostsTest", "MediumHostsTest", "OtherHostsTest");

    checkout.shell("./test --all --shard=1/2").expect(0);

    assertThat(checkout.plan("--all --shard 2/2"))
        .containsExactly("shellcheck", "unit", "QuickHostsTest", "kills")
        .isEqualTo(checkout.plan("--all"));
  }

  @Test
  void goesOnAfterAFailureAndContinuesOnlyOnTheSameFiles() {
    checkout.answer("package", "case $* in *skipTests*) ;; *) exit 1 ;; esac");

    assertThat(checkout.shell("./test --all").expect(1).lastLine()).startsWith("6 of 7 passed");

    assertThat(checkout.plan("--all")).containsExactly("unit");
    checkout.shell("echo more >>docs/page.md").expect(0);
    assertThat(checkout.plan("--all")).hasSize(7);
  }

  @Test
  void theLoadOfItsOwnTestsHoldsUpNoOther() {
    checkout.answer("MediumHostsTest", "echo 50.00 >../load; sleep 1");
    checkout.answer("OtherHostsTest", "touch ../third");
    checkout.answer(
        "SlowHostsTest", "timeout 30 sh -c 'until [ -e ../third ]; do sleep 0.1; done' || exit");

    checkout.shell("./test --all SlowHostsTest MediumHostsTest OtherHostsTest").expect(0);
  }

  @Test
  void anotherSeedIsAnotherSample() {
    String jar = "mkdir bootstrap/target; echo built >bootstrap/target/etcd-bootstrap.jar;";

    checkout
        .shell(jar + "for seed in 7 7 8; do SAMPLE_SEED=$seed ./test --all kills --no-build; done")
        .expect(0);

    assertThat(checkout.calls())
        .extracting(call -> call.replaceFirst(".*-Dkill.seed=(\\d+).*", "$1"))
        .containsExactly("7", "8");
  }

  @ParameterizedTest
  @CsvSource({
    "./test, package, echo NOT RUN: PodTest, 0",
    "./test, package, exit 1, 1",
    "./test, spotless:check, exit 1, 1",
    "./test, failsafe:verify, exit 1, 1",
    "CI=true ./test, package, echo NOT RUN: PodTest, 1",
    "CI=true ./test, failsafe:verify, echo NOT RUN: OtherHostsTest, 1",
    "CI=true ./test, package, echo NOT RUN: ListedTest, 0",
    "CI=true ./test --all unit, package, echo NOT RUN: PodTest, 1",
    "CI=true ./test --all unit, package, echo NOT RUN: ListedTest, 0"
  })
  void anUnlistedSkipIsAFailureInCi(String command, String goal, String maven, int exit) {
    checkout.answer(goal, maven);

    assertThat(checkout.shell(command).exit()).isEqualTo(exit);
  }

  @Test
  void adoptsTheOrphansOfATest() {
    checkout.answer(
        "package",
        """
        orphan=$(sleep 60 >/dev/null 2>&1 & echo $!)
        cut -d' ' -f4 /proc/$orphan/stat >../parent
        kill $orphan
        """);

    String runner = checkout.shell("./test --all unit & wait $!; echo $!").expect(0).lastLine();

    assertThat(checkout.shell("cat ../parent").lastLine()).isEqualTo(runner);
  }
}
