package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Background;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * `up` installs Alpine on cards with Alpine's own image. Until then, each host runs its own kernel,
 * which has these cards as disks. test-fixtures/hosts.d/diskless has the stand-ins for Alpine's
 * programs.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1)
@Covers({
  "owner/up/alpine/",
  "sh/lib/community-repository",
  "sh/ssh/install",
  "sh/ssh/keep-config",
  "sh/ssh/java",
  "test-fixtures/hosts.d/diskless*",
  "test-fixtures/hosts.d/own-kernel.sh",
  "test-fixtures/hosts.d/registers.c",
  "test-fixtures/user-mode-linux"
})
class UpInstallHostsTest {
  private static final int WRONG_INPUT = 2;
  private static final String CARD = "ubda";

  /** The packages of a mirror that has only Alpine's main repository. */
  private static final String PACKAGES_WITHOUT_JAVA =
      "linux-rpi\n"
          + "alpine-base\n"
          + "raspberrypi-bootloader\n"
          + "sfdisk\n"
          + "dosfstools\n"
          + "e2fsprogs\n"
          + "acct\n"
          + "chrony\n"
          + "openssh\n";

  private static final String[] ALL = {Laptop.login(1), Laptop.login(2), Laptop.login(3)};

  @AutoClose private final Laptop laptop = Laptop.withHosts(UpInstallHostsTest.class, 3);

  @BeforeAll
  static void hasAnotherKernel() {
    TestHosts.requireOwnKernel(UpInstallHostsTest.class);
  }

  private void seed(int members) {
    laptop.forget();
    laptop.forgetHostKeys();
    laptop.seedWithRelease(members);
  }

  @Test
  @Tag("variants")
  void installsAlpineAndCreatesAClusterWithOneCommand() {
    seed(2);
    blankCard(1);
    blankCard(2, CARD, "older");
    laptop.hosts.boot(1);

    String late = TestHosts.name(2) + ": " + Phrases.WAITING_FOR_IT_TO_START;
    Result result =
        laptop.upUntilItSays(late, () -> laptop.hosts.boot(2), ALL[0], ALL[1]).expect(0);

    for (int host = 1; host <= 2; host++) {
      assertThat(result.out())
          .contains(TestHosts.name(host) + ": " + Phrases.ERASING_THE_CARD)
          .contains(TestHosts.name(host) + ": " + Phrases.RESTARTING_FROM_ITS_CARD);
      assertThat(isInstalled(host)).isTrue();
      // The owner can still log in, and K3s has the cgroup that it needs.
      assertThat(laptop.hosts.disk(host).resolve("root/.ssh/authorized_keys"))
          .hasSameTextualContentAs(laptop.key());
      assertThat(laptop.hosts.exec(host, "stat", "-c", "%a", "/root").out()).isEqualTo("700\n");
      assertThat(boot(host, "cmdline.txt")).content().contains("cgroup_enable=memory");
      // A new card gets the same settings, even if the laptop is lost.
      assertThat(laptop.hosts.disk(host).resolve("etc/etcd-bootstrap/seed/card-settings.yml"))
          .hasSameTextualContentAs(laptop.seed("card-settings.yml"));
    }
    assertThat(laptop.seed("cards.yml")).doesNotExist();
    System.out.printf("two blank cards: %.1f s%n", result.seconds());
  }

