package io.github.etcdbootstrap.owner.up.alpine;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.KeyLines;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.KnownReasons;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostQuery;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A host whose system runs in memory, with the contents of its disks.
 *
 * @param disks the report of the script `install`
 */
record DisklessHost(ReachedHost host, KeyLines<Key> disks) {
  enum Key {
    BEGUN,
    BOOT,
    DISK,
    ERASED,
    HOLDS,
    INSTALLED,
    LACKS,
    MEDIUM,
    NUMBER,
    RUNNING,
    SECTORS
  }

  /** The script contacts a package mirror, and some disks start slowly. */
  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(5);

  /** About 150 MB of packages are downloaded, and a card writes 10 MB a second. */
  private static final Duration INSTALL_TIMEOUT = Duration.ofHours(2);

  /** The exit code of the script if it has erased the card but not finished the system on it. */
  private static final int ERASED = 2;

  private static final String LACKS = "lacks ";
  private static final String STEP = "step ";

  static DisklessHost of(ReachedHost host) {
    HostQuery disks =
        host.question("its disks", HostScript.INSTALL.call().within(QUERY_TIMEOUT))
            .withRemedy("restart it, then run the same command again");
    return new DisklessHost(host, new KeyLines<>(Key.class, disks.answer()));
  }

  /** Returns a host that has booted from its card, and whose disks no longer matter. */
  static DisklessHost afterInstallation(ReachedHost host) {
    return new DisklessHost(host, new KeyLines<>(Key.class, ""));
  }

  /** The number that `card` wrote to the card. It tells the seed that this card may be erased. */
  Optional<String> cardNumber() {
    return disks.first(Key.NUMBER);
  }

  /** Returns true if Alpine is installed on the card, but the host has not booted from it yet. */
  boolean isInstalled() {
    return disks.has(Key.INSTALLED);
  }

  /** Returns true if an installation has started on this host since its last boot. */
  boolean hasBegun() {
    return disks.first(Key.RUNNING).or(() -> disks.first(Key.BEGUN)).isPresent();
  }

  /** The problems that prevent an installation. */
  List<Problem> problems() {
    String next = disks.has(Key.ERASED) ? "; do not switch it off: its card is partly erased" : "";
    return disks.all(Key.LACKS).stream()
        .map(this::problem)
        .map(problem -> new Problem(problem.cause(), problem.remedy().then(next)))
        .toList();
  }

  /** Describes the card, such as: mmcblk0, 32 GB, with photos/. */
  String card() {
    long gigabytes = Math.round(disks.number(Key.SECTORS).orElse(0L) * 512 / 1_000_000_000.0);
    String name = "%s, %d GB".formatted(disks.first(Key.DISK).orElse("?"), gigabytes);
    List<String> others = disks.all(Key.HOLDS);
    return others.isEmpty() ? name : name + ", with " + String.join(", ", others);
  }

  /**
   * Erases the card and installs Alpine on it. If an installation is already running, this waits
   * for its end.
   *
   * @param number the card's number, which permits this; empty if the owner has typed the host's
   *     name
   * @throws SshException if the connection ends; the installation continues on the host
   */
  void install(Optional<String> cardNumber, Progress progress) {
    progress.step(host.destination(), "installing Alpine", INSTALL_TIMEOUT);
    if (!hasBegun()) {
      disks.first(Key.MEDIUM).ifPresent(medium -> keepConfig(medium, progress));
    }
    OutputListener output =
        new OutputListener(
            line -> {
              if (line.startsWith(STEP)) {
                progress.substep(host.destination(), line.substring(STEP.length()));
              }
            },
            line -> {});
    List<String> expected =
        List.of(
            disks.first(Key.DISK).orElse(""),
            disks.first(Key.SECTORS).orElse(""),
            disks.first(Key.BOOT).orElse(""),
            cardNumber.orElse("-"));
    Commands.Outcome outcome =
        host.run(HostScript.INSTALL.call(expected).within(INSTALL_TIMEOUT).withListener(output));
    if (!outcome.succeeded()) {
      Problem why =
          outcome
              .out()
              .lines()
              .filter(line -> line.startsWith(LACKS))
              .findFirst()
              .map(line -> problem(line.substring(LACKS.length())))
              .orElseGet(() -> failed(outcome));
      throw new HostFailure(why);
    }
  }

