package io.github.etcdbootstrap.owner.up.alpine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.RecordedProgress;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.ErasedCards;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlpineInstallationTest {
  private static final String NUMBER = "0123456789abcdef0123456789abcdef";

  @TempDir private Path folder;

  private final Map<Destination, Pi> pis = new TreeMap<>((a, b) -> a.host().compareTo(b.host()));
  private final RecordedProgress view = new RecordedProgress();
  private final List<Problem> wrongs = new ArrayList<>();
  private PreparedCards cards;
  private OwnersFolder seed;

  @BeforeEach
  void hosts() {
    seed = OwnersFolder.at(folder.toString());
    cards = new PreparedCards(seed);
    for (int host = 1; host <= 2; host++) {
      Member member = new Member(new MemberName("pi" + host), new IpAddress("192.168.7.1" + host));
      cards.issue(
          new PreparedCards.Card(member, NUMBER.replace('0', (char) ('0' + host)), List.of()),
          "ssh-ed25519 A");
      pis.put(Destination.of("root@pi" + host), new Pi(host));
    }
  }

  /** A Pi that booted from Alpine's image. */
  private static final class Pi implements RemoteHost {
    private final int host;
    private final List<String> disks = new ArrayList<>();
    private final List<String> done = new ArrayList<>();
    private int boot = 1;
    private boolean installed;
    private boolean starts = true;
    private boolean losesPower;
    private boolean rejectsLogins;

    Pi(int host) {
      this.host = host;
      disks.addAll(
          List.of("disk mmcblk0", "sectors 62333952", "holds photos/", "medium /media/mmcblk0p1"));
      disks.add("number " + NUMBER.replace('0', (char) ('0' + host)));
    }

    private Pi login(Destination to) {
      if (rejectsLogins) {
        done.add("rejected");
        throw SshException.of(
            to, new Commands.Outcome("ssh", 255, "", "Permission denied (publickey)."));
      }
      return this;
    }

    private boolean isOnCard() {
      return installed && boot > 1 && starts;
    }

    @Override
    public Commands.Outcome run(HostCall call) {
      if (call.script() == HostScript.TAKE_DOWN
          || losesPower && call.script() == HostScript.INSTALL && !call.onlyReads()) {
        boot++;
        done.add("reboot");
        throw SshException.of(Destination.of("root@pi"), new Commands.Outcome("ssh", 255, "", ""));
      } else if (call.script() == HostScript.KEEP_CONFIG) {
        return said(host == 2 ? List.of("kernel=mine") : List.of());
      } else if (call.script() == HostScript.GATE) {
        return said(List.of("permit yes"));
      } else if (call.script() == HostScript.LOCK) {
        call.listener().out().accept("locked");
        return new Commands.Outcome("lock", 0, "", "");
      } else if (call.script() != HostScript.INSTALL) {
        return said(
            List.of(
                "user 0",
                "name pi" + host,
                "boot " + boot,
                "address 192.168.7.1" + host,
                "root " + (isOnCard() ? "ext4" : "tmpfs"),
                isOnCard() ? "card " + NUMBER.replace('0', (char) ('0' + host)) : "card "));
      } else if (call.onlyReads()) {
        List<String> lines = new ArrayList<>(disks);
        lines.add("boot " + boot);
        lines.add(installed && boot == 1 ? "installed yes" : "installed ");
        return said(lines);
      }
      done.add(String.join(" ", call.arguments()));
      installed = true;
      return new Commands.Outcome("install", 0, "", "");
    }

    private static Commands.Outcome said(List<String> lines) {
      return new Commands.Outcome("look", 0, String.join("\n", lines), "");
    }

    @Override
    public Optional<String> newLogin(Optional<String> identity) {
      throw new AssertionError("the installation changes no ssh keys");
    }

    @Override
    public List<String> identities() {
      return List.of();
    }

    @Override
    public String rootCommand() {
      return "ssh root@pi" + host;
    }

    @Override
    public boolean needsPassword() {
      return false;
    }
  }

  private HostSurvey look(List<Destination> hosts) {
    return new HostSurvey(
        hosts.stream().map(to -> ReachedHost.of(to, pis.get(to))).toList(), List.of());
  }

  private AlpineInstallation installation(boolean terminal, boolean onWord) {
    SystemClock clock =
        new SystemClock() {
          @Override
          public void sleep(Duration duration) {
            // The Pis of this test restart at once.
          }
        };
    return new AlpineInstallation(
        seed,
        to -> HostSurvey.poll((one, mayAsk) -> pis.get(one).login(one), to, terminal),
        this::look,
        survey -> wrongs,
        clock,
        view,
        terminal,
        onWord);
  }

  private HostSurvey install(boolean terminal, boolean onWord) {
    return installation(terminal, onWord).on(look(List.copyOf(pis.keySet())));
  }

  private Pi pi(int host) {
    return pis.get(Destination.of("root@pi" + host));
  }

  private boolean isErased() {
    return pis.values().stream().anyMatch(pi -> !pi.done.isEmpty());
  }

  @Test
  void usesUpTheNumberOfACardOnceAlpineIsOnIt() {
    HostSurvey after = install(false, false);

    assertThat(after.hosts()).hasSize(2).noneMatch(host -> host.report().isInMemory());
    assertThat(pi(1).done)
        .containsExactly("mmcblk0 62333952 1 1123456789abcdef1123456789abcdef", "reboot");
    assertThat(cards.unused()).isEmpty();
    HostSurvey.Missing off = new HostSurvey.Missing(Destination.of("pi1"), new Problem("off", ""));
    assertThat(new ErasedCards(seed).explained(off)).isEqualTo(off);
  }

  @Test
  void erasesNoCardIfOneHostHasAProblem() {
    pi(2).disks.add("lacks data /dev/sda1 /etcd/member/wal");

    assertThatThrownBy(() -> install(false, false))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("pi2: /dev/sda1 contains data of etcd or K3s, /etcd/member/wal");
    assertThat(isErased()).isFalse();
  }

  /** Another Pi may not answer, or one of its ports may be in use. */
  @Test
  void erasesNoCardIfTheClusterCouldNotStart() {
    wrongs.add(new Problem("root@pi3 cannot be reached", "check that it is on"));
    pi(2).disks.add("lacks room");

    assertThatThrownBy(() -> install(false, false))
        .isInstanceOf(BadInput.class)
        .hasMessageContainingAll("root@pi3 cannot be reached", "pi2: its card is too small");
    assertThatThrownBy(() -> installation(false, false).plan(look(List.copyOf(pis.keySet()))))
        .hasMessageContaining("root@pi3 cannot be reached");
    assertThat(isErased()).isFalse();
  }

  @Test
  void erasesAnUnknownCardOnlyIfTheOwnerTypesTheHostName() {
    cards.markUsed("2123456789abcdef2123456789abcdef");

    assertThatThrownBy(() -> install(true, false)).hasMessageContaining("add --install");
    assertThatThrownBy(() -> install(false, true)).hasMessageContaining("needs a confirmation");
    view.typed = "yes";
    assertThatThrownBy(() -> install(true, true)).hasMessageContaining("pi2 was not typed");
    assertThat(isErased()).isFalse();
    assertThat(view.said)
        .contains(Phrases.ERASES_CARD_IN + " pi2 (pi2): mmcblk0, 32 GB, with photos/. Type pi2:");

    view.typed = "pi2";
    install(true, true);
    assertThat(pi(2).done).containsExactly("mmcblk0 62333952 1 -", "reboot");
  }

  /** A Pi may boot from a USB stick; its card must not be erased again and again. */
  @Test
  void installsOnlyOnceOnAPiThatBootsFromAnotherDisk() {
    pi(1).starts = false;

    assertThatThrownBy(() -> install(false, false))
        .isInstanceOf(HostFailure.class)
        .hasMessageContaining("pi1: Alpine was installed, but the system still runs in memory");
    assertThat(pi(1).done).hasSize(2);
    assertThat(cards.unused()).hasSize(2);
  }

  /** The message must not send the owner to look for a system that was never written. */
  @Test
  void doesNotReportAnInstallationAfterAnEarlyPowerLoss() {
    pi(1).losesPower = true;

    assertThatThrownBy(() -> install(false, false))
        .hasMessage("pi1: it was restarted before Alpine was on its card");
  }

  @Test
  void doesNotRepeatARejectedLogin() {
    pi(1).rejectsLogins = true;

    assertThatThrownBy(() -> install(false, false)).hasMessageContaining("was rejected");
    assertThat(pi(1).done).containsOnlyOnce("rejected");
  }

  @Test
  void namesTheLinesOfConfigTxtThatItCannotKeep() {
    install(false, false);

    assertThat(view.said).filteredOn(line -> line.contains("kernel=mine")).hasSize(1);
  }
}
