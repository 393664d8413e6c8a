package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule for whether a clock is set. */
@Needs(Needs.BUSYBOX)
class ClockFunctionsTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "chronyd, 0 (), 60, 9, true",
    "ntpd, 65 (PLL | UNSYNC), 60, 9, true",
    "ntpd, 64 (UNSYNC), 60, -9, false",
    "chronyd, 64 (UNSYNC), 4000, -9, true",
    "chronyd, 64 (UNSYNC), 4000, 9, false",
    "crond, 64 (UNSYNC), 60, -9, true",
    "crond, 64 (UNSYNC), 60, 9, false",
  })
  void trustsNtpOrTheFiles(String service, String status, int uptime, int daysAhead, boolean isSet)
      throws Exception {
    VolumeHost host = new VolumeHost(root);
    host.put("etc/runlevels/default/" + service, "");
    host.put("proc/uptime", uptime + ".25 1.0\n");
    host.command("adjtimex", "echo '    status:       %s'".formatted(status));
    host.put("file", "");
    Files.setLastModifiedTime(
        host.file("file"), FileTime.from(Instant.now().plus(Duration.ofDays(daysAhead))));
    host.program(
        "ask",
        "#!/bin/sh\nROOT=%s\n. ${0%%/*}/volume-functions\nclock_is_set $ROOT/file".formatted(root));
    assertThat(host.runProgram("ask")).isEqualTo(isSet ? 0 : 1);
  }
}