  /** Saves the owner's lines of config.txt for the new system, and names those that cannot stay. */
  private void keepConfig(String medium, Progress progress) {
    String dropped =
        host.ask(
            "its config.txt",
            HostScript.KEEP_CONFIG.call(medium, Layout.RUN.child("usercfg.txt").value()));
    if (!dropped.isEmpty()) {
      progress.warning(
          "%s: Alpine boots its own files, so these lines of config.txt are not kept: %s"
              .formatted(host.label(), SafeText.text(dropped.replace("\n", "; "), 300)));
    }
  }

  private Problem failed(Commands.Outcome outcome) {
    return new Problem(
        host.destination().label() + ": Alpine was not installed: " + outcome.reason(),
        outcome.exit() == ERASED
            ? "leave it on, fix that, and run the same command again; if it was switched off, erase"
                + " its card with Raspberry Pi Imager, and run `card` again"
            : "nothing was erased: restart it, then run the same command again");
  }

  /**
   * Explains a line of the script that begins with `lacks`.
   *
   * @param lacks the keyword of the problem and its details
   */
  private Problem problem(String lacks) {
    String[] words = lacks.split(" ", 3);
    String first = words.length > 1 ? words[1] : "";
    String second = words.length > 2 ? words[2] : "";
    Problem problem =
        switch (words[0]) {
          case "pi" ->
              new Problem(
                  "its system runs in memory, and it is not a Raspberry Pi",
                  "run setup-alpine there again, and choose to install on a disk (sys)");
          case "disk" ->
              new Problem(
                  "the card that it booted from cannot be found: it may have been pulled" + " out",
                  host.shell("reboot")
                      .after(
                          "put that card back in, restart it, then run the same command again: "));
          case "one" ->
              new Problem(
                  "%s also contains Alpine's files, so it may have booted from there"
                      .formatted(first),
                  "remove that disk, restart the Pi, then run the same command again");
          case "data" ->
              new Problem(
                  "%s contains data of etcd or K3s, %s: nothing was erased"
                      .formatted(first, second),
                  "if that is the old card, or you need the data, take that disk out until Alpine is"
                      + " installed; otherwise delete the data there; then run the same command again");
          case "closed" ->
              new Problem(
                  "%s (%s) cannot be read: nothing was erased".formatted(first, second),
                  "if you do not need its contents, erase the card with Raspberry Pi Imager, and run `card` again;"
                      + " otherwise use another card");
          case "room" ->
              new Problem(
                  "its card is too small for Alpine and etcd",
                  "use a card of 2 GB or more; for K3s, 8 GB or more");
          case "mounted" ->
              new Problem(
                  "%s is in use at %s, and an installation would interrupt that"
                      .formatted(first, second),
                  host.shell("umount " + second).after("unmount it if you do not need it: "));
          case "memory" ->
              new Problem(
                  "not enough memory is free: an installation needs %s MB".formatted(first),
                  "restart it or stop other programs there, then run the same command again");
          case "repositories" ->
              new Problem(
                  "its /etc/apk/repositories names no mirror",
                  host.shell("setup-apkrepos -1").after("choose one there: "));
          case "update" ->
              new Problem(
                  "apk cannot read its repositories: " + words(lacks),
                  Remedy.of(
                      "%s. To try it: %s",
                      KnownReasons.remedy(lacks)
                          .orElse("check its Internet connection, gateway and DNS"),
                      host.shell("apk update")));
          case "tag" ->
              new Problem(
                  "/etc/apk/repositories has a tagged repository, %s, and an installation would"
                          .formatted(first)
                      + " use it for every package",
                  host.shell("sed -i s/^@/#@/ /etc/apk/repositories")
                      .after("disable it until Alpine is installed on the card: "));
          case "add" ->
              !lacks.contains("no such package") && KnownReasons.remedy(lacks).isPresent()
                  ? new Problem(
                      "apk cannot install its packages: " + words(lacks),
                      KnownReasons.remedy(lacks).orElseThrow())
                  : new Problem(
                      "its package mirror lacks a package that would be installed: " + words(lacks),
                      Remedy.of(
                          "choose another mirror: %s; or, if you added that package and do not need it, remove it there: apk del NAME",
                          host.shell("setup-apkrepos -1")));
          case "java" -> host.withoutJava();
          default ->
              new Problem(
                  "its disks have changed during the run: nothing was erased",
                  "run the same command again");
        };
    return host.problem(problem.cause(), problem.remedy());
  }

  private static String words(String lacks) {
    return lacks.replaceFirst("\\S+ *(WARNING: |ERROR: )?", "").replaceFirst(":$", "");
  }
}
