package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the script that notices that another Pi has got the address of this one. */
@Timeout(60)
@Needs(Needs.BUSYBOX)
class OwnAddressTest {
  private static final String WITH_DOMAIN =
      """
      listen-peer-urls: "https://192.168.7.13:2380"
      initial-advertise-peer-urls: "https://x-k3s-m-3.home.example:2380"
      """;

  private static final String OWN = "192.168.7.13";
  private static final String ANSWER = "run/etcd-bootstrap/own-address";
  private static final String OTHER =
      "Unicast reply from 192.168.7.13 [dc:a6:32:00:00:01] 0.5ms\\n";

  /** Variables of ifup, as busybox and ifupdown-ng set them. */
  private static final Map<String, String> BUSYBOX = Map.of("IFACE", "eth0", "IF_ADDRESS", OWN);

  private static final Map<String, String> IFUPDOWN_NG =
      Map.of(
          "IFACE",
          "eth0",
          "IF_ADDRESS",
          "10.0.0.3/24",
          "IF_ADDRESSES",
          "10.0.0.3/24 %s/24 ".formatted(OWN));

  @TempDir private Path root;
  private Path bin;
  private Path commands;

  private record Finished(int status, String output) {}

  @BeforeEach
  void hasAnAddress() throws Exception {
    commands = Applets.install(root).orElse(Path.of("/usr/bin"));
    bin = Files.createDirectory(root.resolve("bin"));
    write("etc/etcd/conf.yml", WITH_DOMAIN);
    write("var/lib/etcd-bootstrap/install.yml", "");
    write("run/etcd-bootstrap/first/x", "");
    command(
        "ip",
        """
        case $1 in
          route) echo 'default via 192.168.7.1 dev eth0' ;;
          link) echo "$*" >>%s/asked ;;
          *) echo '2: eth0    inet 192.168.7.13/24 scope global eth0' ;;
        esac"""
            .formatted(root));
    answers("''");
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
  }

