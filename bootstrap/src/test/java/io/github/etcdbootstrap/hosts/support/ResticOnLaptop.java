package io.github.etcdbootstrap.hosts.support;

import java.nio.file.Path;

/** The programs that copy K3s' volumes. They are in Alpine's packages, which test hosts lack. */
public final class ResticOnLaptop {
  private static final String INSTALL = "cp -a /opt/ssh/restic/. /; ";

  private ResticOnLaptop() {}

  /**
   * Copies the programs to a folder of the laptop that hosts see.
   *
   * @return the lines with which a host installs them
   */
  public static String into(Laptop laptop) {
    Path folder = laptop.shared("restic");
    FixturePrograms.copyPackage("jq", folder);
    FixturePrograms.copy(folder.resolve("usr/bin"), "restic/build");
    return INSTALL;
  }

  /** Gives a host these programs, and the part of the Internet that K3s' installer needs. */
  public static void connect(Laptop laptop, int host) {
    laptop.hosts.shell(host, K3sOnLaptop.CONNECT + INSTALL).expect(0);
  }
}
