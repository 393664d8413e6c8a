package io.github.etcdbootstrap.owner.up.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.TestContext;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.seed.TypedCommand;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.scripts.FolderPi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the two steps of `up` for the settings of a Pi in a folder. */
final class OwnersRuns {
  final RecordedProgress view = new RecordedProgress();
  boolean isTerminal;
  String build = "first";

  private final Path seed;
  private final FolderPi pi;

  OwnersRuns(Path seed, FolderPi pi) throws IOException {
    this.seed = Files.createDirectories(seed);
    this.pi = pi;
    Files.writeString(seed.resolve("k3s-token"), "current-token\n");
  }

  OwnersFolder seed() {
    return OwnersFolder.at(seed.toString());
  }

  void list(String... lines) throws IOException {
    Files.write(seed.resolve("pi-files"), List.of(lines));
  }

  Path copy(String path) {
    return seed.resolve("pi-settings/x-k3s-m-1/" + path);
  }

  /** Restores and fetches, and returns what that says. */
  String up() {
    view.said.clear();
    assertThat(new RestoreSettings(context(), new SystemClock()).run(fleet()).exit())
        .as("%s", view.said)
        .isZero();
    new FetchSettings(context(), new SystemClock()).run(fleet());
    view.summary().show(view::say);
    return String.join("\n", view.said).replace(seed.toString(), "seed");
  }

  String upWithNewCard() throws IOException {
    pi.insertNewCard();
    return up();
  }

  List<String> plan() {
    return new RestoreSettings(context(), new SystemClock())
        .plan(fleet())
        .and(new FetchSettings(context(), new SystemClock()).plan(fleet()))
        .lines();
  }

  private Fleet fleet() {
    ReachedHost host = pi.reached();
    return Fleet.unknown()
        .with(new HostSurvey(List.of(host), List.of()))
        .with(List.of(HostResult.of(host, 0)));
  }

  private UpContext context() {
    Content none = Content.of("");
    return TestContext.of(
        new UpSeed(
            seed(), SeedMaker.quiet(seed(), seed(), new SystemClock()), "k3s", Optional.empty()),
        new TypedCommand(List.of(), List.of(), Duration.ZERO, new SuggestedCommand("")),
        (to, mayAsk) -> pi,
        new BootFiles(Content.of(build), none, none, none, none),
        view,
        isTerminal);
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
