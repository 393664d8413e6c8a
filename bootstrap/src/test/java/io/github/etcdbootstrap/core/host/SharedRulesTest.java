package io.github.etcdbootstrap.core.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.program.Program;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the rules that exist both in Java and in a script, which has to work without a JVM. */
@Needs(Needs.LINUX)
class SharedRulesTest {
  /** Returns the first group of a pattern in a script. */
  private static String find(String script, String pattern) {
    Matcher found = Pattern.compile("(?m)" + pattern).matcher(Program.resource(script).text());
    assertThat(found.find()).as("%s in %s", pattern, script).isTrue();
    return found.group(1);
  }

  @Test
  void aHostPrintsEachFileThatAllSeedsShare() {
    String names = find("/sh/ssh/print-seed", "^for file in (.*); do").replace(' ', ',');
    assertThat(SeedFile.names(file -> file.isOnMembers() && !file.is(SeedFile.Trait.FOLDER)))
        .allMatch(
            file ->
                FileSystems.getDefault()
                    .getPathMatcher("glob:{" + names + "}")
                    .matches(Path.of(file)));
  }

  @ParameterizedTest
  @CsvSource({
    "cron/etcd-snapshot, ^ROOM_FOR_LOG=",
    "lib/disk-functions, ^ +free <\\s",
    "volumes/volume-store, ^LEAST_FREE="
  })
  void theLogGetsTheSameRoom(String script, String before) {
    assertThat(Long.parseLong(find("/sh/" + script, before + "(\\d+)")) << 10)
        .isEqualTo(Layout.ROOM_FOR_WAL);
  }

  @Test
  void certificatesGetTheSameNotice() {
    assertThat(Duration.ofDays(Long.parseLong(find("/openrc/etcd-run", "^NOTICE_DAYS=(\\d+)"))))
        .isEqualTo(Certificates.NOTICE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/openrc/etcd-run", "/sh/cron/etcd-disk"})
  void aSerialNumberIsReadFromTheSameFiles(String script) {
    assertThat(find(script, "for \\w+ in (device/cid.*); do").split(" "))
        .containsExactlyElementsOf(Mounts.SERIALS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"secret", "K10abc::server:secret", "K10server:secret", "K10abc::server:a:b"})
  void aTokenHasTheSamePassword(String token) {
    String rule = find("/sh/cron/etcd-snapshot", "sed -E '(s/\\^K10[^']*)'");
    Commands.Outcome said =
        Commands.ofUser(Map.of("PATH", "/usr/bin:/bin"))
            .run(Duration.ofMinutes(1), "sh", "-c", "echo \"$1\" | sed -E \"$0\"", rule, token);
    assertThat(said.out()).isEqualTo(Token.of(token).orElseThrow().password());
  }
}
