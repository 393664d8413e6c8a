package io.github.etcdbootstrap.owner.up.alert;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;

/**
 * The first alert, which shows the owner that messages arrive. A file in the seed's folder
 * remembers it until a healthy host can send it, since the `up` that saved the address may have
 * failed.
 */
public record FirstMessage(Folder seed) {
  private static final String FILE = SeedFile.FIRST_MESSAGE.fileName();

  public void request() {
    seed.replace(FILE, Content.of("waits for a host that sends it\n"), Folder.Access.OWNER_ALONE);
  }

  /** Sends the message if it has not been sent yet; returns the exit code. */
  public int send(UpOutcome outcome, Progress view) {
    if (seed.read(FILE).isEmpty() || !outcome.canSend()) {
      return ExitCode.OK;
    }
    seed.remove(FILE);
    return outcome.sendFirstMessage(view);
  }
}
