package io.github.etcdbootstrap.owner.up.host;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Remedies for reasons that apk, curl and the usual tools give when they fail on a host. */
public final class KnownReasons {
  /** The first match counts: apk reports a missing package after any repository has failed. */
  private static final List<Map.Entry<String, String>> REMEDIES =
      List.of(
          Map.entry("No space left|Disk quota exceeded", "make room on the disk that is full"),
          Map.entry(
              "Read-only file system|Input/output error",
              "the disk is read-only or failing: see dmesg, and mount it writable or replace it"),
          Map.entry(
              "UNTRUSTED signature",
              "put that repository's key into /etc/apk/keys there, or remove its line from"
                  + " /etc/apk/repositories"),
          Map.entry("Unable to lock database", "wait until the other apk there has finished"),
          Map.entry(
              "certificate verify failed|certificate not trusted|SSL certificate problem",
              "check the clock there (date), and that it trusts the CA of the server or proxy"),
          Map.entry(
              "DNS lookup error|DNS: |Could not resolve|bad address",
              "check that name, and the name server in /etc/resolv.conf there"),
          Map.entry(
              "remote server returned error|HTTP 40[134]|No such file or directory.*APKINDEX"
                  + "|(APKINDEX\\S*|opening \\S+://\\S+): No such file",
              "correct that repository's line in /etc/apk/repositories there, or remove it"),
          Map.entry(
              "BAD signature|BAD archive|package mentioned in index not found",
              "the mirror is damaged or out of date: run apk update there, or choose another one"
                  + " with setup-apkrepos"),
          Map.entry(
              "temporary error|network error|Network (is )?unreachable",
              "check its gateway, its name server and its Internet connection"),
          Map.entry(
              "unable to select packages|no such package|breaks: world",
              "check that /etc/apk/repositories there has main and community of its release, and"
                  + " that /etc/apk/world names only packages that they have"));

  private KnownReasons() {}

  /** Returns the remedy that fits a program's output; empty if its reason is not a known one. */
  public static Optional<String> remedy(String output) {
    return REMEDIES.stream()
        .filter(known -> Pattern.compile(known.getKey()).matcher(output).find())
        .map(known -> known.getValue() + "; then run the same command again")
        .findFirst();
  }
}
