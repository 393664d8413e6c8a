package io.github.etcdbootstrap.core.model;

/** One of the first members of a cluster. */
public record Founder(MemberName name, String peerUrl, EtcdId id) {

  @Override
  public boolean equals(Object other) {
    return other instanceof Founder that
        && name.equals(that.name)
        && peerUrl.equals(that.peerUrl)
        && id.equals(that.id);
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }
}
