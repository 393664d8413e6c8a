package io.github.etcdbootstrap.member.wiring;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.LiveHost;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.NetworkShares;
import io.github.etcdbootstrap.core.seed.SeedPlaces;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the seed for one run on this machine, and names the network shares that do not answer. */
final class SeedSearch {
  private final Optional<String> place;
  private final Report report;
  private final NetworkShares shares;

  /**
   * @param place the value of `--seed`
   */
  SeedSearch(Optional<String> place, Report report) {
    this.place = place;
    this.report = report;
    this.shares =
        new NetworkShares(SeedSearch::runScript, report, new SystemClock(), NetworkShares.PATIENCE);
  }

  private static String runScript(List<String> arguments) {
    if (!Program.isOnHost() || !LiveHost.hasNetworkMounts()) {
      return "";
    }
    List<String> words =
        new ArrayList<>(List.of("-c", Program.script("status/shares").text(), "shares"));
    words.addAll(arguments);
    return new Commands(Commands.PATH)
        .run(Duration.ofMinutes(1), "sh", words.toArray(String[]::new))
        .out();
  }

  private SeedPlaces places(boolean isNeeded) {
    return SeedPlaces.onThisMachine(shares, isNeeded);
  }

  /**
   * Returns a line for each dead share. All are probed side by side, so that several cost one
   * timeout.
   */
  List<String> probeShares() {
    return shares.faults();
  }

  /**
   * @param isNeeded whether to wait for a share, although this card has a copy of the seed
   */
  Seed find(boolean isNeeded) {
    return places(isNeeded).find(place, System.getenv(), Program.jarFolder());
  }

  /** Warns if the owner may expect another seed to take effect. */
  void warnOfOtherSeed(Seed seed) {
    // A Pi without its stick is normal, and whatever needs the stick asks for it.
    boolean isExpected =
        place.isPresent()
            || System.getenv().containsKey(SeedPlaces.VARIABLE)
            || seed.isForUnreachableShare();
    if (seed.missingSeed().isPresent() && isExpected) {
      report.warning(
          "%s; the copy kept on this card, %s, is used instead: good for inspecting and repairing this host, not for changing membership"
              .formatted(seed.missingSeed().get(), seed.place()));
    }
    Optional<String> unused =
        seed.guarded(() -> places(false).unusedSeedBesideJar(seed, Program.jarFolder()));
    if (place.isEmpty() && unused.isPresent()) {
      report.warning(
          Remedy.of(
              "using this host's seed, %s, and not %s. To use the latter: %s",
              seed.place(),
              unused.get(),
              Remedy.program("apply --seed " + Shell.quote(unused.get()))));
    }
  }
}
