package io.github.etcdbootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates seeds with the JAR, kills it at any moment, and watches its files with strace. */
@Tag("input")
@Covers({"core/seed/", "owner/command/", "owner/inventory/", "owner/seed/"})
class SeedInitJarTest {
  private static final Path JAR = Path.of("target/etcd-bootstrap.jar").toAbsolutePath();

  /** The number of files in a seed for three members, and in the folder of its CA. */
  private static final int FILES = 17 + 2;

  /** The time between two looks in nanoseconds, which is shorter than writing a file takes. */
  private static final long GLANCE = 100_000;

  private static final String VARIABLE = "ETCD_BOOTSTRAP_CA_PASSPHRASE";
  private static final String SECRET = "correct-horse";

  @TempDir Path folder;

  @Test
  void continuesAfterAKill() throws Exception {
    for (int after = 0; after < FILES; after += 3) {
      Path seed = folder.resolve("seed-" + after);
      Process process = start(jar(init(seed)));
      while (process.isAlive() && made(seed) < after) {
        LockSupport.parkNanos(GLANCE);
      }
      process.destroyForcibly().waitFor();
      assertNextRunCompletes(seed);
    }
  }

  @Test
  void continuesAfterAKillDuringARenewal() throws Exception {
    Path seed = folder.resolve("seed");
    run(jar(init(seed)));
    for (int ms = 0; ms < 8; ms += 2) {
      long before = newest(seed);
      Process process = start(jar("certs", "renew", "--new-keys", "--seed", "" + seed));
      while (process.isAlive() && newest(seed) == before) {
        LockSupport.parkNanos(GLANCE);
      }
      process.waitFor(3 * ms, TimeUnit.MILLISECONDS);
      process.destroyForcibly().waitFor();
      assertNextRunCompletes(seed);
    }
  }

  private void assertNextRunCompletes(Path seed) throws Exception {
    assertKeysArePrivate(seed);
    assertThat(run(jar(init(seed)))).contains(Phrases.SEED_IS_READY + ":");
    assertThat(made(seed)).isEqualTo(FILES);
    assertThat(run(jar("certs", "check", "--seed", "" + seed))).doesNotContain("bad");
  }

  /** The umask is 0, so only the program itself protects the keys. */
  @Test
  void otherUsersCanNeverReadAKey() throws Exception {
    Path seed = folder.resolve("seed");
    Path trace = folder.resolve("trace");
    for (String[] command :
        List.of(init(seed), new String[] {"certs", "renew", "--new-keys", "--seed", "" + seed})) {
      String line =
          "umask 0; exec strace -f -qq -s 300 -e trace=%%file,fchmod,write -o %s %s"
              .formatted(trace, String.join(" ", jar(command)));
      String said = run("sh", "-c", line);
      assertThat(said).doesNotContain("PRIVATE KEY");
      List<String> calls = Files.readAllLines(trace, StandardCharsets.ISO_8859_1);
      List<String> made =
          calls.stream().filter(c -> c.contains("O_CREAT") && c.contains("-key.pem")).toList();
      // strace writes a call on two lines if another thread makes a call meanwhile.
      assertThat(made)
          .hasSizeGreaterThanOrEqualTo(7)
          .allMatch(c -> c.matches(".*, 0600(\\)| <unfinished).*"));
      assertThat(calls).noneMatch(c -> c.contains("chmod") && c.contains("key.pem"));
      assertThat(calls.stream().filter(c -> c.contains("PRIVATE KEY")))
          .as("calls that write private keys")
          .allMatch(c -> !c.contains("write(1,") && !c.contains("write(2,"));
    }
  }

  @Test
  void asksForThePassphraseWithoutShowingIt() throws Exception {
    Path seed = folder.resolve("seed");
    String line = String.join(" ", jar(init(seed))) + " --passphrase";
    Process process =
        new ProcessBuilder("script", "-qec", line, "/dev/null").redirectErrorStream(true).start();
    StringBuilder said = new StringBuilder();
    answer(process, said, Phrases.PASSPHRASE_PROMPT + ": ");
    answer(process, said, Phrases.REPEAT_PASSPHRASE + ": ");
    said.append(new String(process.getInputStream().readAllBytes()));
    assertThat(process.waitFor()).as(said.toString()).isZero();
    assertThat(said).contains(Phrases.SEED_IS_READY + ":").doesNotContain(SECRET);
    assertOpensTheKey(seed);
  }

  private static void answer(Process process, StringBuilder said, String question)
      throws IOException {
    while (said.indexOf(question) < 0) {
      int next = process.getInputStream().read();
      assertThat(next).as(said.toString()).isNotNegative();
      said.append((char) next);
    }
    process.getOutputStream().write((SECRET + "\n").getBytes());
    process.getOutputStream().flush();
  }

  @Test
  void readsThePassphraseFromAVariable() throws Exception {
    Path seed = folder.resolve("seed");
    List<String> command = new ArrayList<>(List.of("env", VARIABLE + "=" + SECRET));
    command.addAll(List.of(jar(init(seed))));
    assertThat(run(command.toArray(String[]::new))).doesNotContain(SECRET);
    assertOpensTheKey(seed);
    Files.delete(seed.resolve("client.pem"));
    assertThat(run(command.toArray(String[]::new))).contains("client.pem: issued");
  }

  private void assertOpensTheKey(Path seed) throws Exception {
    String key = seed + "-ca/ca-key.pem";
    run("openssl", "pkey", "-noout", "-in", key, "-passin", "pass:" + SECRET);
  }

  private static String[] init(Path seed) {
    return new String[] {
      "seed",
      "init",
      "--cluster",
      "x",
      "--dir",
      seed.toString(),
      "--member",
      "a=10.0.0.1",
      "--member",
      "b=10.0.0.2",
      "--member",
      "c=10.0.0.3"
    };
  }

  private static String[] jar(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", JAR.toString()));
    command.addAll(List.of(arguments));
    return command.toArray(String[]::new);
  }

  private Process start(String... command) throws IOException {
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("said").toFile())
        .start();
  }

  private String run(String... command) throws IOException, InterruptedException {
    Process process = start(command);
    assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
    String said = Files.readString(folder.resolve("said"));
    assertThat(process.exitValue()).as(said).isZero();
    return said;
  }

  /** Returns the number of complete files in the seed and in the folder of its CA. */
  private static int made(Path seed) throws IOException {
    return (int)
        files(seed).stream().filter(f -> !f.getFileName().toString().startsWith(".")).count();
  }

  private static long newest(Path seed) throws IOException {
    long newest = 0;
    for (Path file : files(seed)) {
      newest = Math.max(newest, file.toFile().lastModified());
    }
    return newest + files(seed).size();
  }

  private static void assertKeysArePrivate(Path seed) throws IOException {
    for (Path file : files(seed)) {
      if (file.getFileName().toString().contains("-key.pem")) {
        assertThat(Files.getPosixFilePermissions(file))
            .isEqualTo(PosixFilePermissions.fromString("rw-------"));
      }
    }
  }

  private static List<Path> files(Path seed) throws IOException {
    List<Path> all = new ArrayList<>();
    for (Path each : List.of(seed, seed.resolveSibling(seed.getFileName() + "-ca"))) {
      if (Files.isDirectory(each)) {
        try (Stream<Path> files = Files.list(each)) {
          files.forEach(all::add);
        }
      }
    }
    return all;
  }
}
