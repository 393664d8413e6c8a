package io.github.etcdbootstrap.core.command;

import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that every command has. */
public final class CommonOptions {
  public static final String SEED = "--seed";

  /** The folder that `up` makes on the owner's machine. */
  public static final String OWNERS_FOLDER = "seed";

  /** The values as the user types them. */
  enum Color {
    auto,
    always,
    never
  }

  @Option(
      names = SEED,
      scope = ScopeType.INHERIT,
      paramLabel = "FOLDER",
      description =
          "The seed, which has cluster.yml and the certificates (default: ./seed on your own"
              + " machine; on a Pi ETCD_BOOTSTRAP_SEED, /etc/etcd-bootstrap.yml, the JAR's folder"
              + " or the one medium under /media).")
  public Optional<String> seed = Optional.empty();

  @Option(
      names = "--color",
      scope = ScopeType.INHERIT,
      paramLabel = "WHEN",
      description = "auto (default; respects NO_COLOR), always or never.")
  private Color color = Color.auto;

  @Option(
      names = "--verbose",
      scope = ScopeType.INHERIT,
      description = "Print each change, every warning, and each call to a Pi.")
  public boolean verbose;

  /** The whole command line. */
  public List<String> typed = List.of();

  /** Who reads the messages. A command on a Pi learns that from the seed. */
  volatile Reader reader = Reader.LAPTOP;

  private final List<IntConsumer> atExit = new CopyOnWriteArrayList<>();

  /** Takes the message of an exception that ends the command. */
  public Consumer<String> failureLog = message -> {};

  /** Adds an action that gets the exit code, after the command has printed all. */
  public void atExit(IntConsumer action) {
    atExit.add(action);
  }

  /** Takes those actions. */
  public void exit(int code) {
    atExit.forEach(action -> action.accept(code));
  }

  /**
   * Returns the option that another command needs to find the same seed; empty if it finds the seed
   * by itself.
   */
  private String seedArgument() {
    return seed.filter(place -> !place.equals(OWNERS_FOLDER))
        .map(place -> " --seed " + Shell.quote(place))
        .orElse("");
  }

  public RemedyPrinter printer() {
    return Program.printer(reader, seedArgument());
  }

  /**
   * Returns the seed's folder on the owner's machine.
   *
   * @throws SeedNotHere if none is named, and the command was typed inside the seed
   */
  public OwnersFolder ownersSeed() {
    if (seed.isEmpty() && !Program.isOnHost()) {
      SeedNotHere.requireOutsideOfSeed();
    }
    return OwnersFolder.ofSeed(OwnersFolder.typedFor(SEED, seed.orElse(OWNERS_FOLDER)));
  }

  /**
   * Returns whether to use colours. The default is to use them on a terminal, unless NO_COLOR is
   * set.
   */
  public boolean colors() {
    return switch (color) {
      case always -> true;
      case never -> false;
      case auto -> System.console() != null && System.getenv("NO_COLOR") == null;
    };
  }
}
