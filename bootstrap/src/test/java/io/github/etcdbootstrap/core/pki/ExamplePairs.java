package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Certificates with their keys, each issued only once. In a name such as `b2`, the letter is the
 * key and the digit counts its certificates. A capital letter is from the second CA. The dates run
 * backwards, so a choice by date is a wrong one.
 */
public final class ExamplePairs {
  private static final List<TestAuthority> AUTHORITIES =
      List.of(TestAuthority.named("first"), TestAuthority.named("second"));
  private static final Map<Character, KeyPair> KEYS = new ConcurrentHashMap<>();
  private static final Map<String, CertificateWithKey> PAIRS = new ConcurrentHashMap<>();

  private ExamplePairs() {}

  /** Returns the certificate of CA 1 or 2. */
  public static Content authority(int number) {
    return AUTHORITIES.get(number - 1).pem();
  }

  public static CertificateWithKey named(String name) {
    return PAIRS.computeIfAbsent(name, ExamplePairs::issue);
  }

  private static CertificateWithKey issue(String name) {
    char key = name.charAt(0);
    TestAuthority.Issued issued =
        AUTHORITIES
            .get(Character.isUpperCase(key) ? 1 : 0)
            .request(KEYS.computeIfAbsent(key, any -> TestAuthority.ecKey()))
            .valid(TestAuthority.FROM.minusSeconds(Integer.parseInt(name, 36)), TestAuthority.TO)
            .issue();
    return new CertificateWithKey(issued.content(), issued.pkcs8());
  }
}
