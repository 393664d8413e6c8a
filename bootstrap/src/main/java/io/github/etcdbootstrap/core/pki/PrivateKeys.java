package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.ECNamedCurveTable;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * Creates private keys, and reads them in every format that openssl and cfssl write. The JDK's
 * providers read only PKCS#8 (RFC 5958), so keys in SEC1 (RFC 5915) and PKCS#1 (RFC 8017) are
 * wrapped into it.
 */
final class PrivateKeys {
  /**
   * The text that is signed to see if two keys belong together. Ed25519 does not sign an empty one.
   */
  private static final byte[] TEST_TEXT = {'e', 't', 'c', 'd'};

  private static final Map<ASN1ObjectIdentifier, String> ALGORITHMS =
      Map.of(
          X9ObjectIdentifiers.id_ecPublicKey, "EC",
          PKCSObjectIdentifiers.rsaEncryption, "RSA",
          EdECObjectIdentifiers.id_Ed25519, "EdDSA");

  private static final KnownResults<Boolean> PAIRS = new KnownResults<>();

  private PrivateKeys() {}

  /** Returns a new key pair, ECDSA P-256. */
  static KeyPair generate() {
    return Unchecked.of(
        () -> {
          KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
          generator.initialize(new ECGenParameterSpec("secp256r1"));
          return generator.generateKeyPair();
        });
  }

  static Content pem(PrivateKey key) {
    return PemFile.write("PRIVATE KEY", key.getEncoded());
  }

  static PrivateKey read(PemFile file, PemObject block) {
    try {
      PrivateKeyInfo info = info(file, block);
      ASN1ObjectIdentifier type = info.getPrivateKeyAlgorithm().getAlgorithm();
      String algorithm = ALGORITHMS.get(type);
      if (algorithm == null) {
        String shown = SafeText.text(type.getId());
        throw unusable(file, "is a key of type " + shown + ", expected EC or RSA");
      }
      return KeyFactory.getInstance(algorithm)
          .generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
    } catch (BadInput e) {
      throw e;
    } catch (IOException | GeneralSecurityException | RuntimeException | StackOverflowError e) {
      throw file.damaged();
    }
  }

  /** Returns true if the two keys are a pair. */
  static boolean match(PrivateKey key, PublicKey publicKey) {
    return PAIRS.of(key.getEncoded(), publicKey.getEncoded(), () -> isPair(key, publicKey));
  }

  private static boolean isPair(PrivateKey key, PublicKey publicKey) {
    try {
      return key instanceof ECPrivateKey own && publicKey instanceof ECPublicKey other
          ? ecPublicKey(own).getW().equals(other.getW())
          : key.getAlgorithm().equals(publicKey.getAlgorithm()) && canVerify(publicKey, key);
    } catch (GeneralSecurityException | IOException | RuntimeException e) {
      return false;
    }
  }

  /** Signs a text with one key, and verifies that with the other. */
  private static boolean canVerify(PublicKey publicKey, PrivateKey key)
      throws GeneralSecurityException {
    Signature signature = Signature.getInstance(signatureAlgorithm(key));
    signature.initSign(key);
    signature.update(TEST_TEXT);
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    signature.update(TEST_TEXT);
    return signature.verify(signed);
  }

  /**
   * Returns the public key for a private key. The JDK cannot do this, and it is needed where an
   * earlier run stopped after it wrote the key and before it wrote the certificate.
   *
   * @throws BadInput if there is no usable private key, or certificates are not issued for its type
   */
  static PublicKey publicKey(PemFile file, PrivateKey key) {
    try {
      PublicKey publicKey =
          key instanceof RSAPrivateCrtKey rsa
              ? KeyFactory.getInstance("RSA")
                  .generatePublic(new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent()))
              : ecPublicKey((ECPrivateKey) key);
      if (match(key, publicKey)) {
        return publicKey;
      }
    } catch (GeneralSecurityException | IOException | RuntimeException e) {
      // Reported below, like a file that holds no usable key.
    }
    throw new BadInput(
        file.name() + " is not an EC or RSA key that a certificate can be issued for",
        "move it away, then run again");
  }

  private static ECPublicKey ecPublicKey(ECPrivateKey key)
      throws GeneralSecurityException, IOException {
    var type = PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKeyAlgorithm();
    ASN1ObjectIdentifier name = ASN1ObjectIdentifier.getInstance(type.getParameters());
    // The special code for the usual curves is many times faster than the general one.
    X9ECParameters curve =
        Optional.ofNullable(CustomNamedCurves.getByOID(name))
            .orElseGet(() -> ECNamedCurveTable.getByOID(name));

    ECPoint point = new FixedPointCombMultiplier().multiply(curve.getG(), key.getS());
    byte[] encoded = new SubjectPublicKeyInfo(type, point.getEncoded(false)).getEncoded();
    return (ECPublicKey)
        KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
  }

  /** Returns the error for a key of a type that etcd or the JDK cannot use. */
  private static BadInput unusable(PemFile file, String what) {
    return new BadInput(
        file.name() + " " + what, "create an EC P-256 key, and issue a certificate for it");
  }

  private static PrivateKeyInfo info(PemFile file, PemObject block) throws IOException {
    byte[] der = block.getContent();
    return switch (block.getType()) {
      case "PRIVATE KEY" -> PrivateKeyInfo.getInstance(der);
      case "EC PRIVATE KEY" -> fromSec1(file, der);
      case "RSA PRIVATE KEY" ->
          new PrivateKeyInfo(
              new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
              RSAPrivateKey.getInstance(der));
      default ->
          throw unusable(
              file, "is a " + SafeText.text(block.getType()) + ", expected an EC or RSA key");
    };
  }

  private static PrivateKeyInfo fromSec1(PemFile file, byte[] der) throws IOException {
    var key = org.bouncycastle.asn1.sec.ECPrivateKey.getInstance(der);
    ASN1Encodable curve = key.getParametersObject();
    if (curve == null) {
      throw unusable(file, "does not name its elliptic curve");
    }
    return new PrivateKeyInfo(
        new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, curve), key);
  }

  static String signatureAlgorithm(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "EC" -> "SHA256withECDSA";
      case "RSA" -> "SHA256withRSA";
      default -> key.getAlgorithm();
    };
  }
}
