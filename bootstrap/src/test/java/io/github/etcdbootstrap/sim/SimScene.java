package io.github.etcdbootstrap.sim;

import static org.mockito.Mockito.mockStatic;

import io.github.etcdbootstrap.advice.PrintedRemedies;
import io.github.etcdbootstrap.advice.Scene;
import io.github.etcdbootstrap.advice.Screen;
import io.github.etcdbootstrap.cli.Main;
import io.github.etcdbootstrap.cli.PrintedAdvice;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mockito.MockedStatic;
import org.mockito.stubbing.Answer;

/** Three simulated members, whose owner has a stick or baked cards, and no ssh. */
final class SimScene implements Scene {
  private static final int MEMBERS = 3;

  /** The lines of progress, and the table of members that `status` prints for scripts. */
  private static final String NOT_ON_A_TERMINAL =
      "(?m)^waiting .*\n|^([+|].*\n)+(x-k3s-m-\\d: .*\n)*";

  private final SimWorld world;
  private final Adversary adversary;
  private final Reader reader;
  private final Set<Pi> dead = new HashSet<>();
  private final Set<Pi> unplugged = new HashSet<>();
  private final TreeMap<String, Content> baked = new TreeMap<>();
  private final String firstCommand;
  private final int firstPi;
  private boolean areAllCopied;
  private String lastScreen = "";

  /**
   * @param firstPi the host on which the owner looks, if it is on
   */
  SimScene(Reader reader, String firstCommand, int firstPi) {
    this.reader = reader;
    this.firstCommand = firstCommand;
    this.firstPi = firstPi;
    Kind kind = reader == Reader.STICK ? Kind.TRAVELLING : Kind.PRIVATE;
    world = new SimWorld(kind, MEMBERS, 1, Broken.NOTHING, null);
    world.refusesConnections = true;
    adversary = new Adversary(world);
    world.pis.forEach(InstalledCards::card);
    if (reader == Reader.BAKED_CARD) {
      baked.put(
          Birth.FILE, ExampleCluster.birth(ExampleCluster.spec(MEMBERS), "0badcafe").toContent());
      world.pis.forEach(this::bake);
    }
    world.pis.forEach(pi -> act(Event.Act.TAKE_IMAGE, pi.number));
    form();
  }

  private void bake(Pi pi) {
    pi.copy.clear();
    pi.copy.putAll(baked);
    pi.put(Layout.PRIVATE_SEED.child(ClusterSpec.FILE), Content.of("cluster: k3s-edge\n"));
  }

  private void form() {
    for (int round = 0; round < 2; round++) {
      for (Pi pi : reader == Reader.STICK ? world.pis : List.<Pi>of()) {
        act(Event.Act.STICK, pi.number);
        act(Event.Act.RUN, pi.number);
      }
      runAtBoot(world.pis);
    }
    act(Event.Act.WRITE, 1);
    rest();
    if (!unhealthy().isEmpty() || !is(Fact.HAS_DATA)) {
      throw new IllegalStateException("the cluster has not formed");
    }
  }

  /** Only a baked card runs the program by itself. */
  private void runAtBoot(List<Pi> booted) {
    if (reader == Reader.BAKED_CARD) {
      RunOptions unattended = new RunOptions(false, false, false, true);
      Run.together(booted.stream().map(pi -> new Run(world, pi, unattended)).toList());
    }
    rest();
  }

  private void rest() {
    adversary.time(6);
  }

  /** Lets something happen to a host that the simulation knows. */
  void act(Event.Act act, int host) {
    Pi pi = world.pis.get(host - 1);
    adversary.act(new Event(act, host, host % MEMBERS + 1, 2, host));
    if (act == Event.Act.NEW_CARD && reader == Reader.BAKED_CARD) {
      bake(pi);
    }
    if (act == Event.Act.CUT_ALL || act == Event.Act.CUT_LINK) {
      unplugged.add(pi);
    }
    areAllCopied |= act == Event.Act.COPY_ALL;
  }

  void killCard(int host) {
    act(Event.Act.POWER, host);
    dead.add(world.pis.get(host - 1));
  }

  void leave(int host) {
    act(Event.Act.STICK, host);
    act(Event.Act.LEAVE, host);
  }

  void stopEtcd(int host) {
    world.pis.get(host - 1).stop();
  }

  /** Lets the hosts react to the bad day, before the owner notices it. */
  void settle(List<Integer> booted) {
    rest();
    runAtBoot(booted.stream().map(host -> world.pis.get(host - 1)).toList());
  }

  /** If no Pi is on, there is no screen that could advise switching one on. */
  @Override
  public Screen look() {
    if (world.pis.stream().noneMatch(pi -> pi.powered) && !perform(Work.RECONNECT)) {
      perform(Work.PUT_IN_NEW_CARDS);
    }
    Stream<Pi> preferred = Stream.concat(Stream.of(world.pis.get(firstPi - 1)), world.pis.stream());
    Pi pi = preferred.filter(one -> one.powered).findFirst().orElseThrow();
    return typeOn(pi.name(), firstCommand).orElseThrow();
  }

  @Override
  public boolean is(Fact fact) {
    long withData = world.pis.stream().filter(this::hasData).count();
    return switch (fact) {
      case DISCONNECTED -> !unplugged.isEmpty() || !switchedOff().isEmpty();
      case DEAD_CARD -> !dead.isEmpty();
      case QUORUM_IS_LOST -> !is(Fact.HAS_QUORUM) && 2 * withData <= MEMBERS;
      case DATA_IS_LOST -> withData == 0;
      case SEES_DATA ->
          world.pis.stream()
              .anyMatch(pi -> hasData(pi) && pi.etcd != null && !unplugged.contains(pi));
      case ALL_CARDS_COPIED -> areAllCopied;
      case K3S_HANGS -> false;
      case HAS_QUORUM -> world.pis.stream().anyMatch(this::isHealthy);
      case HAS_DATA -> world.pis.stream().filter(this::isHealthy).anyMatch(this::hasData);
    };
  }

