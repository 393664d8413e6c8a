package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.text.Unchecked;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;

/** Whether a certificate was signed with the key of an issuer. */
enum SignatureCheck {
  VALID,
  INVALID,
  UNSUPPORTED_ALGORITHM;

  private static final KnownResults<SignatureCheck> KNOWN = new KnownResults<>();

  static SignatureCheck of(X509Certificate certificate, X509Certificate issuer) {
    PublicKey key = issuer.getPublicKey();
    return KNOWN.of(
        Unchecked.of(certificate::getEncoded), key.getEncoded(), () -> verify(certificate, key));
  }

  private static SignatureCheck verify(X509Certificate certificate, PublicKey key) {
    try {
      certificate.verify(key);
      return VALID;
    } catch (NoSuchAlgorithmException e) {
      return UNSUPPORTED_ALGORITHM;
    } catch (GeneralSecurityException e) {
      return INVALID;
    }
  }
}
