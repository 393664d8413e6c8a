package io.github.etcdbootstrap.owner.up.host;

import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Work that is done once, such as a restore. A command of `host`, `cluster` or `volume` builds one,
 * the steps of `up` carry it out, and a message suggests it with {@link #asRemedy}.
 */
public interface Job {
  /** Returns the command that requests this job, such as `host remove x-k3s-m-3`. */
  String command();

  default Remedy asRemedy() {
    return Remedy.owners(command());
  }

  /** Returns true if it has a question that `--yes` answers. */
  default boolean asks() {
    return true;
  }

  /**
   * Returns true if it has to be typed again after a failed run. The other jobs are done at once,
   * or any later `up` continues them.
   */
  default boolean isRepeated() {
    return false;
  }

  /** Returns true if it is done in the last pass over the hosts, and not in the first. */
  default boolean isInLastPass() {
    return isRepeated();
  }

  private static String word(Optional<String> value) {
    return value.map(typed -> " " + Shell.quote(typed)).orElse("");
  }

  /**
   * Restores the cluster.
   *
   * @param file the backup; none for the newest data that is left
   * @param gone the silent members that it need not wait for
   */
  record RestoreJob(Optional<String> file, List<String> gone) implements Job {
    public static final RestoreJob NEWEST = new RestoreJob(Optional.empty(), List.of());

    public static RestoreJob of(String file) {
      return new RestoreJob(Optional.of(file), List.of());
    }

    @Override
    public String command() {
      return gone.stream()
          .map(member -> " --lost " + Shell.quote(member))
          .collect(Collectors.joining("", "cluster restore" + word(file), ""));
    }
  }

  /**
   * Locks out a thief.
   *
   * @param stolen the Pi that was stolen; none for anything else with keys
   */
  record LockoutJob(Optional<String> stolen) implements Job {
    public static final LockoutJob KEYS_ONLY = new LockoutJob(Optional.empty());

    @Override
    public String command() {
      return "cluster lock-out" + word(stolen);
    }
  }

  /** Removes one host before the others are repaired. */
  record RemovalJob(String host) implements Job {
    @Override
    public String command() {
      return "host remove " + Shell.quote(host);
    }
  }

  /** Removes the whole cluster. */
  record DestroyJob() implements Job {
    @Override
    public String command() {
      return "cluster destroy";
    }
  }

  /**
   * Switches all Pis off.
   *
   * @param grace the longest time that a pod gets to end
   */
  record ShutdownJob(Duration grace) implements Job {
    /** The longest grace period of a pod, also when a single machine goes down. */
    public static final Duration DEFAULT_GRACE = Duration.ofMinutes(2);

    @Override
    public String command() {
      return "cluster shutdown";
    }
  }

  /** Shrinks the databases once all members are healthy. */
  record DefragJob() implements Job {
    @Override
    public String command() {
      return "cluster defrag";
    }

    @Override
    public boolean asks() {
      return false;
    }

    @Override
    public boolean isRepeated() {
      return true;
    }
  }

  /** Lists the copies of one volume, or of all. */
  record VolumeListJob(Optional<String> claim) implements Job {
    @Override
    public String command() {
      return "volume list" + word(claim);
    }
  }

  /** Copies one volume now, or all. */
  record VolumeCopyJob(Optional<String> claim) implements Job {
    @Override
    public String command() {
      return "volume copy" + word(claim);
    }
  }

  /**
   * Brings a volume back from a copy.
   *
   * @param claim its namespace and claim, such as `home/photos`
   * @param day the day of the copy by this machine's clock; none for the newest copy
   */
  record VolumeRestoreJob(String claim, Optional<LocalDate> day) implements Job {
    @Override
    public String command() {
      return "volume restore " + Shell.quote(claim) + day.map(d -> " --from " + d).orElse("");
    }

    @Override
    public boolean isInLastPass() {
      return true;
    }
  }
}
