package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;

/**
 * Creates the files that `k3s certificate rotate-ca` reads: a certificate authority for each
 * purpose of K3s, and the key that signs the tokens of its service accounts.
 */
public final class K3sAuthorities {
  /** The authority that issues the certificates of users and nodes. */
  public static final String CLIENTS = "tls/client-ca.crt";

  /** K3s needs those for etcd too, even if it uses another etcd than its own. */
  private static final List<String> PURPOSES =
      List.of("client", "server", "request-header", "etcd/peer", "etcd/server");

  private static final Duration TEN_YEARS = Duration.ofDays(3650);
  private static final int RSA_BITS = 2048;

  private K3sAuthorities() {}

  /** Returns the files by their paths in the folder that the command is given. */
  public static Map<String, Content> generate(Instant now) {
    Map<String, Content> files = new TreeMap<>();
    Validity validity = Validity.of(now, TEN_YEARS);
    for (String purpose : PURPOSES) {
      KeyPair pair = PrivateKeys.generate();
      String name = "k3s-%s-ca@%d".formatted(purpose.replace('/', '-'), now.getEpochSecond());
      String file = "tls/" + purpose + "-ca";
      files.put(
          file + ".crt",
          CertificateBuilder.pem(CertificateBuilder.authority("k3s", name, pair, validity)));
      files.put(file + ".key", PrivateKeys.pem(pair.getPrivate()));
    }
    files.put("tls/service.key", serviceKey());
    return files;
  }

  /** Returns an RSA key in the older format (PKCS#1), as K3s' own scripts make it. */
  private static Content serviceKey() {
    return Unchecked.of(
        () -> {
          KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
          generator.initialize(RSA_BITS);
          byte[] encoded = generator.generateKeyPair().getPrivate().getEncoded();
          return PemFile.write(
              "RSA PRIVATE KEY",
              PrivateKeyInfo.getInstance(encoded).parsePrivateKey().toASN1Primitive().getEncoded());
        });
  }
}
