package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.util.List;
import java.util.stream.Stream;

/** Reads K3s' settings files on a host. */
public final class K3sSettings {
  /** Prints the files in the order in which K3s reads them. */
  private static final String FILES =
      """
      sh -c '[ -d /etc/rancher/k3s ] || exit 0; cd /etc/rancher/k3s && for file in config.yaml config.yaml.d/*.y*ml; do
        [ ! -f "$file" ] || { printf "\\n%s\\n"; cat "$file" || exit; }
      done'"""
          .formatted(RemoteHost.MARK);

  private K3sSettings() {}

  /**
   * Returns those of these options that the service of K3s needs as arguments: its settings files
   * do not contain them already.
   */
  public static List<String> missing(ReachedHost host, List<String> options) {
    if (options.isEmpty()) {
      return options;
    }
    return read(host).missing(options);
  }

  static ConfiguredOptions read(ReachedHost host) {
    String said = host.ask("the settings of K3s", FILES);
    List<String> files = Stream.of(said.split(RemoteHost.MARK)).skip(1).toList();
    return ConfiguredOptions.read(files);
  }
}
