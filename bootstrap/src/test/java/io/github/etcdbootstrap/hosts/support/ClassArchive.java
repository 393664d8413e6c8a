package io.github.etcdbootstrap.hosts.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Archives of classes for the JVMs of all test hosts (AppCDS), which save a third of their CPU
 * time. The run that creates one is a first install, so that it contains gRPC too.
 */
enum ClassArchive {
  /** Fits the JAR of the build, which most hosts run as it is. */
  OF_BUILD("hosts-tests.jsa", TestCluster.JAR),
  /** Fits the copy that `up` installs. */
  OF_INSTALLED("hosts-installed.jsa", "/usr/local/lib/etcd-bootstrap/etcd-bootstrap.jar");

  private static final Path BUILD = Path.of("target");
  private static final Path JAR = BUILD.resolve("etcd-bootstrap.jar");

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

  /** Creates the archives unless there are some for this JAR. Other JVMs wait meanwhile. */
  private static synchronized void makeAll(Class<?> test) {
    try (FileChannel lock = FileChannel.open(BUILD.resolve("archives.lock"), CREATE, WRITE)) {
      lock.lock();
      if (OF_INSTALLED.fitsBuild() && OF_BUILD.fitsBuild()) {
        return;
      }
      try (TestCluster cluster = TestCluster.withoutArchive(test, 1)) {
        OF_BUILD.make(cluster);
        cluster.startFromBare();
        String copy = "mkdir -p ${1%/*} && cp -p $0 $1";
        cluster.hosts.exec(1, "sh", "-c", copy, TestCluster.JAR, OF_INSTALLED.jar).expect(0);
        OF_INSTALLED.make(cluster);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean fitsBuild() throws IOException {
    Path archive = BUILD.resolve(file);
    return Files.exists(archive) && age(archive) > age(JAR);
  }

  private void make(TestCluster cluster) throws IOException {
    String archived = "/var/tmp/" + file;
    String flag = "-XX:ArchiveClassesAtExit=" + archived;
    cluster.hosts.exec(1, "java", "-Xlog:disable", flag, "-jar", jar, "apply").expect(0);
    Path made = Path.of(cluster.hosts.disk(1) + archived);
    Path whole = Files.copy(made, BUILD.resolve(file + "-"), StandardCopyOption.REPLACE_EXISTING);
    Files.move(whole, BUILD.resolve(file), StandardCopyOption.ATOMIC_MOVE);
  }

  private static long age(Path file) throws IOException {
    return Files.getLastModifiedTime(file).toMillis();
  }
}
