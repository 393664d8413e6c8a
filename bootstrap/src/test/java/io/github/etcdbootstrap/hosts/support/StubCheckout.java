package io.github.etcdbootstrap.hosts.support;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A small git repository with the real `./test`, tests of its own, and a stub for Maven. The
 * machine has one core and no load.
 */
public final class StubCheckout {
  private static final String SET_UP =
      """
      mkdir -p test-fixtures/etcd packaging sh/a sh/b sh/lib docs $TESTS/hosts/support ../bin ../answers
      cp $TOP/test $TOP/.gitignore .
      cp -r $TOP/test-fixtures/{runner*,subreaper} test-fixtures/
      printf '%s() { :; }\\n' say can_run_hosts can_cut_power >test-fixtures/prepare.sh
      echo 'touch ../prepared' >>test-fixtures/prepare.sh
      stubs=(test-fixtures/{etcd/release,shellcheck,bad-input} packaging/selftest)
      for file in "${stubs[@]}"; do printf '#!/bin/sh\\necho 1 passed, 0 failed\\n' >$file; done
      cat >test-fixtures/runner.d/suites.sh <<'END'
      suite shellcheck --all usual test-fixtures/shellcheck
      suite unit --all usual unit_tests
      suite kills --all kills kill_hosts 1
      covers kills 'sh/k*'
      suite all-kills --long kills kill_hosts 100
      END
      printf '%s\\n' '1 QuickHostsTest@usual build' '5 unit kills' '6 MediumHostsTest' '20 SlowHostsTest' \\
        >test-fixtures/runner.d/minutes
      echo ListedTest >test-fixtures/runner.d/may-skip
      for file in sh/a/one sh/b/special docs/page.md test-fixtures/stick; do echo $file >$file; done
      echo '# include functions' >sh/b/two
      echo '"docs/page.md"' >$TESTS/PageTest.java
      echo 'Pod' >$TESTS/PodTest.java
      class() { printf '%s\\n' "${@:2}" >$TESTS/hosts/$1HostsTest.java; }
      class Slow '@Tag("up")' '@Covers("sh/a/")' '"docs/page.md"'
      class Medium '@Tag("up")' '@Covers({"sh/a/", "README.md"})'
      class Quick '@Covers(value = "sh/b/special", usual = "sh/a/")' '  @Test' '  @Test' '  @Tag("up")'
      class Other 'import x.hosts.support.Laptop;' '@Covers({"sh/b/", "test-fixtures/stick"})'
      echo 'new Pod()' >$TESTS/hosts/support/Laptop.java
      echo 'class Pod' >$TESTS/hosts/support/Pod.java

      # Notes its arguments, and runs the script in answers/ that is named after one of them.
      cat >../bin/mvn <<'END'
      #!/bin/sh
      case $* in *--version) echo "Java version: ${JDK-17}.0.1"; exit ;; esac
      echo "$*" >>../calls
      report() { mkdir -p bootstrap/target/$1-reports; cat >bootstrap/target/$1-reports/TEST-$2.xml; }
      case $* in
        *skipTests* | *test.skip*) ;;
        *bootstrap*package | *left.out=*test) echo '<testcase name="a"/>' | report surefire good ;;
        *failsafe:verify) echo '<testcase name="a"/>' | report failsafe good ;;
      esac
      for word; do
        if [ -f "../answers/${word##*=}" ]; then . "../answers/${word##*=}"; fi
      done
      echo '[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0'
      END
      printf '#!/bin/sh\\necho 1\\n' >../bin/nproc
      chmod +x ../bin/* "${stubs[@]}"
      echo 0.10 >../load
      git init -qb main . && git add . && git commit -qm first
      """;

  private final Path folder;

  public StubCheckout(Path folder) {
    this.folder = folder;
    shell(SET_UP).expect(0);
  }

  /** Runs a script at the top of the checkout. `$TESTS` is the top package of its tests. */
  public Result shell(String script) {
    Map<String, String> environment =
        Map.of(
            "TOP", Path.of("..").toAbsolutePath().normalize().toString(),
            "TESTS", "bootstrap/src/test/java/x",
            "PATH", folder.resolve("bin") + ":" + System.getenv("PATH"),
            "LOADAVG", folder.resolve("load").toString(),
            "GIT_CONFIG_GLOBAL", "/dev/null",
            "GIT_AUTHOR_NAME", "test",
            "GIT_COMMITTER_NAME", "test",
            "EMAIL", "test@example.org");
    String start = "set -e; unset CI SAMPLE_SEED; mkdir -p \"$0\"; cd \"$0\"\n";
    return LocalCommand.run(
        environment,
        Duration.ofMinutes(5),
        List.of("bash", "-c", start + script, folder.resolve("checkout").toString()));
  }

  /** Runs a script, and returns the tests that `--plan` lists afterwards. */
  public List<String> planAfter(String script) {
    return planAfter(script, "");
  }

  public List<String> planAfter(String script, String rev) {
    shell(script).expect(0);
    return plan("--changed " + rev);
  }

  public List<String> plan(String arguments) {
    return shell("./test " + arguments + " --plan").expect(0).lines().stream()
        .filter(line -> line.matches(" *\\d+ min  .*"))
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .toList();
  }

  /** Lets Maven run a script when it is called for this class or goal. */
  public void answer(String test, String script) {
    shell("cat >../answers/%s <<'END'\n%s\nEND".formatted(test, script)).expect(0);
  }

  /** Returns the arguments of each call of Maven. */
  public List<String> calls() {
    return shell("touch ../calls; cat ../calls").lines();
  }
}
