package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.program.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The script that gives K3s what Alpine lacks, on a server whose K3s has chosen legacy iptables.
 */
@Needs(Needs.BUSYBOX)
@Tag(TestClasses.SLOW)
class K3sNeedsScriptTest {
  private static final String AUX = "var/lib/rancher/k3s/data/abc/bin/aux/";
  private static final String MOUNTS = "proc/self/mountinfo";
  private static final String LOG = "var/log/k3s.log";
  private static final String NFTABLES = "nftables in place of legacy iptables";

  private ScriptHost host;
  private Path script;

  @BeforeEach
  void aServerOfAnEarlierVersion(@TempDir Path folder) throws Exception {
    host = new ScriptHost(folder);
    script = host.put("k3s-needs", Program.k3sNeedsScript().content().text());
    host.put("etc/init.d/k3s", "command_args=server\n");
    host.put("etc/runlevels/default/crond", "");
    host.put(MOUNTS, "21 1 179:2 / / rw,relatime - ext4 /dev/mmcblk0p2 rw\n");
    host.command("mount", "sed -i 's/ - / shared:1 - /' " + host.root.resolve(MOUNTS));
    host.command("modprobe", "true");
    bringIptables(AUX);
  }

  private void bringIptables(String aux) throws IOException {
    Path legacy = host.put(aux + "xtables-legacy-multi", "#!/bin/sh\ncat " + host.root + "/rules");
    assertThat(legacy.toFile().setExecutable(true)).isTrue();
    for (String name : new String[] {"iptables", "ip6tables-restore", "iptables-legacy-save"}) {
      Files.createSymbolicLink(host.root.resolve(aux + name), legacy.getFileName());
    }
  }

  private String run(String action) {
    return host.run("sh %s %s".formatted(script, action));
  }

  private String link(String name) throws IOException {
    return Files.readSymbolicLink(host.root.resolve(name)).toString();
  }

  private void runsWithOpenFiles(int limit) throws IOException {
    host.put("run/openrc/options/k3s/child_pid", "20");
    host.put("proc/20/status", "Name:\tk3s-server\nPPid:\t10\n");
    host.put("proc/10/limits", "Max open files   %d   4096   files\n".formatted(limit));
  }

  @Test
  void meetsAllNeedsOfAK3sThatHasNoRules() throws IOException {
    assertThat(run("check").lines()).hasSize(4).allMatch(line -> line.startsWith("missing "));

    assertThat(run("meet")).isEmpty();

    assertThat(link(AUX + "iptables")).isEqualTo("xtables-nft-multi");
    assertThat(link(AUX + "ip6tables-restore")).isEqualTo("xtables-nft-multi");
    assertThat(link(AUX + "iptables-legacy-save")).isEqualTo("xtables-legacy-multi");
    assertThat(host.root.resolve(MOUNTS)).content().contains("shared:1");
  }

  @Test
  void keepsLegacyRulesUntilThePiHasRestarted() throws IOException {
    Path rules = host.put("rules", ":KUBE-SERVICES - [0:0]\n");
    runsWithOpenFiles(100);

    assertThat(run("meet").lines())
        .containsExactly("deferred " + NFTABLES, "deferred a higher limit of open files");
    assertThat(run("start")).contains("export IPTABLES_MODE=legacy\n");
    assertThat(link(AUX + "iptables")).isEqualTo("xtables-legacy-multi");

    Files.delete(rules);
    assertThat(run("start"))
        .contains("export IPTABLES_MODE=nft\n")
        .containsPattern("ulimit -n \\d+");
    assertThat(link(AUX + "iptables")).isEqualTo("xtables-nft-multi");
  }

  @Test
  void findsTheIptablesOfAnAgentWithAnotherDataFolder() throws IOException {
    host.put("etc/init.d/k3s-agent", "command_args='agent --data-dir /mnt/ssd'\n");
    bringIptables("mnt/ssd/data/abc/bin/aux/");

    run("start");

    assertThat(link("mnt/ssd/data/abc/bin/aux/iptables")).isEqualTo("xtables-nft-multi");
  }

  @Test
  void staysWithLegacyIptablesOnAKernelWithoutNftables() throws IOException {
    host.command("modprobe", "false");

    assertThat(run("check")).doesNotContain(NFTABLES);
    assertThat(run("start")).contains("IPTABLES_MODE=legacy");
  }

  @Test
  void prefersTheIptablesOfK3sOnlyIfTheKernelRefusesTheOwners() throws IOException {
    host.command("iptables", "true");
    assertThat(run("start")).doesNotContain("PATH=");

    host.command("iptables", "exit 3");
    assertThat(run("start")).contains("/var/lib/rancher/k3s/data/current/bin/aux':$PATH");
  }

  @Test
  void leavesWhatTheOwnerHasSet() throws IOException {
    String own = "export IPTABLES_MODE=legacy\nrc_ulimit=\"-c 0 -n 100\"\n";
    Path settings = host.put("etc/conf.d/k3s", own);
    runsWithOpenFiles(100);

    assertThat(run("meet")).isEmpty();

    assertThat(run("start")).doesNotContain("IPTABLES_MODE");
    assertThat(link(AUX + "iptables")).isEqualTo("xtables-legacy-multi");
    assertThat(settings).hasContent(own);
  }

  @Test
  void namesANeedThatItCannotMeet() throws IOException {
    host.command("mount", "false");

    assertThat(run("meet")).isEqualTo("missing / as a shared mount");
  }

  /** Starts K3s as OpenRC does, and returns what that prints. */
  private String start(String shell) {
    return host.run(
        "sh -c 'eval \"$(sh %s start)\"; echo started' /lib/rc/sh/%s 2>&1; true"
            .formatted(script, shell));
  }

