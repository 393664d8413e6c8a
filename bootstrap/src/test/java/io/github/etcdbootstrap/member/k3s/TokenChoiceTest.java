package io.github.etcdbootstrap.member.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three hosts. Either both get the same token for K3s, or a message says why not. */
class TokenChoiceTest {
  private static final String ETCD_YAML = "/etc/rancher/k3s/config.yaml.d/etcd.yaml";
  private static final String CONFIG = "/etc/rancher/k3s/config.yaml";
  private static final String KEPT = "/var/lib/rancher/k3s/server/token";
  private static final String FULL = "K10" + "ab".repeat(32) + "::server:";

  private static final String COPY =
      "copy it from a server on which K3s runs, on the machine with your ssh key: ssh"
          + " root@192.168.7.12 cat "
          + KEPT
          + " | ssh root@192.168.7.11 'umask 77; mkdir -p /var/lib/rancher/k3s/server; "
          + "grep . >%1$s.new && mv %1$s.new %1$s".formatted(KEPT)
          + "'; if it is lost: etcd-bootstrap k3s --start-over";

  private final FakeWorld one = new FakeWorld(ExampleCluster.config());
  private final FakeWorld two =
      new FakeWorld(ExampleCluster.config(ExampleCluster.spec(), 2), one.seed);

  @BeforeEach
  void theyAskOneCluster() {
    two.cluster.keys = one.cluster.keys;
  }

  private static void run(FakeWorld world, boolean shared) {
    new ServerSetup(world.world(), world.config, "server").run(shared, false);
  }

  private static String tokenOf(FakeWorld world) {
    String text = world.host.look(HostPath.of(ETCD_YAML)).content().orElseThrow().text();
    return text.replaceAll("(?s).*\ntoken: \"(.*)\"\n", "$1");
  }

  private static void file(FakeWorld world, String path, String text) {
    world.host.files.put(HostPath.of(path), FileState.file(Content.of(text), Ownership.root(0600)));
  }

  /** K3s has run with this token. */
  private void startK3sWith(String token) {
    one.cluster.keys.put("/bootstrap/" + Token.of(token).orElseThrow().sum(), "…");
  }

  private void refuses(FakeWorld world, String cause, String remedy) {
    var before = new TreeMap<>(world.host.files);
    var seed = new TreeMap<>(world.seed.files);
    assertThatThrownBy(() -> run(world, true))
        .isInstanceOf(BadInput.class)
        .hasMessage(cause + "\n  " + remedy);
    assertThat(world.host.files).isEqualTo(before);
    assertThat(world.seed.files).isEqualTo(seed);
  }

  @Test
  void aSharedSeedPassesTheTokenToAllServers() {
    run(one, true);
    run(two, true);

    assertThat(tokenOf(two)).isEqualTo(tokenOf(one)).hasSize(32);
    assertThat(one.report.lines).noneMatch(line -> line.contains(tokenOf(one)));
  }

  /**
   * The second server would not start with a token of its own, and the reason would be hard to
   * find.
   */
  @Test
  void withoutASharedSeedNoSecondTokenIsCreated() {
    run(one, false);

    refuses(
        two,
        "the token for K3s that x-k3s-m-1 was given is not on this host; the seed does "
            + "not have it either",
        "copy it, on the machine with your ssh key: ssh root@192.168.7.11 cat "
            + ETCD_YAML
            + " | ssh root@192.168.7.12 'umask 77; mkdir -p /etc/rancher/k3s/config.yaml.d; "
            + "grep . >%1$s.new && mv %1$s.new %1$s".formatted(ETCD_YAML)
            + "'; or, if that host does not need it any more:"
            + " etcdctl del /etcd-bootstrap/k3s-token");

    file(two, ETCD_YAML, one.host.look(HostPath.of(ETCD_YAML)).content().orElseThrow().text());
    run(two, false);
    assertThat(tokenOf(two)).isEqualTo(tokenOf(one));
  }

