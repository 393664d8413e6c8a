package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.hosts.support.K3sCardFixture;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.KubectlWrites;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.RunsJobs;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The owner changes the options and the registries of a K3s that runs. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("k3s")
@Covers({
  "core/k3s/Registries",
  "core/k3s/ServiceScript",
  "owner/up/k3s/",
  "sh/lib/k3s-config-files",
  "sh/lib/k3s-unread-settings",
  "sh/ssh/k3s-trial"
})
class K3sOptionsHostsTest extends K3sCardFixture {
  private static final String NAME = "--tls-san=k3s.home.lan";
  private static final String DISABLE = "--disable=runtimes";
  private static final String PASSWORD = "swordfish";
  private static final int PENDING = 3;
  private static final int REFUSED = 4;

  private Result change(String options, String... more) {
    Result run = laptop.up("--k3s --k3s-extra-args", Shell.quote(options), String.join(" ", more));
    System.out.printf("%s%n%.0f s%n", run.out(), run.seconds());
    return run;
  }

  /** Returns the command line of the K3s that runs on a host, as its node lists it. */
  private String listed(int host) {
    String get = ETCDCTL + "get /registry/minions/%s | grep -ao '\\[\"server\"[^]]*' | head -n 1";
    return laptop
        .hosts
        .shell(1, get.formatted(TestHosts.name(host)))
        .expect(0)
        .out()
        .replace("\",\"--", " --")
        .replace("\",\"", "=");
  }

  private void allHave(String option, String without) {
    for (int host : ALL) {
      assertThat(arguments(host)).contains(option).doesNotContain(without);
      assertThat(listed(host)).contains(option).doesNotContain(without);
    }
    allAreReady(FIRST);
  }

  private String process(int host) {
    return laptop.hosts.shell(host, "cat /run/openrc/options/k3s*/child_pid").expect(0).out();
  }

  private List<String> processes() {
    return IntStream.of(ALL).mapToObj(this::process).toList();
  }

  private void awaitRuntimeClasses(boolean areThere) {
    String find = ETCDCTL + "get --prefix --keys-only /registry/runtimeclasses/ | grep crun";
    Wait.until(
        "K3s itself has deployed or deleted its RuntimeClasses",
        Duration.ofMinutes(2),
        () -> !K3sOnLaptop.IS_REAL || (laptop.hosts.shell(1, find).exit() == 0) == areThere);
  }

  @Test
  @Order(1)
  @RunsJobs("k3s-options")
  void addsAndRemovesOptionsAndUndoesABadOneWhileAClientWrites() {
    List<String> before = processes();
    assertThat(change(NAME, "--plan").expect(PENDING).out()).contains(NAME, DISABLE);
    assertThat(change(NAME).expect(REFUSED).out()).contains(NAME + " --yes");
    change("--cluster-cidr 10.52.0.0/16 --agent-token other", "--yes").expect(REFUSED);
    assertThat(processes()).isEqualTo(before);
    KubectlWrites writes = KubectlWrites.begin(laptop, AGENT);

    laptop.hosts.shell(1, "touch /run/offline").expect(0);
    change(NAME, "--yes").expect(0);

    allHave(NAME, "runtimes");
    awaitRuntimeClasses(true);
    assertThat(laptop.seed("snapshots")).isDirectoryContaining("glob:**/saved*.db");
    List<String> others = List.of(process(2), process(3));

    Result bad = change(NAME + " --kube-scheduler-arg nonsense=1", "--yes").expect(1);

    assertThat(bad.out()).containsPattern("error: x-k3s-m-1: .*nonsense");
    allHave(NAME, "nonsense");
    assertThat(List.of(process(2), process(3))).isEqualTo(others);
    System.out.println("while the options changed: " + writes.endAndFindAll(1));
  }

  @Test
  @Order(2)
  @Tag("variants")
  void anInterruptedChangeIsNamedAndContinues() {
    String second = TestHosts.name(2) + ": changing";
    laptop.upUntilItHasSaid(second, "--k3s --yes --k3s-extra-args", DISABLE);
    assertThat(arguments(3)).contains(NAME);

    String named = laptop.up().expect(0).out();
    System.out.println(named);
    Matcher printed = Pattern.compile(" up (--k3s --k3s-extra-args .*)").matcher(named);
    assertThat(printed.find()).as(named).isTrue();
    assertThat(status()).contains("--k3s-extra-args");
    String done = process(1);
    System.out.println(laptop.up(printed.group(1), "--yes").expect(0).out());

    allHave(DISABLE, "home.lan");
    awaitRuntimeClasses(false);
    assertThat(process(1)).isEqualTo(done);
  }

  @Test
  @Order(6)
  @Tag("variants")
  void statusNotesAChangedConfigUntilK3sHasReadIt() {
    laptop
        .hosts
        .shell(2, "sleep 3; echo 'tls-san: two.home.lan' >>/etc/rancher/k3s/config.yaml")
        .expect(0);
    String restart = "ssh %s rc-service k3s restart".formatted(Laptop.login(2));

    assertThat(status()).contains(restart).doesNotContain("two.home.lan");

    laptop.hosts.shell(2, "rc-service k3s restart").expect(0);
    Wait.until("K3s lists the option", Duration.ofMinutes(5), () -> listed(2).contains("two.home"));

    assertThat(status()).doesNotContain("two.home.lan").doesNotContainPattern("config.yaml\\s");
  }

