package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.OwnersCommands;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules for power and heat. All lines of the kernel are made up from its source. */
class VitalsScriptTest {
  @TempDir private Path folder;
  private ScriptHost host;

  @BeforeEach
  void aPi() throws Exception {
    host = new ScriptHost(folder);
    host.put("proc/stat", "cpu  10 0 10 80 0 0 0 0 0 0\n");
    host.put("proc/meminfo", "MemTotal: 2000 kB\nMemFree: 1 kB\nMemAvailable: 1500 kB\n");
    host.put("proc/mounts", "");
    host.put("run/etcd-bootstrap/x", "");
    host.command("dmesg", "cat %s/kernel".formatted(host.root));
  }

  private Vitals at(int uptime) throws IOException {
    host.put("proc/uptime", uptime + ".50 1.0\n");
    return new Vitals("pi", host.run(HostScript.VITALS, "pi").lines().toList());
  }

  private List<String> warnings(Vitals vitals) {
    return vitals.powerAndHeat(new OwnersCommands("", false)).stream().map(Finding::text).toList();
  }

  @Test
  void aMachineWithoutSensorsShowsNothingOfThem() throws IOException {
    Vitals vitals = at(7200);

    assertThat(vitals.celsius()).isEmpty();
    assertThat(vitals.power()).isEmpty();
    assertThat(vitals.memoryPercent()).contains(25L);
    assertThat(vitals.uptime()).contains(Duration.ofHours(2));
    assertThat(vitals.freeBytes()).isPresent();
  }

  /** A second with a minus sign is one at which the voltage was back. */
  @ParameterizedTest
  @CsvSource({
    "'31 -32 420 -421 841 -842', 900, weak",
    "'31 -32 420 -421', 900, ok",
    "'31 -32 420 -421 841 -842', 87000, ok",
    "31, 900, weak",
    "890, 900, ok"
  })
  void aSupplyIsWeakIfTheVoltageDropsOftenOrForLong(String seconds, int uptime, String power)
      throws IOException {
    host.put("sys/class/hwmon/hwmon1/name", "rpi_volt\n");
    host.put(
        "kernel",
        Stream.of(seconds.split(" "))
            .map(
                second ->
                    "[%5s.104000] hwmon hwmon1: %s\n"
                        .formatted(
                            second.replace("-", ""),
                            second.startsWith("-")
                                ? "Voltage normalised"
                                : "Undervoltage detected!"))
            .collect(Collectors.joining()));

    assertThat(at(uptime).power()).contains(power);
  }

  @Test
  void powerIsUnknownIfTheKernelsLogCannotBeRead() throws IOException {
    host.put("sys/class/hwmon/hwmon1/name", "rpi_volt\n");

    assertThat(at(900).power()).contains("unknown");
  }

  @Test
  void aPiIsTooHotAfterHalfAnHourUntilItHasCooledDown() throws IOException {
    String sensor = "sys/class/thermal/thermal_zone0/temp";
    host.put(sensor, "81500\n");
    assertThat(warnings(at(100))).isEmpty();
    host.put(sensor, "78000\n");
    assertThat(warnings(at(1000))).isEmpty();
    assertThat(warnings(at(1900))).containsExactly("pi is too hot, which slows it down");

    host.put(sensor, "70000\n");
    assertThat(warnings(at(2000))).isEmpty();
    host.put(sensor, "81500\n");
    assertThat(warnings(at(2100))).isEmpty();
  }
}
