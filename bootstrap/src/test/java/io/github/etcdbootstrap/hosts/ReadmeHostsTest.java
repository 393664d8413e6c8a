package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Executables;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.ChecksumTable;
import io.github.etcdbootstrap.hosts.support.DownloadPlaces;
import io.github.etcdbootstrap.hosts.support.FinalScreen;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.ManualPage;
import io.github.etcdbootstrap.hosts.support.OwnersShell;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import io.github.etcdbootstrap.owner.card.TestMirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Types README's eight steps, from the clone to the list of nodes. The URL is a copy of this
 * checkout, the cards are images, and Alpine and etcd come from a server in the hosts' network. K3s
 * comes from a folder.
 */
@Tag("up")
@Covers({"README.md", "owner/card/", "packaging/install.sh"})
class ReadmeHostsTest {
  private static final Path TOP = Path.of("..").toAbsolutePath().normalize();

  private static final String PASSPHRASE = "Enter passphrase";

  /** Asks the server that the kubeconfig names by ssh, because the stand-in for K3s has no API. */
  private static final String KUBECTL =
      """
      #!/bin/sh -e
      test "$1" = --kubeconfig
      server=$(sed -n 's|.*server: "*https://\\([0-9.]*\\):6443.*|\\1|p' "$2")
      shift 2
      exec ssh -oGlobalKnownHostsFile=seed/known_hosts "root@$server" /usr/local/bin/k3s kubectl "$@"
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(getClass(), 3);
  @AutoClose private DownloadPlaces places;
  @AutoClose private OwnersShell owner;

  @BeforeAll
  static void hasAnotherKernel() {
    TestHosts.requireOwnKernel(ReadmeHostsTest.class);
  }

  @Test
  void eightStepsLeadToThreeNodes() throws Exception {
    List<List<String>> steps = ManualPage.eightSteps();
    assertThat(steps).hasSize(4);
    // An interactive zsh, as on a Mac, takes a comment for arguments.
    assertThat(steps).flatMap(block -> block).noneMatch(line -> line.contains("#"));
    Path k3s = K3sOnLaptop.files(getClass());
    publishDownloads();
    prepareOwnersMachine();

    owner.install(copyOfCheckout());
    // No agent runs. Two cards get only a key with a passphrase, the third one with a name of its
    // own.
    owner.type("ssh-keygen -qt ed25519 -N secret -f ~/.ssh/id_ed25519").expect(0);
    prepareCard(1, steps.get(1).get(0));
    prepareCard(2, steps.get(1).get(1));
    owner.type("mv ~/.ssh/id_* ~ && ssh-keygen -qt ed25519 -N '' -f ~/.ssh/github").expect(0);
    prepareCard(3, steps.get(1).get(2));
    owner.type("mv ~/id_* ~/.ssh").expect(0);
    laptop.hosts.boot(1, 2, 3);
    Map<String, String> answers = Map.of(PASSPHRASE, "secret", "no:", "Y");
    Result up =
        owner.type(String.join(" && ", steps.get(2)) + " --k3s-airgap " + k3s, answers).expect(0);
    assertThat(up.out())
        .containsOnlyOnce(PASSPHRASE)
        .contains("etcd: " + TestCluster.RECOMMENDED + ", " + Phrases.RECOMMENDED_RELEASE);
    // The mirror here has no restic, so the verdict differs from that in the manual.
    List<String> screen = FinalScreen.of(up).lines().toList();
    assertThat(screen).filteredOn(line -> line.contains(" ready v1.")).hasSize(3);
    assertThat(TOP.resolve("docs/install.md"))
        .content()
        .containsSubsequence(screen.subList(0, 2))
        .containsSubsequence(screen.subList(screen.indexOf("Next:"), screen.size()));
    Result nodes = owner.type(String.join(" && ", steps.get(3)), answers).expect(0);

    assertThat(nodes.lines()).filteredOn(line -> line.contains(" Ready ")).hasSize(3);
    owner.type("git -C ~/etcd-bootstrap clean -xdfq && test -s seed-ca/ca-key.pem").expect(0);
  }

  private void publishDownloads() throws Exception {
    places = new DownloadPlaces();
    places.publish(
        TestCluster.RECOMMENDED, Path.of(TestSeed.releaseFor("amd64", TestCluster.RECOMMENDED)));
    Path releases = Files.createDirectories(places.served("alpine/v3.20/releases/aarch64"));
    Files.createSymbolicLink(places.served("alpine/latest-stable"), Path.of("v3.20"));
    Path tarball = releases.resolve("alpine-rpi-3.20.3-aarch64.tar.gz");
    run("tar", "-C", "" + laptop.hosts.blankCard(1), "-chzf", "" + tarball, ".");
    TestMirror.writeIndex(tarball);
    places.start(laptop.hosts);
  }

  /** Gives the owner what README asks for: ssh and kubectl. */
  private void prepareOwnersMachine() throws IOException {
    owner = new OwnersShell(laptop.hosts, places);
    Path keys = Files.createDirectory(owner.home.resolve(".ssh"));
    // ssh takes its home folder from /etc/passwd, so it has to be told its defaults in this one.
    Files.writeString(
        keys.resolve("config"),
        "IdentityFile %1$s/id_ed25519\nUserKnownHostsFile %1$s/known_hosts\n".formatted(keys));
    install("ssh", "#!/bin/sh\nexec /usr/bin/ssh -F %s/config \"$@\"\n".formatted(keys));
    install("kubectl", KUBECTL);
  }

  private void install(String name, String script) throws IOException {
    Executables.write(owner.bin.resolve(name), script);
  }

  private Path copyOfCheckout() throws IOException {
    Path origin = Files.createDirectory(owner.home.resolve("origin"));
    String copy =
        "tar -C %s --exclude=target --exclude=.git -cf - . | tar -C %s --no-same-owner -xf -";
    run("sh", "-c", copy.formatted(TOP, origin));
    Path table = origin.resolve(ChecksumTable.FILE);
    Files.writeString(table, ChecksumTable.withRecommended(Files.readString(table)));
    return origin;
  }

  /** Types a line with a new card in the reader, and puts the card into a host. */
  private void prepareCard(int host, String line) throws IOException {
    Path image = owner.home.resolve("card-" + host + ".img");
    String format =
        "PATH=$PATH:/usr/sbin:/sbin; truncate -s 2000000000 $0; echo 8192,,c | sfdisk --quiet $0;"
            + " mkfs.fat -F 32 --offset 8192 $0";
    run("sh", "-ec", format, "" + image);
    // The machine with the reader has a kernel of its own, and so needs its own server.
    String server = "ip address add %s/32 dev lo\n".formatted(DownloadPlaces.ADDRESS);
    Path typed = owner.home.resolve("typed");
    Files.writeString(typed, server + places.serverLines() + owner.script(line));
    run(TOP + "/test-fixtures/card-reader", "" + image, "" + typed);
    laptop.hosts.blankCard(host, "ubda", "" + image);
  }

  private static void run(String... command) {
    LocalCommand.run(Map.of(), OwnersShell.TIMEOUT, List.of(command)).expect(0);
  }
}
