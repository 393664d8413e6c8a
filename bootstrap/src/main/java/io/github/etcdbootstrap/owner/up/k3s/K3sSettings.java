package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.ConfigFiles;
import io.github.etcdbootstrap.core.k3s.Failover;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.k3s.ServiceScript;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads K3s' settings files on a host. */
public final class K3sSettings {

  private K3sSettings() {}

  /**
   * Returns those of these options that the service of K3s needs as arguments: its settings files
   * do not contain them already.
   */
  public static List<String> missing(ReachedHost host, List<String> options) {
    return options.isEmpty() ? options : read(host).missing(options);
  }

  /** Returns no options if a file is wrong: that must not stop the repair of etcd. */
  static ConfigFiles read(ReachedHost host) {
    try {
      return parse(host);
    } catch (BadInput e) {
      return new ConfigFiles(Map.of());
    }
  }

  /** Returns why K3s would not start with its settings files. */
  static Optional<Problem> problem(ReachedHost host) {
    try {
      parse(host);
      return Optional.empty();
    } catch (BadInput e) {
      return Optional.of(host.forOwner(e.problems().get(0)));
    }
  }

  /**
   * Checks the settings files before K3s is started or restarted.
   *
   * @throws HostFailure if K3s could not read one
   */
  public static void requireReadable(ReachedHost host) {
    Optional<Problem> problem = problem(host);
    if (problem.isPresent()) {
      throw new HostFailure(problem.get());
    }
  }

  private static ConfigFiles parse(ReachedHost host) {
    Map<HostPath, Content> files =
        host.question("the settings of K3s", HostScript.K3S_SETTINGS.call())
            .answer(text -> Parse.of(ConfigFiles::decode, text));
    // The toleration's drop-in has no option of the owner's, and is rewritten before each start.
    files.remove(Failover.DROP_IN);
    return new ConfigFiles(files);
  }

  /** Returns the options that the K3s service has on any of these hosts. */
  static List<K3sOption> inServices(List<ReachedHost> hosts) {
    return hosts.stream()
        .filter(host -> host.report().k3s().isInstalled())
        .map(
            host ->
                new ServiceScript(
                    host.read(ServerSettings.SERVICE), host.read(ServerSettings.SERVICE_CONF)))
        .flatMap(service -> service.options().stream())
        .toList();
  }
}