  private boolean hasData(Pi pi) {
    boolean isClone = pi.serial.startsWith("CLONE");
    return !dead.contains(pi)
        && !isClone
        && pi.log() != null
        && pi.log().entries.stream().anyMatch(entry -> entry.kind() == Entry.Kind.WRITE);
  }

  private List<Pi> switchedOff() {
    return world.pis.stream().filter(pi -> !pi.powered && !dead.contains(pi)).toList();
  }

  @Override
  public boolean perform(Work work) {
    if (work == Work.RECONNECT && is(Fact.DISCONNECTED)) {
      List<Pi> off = switchedOff();
      world.healAll();
      unplugged.clear();
      off.forEach(Pi::boot);
      runAtBoot(off);
      return true;
    } else if (work == Work.PUT_IN_NEW_CARDS && is(Fact.DEAD_CARD)) {
      List<Pi> replaced = world.pis.stream().filter(dead::remove).toList();
      replaced.forEach(pi -> act(Event.Act.NEW_CARD, pi.number));
      runAtBoot(replaced);
      return true;
    } else if (work == Work.START_STOPPED_MEMBERS) {
      List<Pi> stopped =
          world.pis.stream()
              .filter(pi -> pi.powered && pi.etcd == null && hasData(pi) && !areAllCopied)
              .toList();
      stopped.forEach(pi -> typeOn(pi.name(), ""));
      return stopped.stream().anyMatch(pi -> pi.etcd != null);
    } else if (work == Work.SAVE_BIRTH) {
      String birth =
          lastScreen.replaceFirst("(?s).*?(?=  # How this cluster was born)", "").stripIndent();
      world.pis.forEach(pi -> pi.copy.put(Birth.FILE, Content.of(birth)));
      return true;
    } else if (work == Work.START_OVER_BY_THE_MANUAL) {
      pis().forEach(pi -> shell(pi, "rc-service etcd stop"));
      pis().forEach(pi -> shell(pi, "mv /seed/birth.yml /seed/birth-20270101T000000.yml"));
      pis().forEach(pi -> typeOn(pi, ""));
      // Cards with seeds of their own ask for one birth, and then for each other.
      return reader == Reader.STICK || perform(Work.SAVE_BIRTH) && perform(Work.RUN_ON_ALL_AT_ONCE);
    } else if (work == Work.RUN_ON_ALL_AT_ONCE) {
      Run.together(world.pis.stream().map(pi -> new Run(world, pi)).toList());
      rest();
      return true;
    }
    rest();
    return work == Work.WAIT;
  }

  @Override
  public Optional<Screen> typeOnLaptop(String line) {
    throw new AssertionError("this owner has no ssh, and the stick is in a Pi: " + line);
  }

  @Override
  public Optional<Screen> typeOn(String name, String line) {
    Pi pi = named(name);
    if (!pi.powered) {
      return Optional.empty();
    }
    world.seeds.holder = pi;
    PrintedRemedies remedies = new PrintedRemedies();
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    Run run = new Run(world, pi);
    int exit = onConsole(new SimSessions(pi, run), line, printed, remedies);
    run.bury();
    rest();
    String text = printed.toString(StandardCharsets.UTF_8).replaceAll(NOT_ON_A_TERMINAL, "");
    PrintedAdvice.check(text, reader);
    lastScreen = text;
    return Optional.of(new Screen(Optional.of(name), line, exit, text, remedies));
  }

  /** Runs a command line, whose question the owner answers with yes. */
  private static int onConsole(
      SimSessions sessions, String line, ByteArrayOutputStream printed, PrintedRemedies remedies) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    InputStream in = System.in;
    Answer<Object> watching =
        call -> {
          Object result = call.callRealMethod();
          return result instanceof RemedyPrinter printer ? remedies.watching(printer) : result;
        };
    MockedStatic<Program> program = mockStatic(Program.class, PrintedRemedies.answering(watching));
    try (program) {
      System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
      System.setErr(System.out);
      System.setIn(new ByteArrayInputStream("yes\n".getBytes(StandardCharsets.UTF_8)));
      return Main.run(sessions, Shell.split(line).toArray(String[]::new));
    } finally {
      System.setOut(out);
      System.setErr(err);
      System.setIn(in);
    }
  }

  @Override
  public void shell(String name, String line) {
    Pi pi = named(name);
    world.seeds.holder = pi;
    for (String command : pi.powered ? line.split("; | && ") : new String[0]) {
      new SimShell(pi).run(Shell.split(command));
    }
    rest();
  }

  @Override
  public Optional<String> placeOf(Command command) {
    return command.place().member();
  }

  private Pi named(String name) {
    return world.pis.get(pis().indexOf(name));
  }

  @Override
  public List<String> pis() {
    return world.pis.stream().map(Pi::name).toList();
  }

  @Override
  public List<String> unhealthy() {
    return world.pis.stream().filter(pi -> !isHealthy(pi)).map(Pi::name).toList();
  }

  private boolean isHealthy(Pi pi) {
    Etcd leader = world.raft.leaderOf(pi.etcd);
    return leader != null
        && pi.log() != null
        && leader.members().isVoter(pi.etcd.id())
        && world.truth.isInForce(leader.log.cluster);
  }
}
