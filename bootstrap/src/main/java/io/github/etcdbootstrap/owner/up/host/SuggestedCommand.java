package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.message.JobSpelling;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The `up` command that a message tells the reader to type next. It is complete, and uses the same
 * seed.
 *
 * @param seed the option for the seed, with a space before it; empty if `up` finds the seed without
 *     it
 * @param unfinished the options that a failed run may not have carried out, in the same form
 */
public record SuggestedCommand(String seed, String unfinished) {
  @Override
  public String toString() {
    return "etcd-bootstrap up" + seed;
  }

  /** Returns the command that shows the state of the same cluster. */
  public String status() {
    return "etcd-bootstrap status" + seed;
  }

  /** Returns the command with further options or hosts. */
  public String with(String options) {
    return JobSpelling.of(this + " " + options);
  }

  /**
   * Returns the command that repairs what failed, and then does the rest of what was typed.
   *
   * @param hosts those that are not in the inventory yet
   */
  public String again(Stream<Destination> hosts) {
    return JobSpelling.of(
        this + unfinished + hosts.map(host -> " " + host).collect(Collectors.joining()));
  }
}
