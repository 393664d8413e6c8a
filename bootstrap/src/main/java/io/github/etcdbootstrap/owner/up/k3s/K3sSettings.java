package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import java.util.stream.Stream;

/** Reads K3s' settings files on a host. */
public final class K3sSettings {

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
    String said = host.ask("the settings of K3s", HostScript.K3S_SETTINGS.call());
    List<String> files =
        Stream.of(said.split("(?m)^file .*\n?"))
            .skip(1)
            .map(lines -> lines.replaceAll("(?m)^line ?", ""))
            .toList();
    return ConfiguredOptions.read(files);
  }
}
