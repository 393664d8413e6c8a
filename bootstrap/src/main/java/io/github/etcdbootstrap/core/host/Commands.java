package io.github.etcdbootstrap.core.host;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Remedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.commons.exec.CommandLine;
import org.apache.commons.exec.DefaultExecutor;
import org.apache.commons.exec.ExecuteWatchdog;
import org.apache.commons.exec.ProcessDestroyer;

/** Runs other programs on this machine, with a clean environment and a time limit. */
public final class Commands {
  public static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  private final String path;
  private final Map<String, String> environment;

  /**
   * Runs commands with no environment variables except PATH and LC_ALL.
   *
   * @param path the folders that contain the commands, as in the variable PATH
   */
  public Commands(String path) {
    this(path, Map.of());
  }

  /** Runs commands with these environment variables too. */
  public Commands(String path, Map<String, String> variables) {
    this.path = path;
    this.environment = new HashMap<>(variables);
    environment.putAll(Map.of("PATH", path, "LC_ALL", "C"));
  }

  /**
   * Returns the commands of this machine's user, with the user's environment: ssh needs it to find
   * keys and settings. Variables of this program are left out, since they can contain passwords.
   */
  public static Commands ofUser(Map<String, String> environment) {
    Map<String, String> filtered = new HashMap<>(environment);
    filtered.keySet().removeIf(name -> name.startsWith("ETCD_BOOTSTRAP_"));
    return new Commands(environment.getOrDefault("PATH", PATH), filtered);
  }

  /**
   * The result of a command.
   *
   * @param out the beginning of its standard output
   * @param err the beginning of its standard error
   */
  public record Outcome(String command, int exit, String out, String err) {
    public boolean succeeded() {
      return exit == 0;
    }

    /** Returns in one line why the command failed, in its own words. */
    public String reason() {
      String output = err.isEmpty() ? out : err;
      return output.isEmpty()
          ? "exit code " + exit
          : String.join("; ", output.lines().map(String::strip).toList());
    }

    public void orFail(Remedy remedy) {
      if (!succeeded()) {
        throw new HostFailure("`" + command + "` failed: " + reason(), remedy);
      }
    }

    public void orFail(String remedy) {
      orFail(Remedy.of(remedy));
    }
  }

  public boolean has(String program) {
    return find(program).isPresent();
  }

  @CheckReturnValue
  public Outcome run(Duration limit, String program, String... arguments) {
    return run(limit, CommandInput.NONE, OutputListener.NONE, program, arguments);
  }

  @CheckReturnValue
  public Outcome run(
      Duration limit,
      CommandInput input,
      OutputListener listener,
      String program,
      String... arguments) {
    String description = program + " " + String.join(" ", arguments);
    Path file =
        find(program)
            .orElseThrow(
                () ->
                    new HostFailure(
                        "`" + description + "`: there is no program " + program + " in " + path,
                        "install it; this program needs Alpine Linux with OpenRC"));
    try {
      return execute(
          limit,
          description,
          new CommandOutput(input, listener),
          new CommandLine(file).addArguments(arguments, false));
    } catch (IOException e) {
      throw new HostFailure(
          "`" + description + "` did not start: " + e.getMessage(),
          "check that " + file + " is intact");
    }
  }

  @CheckReturnValue
  private Outcome execute(
      Duration limit, String description, CommandOutput output, CommandLine line)
      throws IOException {
    ExecuteWatchdog watchdog = ExecuteWatchdog.builder().setTimeout(limit).get();
    DefaultExecutor executor =
        DefaultExecutor.builder()
            .setExecuteStreamHandler(output)
            // A daemon that the command starts keeps this folder in use. If it were on a USB stick,
            // that could not be unmounted.
            .setWorkingDirectory(Path.of("/"))
            .get();
    executor.setWatchdog(watchdog);
    executor.setProcessDestroyer(new ForcedKill(limit.plusSeconds(2)));
    executor.setExitValues(null);
    int exit = executor.execute(line, environment);
    if (watchdog.killedProcess()) {
      throw new HostFailure(
          "`"
              + description
              + "` did not finish within "
              + limit.toSeconds()
              + " s"
              + lastLine(output),
          "run that command by hand to see why it hangs, then run again");
    }
    return new Outcome(description, exit, output.out(), output.err());
  }

  /** Kills a command that does not react to the watchdog's SIGTERM. */
  private record ForcedKill(Duration limit) implements ProcessDestroyer {
    @Override
    public boolean add(Process started) {
      CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
          .execute(started::destroyForcibly);
      return true;
    }

    @Override
    public boolean remove(Process ended) {
      return true;
    }

    @Override
    public int size() {
      return 1;
    }
  }

  /** Starts a program that keeps running. Its output is appended to {@code log}. */
  public Process start(Path log, String program, List<String> arguments) throws IOException {
    return builder(program, arguments)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .start();
  }

  /** Starts a program whose output the caller reads. */
  public Process start(String program, String argument) throws IOException {
    return builder(program, List.of(argument))
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private ProcessBuilder builder(String program, List<String> arguments) throws IOException {
    Path file = find(program).orElseThrow(() -> new NoSuchFileException(program));
    List<String> line = new ArrayList<>(List.of(file.toString()));
    line.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(line).directory(Path.of("/").toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    return builder.redirectInput(Path.of("/dev/null").toFile());
  }

  private static String lastLine(CommandOutput output) {
    String text = output.err().isEmpty() ? output.out() : output.err();
    return text.isEmpty() ? "" : ": " + text.lines().reduce((a, b) -> b).orElse("");
  }

  /** Finds a program in this object's path. Java would search its own PATH instead. */
  private Optional<Path> find(String program) {
    return Arrays.stream(path.split(":"))
        .map(folder -> Path.of(folder, program))
        .filter(file -> Files.isExecutable(file) && !Files.isDirectory(file))
        .findFirst();
  }
}
