package io.github.etcdbootstrap.member.command;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.member.plan.Session;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What the last `verify` since the boot has found, for the script `pi-status`. Until there is one,
 * that script shows the result which `etcd-alert` keeps on the card.
 */
final class LastVerify {
  private static final HostPath FILE = Layout.RUN.child("last-verify");
  private static final HostPath OF_ALERTS = Layout.STATE.child("verified");

  private LastVerify() {}

  /** Saves the problems, in the form that `etcd-alert` uses. */
  static void save(Session session, List<String> problems) {
    Host host = session.world().host();
    if (problems.isEmpty() && isEmpty(host, FILE) && isEmpty(host, OF_ALERTS)) {
      return;
    }
    String name = session.config().self().name().value();
    String text =
        problems.stream().map(line -> name + ": " + line + "\n").collect(Collectors.joining());
    try {
      host.write(new NodeFile(FILE, Content.of(text), Ownership.root(0600)));
    } catch (HostFailure e) {
      // The folder is missing only where etcd has not started, which `status` sees by itself.
    }
  }

  /** Drops the problems after a repair, which has proved that the member is as it should be. */
  static void clear(Session session) {
    save(session, List.of());
  }

  private static boolean isEmpty(Host host, HostPath file) {
    return host.look(file).content().map(Content::text).orElse("").isBlank();
  }
}
