package io.github.etcdbootstrap.owner.up.gate;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;

/**
 * What the script `k3s` does before it waits for the node. The script explains each action, and
 * only {@link K3sGate} takes one.
 *
 * @param version the version in which the node has to be ready; empty for any
 * @param download the version that is first moved into place from the staging folder; may be empty
 */
public record K3sAction(String name, String argument, String version, String download) {
  public static final K3sAction START = new K3sAction("start", "", "");
  public static final K3sAction RESTART = new K3sAction("restart", "", "");
  public static final K3sAction RENEW = new K3sAction("renew", "", "");
  static final K3sAction AWAIT = new K3sAction("await", "", "");
  static final K3sAction CHECK = new K3sAction("check", "", "");

  private K3sAction(String name, String argument, String version) {
    this(name, argument, version, "");
  }

  /** Returns the same action with the files that the host has downloaded. */
  public K3sAction from(K3sVersion downloaded) {
    return new K3sAction(name, argument, version, downloaded.toString());
  }

  /**
   * Runs the command that the owner has seen: K3s' installer, or the next step that a host has
   * named.
   */
  public static K3sAction install(String line) {
    return new K3sAction("install", line, "");
  }

  public static K3sAction installAgent(InstallLine line) {
    return new K3sAction("install", line.forAgent(), line.channel());
  }

  public static K3sAction upgrade(InstallLine line) {
    return new K3sAction("upgrade", line.toString(), line.channel());
  }

  /**
   * Restarts a server whose token for agents has changed. K3s exits if its file of passwords is
   * newer than the one in the cluster, and fetches a missing one.
   */
  public static K3sAction reloadPasswords(ReachedHost server) {
    return new K3sAction("reload", server.k3sDataDir().child("server/cred/passwd").value(), "");
  }
}
