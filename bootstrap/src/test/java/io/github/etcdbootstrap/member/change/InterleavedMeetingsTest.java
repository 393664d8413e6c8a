package io.github.etcdbootstrap.member.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.Founders.Meeting.Presence;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.text.Cases;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Founders that meet, with their runs interleaved and interrupted at any point: between two
 * answers, before the mark is written, and between the mark and the message to the others.
 */
@Tag(TestClasses.SLOW)
class InterleavedMeetingsTest {
  private static final int HISTORIES = Cases.of(3_000);

  private Random random;
  private List<Host> hosts;
  private boolean cuts;

  /** The founders that have written the mark `met`, on any card. */
  private final Set<Founder> everMet = new HashSet<>();

  private static final class Cut extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** A founder's host, with its card and its current run. */
  private final class Host {
    private final FakeWorld world;
    private final Founder founder;
    private final Birth birth;
    private final Mark mark;
    private FoundersMeeting run;
    private boolean saysMet;
    private boolean started;

    /** True if the run is in the middle of a step. */
    private boolean busy;

    Host(int number, int of) {
      world = new FakeWorld(ExampleCluster.config(ExampleCluster.spec(of), number));
      birth = ExampleCluster.birth(ExampleCluster.spec(of), "0b1e55ed");
      founder = birth.founders().get(number - 1);
      EtcdId id = founder.id();
      Mark.Details details = new Mark.Details(birth.token(), birth.clusterId(), "card", "now");
      mark = Mark.of(founder.name().value(), id, Mark.State.MET, details);
      world.host.addGroup("etcd");
      world.host.addUser("etcd", "etcd");
      world.host.makeFolder(Layout.MARKS, new Ownership("etcd", "etcd", 0750));
    }

    boolean hasMark() {
      return world.host.list(Layout.MARKS).contains(mark.fileName());
    }

    Presence presence() {
      if (started) {
        return Presence.STARTED;
      } else if (run == null) {
        return Presence.ABSENT;
      }
      return saysMet ? Presence.MET : Presence.UNSTARTED;
    }

    void die() {
      run = null;
      saysMet = false;
    }

    void step() {
      if (busy || started) {
        return;
      }
      busy = true;
      try {
        if (run == null) {
          var change = new FirstStartChange.MeetFounders(birth, mark, false, true);
          run =
              new FoundersMeeting(
                  world.world(), change.others(), change.met(), false, true, new Meeting(this));
        }
        world.clock.sleep(Duration.ofSeconds(10));
        FoundersMeeting.State state = run.look();
        note();
        if (state == FoundersMeeting.State.FREE_TO_START) {
          die();
          start();
        }
      } catch (Cut | RefusedChange e) {
        note();
        die();
      } finally {
        busy = false;
      }
    }

    private void note() {
      if (hasMark()) {
        everMet.add(founder);
      }
    }

    private void start() {
      assertThat(hasMark()).as("the card of a host that starts has the mark").isTrue();
      assertThat(everMet)
          .as("founders that have met all when one starts")
          .containsAll(birth.founders());
      started = true;
    }

    /** Gives the host a new card without marks, and ends its run. */
    void loseCard() {
      if (!started && !busy) {
        die();
        world.host.remove(Layout.MARKS.child(mark.fileName()));
      }
    }
  }

  /** A meeting in which other runs continue between two answers. */
  private final class Meeting implements Cluster.Meeting {
    private final Host self;
    private final Duration began;

    Meeting(Host self) {
      this.self = self;
      this.began = self.world.clock.sinceStart();
    }

    @Override
    public List<Presence> others() {
      List<Presence> answers = new ArrayList<>();
      for (Host other : hosts) {
        if (other != self) {
          somethingHappens();
          answers.add(other.presence());
        }
      }
      somethingHappens();
      return answers;
    }

    @Override
    public void sayMet() {
      somethingHappens();
      self.saysMet = true;
    }

    @Override
    public Optional<String> joinedLater() {
      return Optional.empty();
    }

    @Override
    public Duration listeningTime() {
      return self.world.clock.sinceStart().minus(began);
    }

    private void somethingHappens() {
      if (random.nextInt(3) == 0) {
        hosts.get(random.nextInt(hosts.size())).step();
      }
      if (cuts && random.nextInt(12) == 0) {
        throw new Cut();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void noFounderStartsBeforeAllHaveMetAndAllStartInTheEnd(int founders) {
    for (int seed = 0; seed < HISTORIES; seed++) {
      begin(founders, seed);
      disturbed(false);
      cuts = false;
      for (int calm = 0; calm < 4 * founders; calm++) {
        hosts.forEach(Host::step);
      }
      assertThat(hosts).as("history " + seed).allMatch(h -> h.started);
    }
  }

  /**
   * A founder with a new card may have to wait for ever, but it never starts without having met all
   * others itself.
   */
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void aNewCardStartsOnlyAfterItHasMetAllFounders(int founders) {
    int stayedOut = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      begin(founders, seed);
      disturbed(true);
      stayedOut += hosts.stream().anyMatch(h -> h.started) ? 1 : 0;
    }
    assertThat(stayedOut).as("histories in which a host starts").isPositive();
  }

  private void begin(int founders, int seed) {
    random = new Random(seed);
    everMet.clear();
    cuts = true;
    hosts = IntStream.rangeClosed(1, founders).mapToObj(n -> new Host(n, founders)).toList();
  }

  private void disturbed(boolean newCards) {
    int steps = random.nextInt(12 * hosts.size());
    for (int i = 0; i < steps; i++) {
      Host host = hosts.get(random.nextInt(hosts.size()));
      if (newCards && random.nextInt(10) == 0) {
        host.loseCard();
      } else if (random.nextInt(10) == 0 && !host.busy) {
        host.die();
      } else {
        host.step();
      }
    }
  }
}
