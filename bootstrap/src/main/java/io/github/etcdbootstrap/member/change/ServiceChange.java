package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.Remedy;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Changes of accounts and services on this host. */
public sealed interface ServiceChange extends Change {
  String name();

  @Override
  default String target() {
    return name();
  }

  record AddGroup(String name) implements ServiceChange, SimpleChange {
    @Override
    public Call call() {
      return new Call("add group " + name, world -> world.host().addGroup(name));
    }
  }

  /** Adds a system user without a home folder or a shell. */
  record AddUser(String name, String group) implements ServiceChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "add user " + name + " to group " + group, world -> world.host().addUser(name, group));
    }
  }

  /** Adds the service to the default runlevel, so that it starts at each boot. */
  record EnableService(String name) implements ServiceChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "add " + name + " to the runlevel default", world -> world.host().enable(name));
    }
  }

  /** Starts cron now and at each boot. */
  record RunCron(String name) implements ServiceChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "turn on " + name + ", which takes the snapshots",
          world -> {
            world.host().enable(name);
            world.host().start(name);
          });
    }
  }

  /** Runs the script that the service runs before each start. etcd works without its effect. */
  record ShortenQueue(String name) implements ServiceChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "shorten the disk queue, if the data of " + name + " is on an SD card",
          ShortenQueue::runScript);
    }

    private static void runScript(World world) {
      try {
        world.host().runScript(Layout.QUEUE_SCRIPT);
      } catch (HostFailure e) {
        world.report().warning(Remedy.of("%s: %s", e.problem().cause(), e.problem().remedy()));
      }
    }
  }

  /** Removes the service from a runlevel to which it does not belong. */
  record DisableService(String name, String runlevel) implements ServiceChange, SimpleChange {
    @Override
    public Call call() {
      return new Call(
          "remove " + name + " from the runlevel " + runlevel,
          world -> world.host().disable(name, runlevel));
    }
  }

  /**
   * Stops the service and makes sure that none of its processes is left.
   *
   * @param lock the holder of the lock, which is needed if the member may vote
   * @param empty the member's folder, which must still have no write-ahead log: with one the member
   *     may vote
   */
  public record StopService(
      String name, String why, Optional<LockGuard.Holder> lock, Optional<HostPath> empty)
      implements ServiceChange {
    /** Creates the stop of a service that the cluster does not need. */
    public StopService(String name, String why) {
      this(name, why, Optional.empty(), Optional.empty());
    }

    @Override
    public ChangeResult apply(World world) {
      if (empty.filter(member -> FirstStart.hasWal(world, member)).isPresent()) {
        return ChangeResult.LOOK_AGAIN;
      }
      lock.ifPresent(holder -> LockGuard.confirm(world, holder, "the stop of etcd"));
      world.host().stop(name);
      return ChangeResult.DONE;
    }

    @Override
    public String describe() {
      return "stop " + name + ": " + why;
    }
  }

  record StartService(String name) implements ServiceChange, SimpleChange {
    @Override
    public Call call() {
      return new Call("start " + name, world -> world.host().start(name));
    }
  }

  /**
   * Restarts etcd as soon as that cannot cost the cluster its quorum.
   *
   * @param member the host that holds the lock
   * @param health the URL of its health page
   * @param members the number of members in cluster.yml
   * @param why tells the owner why a restart is needed
   * @param whileStopped the changes that are not possible while etcd runs
   */
  record RestartService(
      String name,
      LockGuard.Holder member,
      URI health,
      int members,
      boolean unattended,
      String why,
      List<Change> whileStopped)
      implements ServiceChange {
    public RestartService {
      whileStopped = List.copyOf(whileStopped);
    }

    @Override
    public ChangeResult apply(World world) {
      new SafeRestart(world, member, health, unattended, why).await(members);
      world.host().stop(name);
      whileStopped.forEach(change -> change.apply(world));
      world.host().start(name);
      return ChangeResult.DONE;
    }

    @Override
    public String describe() {
      return "restart %s: %s%s%s".formatted(name, why, downtime(), meanwhile());
    }

    private String meanwhile() {
      return whileStopped.isEmpty()
          ? ""
          : whileStopped.stream()
              .map(Change::describe)
              .collect(Collectors.joining("; ", "; while it is stopped: ", ""));
    }

    /** One or two members have a majority only if all of them run. */
    private String downtime() {
      return switch (members) {
        case 1 -> "; it is the only member, so the cluster is down meanwhile";
        case 2 -> "; one of two members, so the cluster is down meanwhile";
        default -> "";
      };
    }
  }
}
