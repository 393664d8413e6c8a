package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs a program on this machine until it ends or its time is over. */
public final class LocalCommand {
  /** The network of this machine. Tests run in one without routes: test-fixtures/offline. */
  private static final String MACHINE_NETWORK = System.getenv("MACHINE_NETWORK");

  private LocalCommand() {}

  public static Result run(
      Map<String, String> environment, Duration timeout, List<String> command) {
    try {
      Path folder = Files.createTempDirectory("hosts-test");
      try {
        return run(environment, timeout, command, folder.resolve("out"), folder.resolve("err"));
      } finally {
        TestFolder.remove(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Writes the output to files, because a daemon may keep a pipe open for ever. */
  private static Result run(
      Map<String, String> environment, Duration timeout, List<String> command, Path out, Path err)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(inItsNetwork(command));
    builder.environment().putAll(environment);
    builder.redirectInput(Path.of("/dev/null").toFile());
    long start = System.nanoTime();
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    boolean ended = process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    if (!ended) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().waitFor();
    }
    Duration took = Duration.ofNanos(System.nanoTime() - start);
    Result result = new Result(command, process.exitValue(), text(out), text(err), took);
    if (!ended) {
      throw new AssertionError("not ended after " + timeout.toSeconds() + " s: " + result);
    }
    return result;
  }

  /** Lets the scripts of the test fixtures download what they need. */
  private static List<String> inItsNetwork(List<String> command) {
    if (MACHINE_NETWORK == null || !command.get(0).contains("test-fixtures")) {
      return command;
    }
    return Stream.concat(Stream.of("nsenter", "--net=" + MACHINE_NETWORK), command.stream())
        .toList();
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }
}