  /** All hosts are checked before the first card is erased. */
  @Test
  @Tag("variants")
  void erasesNothingIfOneHostHasNoMirror() {
    seed(3);
    Stream.of(1, 2, 3).forEach(this::blankCard);
    laptop.hosts.boot(1, 2, 3);
    write(host(3).resolve("no-mirror"), "");

    assertThat(laptop.up(ALL[0], "--k3s", "--k3s-airgap", ".").expect(WRONG_INPUT).err())
        .contains("install.sh: " + Phrases.INSTALLER_OF_K3S_IS_MISSING);
    Result refused = laptop.up(ALL).expect(WRONG_INPUT);

    assertThat(refused.err())
        .contains(
            TestHosts.name(3)
                + ": "
                + Phrases.APK_CANNOT_READ_ITS_REPOSITORIES
                + ": updating and opening http")
        .contains("ssh " + Laptop.login(3) + " apk update");

    TestFolder.remove(host(3).resolve("no-mirror"));
    write(host(3).resolve("programs/packages"), PACKAGES_WITHOUT_JAVA);
    assertThat(laptop.up(ALL).expect(WRONG_INPUT).err())
        .contains(
            TestHosts.name(3) + ": " + Phrases.ITS_PACKAGE_MIRROR_HAS_NO_JAVA + " 17, 21 or 25");
    assertThat(List.of(1, 2, 3)).allMatch(this::hasImage);
    assertThat(laptop.seed("cards.yml")).exists();

    laptop.hosts.powerCut(3);
    List<String> patient = Stream.concat(Stream.of("--wait", "1"), Stream.of(ALL)).toList();
    assertThat(laptop.up(patient.toArray(String[]::new)).expect(WRONG_INPUT).err())
        .contains(TestHosts.name(3) + " " + Phrases.CANNOT_BE_REACHED)
        .contains(Phrases.NO_CARD_WAS_ERASED + ", " + Phrases.NO_CLUSTER_WAS_STARTED);
    assertThat(List.of(1, 2)).allMatch(this::hasImage);
  }

  /**
   * The file has the meaning and source of each rule.
   *
   * @param card shell commands for the disks before the host is switched on
   * @param there shell commands for the running host
   */
  @ParameterizedTest(name = "{0}")
  @CsvFileSource(
      resources = "/installation/rules.csv",
      delimiter = '|',
      useHeadersInDisplayName = true)
  @Tag("variants")
  void erasesNothingAgainstARule(
      String rule, String source, String card, String there, String said) {
    seed(1);
    blankCard(1);
    run("sh", "-ec", "cd %s; %s".formatted(host(1).resolve("card"), card)).expect(0);
    laptop.hosts.boot(1);
    laptop.ssh(1, "set -e; " + there).expect(0);

    assertThat(laptop.up(ALL[0]).expect(WRONG_INPUT).err()).as(rule + ": " + source).contains(said);

    assertThat(hasImage(1)).isTrue();
  }

  /**
   * The laptop's information may be old, so the script on the Pi checks everything again before it
   * erases the card.
   */
  @Test
  @Tag("up")
  void thePiItselfRefusesAnotherDiskBootOrNumber() {
    seed(1);
    blankCard(1);
    laptop.hosts.boot(1);
    Map<String, String> seen =
        laptop.ssh(1, HostScript.INSTALL.line(List.of())).expect(0).lines().stream()
            .map(line -> line.split(" ", 2))
            .collect(Collectors.toMap(line -> line[0], line -> line[1]));
    List<String> right = Stream.of("disk", "sectors", "boot", "number").map(seen::get).toList();
    for (int i = 0; i < right.size(); i++) {
      List<String> wrong = new ArrayList<>(right);
      wrong.set(i, "1");

      Result refused = laptop.ssh(1, HostScript.INSTALL.line(wrong));

      assertThat(refused.expect(1).out()).isEqualTo("lacks same\n");
    }
    assertThat(hasImage(1)).isTrue();
  }

  /** A check by another laptop must not count as a permitted installation. */
  @Test
  @Tag("variants")
  void theCheckOfAnotherLaptopPermitsNothing() throws IOException {
    seed(1);
    blankCard(1);
    Files.delete(laptop.seed("cards.yml"));
    laptop.hosts.boot(1);
    String slow = "printf '#!/bin/sh\\n: >/.pi/stage; sleep 4' >/sbin/apk";
    laptop.ssh(1, slow).expect(0);
    Background<Result> plan = Background.begin(() -> laptop.up("--plan", ALL[0]));
    Wait.until("it looks", Duration.ofMinutes(1), () -> Files.exists(host(1).resolve("stage")));

    assertThat(laptop.up(ALL[0]).expect(WRONG_INPUT).err()).contains("add --install");

    plan.end();
    assertThat(hasImage(1)).isTrue();
  }