  private void command(String name, String text) throws IOException {
    Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + text + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  /** Lets machines in the network answer, depending on the address that is asked for. */
  private void answers(String printed) throws IOException {
    command("arping", "echo \"$*\" >>%s/asked; printf %s; exit 1".formatted(root, printed));
  }

  private void anotherMachineHasTheAddress() throws IOException {
    answers("\"$([ \"$8\" != 192.168.7.13 ] || printf '%s')\"".formatted(OTHER));
  }

  private List<String> asked() throws IOException {
    return Files.readAllLines(root.resolve("asked"));
  }

  /** Runs the script as the service does, without variables, or as ifup does. */
  private Finished run(Map<String, String> variables, String... arguments) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            commands.resolve("sh").toString(), Path.of("..", "openrc", "etcd-address").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().putAll(variables);
    builder.environment().put("PATH", bin + ":" + commands);
    builder.environment().put("ETCD_ADDRESS_ROOT", root.toString());
    builder.environment().putIfAbsent("ETCD_ADDRESS_HEAD_START", "0");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes());
    return new Finished(process.waitFor(), output);
  }

  @Test
  void keepsSilentIfAnotherMachineHasTheAddress() throws Exception {
    for (Map<String, String> ifup : List.of(BUSYBOX, IFUPDOWN_NG)) {
      Files.deleteIfExists(root.resolve("asked"));
      anotherMachineHasTheAddress();

      assertThat(run(ifup)).isEqualTo(new Finished(0, ""));

      assertThat(asked())
          .startsWith("link set eth0 up arp on", "-D -c 1 -w 1 -I eth0 192.168.7.13")
          .endsWith("link set eth0 arp off");
      // The other machine may be off by now, but this one is not in the network.
      answers("''");
      Finished refused = run(Map.of());
      assertThat(refused.status()).isEqualTo(1);
      assertThat(refused.output())
          .isEqualTo(
              "etcd-run: not starting etcd: another machine (dc:a6:32:00:00:01) has the address"
                  + " 192.168.7.13, so this Pi keeps silent; switch this Pi off if that one has"
                  + " replaced it; otherwise give that machine another address, and restart this"
                  + " Pi\n");

      assertThat(run(ifup).status()).isZero();
      assertThat(asked())
          .as("a restart")
          .endsWith("link set eth0 up arp on", "-D -c 1 -w 1 -I eth0 192.168.7.13");
      assertThat(run(Map.of()).status()).isZero();
    }
  }

  /** The fake `sleep` lets etcd log a line, and stops the service before the second round. */
  @ParameterizedTest
  @CsvSource({"true, true, etcd", "true, true, service", "true, false, etcd", "false, true, etcd"})
  void fallsSilentOnlyIfRemovedAndReplaced(boolean isRemoved, boolean isReplaced, String name)
      throws Exception {
    String log = "var/log/etcd/" + name + ".log";
    write(
        "etc/etcd/conf.yml",
        WITH_DOMAIN + (name.equals("etcd") ? "log-outputs: [/" + log + "]" : ""));
    String removal = "the member has been permanently removed from the cluster";
    write(log, removal + " (an earlier member)\n");
    write("asked", "");
    Path started = Files.createDirectories(root.resolve("run/openrc/started")).resolve("etcd");
    Files.createSymbolicLink(started, root);
    String sleep = "cd %s; [ ! -e slept ] || rm %s; touch slept; echo %s >>" + log;
    command("sleep", sleep.formatted(root, started, isRemoved ? removal : "elected"));
    command("logger", "true");
    if (isReplaced) {
      anotherMachineHasTheAddress();
    }

    run(Map.of(), "watch");

    assertThat(asked().contains("link set eth0 arp off")).isEqualTo(isRemoved && isReplaced);
  }

  @Test
  void namesAnotherMachineButNotItsOwnInterfaceInCapitals() throws Exception {
    anotherMachineHasTheAddress();
    assertThat(run(Map.of(), "other")).isEqualTo(new Finished(0, "dc:a6:32:00:00:01\n"));

    write("sys/class/net/wlan0/address", "dc:a6:32:00:00:01\n");
    answers("\"$([ \"$8\" != %s ] || printf '%s')\"".formatted(OWN, OTHER.replace("dc:a", "DC:A")));
    assertThat(run(Map.of(), "other")).isEqualTo(new Finished(0, ""));
  }

  /** It has no settings of etcd, and no service that would say why. */
  @Test
  void anAgentKeepsSilentToo() throws Exception {
    Files.delete(root.resolve("etc/etcd/conf.yml"));
    anotherMachineHasTheAddress();
    for (String address : List.of(OWN, "fd00::7:13/64 %s/24".formatted(OWN))) {
      Finished ended = run(Map.of("IFACE", "eth0", "IF_ADDRESS", address));

      assertThat(ended.status()).isZero();
      assertThat(ended.output())
          .startsWith("etcd-address: another machine (dc:a6:32:00:00:01) " + Phrases.HAS_ADDRESS)
          .contains(" 192.168.7.13, " + Phrases.SO_THIS_PI_KEEPS_SILENT);
      assertThat(asked())
          .startsWith("link set eth0 up arp on", "-D -c 1 -w 1 -I eth0 192.168.7.13")
          .endsWith("link set eth0 arp off");
      Files.delete(root.resolve("asked"));
    }
    answers("''");
    assertThat(run(BUSYBOX)).isEqualTo(new Finished(0, ""));
    assertThat(asked()).doesNotContain("link set eth0 arp off");
    Files.delete(root.resolve("asked"));

    run(Map.of("IFACE", "lo", "IF_ADDRESS", "127.0.0.1/8"));
    run(Map.of("IFACE", "eth0"));
    assertThat(root.resolve("asked")).as("its address comes from the router").doesNotExist();
  }

  /** After a power cut, the Pi that has replaced this one starts at the same moment. */
  @Test
  void letsTheOtherMachineGoFirstIfItWasThereBefore() throws Exception {
    anotherMachineHasTheAddress();
    run(BUSYBOX);
    command("sleep", "echo slept $1 >>%s/asked".formatted(root));
    answers("''");

    run(BUSYBOX);
    assertThat(asked())
        .containsSubsequence(
            "link set eth0 arp off", "slept 0", "-D -c 1 -w 1 -I eth0 192.168.7.13");
    Files.delete(root.resolve("asked"));
    run(BUSYBOX);
    assertThat(asked()).doesNotContain("slept 0");
  }

  @Test
  void asksAboutNoOtherAddress() throws Exception {
    run(Map.of("IFACE", "lo"));
    run(Map.of("IFACE", "wlan0", "IF_ADDRESS", "192.168.7.130/24"));
    assertThat(root.resolve("asked")).doesNotExist();
  }

  /** The address may come from the router, or the switch may have been too slow for ifup. */
  @Test
  void startsNoEtcdBesideAnotherMachine() throws Exception {
    anotherMachineHasTheAddress();
    Finished refused = run(Map.of());
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.output())
        .contains("another machine (dc:a6:32:00:00:01) has the address 192.168.7.13; switch this");
  }

  @Test
  void theServiceAsksOnceAfterABoot() throws Exception {
    assertThat(run(Map.of())).isEqualTo(new Finished(0, ""));
    assertThat(run(Map.of())).isEqualTo(new Finished(0, ""));
    assertThat(asked()).containsExactly("-D -c 1 -w 1 -I eth0 192.168.7.13");
  }

  /** Some answer for every address, and some only within their network. */
  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.1", "192.168.7.1"})
  void believesNoRouterThatAnswersForOthers(String asked) throws Exception {
    answers("\"$(case $8 in %s | 192.168.7.13) printf '%s' ;; esac)\"".formatted(asked, OTHER));
    assertThat(run(Map.of()).status()).isZero();
    run(BUSYBOX);
    assertThat(asked()).doesNotContain("link set eth0 arp off");
  }

  /** The cable and the Wi-Fi of this host are in the same network. */
  @Test
  void isNoOtherMachineItself() throws Exception {
    anotherMachineHasTheAddress();
    write("sys/class/net/wlan0/address", "dc:a6:32:00:00:01\n");
    assertThat(run(Map.of()).status()).isZero();
  }

  @Test
  void whateverIsMissingKeepsNoHostOffItsNetwork() throws Exception {
    command("arping", "echo 'interface eth0 not found'; exit 2");
    assertGoesOn();
    command("ip", "exit 127");
    assertGoesOn();
    Files.delete(root.resolve("etc/etcd/conf.yml"));
    assertGoesOn();
  }

  private void assertGoesOn() throws Exception {
    assertThat(run(BUSYBOX)).isEqualTo(new Finished(0, ""));
    assertThat(run(Map.of())).isEqualTo(new Finished(0, ""));
    assertThat(root.resolve("asked")).content().doesNotContain("arp off");
    Files.deleteIfExists(root.resolve(ANSWER));
  }
}
