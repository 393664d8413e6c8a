package io.github.etcdbootstrap.owner.up.step;

import io.github.etcdbootstrap.owner.up.host.ReachedHost;

/**
 * A change to one host.
 *
 * @param words for the plan, such as `restart K3s`; empty for work that only waits
 * @param action fails by throwing a {@link io.github.etcdbootstrap.core.port.HostFailure}
 * @param doing for the screen while it runs; may be empty
 * @param done for the summary; may be empty
 * @param mayCure true to try it although the host has failed, since it changes what is down anyway
 */
public record HostChange(
    ReachedHost host, String words, Runnable action, String doing, String done, boolean mayCure) {
  public HostChange(ReachedHost host, String words, Runnable action) {
    this(host, words, action, "", "", false);
  }

  public HostChange shownAs(String whileRunning, String afterwards) {
    return new HostChange(host, words, action, whileRunning, afterwards, mayCure);
  }

  public HostChange asCure() {
    return new HostChange(host, words, action, doing, done, true);
  }
}
