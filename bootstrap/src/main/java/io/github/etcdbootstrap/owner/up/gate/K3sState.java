package io.github.etcdbootstrap.owner.up.gate;

/** The state of K3s on a host. A rollout takes its hosts in this order. */
public enum K3sState {
  /** It is not installed, does not run, keeps exiting, or its node is not ready. */
  DOWN,
  /** It runs, but does not answer in time. It may hang, or only be slow. */
  SILENT,
  READY
}
