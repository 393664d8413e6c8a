package io.github.etcdbootstrap.owner.up.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsRulesTest {
  @TempDir private Path seed;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/etc/shadow",
        "/etc/passwd-",
        "/etc/ssh/sshd_config.d/a.conf",
        "/home/pi/.ssh/authorized_keys",
        "/etc/network/interfaces",
        "/etc/fstab",
        "/boot/config.txt",
        "/etc/etcd/ca.pem",
        "/etc/etcd-bootstrap/seed/client-key.pem",
        "/var/lib/etcd/member/wal/0.wal",
        "/etc/rancher/node/password",
        "/etc/rancher/k3s/k3s.yaml",
        "/etc/rancher/k3s/config.yaml.d/etcd.yaml",
        "/etc/rancher/k3s/config.yaml.d/zz-toleration.yaml",
        "/var/lib/rancher/k3s/server/manifests/coredns.yaml",
        "/var/lib/rancher/k3s/server/static/charts/traefik-crd-38.0.201+up38.0.2.tgz",
        "/var/lib/rancher/k3s/server/tls-1700000000/a",
        "/var/lib/rancher/k3s/server.aside/cred/passwd",
        "/var/lib/rancher/k3s.aside/server/tls/server-ca.key",
        "/root/backup/agent/client-kubelet.key",
        "/etc/rancher/k3s/config.yaml.d/etcd.yaml.bak",
        "/mnt/k3s/server/token",
        "/var/lib/rancher/k3s/agent/etc/containerd/config.toml",
        "/usr/local/bin/etcd-bootstrap",
        "/etc/periodic/hourly/etcd-snapshot",
        "/etc/rancher/../shadow",
        "etc/motd",
        "/etc//shadow"
      })
  void neverKeeps(String path) {
    assertThat(PathRules.PLAIN.mayKeep(path)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/etc/rancher/k3s/registries.yaml",
        "/etc/rancher/k3s/config.yaml.d/own.yaml",
        "/etc/sshguard.conf",
        "/etc/periodic/daily/etcd-offsite",
        "/etc/periodic/daily/etcd-snapshot",
        "/usr/local/bin/k3s-prune.sh",
        "/opt/home/server/db/schema.sql",
        "/opt/home/server/tls/server.key",
        "/opt/home/agent/etc/agent.yaml",
        "/var/lib/rancher/k3s/agent/own.conf",
        "/usr/local/bin/tell-me",
        "/var/lib/rancher/k3s/server/manifests/traefik-config.yaml",
        "/var/lib/rancher/k3s/server/manifests/traefik.yaml.skip",
        "/var/lib/rancher/k3s/agent/etc/containerd/config.toml.tmpl",
        "/root/my $(notes)"
      })
  void keeps(String path) {
    assertThat(PathRules.PLAIN.mayKeep(path)).isTrue();
    assertThat(PathRules.PLAIN.isNotTheOwners(path)).isFalse();
  }

  @Test
  void knowsEachCronJobOfThisProgram() throws IOException {
    Pattern job = Pattern.compile("/etc/periodic/\\w+/[\\w-]+");
    Set<String> jobs = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        job.matcher(Files.readString(file)).results().forEach(found -> jobs.add(found.group()));
      }
    }

    assertThat(jobs).isNotEmpty().allMatch(PathRules.PLAIN::isNotTheOwners);
  }

  @Test
  void readsTheOwnersListAsWindowsSavesIt() throws IOException {
    String list =
        "\uFEFF# mine\r\n/etc/motd  # why\r\n \"/opt/my tools/\" \r\n/etc/shadow\r\n~/.profile\r\n/etc/fstab\r\n";
    Files.write(seed.resolve("pi-files"), list.getBytes(StandardCharsets.UTF_16LE));
    Files.writeString(seed.resolve("alert"), "/usr/local/bin/tell-me --loud\n");
    Files.writeString(
        seed.resolve("volume-store"),
        "/mnt/nas\nexport RESTIC_CACERT='/root/nas.pem'\nAWS_SECRET_ACCESS_KEY=x\n");
    List<String> warnings = new ArrayList<>();

    ListedPaths paths = ListedPaths.of(OwnersFolder.at(seed.toString()), warnings::add);

    assertThat(paths.needed()).containsExactly("/usr/local/bin/tell-me", "/root/nas.pem");
    assertThat(paths.listed()).containsExactly("/etc/motd", "/opt/my tools");
    assertThat(warnings)
        .satisfiesExactly(
            first ->
                assertThat(first).contains("pi-files: /etc/shadow is not kept, since accounts"),
            second ->
                assertThat(second)
                    .contains("~/.profile " + Phrases.IS_NOT_KEPT + ", since it is not the full"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nas:/pis /mnt/nas nfs rw,fg 0 0 | nas:/pis /mnt/nas nfs rw,nofail,bg 0 0",
        "LABEL=ssd\t/var/lib/etcd ext4 noatime 0 2 | LABEL=ssd /var/lib/etcd ext4 noatime,nofail 0 0",
        "/dev/sda1 /mnt/my\\040disk ext4 | /dev/sda1 /mnt/my\\040disk ext4 defaults,nofail 0 0",
        "/dev/sda1 /var ext4 defaults 0 0 |",
        "/dev/sda1 /home ext4 defaults 0 0 |",
        "/dev/sda1 / ext4 defaults 0 0 |",
        "/dev/mmcblk0p3 /data ext4 defaults 0 0 |",
        "/swapfile none swap sw 0 0 |"
      })
  void aMountCannotHoldUpTheBoot(String line, String safe) {
    assertThat(
            Optional.of(new FstabLine(line))
                .filter(FstabLine::mayComeBack)
                .map(kept -> kept.safe().text()))
        .isEqualTo(Optional.ofNullable(safe));
  }

  @Test
  void alpinesOwnRepositoriesAreNotTheOwners() {
    List<String> own =
        List.of(
            "@testing http://mirror.lan/alpine/edge/testing", "https://example.org/own/v1.0/main");
    List<String> alpines =
        List.of(
            "/media/mmcblk0p1/apks",
            "http://mirror.lan/v3.20/main",
            "http://mirror.lan/v3.20/community",
            "http://other.lan/alpine/edge/main");

    assertThat(
            ServiceRules.ownersRepositories(Stream.concat(alpines.stream(), own.stream()).toList()))
        .isEqualTo(own);
  }

  @Test
  void aFolderGetsOneLineAndAListFitsOnAScreen() {
    List<String> names = new ArrayList<>(List.of("/etc/motd", "/opt/other/a"));
    IntStream.range(0, 180).forEach(n -> names.add("/opt/app/src/%d/main.py".formatted(n)));
    IntStream.range(0, 9).forEach(n -> names.add("fd0%d:: nas in /etc/hosts".formatted(n)));
    assertThat(SettingsText.fitted(names))
        .containsExactly(
            "/etc/motd", "/opt/other/a", "180 paths in /opt/app/src", "9 lines in /etc/hosts");

    IntStream.range(0, 99).forEach(n -> names.add("the package p" + n));
    assertThat(SettingsText.fitted(names)).hasSize(8).allMatch(line -> line.length() <= 80);
  }

  @Test
  void tokensBecomeTheCurrentOnes() {
    Content file =
        Content.of("token: old\r\nagent-token-file: /root/x\nnode-label:\n  token: mine\n");

    assertThat(
            OwnK3sSettings.withCurrentTokens(file, isAgents -> Optional.of(isAgents ? "a$1" : "s"))
                .text())
        .isEqualTo("token: \"s\"\r\nagent-token: \"a$1\"\nnode-label:\n  token: mine\n");
    assertThat(OwnK3sSettings.withCurrentTokens(file, isAgents -> Optional.empty()).text())
        .doesNotContain("old", "/root/x");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "depend() { provide net; } | true",
        "depend() { need localmount; before logger net; } | true",
        "rc_provide=firewall | true",
        "depend() { before *; } | true",
        "depend() { need firewall; } | true",
        "/sbin/ip -6 route flush all | true",
        "true && ip link set eth0 down | true",
        "IP=/sbin/ip | true",
        "iptables-restore </etc/rules | true",
        "exec /usr/sbin/nft -f /etc/rules | true",
        "depend() { need net; after firewall; } | false",
        "use iptables | false",
        "depend() { before netmount; } | false",
        "true # ip link set eth0 down | false",
        "description='Sends the ip address' | false",
        "k3s --node-ip 1.2.3.4; gzip -9 a; echo $ip a | false"
      })
  void knowsAScriptForTheNetwork(String line, boolean changesIt) {
    FileTree tree = new FileTree();
    tree.put("/etc/init.d/own", Content.of("#!/sbin/openrc-run\n" + line + "\n"));

    assertThat(ServiceRules.changeNetwork(List.of("/etc/init.d/own"), tree)).isEqualTo(changesIt);
  }

  @Test
  void findsThePathsThatATextNames() {
    String text =
        """
        server: https://example.org/a/b # /no/remark
        args: ["policy=/srv/a.yaml", "log=/srv/logs/a.log"]
        file: /srv/my file.pem
        run "${CONF:-/etc/own/../own.conf}" $HOME/not/this
        """;

    assertThat(NamedPaths.in(text))
        .contains("/srv/a.yaml", "/srv/logs", "/srv/my file.pem", "/etc/own.conf")
        .noneMatch(path -> path.matches(".*(example|remark|this|a\\.log).*"));
  }

  @Test
  void usercfgNamesNoKernelThatTheNewCardLacks() {
    assertThat(BootSettings.safe(Content.of("dtoverlay=gpio-fan\nkernel=own.img\n")).text())
        .isEqualTo("dtoverlay=gpio-fan\n# The old card had: kernel=own.img\n");
  }
}
