package io.github.etcdbootstrap.hosts.support;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Test hosts with a seed on their stick, and the commands that an owner runs there. */
public final class TestCluster implements AutoCloseable {
  public static final String JAR = "/opt/target/etcd-bootstrap.jar";

  /**
   * The version of etcd in most tests. It is a current one, so that old bugs of etcd do not disturb
   * them. `-Dtables.etcd=3.5.2` selects the oldest supported version.
   */
  public static final String CURRENT = System.getProperty("tables.etcd", "3.5.35");

  /** The version that an owner gets without naming one. */
  public static final String RECOMMENDED = PinnedReleases.load().recommended().toString();

  /** The default of etcdctl, five seconds, is too short on a busy machine. */
  public static final String PATIENT = "ETCDCTL_COMMAND_TIMEOUT=60s";

  /**
   * The arguments of a run that will be refused. By default, it would wait 30 s for peers that may
   * be starting.
   */
  public static final String[] IMPATIENT = {"apply", "--wait", "3"};

  /** The folder of the build, as hosts see it. */
  public static final String TARGET = Path.of("target").toAbsolutePath() + ":/opt/target:ro";

  private static final String BY_HAND =
      Path.of("..", "test-fixtures", "by-hand").toAbsolutePath().normalize() + ":/opt/by-hand:ro";
  private static final Duration RUN = Duration.ofMinutes(12);
  private static final Duration UNTIL_GONE = Duration.ofMinutes(2);
  private static final Duration UNTIL_HEALTHY = Duration.ofMinutes(4);

  public final TestHosts hosts;
  public final TestSeed seed;
  private final int size;

  private TestCluster(TestHosts hosts, TestSeed seed, int size) {
    this.hosts = hosts;
    this.seed = seed;
    this.size = size;
  }

  /**
   * Starts bare hosts with the JAR and a plugged-in seed.
   *
   * @param seedOptions options of cfssl-seed
   */
  public static TestCluster ofBareHosts(Class<?> test, int size, String... seedOptions) {
    return ofBareHosts(test, size, TestSeed.onStick(), seedOptions);
  }

  public static TestCluster ofBareHosts(
      Class<?> test, int size, TestSeed seed, String... seedOptions) {
    return withArchive(test, size, seed).make(seedOptions);
  }

  /** Returns the hosts that a laptop manages, with the seed of that laptop. */
  public static TestCluster of(Laptop laptop, int size) {
    return of(laptop, size, laptop.seed(""));
  }

  /**
   * @param client a folder with the client's certificate and its CA
   */
  public static TestCluster of(Laptop laptop, int size, Path client) {
    return new TestCluster(laptop.hosts, TestSeed.at(client), size);
  }

  /** Starts the hosts of a healthy cluster, which is a copy of one that all test classes share. */
  public static TestCluster formed(Class<?> test, int size, String version) {

    TestCluster cluster = off(test, size);
    KeptCluster.formed(test, size, version).startIn(cluster);
    return cluster;
  }

  /** Returns hosts with the JAR and an empty stick, which are still off. */
  static TestCluster off(Class<?> test, int size) {
    TestSeed seed = TestSeed.onStick();
    String java = ClassArchive.OF_BUILD.flags(test);
    TestHosts hosts = TestHosts.off(test, size, java, seed.stick(), TARGET, BY_HAND);
    return new TestCluster(hosts, seed, size);
  }

  private static TestCluster withArchive(Class<?> test, int size, TestSeed seed) {
    return up(test, size, ClassArchive.OF_BUILD.flags(test), seed);
  }

  /** Starts bare hosts whose JVMs do not use an archive of classes. */
  public static TestCluster withoutArchive(Class<?> test, int size) {
    return up(test, size, "", TestSeed.onStick()).make("--manage-hosts");
  }

  private static TestCluster up(Class<?> test, int size, String javaFlags, TestSeed seed) {
    TestHosts hosts = TestHosts.up(test, size, javaFlags, seed.stick(), TARGET, BY_HAND);
    return new TestCluster(hosts, seed, size);
  }

