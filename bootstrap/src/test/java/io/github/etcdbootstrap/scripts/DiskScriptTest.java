package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Cases;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the script that cron runs every hour to notice a card that wears out. */
@Timeout(120)
@Tag(TestClasses.EXTENDED)
@Needs(Needs.BUSYBOX)
class DiskScriptTest {
  private static final int HOUR = 3600;

  /** The number of made-up years in each test of the rule. */
  private static final int YEARS = Cases.of(10);

  private static final String RECORD = "var/lib/etcd-bootstrap/disk";
  private static final String CARD = "sys/class/block/mmcblk0/";

  @TempDir private Path root;
  private Path commands;
  private Path bin;

  /** The current time, which starts at midnight. */
  private long now = 1_800_000_000 / (24 * HOUR) * (24 * HOUR);

  private long flushes = 1_000_000;
  private double seconds = 5000;
  private long sectors;

  @BeforeEach
  void aMember() throws Exception {
    Optional<Path> busybox = Applets.install(root);
    commands = busybox.orElse(Path.of("/usr/bin"));
    bin = Files.createDirectory(root.resolve("bin"));
    command("date", "exec %s/date -u -d @$(cat %s/now) \"$@\"".formatted(commands, root));
    command("wget", "cat %s/metrics".formatted(root));
    command("df", "echo '/dev/mmcblk0 1 1 1 1% /'");
    command("dmesg", "cat %s/kernel".formatted(root));
    command("adjtimex", "cat %s/clock".formatted(root));
    command(
        "etcdctl",
        """
        cd %s || exit
        [ ! -e no-quorum ] || exit 1
        case $1 in
          get) cat warning ;;
          put) echo "$2 $3" >>written; printf '%%s\\n' "$3" >warning ;;
          del) echo "$2" >>written; : >warning ;;
        esac"""
            .formatted(root));
    put("etc/profile.d/etcd.sh", "");
    put("etc/runlevels/default/etcd", "");
    put("var/lib/etcd-bootstrap/marks/x", "");
    put("run/etcd-bootstrap/x", "");
    put("kernel", "");
    put("clock", "status: 0x1 (PLL)\n");
    put("warning", "");
    put("written", "");
    put(CARD + "device/cid", "0x1b534d45\n");
  }

