package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.member.command.FakeSessions;
import io.github.etcdbootstrap.member.command.FakeSessions.Ran;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.owner.bake.BootedMedium;
import io.github.etcdbootstrap.owner.bake.TestMedium;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs(Needs.LINUX)
class CardCommandTest {
  private static final String WITH_K3S =
      "up --k3s --seed %s\nFor etcd without K3s, leave out --k3s.\n";

  @TempDir private Path top;
  private Path seed;
  private Path key;

  @BeforeEach
  void make() throws IOException {
    seed = top.resolve("seed");
    key = Files.writeString(top.resolve("id.pub"), TestMedium.LOGIN + "\n");
  }

  private Ran card(Path medium, String... arguments) {
    List<String> line = new ArrayList<>(List.of("card"));
    line.addAll(List.of("--seed", seed.toString(), "--key", key.toString()));
    line.addAll(List.of("--to", medium.toString()));
    line.addAll(List.of(arguments));
    return new FakeSessions(new FakeWorld(ExampleCluster.config()), top)
        .run(line.toArray(String[]::new));
  }

  private String cards() throws IOException {
    return Files.readString(seed.resolve("cards.yml"));
  }

  @Test
  void preparesThreeCardsAndNamesTheNextCommand() throws IOException {
    Ran ran = card(TestMedium.make(top.resolve("1")), "x-k3s-m-1=192.168.7.11");
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(ran.out())
        .startsWith(
            "x-k3s-m-1: 192.168.7.11/24 on eth0, gateway 192.168.7.1, DNS 192.168.7.1\n"
                + "Root can log in with the ssh key of me@laptop.\nEject "
                + top.resolve("1"));
    String same = "--seed %s --key %s --to %s ".formatted(seed, key, top.resolve("1"));
    assertThat(ran.out())
        .endsWith(
            "\nNext, prepare the card of the next Pi:\n  etcd-bootstrap card "
                + same
                + "x-k3s-m-2=192.168.7.12\n");
    assertThat(Files.readString(Path.of("..", "docs", "install.md")))
        .contains(
            ran.out()
                .replace(same, "")
                .replace(top.resolve("1").toString(), "/media/me/CARD")
                .indent(4));
    assertThat(card(TestMedium.make(top.resolve("3")), "x-k3s-m-3=192.168.7.13/16").out())
        .endsWith(" x-k3s-m-4=192.168.7.14/16\n");
    assertThat(card(TestMedium.make(top.resolve("2")), "x-k3s-m-2", "=", "192.168.7.12").out())
        .endsWith(WITH_K3S.formatted(seed));
    assertThat(seed.resolve("alpine-release")).hasContent("3.22\n");
    assertThat(Files.readAllLines(seed.resolve("known_hosts")))
        .hasSize(3)
        .allMatch(line -> line.matches("192\\.168\\.7\\.1(\\d),x-k3s-m-\\1 ssh-ed25519 \\S+"));
  }

  /** The number of the first host is deleted, so that its card is not erased by mistake. */
  @Test
  void warnsOfAnAddressInK3sOwnNetworks() throws IOException {
    Ran ran = card(TestMedium.make(top.resolve("1")), "x-k3s-m-1=10.42.0.11");

    assertThat(ran.exit()).isZero();
    assertThat(ran.err()).contains("warning: 10.42.0.11 belongs to K3s' pods (10.42.0.0/16)");
  }

  @Test
  void warnsOfAnAddressOutsideThisMachinesNetworks() throws IOException {
    Ran ran = card(TestMedium.make(top.resolve("1")), "pi-1=198.51.100.11");

    assertThat(ran.exit()).isZero();
    assertThat(ran.err()).contains("warning: 198.51.100.11 is in none of this machine's networks");
    assertThat(card(top.resolve("1"), "pi-1=192.168.7.11").exit()).isZero();
    assertThat(cards()).doesNotContain("198.51.100.11");
  }

  @Test
  void everyCardLetsChronydStepTheClock() throws IOException {
    Path medium = TestMedium.make(top.resolve("1"));
    for (String kind : List.of("pi-1=192.168.7.11", "--spare")) {
      card(medium, kind);
      assertThat(BootedMedium.from(medium).texts().get("etc/chrony/chrony.conf"))
          .contains("\npool pool.ntp.org iburst\n", "\nmakestep 1 3\n");
    }
  }

  @Test
  void aCardCanBePreparedForAnotherHost() throws IOException {
    Path medium = TestMedium.make(top.resolve("1"));
    card(medium, "x-k3s-m-1=192.168.7.11");
    Ran again = card(medium, "x-k3s-m-2=192.168.7.12");
    assertThat(again.out())
        .contains("\nThis card was for x-k3s-m-1 before.\n")
        .endsWith(" x-k3s-m-1=192.168.7.11\n");
    assertThat(cards()).contains("x-k3s-m-2: ").doesNotContain("x-k3s-m-1");
    assertThat(medium.resolve("x-k3s-m-1.apkovl.tar.gz")).doesNotExist();
  }