  @Test
  @Tag("up")
  void erasesOnlyTheCardAndOnlyOnce() throws IOException {
    seed(1);
    Path image = blankCard(1);
    byte[] overlay = Files.readAllBytes(image.resolve("x-k3s-m-1.apkovl.tar.gz"));
    write(image.resolve("usercfg.txt"), "dtoverlay=disable-wifi");
    write(
        image.resolve("config.txt"),
        "kernel=boot/vmlinuz-rpi\ninclude usercfg.txt\n[pi5]\ndtoverlay=pcie-32bit-dma-pi5\n");
    write(
        image.resolve("cmdline.txt"),
        "usb-storage.quirks=152d:0578:u modules=loop,squashfs quiet\r\nunread=1\r\n");
    write(host(1).resolve("card/ubdb1/me.jpg"), "me");
    laptop.hosts.boot(1);

    assertThat(laptop.up("--plan", ALL[0]).expect(3).out())
        .contains(
            TestHosts.name(1)
                + ": "
                + Phrases.INSTALL_ALPINE_WHICH_ERASES_ITS_CARD
                + ": ubda, 2 GB");
    installed(laptop.up(ALL[0]));

    assertThat(photo("ubdb")).isEqualTo("me");
    assertThat(boot(1, "usercfg.txt"))
        .hasContent("dtoverlay=disable-wifi\n[pi5]\ndtoverlay=pcie-32bit-dma-pi5");
    assertThat(Files.readAllLines(boot(1, "cmdline.txt")).get(0))
        .contains(" usb-storage.quirks=152d:0578:u ")
        .doesNotContain("squashfs", "unread");

    Files.write(laptop.hosts.blankCard(1, CARD).resolve("x-k3s-m-1.apkovl.tar.gz"), overlay);
    laptop.hosts.boot(1);
    assertThat(laptop.up(ALL[0]).expect(WRONG_INPUT).err())
        .contains(Phrases.ALPINE_RUNS_FROM_MEMORY_THERE, "add --install");
    assertThat(hasImage(1)).isTrue();
  }

  /** The card slot has the card of a camera. */
  @Test
  @Tag("variants")
  void installsOnTheUsbDiskFromWhichThePiStarts() {
    seed(1);
    blankCard(1, "ubdb");
    write(host(1).resolve("card/ubda1/me.jpg"), "me");
    laptop.hosts.boot(1);

    installed(laptop.up(ALL[0]));

    assertThat(photo("ubda")).isEqualTo("me");
  }

  @Test
  @Tag("up")
  @RunsJobs("install")
  void erasesAnUnknownCardOnlyIfTheOwnerTypesTheHostName() throws IOException {
    seed(1);
    Path image = blankCard(1);
    // The hidden folders of macOS and Windows do not belong to the owner.
    for (String folder : List.of("photos", ".Trashes", "System Volume Information")) {
      Files.createDirectories(image.resolve(folder));
    }
    Files.delete(laptop.seed("cards.yml"));
    laptop.hosts.boot(1);

    assertThat(laptop.up(ALL[0]).expect(WRONG_INPUT).err()).contains("add --install");
    assertThat(laptop.up("--install", ALL[0]).expect(WRONG_INPUT).err())
        .contains(Phrases.WHICH_NEEDS_CONFIRMATION_ON_TERMINAL);
    assertThat(laptop.onTerminal("yes", "up", "--install", ALL[0]).out())
        .contains(
            Phrases.ERASES_CARD_IN
                + " x-k3s-m-1 (192.168.7.11): ubda, 2 GB, with photos/. Type x-k3s-m-1:")
        .contains(Phrases.NO_CARD_WAS_ERASED);
    assertThat(hasImage(1)).isTrue();

    laptop.onTerminal("x-k3s-m-1", "up", "--install", ALL[0]);
    assertThat(isInstalled(1)).isTrue();
  }

  /**
   * The installation continues on the Pi while the laptop is off.
   *
   * @param stage the stage of the installation when the laptop is switched off
   */
  @ParameterizedTest
  @ValueSource(strings = {"modloop", "erase", "packages"})
  @Tag("variants")
  void continuesAfterTheLaptopWasOff(String stage) {
    beginUntil(stage);
    write(host(1).resolve("stop-at"), "");

    installed(laptop.up(ALL[0]));
  }

  /** The program must not erase another card that was inserted meanwhile. */
  @Test
  @Tag("variants")
  void startsAgainOnceTheMirrorIsBack() {
    beginUntil("packages");
    write(host(1).resolve("no-mirror"), "");
    write(host(1).resolve("stop-at"), "");

    Wait.until(
        "a failure",
        Duration.ofMinutes(1),
        () -> laptop.up(ALL[0]).err().contains(Phrases.DO_NOT_SWITCH_IT_OFF));
    TestFolder.remove(host(1).resolve("no-mirror"));
    String counted = "/sys/block/ubda/diskseq";
    laptop.ssh(1, "echo 10 >/run/other; mount -o bind /run/other " + counted).expect(0);
    assertThat(laptop.up("--install", ALL[0]).expect(WRONG_INPUT).err())
        .contains(Phrases.IT_MAY_HAVE_BEEN_PULLED_OUT);
    laptop.ssh(1, "umount " + counted).expect(0);

    installed(laptop.up(ALL[0]));
  }

