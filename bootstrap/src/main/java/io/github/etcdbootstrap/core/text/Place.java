package io.github.etcdbootstrap.core.text;

import java.util.Optional;

/**
 * The Pi on which a command is typed.
 *
 * @param member empty for the Pi that has the problem
 * @param ssh the way to root's shell there, such as `ssh pi@192.168.7.11 doas`, if it is known
 */
public record Place(Optional<String> member, Optional<String> ssh) {
  public static final Place HERE = new Place(Optional.empty(), Optional.empty());

  /** Each Pi, or those that the words beside the command name. */
  public static final Place EACH = of("*");

  public static Place of(String member) {
    return new Place(Optional.of(member), Optional.empty());
  }

  public static Place over(String ssh) {
    return new Place(Optional.empty(), Optional.of(ssh));
  }
}
