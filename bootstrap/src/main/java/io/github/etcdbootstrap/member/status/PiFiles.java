package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.status.Vitals;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files of this program on a Pi, as its vitals list them. */
record PiFiles(Vitals vitals) {
  private static final Pattern FILE =
      Pattern.compile("([0-7]{1,4}) (\\S+) (\\S+) (\\d{1,18}) (/.*)");
  private static final int PERMISSIONS = 0777;
  private static final int OWNER_RUNS = 0100;

  private record Listed(Ownership ownership, long size) {
    static Listed of(Matcher parts) {
      int mode = Integer.parseInt(parts.group(1), 8) & PERMISSIONS;
      Ownership ownership = new Ownership(parts.group(2), parts.group(3), mode);
      return new Listed(ownership, Long.parseLong(parts.group(4)));
    }
  }

  private Optional<Listed> listed(HostPath path) {
    return vitals
        .files()
        .listings(path)
        .map(FILE::matcher)
        .filter(Matcher::matches)
        .findFirst()
        .map(Listed::of);
  }

  boolean isFilled(HostPath path) {
    return listed(path).filter(file -> file.size > 0).isPresent();
  }

  boolean isProgram(HostPath path) {
    return isFilled(path) && (listed(path).orElseThrow().ownership.mode() & OWNER_RUNS) != 0;
  }

  boolean hasMode(HostPath path, int mode) {
    return listed(path).filter(file -> file.ownership.mode() == mode).isPresent();
  }

  boolean has(NodeFile file) {
    return isInstalled(file.path(), file.ownership()) && hasContent(file.path(), file.content());
  }

  boolean hasNewerProgram() {
    return vitals.files().programBuildTime().filter(Program.buildTime()::isBefore).isPresent();
  }

  /**
   * The size tells one build from another. The Pi sends a checksum only if the JAR was written to.
   */
  boolean hasThisProgram() {
    return hasSize(Layout.JAR, Program.jarSize())
        && (vitals.files().sum(Layout.JAR).isEmpty()
            || hasContent(Layout.JAR, Program.runningJar()));
  }

  private boolean hasSize(HostPath path, long size) {
    return listed(path).filter(file -> file.size == size).isPresent();
  }

  /** Returns true if a folder is open to its user. One on another disk may have a wider mode. */
  boolean isFolderOf(HostPath path, String user) {
    return listed(path)
        .filter(folder -> folder.ownership.user().equals(user))
        .filter(folder -> (folder.ownership.mode() & 0700) == 0700)
        .isPresent();
  }

  /** Returns true if a file is not empty, and has this owner and mode. */
  boolean isInstalled(HostPath path, Ownership ownership) {
    return isFilled(path) && listed(path).orElseThrow().ownership.equals(ownership);
  }

  /** Returns true if a file has this content. A user who cannot read it sees only its size. */
  boolean hasContent(HostPath path, Content content) {
    return vitals
        .files()
        .sum(path)
        .map(sum -> sum.startsWith(content.sum() + " "))
        .orElse(!vitals.isByRoot() && hasSize(path, content.size()));
  }
}
