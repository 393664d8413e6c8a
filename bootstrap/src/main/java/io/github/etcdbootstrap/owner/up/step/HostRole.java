package io.github.etcdbootstrap.owner.up.step;

/** What a host is there for. */
public enum HostRole {
  /** It runs etcd, and may be a K3s server. */
  MEMBER,
  /** It only runs pods. */
  AGENT
}