  @ParameterizedTest
  @ValueSource(strings = {"modloop", "erase"})
  @Tag("variants")
  void startsAgainAfterAPowerCutBeforeErasingTheCard(String stage) {
    beginUntil(stage);
    laptop.hosts.powerCut(1);
    write(host(1).resolve("stop-at"), "");
    laptop.hosts.boot(1);

    installed(laptop.up(ALL[0]));
  }

  @Test
  @Tag("variants")
  void asksForANewImageAfterAPowerCutDuringTheInstallation() {
    beginUntil("packages");
    laptop.hosts.powerCut(1);

    assertThat(laptop.up("--wait", "0", ALL[0]).expect(WRONG_INPUT).err())
        .contains(Phrases.ALPINE_WAS_BEING_INSTALLED, Phrases.ERASE_ITS_CARD);

    blankCard(1);
    laptop.hosts.boot(1);
    installed(laptop.up(ALL[0]));
  }

  /** Uses the image that the environment variable ALPINE_IMAGE names, as it was downloaded. */
  @Test
  @Tag("alpine")
  void findsNothingToKeepInAnUnchangedImage() {
    String image = System.getenv("ALPINE_IMAGE");
    Assumptions.assumeTrue(image != null, "no ALPINE_IMAGE");
    seed(1);
    blankCard(1, CARD, image);
    laptop.hosts.boot(1);

    assertThat(laptop.up("--plan", ALL[0]).expect(3).out())
        .contains(Phrases.INSTALL_ALPINE_WHICH_ERASES_ITS_CARD + ": ubda, ")
        .doesNotContain(", with ");
    installed(laptop.up(ALL[0]));
  }

  private void beginUntil(String stage) {
    seed(1);
    blankCard(1);
    laptop.hosts.boot(1);
    write(host(1).resolve("stop-at"), stage);
    laptop.upUntil("grep -qsx %s %s".formatted(stage, host(1).resolve("stage")), ALL[0]);
    assertThat(host(1).resolve("stage")).hasContent(stage);
  }

  private void installed(Result up) {
    up.expect(0);
    assertThat(isInstalled(1)).as(up.toString()).isTrue();
    assertThat(laptop.seed("cards.yml")).as(up.toString()).doesNotExist();
  }

  /**
   * Returns whether Alpine is installed. Commands only reach a host that has started from its card.
   */
  private boolean isInstalled(int host) {
    return laptop.hosts.exec(host, "test", "!", "-e", "/etc/etcd-bootstrap/installing").exit() == 0;
  }

  private boolean hasImage(int host) {
    String partition = host(host).resolve("card/ubda.img") + "@@1M";
    return run("mdir", "-i", partition, "::/boot/modloop-rpi").exit() == 0;
  }

  private String photo(String disk) {
    String partition = host(1).resolve("card/" + disk + ".img") + "?offset=1048576";
    return run("debugfs", "-R", "cat /me.jpg", partition).expect(0).out();
  }

  private static Result run(String... command) {
    return LocalCommand.run(Map.of(), Duration.ofMinutes(1), List.of(command));
  }

  private Path host(int host) {
    return laptop.hosts.disk(host).getParent();
  }

  /** Returns a file of the partition from which an installed host boots. */
  private Path boot(int host, String file) {
    return laptop.hosts.disk(host).resolve("boot").resolve(file);
  }

  /**
   * Inserts a card that `card` has prepared into a host that is off, and returns the folder of
   * Alpine's image.
   */
  private Path blankCard(int host) {
    return blankCard(host, CARD);
  }

  private Path blankCard(int host, String... disk) {
    Path image = laptop.hosts.blankCard(host, disk);
    String name = TestHosts.name(host) + "=" + TestHosts.address(host);
    laptop.run("card", "--to", image.toString(), "--key", laptop.key().toString(), name).expect(0);
    return image;
  }

  private static void write(Path file, String text) {
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