  /** Creates the seed with these options of cfssl-seed. */
  TestCluster make(String... seedOptions) {
    List<String> options = new ArrayList<>(List.of("--members", "" + size));
    options.addAll(List.of(seedOptions));
    seed.make(options.toArray(String[]::new));
    return this;
  }

  /** Starts bare hosts with {@link #CURRENT} in cluster.yml. */
  public static TestCluster ofTable(Class<?> test, int size, String... seedOptions) {
    return ofBareHosts(test, size, seedOptions).want(CURRENT);
  }

  /** Sets the version in cluster.yml, and adds its tarball to the seed. */
  TestCluster want(String version) {
    if (!version.equals(seed.version())) {
      seed.want(version);
    }
    return this;
  }

  /** Inserts new cards everywhere, and deletes the records of the cluster from the seed. */
  public void startFromBare() {
    hosts.newCard(all());
    seed.forget();
  }

  /**
   * Gives each card a fixed serial number from the next boot on, so that its host recognizes it.
   */
  void nameCards() {
    for (int host : all()) {
      hosts.serial(host, "card-" + host);
    }
  }

  public Integer[] all() {
    return IntStream.rangeClosed(1, size).boxed().toArray(Integer[]::new);
  }

  public Result run(int host, String... arguments) {
    List<String> command = new ArrayList<>(List.of("java", "-jar", JAR));
    command.addAll(List.of(arguments));
    return hosts.exec(host, RUN, command.toArray(String[]::new));
  }

  /** Starts the JAR in the background. */
  public RunInHost begin(int host, String... arguments) {
    return RunInHost.begin(this, host, arguments);
  }

  /** Runs the JAR, and prints the times that busybox measures on standard error. */
  public Result timedRun(int host) {
    return hosts.exec(host, RUN, "time", "-p", "java", "-jar", JAR);
  }

  /** Runs the JAR on several hosts at the same time, and returns the results in the same order. */
  public List<Result> runAtOnce(Integer... on) {
    return atOnce(host -> run(host), on);
  }

  List<Result> runAtOnce(String arguments, Integer... on) {
    return atOnce(host -> run(host, arguments.split(" ")), on);
  }

  /** Runs a shell command on several hosts at the same time. */
  public void onEach(String line, Integer... on) {
    atOnce(host -> hosts.shell(host, line), on).forEach(result -> result.expect(0));
  }

  private static List<Result> atOnce(Function<Integer, Result> work, Integer... on) {
    List<Background<Result>> begun =
        Stream.of(on).map(host -> Background.begin(() -> work.apply(host))).toList();
    return begun.stream().map(Background::end).toList();
  }

  /**
   * Creates a cluster of all hosts by hand, without this program.
   *
   * @param programs the folder of etcd's programs
   * @param kind the way etcd is started: supervised or background
   */
  public void makeByHand(String programs, String kind) {
    Stream.of(all()).forEach(this::teachNames);
    String tarball = "/media/usb/etcd-v" + seed.version() + "-linux-amd64.tar.gz";
    onEach(String.join(" ", "/opt/by-hand/set-up", programs, kind, tarball, "/media/usb"), all());
    awaitHealthy(all());
  }

  /** Forms a cluster of all hosts. */
  public void form() {
    runAtOnce(all()).forEach(result -> result.expect(0));
  }

  /**
   * Runs the JAR, and kills it before one of its changes.
   *
   * @param where the number or kind of the change
   */
  public Result runHaltingBefore(int host, String where) {
    return runWith("HaltingMain", host, where);
  }

  /**
   * Runs the JAR, which prints each of its points, and kills it at one of them.
   *
   * @param point the number of the point; 0 for none
   * @param which the kind of points that count
   */
  Result runStoppedAt(int point, String which, int host, String... command) {
    List<String> arguments = new ArrayList<>(List.of("" + point, which));
    arguments.addAll(List.of(command));
    return runWith("StoppedMain", host, arguments.toArray(String[]::new));
  }

