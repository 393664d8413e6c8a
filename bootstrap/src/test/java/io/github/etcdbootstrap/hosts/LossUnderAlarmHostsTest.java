package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.RefusedRun;
import io.github.etcdbootstrap.hosts.support.Result;
import io.github.etcdbootstrap.hosts.support.TestCluster;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * While there is an alarm, no member is replaced. The program reports it with the commands that
 * help.
 */
@Tag("refusals")
@Covers({
  "core/message/",
  "member/etcd/",
  "member/facts/",
  "member/membership/",
  "member/quorum/AlarmAdvice"
})
class LossUnderAlarmHostsTest extends RefusedRun {
  private static final Pattern COMMAND = Pattern.compile("(ETCDCTL_\\S+ )?etcdctl .*");

  @Test
  void refusesDuringACorruptAlarm() {
    raise(cluster, "CORRUPT", "0");
    loseData();
    isRefused(List.of("CORRUPT", "etcdctl alarm disarm"));
    cluster.etcdctl(2, "alarm disarm").expect(0);
    restoreData();
  }

  /** Raises an alarm with the same call as a member. */
  static void raise(TestCluster cluster, String kind, String id) {
    String url = "https://" + TestHosts.address(2) + ":2379/v3/maintenance/alarm";
    String alarm =
        "{\"action\": \"ACTIVATE\", \"memberID\": \"%s\", \"alarm\": \"%s\"}".formatted(id, kind);
    String files = cluster.seed.folder().toString();
    cluster
        .hosts
        .fromOutside(
            "curl",
            "--silent",
            "--fail",
            "--cacert",
            files + "/ca.pem",
            "--cert",
            files + "/client.pem",
            "--key",
            files + "/client-key.pem",
            "-d",
            alarm,
            url)
        .expect(0);
  }

  /** The database really reaches its quota, and two members raise the alarm. */
  @Test
  @Tag("variants")
  void refusesDuringANoSpaceAlarm() {
    String fill =
        ". /etc/profile; export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379; i=0; while [ $i -lt 40 ];"
            + " do head -c 1000000 /dev/zero | tr '\\0' x | PATIENT etcdctl put big/$i || exit 0;"
            + " i=$((i + 1)); done; exit 1";
    cluster.hosts.shell(2, fill.replace("PATIENT", TestCluster.PATIENT)).expect(0);
    // Otherwise only the first member that notices it would raise the alarm.
    for (int host : List.of(2, 3)) {
      String id = members().idsByName().get(TestHosts.name(host));
      raise(cluster, "NOSPACE", Long.toUnsignedString(Long.parseUnsignedLong(id, 16)));
    }
    assertThat(cluster.etcdctl(2, "alarm list").lines())
        .hasSizeGreaterThan(1)
        .allMatch(line -> line.contains("NOSPACE"));
    loseData();
    Result refused = isRefused(List.of("NOSPACE"));
    cluster.etcdctl(2, "del --prefix big/").expect(0);
    refused.advice().stream().filter(COMMAND.asMatchPredicate()).forEach(this::paste);
    restoreData();
  }

  /** Runs a command in a login shell, which reads the profile that the program installs. */
  private void paste(String command) {
    cluster.hosts.shell(2, ". /etc/profile; " + command).expect(0);
  }
}
