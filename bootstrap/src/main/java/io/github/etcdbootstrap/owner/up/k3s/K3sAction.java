package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;

/** What the script `k3s` does before it waits for the node. The script explains each action. */
public record K3sAction(String name, String argument) {
  public static final K3sAction AWAIT = new K3sAction("await", "");
  public static final K3sAction START = new K3sAction("start", "");
  public static final K3sAction RESTART = new K3sAction("restart", "");
  public static final K3sAction RENEW = new K3sAction("renew", "");

  /**
   * Runs the command that the owner has seen: K3s' installer, or the next step that a host has
   * named.
   */
  public static K3sAction install(String line) {
    return new K3sAction("install", line);
  }

  static K3sAction upgrade(InstallLine line) {
    return new K3sAction("upgrade", line.toString());
  }

  /**
   * Restarts a server whose token for agents has changed. K3s exits if its file of passwords is
   * newer than the one in the cluster, and fetches a missing one.
   */
  public static K3sAction reloadPasswords(ReachedHost server) {
    return new K3sAction("reload", server.k3sDataDir().child("server/cred/passwd").value());
  }
}
