package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.advice.PrintedRemedies;
import io.github.etcdbootstrap.advice.Scene;
import io.github.etcdbootstrap.advice.Screen;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.status.FleetStatus;
import io.github.etcdbootstrap.owner.up.model.LastingFault;
import io.github.etcdbootstrap.owner.up.model.ModelEtcd;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelRun;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Three servers and an agent of the fleet in memory, whose owner has a laptop. */
final class FleetScene implements Scene {
  private static final String KEY = "written-before";

  final ModelFleet fleet;
  private final String firstCommand;
  private final Set<ModelPi> dead = new HashSet<>();

  FleetScene(ModelFleet fleet, String firstCommand) {
    this.fleet = fleet;
    this.firstCommand = firstCommand;
    fleet.etcd().orElseThrow().put(KEY, "yes");
    fleet.rest();
  }

  void killCard(ModelPi pi) {
    pi.cutPower();
    dead.add(pi);
  }

  /** Gives a Pi a new card, on which an etcd that was installed by hand has the peer port. */
  void addForeignEtcd(ModelPi pi) {
    pi.newCard();
    pi.report("listener 0.0.0.0:2380 77/etcd-by-hand");
  }

  private List<ModelPi> all() {
    return fleet.pis.subList(0, FleetCell.AGENT);
  }

  @Override
  public Screen look() {
    return typeOnLaptop(firstCommand).orElseThrow();
  }

  @Override
  public boolean is(Fact fact) {
    List<ModelPi> withData =
        all().stream().filter(pi -> !dead.contains(pi) && pi.member().hasKey(KEY)).toList();
    Optional<ModelEtcd> working = fleet.etcd().filter(ModelEtcd::hasQuorum);
    return switch (fact) {
      case DISCONNECTED -> all().stream().anyMatch(pi -> !pi.isOn && !dead.contains(pi));
      case DEAD_CARD -> !dead.isEmpty();
      case QUORUM_IS_LOST -> working.isEmpty() && withData.size() < 2;
      case DATA_IS_LOST -> withData.isEmpty();
      case SEES_DATA -> withData.stream().anyMatch(pi -> pi.isOn);
      case ALL_CARDS_COPIED -> false;
      case K3S_HANGS -> all().stream().anyMatch(pi -> pi.suffers(LastingFault.K3S_HANGS));
      case HAS_QUORUM -> working.isPresent();
      case HAS_DATA -> working.filter(etcd -> !etcd.withPrefix(KEY).isEmpty()).isPresent();
    };
  }

  @Override
  public boolean perform(Work work) {
    List<ModelPi> needing = all().stream().filter(pi -> needs(pi, work)).toList();
    for (ModelPi pi : needing) {
      if (dead.remove(pi) || work == Work.REPLACE_FAILING_CARD) {
        pi.newCard();
      }
      pi.cure();
      pi.reported = List.of();
      pi.switchOn();
    }
    fleet.rest();
    return work == Work.WAIT || !needing.isEmpty();
  }

  private boolean needs(ModelPi pi, Work work) {
    return switch (work) {
      case RECONNECT -> !pi.isOn && !dead.contains(pi);
      case PUT_IN_NEW_CARDS -> dead.contains(pi);
      case REPLACE_FAILING_CARD -> pi.suffers(LastingFault.DISK_READ_ONLY);
      case MAKE_ROOM -> pi.suffers(LastingFault.DISK_FULL);
      case STOP_OTHER_PROGRAM -> !pi.reported.isEmpty();
      case CURE_K3S -> pi.suffers(LastingFault.K3S_EXITS);
      case PUT_BACK_OLD_CARDS,
          START_STOPPED_MEMBERS,
          SAVE_BIRTH,
          START_OVER_BY_THE_MANUAL,
          RUN_ON_ALL_AT_ONCE,
          WAIT ->
          false;
    };
  }

  /** A card that `card` prepares is put in by hand. */
  @Override
  public Optional<Screen> typeOnLaptop(String line) {
    PrintedRemedies remedies = new PrintedRemedies();
    fleet.printer = remedies.watching(RemedyPrinter.PLAIN);
    if (line.startsWith("card ")) {
      return Optional.empty();
    } else if (line.equals("status")) {
      int exit = is(Fact.HAS_QUORUM) ? 0 : 1;
      return Optional.of(
          new Screen(
              Optional.empty(), line, exit, FleetStatus.screen(fleet, fleet.printer), remedies));
    }
    boolean asksForName =
        line.startsWith("cluster restore") && all().stream().filter(pi -> !pi.isOn).count() > 1;
    ModelRun run = fleet.type(line, asksForName ? "k3s" : "yes");
    fleet.rest();
    String text = run.out().replace("~/", fleet.home + "/");
    return Optional.of(new Screen(Optional.empty(), line, run.exit(), text, remedies));
  }

  @Override
  public Optional<Screen> typeOn(String pi, String line) {
    throw new AssertionError("the fleet in memory does not print what a Pi would: " + line);
  }

  @Override
  public void shell(String name, String line) {
    List<String> words = Shell.split(line);
    if (line.matches("rc-service k3s\\S* restart")) {
      fleet.at(name).orElseThrow().k3s().restart();
    } else if (line.matches("mv \\S+/birth.yml \\S+")) {
      String aside = words.get(2).replaceFirst(".*/", "");
      fleet.seed().replace(aside, fleet.seed().read("birth.yml").orElseThrow(), Folder.Access.ALL);
      fleet.seed().remove("birth.yml");
    } else if (!List.of("tail", "dmesg", "df").contains(words.get(0))) {
      throw new AssertionError("not modelled: " + line);
    }
    fleet.rest();
  }

  @Override
  public Optional<String> placeOf(Command command) {
    String ssh = command.place().ssh().orElse("");
    Optional<ModelPi> pi = fleet.at(ssh.replaceAll(".*@| doas$", ""));
    if (pi.isPresent() && pi.get().needsDoas && !ssh.endsWith(" doas")) {
      throw new AssertionError("this login is not root: " + ssh + " " + command.line());
    }
    return Optional.of(pi.map(ModelPi::name).orElse(""));
  }

  @Override
  public List<String> pis() {
    return all().stream().map(ModelPi::name).toList();
  }

  @Override
  public List<String> unhealthy() {
    return all().stream().filter(pi -> !isHealthy(pi)).map(ModelPi::name).toList();
  }

  private boolean isHealthy(ModelPi pi) {
    boolean hasEtcd = pi.number == FleetCell.AGENT || pi.member().isHealthy();
    boolean isCordoned =
        fleet
            .etcd()
            .flatMap(etcd -> etcd.node(pi.name()))
            .filter(node -> node.isCordoned())
            .isPresent();
    // K3s is a new choice for a cluster that was started over.
    boolean hasK3s = pi.k3s().isReady() || is(Fact.DATA_IS_LOST);
    return pi.isOn && pi.sickness().isEmpty() && hasEtcd && hasK3s && !isCordoned;
  }
}
