package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.LocalCommand;
import io.github.etcdbootstrap.hosts.support.ResticOnLaptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.SavedCluster;
import io.github.etcdbootstrap.hosts.support.TestFolder;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.WritingPod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Three servers and an agent say wrong things, and the owner has a second laptop. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("variants")
@Covers({"owner/up/seed/", "owner/up/volumes/", "sh/ssh/print-seed"})
class TrustHostsTest {
  private static final int AGENT = 4;
  private static final String PASSWORD = "/etc/etcd-bootstrap/volumes/password";
  private static final String TOKEN = "/etc/etcd-bootstrap/seed/k3s-token";
  private static final String KUBECONFIG = "/etc/rancher/k3s/k3s.yaml";

  private static final String CFSSL =
      """
      cd "$0"
      echo '{"signing":{"default":{"expiry":"8760h","usages":["signing","client auth"]}}}' >../config.json
      echo '{"CN":"client"}' |
        cfssl gencert -ca ca.pem -ca-key ../seed-ca/ca-key.pem -config ../config.json - | cfssljson -bare client
      rm client.csr
      """;

  @AutoClose private final Laptop laptop = Laptop.withHosts(TrustHostsTest.class, AGENT);
  private final Laptop second = laptop.another();

  @BeforeAll
  void formCluster() {
    SavedCluster.K3S.putInto(laptop);
    ResticOnLaptop.connect(laptop, AGENT);
    laptop.up("--agent", Laptop.login(AGENT)).expect(0);
  }

  @AfterAll
  void removeSecondLaptop() {
    TestFolder.remove(second.seed("").getParent());
  }

  private String on(int host, String line) {
    return laptop.hosts.shell(host, line).expect(0).out();
  }

  private static String inSeed(Laptop machine, String file) {
    return Laptop.text(machine.seed(file));
  }

  @Test
  @Order(1)
  void aVolumeIsRestoredAfterAWrongByteInItsPassword() {
    WritingPod volume = new WritingPod(laptop, AGENT, "photos");
    on(AGENT, "mkdir -p %1$s; echo tree >%1$s/file".formatted(volume.folder));
    volume.copies("copy").expect(0);
    String password = on(AGENT, "cat " + PASSWORD);
    on(
        AGENT,
        "sed -i 's/^0/1/; t; s/^./0/' %s; echo spoilt >%s/file".formatted(PASSWORD, volume.folder));

    laptop.up().expect(0);
    laptop.run("volume restore", volume.claim, "--yes").expect(0);

    assertThat(inSeed(laptop, "volume-keys/" + TestHosts.name(AGENT))).isEqualTo(password);
    assertThat(on(AGENT, "cat %s %s/file".formatted(PASSWORD, volume.folder)))
        .isEqualTo(password + "tree\n");
  }

  @Test
  @Order(2)
  void theKubeconfigGetsNoCommandFromAServer() {
    String before = inSeed(laptop, "kubeconfig");
    List.of(1, 2, 3).forEach(host -> on(host, "echo '    exec: {command: touch}' >>" + KUBECONFIG));

    laptop.up().expect(0);

    assertThat(inSeed(laptop, "kubeconfig")).contains("client-key-data").isEqualTo(before);
  }

  @Test
  @Order(3)
  void aNewLaptopGetsTheTokenThatIsNotCutShort() {
    String token = on(1, "cat " + TOKEN);
    String settings = on(AGENT, "cat /etc/rancher/k3s/config.yaml.d/agent.yaml");
    on(1, "truncate -s 20 " + TOKEN);

    second.up(Laptop.login(1)).expect(0);

    assertThat(inSeed(second, "k3s-token")).isEqualTo(token).isEqualTo(on(1, "cat " + TOKEN));
    assertThat(on(AGENT, "cat /etc/rancher/k3s/config.yaml.d/agent.yaml")).isEqualTo(settings);
  }

  @Test
  @Order(4)
  void newKeysReplaceThoseThatCfsslHasJustIssued() {
    LocalCommand.run(
            Map.of(),
            Duration.ofMinutes(1),
            List.of("sh", "-ec", CFSSL, laptop.seed("").toString()))
        .expect(0);
    laptop.up().expect(0);
    second.up().expect(0);
    String old = inSeed(second, "client-key.pem");
    laptop.run("certs renew --new-keys").expect(0);
    String key = inSeed(laptop, "client-key.pem");

    laptop.up().expect(0);
    second.up().expect(0);

    assertThat(on(2, "cat /etc/etcd/client-key.pem")).isEqualTo(key).isNotEqualTo(old);
    assertThat(inSeed(second, "client-key.pem")).isEqualTo(key);
    assertThat(inSeed(second, "replaced/client-key.pem.2")).isEqualTo(old);
  }

  @Test
  @Order(5)
  void aPlainRenewalOnTheSecondLaptopBringsNoReplacedKeyBack() {
    String copy = "cp -a \"$0\" \"$0-ca\" \"$1\"";
    LocalCommand.run(
            Map.of(),
            Duration.ofMinutes(1),
            List.of(
                "sh",
                "-ec",
                copy,
                laptop.seed("").toString(),
                second.seed("").getParent().toString()))
        .expect(0);
    laptop.run("certs renew --new-keys").expect(0);
    laptop.up().expect(0);
    String keys = on(2, "sha256sum /etc/etcd/*-key.pem");

    second.run("certs renew").expect(0);
    second.up().expect(0);

    assertThat(on(2, "sha256sum /etc/etcd/*-key.pem")).isEqualTo(keys);
  }

  @Test
  @Order(6)
  void anOddNameStopsOnlyItsHostAndReachesNoTerminal() {
    String agents = inSeed(laptop, "agents.yml");
    on(AGENT, "hostname \"$(printf 'pi: 4\\033[2J')\"");

    Result failed = laptop.up().expect(1);

    assertThat(failed.out()).contains("pi: 4").doesNotContain("\u001b");
    assertThat(inSeed(laptop, "agents.yml")).isEqualTo(agents);
    on(AGENT, failed.out().replaceFirst("(?s).*?rename it: (.*?) +#.*", "$1"));
    laptop.up().expect(0);
  }

  @Test
  @Order(7)
  void theNewCardOfAStolenPiWithoutVolumesGetsAnotherPassword() {
    String stolen = on(2, "cat " + PASSWORD);
    String login = "grep ^%s: /etc/etcd-bootstrap/volume-store/logins".formatted(TestHosts.name(2));
    String stolenLogin = on(1, login);
    laptop.hosts.cableOut(2);
    laptop.run("cluster lock-out", TestHosts.name(2), "--yes").expect(0);

    laptop.newCards(2);
    laptop.hosts.cableIn(2);
    ResticOnLaptop.connect(laptop, 2);
    laptop.up(Laptop.login(2), "--k3s", "--yes").expect(0);

    assertThat(on(2, "cat " + PASSWORD)).isNotEqualTo(stolen);
    assertThat(on(1, login)).isNotEqualTo(stolenLogin);
  }

  @Test
  @Order(8)
  void theSecondLaptopLeavesARemovedMemberOut() {
    laptop.run("host remove", TestHosts.name(3), "--yes").expect(0);

    Result run = second.up().expect(0);

    assertThat(run.out()).contains(TestHosts.name(3) + " " + Phrases.REMOVED_ON_ANOTHER_MACHINE);
    assertThat(inSeed(second, "cluster.yml")).doesNotContain(TestHosts.name(3));
    assertThat(on(1, ". /etc/profile; etcdctl member list").lines()).hasSize(2);
    laptop.hosts.shell(3, "test -e /etc/etcd").expect(1);
  }
}
