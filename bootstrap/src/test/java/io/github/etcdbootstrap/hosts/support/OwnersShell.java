package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.core.text.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/**
 * A terminal on the owner's machine, with a new home folder, on the network of the test hosts. Its
 * variables and its working folder last from one command to the next.
 */
public final class OwnersShell implements AutoCloseable {
  public static final Duration TIMEOUT = Duration.ofMinutes(20);

  public final Path home = TestFolder.temporary("home");

  /** The folder that comes first on the PATH. */
  public final Path bin = Files.createDirectory(home.resolve(".bin"));

  private final TestHosts hosts;
  private final DownloadPlaces places;

  public OwnersShell(TestHosts hosts, DownloadPlaces places) throws IOException {
    this.hosts = hosts;
    this.places = places;
  }

  /** Types a line, and answers yes to each question. */
  public Result type(String line) {
    return run(script(line));
  }

  /** Types a line, and each answer once its question is on the screen. ssh drops earlier input. */
  public Result type(String line, Map<String, String> answers) {
    Path screen = home.resolve(".screen");
    TestFolder.remove(screen);
    StringBuilder typing = new StringBuilder();
    answers.forEach(
        (question, answer) ->
            typing.append(
                "{ until grep -qs -e %s -e '^Script done' %s; do sleep 0.3; done; echo %s; } & "
                    .formatted(Shell.quote(question), screen, Shell.quote(answer))));
    return run(script(line, "{ " + typing + "wait; }"));
  }

  private Result run(String script) {
    return hosts.fromOutside(TIMEOUT, "unshare", "--mount", "bash", "-ec", script);
  }

  /** Returns the lines that type a command, for a mount namespace of their own. */
  public String script(String line) {
    return script(line, "echo yes");
  }

  private String script(String line, String typing) {
    String session =
        """
        cd; [ ! -e .session ] || . ./.session
        trap '{ export -p; printf "cd %q\\n" "$PWD"; } >~/.session' EXIT
        """;
    return places.clientLines()
        + "%s | env -i HOME=%s SHELL=/bin/bash TERM=dumb PATH=%s:%s/bin:/usr/bin:/bin script -qefc %s %2$s/.screen\n"
            .formatted(
                typing, home, bin, System.getProperty("java.home"), Shell.quote(session + line));
  }

  /** Types README's first two steps, with a repository on this machine for its URL. */
  public void install(Path files) throws IOException {
    type("cd %s && git init -q && git add -A && git -c user.name=test -c user.email=test@localhost commit -qm test && cd"
            .formatted(files))
        .expect(0);
    List<String> steps = ManualPage.eightSteps().get(0);
    steps.forEach(
        line ->
            type(line.replaceFirst("(?<=git clone )\\S+", Matcher.quoteReplacement("" + files)))
                .expect(0));
  }

  /** Installs a JAR by README's steps, from a repository in which it is built already. */
  public void installBuilt(Path jar) throws IOException {
    String release =
        """
        mkdir -p origin/packaging && cd origin/packaging &&
        cp %1$s/install.sh %1$s/etcd-bootstrap . && cp %2$s etcd-bootstrap-0.1.0.jar &&
        : >etcd-bootstrap.bash && sha256sum -- * >SHA256SUMS && cd
        """;
    type(release.formatted(Path.of("..", "packaging").toAbsolutePath(), jar)).expect(0);
    install(home.resolve("origin"));
  }

  @Override
  public void close() {
    TestFolder.remove(home);
  }
}
