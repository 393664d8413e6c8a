package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Reader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The test hosts of a test class, which the script `test-fixtures/hosts` controls. */
public final class TestHosts implements AutoCloseable {
  private static final String SCRIPT =
      Path.of("..", "test-fixtures", "hosts").toAbsolutePath().normalize().toString();

  /** Without a quorum, etcd takes up to a minute to stop, and even longer on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final Duration FIRST_UP = Duration.ofMinutes(10);
  private static final int THIS_MACHINE_CANNOT = 3;
  private static final AtomicInteger FLEETS = new AtomicInteger();

  /** JVM options for the memory of a Pi with 1 GB, and the launcher's heap and compiler. */
  private static final String AS_A_PI =
      "-XX:MaxRAM=920m -XX:+UseSerialGC -Xms32m -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=3";

  /** The process with which the hosts end, even if it is killed. */
  static final String OWN_PID = "" + ProcessHandle.current().pid();

  private final Map<String, String> fleet;
  private final Thread downAtExit = new Thread(this::down);

  /**
   * The network namespace of the hosts. It is read only once, because waiting tests use it several
   * times a second.
   */
  private String netns;

  private TestHosts(String fleet, String javaFlags) {
    this.fleet = Map.of("FLEET", fleet, "JAVA_FLAGS", AS_A_PI + " " + javaFlags, "OWNER", OWN_PID);
  }

  /**
   * Switches {@code count} hosts on. If this machine cannot run them, the test class is skipped, or
   * fails in CI.
   *
   * @param javaFlags additional JVM options
   * @param binds shared folders as SRC:DST or SRC:DST:ro
   */
  public static TestHosts up(
      Class<?> test, int count, String javaFlags, Path stick, String... binds) {
    return make(test, javaFlags, List.of("up", "" + count), stick, binds);
  }

  /** Does the same, but leaves the hosts switched off. */
  static TestHosts off(Class<?> test, int count, String javaFlags, Path stick, String... binds) {
    return make(test, javaFlags, List.of("up", "" + count, "--off"), stick, binds);
  }

  private static TestHosts make(
      Class<?> test, String javaFlags, List<String> verb, Path stick, String... binds) {
    String process = "-" + OWN_PID + "-";
    String fleet = test.getSimpleName() + process + FLEETS.incrementAndGet();
    TestHosts hosts = new TestHosts(fleet, javaFlags);
    Runtime.getRuntime().addShutdownHook(hosts.downAtExit);
    List<String> up = new ArrayList<>(verb);
    up.addAll(List.of("--seed", stick.toString()));
    Stream.of(binds).forEach(bind -> up.addAll(List.of("--bind", bind)));
    Result result = hosts.script(FIRST_UP, up);
    if (result.exit() == THIS_MACHINE_CANNOT) {
      notHere(test, result.err().strip());
    }
    result.expect(0);
    hosts.netns = hosts.script(TIMEOUT, List.of("netns")).expect(0).out().strip();
    return hosts;
  }

  public static void notHere(Class<?> test, String reason) {
    String message = test.getSimpleName() + " did not run: " + reason;
    if (System.getenv("CI") != null) {
      throw new AssertionError(message);
    }
    System.out.println(message);
    Assumptions.abort(message);
  }

  /** Skips a test class that needs {@link #blankCard} if this machine cannot run such hosts. */
  public static void requireOwnKernel(Class<?> test) {
    if (!Files.isExecutable(Path.of("/usr/bin/linux.uml"))) {
      notHere(test, "no user-mode-linux here");
    }
  }

  public static String name(int host) {
    return "x-k3s-m-" + host;
  }

  public static String address(int host) {
    return "192.168.7." + (10 + host);
  }

  public Result exec(int host, String... command) {
    return exec(host, TIMEOUT, command);
  }

  public Result exec(int host, Duration timeout, String... command) {
    List<String> arguments = new ArrayList<>(List.of("exec", "" + host));
    arguments.addAll(List.of(command));
    return checked(host, script(timeout, arguments));
  }

  private Result checked(int host, Result result) {
    return result.withAdviceChecked(() -> readerOn(host));
  }

  /** Returns empty if the host has gone off meanwhile. */
  Optional<Reader> readerOn(int host) {
    String kind =
        "if [ -e %1$s/revision.yml ]; then echo MANAGED_PI; elif [ -e %1$s ]; then echo BAKED_CARD; else echo STICK; fi";
    Result said = script(TIMEOUT, List.of("sh", "" + host, kind.formatted(Layout.PRIVATE_SEED)));
    return Parse.of(Reader::valueOf, said.out().strip());
  }

