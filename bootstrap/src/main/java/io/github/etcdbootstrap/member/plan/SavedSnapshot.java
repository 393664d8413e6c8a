package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A snapshot on this host.
 *
 * @param token whether K3s' token was saved with it
 */
public record SavedSnapshot(HostPath file, Host.LastWrite written, boolean token) {
  private static final String TOKEN = ".k3s-token";

  /**
   * Returns all snapshots, the newest first. The snapshot script orders them by their data. If an
   * older script is installed that cannot do that, the time of the files decides.
   */
  public static List<SavedSnapshot> all(Host host) {
    List<String> names = host.list(Layout.SNAPSHOTS);
    boolean isInstalled = host.look(Layout.SNAPSHOT_SCRIPT).is(FileState.Kind.FILE);
    List<String> oldestFirst =
        new ArrayList<>(isInstalled ? host.runScript(Layout.SNAPSHOT_SCRIPT, "list") : List.of());
    Collections.reverse(oldestFirst);
    return names.stream()
        .filter(name -> name.endsWith(".db"))
        .flatMap(
            name -> {
              HostPath file = Layout.SNAPSHOTS.child(name);
              boolean token = names.contains(name.replaceFirst("\\.db$", TOKEN));
              return host.lastWrite(file).stream().map(w -> new SavedSnapshot(file, w, token));
            })
        .sorted(
            Comparator.comparing((SavedSnapshot s) -> oldestFirst.indexOf(s.file().value()))
                .thenComparing(s -> s.written().when())
                .reversed())
        .toList();
  }
}
