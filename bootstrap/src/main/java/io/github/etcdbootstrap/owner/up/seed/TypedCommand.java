package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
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
 * @param unfinished what has to be typed again after a failure
 */
public record TypedCommand(
    List<String> words, List<Destination> hosts, Duration timeout, UnfinishedCommand unfinished) {
  /** Returns the same command for other hosts. */
  Remedy with(List<Destination> others) {
    Stream<String> all = Stream.concat(words.stream(), others.stream().map(Destination::toString));
    return Remedy.owners(all.map(Shell::quote).collect(Collectors.joining(" ")));
  }
}
