package io.github.etcdbootstrap.core.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.text.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Needs(Needs.LINUX)
class OptionChangeTest {
  private static List<K3sOption> options(String line) {
    return K3sOption.parse(Shell.split(line == null ? "" : line));
  }

  /** Returns the change of a server whose options all others have too. */
  private static OptionChange change(String before, String typed) {
    return OptionChange.of(options(before), options(typed), options(before));
  }

  @Test
  void anotherSpellingIsNoChange() {
    String before = "--disable traefik,servicelb --debug=true -d /mnt/k3s";
    String typed = "--data-dir=/mnt/k3s --disable=servicelb -debug --disable traefik";
    assertThat(change(before, typed).isEmpty()).isTrue();
  }

  @Test
  void aDefaultIsNeitherAddedNorRemoved() {
    String defaults =
        "--flannel-backend=vxlan --cluster-cidr=10.42.0.0/16 --service-cidr 10.43.0.0/16"
            + " -d /var/lib/rancher/k3s/ --secrets-encryption=false --tls-san-security=true";

    assertThat(change("--debug", defaults + " --debug").isEmpty()).isTrue();
    assertThat(change(defaults + " --debug", "--debug").isEmpty()).isTrue();
    assertThat(change("", "--tls-san-security=false").isEmpty()).isFalse();
  }

  @Test
  void keepsSecretsAndWhatBelongsToOnePi() {
    String own =
        "--agent-token=a --token-file=/t --etcd-s3-secret-key=b --datastore-cafile=/ca"
            + " --node-name=one --node-ip=192.168.7.11 --data-dir=/mnt/k3s --node-label=disk=ssd";
    List<K3sOption> common = options("--disable traefik --node-label a=b");
    List<K3sOption> before = options(own + " --disable traefik --node-label a=b");

    OptionChange change = OptionChange.of(before, options("--debug --node-label c=d"), common);

    assertThat(change.after()).isEqualTo(options(own + " --debug --node-label c=d"));
    assertThat(change.removed()).isEqualTo(common);
    assertThat(change.refusals()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--data-dir /mnt/k3s | --debug | leaves out --data-dir=/mnt/k3s",
        "-d /mnt/k3s | --data-dir /mnt/ssd | changes --data-dir=/mnt/k3s",
        "--default-local-storage-path /v | | leaves out --default-local-storage-path=/v",
        "--secrets-encryption | | leaves out --secrets-encryption",
        "--secrets-encryption | --secrets-encryption=false | changes --secrets-encryption",
        "| --secrets-encryption | adds --secrets-encryption",
        "--node-name one | --node-name two | changes --node-name=one",
        "--flannel-backend host-gw | --flannel-backend vxlan | changes --flannel-backend=host-gw",
        "-d /k | -d /k --default-local-storage-path /var/lib/rancher/k3s/storage | adds --default-local-storage-path=/var/lib/rancher/k3s/storage",
        "| --with-node-id | adds --with-node-id",
        "--agent-token swordfish | --agent-token swordtail | changes --agent-token=<hidden>",
        "| --cluster-cidr 10.52.0.0/16 | adds --cluster-cidr=10.52.0.0/16",
        "--service-cidr 10.53.0.0/16 | | leaves out --service-cidr=10.53.0.0/16",
        "| --flannel-backend host-gw | adds --flannel-backend=host-gw",
        "| --cluster-reset | adds --cluster-reset",
        "| --kube-apiserver-arg --etcd-prefix=/x | adds --kube-apiserver-arg=--etcd-prefix=/x",
        "--kubelet-arg root-dir=/k | --kubelet-arg v=2 | leaves out --kubelet-arg=root-dir=/k"
      })
  void refusesWhatCannotChange(String before, String typed, String reason) {
    assertThat(change(before, typed).refusals())
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.reason()).contains(" " + reason + ", "))
        .satisfies(refusal -> assertThat(refusal.toString()).doesNotContain("sword"));
  }

  /** These have the names of options of K3s that cannot change. */
  @Test
  void acceptsTheSettingsFileOfAComponent() {
    assertThat(
            change("", "--kubelet-arg config=/etc/k.yaml --kube-scheduler-arg config=/s")
                .refusals())
        .isEmpty();
  }

  @Test
  void saysWhatDisableDeletes() {
    assertThat(OptionEffects.of(options("--disable traefik,mine"), List.of()))
        .satisfiesExactly(
            line -> assertThat(line).contains("--disable=traefik deletes", "IngressRoutes"),
            line -> assertThat(line).contains("--disable=mine deletes all that the manifest"),
            line -> assertThat(line).contains("does not bring back"));
    assertThat(OptionEffects.of(options("--debug"), options("--disable traefik"))).isEmpty();
  }

  private static final String SCRIPT =
      """
      name=k3s
      command_args="server \\
      \t'--disable' \\
      \t'traefik' \\
          >>/var/log/k3s.log 2>&1"
      respawn_delay=5
      """;

  /** OpenRC sources the script, and then evaluates the arguments. */
  @Test
  void theShellReadsEachValueAsItWasTyped() {
    String value = "a'b\"c$HOME`id`\\d;e>f";
    List<K3sOption> typed = List.of(new K3sOption("kubelet-arg", Optional.of(value)));
    String text = new ServiceScript(SCRIPT, "").with(typed).orElseThrow().text();

    String print = "eval \"set -- ${command_args%%>>*}\"; printf '%s\\n' \"$@\"";
    assertThat(
            Commands.ofUser(Map.of())
                .run(Duration.ofMinutes(1), "sh", "-c", text + print)
                .out()
                .lines())
        .containsExactly("server", "--kubelet-arg=" + value);
    assertThat(text)
        .startsWith("name=k3s\n")
        .endsWith(">>/var/log/k3s.log 2>&1\"\nrespawn_delay=5\n");
  }

  @Test
  void onlyRootReadsAServiceWithASecret() {
    ServiceScript script = new ServiceScript(SCRIPT, "");
    assertThat(script.with(options("--vpn-auth x")).orElseThrow().file().ownership().mode())
        .isEqualTo(0700);
    assertThat(script.with(List.of()).orElseThrow().file().ownership().mode()).isEqualTo(0755);
  }

  @Test
  void writesNoServiceThatWouldHaveOtherOptions() {
    String ofPackage = "command_args=\"${K3S_EXEC} ${K3S_OPTS} >>/var/log/k3s.log 2>&1\"";
    assertThat(new ServiceScript(ofPackage, "K3S_EXEC=server").with(options("--debug"))).isEmpty();
    assertThat(new ServiceScript(SCRIPT, "").with(options("--log 'a>>b'"))).isEmpty();
  }
}
