package io.github.etcdbootstrap.core.text;

/** The number of random cases in a test: a tenth of all, except with `./test --long`. */
public final class Cases {
  private static final int SHARE = Boolean.getBoolean("cases.all") ? 1 : 10;

  private Cases() {}

  public static int of(int all) {
    return Math.max(1, all / SHARE);
  }
}