  @ParameterizedTest
  @CsvSource({
    "/var/lib/rancher/, true",
    "/var, true",
    "/var/lib/rancher/k3s/my\\040storage, true",
    "/var/lib/ranch, false",
    "/media/usb, false",
    "/, false"
  })
  void k3sStartsOnlyWithTheDisksOfItsFolder(String point, boolean isNeeded) throws IOException {
    host.put(LOG, "");
    host.put("etc/fstab", "#LABEL=old /var/lib ext4\nLABEL=ssd %s ext4 nofail".formatted(point));

    assertThat(start("openrc-run.sh")).contains(isNeeded ? "which is not mounted" : "started");
    assertThat(start("openrc-run.sh").contains("started")).isNotEqualTo(isNeeded);
    assertThat(run("check").contains("blocked /etc/fstab")).isEqualTo(isNeeded);
    assertThat(start("gendepends.sh")).endsWith("started");

    host.put(
        MOUNTS, "30 21 8:1 / %s rw - ext4 /dev/sda1 rw\n".formatted(point.replaceAll("/$", "")));
    assertThat(start("openrc-run.sh")).isEqualTo("started");
  }

  @ParameterizedTest
  @CsvSource({
    "etc/init.d/k3s, command_args=\"server --default-local-storage-path /srv/volumes\"",
    "etc/rancher/k3s/config.yaml, '  \"default-local-storage-path\":\t/srv/volumes/ # SSD'",
    "etc/etcd-bootstrap/volumes/settings, storage /srv/volumes"
  })
  void aMissingDiskOfTheVolumesKeepsK3sFromStartingButNotFromStopping(String file, String setting)
      throws IOException {
    host.put(LOG, "");
    host.put("etc/fstab", "LABEL=ssd /srv ext4 nofail");
    host.put(file, setting + "\n");
    assertThat(start("openrc-run.sh")).contains("a disk for /srv,").doesNotContain("started");

    Path stopping = Files.createDirectories(host.root.resolve("run/openrc/stopping"));
    Files.createSymbolicLink(stopping.resolve("k3s"), Path.of("/etc/init.d/k3s"));
    assertThat(start("openrc-run.sh")).isEqualTo("started");
  }

  @Test
  void aLinkToADiskThatIsAwayKeepsK3sFromStarting() throws IOException {
    host.put(LOG, "");
    host.put("etc/init.d/k3s", "command_args='server --data-dir /srv/link/k3s'\n");
    Files.createDirectory(host.root.resolve("srv"));
    Files.createSymbolicLink(host.root.resolve("srv/link"), Path.of("../mnt/ssd/rancher"));
    assertThat(start("openrc-run.sh")).contains("/srv/link is a link to").doesNotContain("started");

    host.put("mnt/ssd/rancher/on-the-card", "");
    host.put("etc/fstab", "LABEL=ssd /mnt/ssd ext4 nofail 0 0\n");
    assertThat(start("openrc-run.sh")).contains("a disk for /mnt/ssd").doesNotContain("started");
  }

  @Test
  void rotatesOnlyALargeLogAndKeepsItsEnd() throws IOException {
    Path log = host.put(LOG, "small\n");
    run("");
    assertThat(log).hasContent("small");

    host.put(LOG, "x".repeat(11 << 20) + "\nlast\n");
    run("");

    assertThat(log).isEmptyFile();
    assertThat(host.run("zcat %s.old.gz | tail -n 1".formatted(log))).isEqualTo("last");
  }

  @Test
  void truncatesTheLogOnAFullCard() throws IOException {
    Path log = host.put(LOG, "x".repeat(11 << 20));
    host.command("gzip", "false");

    run("");

    assertThat(log).isEmptyFile();
    assertThat(host.root.resolve(LOG + ".old.gz")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "meet, '', '', nft",
    "start, :KUBE-SERVICES, '', legacy",
    "meet, '', export IPTABLES_MODE=\"legacy\", legacy",
    "start, :KUBE-SERVICES, IPTABLES_MODE=nft, nft",
    "start, '', # IPTABLES_MODE=legacy, nft"
  })
  void tellsEachCommandOfK3sTheKindOfIptables(
      String action, String rules, String setting, String kind) throws IOException {
    host.put("rules", rules + "\n");
    host.put("etc/conf.d/k3s", setting + "\n");

    run(action);

    assertThat(link("etc/alternatives/iptables")).isEqualTo("xtables-%s-multi", kind);
  }

  @Test
  void keepsTheOwnersLinkForIptables() throws IOException {
    Path folder = Files.createDirectories(host.root.resolve("etc/alternatives"));
    Files.createSymbolicLink(folder.resolve("iptables"), Path.of("/sbin/iptables-legacy"));

    run("meet");

    assertThat(link("etc/alternatives/iptables")).isEqualTo("/sbin/iptables-legacy");
  }

  @ParameterizedTest
  @CsvSource({"stop, true, killed -KILL 20", "start, true, killed -KILL 20", "stop, gone, ''"})
  void killsOnlyAK3sThatOutlivesItsService(String action, String eachSecond, String killed)
      throws IOException {
    host.put("run/openrc/options/k3s/child_pid", "20");
    Path status = host.put("proc/20/status", "State:\tT (stopped)\n");
    Path stopping = Files.createDirectories(host.root.resolve("run/openrc/stopping"));
    Files.createSymbolicLink(stopping.resolve("k3s"), Path.of("/etc/init.d/k3s"));
    String service =
        "gone() { rm -f %s; }; sleep() { %s; }; kill() { echo killed \"$@\"; gone; }\n%s\nstop_post";

    assertThat(host.run(service.formatted(status, eachSecond, run(action)))).isEqualTo(killed);
  }
}