  /** Runs a command, and writes its system calls for files to {@code trace}. */
  Result traced(int host, Path trace, Duration timeout, String... command) {
    String calls = "trace=%file,fchmod,write,writev,pwrite64";
    List<String> traced =
        new ArrayList<>(List.of("strace", "-f", "-y", "-qq", "-s", "2000", "-e", calls));
    traced.addAll(List.of("-o", trace.toString(), SCRIPT, "exec", "" + host));
    traced.addAll(List.of(command));
    return LocalCommand.run(fleet, timeout, traced);
  }

  /** Runs lines in the host's shell, and flushes what they have written to the card. */
  public Result shell(int host, String lines) {
    return checked(host, script(TIMEOUT, List.of("sh", "" + host, lines)));
  }

  /** Runs a command on this machine, as on another computer in the hosts' network. */
  public Result fromOutside(String... command) {
    return fromOutside(TIMEOUT, command);
  }

  public Result fromOutside(Duration timeout, String... command) {
    List<String> arguments = new ArrayList<>(inTheirNetwork());
    arguments.addAll(List.of(command));
    // Output that comes through ssh is meant for a reader on the Pi.
    boolean isOverSsh = String.join(" ", command).matches("(?s).*\\bssh \\S+@.*");
    return LocalCommand.run(Map.of(), timeout, arguments)
        .withAdviceChecked(() -> isOverSsh ? Optional.empty() : Optional.of(Reader.LAPTOP));
  }

  /** Returns the words that let a command run in the network of the hosts. */
  List<String> inTheirNetwork() {
    return List.of("ip", "netns", "exec", netns);
  }

  /** Runs a program of this machine in the network namespace of a host. */
  Result inNetworkOf(int host, String... command) {
    List<String> arguments = new ArrayList<>(List.of("ip", "netns", "exec", netns + "." + host));
    arguments.addAll(List.of(command));
    return LocalCommand.run(Map.of(), TIMEOUT, arguments);
  }

  /** Cuts the power. Everything that was not flushed to the cards is lost. */
  public void powerCut(Integer... hosts) {
    onEach("power-cut", hosts);
  }

  /** Cuts the power after flushing everything to the cards. */
  public void switchOff(Integer... hosts) {
    Stream.of(hosts).forEach(host -> shell(host, ":").expect(0));
    powerCut(hosts);
  }

  public void boot(Integer... hosts) {
    onEach("boot", hosts);
  }

  /** Boots hosts, and returns the time until the last one has reached its default runlevel. */
  public Duration timedBoot(Integer... hosts) {
    long start = System.nanoTime();
    boot(hosts);
    return Duration.ofNanos(System.nanoTime() - start);
  }

  public List<Integer> bootThoseThatAreOff(Integer... hosts) {
    Integer[] off = Stream.of(hosts).filter(host -> !isOn(host)).toArray(Integer[]::new);
    if (off.length > 0) {
      boot(off);
    }
    return List.of(off);
  }

  void cutPowerOfThoseThatAreOn(Integer... hosts) {
    Stream.of(hosts).filter(host -> sockets(host).isPresent()).forEach(this::powerCut);
  }

  private boolean isOn(int host) {
    return exec(host, "true").exit() == 0;
  }

