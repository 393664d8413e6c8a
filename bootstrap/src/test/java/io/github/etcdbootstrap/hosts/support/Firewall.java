package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The firewalls of three hosts, which last until the next boot. */
public record Firewall(TestHosts hosts) {
  private static final String ONLY_SSH =
      """
      flush ruleset
      table inet filter {
        chain input {
          type filter hook input priority 0; policy drop;
          iifname "lo" accept
          tcp sport 22 accept
          tcp dport 22 accept
        }
      }
      """;

  /** Drops everything but ssh, also pings and connections that exist. */
  public void close() {
    onEach(ONLY_SSH);
  }

  /** Opens the ports that the output of a run names. */
  public void openAsAdvised(Result run) {
    Matcher ports = Pattern.compile("TCP ports (\\d+) and (\\d+)").matcher(run.out() + run.err());
    assertThat(ports.find()).as("ports are named by %s", run).isTrue();
    assertThat(run.out() + run.err()).doesNotContain("restore", "new card");
    onEach(
        "add rule inet filter input tcp dport {%1$s, %2$s} accept; add rule inet filter input tcp sport {%1$s, %2$s} accept"
            .formatted(ports.group(1), ports.group(2)));
  }

  private void onEach(String rules) {
    for (int host = 1; host <= 3; host++) {
      hosts.inNetworkOf(host, "nft", rules).expect(0);
    }
  }

  /** Runs something while a host reaches no client port but its own. */
  public void withoutClientPortsOfOthers(int host, Runnable work) {
    hosts
        .inNetworkOf(
            host,
            "nft",
            "table ip clients { chain out { type filter hook output priority 0; oifname != lo tcp dport 2379 drop; }; }")
        .expect(0);
    try {
      work.run();
    } finally {
      hosts.inNetworkOf(host, "nft", "delete table ip clients").expect(0);
    }
  }
}
