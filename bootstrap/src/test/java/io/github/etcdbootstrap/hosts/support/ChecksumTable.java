package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** Changes the program's table of checksums, since tests may have no official release of etcd. */
public final class ChecksumTable {
  static final Path BUILT_JAR = Path.of("target", "etcd-bootstrap.jar").toAbsolutePath();
  public static final String FILE = "conf/etcd-checksums.csv";

  private ChecksumTable() {}

  /** Returns a table that accepts the tests' tarball of the recommended release. */
  public static String withRecommended(String table) {
    return with(table, TestCluster.RECOMMENDED);
  }

  static String with(String table, String version) {
    String sum = TestSeed.releaseFor("amd64", "--sum", version);
    return table.replaceAll("(?m)^\\Q" + version + "\\E,.*\n", "")
        + "%1$s,amd64,%2$s\n%1$s,arm64,%2$s\n".formatted(version, sum);
  }

  /** Returns a table whose checksum of the default release is inferred, and wrong. */
  public static String withWrongInference(String table) {
    return table.replaceAll("(?m)^(3\\.5\\.2,\\w+),.*", "$1," + "0".repeat(64) + ",inferred");
  }

  /** Returns a copy of the JAR with a changed table. */
  public static Path inJar(Path folder, UnaryOperator<String> change) throws IOException {
    Path jar = Files.copy(BUILT_JAR, folder.resolve("changed.jar"));
    try (FileSystem inside = FileSystems.newFileSystem(jar)) {
      Path table = inside.getPath(FILE);
      Files.writeString(table, change.apply(Files.readString(table)));
    }
    return jar;
  }
}
