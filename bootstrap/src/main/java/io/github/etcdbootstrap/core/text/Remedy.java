package io.github.etcdbootstrap.core.text;

import java.util.Optional;

/**
 * What to do about a problem. Wherever a remedy is expected, a plain text will do, unless it has a
 * command that must be typed on one particular host: `up` then tells the owner how to get there.
 * Words are added with {@link #between} or {@link #then}: a `+` would drop the host, so
 * `RemedyTest` forbids it.
 */
public record Remedy(String text, Optional<HostCommand> command) implements CharSequence {
  /**
   * A command, and where it is typed.
   *
   * @param member the member on whose host it is typed; none for the host that has the problem
   */
  public record HostCommand(String line, Optional<String> member) {}

  public static Remedy of(CharSequence words) {
    return words instanceof Remedy remedy ? remedy : new Remedy(words.toString(), Optional.empty());
  }

  /** Returns words followed by a command for the shell of the host that has the problem. */
  public static Remedy here(String words, String command) {
    return new Remedy(words + command, Optional.of(new HostCommand(command, Optional.empty())));
  }

  /** Returns words followed by a command of this program for the host of that member. */
  public static Remedy on(String member, String words, String command) {
    return new Remedy(words + command, Optional.of(new HostCommand(command, Optional.of(member))));
  }

  /** Returns the same remedy between further words. */
  public Remedy between(String before, String after) {
    return new Remedy(before + text + after, command);
  }

  public Remedy then(String words) {
    return between("", words);
  }

  /** Returns both remedies as one, with the first command that needs a host. */
  public Remedy and(String separator, Remedy next) {
    return new Remedy(text + separator + next.text, command.or(next::command));
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public char charAt(int index) {
    return text.charAt(index);
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return text.subSequence(start, end);
  }

  @Override
  public String toString() {
    return text;
  }
}