  /**
   * Returns the TCP sockets of a host as the kernel lists them; empty if the host is off. This
   * starts no process, so it can be called many times a second.
   */
  Optional<String> sockets(int host) {
    String temporary = System.getenv().getOrDefault("TMPDIR", "/tmp");
    Path pid = Path.of(temporary, "etcd-bootstrap-hosts-" + fleet.get("FLEET"), name(host), "pid");
    try {
      Path net = Path.of("/proc", Files.readString(pid).split(" ")[0], "net");
      Path ipv6 = net.resolve("tcp6");
      return Optional.of(
          Files.readString(net.resolve("tcp"))
              + (Files.exists(ipv6) ? Files.readString(ipv6) : ""));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public void newCard(Integer... hosts) {
    onEach("new-card", hosts);
  }

  /**
   * Switches a host off, inserts a card with Alpine's image, and returns the folder of the image.
   *
   * @param disk the kernel's name for the card, and `older` for the layout of Alpine's older images
   */
  public Path blankCard(int host, String... disk) {
    List<String> arguments = new ArrayList<>(List.of("blank-card", "" + host));
    arguments.addAll(List.of(disk));
    return Path.of(script(TIMEOUT, arguments).expect(0).out().strip());
  }

  /**
   * Switches a host off, and inserts a card with Alpine's own kernel, which runs in an emulator.
   */
  public void alpineCard(Class<?> test, int host) {
    Result result = script(FIRST_UP, List.of("alpine-card", "" + host));
    if (result.exit() == THIS_MACHINE_CANNOT) {
      notHere(test, result.err().strip());
    }
    result.expect(0);
  }

  /**
   * Makes the card of a host a slow SD card, also each new one. The host has to be off the first
   * time.
   *
   * @param figures the six numbers of `hosts slow-card`, separated by spaces
   */
  public void slowCard(Class<?> test, int host, String figures) {
    List<String> arguments = new ArrayList<>(List.of("slow-card", "" + host));
    arguments.addAll(List.of(figures.split(" ")));
    Result result = script(TIMEOUT, arguments);
    if (result.exit() == THIS_MACHINE_CANNOT) {
      notHere(test, result.err().strip());
    }
    result.expect(0);
  }

  /** Sets the serial number of the card in a host, from the next boot on. */
  public void serial(int host, String serial) {
    script(TIMEOUT, List.of("serial", "" + host, serial)).expect(0);
  }

  /**
   * Lets the card of a host fail until the next boot.
   *
   * @param how `full`, `read-only` or `failing`
   */
  public void breakCard(int host, String how) {
    script(TIMEOUT, List.of("break-card", "" + host, how)).expect(0);
  }

  /**
   * Puts the card of a host that is off into the reader of this machine, and returns the folder of
   * its root.
   */
  public Path cardOut(int host) {
    return Path.of(script(TIMEOUT, List.of("card-out", "" + host)).expect(0).out().strip());
  }

  public void cardIn(Integer... hosts) {
    onEach("card-in", hosts);
  }

  /** Returns the root file system that all hosts share; empty if this machine cannot run them. */
  public static Optional<Path> sharedRoot() {
    Result result = LocalCommand.run(Map.of(), FIRST_UP, List.of(SCRIPT, "build"));
    return result.exit() == THIS_MACHINE_CANNOT
        ? Optional.empty()
        : Optional.of(Path.of(result.expect(0).out().strip()));
  }

  /** Lets a host that is off boot in 1970, as without a clock chip. */
  public void clockIn1970(int host) {
    clock(host, Instant.EPOCH);
  }

  /** Sets the time at which a host that is off will boot. */
  public void clock(int host, Instant time) {
    script(TIMEOUT, List.of("clock", "" + host, "" + time.getEpochSecond())).expect(0);
  }

  /** Sets the clock of a host to the right time. */
  public void clockRight(int host) {
    script(TIMEOUT, List.of("clock", "" + host, "right")).expect(0);
  }

  public void cableOut(Integer... hosts) {
    onEach("cable-out", hosts);
  }

  public void cableIn(Integer... hosts) {
    onEach("cable-in", hosts);
  }

  public void plug(int host, Path stick) {
    script(TIMEOUT, List.of("plug", "" + host, stick.toString())).expect(0);
  }

  /** Plugs in a second disk, and mounts it at a path below /media. */
  public void plug(int host, Path disk, String mountPoint) {
    script(TIMEOUT, List.of("plug", "" + host, disk.toString(), mountPoint)).expect(0);
  }

  public void unplug(int host, String mountPoint) {
    script(TIMEOUT, List.of("unplug", "" + host, mountPoint)).expect(0);
  }

  /** Plugs in a write-protected stick. */
  void plugReadOnly(int host, Path stick) {
    script(TIMEOUT, List.of("plug", "" + host, stick + ":ro")).expect(0);
  }

  public void unplug(int host) {
    script(TIMEOUT, List.of("unplug", "" + host)).expect(0);
  }

  /** Returns the folder on this machine with everything that a host has written. */
  public Path disk(int host) {
    return Path.of(script(TIMEOUT, List.of("disk", "" + host)).expect(0).out().strip());
  }

  /** Returns a copy of the card of a host that is off. */
  public Path imageOfCard(int host) {
    Path image = TestFolder.temporary("image");
    TestFolder.replaceContent(disk(host), image);
    return image;
  }

  /** Switches a host off, and replaces the content of its card by an image. */
  public void writeImage(int host, Path image) {
    powerCut(host);
    TestFolder.replaceContent(image, disk(host));
  }

  private void onEach(String verb, Integer... hosts) {
    List<String> arguments = new ArrayList<>(List.of(verb));
    Stream.of(hosts).forEach(host -> arguments.add("" + host));
    script(TIMEOUT, arguments).expect(0);
  }

  /** Returns the output on a host's console since it was switched on. */
  public String console(int host) {
    return script(TIMEOUT, List.of("console", "" + host)).expect(0).out();
  }

  private Result script(Duration timeout, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(SCRIPT));
    command.addAll(arguments);
    return LocalCommand.run(fleet, timeout, command);
  }

  private void down() {
    script(TIMEOUT, List.of("down"));
  }

  @Override
  public void close() {
    down();
    Runtime.getRuntime().removeShutdownHook(downAtExit);
  }
}
