package io.github.etcdbootstrap.core.model;

/** A member in the inventory. */
public record Member(MemberName name, IpAddress address) {
  /**
   * Returns whether both have the same name or address, so that an inventory cannot contain both.
   */
  public boolean clashesWith(Member other) {
    return name.equals(other.name) || address.equals(other.address);
  }
}
