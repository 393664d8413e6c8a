package io.github.etcdbootstrap.owner.up.host;

/**
 * The steps of `up` on one host that may take minutes, in their order. A host that does not need a
 * step skips it.
 */
public enum UpStage {
  ALPINE("Alpine"),
  JAVA("Java"),
  FILES("files"),
  SETTINGS("your settings"),
  ETCD("etcd"),
  K3S("K3s");

  private final String title;

  UpStage(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }
}