  /**
   * Runs the JAR, which suspends itself (SIGSTOP) before the first change of this kind. The shell
   * in between keeps the command that enters the host from being suspended too.
   */
  public Result runFrozenBefore(String kind, int host) {
    String command = String.join(" ", commandWith("FrozenMain", kind));
    return hosts.exec(host, RUN, "sh", "-c", command + "; exit $?");
  }

  /**
   * Runs the JAR with a umask of 0, and returns its system calls that create or write files, change
   * modes or start programs.
   */
  public List<String> tracedRun(int host, String... arguments) throws IOException {
    Path trace = TestFolder.temporary("trace").resolve("calls");
    String run = "umask 0; exec java -jar " + JAR + " " + String.join(" ", arguments);
    hosts.traced(host, trace, RUN, "sh", "-c", run).expect(0);
    try {
      return Files.readAllLines(trace, StandardCharsets.ISO_8859_1);
    } finally {
      TestFolder.remove(trace.getParent());
    }
  }

  private Result runWith(String main, int host, String... arguments) {
    return hosts.exec(host, RUN, commandWith(main, arguments).toArray(String[]::new));
  }

  private static List<String> commandWith(String main, String... arguments) {
    String classPath = JAR + ":/opt/target/test-classes";
    List<String> command = new ArrayList<>(List.of("java", "-cp", classPath));
    command.add("io.github.etcdbootstrap.cli." + main);
    command.addAll(List.of(arguments));
    return command;
  }

  public JsonObject json(int host, String... arguments) {
    return JsonParser.parseString(run(host, arguments).out()).getAsJsonObject();
  }

  public JsonObject status(int host) {
    return JsonParser.parseString(run(host, "status", "--json").expect(0).out()).getAsJsonObject();
  }

  /**
   * Waits until all members vote according to `status` on this host. On a busy machine, a member
   * may answer too late at first.
   */
  public void awaitVoters(int host, String version) {
    Wait.until(
        "all vote with etcd " + version + ", by " + TestHosts.name(host),
        UNTIL_HEALTHY,
        () -> new Members(status(host)).healthyVoters(version) == size);
  }

  /** Runs etcdctl with only the settings of /etc/profile.d/etcd.sh and a longer time limit. */
  public Result etcdctl(int host, String arguments) {
    String line = ". /etc/profile; etcdctl " + arguments;
    return hosts.exec(host, "env", "-i", PATIENT, "/bin/sh", "-c", line);
  }

  /** Reads a key from the member on this host, without asking the others. */
  public String readFrom(int host, String key) {
    String get = "get --consistency=s --print-value-only " + key;
    return etcdctlOfOne(host, get).expect(0).out().strip();
  }

  /** Asks the host's own member only. */
  public Result etcdctlOfOne(int host, String arguments) {
    String own = "export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379";
    return hosts.shell(host, ". /etc/profile; " + own + "; " + PATIENT + " etcdctl " + arguments);
  }

  int leader() {
    return Stream.of(all()).filter(this::leads).findFirst().orElseThrow();
  }

  /** Makes the member on this host the leader. */
  public void lead(int host) {
    int leader = leader();
    if (leader != host) {
      moveLeader(leader, EtcdMemberList.by(this, leader).idsByName().get(TestHosts.name(host)));
    }
  }

  private boolean leads(int host) {
    String status = etcdctlOfOne(host, "endpoint status").expect(0).out();
    return status.split(", ")[4].equals("true");
  }

  /**
   * Moves the leader. This command of etcdctl 3.5.2 fails if there are environment variables for
   * it, so it only gets flags.
   */
  void moveLeader(int from, String to) {
    String flags = "--cacert=$ETCDCTL_CACERT --cert=$ETCDCTL_CERT --key=$ETCDCTL_KEY";
    String endpoint = "--endpoints=https://127.0.0.1:2379 --command-timeout=60s";
    String command = "env -i PATH=$PATH etcdctl %s %s move-leader %s";
    hosts.shell(from, ". /etc/profile; " + command.formatted(flags, endpoint, to)).expect(0);
  }

