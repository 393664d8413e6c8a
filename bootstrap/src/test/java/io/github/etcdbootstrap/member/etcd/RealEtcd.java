package io.github.etcdbootstrap.member.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Executables;
import io.github.etcdbootstrap.TestMachine;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.model.TlsIdentity;
import io.github.etcdbootstrap.core.port.Etcdctl;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;

/** A TLS cluster of real etcds, each on a loopback address of its own. */
public final class RealEtcd implements AutoCloseable {
  static final String TOKEN = "test";
  private static final Architecture ARCHITECTURE =
      Architecture.of(System.getProperty("os.arch")).orElseThrow();

  private final Path folder;
  private final TestCertificates certificates;
  private final List<Member> members;
  private final Map<Member, Process> running =
      new TreeMap<>((a, b) -> a.name().compareTo(b.name()));

  private RealEtcd(Path folder, TestCertificates certificates, List<Member> members) {
    this.folder = folder;
    this.certificates = certificates;
    this.members = members;
  }

  /** The folder in which test-fixtures/etcd/release puts the release for tests. */
  public static Path tarball() {
    return tarball(EtcdVersion.DEFAULT);
  }

  private static Path tarball(EtcdVersion version) {
    return TestMachine.cache().resolve("etcd/" + Release.nameOf(version, ARCHITECTURE) + ".tar.gz");
  }

  /** The same release with another checksum. */
  public static Release release(Sha256 sum, URI source) {
    return new Release(EtcdVersion.DEFAULT, ARCHITECTURE, sum, List.of(source));
  }

  public static void assumeThatItIsThere() {
    Assumptions.assumeTrue(
        Files.exists(tarball()),
        () -> "no etcd to test against: test-fixtures/etcd/release makes " + tarball());
  }

  /** Three members and a fourth address; none of them is started. */
  public static RealEtcd prepare(Path folder) throws IOException, InterruptedException {
    assumeThatItIsThere();
    // These loopback addresses belong to this process, since others may test at the same time.
    long pid = ProcessHandle.current().pid();
    String net = "127." + (1 + pid / 250 % 250) + "." + (1 + pid % 250) + ".";
    List<Member> members = new ArrayList<>();
    List<String> addresses = new ArrayList<>();
    for (int i = 1; i <= 4; i++) {
      addresses.add(net + i);
      members.add(new Member(new MemberName("m" + i), new IpAddress(net + i)));
    }
    unpack(folder);
    return new RealEtcd(
        folder, TestCertificates.make(folder.resolve("certificates"), addresses), members);
  }

  /** m1 to m3 are the cluster; no etcd runs on m4's address. */
  Member member(int number) {
    return members.get(number - 1);
  }

  public URI clientUrl(int number) {
    return URI.create(config().clientEndpoint(member(number)));
  }

  /**
   * Installs the programs and the client certificate below a folder that stands for a host's `/`.
   */
  public void install(Path top) throws IOException {
    Path release = Files.createDirectories(top.resolve("usr/local/lib/etcd/v3.5.2"));
    Files.createSymbolicLink(release.resolveSibling("current"), release.getFileName());
    for (String program : List.of("etcdctl", "etcdutl")) {
      Executables.copy(folder.resolve(program), release.resolve(program));
    }
    Path etc = Files.createDirectories(top.resolve("etc/etcd"));
    Files.copy(certificates.file("ca.pem"), etc.resolve("ca.pem"));
    Files.copy(certificates.file("m.pem"), etc.resolve("client.pem"));
    Files.copy(certificates.file("m-key.pem"), etc.resolve("client-key.pem"));
  }

  /** Returns once the first two form a cluster. */
  public void startTwoOfThree() throws Exception {
    start(1);
    start(2);
    formed(1).close();
  }

  JetcdCluster cluster() {
    return cluster(1);
  }

  /** The cluster as that member's host sees it. */
  JetcdCluster cluster(int self) {
    return cluster(self, Etcdctl.NONE);
  }

  JetcdCluster cluster(int self, Etcdctl etcdctl) {
    return new JetcdCluster(config(self), certificates::identity, certificates::identity, etcdctl);
  }

  /** The host's view once there is a cluster. */
  JetcdCluster formed(int self) throws Exception {
    JetcdCluster cluster = cluster(self);
    await(() -> cluster.members().isPresent());
    return cluster;
  }

  static void await(Callable<Boolean> what) throws Exception {
    long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
    while (!what.call()) {
      assertThat(System.nanoTime()).as("time until the condition is true").isLessThan(deadline);
      Thread.sleep(100);
    }
  }

