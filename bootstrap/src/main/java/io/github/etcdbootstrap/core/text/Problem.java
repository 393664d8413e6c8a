package io.github.etcdbootstrap.core.text;

/**
 * A problem, as it is shown to the owner.
 *
 * @param cause the file, key and value that are wrong, in one line
 */
public record Problem(String cause, Remedy remedy) {
  /** Creates a problem that is cured by hand. */
  public Problem(String cause, String remedy) {
    this(cause, Remedy.of(remedy));
  }

  /** Returns the cause and the remedy as one line. */
  public Remedy inOneLine() {
    return remedy.after(cause + "; ");
  }

  @Override
  public String toString() {
    return cause + "\n  " + RemedyPrinter.PLAIN.text(remedy);
  }
}
