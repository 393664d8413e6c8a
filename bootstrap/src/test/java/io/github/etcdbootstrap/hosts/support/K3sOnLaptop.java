package io.github.etcdbootstrap.hosts.support;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The files that K3s' documentation lists for hosts without Internet: the real installer, and the
 * stand-in from `test-fixtures/k3s` for its program. With `-Dk3s=real` it is K3s itself.
 */
public final class K3sOnLaptop {
  private static final String KIND = System.getProperty("k3s", "stand-in");
  public static final boolean IS_REAL = KIND.equals("real");

  /** The shell line that gives a host a package mirror with `curl`, and so the Internet. */
  public static final String CONNECT = "ln -sf /opt/ssh/k3s/apk /sbin/apk; ";

  private static final String FILES =
      Path.of("..", "test-fixtures", "k3s", "files").toAbsolutePath().normalize().toString();
  private static final Duration BUILDING = Duration.ofHours(2);

  private K3sOnLaptop() {}

  /**
   * Returns a folder with these files. If the installer cannot be downloaded, the test is skipped.
   */
  public static Path files(Class<?> test) {
    Path folder = TestFolder.temporary("k3s");
    into(folder, test);
    return folder;
  }

  /** Lets a host have a kernel before 6.18, which K3s needs if an earlier program installs it. */
  public static void giveLegacyTables(TestHosts hosts, int host) {
    String setting = "mkdir -p /boot; echo CONFIG_NETFILTER_XTABLES_LEGACY=y >/boot/config-rpi";
    hosts.shell(host, setting).expect(0);
  }

  /** Writes these files into a folder, with a `curl` that returns only them. */
  public static void into(Path folder, Class<?> test) {
    Result copied = LocalCommand.run(Map.of(), BUILDING, List.of(FILES, folder.toString(), KIND));
    if (copied.exit() != 0) {
      TestHosts.notHere(test, "K3s' installer cannot be had: " + copied.err());
    }
  }
}
