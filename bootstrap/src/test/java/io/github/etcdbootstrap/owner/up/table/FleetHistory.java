package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.SmallFile;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;

/**
 * Months in the life of a cluster. Each event is a word:
 *
 * <ul>
 *   <li>`start:SHAPE` comes first, unless it is the usual {@link FleetShape}
 *   <li>`job:NAME` types a job of the table, and again if it fails
 *   <li>`cut:NAME:N` types it on a laptop that dies after N changes
 *   <li>`fault:KIND:PI` and `off:PI` last until `cure:PI`
 *   <li>`days:N` lets time pass
 *   <li>`damage:FILE:HARM:PERCENT:PI` damages a small file
 *   <li>`other:NAME` types a job on the second machine, whose seed is as old as its last command
 *   <li>`renew:MACHINE` and `new-keys:MACHINE` renew the certificates, and type `up`
 *   <li>`theft:PI:MACHINE`, `theft-with-laptop:PI`, `card:PI:MACHINE`, `unlisted:NAME:PI`,
 *       `restore:listed` and `restore:unlisted` are those of {@link AbsentPis}
 * </ul>
 *
 * At the end all faults are cured, and the printed commands have to lead to a healthy cluster.
 */
record FleetHistory(List<String> events) {
  private static final int LENGTH = 10;

  /**
   * The jobs that suit any state, and keep all Pis. A name that is repeated is drawn more often.
   */
  private static final List<String> JOBS =
      List.of(
          ("up up up up reboot-one reboot-one reboot-one reboot-all update replace agent-card"
                  + " k3s-upgrade k3s-upgrade k3s-options no-options registries no-registries"
                  + " k3s-address no-address alert etcd-version stolen-laptop")
              .split(" "));

  private static final List<String> JOBS_WITHOUT_LINE =
      List.of("up", "reboot-all", "update", "agent-card", "alert", "etcd-version");

  /** K3s' certificates are due after 305 days, urgent after 358, and expire after 365. */
  private static final List<Integer> DAYS = List.of(30, 160, 310, 310, 360);

  static FleetHistory drawn(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    String start = oneOf(FleetShape.NAMES, random);
    FleetShape shape = FleetShape.named(start);
    List<String> jobs = JOBS.stream().filter(shape::suits).toList();
    List<String> events = new ArrayList<>(List.of("start:" + start));
    List<Integer> hit = new ArrayList<>();
    while (events.size() <= LENGTH) {
      int pi = oneOf(shape.pis(), random);
      int share = random.nextInt(182);
      int machine = 1 + random.nextInt(2);
      if (share >= 174) {
        events.add("card:%d:%d".formatted(pi, machine));
      } else if (share >= 170) {
        events.add("theft-with-laptop:" + pi);
      } else if (share >= 167) {
        events.add(share == 167 ? "restore:listed" : "restore:unlisted");
      } else if (share >= 162) {
        events.add("theft:%d:%d".formatted(pi, machine));
      } else if (share >= 157) {
        String job = oneOf(JOBS_WITHOUT_LINE.stream().filter(shape::suits).toList(), random);
        events.add("unlisted:%s:%d".formatted(job, pi));
      } else if (share >= 140) {
        events.add((random.nextBoolean() ? "renew:" : "new-keys:") + machine);
      } else if (share >= 120) {
        events.add("other:" + oneOf(jobs, random));
      } else if (share >= 100) {
        SmallFile file = oneOf(List.of(SmallFile.values()), random);
        SmallFile.Harm harm = oneOf(List.of(SmallFile.Harm.values()), random);
        events.add("damage:%s:%s:%d:%d".formatted(file, harm, random.nextInt(100), pi));
      } else if (share < 40) {
        events.add("job:" + oneOf(jobs, random));
      } else if (share < 50) {
        events.add("cut:%s:%d".formatted(oneOf(jobs, random), random.nextInt(12)));
      } else if (share < 60) {
        events.add("days:" + oneOf(DAYS, random));
      } else if (share < 85) {
        hit.add(pi);
        events.add(
            share < 64 || !shape.hasK3s()
                ? "off:" + pi
                : "fault:%s:%d".formatted(oneOf(List.of(LastingFault.values()), random), pi));
      } else if (!hit.isEmpty()) {
        events.add("cure:" + hit.remove(0));
      }
    }
    return new FleetHistory(events);
  }

  private static <T> T oneOf(List<T> all, SplittableRandom random) {
    return all.get(random.nextInt(all.size()));
  }

  /** Runs the events until the judge finds something, and returns the owner with the findings. */
  FleetOwner run() {
    FleetOwner owner = FleetOwner.of(shape());
    owner.fleet.copySeedToSecondMachine();
    try {
      for (String event : events) {
        owner.transcript.add("# " + event);
        owner = play(event.split(":"), owner);
        owner.fleet.rest();
        if (!owner.judge.findings.isEmpty()) {
          return owner;
        }
      }
      owner.cureAndRepair();
    } catch (RuntimeException | AssertionError e) {
      owner.noteCrash(e);
    } finally {
      owner.close();
    }
    return owner;
  }

