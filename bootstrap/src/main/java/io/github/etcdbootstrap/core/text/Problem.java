package io.github.etcdbootstrap.core.text;

/**
 * A problem, as it is shown to the owner.
 *
 * @param cause the file, key and value that are wrong, in one line
 * @param fix what to do about it
 */
public record Problem(String cause, Remedy fix) {
  public Problem(String cause, CharSequence remedy) {
    this(cause, Remedy.of(remedy));
  }

  /** Returns the text of the remedy. */
  public String remedy() {
    return fix.text();
  }

  @Override
  public String toString() {
    return cause + "\n  " + fix.text();
  }
}
