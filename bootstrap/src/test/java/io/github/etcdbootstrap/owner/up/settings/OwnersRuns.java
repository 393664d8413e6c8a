package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelHome;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import io.github.etcdbootstrap.scripts.FolderPi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs `up` on a cluster whose only member is a Pi in a folder. */
final class OwnersRuns {
  /** The shapes of the lines that `up` prints although there are no settings. */
  private static final Set<String> USUAL =
      Stream.of("up", "up --plan")
          .flatMap(line -> ModelFleets.etcd(1).type(line).out().lines())
          .map(OwnersRuns::shape)
          .collect(Collectors.toSet());

  final ModelFleet fleet;

  private final Path seed;
  private final FolderPi pi;

  OwnersRuns(Path home, FolderPi pi) throws IOException {
    this.fleet = ModelFleets.etcd(1).copyInto(Files.createDirectories(home));
    this.seed = home.resolve("seed");
    this.pi = pi;
    fleet.observers.add(pi);
    ModelHome.delete(seed.resolve("pi-settings"));
    fleet.seed().replace(Seed.K3S_TOKEN, Content.of("current-token\n"), Folder.Access.OWNER_ALONE);
  }

  OwnersFolder seed() {
    return fleet.seed();
  }

  void list(String... lines) throws IOException {
    Files.write(seed.resolve("pi-files"), List.of(lines));
  }

  Path copy(String path) {
    return seed.resolve("pi-settings/x-k3s-m-1/" + path);
  }

  /** Restores and fetches, and returns what that says. */
  String up(String... answers) {
    return String.join("\n", unusual(fleet.type("up", answers).expect(0)));
  }

  String upWithNewCard() throws IOException {
    pi.insertNewCard();
    return up();
  }

  List<String> plan() {
    return unusual(fleet.type("up --plan"));
  }

  private static List<String> unusual(ModelRun run) {
    return run.out()
        .replace("~/", "")
        .lines()
        .filter(line -> !USUAL.contains(shape(line)) && !line.endsWith("is not modelled"))
        .toList();
  }

  private static String shape(String line) {
    return line.replace("~/", "").replaceAll("\\d+", "0");
  }

  /** Returns the lines below the title that has this text. */
  static String section(String said, String title) {
    Matcher found =
        Pattern.compile("(?m)^.*" + Pattern.quote(title) + ".*\n((?:  .*\n)*)")
            .matcher(said + "\n");
    return found.find() ? found.group(1) : "";
  }

  static String back(String said) {
    return section(said, " are back:");
  }

  static String lacking(String said) {
    return section(said, "a new card would lack");
  }
}
