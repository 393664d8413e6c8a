package io.github.etcdbootstrap.core.model;

import io.github.etcdbootstrap.core.text.Parse;
import java.util.Optional;

/**
 * An absolute, normalised path on the machine that is being set up. That is not always the machine
 * that runs this program: when a card is prepared, the root of its system is a folder here.
 */
public record HostPath(String value) implements Comparable<HostPath> {
  public HostPath {
    if (!value.startsWith("/") || value.indexOf('\0') >= 0) {
      throw new IllegalArgumentException("not an absolute path: " + value);
    }
    boolean endsWithSlash = value.endsWith("/") && value.length() > 1;
    if (endsWithSlash || value.contains("//") || value.contains("/.") && leadsBack(value + "/")) {
      throw new IllegalArgumentException("not a normalised path: " + value);
    }
  }

  private static boolean leadsBack(String closed) {
    return closed.contains("/./") || closed.contains("/../");
  }

  public static HostPath of(String value) {
    return new HostPath(value);
  }

  /** Parses a path; empty if the text is not one. */
  public static Optional<HostPath> read(String text) {
    return Parse.of(HostPath::new, text);
  }

  public HostPath child(String name) {
    return new HostPath(value.equals("/") ? "/" + name : value + "/" + name);
  }

  /** Returns the folder that contains this path. The parent of the root is the root itself. */
  public HostPath parent() {
    int slash = value.lastIndexOf('/');
    return new HostPath(slash == 0 ? "/" : value.substring(0, slash));
  }

  public String name() {
    return value.substring(value.lastIndexOf('/') + 1);
  }

  public boolean isUnder(HostPath folder) {
    return equals(folder) || folder.value.equals("/") || value.startsWith(folder.value + "/");
  }

  @Override
  public int compareTo(HostPath other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
