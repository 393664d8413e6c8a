package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.owner.card.TestMirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goes a new owner's way from three empty cards to the nodes of K3s, with only the programs that
 * macOS has too. Each command is the one that the command before it has printed.
 */
@Order(1)
@Tag("variants")
@Covers({
  "openrc/at-boot",
  "owner/card/",
  "owner/files/",
  "owner/up/alpine/",
  "sh/lib/cmdline-functions",
  "sh/lib/community-repository",
  "sh/ssh/install",
  "sh/ssh/java",
  "test-fixtures/card-reader",
  "test-fixtures/macos-path"
})
class BlankCardsHostsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(12);
  private static final Path TOP = Path.of("..").toAbsolutePath().normalize();
  private static final String MIRROR = "127.0.0.1:8443";

  @AutoClose private final Laptop laptop = Laptop.withHosts(BlankCardsHostsTest.class, 3);
  private final Path home = laptop.seed("").getParent();

  @BeforeAll
  static void hasAnotherKernel() {
    TestHosts.requireOwnKernel(BlankCardsHostsTest.class);
  }

  @Test
  void threeBlankCardsBecomeThreeNodes() throws Exception {
    Path k3s = K3sOnLaptop.files(BlankCardsHostsTest.class);
    publishAlpine();
    install();

    String next = "etcd-bootstrap card --mirror https://" + MIRROR + " x-k3s-m-1=192.168.7.11";
    for (int host = 1; host <= 3; host++) {
      String said = prepareCard(host, next);
      assertThat(said)
          .contains(Phrases.WRITE_ALPINE_TO_EMPTY_DRIVE + " /media/me/CARD (SD CARD, 2.0 GB)?")
          .doesNotContain("warning");
      assertThat(said.contains("fetching https://")).as(said).isEqualTo(host == 1);
      next = said.replaceFirst("(?s).*\n  (etcd-bootstrap [^\r\n]*).*", "$1");
    }
    assertThat(next).isEqualTo("etcd-bootstrap up --k3s");
    assertThat(laptop.seed("alpine-release")).hasContent("3.20");

    System.out.printf("switch on: %d s%n", laptop.hosts.timedBoot(1, 2, 3).toSeconds());
    // The hosts have no Internet, and nobody is there to answer.
    String up = next + " --yes --k3s-airgap " + k3s;
    Result result = timed(up, laptop.hosts.fromOutside(TIMEOUT, "sh", "-c", onLaptop(up)));
    assertThat(result.out())
        .containsPattern("x-k3s-m-1 +Ready .*\n *x-k3s-m-2 +Ready .*\n *x-k3s-m-3 +Ready ");
    Result nodes =
        timed("kubectl get nodes", laptop.ssh(1, "/usr/local/bin/k3s kubectl get nodes"));
    assertThat(nodes.lines()).filteredOn(line -> line.contains(" Ready ")).hasSize(3);
  }

  /** Packs the files from which a test host boots as Alpine's tarball, in a mirror's folders. */
  private void publishAlpine() throws Exception {
    Path folder = Files.createDirectories(home.resolve("mirror/v3.20/releases/aarch64"));
    Path tarball = folder.resolve("alpine-rpi-3.20.3-aarch64.tar.gz");
    shell(
        "tar -C %s -chzf %s .; ln -s v3.20 mirror/latest-stable"
            .formatted(laptop.hosts.blankCard(1), tarball));
    TestMirror.writeIndex(tarball);
    TestMirror.makeKey(home);
  }

  /** Installs a release whose JAR knows the etcd that was built here. */
  private void install() {
    laptop.knowing("3.5.35");
    shell(
        """
        %1$s/test-fixtures/macos-path macos
        # The cards are mounted by Linux, which does not name the folder after the label.
        ln -s "$(command -v blkid)" macos
        mkdir release .ssh
        cp %2$s .ssh/id_ed25519.pub
        cp "$(dirname %2$s)/key" .ssh/id_ed25519
        cp %1$s/packaging/install.sh %1$s/packaging/etcd-bootstrap release
        cp etcd-bootstrap.jar release/etcd-bootstrap-0.1.0.jar
        cd release
        : >etcd-bootstrap.bash
        sha256sum -- * >SHA256SUMS
        """
            .formatted(TOP, laptop.key()));
    String line = "sh release/install.sh --prefix .local";
    assertThat(timed(line, shell(onLaptop(line))).lines())
        .singleElement()
        .asString()
        .contains("is in place");
  }

  /** Types a command on a terminal with a new card in the reader, and puts the card into a host. */
  private String prepareCard(int host, String command) throws IOException {
    String trust =
        "export JDK_JAVA_OPTIONS='-Djavax.net.ssl.trustStore=mirror.p12"
            + " -Djavax.net.ssl.trustStorePassword="
            + TestMirror.PASSWORD
            + "'; ";
    Files.writeString(
        home.resolve("typed"),
        """
        cd %s/mirror
        openssl s_server -quiet -WWW -accept %s -cert ../cert.pem -key ../key.pem >/dev/null 2>&1 &
        until (: </dev/tcp/%s) 2>/dev/null; do sleep 0.1; done
        echo yes | script -qec %s /dev/null
        """
            .formatted(
                home, MIRROR, MIRROR.replace(':', '/'), Shell.quote(onLaptop(trust + command))));
    shell(
        """
        rm -f card.img
        truncate -s 2000000000 card.img
        echo 8192,,c | sfdisk --quiet card.img
        mkfs.fat -F 32 -n 'SD CARD' --offset 8192 card.img
        """);
    String said = timed(command, shell(TOP + "/test-fixtures/card-reader card.img typed")).out();
    laptop.hosts.blankCard(host, "ubda", home + "/card.img");
    return said;
  }

  /** Returns a shell line that runs this one as the owner, in the home folder. */
  private String onLaptop(String line) {
    String ssh = laptop.key().resolveSibling("bin").toString();
    return "cd %1$s && env -i HOME=%1$s PATH=%1$s/.local/bin:%2$s:%1$s/macos:%3$s/bin sh -c %4$s"
        .formatted(home, ssh, System.getProperty("java.home"), Shell.quote(line));
  }

  private Result shell(String lines) {
    String all = "PATH=$PATH:/usr/sbin:/sbin; cd " + home + "\n" + lines;
    return LocalCommand.run(Map.of(), TIMEOUT, List.of("sh", "-ec", all)).expect(0);
  }

  private static Result timed(String typed, Result result) {
    System.out.printf("%s: %.1f s%n", typed, result.seconds());
    return result.expect(0);
  }
}
