package io.github.etcdbootstrap.member.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Observer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The function `etcdctl` in /etc/profile.d/etcd.sh. The real etcdctl refuses a flag if its variable
 * is set too.
 */
@Needs(Needs.LINUX)
class EtcdctlInAShellTest {
  @TempDir private Path folder;

  @BeforeEach
  void makeFiles() throws Exception {
    FakeWorld world = new FakeWorld(ExampleCluster.config());
    Facts facts = new Observer(world.world(), world.config, RunOptions.NONE).observe();
    DesiredState desired = DesiredState.of(world.config, facts, ExampleCluster.SERVICE_FILES);
    Files.writeString(folder.resolve("client-key.pem"), "key");
    Files.writeString(
        folder.resolve("profile"),
        desired.file(Layout.PROFILE).content().text().replace("/etc/etcd", folder.toString()));
    Path program = folder.resolve("etcdctl");
    Files.writeString(program, "#!/bin/sh\nenv | sed -n 's/^ETCDCTL_//p' | sort\necho \"$@\"\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    Path wrapper = Files.createDirectory(folder.resolve("bin")).resolve("etcdctl");
    Files.writeString(
        wrapper,
        Files.readString(Path.of("src/main/sh/bin/etcdctl"))
            .replace("/usr/local/lib/etcd/current", folder.toString())
            .replace("/etc/profile.d/etcd.sh", folder + "/profile"));
    assertThat(wrapper.toFile().setExecutable(true)).isTrue();
  }

  /** A script inherits the variables, or none from cron, and never the function. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "get a",
        "snapshot save a.db",
        "--endpoints=https://x:2379 --cacert=a --cert=b --key=c snapshot save a.db",
        "--cert b get 'a  b'"
      })
  void aLineWorksInAScriptAsWhenTyped(String arguments) throws Exception {
    List<String> typed = shell("etcdctl " + arguments);

    assertThat(shell(folder + "/bin/etcdctl " + arguments)).isEqualTo(typed);
    assertThat(shell("env -i PATH=$PATH " + folder + "/bin/etcdctl " + arguments)).isEqualTo(typed);
  }

  @Test
  void aScriptKeepsItsOwnSettings() throws Exception {
    String own = "env -i PATH=$PATH ETCDCTL_CACERT=other.pem ETCDCTL_ENDPOINTS=x:2379 ";

    assertThat(shell(own + folder + "/bin/etcdctl snapshot save a.db"))
        .containsExactly("CACERT=other.pem", "ENDPOINTS=x:2379", "snapshot save a.db");
  }

  /** Otherwise `timeout` would end only the wrapper. */
  @Test
  void etcdctlTakesThePlaceOfItsWrapper() throws Exception {
    Files.writeString(folder.resolve("etcdctl"), "#!/bin/sh\necho $$\n");

    List<String> ids = shell(folder + "/bin/etcdctl watch a & wait; echo $!");

    assertThat(ids).hasSize(2).containsOnly(ids.get(0));
  }

  @Test
  void withoutFlagsEtcdctlUsesTheVariables() throws Exception {
    assertThat(shell("etcdctl get a"))
        .containsExactly(
            "API=3",
            "CACERT=/etc/etcd/ca.pem",
            "CERT=/etc/etcd/client.pem",
            "ENDPOINTS=https://192.168.7.11:2379,https://192.168.7.12:2379,https://192.168.7.13:2379",
            "KEY=/etc/etcd/client-key.pem",
            "get a");
  }

  /** A snapshot can come from only one member. A flag names another one. */
  @Test
  void aSnapshotComesFromThisMember() throws Exception {
    assertThat(shell("etcdctl snapshot save /root/a.db"))
        .contains("ENDPOINTS=https://192.168.7.11:2379");
    assertThat(shell("etcdctl --endpoints x snapshot save a.db"))
        .noneMatch(line -> line.startsWith("ENDPOINTS="));
  }

  /** Alpine's setup-proxy writes proxy.sh, which is read after etcd.sh. */
  @Test
  void membersAreNotAskedThroughAProxy() throws Exception {
    String members = "192.168.7.11,192.168.7.12,192.168.7.13";
    String asked = "env() { command env | grep -i ^no_proxy | sort; }; ";
    Files.writeString(folder.resolve("etcdctl"), "#!/bin/sh\nenv | sed -n 's/^NO_PROXY=//p'\n");
    assertThat(shell(asked + "env")).containsExactly("no_proxy=" + members);
    assertThat(shell("export no_proxy=lan; etcdctl get a")).containsExactly("lan," + members);
    assertThat(shell("export NO_PROXY=lan; etcdctl get a")).containsExactly("lan," + members);
    assertThat(shell("export no_proxy=lan; . %s/profile; %senv".formatted(folder, asked)))
        .containsExactly("no_proxy=lan," + members);
  }

  @Test
  void aFlagReplacesItsVariable() throws Exception {
    assertThat(shell("etcdctl --endpoints=https://x:2379 --cert /x.pem get 'a  b'"))
        .containsExactly(
            "API=3",
            "CACERT=/etc/etcd/ca.pem",
            "KEY=/etc/etcd/client-key.pem",
            "--endpoints=https://x:2379 --cert /x.pem get a  b");
  }

  /**
   * The user that setup-alpine creates cannot read the key. doas drops the variables, so etcdctl
   * would ask 127.0.0.1.
   */
  @Test
  void tellsAUserWhoCannotReadTheKeyWhatToDo() throws Exception {
    Files.delete(folder.resolve("client-key.pem"));
    assertThat(shell("etcdctl get a || echo $?"))
        .containsExactly(
            "etcdctl: /etc/etcd/client-key.pem cannot be read. On a member, only root can:"
                + " doas sh -l, then try again",
            "1");
    assertThat(shell("etcdctl --key x get a")).contains("--key x get a");
  }

  /** The owner's scripts rely on the variables. */
  @Test
  void theVariablesStayExported() throws Exception {
    assertThat(shell("etcdctl --key=x --cacert x >/dev/null; env | grep -c ETCDCTL_"))
        .containsExactly("5");
  }

  private List<String> shell(String line) throws Exception {
    String script = ". %1$s/profile; PATH=%1$s:$PATH; %2$s".formatted(folder, line);
    Process shell =
        new ProcessBuilder("env", "-i", "PATH=/usr/bin:/bin", "sh", "-eu", "-c", script)
            .redirectErrorStream(true)
            .start();
    return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        .lines()
        .map(said -> said.replace(folder.toString(), "/etc/etcd"))
        .toList();
  }
}
