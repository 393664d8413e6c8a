package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.regex.Pattern;

/** The effects of a card that is full or read-only. */
record ModelDisk(ModelPi pi) {
  private static final Pattern WRITING =
      Pattern.compile(
          "unpack-files|save-file|file (write|copy)|snapshot|java|keys (add|remove)"
              + "|k3s-trial (begin|undo)|k3s (install|upgrade)|update (fetch|run)|rotate \\S+ token"
              + "|(address|volume-store|k3s-volumes) (install|restore|copy-now)"
              + "|program (defrag|restore|leave$)");

  private static final Pattern DELETING =
      Pattern.compile("remove (all|cluster)|k3s-trial end|address stop|\\S*volume\\S* remove");

  boolean isReadOnly() {
    return pi.suffers(LastingFault.DISK_READ_ONLY);
  }

  boolean isWritable() {
    return !isReadOnly() && !pi.suffers(LastingFault.DISK_FULL);
  }

  /** Ends a script that would change the card, unless that is possible. */
  void admit(HostCall call) {
    if (call.script() == HostScript.SNAPSHOT && pi.suffers(LastingFault.DISK_FULL)) {
      // This is the exit code of etcdctl.
      throw new ScriptExit(5, "no space left on device");
    }
    if (!isWritable()
        && (WRITING.matcher(call.toString()).lookingAt()
            || isReadOnly() && DELETING.matcher(call.toString()).lookingAt())) {
      requireWritable();
    }
  }

  void requireWritable() {
    ScriptExit.unless(
        isWritable(), isReadOnly() ? "Read-only file system" : "No space left on device");
  }

  int freeKilobytes() {
    return pi.suffers(LastingFault.DISK_FULL) ? 0 : 9_000_000;
  }

  /** Returns the failure as `look` words it. */
  String fault() {
    return pi
        + ": the disk of / "
        + (isReadOnly()
            ? "has become read-only: it is failing, so replace it"
            : "is nearly full: delete files that you do not need");
  }
}