  /** K3s' own order of places. A file that this program wrote comes last. */
  @Test
  void anExistingTokenIsUsed() {
    run(one, false);
    file(one, KEPT, FULL + "kept\n");
    file(one, "/etc/rancher/k3s/k3s.env", "K3S_URL=''\nK3S_TOKEN='environment'\n");
    assertThat(after(ETCD_YAML)).isEqualTo("environment");
    file(one, CONFIG, "token: config\n");
    assertThat(after(CONFIG)).isEqualTo("config");
    file(one, "/etc/rancher/k3s/config.yaml.d/a.yaml", "token: 12345\n");
    assertThat(after(CONFIG)).isEqualTo("12345");
    file(one, "/etc/init.d/k3s", "command_args=\"server \\\n\t'--token' \\\n\t'argument' \\\n\n\"");
    assertThat(after(CONFIG)).isEqualTo("argument");
    file(one, "/root/k3s-token", "of a file\n");
    file(one, CONFIG, "token-file: /root/k3s-token\n");
    assertThat(after(CONFIG)).isEqualTo("of a file");
  }

  private String after(String changed) {
    run(one, false);
    return tokenOf(one);
  }

  /** The file was saved with Notepad or PowerShell, or has a comment. */
  @Test
  void theOwnersTokenFileMayComeFromAnySystem() {
    String seeds = "k3s-token";
    one.seed.files.put(seeds, Content.of("\ufeffhis own\r\n"));
    run(one, true);
    assertThat(tokenOf(one)).isEqualTo("his own");
    one.seed.files.put(seeds, Content.of("\ufeffhis own\r\n".getBytes(StandardCharsets.UTF_16LE)));
    run(two, true);
    assertThat(tokenOf(two)).isEqualTo("his own");
    two.host.files.remove(HostPath.of(ETCD_YAML));
    one.seed.files.put(seeds, Content.of("# of K3s\nhis own\n"));
    refuses(
        two,
        "/media/usb/k3s-token has no token that a K3s server accepts",
        "write only the token there, or remove that file, then run again");
  }

  /** Earlier versions took the byte order mark of the file as a part of the token. */
  @Test
  void theTokenThatK3sStartedWithIsNotChanged() {
    startK3sWith("\ufeffhis own");
    one.seed.files.put("k3s-token", Content.of("\ufeffhis own\n"));
    run(one, true);
    assertThat(tokenOf(one)).isEqualTo("\ufeffhis own");
  }

  @Test
  void withoutSettingsTheTokenInTheFolderOfK3sIsUsed() {
    file(one, KEPT, FULL + "kept\n");
    startK3sWith("kept");
    run(one, true);

    assertThat(tokenOf(one)).isEqualTo("kept");
    run(two, true);
    assertThat(tokenOf(two)).as("through the seed").isEqualTo("kept");
  }

  @Test
  void aWrongTokenIsReportedBeforeK3sStarts() {
    startK3sWith("right");
    refuses(one, Phrases.TOKEN_IS_NOT_ON_THIS_HOST + "; the seed does not have it either", COPY);

    file(one, CONFIG, "token: wrong\n");
    refuses(
        one,
        CONFIG + ":1: `token` " + Phrases.IS_NOT_TOKEN_THAT_K3S_USES + " in this cluster",
        "remove it there; then " + COPY);

    one.seed.files.put("k3s-token", Content.of("right\n"));
    refuses(
        one,
        CONFIG + ":1: `token` is not the token that K3s uses in this cluster",
        "remove it there, then run again: the right one is in /media/usb/k3s-token");

    one.host.files.remove(HostPath.of(CONFIG));
    file(one, KEPT, FULL + "of an earlier K3s\n");
    refuses(
        one,
        KEPT + " is not the token that K3s uses in this cluster",
        "mv /var/lib/rancher/k3s/server /var/lib/rancher/k3s/server.aside, then run again: the"
            + " right one is in /media/usb/k3s-token");
  }

