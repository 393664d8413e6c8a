package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;

/**
 * Checks that the JAR contains every class that the program may need, and nothing else.
 *
 * <p>The build drops classes that nothing refers to, so one that is loaded by name could be lost.
 * This collects each text in the JAR's classes that could be a class name. If a library has that
 * class, the JAR must have it too. That covers code which only runs after a failure.
 */
@Covers({"bootstrap/pom.xml", "pom.xml"})
class ContentJarTest {
  private static final Path JAR = Path.of("target/etcd-bootstrap.jar");

  /**
   * Exceeded if an upgrade pulls in another library, or the build no longer drops unused classes.
   */
  private static final long MOST_BYTES_OF_LIBRARIES = 9_200_000;

  private static final String LICENSES = "META-INF/licenses/";

  private static final String CLASS = ".class";

  private static final String CONSTANTS = "only its constants, which javac has copied";

  /** The classes that are referred to but not needed, each with the reason. */
  private static final Map<String, String> NOT_NEEDED =
      Map.ofEntries(
          Map.entry("com/google/common/primitives/Chars", CONSTANTS),
          Map.entry("com/google/common/primitives/Shorts", CONSTANTS),
          Map.entry("com/google/gson/internal/GsonBuildConfig", CONSTANTS),
          Map.entry("com/google/gson/internal/bind/JavaTimeTypeAdapters", "Gson does without it"),
          Map.entry("com/google/gson/stream/JsonScope", CONSTANTS),
          Map.entry("com/google/protobuf/Any", "for a service that shows channels"),
          Map.entry("io/grpc/internal/JndiResourceResolverFactory", "members are asked by address"),
          Map.entry("io/netty/channel/internal/ChannelUtils", CONSTANTS),
          Map.entry("io/netty/handler/codec/http/HttpConstants", CONSTANTS),
          Map.entry("io/netty/handler/codec/http2/Http2FrameTypes", CONSTANTS),
          Map.entry("io/netty/handler/ssl/ApplicationProtocolNames", CONSTANTS),
          Map.entry("io/netty/handler/ssl/SslProtocols", CONSTANTS),
          Map.entry("org/apache/commons/compress/archivers/tar/TarGnuSparseKeys", CONSTANTS),
          Map.entry("org/bouncycastle/jce/provider/BouncyCastleProvider", "`pki` reads the keys"),
          Map.entry("org/slf4j/event/EventConstants", CONSTANTS));

  @Test
  void containsTheProgram() throws IOException {
    assertThat(entries())
        .contains(
            "META-INF/MANIFEST.MF",
            "META-INF/NOTICE",
            "built",
            "commit",
            "conf/conf.yml.in",
            "conf/etcd-checksums.csv",
            "conf/cluster.example.yml",
            "openrc/etcd-run",
            "sh/cron/etcd-card-queue",
            "sh/cron/etcd-defrag",
            "sh/cron/etcd-snapshot",
            "openrc/etcd.confd",
            "openrc/etcd.initd",
            "packaging/etcd-bootstrap",
            "io/github/etcdbootstrap/cli/Launcher.class");
    Set<String> compiled = new TreeSet<>();
    try (var files = Files.walk(Path.of("target/classes"))) {
      files
          .filter(Files::isRegularFile)
          .forEach(f -> compiled.add(Path.of("target/classes").relativize(f).toString()));
    }
    assertThat(entries()).containsAll(compiled);
  }

  @Test
  void containsNothingElse() throws IOException {
    assertThat(entries())
        .doesNotHaveDuplicates()
        .noneMatch(entry -> entry.matches(".*\\.(so|dll|dylib|jnilib|proto|SF|RSA|DSA|EC)"))
        .noneMatch(entry -> entry.matches("(.*/)?module-info\\.class"))
        .noneMatch(entry -> entry.matches("META-INF/(maven|native|native-image|versions)/.+"))
        .noneMatch(entry -> entry.startsWith("org/bouncycastle/pqc/"))
        .noneMatch(entry -> entry.startsWith("org/bouncycastle/jce/provider/"))
        .noneMatch(entry -> entry.matches("(io/vertx|com/fasterxml|io/etcd/jetcd/impl)/.+"))
        .noneMatch(entry -> entry.matches("io/netty/handler/codec/(dns|http3|quic|socksx)/.+"));
    assertThat(bytesOfLibraries()).isBetween(1L, MOST_BYTES_OF_LIBRARIES);
  }

  private static long bytesOfLibraries() throws IOException {
    try (JarFile jar = new JarFile(JAR.toFile())) {
      return jar.stream()
          .filter(entry -> !entry.getName().matches("(io/github/etcdbootstrap|sh|conf|openrc)/.*"))
          .mapToLong(ZipEntry::getCompressedSize)
          .sum();
    }
  }

  /** The same sources must give the same bytes. Files of libraries keep their own dates. */
  @Test
  void ownFilesHaveTheDateOfTheRelease() throws IOException {
    Set<LocalDateTime> times = new HashSet<>();
    try (JarFile jar = new JarFile(JAR.toFile())) {
      jar.stream()
          .filter(entry -> entry.getName().matches("(conf|openrc|io/github/etcdbootstrap)/.*[^/]"))
          .map(ZipEntry::getTimeLocal)
          .forEach(times::add);
      try (var in = jar.getInputStream(jar.getEntry("built"))) {
        String built = new String(in.readAllBytes()).strip();
        assertThat(times).containsExactly(LocalDateTime.parse(built.replace("Z", "")));
      }
    }
  }

