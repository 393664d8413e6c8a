package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.port.OwnersCommands;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command that a message tells the reader to type next. It is complete, and uses the same seed.
 *
 * @param seed the option for the seed, with a space before it; empty if `up` finds the seed without
 *     it
 * @param job the job that a failed run may not have finished
 * @param unfinished the options that a failed run may not have carried out, each with its value
 */
public record SuggestedCommand(String seed, Optional<Job> job, List<String> unfinished) {
  /** The options that mean the same for `up` and for each job that has them. */
  public static final Set<String> SHARED_OPTIONS =
      Set.of(
          "--plan --wait --verbose --color --etcd --ca-dir --validity --passphrase --passphrase-file"
              .split(" "));

  /** Creates the command after a run of `up` that had no job. */
  public SuggestedCommand(String seed, String... unfinished) {
    this(seed, Optional.empty(), List.of(unfinished));
  }

  @Override
  public String toString() {
    return "etcd-bootstrap up" + seed;
  }

  /** Returns the command that shows the state of the same cluster. */
  public String status() {
    return command("status");
  }

  /** Returns any command for the same cluster. */
  public String command(String words) {
    return "etcd-bootstrap " + words + seed;
  }

  /** Returns `up` with further options or hosts. */
  public String with(String options) {
    return this + " " + options;
  }

  /** Returns the spelling of remedies that `status` and the program on a Pi have too. */
  public OwnersCommands remedies() {
    return OwnersCommands.onLaptop(seed);
  }

  /** Returns the command for a job. */
  public String of(Job other) {
    return "etcd-bootstrap " + other.command() + seed;
  }

  /**
   * Returns the command that repairs what failed, and then does the rest of what was typed.
   *
   * @param hosts those that are not in the inventory yet
   */
  public String again(Stream<Destination> hosts) {
    return job.map(this::of).orElseGet(this::toString) + words(unfinished.stream()) + words(hosts);
  }

  /** Returns the restore that needs no terminal, followed by the rest of what was typed. */
  public String withoutQuestion(Job.RestoreJob restore) {
    return first(restore, " --yes");
  }

  /** Returns the way out for a host that the seed lists, but that has not joined. */
  public String giveUp(String name) {
    return "%s has not joined the cluster. To do without it:\n  %s"
        .formatted(name, of(new Job.RemovalJob(name)));
  }

  /** Returns the ways to bring silent members back. */
  public String remedies(SilentMembers silent, CardAdvice cards) {
    String again = again(Stream.of());
    String onNewCards = job.isPresent() ? toString() : again;
    return silent.remedies(again, onNewCards, first(Job.RestoreJob.NEWEST, ""), cards);
  }

  /** Returns a restore with the options of this run. Those that it lacks get a second command. */
  private String first(Job.RestoreJob restore, String answer) {
    List<String> options = unfinished.stream().filter(option -> !option.equals("--yes")).toList();
    List<String> shared =
        options.stream().filter(option -> SHARED_OPTIONS.contains(option.split(" ")[0])).toList();
    String rest = job.isEmpty() && shared.equals(options) ? "" : " && " + again(Stream.of());
    return of(restore) + words(shared.stream()) + answer + rest;
  }

  private static String words(Stream<?> words) {
    return words.map(word -> " " + word).collect(Collectors.joining());
  }
}
