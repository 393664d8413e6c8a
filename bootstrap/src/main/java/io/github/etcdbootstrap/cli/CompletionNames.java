package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.seed.CardSettings;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.TypedPaths;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.status.ClusterRecords;
import io.github.etcdbootstrap.member.status.MemberStates;
import io.github.etcdbootstrap.member.wiring.LiveSessions;
import io.github.etcdbootstrap.member.wiring.Sessions;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prints the names that a shell offers after Tab: `__names pis` those in the seed, and `__names
 * volumes` those that the cluster lists. The words of the unfinished line follow, for its `--seed`.
 */
final class CompletionNames {
  static final String COMMAND = "__names";
  static final String PIS = "pis";
  static final String VOLUMES = "volumes";

  private CompletionNames() {}

  static int print(Sessions sessions, List<String> arguments) {
    try (Console console = new Console(new CommonOptions())) {
      OwnersFolder seed = OwnersFolder.ofSeed(seedIn(arguments));
      Stream<String> names =
          arguments.indexOf(VOLUMES) == 1 ? volumes(sessions, seed, console) : pis(seed);
      // A shell would expand any other character.
      names
          .filter(name -> name.matches("[\\w./-]+"))
          .distinct()
          .forEach(name -> console.result(name + "\n"));
      return ExitCode.OK;
    } catch (BadInput | HostFailure e) {
      // A message would end up in the middle of the line that is being typed.
      return ExitCode.FAILED;
    }
  }

  /** Finds the seed in a line. bash passes `--seed=FOLDER` as three words, and fish as one. */
  private static String seedIn(List<String> arguments) {
    return arguments.stream()
        .flatMap(word -> Stream.of(word.split("=", 2)))
        .dropWhile(word -> !word.equals(CommonOptions.SEED))
        .skip(1)
        .filter(word -> !word.isEmpty())
        .findFirst()
        .map(folder -> TypedPaths.withHome(new String[] {CommonOptions.SEED, folder})[1])
        .orElse(CommonOptions.OWNERS_FOLDER);
  }

  private static Stream<String> pis(OwnersFolder seed) {
    if (seed.read(ClusterSpec.FILE).isEmpty()) {
      return new CardSettings(seed).all().stream().map(card -> card.host().name().value());
    }
    return Stream.concat(
        LiveSessions.clusterSpec(seed.asSeed()).members().stream().map(pi -> pi.name().value()),
        new AgentList(seed).all().keySet().stream());
  }

  private static Stream<String> volumes(Sessions sessions, OwnersFolder seed, Console console) {
    Sessions.RunRequest request =
        new Sessions.RunRequest(Optional.of(seed.place()), Optional.empty(), RunOptions.NONE);
    return sessions
        .fromOutside(request, console)
        .flatMap(session -> ClusterRecords.read(session, MemberStates.read(session)))
        .stream()
        .flatMap(records -> records.volumes().rows().stream())
        .map(VolumeStatus.Row::claim);
  }
}
