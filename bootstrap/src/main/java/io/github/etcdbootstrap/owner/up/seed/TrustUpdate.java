package io.github.etcdbootstrap.owner.up.seed;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.KeyLines;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import java.util.Optional;

/**
 * Shows whether etcd and K3s on a host already use the certificates in the seed.
 *
 * @param report the report of the script `list-trusted-cas`
 * @param isUpToDate true if `verify` found an etcd that is healthy and serves its certificates
 */
public record TrustUpdate(ReachedHost host, KeyLines<Key> report, boolean isUpToDate) {
  /** The keys of that report. */
  public enum Key {
    CLIENT,
    ETCD,
    K3S,
    K3S_FILE,
    K3S_OLDER
  }

  /**
   * Asks a host.
   *
   * @param isFirst true for the first check of a run, which also reads all programs in full. Until
   *     then the host may have an older version of this program
   */
  public static TrustUpdate of(ReachedHost host, boolean isFirst) {
    String[] verify = (isFirst ? "verify --json" : "verify --json --again").split(" ");
    return new TrustUpdate(host, look(host), isUpToDate(host.program().ask(verify).text()));
  }

  /** Reads the output of `verify --json`. Problems with snapshots do not matter here. */
  private static boolean isUpToDate(String verdict) {
    if (verdict.isBlank()) {
      return false;
    }
    JsonObject json = Json.read("the output of verify", verdict).getAsJsonObject();
    JsonElement yes = new JsonPrimitive(true);
    return json.getAsJsonArray("changes").isEmpty()
        && json.get("refusal").isJsonNull()
        && json.get("healthy").equals(yes)
        && json.has("certificates")
        && json.getAsJsonObject("certificates").get("served").equals(yes);
  }

  private static KeyLines<Key> look(ReachedHost host) {
    return new KeyLines<>(
        Key.class,
        host.ask("the authorities that its etcd trusts", HostScript.LIST_TRUSTED_CAS.call()));
  }

  /** Looks again, and returns the IDs of K3s' processes that were started before etcd. */
  public static List<String> olderK3sProcesses(ReachedHost host) {
    return look(host).all(Key.K3S_OLDER).stream().filter(id -> id.matches("\\d+")).toList();
  }

  /** Returns a problem unless etcd runs with the certificates in the seed. */
  public Optional<Problem> problem(UpSeed seed) {
    boolean trusts =
        report.first(Key.ETCD).equals(Optional.of(seed.trustedAuthorities().sum().hex()));
    // The host only compares etcd with its own seed, which is older if `up` was interrupted.
    boolean hasCurrentSeed = seed.sync().haveCertificatesOf(host);
    return trusts && hasCurrentSeed && isUpToDate
        ? Optional.empty()
        : Optional.of(
            host.problem(
                "its etcd does not use these certificates yet",
                host.relayed(Remedy.program("verify")).after("see what is wrong there: ")));
  }

  /**
   * Returns true if K3s was started before etcd. It may still trust other authorities, and there is
   * no way to see which.
   */
  public boolean isK3sOlderThanEtcd() {
    return report.has(Key.K3S_OLDER);
  }

  /** The certificate files in K3s' settings, if it does not use those of this program. */
  public List<String> k3sCertificateFiles() {
    return report.has(Key.K3S) ? report.all(Key.K3S_FILE) : List.of();
  }

  /** The addresses of clients that are connected to etcd. */
  public List<IpAddress> clients() {
    return report.all(Key.CLIENT).stream().flatMap(text -> IpAddress.read(text).stream()).toList();
  }
}
