package io.github.etcdbootstrap.hosts.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Archives of classes for the JVMs of all test hosts and laptops (AppCDS), which save a third of
 * their CPU time. They have the classes of a first install, of `status` and `verify`, and of
 * `defrag`, which loads gRPC.
 */
enum ClassArchive {
  /** Fits the JAR of the build, which most hosts run as it is. */
  OF_BUILD("hosts-tests.jsa", TestCluster.JAR),
  /** Fits the copy that `up` installs. */
  OF_INSTALLED("hosts-installed.jsa", "/usr/local/lib/etcd-bootstrap/etcd-bootstrap.jar");

  private static final Path BUILD = Path.of("target");
  private static final Path JAR = BUILD.resolve("etcd-bootstrap.jar");

  private static final Path OF_LAPTOP = BUILD.resolve("laptop.jsa").toAbsolutePath();

  private final String file;
  private final String jar;

  ClassArchive(String file, String jar) {
    this.file = file;
    this.jar = jar;
  }

  /**
   * Returns the JVM options for the archive, and for the quick compiler alone, which the launcher
   * uses too. If the archive does not fit, the JVM silently runs without it.
   *
   * @param test is skipped if this machine cannot run test hosts
   */
  String flags(Class<?> test) {
    makeAll(test);
    return "-Xlog:disable -XX:TieredStopAtLevel=1 -XX:SharedArchiveFile=/opt/target/" + file;
  }

  /** Returns the JVM options for the laptop's archive, which is made with the others. */
  static String flagsOfLaptop() {
    return "-Xlog:disable -XX:SharedArchiveFile=" + OF_LAPTOP;
  }

  /** Returns the same with a class path, for a program of the tests that uses the JAR's gRPC. */
  static List<String> flagsOfClient() {
    String classPath = JAR.toAbsolutePath() + ":" + BUILD.resolve("test-classes").toAbsolutePath();
    return List.of("-Xlog:disable", "-XX:SharedArchiveFile=" + OF_LAPTOP, "-cp", classPath);
  }

  /** Creates the archives unless there are some for this JAR. Other JVMs wait meanwhile. */
  private static synchronized void makeAll(Class<?> test) {
    try (FileChannel lock = FileChannel.open(BUILD.resolve("archives.lock"), CREATE, WRITE)) {
      lock.lock();
      if (OF_INSTALLED.fitsBuild() && OF_BUILD.fitsBuild()) {
        return;
      }
      try (TestCluster cluster = TestCluster.withoutArchive(test, 1)) {
        String learn =
            """
            set -e
            for command in apply status verify defrag; do
              java -XX:DumpLoadedClassList=/tmp/$command.list -jar $0 $command --verbose >&2 || [ $command != apply ]
            done
            cp -p $0 $1
            sed 's/ id: .*//' /tmp/*.list | awk '!seen[$0]++' | tee /tmp/classes
            """;
        String classes =
            cluster
                .hosts
                .exec(1, "sh", "-c", learn, TestCluster.JAR, OF_INSTALLED.jar)
                .expect(0)
                .out();
        assertThat(classes.lines().filter(name -> name.startsWith("io/grpc/netty/")))
            .as("the classes of gRPC, without which most runs take much longer")
            .isNotEmpty();
        Background<Result> laptop = beginForLaptop(classes);
        OF_BUILD.make(cluster);
        OF_INSTALLED.make(cluster);
        laptop.end().expect(0);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Background<Result> beginForLaptop(String classesOfHost) throws IOException {
    Path list = BUILD.resolve("laptop.classes");
    try (ZipFile zip = new ZipFile(JAR.toFile())) {
      Stream<String> ofOwner =
          zip.stream()
              .map(ZipEntry::getName)
              .filter(name -> name.matches("(.*/(owner|core)|picocli)/.*[.]class"))
              .map(name -> name.replace(".class", ""));
      Files.write(list, Stream.concat(classesOfHost.lines(), ofOwner).distinct().toList());
    }
    List<String> dump =
        List.of(
            dump(
                list.toAbsolutePath().toString(),
                OF_LAPTOP.toString(),
                JAR.toAbsolutePath().toString()));
    return Background.begin(() -> LocalCommand.run(Map.of(), Duration.ofMinutes(5), dump));
  }

  private static String[] dump(String list, String archive, String jar) {
    return new String[] {
      "java",
      "-Xshare:dump",
      "-XX:+UseSerialGC",
      "-XX:SharedClassListFile=" + list,
      "-XX:SharedArchiveFile=" + archive,
      "-cp",
      jar
    };
  }

  private boolean fitsBuild() throws IOException {
    Path archive = BUILD.resolve(file);
    return Files.exists(archive) && age(archive) > age(JAR);
  }

  private void make(TestCluster cluster) throws IOException {
    String archived = "/var/tmp/" + file;
    cluster.hosts.exec(1, dump("/tmp/classes", archived, jar)).expect(0);
    Path made = Path.of(cluster.hosts.disk(1) + archived);
    Path whole = Files.copy(made, BUILD.resolve(file + "-"), StandardCopyOption.REPLACE_EXISTING);
    Files.move(whole, BUILD.resolve(file), StandardCopyOption.ATOMIC_MOVE);
  }

  private static long age(Path file) throws IOException {
    return Files.getLastModifiedTime(file).toMillis();
  }
}
