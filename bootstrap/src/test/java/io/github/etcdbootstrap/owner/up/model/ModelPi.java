package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.bake.TestMedium;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A Pi with its card. Its files are a map, and those below /run are gone after a boot. */
public final class ModelPi implements Cloneable {
  private static final Duration BOOT_TIME = Duration.ofSeconds(20);

  public final int number;
  public String address;
  public boolean isOn;
  public int boots;

  /** True if the owner's login becomes root only through doas. */
  public boolean needsDoas;

  /** The time by which its clock is behind. */
  public Duration behind = Duration.ZERO;

  /** Tells at each start of K3s whether it fails. */
  public Function<ModelPi, ModelK3s.Fault> k3sFault = pi -> ModelK3s.Fault.NONE;

  /** Further lines for the report of `look`. They come first, and so count. */
  public List<String> reported = List.of();

  /** Matches the lines of its own report that `look` leaves out. */
  public String unreported = "";

  ModelFleet fleet;
  TreeMap<String, Content> files = new TreeMap<>();
  Optional<ModelMember.Data> data = Optional.empty();
  Optional<ModelMember.Running> etcd = Optional.empty();
  Optional<ModelK3s.Running> k3s = Optional.empty();

  private Optional<Timer> timer = Optional.empty();
  private Optional<LastingFault> sickness = Optional.empty();

  /** Work that goes on without the laptop. */
  private record Timer(Instant due, Consumer<ModelPi> work) {}

  ModelPi(ModelFleet fleet, int number) {
    this.fleet = fleet;
    this.number = number;
  }

  ModelPi copyFor(ModelFleet other) {
    ModelPi copy = (ModelPi) Unchecked.of(this::clone);
    copy.fleet = other;
    copy.files = new TreeMap<>(files);
    return copy;
  }

  public String name() {
    return read("/etc/hostname");
  }

  /** Adds lines to {@link #reported}. */
  public void report(String... lines) {
    reported = Stream.concat(reported.stream(), Stream.of(lines)).toList();
  }

  public String login() {
    return "root@" + address;
  }

  public ModelMember member() {
    return new ModelMember(this);
  }

  public ModelK3s k3s() {
    return new ModelK3s(this);
  }

  public ModelSystem system() {
    return new ModelSystem(this);
  }

  public ModelVolumes volumes() {
    return new ModelVolumes(this);
  }

  public ModelAddress sharedAddress() {
    return new ModelAddress(this);
  }

  ModelDisk disk() {
    return new ModelDisk(this);
  }

  public Optional<LastingFault> sickness() {
    return sickness;
  }

  public boolean suffers(LastingFault fault) {
    return sickness.equals(Optional.of(fault));
  }

  /** Gives the Pi a fault in place of the one that it has. */
  public void inflict(LastingFault fault) {
    sickness = Optional.of(fault);
    if (fault == LastingFault.K3S_EXITS) {
      k3s = k3s.map(process -> process.with(ModelK3s.Fault.CRASHES, Optional.empty()));
    } else if (fault == LastingFault.DISK_READ_ONLY) {
      member().stop();
    }
  }

  /** Removes the cause of its fault. A read-only card takes a reboot. */
  public void cure() {
    if (disk().isReadOnly()) {
      cutPower();
      switchOn();
    }
    sickness = Optional.empty();
  }

  void recoverFrom(LastingFault fault) {
    sickness = sickness.filter(own -> own != fault);
  }

  /** Opens a connection, which lasts until the Pi is off. */
  public RemoteHost connect() {
    return new ModelConnection(this);
  }

  /** Connects and looks, for the test of a single class. */
  public ReachedHost reached() {
    return ReachedHost.of(Destination.of(login()), connect());
  }

  /** Replaces each call that matches this pattern, until the fleet's observers are cleared. */
  public void answer(String pattern, int exit, String out) {
    fleet.observers.add(
        0,
        new ModelFleet.Observer() {
          @Override
          public Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
            return Optional.of(new Commands.Outcome(call.toString(), exit, out, ""))
                .filter(any -> pi == ModelPi.this && call.toString().matches(pattern));
          }
        });
  }

  /** Runs an action after each call that matches this pattern. */
  public void afterCall(String pattern, Runnable action) {
    fleet.observers.add(
        new ModelFleet.Observer() {
          @Override
          public void after(ModelPi pi, HostCall call) {
            if (pi == ModelPi.this && call.toString().matches(pattern)) {
              action.run();
            }
          }
        });
  }

  /** Puts in a card with nothing but Alpine, and switches it on. */
  public void newCard() {
    cutPower();
    files.clear();
    sickness = Optional.empty();
    data = Optional.empty();
    address = "192.168.7.1" + number;
    write("/etc/hostname", "x-k3s-m-" + number);
    write(ModelSystem.KERNEL, fleet.offeredKernel);
    write(ModelSystem.LOGINS, TestMedium.LOGIN);
    switchOn();
  }

  public void cutPower() {
    isOn = false;
    timer = Optional.empty();
    etcd = Optional.empty();
    k3s = Optional.empty();
    delete("/run");
    recoverFrom(LastingFault.K3S_HANGS);
    recoverFrom(LastingFault.DISK_READ_ONLY);
  }

  /** Boots the Pi unless it is on. */
  public void switchOn() {
    if (!isOn) {
      isOn = true;
      boots++;
      timer = Optional.empty();
      system().boot();
      member().start();
      k3s().start();
      sharedAddress().boot();
    }
  }

  void switchOff() {
    k3s().stop();
    cutPower();
  }

  void restart() {
    switchOff();
    after(BOOT_TIME, ModelPi::switchOn);
  }

  /** Returns whether it is off, and not just restarting. */
  public boolean staysOff() {
    return !isOn && timer.isEmpty();
  }

  void after(Duration delay, Consumer<ModelPi> work) {
    timer = Optional.of(new Timer(fleet.now().plus(delay), work));
  }

  void cancelTimer() {
    timer = Optional.empty();
  }

  void tick() {
    timer
        .filter(set -> !set.due.isAfter(fleet.now()))
        .ifPresent(
            set -> {
              cancelTimer();
              set.work.accept(this);
            });
  }

  /** Returns the text of a file without its last line break; empty if it is missing. */
  public String read(String path) {
    return files.containsKey(path) ? files.get(path).text().strip() : "";
  }

  public void write(String path, String text) {
    files.put(path, Content.of(text + "\n"));
  }

  /** Returns whether there is such a file, or any below it. */
  public boolean has(String path) {
    return files.containsKey(path) || !below(path).isEmpty();
  }

  /** Returns a view of the files in a folder and its subfolders. */
  public Map<String, Content> below(String folder) {
    return files.subMap(folder + "/", folder + (char) ('/' + 1));
  }

  public void delete(String... paths) {
    for (String path : paths) {
      files.remove(path);
      below(path).clear();
    }
  }

  /** Returns its files and processes, for finding out what a command has changed. */
  public Map<String, Object> state() {
    Map<String, Object> state = new TreeMap<>(files);
    state.put("boot", List.of(boots, isOn));
    state.put("clock", behind);
    data.ifPresent(own -> state.put("data", List.of(own.id(), own.bytes())));
    etcd.ifPresent(process -> state.put("etcd", process.serial()));
    k3s.ifPresent(process -> state.put("k3s", process.serial()));
    return state;
  }

  @Override
  public String toString() {
    return name();
  }
}
