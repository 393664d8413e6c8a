package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.cli.Main;
import io.github.etcdbootstrap.cli.PrintedAdvice;
import io.github.etcdbootstrap.core.conf.TemplateNotes;
import io.github.etcdbootstrap.core.host.HostRoot;
import io.github.etcdbootstrap.core.host.RunLock;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.plan.Remarks;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.Sessions;
import io.github.etcdbootstrap.member.wiring.Sessions.RunRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs command lines against a {@link FakeWorld}. Only the lock of a run is a real file. */
public final class FakeSessions implements Sessions {
  public final FakeWorld world;
  public final List<String> warnings = new ArrayList<>();
  VersionNotes versionNotes = VersionNotes.NONE;
  TemplateNotes template = TemplateNotes.NONE;
  Optional<Problem> address = Optional.empty();
  public final List<Purpose> opened = new ArrayList<>();
  public Optional<String> seed = Optional.empty();
  RunOptions options = RunOptions.NONE;
  Optional<Duration> patience = Optional.empty();
  public Optional<RuntimeException> failure = Optional.empty();
  public int locks;
  public boolean logBegun;
  public final List<String> logged = new ArrayList<>();
  public Optional<RuntimeException> logFailure = Optional.empty();

  private final Path root;

  public FakeSessions(FakeWorld world, Path root) {
    this.world = world;
    this.root = root;
    makeAccounts();
  }

  /** Declares the user who runs the tests as root, who owns the folder of the lock. */
  private void makeAccounts() {
    try {
      Files.createDirectories(root.resolve("etc"));
      Object uid = Files.getAttribute(root, "unix:uid");
      Object gid = Files.getAttribute(root, "unix:gid");
      Files.writeString(root.resolve("etc/passwd"), "root:x:%s:%s::/:\n".formatted(uid, gid));
      Files.writeString(root.resolve("etc/group"), "root:x:%s:\n".formatted(gid));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Content jar() {
    return Content.of("this program");
  }

  @Override
  public Host.Identity machine() {
    return world.host.identity();
  }

  @Override
  public RunLock lock() {
    locks++;
    return RunLock.acquire(new HostRoot(root));
  }

  @Override
  public void log(List<String> lines, boolean begin) {
    logFailure.ifPresent(
        f -> {
          throw f;
        });
    if (begin || logBegun) {
      logged.addAll(lines);
    }
  }

  @Override
  public Seed seed(Optional<String> place, Report report) {
    return OwnersFolder.at(place.orElseThrow()).asSeed();
  }

  @Override
  public Session open(RunRequest request, Purpose purpose, Report report) {
    opened.add(purpose);
    seed = request.seed();
    options = request.options();
    patience = request.patience();
    failure.ifPresent(
        f -> {
          throw f;
        });
    report.readBy(World.readerOn(world.host, world.seed));
    return new Session(
        world.world(report),
        world.config,
        ExampleCluster.SERVICE_FILES,
        new Remarks(warnings, template, address),
        versionNotes,
        request.options());
  }

  /**
   * The result of a command line.
   *
   * @param out standard output
   * @param err standard error
   */
  public record Ran(int exit, String out, String err) {}

  public Ran run(String... args) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream toOut = new ByteArrayOutputStream();
    ByteArrayOutputStream toErr = new ByteArrayOutputStream();
    try {
      System.setOut(new PrintStream(toOut, true, StandardCharsets.UTF_8));
      System.setErr(new PrintStream(toErr, true, StandardCharsets.UTF_8));
      int exit = Main.run(this, args);
      Ran ran =
          new Ran(
              exit, toOut.toString(StandardCharsets.UTF_8), toErr.toString(StandardCharsets.UTF_8));
      PrintedAdvice.check(ran.out() + ran.err(), this::reader);
      return ran;
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }

  /** A command that has opened no session may have been typed anywhere. */
  private Optional<Reader> reader() {
    return opened.isEmpty()
        ? Optional.empty()
        : Optional.of(World.readerOn(world.host, world.seed));
  }
}
