package io.github.etcdbootstrap.core.program;

import io.github.etcdbootstrap.core.host.Sha256sum;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.ServiceFiles;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** This program: its version, its JAR, and the files it contains. */
public final class Program {
  private static final String BUILT = "/built";
  private static final String INCLUDE = "# include ";
  private static final Ownership TEXT = Ownership.root(0644);
  private static final Ownership PROGRAM = Ownership.root(0755);

  private Program() {}

  public static ServiceFiles serviceFiles() {
    return new ServiceFiles(
        resource("/openrc/etcd.initd"),
        resource("/openrc/etcd.confd"),
        resource("/openrc/etcd-run"),
        resource("/openrc/etcd-address"),
        resource("/sh/bin/etcdctl"),
        script("cron/etcd-snapshot"),
        script("cron/etcd-disk"),
        script("cron/etcd-classes"),
        script("cron/etcd-defrag"),
        script("cron/etcd-card-queue"),
        script("cron/etcd-alert"),
        resource("/sh/cron/send-alert"),
        () ->
            missingFiles(
                jarFile(),
                Path.of(Layout.JAR.value()),
                Path.of(Layout.LAUNCHER.value()),
                buildTime()));
  }

  /**
   * Returns the scripts by which an agent notices that another machine has its address, and that it
   * is too hot.
   */
  public static List<NodeFile> agentScripts() {
    return List.of(
        new NodeFile(Layout.ADDRESS_CHECK, resource("/openrc/etcd-address"), PROGRAM),
        new NodeFile(Layout.HEAT_SCRIPT, script("cron/pi-heat"), PROGRAM));
  }

  /** Returns the template for a seed that has none of its own. */
  public static Content template() {
    return resource("/conf/" + Seed.TEMPLATE);
  }

  public static NodeFile launcher() {
    return new NodeFile(Layout.LAUNCHER, resource("/packaging/etcd-bootstrap"), PROGRAM);
  }

  public static NodeFile k3sNeedsScript() {
    return new NodeFile(Layout.K3S_NEEDS, script("bin/k3s-needs"), PROGRAM);
  }

  /**
   * Returns the files that a machine needs to run this program at every boot.
   *
   * @param jar this program
   */
  public static BootFiles bootFiles(Content jar) {
    return new BootFiles(
        jar,
        resource("/packaging/etcd-bootstrap"),
        resource("/openrc/at-boot"),
        resource("/openrc/etcd-bootstrap.initd"),
        resource("/openrc/etcd-bootstrap.confd"));
  }

  /**
   * Returns the files that a host lacks to have this program as a command. A newer version on the
   * host stays.
   *
   * @param running the JAR of this run. It may also be a folder of classes, which is never
   *     installed.
   */
  static List<NodeFile> missingFiles(Path running, Path jar, Path launcher, Instant built) {
    List<NodeFile> files = new ArrayList<>();
    try {
      // Comparing the sizes is enough, because the same sources always give the same JAR. Comparing
      // the content would take a second in each run.
      boolean lacks =
          !Files.isRegularFile(jar)
              || Files.size(jar) != Files.size(running) && !buildTime(jar).isAfter(built);
      if (Files.isRegularFile(running) && lacks) {
        files.add(new NodeFile(Layout.JAR, Content.of(Files.readAllBytes(running)), TEXT));
      }
      if (Files.isRegularFile(running) && (lacks || !Files.isExecutable(launcher))) {
        files.add(launcher());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return files;
  }

  public static Instant buildTime() {
    return Instant.parse(resource(BUILT).text().strip());
  }

  /** Returns when a JAR was built. One that cannot be read counts as older than any other. */
  private static Instant buildTime(Path jar) {
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      ZipEntry entry = zip.getEntry(BUILT.substring(1));
      return entry == null
          ? Instant.MIN
          : Instant.parse(
              new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8).strip());
    } catch (IOException | DateTimeException e) {
      return Instant.MIN;
    }
  }

  /**
   * Returns a script in `src/main/sh`. The first line `# include NAME` stands for the file
   * `lib/NAME`.
   */
  public static Content script(String name) {
    return Content.of(withIncludes(name, new HashSet<>()));
  }

  private static String withIncludes(String name, Set<String> included) {
    StringBuilder text = new StringBuilder();
    for (String line : resource("/sh/" + name).text().split("\n")) {
      if (!line.startsWith(INCLUDE)) {
        text.append(line).append('\n');
      } else if (included.add(line)) {
        text.append(withIncludes("lib/" + line.substring(INCLUDE.length()), included));
      }
    }
    return text.toString();
  }

