package io.github.etcdbootstrap.owner.up.ssh;

import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Remedies for the reasons that ssh prints before it gives up, whatever its last line says. */
final class SshReasons {
  /** The argument of a remedy is the first group of its pattern, quoted for the shell. */
  private static final List<Map.Entry<String, String>> REMEDIES =
      List.of(
          Map.entry(
              "Permissions \\d+ for '(.+)' are too open",
              "ssh ignores a key that others can read: chmod 600 %s"),
          Map.entry(
              "Bad owner or permissions on (.+)",
              "it must be yours, and writable by nobody else: chmod go-w %s"),
          Map.entry(
              "Load key \"(.+)\": (?:invalid format|error in libcrypto)",
              "%s is not a private key that ssh can read: copy it again with Unix line ends, or export it from PuTTYgen for OpenSSH"),
          Map.entry(
              "no such identity: (.+): No such file",
              "correct the line IdentityFile %s in ~/.ssh/config"),
          Map.entry(
              "signing failed",
              "unlock your ssh agent, or plug in and touch the security key; then run the same command again"),
          Map.entry(
              "no mutual signature|Unable to negotiate",
              "both sides need an algorithm in common: update the older ssh, and check those that ~/.ssh/config names"),
          Map.entry("(?m)^(.+?):? line \\d+: ", "correct that line of %s"),
          Map.entry(
              "(?i)account (?:has expired|is locked)|password has expired",
              "unlock that account on the host, or name another user"));

  private SshReasons() {}

  /** Returns the remedy for the first known reason in ssh's output. */
  static Optional<String> remedy(String errors) {
    for (Map.Entry<String, String> known : REMEDIES) {
      Matcher found = Pattern.compile(known.getKey()).matcher(errors);
      if (found.find()) {
        String file = found.groupCount() == 0 ? "" : found.group(1).strip();
        return Optional.of(known.getValue().formatted(Shell.quote(SafeText.text(file, 300))));
      }
    }
    return Optional.empty();
  }
}
