package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.text.Shell;

/**
 * The commands that issue certificates into the seed that a run has read. Nothing may be appended
 * to them.
 *
 * @param place the folder of that seed
 */
public record IssueCommands(String place) {
  /** The place of the seed in docs/each-pi.md. */
  public static final String USUAL_SEED = "/media/usb/seed";

  /** Returns the commands for the seed that has this file, given by its full name. */
  public static IssueCommands beside(String file) {
    return new IssueCommands(file.replaceFirst("/[^/]*$", ""));
  }

  public String init() {
    return command("seed init");
  }

  public String renew() {
    return command("certs renew");
  }

  public String renewKeys() {
    return command("certs renew --new-keys");
  }

  private String command(String words) {
    return ReaderRemedy.ELSEWHERE + words + options();
  }

  /** A card's seed is a copy of the owner's. The CA's key is never beside a seed on a stick. */
  private String options() {
    if (place.equals(Layout.PRIVATE_SEED.value())) {
      return "";
    }
    String seed = place.equals(Layout.KEPT_SEED.value()) ? USUAL_SEED : place;
    boolean isMounted = seed.matches("/(media|run/media|mnt|Volumes)/.+");
    return " --seed " + Shell.quote(seed) + (isMounted ? " --ca-dir seed-ca" : "");
  }
}
