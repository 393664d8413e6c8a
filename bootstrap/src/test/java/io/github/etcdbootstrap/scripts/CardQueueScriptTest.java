package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests whose queue `etcd-card-queue` shortens, and what it leaves alone. */
@Needs(Needs.BUSYBOX)
class CardQueueScriptTest {
  private static final String CARD = "mmcblk0";
  private static final String SSD = "sda";
  private static final String DEFAULT = "128 512";
  private static final String SHORT = "4 192";

  private ScriptHost host;
  private Path script;

  @BeforeEach
  void piWithCardAndSsd(@TempDir Path folder) throws Exception {
    host = new ScriptHost(folder);
    script = host.put("script", Program.script("cron/etcd-card-queue").text());
    host.command("openrc", "");
    addDisk(CARD, "mmcblk0p2");
    addDisk(SSD, "sda1");
    putDataOn("mmcblk0p2");
  }

  /** As in the kernel's /sys, the folder of a partition is in that of its disk. */
  private void addDisk(String disk, String partition) throws IOException {
    Path folder = host.put("sys/devices/" + disk + "/stat", "0").getParent();
    host.put("sys/devices/%s/%s/partition".formatted(disk, partition), "1");
    Path links = Files.createDirectories(host.root.resolve("sys/class/block"));
    Files.createSymbolicLink(links.resolve(disk), folder);
    Files.createSymbolicLink(links.resolve(partition), folder.resolve(partition));
    setQueue(disk, DEFAULT);
  }

  private void putDataOn(String partition) throws IOException {
    host.command("df", "echo Filesystem; echo /dev/" + partition + " 9 1 8 11% /");
  }

  private void setQueue(String disk, String requestsAndKilobytes) throws IOException {
    String[] values = requestsAndKilobytes.split(" ");
    host.put("sys/devices/" + disk + "/queue/nr_requests", values[0] + "\n");
    host.put("sys/devices/" + disk + "/queue/max_sectors_kb", values[1] + "\n");
  }

  private String queue(String disk) throws IOException {
    Path folder = host.root.resolve("sys/devices/" + disk + "/queue");
    return Files.readString(folder.resolve("nr_requests")).strip()
        + " "
        + Files.readString(folder.resolve("max_sectors_kb")).strip();
  }

  private void choose(String settings) throws IOException {
    host.put("etc/conf.d/etcd-card-queue", settings);
  }

  private String run(String action) {
    return host.run("sh %s %s 2>&1; echo exit $?".formatted(script, action));
  }

  @Test
  void shortensOnlyTheQueueOfEtcdsCardUntilItIsRemoved() throws IOException {
    assertThat(run("") + run("")).isEqualTo("exit 0exit 0");
    assertThat(queue(CARD)).isEqualTo(SHORT);
    assertThat(queue(SSD)).isEqualTo(DEFAULT);

    run("off");
    assertThat(queue(CARD)).isEqualTo(DEFAULT);
  }

  @Test
  void leavesBothDisksAloneOnceTheDataIsOnAnSsd() throws IOException {
    run("");
    putDataOn("sda1");

    run("");

    assertThat(queue(CARD)).isEqualTo(DEFAULT);
    assertThat(queue(SSD)).isEqualTo(DEFAULT);
  }

  @ParameterizedTest
  @CsvSource({"16 512, 16 192", "62 512, 4 192", "32 512, 4 192", "64 384, 4 384", "8 128, 8 128"})
  void keepsAnEarlierLimitOfTheOwner(String before, String after) throws IOException {
    setQueue(CARD, before);

    run("");
    assertThat(queue(CARD)).isEqualTo(after);

    run("off");
    assertThat(queue(CARD)).isEqualTo(before);
  }

  @Test
  void keepsALaterValueOfTheOwner() throws IOException {
    run("");
    setQueue(CARD, "64 192");

    run("");
    assertThat(queue(CARD)).isEqualTo("64 192");

    run("off");
    assertThat(queue(CARD)).isEqualTo("64 512");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "short_queue=no",
        "\uFEFFSHORT_QUEUE = \"NO\"\r\n",
        "short_queue=yes\nexport short_queue='off' # too slow\n#short_queue=yes\n"
      })
  void theOwnerCanTurnItOff(String settings) throws IOException {
    run("");
    choose(settings);

    assertThat(run("")).isEqualTo("exit 0");
    assertThat(queue(CARD)).isEqualTo(DEFAULT);
  }

  @Test
  void theOwnerCanNameAnotherDisk() throws IOException {
    choose("short_queue=/dev/sda");

    run("");

    assertThat(queue(SSD)).isEqualTo(SHORT);
    assertThat(queue(CARD)).isEqualTo(DEFAULT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sda1", "nope", "../block/sda", "$(reboot)"})
  void aWrongChoiceIsReportedAndChangesNothing(String choice) throws IOException {
    run("");
    choose("short_queue=" + choice);

    assertThat(run("").lines())
        .containsExactly(
            "/etc/conf.d/etcd-card-queue has short_queue=%s, which is not a whole disk of this host"
                .formatted(choice),
            "write short_queue=yes, short_queue=no, or a name from /sys/block",
            "exit 1");
    assertThat(queue(CARD)).isEqualTo(SHORT);
  }

  @Test
  void changesNothingFromAContainer() throws IOException {
    host.command("openrc", "echo DOCKER");
    choose("short_queue=mmcblk0");

    assertThat(run("")).isEqualTo("exit 0");
    assertThat(queue(CARD)).isEqualTo(DEFAULT);
  }

  @Test
  void aKernelThatLacksOrRefusesASettingIsNoFailure() throws IOException {
    Path queue = host.root.resolve("sys/devices/mmcblk0/queue");
    Files.delete(queue.resolve("max_sectors_kb"));
    Files.delete(queue.resolve("nr_requests"));
    // This file has a large number, and not even root can write to it.
    Files.createSymbolicLink(queue.resolve("nr_requests"), Path.of("/proc/sys/kernel/ngroups_max"));

    assertThat(run("")).startsWith("the kernel refuses to change").endsWith("exit 0");
    assertThat(run("")).as("once after each boot").isEqualTo("exit 0");
  }
}
