package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;

/** Creates reached hosts from the lines of their reports. */
public final class ReachedHosts {
  private ReachedHosts() {}

  /**
   * @param lines as the script `look` prints them
   */
  public static ReachedHost host(String name, List<String> lines) {
    String said = "name " + name + "\n" + String.join("\n", lines);
    HostReport look = new HostReport(said);
    return new ReachedHost(Destination.of("root@" + name), new FakeRemote(1), look);
  }
}