  public static Content resource(String name) {
    try (InputStream in = Resources.open(name)) {
      return Content.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static Content runningJar() {
    try {
      Path jar = jarFile();
      if (!Files.isRegularFile(jar)) {
        throw new BadInput(
            "this program runs from the folder " + jar + ", but bake has to copy its JAR",
            "run it with java -jar etcd-bootstrap.jar");
      }
      return Content.onDemand(
          Math.toIntExact(Files.size(jar)),
          () -> Unchecked.of(() -> Files.readAllBytes(jar)),
          () -> sumOf(jar));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Sha256 sumOf(Path file) {
    try {
      return new Sha256sum().start(file).get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the size of the running JAR, which tells one build from another without reading it. */
  public static long jarSize() {
    return jarFile().toFile().length();
  }

  public static HostPath jarPath() {
    return HostPath.of(jarFile().normalize().toString());
  }

  /**
   * Returns the command that starts this program. It has its short name only where it is installed.
   */
  public static String command() {
    Path jar = jarFile().normalize();
    if (!Files.isRegularFile(jar) || jarPath().equals(Layout.JAR)) {
      return Layout.LAUNCHER.name();
    }
    Optional<String> launcher = launcherOf(jar, System.getenv().getOrDefault("PATH", ""));
    if (launcher.isPresent()) {
      return launcher.get();
    }
    // A host prints the full path, because its commands are also typed on other hosts.
    Path named = isOnHost() ? jar : seenFrom(Path.of("").toAbsolutePath(), jar);
    return "java -jar " + Shell.quote(named.toString());
  }

  public static RemedyPrinter printer(Reader reader, String seed) {
    return new RemedyPrinter(
        reader, seed, new RemedyPrinter.Start(command(), isOnHost(), isInstalled()));
  }

  /**
   * Returns what to type for the launcher that install.sh has put in the same prefix as this JAR:
   * its name if the PATH leads to it, otherwise its path. Empty if the JAR is not installed.
   */
  static Optional<String> launcherOf(Path jar, String path) {
    String name = Layout.LAUNCHER.name();
    Path launcher = jar.resolveSibling("../../bin/" + name).normalize();
    if (!jar.endsWith(Path.of("lib", name, Layout.JAR.name())) || !Files.isExecutable(launcher)) {
      return Optional.empty();
    }
    Optional<Path> first =
        Stream.of(path.split(":"))
            .map(folder -> Path.of(folder, name))
            .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
            .findFirst();
    try {
      boolean isOnPath = first.isPresent() && Files.isSameFile(first.get(), launcher);
      return Optional.of(isOnPath ? name : Shell.quote(launcher.toString()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns how a JAR is named in a command that is typed in this folder. */
  static Path seenFrom(Path folder, Path jar) {
    return folder.equals(jar.getParent()) ? jar.getFileName() : jar;
  }

  /**
   * Returns whether this machine could be the host of a member. Otherwise it is only the owner's
   * machine.
   */
  public static boolean isOnHost() {
    return Files.exists(Path.of("/sbin/openrc-run"));
  }

  /** Returns whether this host has the program as a command, which a full card may not. */
  private static boolean isInstalled() {
    return Files.isExecutable(Path.of(Layout.LAUNCHER.value()))
        && Files.exists(Path.of(Layout.JAR.value()));
  }

  public static Path jarFolder() {
    return jarFile().getParent();
  }

  /** Opens the running JAR; empty if the program runs from a folder of classes. */
  static Optional<ZipFile> openJar() {
    return Optional.of(jarFile())
        .filter(Files::isRegularFile)
        .map(jar -> Unchecked.of(() -> new ZipFile(jar.toFile())));
  }

  private static Path jarFile() {
    URL source = Program.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(source.toString())).toAbsolutePath();
  }

  public static String version() {
    String version = Program.class.getPackage().getImplementationVersion();
    return "etcd-bootstrap " + (version == null ? "(unpacked)" : version);
  }

  /** Returns the version with the commit that it was built from. */
  public static String build() {
    String commit = resource("/commit").text().strip();
    return "%s (commit %s)"
        .formatted(version(), commit.matches("\\p{XDigit}+") ? commit : "unknown");
  }

  /** Returns the absolute path of a file that was named on the command line. */
  public static String absolute(String file) {
    return Path.of(file).toAbsolutePath().normalize().toString();
  }
}
