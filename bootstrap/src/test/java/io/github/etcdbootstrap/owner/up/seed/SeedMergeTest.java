package io.github.etcdbootstrap.owner.up.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.owner.seed.EditedClusterFile;
import io.github.etcdbootstrap.owner.up.host.ListedMembers;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests random sequences: machines reach some hosts, add others, and lose their seed. */
@Tag(TestClasses.SLOW)
class SeedMergeTest {
  private static final int MACHINES = 3;
  private static final int STEPS = 30;
  private static final int MOST_MEMBERS = 7;
  private static final SeedCopy NOTHING = new SeedCopy("", SeedRevision.NONE, Map.of(), List.of());

  private final List<SeedCopy> machines = new ArrayList<>(Collections.nCopies(MACHINES, NOTHING));
  private final List<SeedCopy> hosts = new ArrayList<>();

  /** The members that the cluster lists. */
  private final Set<String> listed = new TreeSet<>();

  private static SeedCopy with(SeedCopy copy, Content inventory) {
    return copy.with(Map.of(ClusterSpec.FILE, inventory));
  }

  private static Set<String> names(SeedCopy copy) {
    Set<String> names = new TreeSet<>();
    copy.spec().members().forEach(member -> names.add(member.name().value()));
    return names;
  }

  /** Runs one `up`, which merges the copies on these hosts and sends them the result. */
  private void up(int machine, List<Integer> reached, boolean answers) {
    ClusterAnswers cluster = mock(ClusterAnswers.class);
    List<ListedMember> members =
        listed.stream()
            .map(name -> new ListedMember(new EtcdId(1), name, List.of(), List.of(), false))
            .toList();
    when(cluster.members()).thenReturn(new ListedMembers(answers ? members : List.of()));
    List<SeedCopy> there = reached.stream().map(hosts::get).toList();
    SeedCopy merged = SeedMerge.of(machines.get(machine), there, cluster, Optional.empty()).seed();
    if (merged.isWhole()) {
      give(machine, reached, merged);
    }
  }

  private void give(int machine, List<Integer> reached, SeedCopy copy) {
    SeedCopy noted = copy.with(copy.revision().next(copy.files(), List.of()));
    machines.set(machine, noted);
    reached.forEach(host -> hosts.set(host, noted));
  }

  /** Adds a member to the inventory, which may be outdated, and then runs `up`. */
  private void add(int machine, List<Integer> reached) {
    SeedCopy copy = machines.get(machine);
    if (listed.size() == MOST_MEMBERS || !copy.isWhole()) {
      return;
    }
    int number = hosts.size() + 1;
    hosts.add(NOTHING);
    Content text =
        new EditedClusterFile("", copy.files().get(ClusterSpec.FILE))
            .with(Map.entry("m" + number, "192.168.7." + number));
    machines.set(machine, with(copy, text));
    up(machine, reached, true);
    listed.add("m" + number);
  }

  private void begin() {
    Content text = Content.of("cluster: edge\nmembers:\n  m1: 192.168.7.1\n  m2: 192.168.7.2\n");
    hosts.addAll(List.of(NOTHING, NOTHING));
    listed.addAll(List.of("m1", "m2"));
    give(0, List.of(0, 1), with(NOTHING, text));
  }

  private List<Integer> all() {
    return IntStream.range(0, hosts.size()).boxed().toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void allMachinesEndWithTheSameSeedAndAllMembers(int seeds) {
    for (int seed = 10 * seeds; seed < 10 * seeds + 10; seed++) {
      machines.replaceAll(any -> NOTHING);
      hosts.clear();
      listed.clear();
      begin();
      steps(new Random(seed));
      for (int machine = 0; machine < MACHINES; machine++) {
        up(machine, all(), true);
      }
      List<SeedCopy> settled = List.copyOf(hosts);
      for (int machine = 0; machine < MACHINES; machine++) {
        up(machine, all(), true);
        assertThat(hosts).as("seed %d, machine %d", seed, machine).isEqualTo(settled);
        assertThat(machines.get(machine)).isEqualTo(settled.get(0));
      }
      assertThat(names(settled.get(0))).as("seed %d", seed).containsAll(listed);
    }
  }

  private void steps(Random random) {
    for (int step = 0; step < STEPS; step++) {
      int machine = random.nextInt(MACHINES);
      List<Integer> reached = new ArrayList<>(all());
      Collections.shuffle(reached, random);
      reached = reached.subList(0, 1 + random.nextInt(reached.size()));
      if (random.nextInt(6) == 0) {
        machines.set(machine, NOTHING);
      }
      if (random.nextInt(4) == 0) {
        add(machine, reached);
      }
      up(machine, reached, random.nextBoolean());
    }
  }

  /** Returns the two entries that two machines add to a list. */
  private static List<String> entriesOf(String list) {
    String line =
        switch (SeedFile.named(list).orElseThrow()) {
          case INVENTORY -> "  host%1$d: 192.168.7.%1$d\n";
          case AGENTS -> "host%1$d: root@192.168.7.%1$d\n";
          case CARD_SETTINGS -> "host%1$d: {address: 192.168.7.%1$d}\n";
          case STOLEN_SSH_KEYS -> "ssh-ed25519 AAAA%1$d host%1$d\n";
          default -> throw new AssertionError(list + " needs an example here");
        };
    return List.of(line.formatted(8), line.formatted(9));
  }

  static List<String> lists() {
    return SeedFile.names(file -> file.onConflict() == SeedFile.OnConflict.JOIN);
  }

  private SeedCopy withEntry(String list, int index) {
    Map<String, Content> files = new HashMap<>(machines.get(0).files());
    files.merge(
        list,
        Content.of(entriesOf(list).get(index)),
        (old, entry) -> Content.of(old.text() + entry.text()));
    return machines.get(0).with(files);
  }

  @ParameterizedTest
  @MethodSource("lists")
  void aListKeepsTheEntriesOfBothMachines(String list) {
    begin();
    machines.set(1, withEntry(list, 1));
    give(0, all(), withEntry(list, 0));

    up(1, all(), true);

    assertThat(hosts.get(0).files().get(list).text()).contains("host8", "host9");
  }
}