  @Test
  void containsEachServiceProvider() throws IOException {
    Set<String> providers = new TreeSet<>();
    try (JarFile jar = new JarFile(JAR.toFile())) {
      for (String entry : entries()) {
        if (entry.matches("META-INF/services/.+")) {
          try (var lines = jar.getInputStream(jar.getEntry(entry))) {
            new String(lines.readAllBytes())
                .lines()
                .map(line -> line.replaceFirst("#.*", "").strip().replace('.', '/'))
                .filter(line -> !line.isEmpty())
                .forEach(line -> providers.add(line + CLASS));
          }
        }
      }
    }
    assertThat(providers)
        .contains(
            "io/grpc/internal/DnsNameResolverProvider.class",
            "io/grpc/internal/PickFirstLoadBalancerProvider.class",
            "io/grpc/netty/NettyChannelProvider.class",
            "org/slf4j/nop/NOPServiceProvider.class");
    assertThat(entries()).containsAll(providers);
  }

  @Test
  void containsEveryClassThatItRefersTo() throws IOException {
    Set<String> leftOut = classes(libraries());
    leftOut.removeAll(classes(List.of(JAR)));
    assertThat(leftOut).hasSizeGreaterThan(10_000);

    Map<String, String> missing = new TreeMap<>();
    try (JarFile jar = new JarFile(JAR.toFile())) {
      for (String entry : entries()) {
        if (entry.endsWith(CLASS)) {
          try (var in = jar.getInputStream(jar.getEntry(entry))) {
            Set<String> named = ClassNames.in(in.readAllBytes());
            named.retainAll(leftOut);
            named.forEach(name -> missing.put(name, entry));
          }
        }
      }
    }
    assertThat(missing).containsOnlyKeys(NOT_NEEDED.keySet());
  }

  @Test
  void listsEachLibraryWithItsVersionAndLicense() throws IOException {
    List<String> listed = text(JAR, LICENSES + "THIRD-PARTY.txt").lines().toList();

    for (Path library : bundledLibraries()) {
      String name = ":%s:%s ".formatted(nameOf(library), library.getParent().getFileName());
      List<String> lines = listed.stream().filter(line -> line.contains(name)).toList();
      assertThat(lines).as("the line of %s", library).hasSize(1);
      String license = lines.get(0).substring(0, lines.get(0).indexOf(')'));
      String text = license.contains("Apache") ? "Apache-2.0.txt" : nameOf(library) + "/LICENSE";
      assertThat(entries().stream().filter(entry -> entry.startsWith(LICENSES + text)))
          .as(LICENSES + text)
          .isNotEmpty();
    }
  }

  @Test
  void containsEachLicenseAndNoticeOfTheLibraries() throws IOException {
    for (Path library : bundledLibraries()) {
      for (String entry : entries(library)) {
        if (entry.matches("(?i).*(licen[cs]e|notice|copying)[^/]*") && !entry.endsWith(CLASS)) {
          String copy = LICENSES + nameOf(library) + "/" + Path.of(entry).getFileName();
          assertThat(text(JAR, copy)).isEqualTo(text(library, entry));
        }
      }
    }
    assertThat(text(JAR, LICENSES + "protobuf-java/LICENSE"))
        .contains("\nCopyright ", "Redistributions in binary form")
        .endsWith("SUCH DAMAGE.\n");
  }

  /** Returns the libraries of which the JAR has at least one class. */
  private static List<Path> bundledLibraries() throws IOException {
    Set<String> packed = classes(List.of(JAR));
    List<Path> bundled = new ArrayList<>();
    for (Path library : libraries()) {
      if (!Collections.disjoint(packed, classes(List.of(library)))) {
        bundled.add(library);
      }
    }
    assertThat(bundled).map(ContentJarTest::nameOf).contains("picocli", "slf4j-nop");
    return bundled;
  }

  /** Returns the artifact's name from its path in Maven's repository. */
  private static String nameOf(Path library) {
    return library.getParent().getParent().getFileName().toString();
  }

  private static String text(Path file, String name) throws IOException {
    try (JarFile jar = new JarFile(file.toFile(), false)) {
      ZipEntry entry = jar.getEntry(name);
      assertThat(entry).as("%s in %s", name, file).isNotNull();
      return new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static List<String> entries() throws IOException {
    return entries(JAR);
  }

  private static List<String> entries(Path file) throws IOException {
    try (JarFile jar = new JarFile(file.toFile())) {
      return jar.stream().map(ZipEntry::getName).toList();
    }
  }

  private static Set<String> classes(List<Path> jars) throws IOException {
    Set<String> classes = new HashSet<>();
    for (Path each : jars) {
      try (JarFile jar = new JarFile(each.toFile())) {
        jar.stream()
            .map(ZipEntry::getName)
            .filter(name -> name.endsWith(CLASS) && !name.startsWith("META-INF/"))
            .forEach(name -> classes.add(name.substring(0, name.length() - CLASS.length())));
      }
    }
    return classes;
  }

  /** Returns all libraries on the class path, except annotations that only the compiler needs. */
  private static List<Path> libraries() {
    return List.of(System.getProperty("java.class.path").split(File.pathSeparator)).stream()
        .filter(each -> each.endsWith(".jar") && !each.contains("error_prone_annotations"))
        .map(Path::of)
        .toList();
  }
}
