package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.cli.PrintedAdvice;
import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.model.DiskWarning;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.Overview;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.member.facts.UnresolvedNames;
import io.github.etcdbootstrap.member.k3s.VolumeStatus;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.plan.StatusBuilder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The answers of a healthy cluster with K3s, which a test then changes. */
final class MadeUpCluster {
  final Map<String, PiReading> readings = new HashMap<>();
  private final Map<String, List<String>> reports = new HashMap<>();
  final List<MemberStatus> members = new ArrayList<>();
  final List<K3sNode> nodes = new ArrayList<>();
  final List<NodeLimits> limits = new ArrayList<>();
  final Map<String, Instant> heard = new HashMap<>();
  final Map<Member, Instant> served = new HashMap<>();
  final List<SystemDeployment> withoutPods = new ArrayList<>();
  final List<SystemNote> systems = new ArrayList<>();
  final List<DiskWarning> disks = new ArrayList<>();
  final List<VolumeStatus.Finding> ofVolumes = new ArrayList<>();
  final List<Member> withoutTls = new ArrayList<>();
  final FakeWorld world;
  Optional<Problem> forbidden = Optional.empty();
  UnresolvedNames unresolved = UnresolvedNames.NONE;
  private boolean isOnPi;
  boolean hasRecords = true;

  MadeUpCluster(int size, int agents) {
    world = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(size), 1));
    for (int number = 1; number <= size; number++) {
      String name = "x-k3s-m-" + number;
      ListedMember member =
          ExampleCluster.listed(
              new EtcdId(number), name, "https://192.168.7.1%d:2380".formatted(number), true);
      members.add(
          StatusBuilder.of(ExampleCluster.FOREIGN_CLUSTER, member)
              .version(world.config.spec().version().toString())
              .contact(number == 1 ? Contact.LEADER : Contact.FOLLOWER)
              .build());
      addPi(name);
    }
    IntStream.rangeClosed(1, agents).forEach(number -> addPi("x-k3s-a-" + number));
    noteUpdate("x-k3s-m-1", 9);
  }

  /** Lets `up` have noted a Pi's last update. */
  void noteUpdate(String name, int daysAgo) {
    systems.removeIf(note -> note.machine().equals(name));
    systems.add(
        SystemNote.of(name)
            .updatedOn(LocalDate.ofInstant(world.clock.now(), ZoneOffset.UTC).minusDays(daysAgo)));
  }

  /** Lets the first member ask, which hears from no other Pi. */
  MadeUpCluster onFirstMember() {
    isOnPi = true;
    readings.keySet().retainAll(List.of("x-k3s-m-1"));
    return this;
  }

  private void addPi(String name) {
    nodes.add(new K3sNode(name, "", K3sVersion.read("v1.34.3+k3s1"), List.of(), true));
    answer(name);
  }

  long now() {
    return world.clock.now().getEpochSecond();
  }

  /** Lets a Pi report as a healthy one does. Of a key that has one value, these lines count. */
  void answer(String name, String... more) {
    Stream<String> usual =
        Stream.of(
            "cpu 7",
            "uptime 1100000",
            "clock " + now(),
            "celsius 52",
            "memory 100",
            "available 59",
            "free 21000000",
            "voltage measured",
            "root yes",
            "k3s k3s",
            "file 755 root root 1 " + Layout.SNAPSHOT_SCRIPT,
            "backup " + (now() - 11_000));
    Stream<String> peers = IntStream.rangeClosed(11, 17).mapToObj("peer %02X07A8C0"::formatted);
    List<String> lines = Stream.of(Stream.of(more), usual, peers).flatMap(some -> some).toList();
    send(name, lines);
  }

  private void send(String name, List<String> lines) {
    reports.put(name, lines);
    readings.put(name, PiReading.of(new Vitals(name, Place.over("ssh root@" + name), lines)));
  }

  /** Takes the lines with this beginning out of a Pi's report. */
  void leaveOut(String name, String beginning) {
    send(name, reports.get(name).stream().filter(line -> !line.startsWith(beginning)).toList());
  }

  void stopEtcd(int number) {
    members.set(
        number - 1,
        StatusBuilder.like(members.get(number - 1)).silent(Contact.NO_ANSWER, "no answer").build());
  }

  void switchOff(int number) {
    stopEtcd(number);
    readings.put("x-k3s-m-" + number, PiReading.SILENT);
  }

  Session session() {
    return new Session(
        world.world(new Console(new CommonOptions())),
        world.config,
        ExampleCluster.SERVICE_FILES,
        RunOptions.NONE);
  }

  private Answers answers() {
    Instant now = world.clock.now();
    VolumeStatus.Row photos =
        new VolumeStatus.Row(
            "home/photos",
            "x-k3s-m-3",
            Optional.of(now.minusSeconds(33_000)),
            List.of("x-k3s-m-1"),
            "");
    ClusterRecords records =
        new ClusterRecords(
            nodes,
            limits,
            withoutPods,
            heard,
            disks,
            systems,
            new VolumeStatus(List.of(photos), ofVolumes, 0, now, true));

    MemberStates states =
        new MemberStates(members, forbidden, Optional.empty(), unresolved, withoutTls);
    return new Answers(
        states,
        Optional.of(records).filter(any -> hasRecords && states.hasMajority()),
        readings,
        new NetworkAnswers(served, Optional.empty()));
  }

  List<String> alerts() {
    return new AlertLines(answers(), overview()).all();
  }

  /** Returns the overview, after checking the advice that each kind of reader would get. */
  Overview overview() {
    for (Reader reader : Reader.values()) {
      overview(reader)
          .findings()
          .forEach(finding -> PrintedAdvice.check(finding.toString(), reader));
    }
    return overview(isOnPi ? Reader.MANAGED_PI : Reader.LAPTOP);
  }

  Overview overview(Reader reader) {
    return new Verdict(session(), answers(), reader)
        .overview(List.of("spare-1"), new NoDifferences());
  }

  private static final class NoDifferences implements FileCheck {
    @Override
    public List<Finding> files(KnownPi pi, List<KnownPi> pis) {
      return List.of();
    }

    @Override
    public List<Finding> k3sSettings(KnownPi pi, List<KnownPi> pis) {
      return List.of();
    }
  }
}
