package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.message.CardAdvice;
import io.github.etcdbootstrap.core.message.SilentMembers;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a failed run may have left of the command that was typed.
 *
 * @param job the job that may not be finished
 * @param options the options that may not have been carried out, each with its value
 */
public record UnfinishedCommand(Optional<Job> job, List<String> options) {
  public static final UnfinishedCommand NONE = new UnfinishedCommand(Optional.empty(), List.of());

  /** The options that mean the same for `up` and for each job that has them. */
  public static final Set<String> SHARED_OPTIONS =
      Set.of(
          "--plan --wait --verbose --color --etcd --ca-dir --validity --passphrase --passphrase-file"
              .split(" "));

  /** Returns the command that repairs what failed, and then does the rest of what was typed. */
  public Remedy again() {
    return again(Stream.of());
  }

  /**
   * @param hosts those that are not in the inventory yet
   */
  public Remedy again(Stream<Destination> hosts) {
    return Remedy.owners(
        job.map(Job::command).orElse("up") + words(options.stream()) + words(hosts));
  }

  /** Returns the restore that needs no terminal, followed by the rest of what was typed. */
  public Remedy withoutQuestion(Job.RestoreJob restore) {
    return first(restore, " --yes");
  }

  /** Returns the way out for a host that the seed lists, but that has not joined. */
  public static Remedy giveUp(String name) {
    return Remedy.when("To do without it:", "\n  %s", new Job.RemovalJob(name).asRemedy())
        .after(name + " has not joined the cluster. ");
  }

  /** Returns the ways to bring silent members back. */
  public Remedy remedies(SilentMembers silent, CardAdvice cards) {
    if (silent.hasMajority()) {
      return remedies(silent.names(), cards);
    }
    return silent.remediesWithoutQuorum(again(), first(Job.RestoreJob.NEWEST, ""), cards);
  }

  /** Does the same for members that the others can do without. */
  public Remedy remedies(List<String> names, CardAdvice cards) {
    return SilentMembers.remedies(names, again(), job.isPresent() ? Remedies.UP : again(), cards);
  }

  /** Returns a restore with the options of this run. Those that it lacks get a second command. */
  private Remedy first(Job.RestoreJob restore, String answer) {
    List<String> typed = options.stream().filter(option -> !option.equals("--yes")).toList();
    List<String> shared =
        typed.stream().filter(option -> SHARED_OPTIONS.contains(option.split(" ")[0])).toList();
    Remedy first = Remedy.owners(restore.command() + words(shared.stream()) + answer);
    boolean leavesNothing = job.isEmpty() && shared.equals(typed);
    return leavesNothing ? first : first.then(" && ").then(again());
  }

  private static String words(Stream<?> words) {
    return words.map(word -> " " + word).collect(Collectors.joining());
  }
}
