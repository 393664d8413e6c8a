package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.HostPath;
import java.util.List;

/** The parts of the `k3s` command that `up` relies on when it runs that command on a host. */
public final class K3sCommandLine {
  /**
   * The settings that this program writes. K3s reads them after config.yaml, and they replace the
   * same keys there.
   */
  public static final HostPath FILE = ServerSettings.MORE.child("etcd.yaml");

  /**
   * The option with which an owner agrees that K3s starts without its existing deployments. `--yes`
   * is not enough, because people who answer yes to everything have not read this question.
   */
  public static final String BEGIN_EMPTY = "--begin-empty";

  private K3sCommandLine() {}

  /**
   * Returns how many words at the start of a list are one option of K3s' server, with its value; 0
   * if K3s has no such option.
   */
  public static int wordsOfOption(List<String> words) {
    return ServerOptions.wordsOfFirst(words);
  }
}