  /**
   * After a restore, there may be no other copy of the token. The token of another snapshot does
   * not count.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theTokenNextToASnapshotIsUsedIfItIsRight(boolean onTheCard) {
    startK3sWith("right");
    String end = "snapshots/scheduled-2.k3s-token";
    file(one, "/var/lib/etcd-bootstrap/snapshots/scheduled-1.k3s-token", FULL + "other\n");
    if (onTheCard) {
      file(one, "/var/lib/etcd-bootstrap/" + end, FULL + "right\n");
    } else {
      one.seed.files.put(end, Content.of(FULL + "right\n"));
    }
    file(one, CONFIG, "token: wrong\n");
    refuses(
        one,
        CONFIG + ":1: `token` is not the token that K3s uses in this cluster",
        "remove it there, then run again: the right one is in "
            + (onTheCard ? "/var/lib/etcd-bootstrap/" : "/media/usb/")
            + end);

    one.host.files.remove(HostPath.of(CONFIG));
    run(one, false);
    assertThat(tokenOf(one)).isEqualTo("right");
  }

  /** The folder of K3s was moved aside, so its token does not count. */
  @Test
  void aServerThatStartsAgainTakesTheTokenOfTheOthers() {
    run(one, true);
    file(two, KEPT, FULL + "of its own\n");
    new ServerSetup(two.world(), two.config, "server").run(true, true);

    assertThat(tokenOf(two)).isEqualTo(tokenOf(one));
  }

  /**
   * `k3s token rotate` changes the token in the cluster, but in K3s' folder only on that server.
   */
  @Test
  void aRotatedTokenReachesTheOtherServers() {
    run(one, false);
    file(two, ETCD_YAML, one.host.look(HostPath.of(ETCD_YAML)).content().orElseThrow().text());
    file(one, KEPT, FULL + "a new token\n");
    file(two, KEPT, FULL + tokenOf(one) + "\n");
    startK3sWith("a new token");

    run(one, false);
    assertThat(tokenOf(one)).isEqualTo("a new token");

    one.seed.files.put("k3s-token", Content.of(tokenOf(one) + "\n"));
    run(two, false);
    assertThat(tokenOf(two)).isEqualTo("a new token");
  }

  /** A file that this program wrote is not the owner's decision. */
  @Test
  void aFileOfThisProgramWithAnotherTokenIsReplaced() {
    run(one, true);
    startK3sWith("right");
    one.seed.files.put("k3s-token", Content.of("right\n"));
    run(one, true);

    assertThat(tokenOf(one)).isEqualTo("right");
  }

  @Test
  void aDifferentTokenInTheSeedIsReported() {
    startK3sWith("right");
    file(one, CONFIG, "token: right\n");
    one.seed.files.put("k3s-token", Content.of("old\n"));
    run(one, true);

    assertThat(one.report.lines)
        .contains(
            "warning: /media/usb/k3s-token is not K3s' token: remove that file, then run again");
  }

  /** K3s names its keys after the password. Older versions used the whole token, or nothing. */
  @ParameterizedTest
  @CsvSource({
    "the password, the password, 7c9c894a8f41",
    "the password, K10::server:the password, 7c9c894a8f41",
    "a:b, a:b, 6783a31eabf6",
    "a:b, K10::server:a:b, 6783a31eabf6"
  })
  void onlyThePasswordPartOfATokenCounts(String password, String text, String sum) {
    Token token = Token.of(text).orElseThrow();

    assertThat(token.password()).isEqualTo(password);
    assertThat(token.opens(List.of("/bootstrap/" + sum))).isTrue();
    assertThat(token.opens(List.of("/bootstrap/e3b0c44298fc")))
        .as("the name for an empty token")
        .isTrue();
    assertThat(token.opens(List.of("/bootstrap/000000000000"))).isFalse();
    assertThat(token).asString().doesNotContain(password);
  }

  @ParameterizedTest
  @ValueSource(strings = {"abcdef.0123456789abcdef", "K10abc"})
  void anInvalidTokenIsReported(String text) {
    assertThat(Token.of(text)).isEqualTo(Optional.empty());
    file(one, CONFIG, "token: \"" + text + "\"\n");

    refuses(
        one,
        CONFIG + ":1: `token` has no token that a K3s server accepts",
        "write only the token there, or remove it there, then run again");
  }

  /** A parser's message may quote the token. */
  @ParameterizedTest
  @ValueSource(strings = {"token: *secret", "token: @secret", "token: \"secret", "token: {secret"})
  void anUnreadableFileIsReportedWithoutItsContents(String text) {
    file(one, CONFIG, "write-kubeconfig-mode: \"0600\"\n" + text + "\n");

    assertThatThrownBy(() -> run(one, true))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(CONFIG + ":2: ")
        .hasMessageNotContaining("secret");
  }
}
