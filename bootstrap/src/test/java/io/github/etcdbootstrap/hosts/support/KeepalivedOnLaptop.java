package io.github.etcdbootstrap.hosts.support;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The real keepalived, for hosts whose K3s servers share an address. */
public final class KeepalivedOnLaptop {
  private static final Duration UNPACKING = Duration.ofMinutes(5);

  /** Lets a host install it as Alpine's package does, and K3s' installer get its files. */
  public static final String APK =
      """
      rm -f /sbin/apk
      cat >/sbin/apk <<'END'
      #!/bin/sh
      case "$*" in
        "add keepalived"*) cp -a /opt/ssh/keepalived/. / ;;
        "del keepalived") rm /etc/init.d/keepalived /usr/sbin/keepalived ;;
      esac
      exec /opt/ssh/k3s/apk "$@"
      END
      chmod 755 /sbin/apk
      """;

  private KeepalivedOnLaptop() {}

  /** Copies it to a folder of the laptop that hosts see. */
  public static void into(Laptop laptop) {
    FixturePrograms.copyPackage("keepalived", laptop.shared("keepalived"));
    String unpack =
        "mkdir -p %1$s/etc/init.d &&"
            + " cp ../test-fixtures/k3s/keepalived.initd %1$s/etc/init.d/keepalived";
    String line = unpack.formatted(laptop.shared("keepalived"));
    LocalCommand.run(Map.of(), UNPACKING, List.of("sh", "-c", line)).expect(0);
  }
}