  private FleetShape shape() {
    boolean isNamed = !events.isEmpty() && events.get(0).startsWith("start:");
    return isNamed ? FleetShape.named(events.get(0)) : FleetShape.USUAL;
  }

  private static FleetOwner play(String[] event, FleetOwner owner) {
    IntSupplier number = () -> Integer.parseInt(event[event.length - 1]);
    switch (event[0]) {
      case "start" -> {}
      case "job" -> type(job(event[1], owner), owner);
      case "cut" -> {
        return cut(job(event[1], owner), number.getAsInt(), owner);
      }
      case "fault" -> owner.inflict(new SickPi(LastingFault.valueOf(event[1]), number.getAsInt()));
      case "damage" ->
          owner.damage(
              SmallFile.valueOf(event[1]),
              SmallFile.Harm.valueOf(event[2]),
              Integer.parseInt(event[3]),
              number.getAsInt());
      case "other" -> {
        owner.goToMachine(2);
        type(job(event[1], owner), owner);
        owner.goToMachine(1);
      }
      case "renew", "new-keys" -> {
        owner.goToMachine(number.getAsInt());
        owner.renew(event[0].equals("new-keys"));
        type(FleetJobs.UP, owner);
        owner.goToMachine(1);
      }
      case "theft" -> new AbsentPis(owner).steal(Integer.parseInt(event[1]), number.getAsInt());
      case "theft-with-laptop" -> new AbsentPis(owner).stealWithLaptop(number.getAsInt());
      case "card" ->
          new AbsentPis(owner).prepareCard(Integer.parseInt(event[1]), number.getAsInt());
      case "restore" -> new AbsentPis(owner).restore(event[1].equals("unlisted"));
      case "unlisted" ->
          new AbsentPis(owner).typeWithoutLine(job(event[1], owner), number.getAsInt());
      case "off" -> {
        owner.cutPower(number.getAsInt());
        owner.isOtherwiseWell = false;
      }
      case "cure" -> {
        owner.fleet.pi(number.getAsInt()).cure();
        owner.fleet.pi(number.getAsInt()).switchOn();
      }
      case "days" -> owner.fleet.sleep(Duration.ofDays(number.getAsInt()));
      default -> throw new IllegalArgumentException("there is no event " + event[0]);
    }
    return owner;
  }

  /** An edit that leaves this machine's seed as it is asks for nothing, so a newer seed wins. */
  private static FleetJob job(String name, FleetOwner owner) {
    boolean hasRegistries = owner.fleet.seed().read(Seed.REGISTRIES).isPresent();
    boolean isEmptyEdit = name.equals(hasRegistries ? "registries" : "no-registries");
    return isEmptyEdit ? FleetJobs.UP : FleetJobs.named(name);
  }

  private static void type(FleetJob job, FleetOwner owner) {
    boolean wasTargetOn = owner.fleet.pi(SickPi.TARGET).isOn;
    owner.turnTo(job);
    new ProgressJudge(owner, job).typeUpTo(2);
    if (wasTargetOn) {
      job.afterwards.accept(owner.fleet);
    }
  }

  /** Returns the owner whose laptop has died, or the same one if the job needs fewer changes. */
  private static FleetOwner cut(FleetJob job, int changes, FleetOwner owner) {
    AtomicInteger left = new AtomicInteger(changes);
    AtomicReference<FleetOwner> after = new AtomicReference<>(owner);
    owner.turnTo(job);
    owner.fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
            if (JobCuts.isChanging(call) && left.getAndDecrement() == 0) {
              after.set(owner.fork());
              after.get().transcript.addAll(owner.transcript);
              after.get().transcript.add("# the laptop dies before " + pi + " " + call);
            }
            return Optional.empty();
          }
        });
    owner.typeJob();
    owner.fleet.observers.clear();
    if (after.get() != owner) {
      owner.close();
    }
    after.get().isOtherwiseWell = false;
    return after.get();
  }

  /** Leaves out each event without which the judge finds the same kind of fault. */
  FleetHistory shrunk() {
    String kind = kindOfFinding();
    FleetHistory shortest = this;
    for (int i = events.size() - 1; i >= 0; i--) {
      List<String> fewer = new ArrayList<>(shortest.events);
      fewer.remove(i);
      if (new FleetHistory(fewer).kindOfFinding().equals(kind)) {
        shortest = new FleetHistory(fewer);
      }
    }
    return shortest;
  }

  private String kindOfFinding() {
    return run().judge.findings.stream().findFirst().orElse("").split(":")[0];
  }

  @Override
  public String toString() {
    return String.join(",", events);
  }
}
