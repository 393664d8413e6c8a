package io.github.etcdbootstrap.owner.up.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the rule of the gate on the member m1, with stand-ins for etcdctl and etcd's page. */
@Needs(Needs.LINUX)
class GateScriptTest {
  /** Answers for the members in `$UP` if these are a majority, as etcd does. */
  private static final String STAND_INS =
      """
      sleep() { :; }
      readlink() { [ "$OWN" != dying ] && echo same; }
      wget() { [ "$OWN" = hangs ] || echo "etcd_server_has_leader $OWN"; }
      etcdctl() {
        [ $((2 * ${#UP})) -gt "$VOTERS" ] || return 1
        [ ! "$4" ] || echo "$UP" | grep -q "$(echo "$4" | sed 's/.*[.]\\(.\\):.*/\\1/')" || return 1
        for n in $(seq "$VOTERS"); do
          echo "a$n, started, m$n, https://10.0.0.$n:2380, https://127.0.0.1:2379,https://10.0.0.$n:2379, false"
        done
        echo "a9, unstarted, , https://10.0.0.9:2380, , true"
      }
      """;

  @TempDir private Path host;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all are up, beside a learner         | 3 | 123  | 1       | voters 3; self up; permit yes
          another member is down               | 3 | 12   | 1       | down m3; voters 3; self up; permit no
          one of five is down                  | 5 | 1234 | 1       | down m5; voters 5; self up; permit no
          this member is down                  | 3 | 23   | 0       | voters 3; self down; permit yes
          this member and another one are down | 5 | 234  | 0       | down m5; voters 5; self down; permit yes
          this member hangs                    | 3 | 23   | hangs   | voters 3; self unknown; permit yes
          it hangs, and another one is down    | 5 | 234  | hangs   | down m5; voters 5; self unknown; permit no
          its etcd does not run                | 3 | ''   | stopped | self down; permit yes
          there is no majority to lose         | 3 | 1    | 0       | self down; permit yes
          it votes, but etcd gives no list     | 3 | ''   | 1       | self unknown; permit no
          nothing answers                      | 3 | ''   | hangs   | self unknown; permit no
          its card runs no program             | 3 | ''   | dying   | self unknown; permit no
          it is the only member                | 1 | 1    | 1       | voters 1; self up; permit yes
          """)
  void decidesByEtcdsOwnList(String day, String voters, String up, String own, String expected)
      throws IOException {
    Files.createDirectories(host.resolve("etcd"));
    Files.createDirectories(host.resolve("profile.d"));
    Files.writeString(
        host.resolve("etcd/conf.yml"),
        "name: \"m1\"\nlisten-metrics-urls: http://127.0.0.1:2381\n");
    Files.writeString(host.resolve("profile.d/etcd.sh"), "");
    if (!own.equals("stopped")) {
      Path process = Files.createDirectories(host.resolve("proc/7"));
      Files.writeString(process.resolve("comm"), "etcd\n");
      Files.writeString(process.resolve("stat"), "7 (etcd) S 1\n");
    }
    Path standIns = Files.writeString(host.resolve("stand-ins"), STAND_INS);
    String line =
        HostScript.GATE
            .line(List.of())
            .replace("/etc/", host + "/")
            .replace("/proc/", host + "/proc/")
            .replaceFirst("PATH=\\S*", ". " + standIns);
    Commands.Outcome said =
        Commands.ofUser(Map.of("PATH", "/usr/bin:/bin", "VOTERS", voters, "UP", up, "OWN", own))
            .run(Duration.ofMinutes(1), "sh", "-c", line);
    assertThat(said.out().replace("\n", "; ")).as(day + ": " + said.err()).isEqualTo(expected);
  }
}
