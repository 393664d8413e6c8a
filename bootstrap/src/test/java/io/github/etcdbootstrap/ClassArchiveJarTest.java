package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The launcher's archive of classes on the owner's machine never changes what a command does.
 * `-Dlauncher.java=FOLDER` tries another Java.
 */
@Tag("input")
@Covers("packaging/*")
class ClassArchiveJarTest {
  private static final Duration LONGEST = Duration.ofMinutes(3);
  private static final String JAVA =
      System.getProperty("launcher.java", System.getProperty("java.home"));
  private static final String LOG = "-Xlog:class+load:file=loaded:none:filecount=0";

  @TempDir private static Path home;
  private static String help;

  @BeforeAll
  static void letTheSecondRunMakeIt() throws IOException {
    Path lib = Files.createDirectories(home.resolve("lib/etcd-bootstrap"));
    Files.copy(Path.of("target/etcd-bootstrap.jar"), lib.resolve("etcd-bootstrap.jar"));
    Path bin = Files.createDirectories(home.resolve("bin"));
    Files.copy(Path.of("../packaging/etcd-bootstrap"), bin.resolve("etcd-bootstrap"));
    help = shell("sh bin/etcd-bootstrap status --help").expect(0).out();
    // The help loads too few classes to be worth an archive.
    shell("yes '# /' | head -n 3000 >>$(echo $CLASSES/*.list)").expect(0);
    assertThat(runsFromArchive()).isFalse();
    Wait.until(
        "there is an archive",
        LONGEST,
        () -> shell("ls $CLASSES/*.jsa && ! ls $CLASSES/*.list").exit() == 0);
    assertThat(runsFromArchive()).isTrue();
    shell("chmod u+w $CLASSES/* && mkdir good && cp -a cache lib good").expect(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "yes | dd of=$(echo $CLASSES/*.jsa) bs=1000 seek=1000 count=3000 conv=notrunc",
        "truncate -s 3000000 $CLASSES/*.jsa",
        "touch -d yesterday lib/*/*.jar",
        // Only the JVM notices this other JAR.
        "jar=$(echo lib/*/*.jar); echo | cat - good/$jar >$jar && touch -r good/$jar $jar",
        "rm -r cache && touch cache"
      })
  void aBadArchiveIsNotUsed(String fault) throws IOException {
    shell("rm -r cache lib && cp -a good/* . && " + fault).expect(0);
    assertThat(runsFromArchive()).isFalse();
  }

  private static boolean runsFromArchive() throws IOException {
    Result ran = shell("_JAVA_OPTIONS=" + LOG + " sh bin/etcd-bootstrap status --help").expect(0);
    assertThat(ran.out()).startsWith("Usage: ").isEqualTo(help);
    assertThat(ran.err().lines()).allMatch(line -> line.endsWith(LOG));
    return Files.readString(home.resolve("loaded")).contains(".cli.Main source: shared");
  }

  private static Result shell(String line) {
    Map<String, String> environment =
        Map.of(
            "HOME",
            home.toString(),
            "XDG_CACHE_HOME",
            home + "/cache",
            "CLASSES",
            "cache/etcd-bootstrap/classes",
            "PATH",
            JAVA + "/bin:/usr/bin:/bin");
    return LocalCommand.run(environment, LONGEST, List.of("sh", "-c", "cd && " + line));
  }
}
