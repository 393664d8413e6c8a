package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.SuggestedCommand;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command line of this run.
 *
 * @param words the command and everything else that was typed, except the hosts
 * @param hosts the named hosts; none stands for all members
 * @param timeout how long to wait for hosts that are still starting
 * @param next the command to suggest after this one
 */
public record TypedCommand(
    List<String> words, List<Destination> hosts, Duration timeout, SuggestedCommand next) {
  /** Returns the same command for other hosts. */
  String with(List<Destination> others) {
    return Stream.concat(words.stream(), others.stream().map(Destination::toString))
        .map(Shell::quote)
        .collect(Collectors.joining(" ", "etcd-bootstrap ", ""));
  }
}
