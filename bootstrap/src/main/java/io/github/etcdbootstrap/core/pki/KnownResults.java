package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Sha256;
import java.security.MessageDigest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The results of a check that depends only on two certificates or keys. A run reads the same files
 * many times, and each check takes milliseconds. Only checksums are kept, and no key.
 */
final class KnownResults<T> {
  private final Map<Sha256, T> results = new ConcurrentHashMap<>();

  /** Returns the result for these two encodings in DER, each of which begins with its length. */
  T of(byte[] first, byte[] second, Supplier<T> check) {
    MessageDigest digest = Sha256.digest();
    digest.update(first);
    digest.update(second);
    return results.computeIfAbsent(Sha256.finish(digest), unknown -> check.get());
  }
}