  /** Its host key tells `up` that it is one, and nothing on it belongs to a cluster. */
  @Test
  void aSpareCardFitsAnyPi() throws IOException {
    Path medium = TestMedium.make(top.resolve("1"));
    Ran ran = card(medium, "--spare");
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(ran.out())
        .startsWith("spare-1: fits any Pi, and gets its address from your router\nRoot can log in")
        .endsWith("A minute later:\n  etcd-bootstrap up --seed " + seed + "\n");
    assertThat(BootedMedium.from(medium).texts())
        .containsEntry("etc/hostname", "spare-1\n")
        .containsEntry(
            "etc/network/interfaces",
            "auto lo\niface lo inet loopback\n\nauto eth0\niface eth0 inet dhcp\n")
        .containsEntry("root/.ssh/authorized_keys", TestMedium.LOGIN + "\n");
    assertThat(card(TestMedium.make(top.resolve("2")), "--spare").out()).startsWith("spare-2: ");
    assertThat(seed.resolve("cards.yml")).doesNotExist();

    assertThat(card(medium, "x-k3s-m-1=192.168.7.11").out())
        .contains("This card was for spare-1 before.");
    assertThat(Files.readString(seed.resolve("spare-cards")))
        .contains("spare-2 ssh-ed25519 ")
        .doesNotContain("spare-1");
  }

  @Test
  void aSpareCardHasNoNameAndNoAddress() throws IOException {
    Path medium = TestMedium.make(top.resolve("1"));
    assertThat(card(medium, "--spare", "x-k3s-m-1").err())
        .contains("--spare is for a card that fits any Pi, but x-k3s-m-1 is named");
    assertThat(card(medium, "--spare", "--gateway", "192.168.7.1").err())
        .contains("leave out --prefix, --gateway and --dns");
    assertThat(card(medium).err()).contains("no host is named");
    assertThat(seed).doesNotExist();
  }

  /** Without a number in the name, the message shows placeholders. */
  @Test
  void suggestsTheNextNameAndAddress() throws IOException {
    Path medium = TestMedium.make(top.resolve("1"));
    card(medium, "pi-2=192.168.7.12");
    assertThat(card(TestMedium.make(top.resolve("2")), "pi-1=192.168.7.11").out())
        .endsWith(" pi-3=192.168.7.13\n");
    assertThat(card(medium, "attic=192.168.7.12").out()).endsWith(" NAME=ADDRESS\n");
    assertThat(card(TestMedium.make(top.resolve("3")), "pi-9=192.168.7.254").out())
        .contains("Next, a minute after the last Pi is switched on:\n");
  }

  @Test
  void aNewCardOfAMemberHasItsNameAndAddress() throws IOException {
    Files.createDirectories(seed);
    Files.writeString(
        seed.resolve("cluster.yml"), "cluster: k3s\nmembers: {pi-1: 10.0.0.5, pi-2: 10.0.0.6}\n");
    Ran ran = card(TestMedium.make(top.resolve("1")), "pi-2");
    String up = "up --seed " + seed + "\n";
    assertThat(ran.out())
        .startsWith("pi-2: 10.0.0.6/24")
        .endsWith(
            "\nNext, a minute after all Pis in %s/cluster.yml are switched on:\n  etcd-bootstrap %s"
                .formatted(seed, WITH_K3S.formatted(seed)));
    Files.createDirectories(seed.resolve("members"));
    Files.createFile(seed.resolve("members/pi-1-00000000000000aa.started"));
    assertThat(card(top.resolve("1"), "pi-2").out())
        .endsWith("\nNext, a minute later:\n  etcd-bootstrap " + up);
    assertThat(card(top.resolve("1"), "pi-3=10.0.0.7").out())
        .contains("\npi-2 needs another card:\n  etcd-bootstrap card ", " pi-2=10.0.0.6\n")
        .endsWith(
            """
            Next, a minute later, for another member of the cluster:
              etcd-bootstrap up root@10.0.0.7 --seed SEED
            or for a K3s agent, which only runs pods:
              etcd-bootstrap up --agent root@10.0.0.7 --seed SEED
            """
                .replace("SEED", seed.toString()));
  }