  TlsIdentity identity() {
    return certificates.identity();
  }

  NodeConfig config() {
    return config(1);
  }

  NodeConfig config(int number) {
    return LoopbackMembers.config(members.subList(0, 3), member(number), ARCHITECTURE);
  }

  Birth birth() {
    return new LoopbackMembers(1, 3).birth(TOKEN);
  }

  String peerUrl(int number) {
    return "https://" + member(number).address() + ":2380";
  }

  void start(int number) throws IOException {
    start(number, members.subList(0, 3), "new", TOKEN);
  }

  /** Starts a separate cluster at this member's address. */
  void startStranger(int number) throws IOException {
    start(number, List.of(member(number)), "new", "stranger");
  }

  /** Starts m4, which was added to the other three. */
  void join(int number) throws IOException {
    start(number, members, "existing", TOKEN);
  }

  private void start(int number, List<Member> listed, String state, String token)
      throws IOException {
    Member member = member(number);
    String at = member.address().value();
    String initial =
        listed.stream()
            .map(m -> m.name() + "=https://" + m.address() + ":2380")
            .collect(Collectors.joining(","));
    Process process =
        new ProcessBuilder(
                folder.resolve("etcd").toString(),
                "--name=" + member.name(),
                "--data-dir=" + folder.resolve("data-" + member.name()),
                "--listen-peer-urls=https://" + at + ":2380",
                "--initial-advertise-peer-urls=https://" + at + ":2380",
                "--listen-client-urls=https://" + at + ":2379",
                "--advertise-client-urls=https://" + at + ":2379",
                "--listen-metrics-urls=" + metrics(member),
                "--initial-cluster=" + initial,
                "--initial-cluster-state=" + state,
                "--initial-cluster-token=" + token,
                "--trusted-ca-file=" + certificates.file("ca.pem"),
                "--cert-file=" + certificates.file("m.pem"),
                "--key-file=" + certificates.file("m-key.pem"),
                "--client-cert-auth",
                "--peer-trusted-ca-file=" + certificates.file("ca.pem"),
                "--peer-cert-file=" + certificates.file("m.pem"),
                "--peer-key-file=" + certificates.file("m-key.pem"),
                "--peer-client-cert-auth")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(member.name() + ".log").toFile())
            .start();
    running.put(member, process);
  }

  /** Runs printed commands in a shell, against this member. */
  int shell(int number, String lines) throws IOException, InterruptedException {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-ec", lines)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("shell.log").toFile());
    shell.environment().merge("PATH", folder.toString(), (path, own) -> own + ":" + path);
    shell.environment().put("ETCDCTL_ENDPOINTS", clientUrl(number).toString());
    shell.environment().put("ETCDCTL_CACERT", certificates.file("ca.pem").toString());
    shell.environment().put("ETCDCTL_CERT", certificates.file("m.pem").toString());
    shell.environment().put("ETCDCTL_KEY", certificates.file("m-key.pem").toString());
    return shell.start().waitFor();
  }

  void kill(int number) throws InterruptedException {
    Process process = running.remove(member(number));
    process.destroyForcibly();
    process.waitFor();
  }

  /** Sends a signal. A suspended member keeps its connections and answers nothing. */
  public void signal(int number, String signal) throws IOException, InterruptedException {
    long pid = running.get(member(number)).pid();
    if (new ProcessBuilder("kill", "-" + signal, Long.toString(pid)).start().waitFor() != 0) {
      throw new IOException("kill -" + signal + " " + pid);
    }
  }

  @Override
  public void close() {
    // The next test of this process uses the same addresses.
    running.values().forEach(process -> process.destroyForcibly().onExit().join());
  }

  private static String metrics(Member member) {
    return "http://" + member.address() + ":2381";
  }

  /** Unpacks the three programs and makes them executable. */
  public static void unpack(Path folder) throws IOException, InterruptedException {
    unpack(EtcdVersion.DEFAULT, folder);
  }

  /** Uses tar, which needs a fraction of the time that the tests' JVM takes to verify a release. */
  public static void unpack(EtcdVersion version, Path folder)
      throws IOException, InterruptedException {
    ProcessBuilder tar =
        new ProcessBuilder("tar", "-xzf", tarball(version).toString(), "--strip-components=1");
    for (String name : Release.PROGRAMS) {
      tar.command().add(Release.nameOf(version, ARCHITECTURE) + "/" + name);
    }
    assertThat(tar.directory(folder.toFile()).start().waitFor()).as("%s", tar.command()).isZero();
  }
}