  private void command(String name, String text) throws Exception {
    Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private void put(String path, String text) throws Exception {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private String text(String path) throws Exception {
    return Files.readString(root.resolve(path));
  }

  /** Runs the script with this input, and returns its output. */
  private String run(String input, String... arguments) throws Exception {
    put("input", input);
    put("now", now + "\n");
    put(
        "script",
        Program.serviceFiles()
            .disk()
            .text()
            .replace("@MEMBER@", "x-k3s-m-3")
            .replace("@DATA_DIR@", "/var/lib/etcd"));
    ProcessBuilder builder =
        new ProcessBuilder(commands.resolve("sh").toString(), root.resolve("script").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().put("PATH", bin + ":" + commands);
    builder.environment().put("ETCD_DISK_ROOT", root.toString());
    builder.redirectInput(root.resolve("input").toFile()).redirectErrorStream(true);
    Process process = builder.redirectOutput(root.resolve("out").toFile()).start();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return text("out");
  }

  /** Lets hours pass in which a flush takes this long, and runs the script after each. */
  private void hours(int count, double milliseconds) throws Exception {
    for (int hour = 0; hour < count; hour++) {
      now += HOUR;
      flushes += 1000;
      seconds += milliseconds;
      sectors += 4000;
      put(
          "metrics",
          "etcd_disk_wal_fsync_duration_seconds_sum %.3f\n".formatted(seconds)
              + "etcd_disk_wal_fsync_duration_seconds_count %d\n".formatted(flushes));
      put(CARD + "stat", "  1  2  3  4  5  6  %d  8  9\n".formatted(sectors));
      assertThat(run("")).isEmpty();
    }
  }

  @Test
  void notesOneTypicalHourOfEachDay() throws Exception {
    hours(6, 40);
    hours(17, 5);
    assertThat(text(RECORD))
        .as("nothing is written before midnight")
        .isEqualTo("card 0x1b534d45\n");
    hours(1, 5);
    assertThat(text(RECORD)).isEqualTo("card 0x1b534d45\n2027-01-15 5.0 2000 0\n");
    hours(24, 6);
    assertThat(text(RECORD)).endsWith("\n2027-01-16 6.0 2000 0\n").hasLineCount(3);
    assertThat(text("written")).isEmpty();
  }

  @Test
  void measuresOnAfterARestart() throws Exception {
    hours(6, 5);
    flushes = 0;
    seconds = 0;
    hours(6, 5);
    try (var files = Files.walk(root.resolve("run/etcd-bootstrap/disk"))) {
      files.sorted(java.util.Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    }
    sectors = 0;
    hours(12, 7);
    assertThat(text(RECORD)).endsWith("\n2027-01-15 7.0 2000 0\n").hasLineCount(2);
  }

  @Test
  void addsNothingWhileTheClockIsNotSet() throws Exception {
    put("clock", "status: 0x40 (UNSYNC)\n");
    put("etc/runlevels/default/ntpd", "");
    put("proc/uptime", "3599.5 1.0\n");
    hours(3, 5);
    assertThat(root.resolve(RECORD)).doesNotExist();
    put("proc/uptime", "3600.5 1.0\n");
    hours(1, 5);
    assertThat(root.resolve(RECORD)).as("without Internet").exists();
  }

  @Test
  void warnsOfErrorsOnTwoDaysUntilThereIsAnotherCard() throws Exception {
    put("kernel", "[    1.5] mmcblk0: mmc0:aaaa SC32G 29.7 GiB\n");
    hours(24, 5);
    put("kernel", "[  900.1] I/O error, dev mmcblk0, sector 2048 op 0x1:(WRITE) flags 0x800\n");
    hours(48, 5);
    assertThat(text("written")).isEmpty();
    put("kernel", "[ 9900.1] blk_update_request: I/O error, dev mmcblk0, sector 4096\n");
    hours(48, 5);
    String warning = "the card of x-k3s-m-3 has had errors since 2027-01-16: replace it soon";
    assertThat(text("written")).isEqualTo("/etcd-bootstrap/disk/x-k3s-m-3 " + warning + "\n");

    put(CARD + "device/cid", "0x27504853\n");
    put("kernel", "");

    hours(1, 5);
    assertThat(text("warning")).isEmpty();
    assertThat(text(RECORD)).isEqualTo("card 0x27504853\n");
  }

  @Test
  void savesItsWarningOnceAMajorityAnswers() throws Exception {
    put(RECORD, new CardYear(1, 5).wearsOutFrom(200, 30).record());
    put("no-quorum", "");
    hours(24, 30);
    assertThat(text("written")).isEmpty();
    Files.delete(root.resolve("no-quorum"));
    hours(48, 30);
    assertThat(text("written"))
        .startsWith("/etcd-bootstrap/disk/x-k3s-m-3 the card of x-k3s-m-3 takes 3 times as long")
        .hasLineCount(1);
  }

  @Test
  void keepsTheLastThreeYears() throws Exception {
    put(RECORD, "card 0x1b534d45\n" + days(1100, day -> "5.0 2000"));

    hours(24, 5);
    assertThat(text(RECORD))
        .startsWith("card 0x1b534d45\n")
        .endsWith("\n2027-01-15 5.0 2000 0\n")
        .hasLineCount(1001)
        .hasSizeLessThan(30_000);
  }

  @ParameterizedTest
  @ValueSource(doubles = {2, 5, 9, 14, 30})
  void aHealthyCardCausesNoWarningInAYear(double milliseconds) throws Exception {
    for (int seed = 0; seed < YEARS; seed++) {
      assertThat(run(new CardYear(seed, milliseconds).record(), "judge")).as("%s", seed).isEmpty();
    }
  }

  /** The days until the card is twice as slow are between three weeks and three months. */
  @ParameterizedTest
  @ValueSource(doubles = {21, 30, 60, 90})
  void aCardThatWearsOutCausesOneWarningWeeksBeforeItIsTooSlow(double doubling) throws Exception {
    for (int seed = 0; seed < YEARS; seed++) {
      CardYear card = new CardYear(seed, 4).wearsOutFrom(100, doubling);
      List<String> warnings = run(card.record(), "judge").lines().toList();
      assertThat(warnings)
          .singleElement()
          .asString()
          .matches(
              ".* the card of x-k3s-m-3 takes [345] times as long to write as in \\w+ 2027: .*");
      LocalDate warned = LocalDate.parse(warnings.get(0).substring(0, 10));
      assertThat(warned).isBefore(card.tooSlow().minusWeeks(2));
    }
  }

  @Test
  void keepsErrorsOverARestart() throws Exception {
    for (int day = 0; day < 2; day++) {
      put("kernel", "[  900.1] I/O error, dev mmcblk0, sector 2048 op 0x1:(WRITE) flags 0x800\n");
      hours(1, 5);
      Files.move(root.resolve("run/etcd-bootstrap/disk"), root.resolve("lost-" + day));
      now += 23 * HOUR;
    }

    assertThat(text("warning")).contains("has had errors since 2027-01-15");
  }

  @ParameterizedTest
  @CsvSource({
    "2027-02-20, 2027-03-19, true",
    "2027-02-20, 2027-03-20, false",
    "2026-12-31, 2027-01-01, true",
    "2026-01-10, 2027-02-14, false",
    "2027-01-10, 2027-01-10, false"
  })
  void errorsCountIfTheyAreOnTwoDaysWithinFourWeeks(String first, String second, boolean isWorn)
      throws Exception {
    String record = "card 1\n%s - - 1\n%s - - 2\n".formatted(first, second);

    assertThat(run(record, "judge").contains("has had errors")).isEqualTo(isWorn);
  }

  @Test
  void aWarningOutlastsGoodDaysAndTheEndOfTheRecord() throws Exception {
    put(
        RECORD,
        "card 0x1b534d45\n2024-01-01 - - 1\n2024-01-02 - - 1\n" + days(1100, day -> "5.0 2000"));

    hours(48, 5);

    assertThat(text("warning")).contains("has had errors since 2024-01-01");
  }

  /** No earlier week had a load like the present one. */
  @Test
  void aCardThatIsTooSlowIsNamedWhateverItsPast() throws Exception {
    String days =
        days(
            1090,
            day ->
                String.format(
                    Locale.ROOT,
                    "%.1f %.0f",
                    6 * Math.pow(2, day / 263.0),
                    2000 * Math.pow(2, day / 300.0)));

    assertThat(run("card 1\n" + days, "judge")).containsPattern("takes 8\\d ms to write");
  }

  private static String days(int count, Function<Integer, String> figures) {
    return IntStream.range(0, count)
        .mapToObj(
            day -> LocalDate.of(2024, 1, 12).plusDays(day) + " " + figures.apply(day) + " 0\n")
        .collect(Collectors.joining());
  }

  @Test
  void anApplicationThatWritesInASlowerWayIsNoWear() throws Exception {
    for (int seed = 0; seed < YEARS; seed++) {
      CardYear card = new CardYear(seed, 5).writesHarderFrom(120, 1.8, 4);

      assertThat(run(card.record(), "judge")).as("%s", seed).isEmpty();
    }
  }

  @Test
  void anApplicationThatWritesMoreIsNoWear() throws Exception {
    for (int seed = 0; seed < YEARS; seed++) {
      CardYear card = new CardYear(seed, 5).writesMoreFrom(120, 4);
      assertThat(run(card.record(), "judge")).as("%s", seed).isEmpty();
    }
  }

  @Test
  void trimsTheLogOfTheServiceInPlaceButFollowsNoLink() throws Exception {
    String lines = "a line of etcd\n".repeat(800_000);
    put("var/log/etcd/service.log", lines);
    Path log = root.resolve("var/log/etcd/service.log");
    try (OutputStream etcd = Files.newOutputStream(log, StandardOpenOption.APPEND)) {
      hours(1, 5);
      etcd.write('x');
    }
    assertThat(Files.size(log)).isBetween(900_000L, 1_000_001L);
    assertThat(Files.readString(log)).startsWith("a line").endsWith("etcd\nx");

    put("other", lines);
    Files.delete(log);
    Files.createSymbolicLink(log, root.resolve("other"));
    hours(1, 5);
    assertThat(root.resolve("other")).hasSize(lines.length());
  }
}
