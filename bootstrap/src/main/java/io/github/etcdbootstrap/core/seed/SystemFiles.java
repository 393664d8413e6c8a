package io.github.etcdbootstrap.core.seed;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files and folders that a NAS, macOS, Windows or a Linux desktop creates by itself. */
public final class SystemFiles {
  private static final Pattern NAME =
      Pattern.compile(
          "(?is)\\._.*|\\.DS_Store|\\.Trash(es|-\\d+)?|\\.fseventsd|\\.Spotlight-.*|\\.TemporaryItems|Icon\r"
              + "|\\.Apple(Double|DB|Desktop)|\\.apdisk|\\.localized|Network Trash Folder|Temporary Items"
              + "|System Volume Information|\\$RECYCLE\\.BIN|Thumbs\\.db|desktop\\.ini|\\.directory"
              + "|\\.?@.*|.*@Syno(EAStream|Resource)|[#.](recycle|snapshots?)|\\.streams|\\.zfs|lost\\+found"
              + "|\\.nfs\\p{XDigit}+|\\.smbdelete.*|\\.__smb.*|\\.fuse_hidden.*");

  private SystemFiles() {}

  /** Returns whether a relative path is such a file, or is in such a folder. */
  public static boolean has(String path) {
    return Stream.of(path.split("/")).anyMatch(NAME.asMatchPredicate());
  }
}
