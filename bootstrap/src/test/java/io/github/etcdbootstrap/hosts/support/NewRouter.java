package io.github.etcdbootstrap.hosts.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.text.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A router with another network, and an owner who types what is printed.
 *
 * @param inventory the cluster.yml that the owner edits
 * @param ownMachine types a line on the owner's machine
 */
public record NewRouter(TestCluster cluster, Path inventory, Function<String, Result> ownMachine) {
  public static final String NETWORK = "192.168.178.";

  private static final Pattern STEP =
      Pattern.compile("(?m)^ {5,}(?:in \\S+, write (.*)|(?:here|on ([^:]+)): (.*))$");
  private static final Pattern HOST = Pattern.compile("x-k3s-m-(\\d)");

  /** Moves the hosts and the owner's machine, as if all had booted behind the new router. */
  public void plugIn() {
    cluster.onEach("rc-service etcd stop", cluster.all());
    cluster
        .hosts
        .fromOutside("sh", "-ec", "ip addr flush dev br0; ip addr add " + NETWORK + "1/24 dev br0")
        .expect(0);
    String move =
        "ip addr flush dev eth0 && ip addr add %1$s1%2$d/24 dev eth0 && ip route add default via %1$s1 && rc-service etcd start";
    for (int host : cluster.all()) {
      cluster.hosts.shell(host, move.formatted(NETWORK, host)).expect(0);
    }
  }

  public void writeNewAddresses() {
    replace("192[.]168[.]7[.]", NETWORK);
  }

  private void replace(String pattern, String by) {
    Unchecked.of(
        () -> Files.writeString(inventory, Files.readString(inventory).replaceAll(pattern, by)));
  }

  /** Takes all printed steps but the last one, which is the restore. */
  public void followFirstWay(String printed) {
    List<MatchResult> steps = STEP.matcher(printed).results().toList();
    assertThat(steps).as(printed).hasSizeGreaterThan(1);
    for (MatchResult step : steps.subList(0, steps.size() - 1)) {
      if (step.group(1) != null) {
        Stream.of(step.group(1).split(", "))
            .forEach(entry -> replace(entry.split(" ")[0] + " [0-9.]+", entry));
      } else if (step.group(2) == null || step.group(2).contains("machine")) {
        ownMachine.apply(step.group(3)).expect(0);
      } else {
        typeOn(step.group(2), step.group(3));
      }
    }
  }

  /** Returns the command of the second way. */
  public static String restoreIn(String printed) {
    return STEP.matcher(printed).results().reduce((first, last) -> last).orElseThrow().group(3);
  }

  /**
   * Types a line on the hosts that some words name. The first of all Pis may have no quorum yet.
   */
  public void typeOn(String where, String line) {
    Stream<Integer> named =
        HOST.matcher(where).results().map(name -> Integer.valueOf(name.group(1)));
    Stream<Integer> rest = Stream.of(cluster.all()).filter(any -> where.matches("each.*|.*others"));
    for (int host : Stream.concat(named, rest).distinct().toList()) {
      Result run = cluster.hosts.shell(host, line);

      assertThat(run.exit()).as("%s", run).isIn(0, where.startsWith("each") && host == 1 ? 1 : 0);
    }
  }

  /** Asserts that nothing is left of the old addresses. */
  public void assertMoved() {
    assertThat(ListedMember.all(cluster, 1))
        .hasSize(3)
        .allMatch(member -> member.peerUrl().contains(NETWORK));
    for (int host : cluster.all()) {
      assertThat(cluster.hosts.shell(host, "ip addr; cat /etc/etcd/conf.yml").out())
          .doesNotContain("192.168.7.");
    }
  }
}
