package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.TimeFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Finds deployments that K3s keeps outside this cluster, and which it would no longer see if it
 * started to use the cluster. K3s prefers its own etcd on this host, then the datastore in its
 * settings, and then its SQLite database (pkg/cluster in K3s).
 *
 * @param begun whether K3s already uses this cluster
 */
public record Deployments(Host host, NodeConfig config, ServerSettings settings, boolean begun) {
  /** The SQLite database of K3s, in the folder `db` of its server. */
  private static final String DATABASE = "state.db";

  /** The database of an etcd that K3s runs itself, in the same folder. */
  private static final String ETCD = "etcd/member/snap/db";

  private static final String DOCUMENTS = "https://docs.k3s.io/datastore/ha-embedded";

  /**
   * Returns a refusal that names both ways to continue; empty if no deployments would be lost from
   * view.
   */
  public Optional<Refusal> refusal() {
    HostPath folder = settings.dataDir().child("db");
    HostPath database = folder.child(DATABASE);
    Optional<ServerSettings.Entry> told = settings.of("datastore-endpoint").stream().findFirst();
    if (host.look(folder.child("etcd/member/wal")).is(FileState.Kind.FOLDER)) {
      return Optional.of(in(folder.child(ETCD), host.lastWrite(folder.child(ETCD))));
    } else if (told.filter(said -> !isOfCluster(said.value())).isPresent()) {
      String seen = told.get().place() + " names another datastore";
      return Optional.of(refusal(seen, "leave K3s as it is"));
    }
    boolean usesCluster = told.isPresent() && begun && host.processesUsing(folder).isEmpty();
    return host.look(database).is(FileState.Kind.FILE) && !usesCluster
        ? Optional.of(in(database, host.lastWrite(database)))
        : Optional.empty();
  }

  /** Returns whether these are client URLs of this cluster's members, separated by commas. */
  private boolean isOfCluster(String endpoints) {
    Set<String> own = new HashSet<>(List.of(config.endpoints().ownClient()));
    own.add("https://localhost:2379");
    for (Member member : config.members()) {
      own.add(config.clientEndpoint(member));
      own.add("https://" + member.name() + ":2379");
      own.add("https://" + config.spec().fullName(member.name()) + ":2379");
    }
    return own.containsAll(List.of(endpoints.split(",")));
  }

  /**
   * Returns the refusal for a database that was found.
   *
   * @param file the database of K3s or of its own etcd
   */
  public static Refusal in(HostPath file, Optional<Host.LastWrite> written) {
    boolean isDatabase = file.name().equals(DATABASE);
    String seen =
        isDatabase
            ? file + ": K3s' own database"
            : file.parent().parent().parent() + ": an etcd of K3s' own";
    String toKeep =
        isDatabase
            ? "leave K3s as it is; or let it move them to an etcd of its own, and do not use this"
                + " one: "
                + DOCUMENTS
                + "#existing-single-node-clusters"
            : "let K3s' other servers join that etcd, and do not use this one: " + DOCUMENTS;
    return refusal(seen + written.map(Deployments::words).orElse(""), toKeep);
  }

  private static Refusal refusal(String seen, String toKeep) {
    return Refusal.stands(
        "K3s already has deployments here, and would start without them",
        List.of(seen),
        List.of(
            Remedy.of("to keep them: " + toKeep),
            Remedy.of(
                "to start without them: run this command again with "
                    + K3sCommandLine.BEGIN_EMPTY)));
  }

  private static String words(Host.LastWrite written) {
    String when = TimeFormat.utc(written.when());
    return String.format(Locale.ROOT, ", %.1f MB, last written %s", written.bytes() / 1e6, when);
  }
}
