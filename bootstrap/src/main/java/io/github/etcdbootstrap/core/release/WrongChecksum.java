package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.model.Sha256;
import java.io.IOException;

/** Thrown for a tarball that seems complete, but does not have the expected checksum. */
final class WrongChecksum extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient Sha256 found;

  WrongChecksum(Sha256 found, Sha256 expected) {
    super("its SHA-256 is " + found + ", expected " + expected);
    this.found = found;
  }

  Sha256 found() {
    return found;
  }
}
