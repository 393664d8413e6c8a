package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.hosts.JobsHostsTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cluster on which jobs are tried: three members with the stand-in for K3s, an agent, and a
 * volume on the third member. A copy of its cards brings it back after a cell has changed it.
 */
public final class JobCluster implements AutoCloseable {
  /** How far the owner has come before a job. */
  public enum Stage {
    BARE,
    ETCD,
    K3S
  }

  static final List<Integer> MEMBERS = List.of(1, 2, 3);
  static final int AGENT = 4;
  static final List<Integer> NODES = List.of(1, 2, 3, AGENT);

  /** The member that has the volume. Jobs for a single Pi are about this one. */
  static final int THIRD = 3;

  /** A Pi with Alpine that is not in the cluster. It is off until a job needs it. */
  static final int NEW = 5;

  /** Another such Pi, for cards with Alpine's image. */
  static final int BLANK = 6;

  static final List<Integer> ALL = IntStream.rangeClosed(1, BLANK).boxed().toList();
  static final String K3S_VERSION = "v1.34.3+k3s1";

  /** Gives a card the programs that it would download, and an ssh server at each boot. */
  private static final String EQUIP =
      """
      cd %1$s
      mkdir -p sbin usr/bin etc/local.d etc/runlevels/default
      ln -sf /opt/ssh/k3s/apk sbin/apk
      (cd %2$s && find . -type f -o -type l) | while read -r file; do
        mkdir -p "${file%%/*}"
        ln -sf "/opt/ssh/restic/$file" "$file"
      done
      """;

  public static final String SSH_AT_BOOT =
      """
      printf '%s\\n' '#!/bin/sh' '[ ! -e /etc/ssh/host_key ] || /opt/ssh/start' \
        '[ ! -e /etc/dropbear ] || /opt/ssh/start-dropbear' >/etc/local.d/test.start
      chmod 755 /etc/local.d/test.start
      ln -sf /etc/init.d/local /etc/runlevels/default/local
      """;

  public final Laptop laptop = Laptop.withHosts(JobsHostsTest.class, BLANK);
  final TestHosts hosts = laptop.hosts;
  final TestCluster etcd = TestCluster.of(laptop, MEMBERS.size());

  private final Path saved = TestFolder.temporary("saved");
  private final List<Integer> switchedOff = new ArrayList<>();
  private WritingPod volume;
  private boolean isChanged;

  public void setUp() {
    SavedCluster.ETCD.putInto(laptop);
    K3sOnLaptop.into(laptop.shared("k3s"), JobsHostsTest.class);
    ResticOnLaptop.into(laptop);
    hosts.powerCut(NEW, BLANK);
    NODES.forEach(this::equip);
    laptop
        .upAndArchive("--k3s --yes --k3s-version", K3S_VERSION, "--agent", Laptop.login(AGENT))
        .expect(0);
    volume = new WritingPod(laptop, THIRD, "photos");
    on(THIRD, "mkdir -p %1$s; echo tree >%1$s/first".formatted(volume.folder));
    volume.copy();
  }

  /** Sets the cluster up, and saves its cards and the files of the laptop. */
  public void build() {
    setUp();
    hosts.switchOff(NODES.toArray(Integer[]::new));
    NODES.forEach(
        host -> TestFolder.replaceContent(hosts.disk(host), saved.resolve(TestHosts.name(host))));
    TestFolder.replaceContent(home(), saved.resolve("laptop"));
    hosts.boot(NODES.toArray(Integer[]::new));
  }

  /** Lets the next cell start from the saved cards. */
  void markChanged() {
    isChanged = true;
  }

  /** Brings the cluster to the stage that a job needs. */
  void startAt(Stage stage) {
    if (stage != Stage.K3S) {
      switchAllOff();
      laptop.forget();
      laptop.seedWithRelease(MEMBERS.size());
      newCards(MEMBERS.toArray(Integer[]::new));
    } else if (isChanged) {
      restore();
    }
    if (stage == Stage.ETCD) {
      laptop.up().expect(0);
    }
    isChanged = stage != Stage.K3S;
  }

  private void restore() {
    switchAllOff();
    NODES.forEach(
        host -> TestFolder.replaceContent(saved.resolve(TestHosts.name(host)), hosts.disk(host)));
    TestFolder.replaceContent(saved.resolve("laptop"), home());
    laptop.forgetHostKeys();
    hosts.boot(NODES.toArray(Integer[]::new));
  }

  private void switchAllOff() {
    hosts.cutPowerOfThoseThatAreOn(ALL.toArray(Integer[]::new));
    switchedOff.clear();
  }

  /** Returns the folder on the laptop in which the owner types. */
  Path home() {
    return laptop.home();
  }

  public WritingPod volume() {
    return volume;
  }

  /** Puts cards with nothing but Alpine into these Pis, and switches them on. */
  public void newCards(Integer... numbers) {
    laptop.newCards(numbers);
    Stream.of(numbers).forEach(this::equip);
  }

  private void equip(int host) {
    on(host, EQUIP.formatted("/", "/opt/ssh/restic") + SSH_AT_BOOT);
  }

  /** Returns the lines that do the same on this machine, for a card with Alpine's image. */
  String equipment(Path root) {
    return EQUIP.formatted(root, laptop.shared("restic"));
  }

  /** Cuts the power of a host until {@link #switchOnAgain}. */
  void cutPower(int host) {
    hosts.powerCut(host);
    switchedOff.add(host);
  }

  void switchOnAgain() {
    switchedOff.stream().filter(host -> !isOn(host)).forEach(hosts::boot);
    switchedOff.clear();
  }

  /** Returns the Pi that has the name of a host: a spare card may have moved the third one. */
  int piOf(int host) {
    return host == THIRD && !isOn(THIRD) && isOn(BLANK) ? BLANK : host;
  }

  public boolean isOn(int host) {
    return hosts.sockets(host).isPresent();
  }

  public String on(int host, String lines) {
    return hosts.shell(host, ". /etc/profile; " + lines).expect(0).out().strip();
  }

  /** Returns whether a host is on, and these lines succeed there. */
  boolean holds(int host, String lines) {
    return hosts.exec(host, "sh", "-c", ". /etc/profile; " + lines).exit() == 0;
  }

  @Override
  public void close() {
    laptop.close();
    TestFolder.remove(saved);
  }
}
