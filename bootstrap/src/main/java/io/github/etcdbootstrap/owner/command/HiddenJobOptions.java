package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.Job.DefragJob;
import io.github.etcdbootstrap.owner.up.host.Job.DestroyJob;
import io.github.etcdbootstrap.owner.up.host.Job.LockoutJob;
import io.github.etcdbootstrap.owner.up.host.Job.RemovalJob;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/**
 * The options with which `up` did the jobs before they had commands. They build the same jobs, and
 * can be combined with each other and with all options of `up`. A new job gets none.
 */
final class HiddenJobOptions {
  /** The options of the jobs that have to be typed again after a failed run. */
  static final Set<String> REPEATED =
      Set.of("--defrag", "--update", "--reboot", "--off", "--replace");

  static final Set<String> DONE_AT_ONCE =
      Set.of("--restore", "--gone", "--stolen", "--remove", "--restore-volume", "--from");

  @Option(
      names = "--restore",
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "FILE",
      hidden = true)
  private Optional<String> restore = Optional.empty();

  @Option(names = "--gone", paramLabel = "MEMBER", hidden = true)
  private List<String> gone = List.of();

  @Option(
      names = "--stolen",
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "MEMBER",
      hidden = true)
  private Optional<String> stolen = Optional.empty();

  @Option(names = "--remove", hidden = true)
  private boolean remove;

  @Option(names = "--defrag", hidden = true)
  private boolean defrag;

  @Option(names = "--restore-volume", paramLabel = "NAMESPACE/CLAIM", hidden = true)
  private Optional<String> volume = Optional.empty();

  @Option(names = "--from", paramLabel = "DATE", hidden = true)
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--update",
      arity = "0..1",
      fallbackValue = "",
      paramLabel = "RELEASE",
      hidden = true)
  private Optional<String> update = Optional.empty();

  @Option(names = "--reboot", arity = "0..1", fallbackValue = "", paramLabel = "PI", hidden = true)
  private Optional<String> reboot = Optional.empty();

  @Option(names = "--off", hidden = true)
  private boolean off;

  @Option(names = "--replace", paramLabel = "PI", hidden = true)
  private Optional<String> replace = Optional.empty();

  /** Returns the jobs on a line that {@link OptionRules} has accepted. */
  List<Job> jobs(List<String> hosts) {
    List<Job> jobs = new ArrayList<>();
    restore.ifPresent(word -> jobs.add(ClusterCommands.restore(word, gone)));
    stolen.ifPresent(word -> jobs.add(new LockoutJob(JobCommand.value(word))));
    volume.ifPresent(claim -> jobs.add(VolumeCommands.restore(claim, from)));
    update.ifPresent(word -> jobs.add(HostCommands.update(word)));
    replace.ifPresent(host -> jobs.add(HostCommands.ofOne(Work.REPLACE, host)));
    if (off) {
      jobs.add(HostCommands.ofOne(Work.OFF, reboot.orElse("")));
    } else {
      reboot.ifPresent(word -> jobs.add(HostCommands.reboot(word)));
    }
    if (remove) {
      jobs.add(hosts.isEmpty() ? new DestroyJob() : new RemovalJob(hosts.get(0)));
    }
    if (defrag) {
      jobs.add(new DefragJob());
    }
    return jobs;
  }

  /** Returns the hosts to log in to. The one that is removed belongs to its job. */
  List<String> hosts(List<String> typed) {
    return remove ? List.of() : ClusterCommands.hostsOfRestore(restore.orElse(""), typed);
  }
}
