package io.github.etcdbootstrap.core.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.text.BadInput;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstallLineTest {
  private static InstallLine line(String version, String channel, String arguments) {
    return InstallLine.of(Optional.ofNullable(version), channel, arguments);
  }

  @Test
  void aVersionTakesPrecedenceOverTheChannel() {
    assertThat(line(null, "stable", "")).isEqualTo(InstallLine.USUAL);
    assertThat(line(null, "v1.34", ""))
        .hasToString(
            "apk add curl && curl -sfL https://get.k3s.io | INSTALL_K3S_CHANNEL=v1.34 sh -s -"
                + " server");
    assertThat(line("v1.34.2+k3s1", "latest", "").toString())
        .contains(" | INSTALL_K3S_VERSION=v1.34.2+k3s1 sh ");
    assertThat(line("v1.35.0-rc1+k3s1", "latest", "").toString()).contains("-rc1+k3s1 ");
  }

  /** People write versions in several ways. The names of images and web addresses have others. */
  @ParameterizedTest
  @CsvSource(
      ignoreLeadingAndTrailingWhitespace = false,
      value = {
        "1.34.2+k3s1,VERSION=v1.34.2+k3s1",
        " v1.34.2+k3s1 ,VERSION=v1.34.2+k3s1",
        "V1.34.2-k3s1,VERSION=v1.34.2+k3s1",
        "v1.34.2%2Bk3s1,VERSION=v1.34.2+k3s1",
        "v1.35.0-rc1-k3s2,VERSION=v1.35.0-rc1+k3s2",
        "1.34,CHANNEL=v1.34",
        "v1.34,CHANNEL=v1.34",
        "Latest ,CHANNEL=latest",
      })
  void aReleaseMayBeWrittenInSeveralWays(String typed, String release) {
    String expected = " | INSTALL_K3S_" + release + " sh ";
    assertThat(line(typed, "stable", "").toString()).contains(expected);
    assertThat(line(null, typed, "").toString()).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "server --disable traefik | --disable traefik",
        "'\"--disable traefik\" --debug' | --disable traefik --debug",
        "\u2013disable \u2018traefik\u2019 | -disable traefik",
        "--disable=servicelb,traefik --secrets-encryption | --disable=servicelb,traefik"
            + " --secrets-encryption",
        "--kubelet-arg --v=2 --debug=true --of-tomorrow x | --kubelet-arg --v=2 --debug=true"
            + " --of-tomorrow x",
        "--of-tomorrow --disable my-own,traefik | --of-tomorrow --disable my-own,traefik",
      })
  void acceptsArgumentsThatK3sReads(String typed, String expected) {
    assertThat(line(null, "stable", typed).toString()).endsWith(" server " + expected);
  }

  /** K3s would ignore everything after them, or not start. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--disable servicelb traefik --tls-san x | : traefik belongs to no option, | write"
            + " --disable servicelb,traefik",
        "--disable=servicelb, traefik | : traefik belongs | write --disable=servicelb,traefik",
        "--node-label a=b c=d | : c=d belongs | write --node-label a=b --node-label c=d",
        "--disable traefik tls-san x | : tls-san belongs | write --tls-san",
        "--node-name x tls-san y | : tls-san belongs | write --tls-san",
        "--secrets-encryption true | ' --secrets-encryption takes no value,' | write"
            + " --secrets-encryption=true",
        "--debug traefik | ' --debug takes no value,' | remove what follows it",
        "--agent-token my secret | ' --agent-token has a value of several words,' | put that value"
            + " into quotes",
        "--etcd-snapshot-schedule-cron 0 */5 * * * | ' --etcd-snapshot-schedule-cron has a value"
            + " of' | put",
        "--tls-san --debug | ' --tls-san has no value' | write it after that option, both in one pair of quotes",
        "--node-name | ' --node-name has no value' | write it after that option, both in one pair of quotes",
        "--disabel traefik | ' --disabel is not an option of K3s' | did you mean --disable?",
        "--tls_san=x | ' --tls_san is not an option of K3s' | did you mean --tls-san?",
        "--disable traefk | ' --disable traefk: K3s has no component with this name' | did you mean"
            + " traefik?",
        "--disable \"traefik servicelb\" | ' --disable ''traefik servicelb'': K3s separates' | write --disable traefik,servicelb",
        "--disable \"traefik, servicelb, corednz\" | ' --disable corednz' | did you mean coredns?",
        "--no-deploy traefik | ' --no-deploy is no longer an option' | write --disable",
        "disable traefik | ' disable is not an argument of K3s' | write --disable",
        "-- traefik | ' -- is not an argument of K3s' | write it like --k3s-extra-args '--disable"
            + " traefik'",
      })
  void reportsArgumentsThatK3sWouldIgnore(String typed, String cause, String remedy) {
    assertThatThrownBy(() -> line(null, "stable", typed))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("--k3s-extra-args" + cause)
        .hasMessageContaining("\n  " + remedy)
        .hasMessageNotContaining("my secret");
  }

  /** A command that `up` has printed may be copied. */
  @Test
  void refusesThePlaceOfAHiddenSecret() {
    assertThatThrownBy(() -> line(null, "stable", "--agent-token <hidden>"))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("--k3s-extra-args has <hidden> in place of a secret")
        .hasMessageContaining("write the secret itself there");
  }

  /** Each argument stays a single word in a shell that runs as root, whatever it contains. */
  @Test
  void quotesArgumentsForTheShell() {
    InstallLine line = line(null, "stable", "--disable traefik --node-label 'a=b c' --x=$(id);id");

    assertThat(line.toString())
        .endsWith(" server --disable traefik --node-label 'a=b c' '--x=$(id);id'");
    assertThat(line.withoutInternet().toString())
        .startsWith(
            "INSTALL_K3S_SKIP_DOWNLOAD=true sh /var/lib/rancher/k3s/install.sh server --dis");
  }

  @ParameterizedTest
  @CsvSource({
    "--data-dir /mnt/k3s",
    "--data-dir=/mnt/k3s",
    "--disable traefik -d /mnt/k3s",
    "-data-dir /mnt/k3s",
    "--data-dir /mnt/usb --data-dir=/mnt/k3s --disable traefik",
  })
  void theFolderOfItsDataIsKnown(String arguments) {
    assertThat(line(null, "stable", arguments).dataDir()).contains("/mnt/k3s");
    assertThat(InstallLine.USUAL.dataDir()).isEmpty();
  }

  @Test
  void aValueIsNotMistakenForAnArgument() {
    assertThat(line(null, "stable", "--node-label d --node-label server").dataDir()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1.34.2 | stable | '' | --k3s-version 1.34.2 lacks the build number of K3s",
        "one.two | stable | '' | --k3s-version one.two is neither a version nor a channel of K3s",
        "| latst | '' | --k3s-channel latst is neither a version nor a channel of K3s",
        "| stable;id | '' | --k3s-channel stable;id is neither a version nor a channel of K3s",
        "| stable | agent --disable traefik | --k3s-extra-args agent is not an argument of K3s'",
        "| stable | --token=secret | --k3s-extra-args --token cannot be changed here",
        "| stable | -token secret | --k3s-extra-args -token cannot be changed here",
        "| stable | --t=secret | --k3s-extra-args --t cannot be changed here",
        "| stable | -s https://other:6443 | --k3s-extra-args -s cannot be changed here",
      })
  void reportsArgumentsThatMakeNoSense(
      String version, String channel, String arguments, String cause) {
    assertThatThrownBy(() -> line(version, channel, arguments))
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith(cause)
        .hasMessageNotContaining("secret");
  }
}