  private String status() {
    Result status = laptop.run("status");
    System.out.println(status);
    return status.out() + status.err();
  }

  private void saveRegistries(String mirror) throws IOException {
    Files.writeString(
        laptop.seed("registries.yaml"),
        """
        mirrors:
          registry.home.lan:
            endpoint: ["https://%1$s"]
        configs:
          %1$s:
            auth: {username: pi, password: %2$s}
        """
            .formatted(mirror, PASSWORD));
  }

  /** K3s writes these files for containerd when it starts. */
  private void usesMirror(int host, String mirror) {
    String find = "grep -r %s /var/lib/rancher/k3s/agent/etc/containerd/certs.d";
    laptop.hosts.shell(host, find.formatted(mirror)).expect(0);
    assertThat(laptop.hosts.exec(host, "stat", "-c", "%a", REGISTRIES).out()).isEqualTo("600\n");
  }

  @Test
  @Order(3)
  @RunsJobs("registries")
  void registriesReplaceANodesOwnFileOnlyAfterAYes() throws IOException {
    saveRegistries("first.home.lan");
    laptop.hosts.shell(3, "rm " + REGISTRIES).expect(0);

    Result unasked = laptop.up("--k3s --yes").expect(0);

    System.out.println(unasked.out());
    assertThat(unasked.out() + unasked.err()).doesNotContain(PASSWORD);
    assertThat(laptop.hosts.exec(1, "cat", REGISTRIES).out()).isEqualTo("mirrors: {}\n");
    usesMirror(3, "first.home.lan");

    laptop.onTerminal("yes", "up").expect(0);

    usesMirror(1, "first.home.lan");
    usesMirror(2, "first.home.lan");
    assertThat(laptop.hosts.exec(1, "cat", REGISTRIES + ".before").out())
        .isEqualTo("mirrors: {}\n");
  }

  @Test
  @Order(7)
  @Tag("variants")
  void aQuotedBooleanInTheRegistriesReachesNoNodeAndStopsNoRepair() throws IOException {
    Files.writeString(
        laptop.seed("registries.yaml"),
        "configs: {a.lan: {tls: {insecure_skip_verify: \"true\"}}}");
    String before = process(1);
    laptop.hosts.shell(3, "rc-service etcd stop").expect(0);

    assertThat(laptop.up().expect(2).out()).contains("registries.yaml:1: `insecure_skip_verify`");

    laptop.hosts.shell(3, "pidof etcd && ! grep -s a.lan " + REGISTRIES).expect(0);
    assertThat(process(1)).isEqualTo(before);
  }

  @Test
  @Order(8)
  @Tag("variants")
  void aQuotedBooleanThatWasPutOnAPiByHandIsNamedInK3sOwnWords() throws IOException {
    Files.deleteIfExists(laptop.seed("registries.yaml"));
    String edit =
        "echo 'configs: {a.lan: {tls: {insecure_skip_verify: \"true\"}}}' >%s; rc-service k3s restart";
    laptop.hosts.shell(2, edit.formatted(REGISTRIES)).expect(0);
    Wait.until(
        "its node is no longer ready",
        Duration.ofMinutes(5),
        () -> nodes().matches("(?s).*x-k3s-m-2 +NotReady.*"));
    String before = process(1);

    assertThat(laptop.up().expect(1).out()).contains("x-k3s-m-2: error: ", "cannot unmarshal");
    assertThat(status()).contains("registries.yaml:1: `insecure_skip_verify`");

    assertThat(process(1)).isEqualTo(before);
  }

  /** The copy of the old card's settings has the earlier registries. */
  @Test
  @Order(4)
  @Tag("variants")
  void aNewCardStartsWithTheCurrentOptionsAndRegistries() throws IOException {
    saveRegistries("second.home.lan");
    laptop.newPreparedCard(3);
    connect(3);

    String out = laptop.up().expect(0).out();

    System.out.println(out);
    assertThat(bootListedByK3s(3)).isEqualTo(boot(3));
    allHave(DISABLE, "home.lan");
    IntStream.of(ALL).forEach(host -> usesMirror(host, "second.home.lan"));
    assertThat(out)
        .contains(TestHosts.name(1) + ": changing registries.yaml")
        .doesNotContain(TestHosts.name(3) + ": changing registries.yaml");
  }

  @Test
  @Order(5)
  @Tag("variants")
  void agentsGetAndLoseTheRegistriesToo() throws IOException {
    connect(AGENT);
    laptop.up("--agent", Laptop.login(AGENT)).expect(0);
    usesMirror(AGENT, "second.home.lan");
    String before = process(AGENT);

    Files.delete(laptop.seed("registries.yaml"));
    assertThat(laptop.up("--plan").expect(PENDING).out())
        .containsPattern(TestHosts.name(AGENT) + ": .*registries.yaml");
    laptop.up().expect(0);

    for (int host = 1; host <= AGENT; host++) {
      laptop.hosts.exec(host, "test", "-e", REGISTRIES).expect(1);
    }
    assertThat(process(AGENT)).isNotEqualTo(before);
  }
}
