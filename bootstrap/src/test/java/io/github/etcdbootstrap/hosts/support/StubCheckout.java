package io.github.etcdbootstrap.hosts.support;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A small git repository with the real `./test --changed`, a table of its own, and a stub for
 * Maven. The machine has one core and no load.
 */
public final class StubCheckout {
  private static final String SET_UP =
      """
      mkdir -p test-fixtures/etcd sh/a sh/b docs $TESTS/hosts/support ../bin ../answers
      cp $TOP/test $TOP/.gitignore .
      cp -r $TOP/test-fixtures/changed* $TOP/test-fixtures/parts.sh test-fixtures/
      echo 'touch ../prepared' >test-fixtures/prepare.sh
      echo '#!/bin/sh' >test-fixtures/etcd/release
      cat >test-fixtures/changed.d/table <<'END'
      sh/a/ : SlowHostsTest QuickHostsTest@usual
          update.MEMBER_OFF
      sh/b/ : OtherHostsTest
      sh/b/special : QuickHostsTest
      test-fixtures/stick : OtherHostsTest
      END
      printf '%s\\n' '1 QuickHostsTest@usual' '5 unit' '20 SlowHostsTest' >test-fixtures/changed.d/minutes
      for file in sh/a/one sh/b/two sh/b/special docs/page.md test-fixtures/stick; do echo $file >$file; done
      echo '"docs/page.md"' >$TESTS/PageTest.java
      echo 'Pod' >$TESTS/PodTest.java
      echo '"docs/page.md"' >$TESTS/hosts/SlowHostsTest.java
      echo 'import x.hosts.support.Laptop;' >$TESTS/hosts/OtherHostsTest.java
      echo 'new Pod()' >$TESTS/hosts/support/Laptop.java
      echo 'class Pod' >$TESTS/hosts/support/Pod.java

      # Notes its arguments, and runs the script in answers/ that is named after one of them.
      cat >../bin/mvn <<'END'
      #!/bin/sh
      case $* in *--version) echo "Java version: ${JDK-17}.0.1"; exit ;; esac
      echo "$*" >>../calls
      for word; do
        if [ -f "../answers/${word##*=}" ]; then . "../answers/${word##*=}"; fi
      done
      echo '[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0'
      END
      printf '#!/bin/sh\\necho 1\\n' >../bin/nproc
      chmod +x ../bin/* test-fixtures/etcd/release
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
    String start = "set -e; mkdir -p \"$0\"; cd \"$0\"\n";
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
    return shell(script + "\n./test --changed --plan " + rev).expect(0).lines().stream()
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