  /**
   * Returns etcd's own health page, which another computer on the network reads with the client's
   * certificate.
   */
  public String healthOf(String url, String... curlOptions) {
    List<String> command = new ArrayList<>(List.of("curl", "--silent", "--max-time", "20"));
    command.addAll(List.of("--cacert", seed.file("ca.pem").toString()));
    command.addAll(List.of("--cert", seed.file("client.pem").toString()));
    command.addAll(List.of("--key", seed.file("client-key.pem").toString()));
    command.addAll(List.of(curlOptions));
    command.add(url + "/health");
    return hosts.fromOutside(command.toArray(String[]::new)).out();
  }

  public boolean isHealthy(int host) {
    return healthOf("https://" + TestHosts.address(host) + ":2379").contains("\"health\":\"true\"");
  }

  /** Returns how long it took. */
  public Duration awaitHealthy(Integer... members) {
    return Wait.until(
        "healthy: " + List.of(members),
        UNTIL_HEALTHY,
        () -> Stream.of(members).allMatch(this::isHealthy));
  }

  /**
   * Cuts the power of a member, and waits until the others are healthy. If it was the leader, they
   * are not until they have elected another one.
   */
  public void loseMember(int host) {
    hosts.powerCut(host);
    awaitHealthy(Stream.of(all()).filter(other -> other != host).toArray(Integer[]::new));
  }

  /**
   * Returns the PID of etcd; empty if it does not run. The process is found by its program, because
   * the init script has the same name, and the program may have been replaced meanwhile.
   */
  public String etcdPid(int host) {
    String programs = "ls -l /proc/[0-9]*/exe 2>/dev/null | sed 's/ (deleted)$//'";
    String pidOfEtcd = "sed -n 's|.*/proc/\\([0-9]*\\)/exe -> /usr/local/lib/etcd/.*/etcd$|\\1|p'";
    return hosts.shell(host, programs + " | " + pidOfEtcd).out().strip();
  }

  /** Returns the PID of etcd on each host. */
  public Map<Integer, String> etcdPids() {
    Map<Integer, String> pids = new TreeMap<>();
    Stream.of(all()).forEach(host -> pids.put(host, etcdPid(host)));
    return pids;
  }

  /**
   * Kills etcd, and waits until it has ended, which may take until the end of a flush. It may have
   * exited already, if a test has damaged its files.
   */
  public void killEtcd(int host) {
    String pid = etcdPid(host);
    if (pid.isEmpty()) {
      return;
    }
    hosts.exec(host, "kill", "-9", pid);
    Wait.until(
        "etcd " + pid + " is gone",
        UNTIL_GONE,
        () -> hosts.exec(host, "test", "-e", "/proc/" + pid).exit() == 1);
  }

  /** Returns traces of data, a process or a socket of etcd; empty if there are none. */
  public String signsOfEtcd(int host) {
    String data = "ls /var/lib/etcd/member/wal/*.wal 2>/dev/null";
    String socket = "netstat -ltn | grep ':2379 '";
    return hosts.shell(host, data + "; " + socket).out() + etcdPid(host);
  }

  public DiskSnapshot disk(int host) {
    return DiskSnapshot.ofAllButLogs(hosts.disk(host));
  }

  public DiskSnapshot diskWithoutData(int host) {
    return DiskSnapshot.ofAllButLogsAndData(hosts.disk(host));
  }

  public DiskSnapshot contents(int host) {
    return DiskSnapshot.ofContents(hosts.disk(host));
  }

  /** Lets a host resolve the names of all members, like a DNS server would. */
  public void teachNames(int host) {
    StringBuilder lines = new StringBuilder();
    for (int member : all()) {
      String full = TestHosts.name(member) + ".edge.huatai.me";
      lines.append("echo %s %s >>/etc/hosts;".formatted(TestHosts.address(member), full));
    }
    hosts.shell(host, lines.toString()).expect(0);
  }

  public void forgetNames(int host) {
    hosts.shell(host, "sed -i /edge.huatai.me/d /etc/hosts").expect(0);
  }

  @Override
  public void close() {
    hosts.close();
    seed.close();
  }
}
