package io.github.etcdbootstrap.owner.card;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Packs files as Alpine does for alpine-rpi-…-aarch64.tar.gz. */
public final class TestTarball {
  /** `tar -h` stores a second name of a file as a hard link. */
  static final String LINK = "./overlays/same.dtbo";

  private TestTarball() {}

  /** Returns the text of each file. */
  static Map<String, String> files(String version) {
    Map<String, String> files = new LinkedHashMap<>();
    // The order is that of a file system, so these two may be written first.
    files.put("./.alpine-release", "alpine-rpi-" + version + " 250715\n");
    files.put("./cmdline.txt", "modules=loop,squashfs quiet\n");
    files.put("./apks/.boot_repository", "");
    files.put("./apks/aarch64/busybox.apk", "busybox of " + version);
    files.put("./boot/modloop-rpi", "modules ".repeat(20_000));
    files.put("./overlays/one.dtbo", "an overlay");
    return files;
  }

  public static Path in(Path folder, String version) throws IOException {
    Path file =
        Files.createDirectories(folder).resolve("alpine-rpi-" + version + "-aarch64.tar.gz");
    return write(file, files(version));
  }

  static Path write(Path file, Map<String, String> files) throws IOException {
    try (TarArchiveOutputStream tar =
        new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      put(tar, new TarArchiveEntry("./"), "");
      put(tar, new TarArchiveEntry("./boot/"), "");
      for (Map.Entry<String, String> one : files.entrySet()) {
        put(tar, new TarArchiveEntry(one.getKey(), true), one.getValue());
      }
      TarArchiveEntry link = new TarArchiveEntry(LINK, TarConstants.LF_LINK);
      link.setLinkName("./overlays/one.dtbo");
      put(tar, link, "");
    }
    return file;
  }

  private static void put(TarArchiveOutputStream tar, TarArchiveEntry entry, String text)
      throws IOException {
    entry.setSize(text.length());
    tar.putArchiveEntry(entry);
    tar.write(text.getBytes(UTF_8));
    tar.closeArchiveEntry();
  }
}
