package io.github.etcdbootstrap.hosts.support;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/** Tells Alpine's apk on a test host that its system is a package, as it is on a Pi. */
public final class BasePackage {
  /** The lines with which a host that has apk takes the package. */
  public static final String REGISTER =
      "cat /opt/ssh/base/installed >>/lib/apk/db/installed; echo alpine-base >>/etc/apk/world\n";

  /** Prints the kind, mode, checksum and path of all that no package has, except ssh's files. */
  private static final String LIST =
      """
      cd /; apk info -qL $(apk info) >/tmp/owned
      find . -xdev -mindepth 1 | cut -c 3- | grep -vxFf /tmp/owned |
        grep -vE '^(etc/(ssh|apk|runlevels)|lib/apk|boot|var/(log|cache))/' >/tmp/paths
      while read -r path; do
        if [ -L "$path" ]; then
          [ "$path" -ef bin/busybox ] || echo "R 777 $(printf %s "$(readlink "$path")" | sha1sum | cut -c 1-40) $path"
        elif [ -d "$path" ]; then echo "$path" >&3
        else echo "$path" >&4; fi
      done </tmp/paths 3>/tmp/folders 4>/tmp/files
      xargs stat -c 'F %a - %n' </tmp/folders
      xargs stat -c 'R %a' </tmp/files >/tmp/modes
      xargs sha1sum </tmp/files | paste /tmp/modes -
      """;

  private BasePackage() {}

  /** Makes the package of the files that a host has now. */
  public static void make(Laptop laptop, int host) throws IOException {
    Map<String, String> folders = new TreeMap<>();
    Map<String, String> files = new TreeMap<>();
    for (String line : laptop.hosts.shell(host, LIST).expect(0).out().lines().toList()) {
      String[] words = line.split("\\s+", 4);
      String path = words[3];
      int slash = path.lastIndexOf('/');
      if (words[0].equals("F")) {
        folders.put(path, "F:%s\nM:0:0:%s\n".formatted(path, words[1]));
      } else if (slash > 0) {
        String sum = Base64.getEncoder().encodeToString(HexFormat.of().parseHex(words[2]));
        String entry =
            "R:%s\na:0:0:%s\nZ:Q1%s\n".formatted(path.substring(slash + 1), words[1], sum);
        files.merge(path.substring(0, slash), entry, String::concat);
      }
    }
    StringBuilder text =
        new StringBuilder(
            "C:Q1%s=\nP:alpine-base\nV:1-r0\nA:x86_64\nS:1\nI:1\no:alpine-base\nt:1\n"
                .formatted("A".repeat(26) + "E"));
    folders.forEach((path, entry) -> text.append(entry).append(files.getOrDefault(path, "")));
    Files.writeString(laptop.shared("base").resolve("installed"), text + "\n");
  }
}
