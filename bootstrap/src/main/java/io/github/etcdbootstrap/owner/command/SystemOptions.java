package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import io.github.etcdbootstrap.owner.up.system.SystemRequest.Work;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options for the system of the machines. */
final class SystemOptions {
  static final String UPDATE = "--update";
  static final String REBOOT = "--reboot";
  static final String REPLACE = "--replace";

  /** Other spellings of a release, such as v3.23 or 3.23.1. */
  private static final Pattern RELEASE = Pattern.compile("[vV]?(\\d{1,4}\\.\\d{1,4})(\\.\\d+)?");

  @Option(names = UPDATE, arity = "0..1", fallbackValue = "", paramLabel = "RELEASE", hidden = true)
  private String update;

  @Option(names = REBOOT, arity = "0..1", fallbackValue = "", paramLabel = "PI", hidden = true)
  private String reboot;

  @Option(names = "--off", hidden = true)
  private boolean off;

  @Option(names = REPLACE, paramLabel = "PI", hidden = true)
  private String replace;

  boolean isWanted() {
    return update != null || reboot != null || replace != null;
  }

  SystemRequest request() {
    if (off && (reboot == null || reboot.isEmpty())) {
      throw new BadInput("--off needs the name of a Pi", "name it: --reboot PI --off");
    } else if (update != null && reboot != null) {
      throw new BadInput(
          "--update restarts each Pi that needs it, so --reboot does not go together with it",
          "leave one of the two out");
    } else if (replace != null && (update != null || reboot != null)) {
      throw new BadInput(
          "--replace switches off one Pi, so --update and --reboot do not go together with it",
          "run it alone");
    } else if (replace != null && replace.isBlank()) {
      throw new BadInput("--replace needs the name of a Pi", "name it: --replace x-k3s-m-3");
    } else if (update != null && !update.matches("|\\d{1,4}\\.\\d{1,4}")) {
      Matcher meant = RELEASE.matcher(update);
      throw new BadInput(
          "%s is no release of Alpine such as 3.23".formatted(SafeText.text(update)),
          meant.matches()
              ? "pass the release alone: " + meant.group(1)
              : "leave it out to update all Pis to the newest packages of their release");
    }
    if (replace != null) {
      return new SystemRequest(
          Work.REPLACE, Optional.empty(), Optional.of(Destination.of(replace)));
    }
    Optional<String> named = Optional.ofNullable(reboot).filter(typed -> !typed.isEmpty());
    return new SystemRequest(
        update != null ? Work.UPDATE : off ? Work.OFF : reboot != null ? Work.RESTART : Work.NONE,
        Optional.ofNullable(update).filter(typed -> !typed.isEmpty()),
        named.map(Destination::of));
  }
}