  /** `up` repairs it as an agent. With its address typed for a new host, it would be a member. */
  @Test
  void aNewCardOfAnAgentHasItsNameAndAddress() throws IOException {
    Files.createDirectories(seed);
    Files.writeString(seed.resolve("cluster.yml"), "cluster: k3s\nmembers: {pi-1: 10.0.0.5}\n");
    Files.writeString(seed.resolve("agents.yml"), "pi-8: \"root@10.0.0.8\"\npi-9: \"pi@attic\"\n");
    Path medium = TestMedium.make(top.resolve("1"));
    for (String typed : List.of("pi-8", "pi-8=10.0.0.8", "10.0.0.8", "pi-9=10.0.0.9", "pi-9")) {
      Ran ran = card(medium, typed);
      assertThat(ran.out())
          .as(typed + ran.err())
          .startsWith("pi-")
          .endsWith("\nNext, a minute later:\n  etcd-bootstrap up --seed " + seed + "\n");
    }
    assertThat(card(medium, "pi-7=10.0.0.8").err()).contains("agents.yml pi-8 has 10.0.0.8");
  }

  @Test
  void twoCardsDoNotGetOneAddress() throws IOException {
    card(TestMedium.make(top.resolve("1")), "pi-1=192.168.7.11");
    Path second = TestMedium.make(top.resolve("2"));
    Ran ran = card(second, "pi-2=192.168.7.11");
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err()).startsWith("error: 192.168.7.11 is the address of pi-1, whose card is");
    assertThat(second.resolve("pi-2.apkovl.tar.gz")).doesNotExist();
    assertThat(card(top.resolve("1"), "pi-2=192.168.7.11").exit()).isZero();
  }

  /** On the day on which a card dies, nobody remembers what was typed for the first one. */
  @Test
  void aNewCardHasTheSettingsOfTheFirst() throws IOException {
    String[] typed = {
      "pi-1=10.0.4.11/22", "--gateway", "10.0.7.254", "--dns", "9.9.9.9", "--interface", "eth1"
    };
    String first = card(TestMedium.make(top.resolve("1")), typed).out();
    String settings = "/22 on eth1, gateway 10.0.7.254, DNS 9.9.9.9\n";
    assertThat(first).startsWith("pi-1: 10.0.4.11" + settings);
    Path medium = TestMedium.make(top.resolve("2"));
    assertThat(card(medium, "pi-1").out()).startsWith("pi-1: 10.0.4.11" + settings);
    assertThat(card(medium, "pi-2=10.0.5.12").out())
        .startsWith("pi-2: 10.0.5.12" + settings.replace("eth1", "eth0"));
    assertThat(card(medium, "pi-1", "--gateway", "10.0.4.1", "--dns", "10.0.4.1").out())
        .startsWith("pi-1: 10.0.4.11/22 on eth1, gateway 10.0.4.1, DNS 10.0.4.1\n");
    assertThat(card(medium, "pi-1").out()).contains(" gateway 10.0.4.1, DNS 10.0.4.1\n");
    assertThat(card(medium, "pi-3=192.168.7.13").out())
        .contains("/24 on eth0, gateway 192.168.7.1,");
  }

  /** The key was named for the first card, so it can also log in to the next ones. */
  @Test
  void aNewCardHasTheKeysOfTheFirst() throws IOException {
    card(TestMedium.make(top.resolve("1")), "pi-1=10.0.4.11");
    Ran ran =
        new FakeSessions(new FakeWorld(ExampleCluster.config()), top)
            .run("card", "--seed", "" + seed, "--to", "" + top.resolve("1"), "pi-1");
    assertThat(ran.out()).as(ran.err()).contains("the ssh key of me@laptop");
  }

  @Test
  void reportsADamagedListOfSettings() throws IOException {
    card(TestMedium.make(top.resolve("1")), "pi-1=10.0.4.11");
    Files.writeString(seed.resolve("card-settings.yml"), "pi-1: {address: 10.0.4, prefix: x}\n");
    assertThat(card(top.resolve("1"), "pi-1").err())
        .contains("card-settings.yml:1: `pi-1.address` is 10.0.4, expected an address\n")
        .contains("`pi-1.prefix` is x, expected the number of bits\n");
  }

  /** A card that was prepared before for the same host still works. */
  @Test
  void wrongInputChangesNothing() throws IOException {
    Path medium = TestMedium.make(top.resolve("1"));
    card(medium, "x-k3s-m-1=192.168.7.11");
    String before = cards();
    Path other = TestMedium.make(top.resolve("2"));
    Files.writeString(other.resolve("pi.apkovl.tar.gz"), "settings");
    Ran ran = card(other, "x-k3s-m-1=192.168.7.11");
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err())
        .startsWith("error: " + other.resolve("pi.apkovl.tar.gz") + " is an overlay");
    assertThat(card(medium, "x=192.168.7.12", "--interface", "wlan0").err())
        .startsWith("error: --interface wlan0 is not a wired network interface\n");
    assertThat(card(medium, "x=192.168.7.12/16", "--prefix", "24").exit()).isEqualTo(2);
    assertThat(card(medium, "x=192.168.7.12", "--dns", "router").err()).contains("--dns router");
    assertThat(cards()).isEqualTo(before);
  }
}
