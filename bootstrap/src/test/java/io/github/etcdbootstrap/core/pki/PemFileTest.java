package io.github.etcdbootstrap.core.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import java.math.BigInteger;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PemFileTest {
  private static final TestAuthority CA = TestAuthority.named("test CA");
  private static final TestAuthority.Issued EC = CA.request().issue();
  private static final TestAuthority.Issued RSA = CA.request(TestAuthority.rsaKey()).issue();

  @Test
  void readsAllThreeKindsOfKeys() {
    assertThat(number(key(EC.pkcs8()))).isEqualTo(number(EC.pair().getPrivate()));
    assertThat(number(key(EC.traditional()))).isEqualTo(number(EC.pair().getPrivate()));
    assertThat(key(RSA.pkcs8())).isEqualTo(RSA.pair().getPrivate());
    assertThat(key(RSA.traditional())).isEqualTo(RSA.pair().getPrivate());
  }

  @Test
  void skipsTheCurveThatOpensslWritesBeforeAKey() {
    String curve = "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";
    assertThat(number(key(Content.of(curve + EC.traditional().text()))))
        .isEqualTo(number(EC.pair().getPrivate()));
  }

  @Test
  void matchesKeysWithCertificates() {
    assertThat(PrivateKeys.match(key(EC.pkcs8()), EC.certificate().getPublicKey())).isTrue();
    assertThat(PrivateKeys.match(key(RSA.pkcs8()), RSA.certificate().getPublicKey())).isTrue();
    assertThat(PrivateKeys.match(key(EC.pkcs8()), RSA.certificate().getPublicKey())).isFalse();
    assertThat(PrivateKeys.match(key(EC.pkcs8()), CA.own().certificate().getPublicKey())).isFalse();
  }

  @Test
  void readsAChainWithTextAroundIt() {
    String text = "Subject: somebody\n" + EC.pem() + "\nissued by\n" + CA.own().pem();
    assertThat(file(Content.of(text)).certificates())
        .containsExactly(EC.certificate(), CA.own().certificate());
  }

  @Test
  void reportsEncryptedKeys() {
    String old =
        EC.traditional()
            .text()
            .replace(
                "KEY-----\n",
                "KEY-----\n"
                    + "Proc-Type: 4,ENCRYPTED\n"
                    + "DEK-Info: AES-256-CBC,00112233445566778899AABBCCDDEEFF\n\n");
    old = old.substring(0, old.indexOf("-----END")) + "-----END EC PRIVATE KEY-----\n";
    for (String pem :
        new String[] {old, TestAuthority.write("ENCRYPTED PRIVATE KEY", new byte[9])}) {
      assertThatThrownBy(() -> key(Content.of(pem)))
          .isInstanceOf(BadInput.class)
          .hasMessageContaining("/seed/x.pem is an encrypted private key");
    }
  }

  /** There are enough that some yield bytes that end like padding: one in 256 does. */
  @Test
  void recognizesEveryWrongPassphrase() {
    PemFile sealed = file(EncryptedKey.encrypt(EC.pair().getPrivate(), "right".toCharArray(), 1));
    assertThat(sealed.key("right"::toCharArray)).isEqualTo(key(EC.pkcs8()));
    for (int i = 0; i < 5000; i++) {
      String wrong = "wrong " + i;
      assertThatThrownBy(() -> sealed.key(wrong::toCharArray))
          .hasMessageContaining("/seed/x.pem cannot be decrypted with this passphrase");
    }
  }

  /** The first was encrypted by an older version, with a passphrase file from Notepad. */
  @Test
  void ignoresInvisibleCharactersInAPassphrase() {
    Map.of("\ufeffright", "right", "right", "right  ", "right ", "right ")
        .forEach(
            (sealedWith, given) -> {
              PrivateKey key = EC.pair().getPrivate();
              PemFile sealed = file(EncryptedKey.encrypt(key, sealedWith.toCharArray(), 1));
              assertThat(sealed.key(given::toCharArray)).isEqualTo(key(EC.pkcs8()));
            });
  }

  @Test
  void saysWhatAFileHoldsInstead() {
    assertThatThrownBy(() -> file(EC.pkcs8()).certificates())
        .hasMessageContaining("/seed/x.pem is a private key, expected a certificate");
    assertThatThrownBy(() -> key(EC.content()))
        .hasMessageContaining("/seed/x.pem is a certificate, expected a private key");
    assertThatThrownBy(() -> key(Content.of(EC.pair().getPrivate().getEncoded())))
        .hasMessageContaining("is binary (DER or PKCS#12)");
  }

  @Test
  void showsHowToConvertACertificateFromWindows() throws Exception {
    PemFile file = file(Content.of(CA.own().certificate().getEncoded()));
    assertThatThrownBy(file::certificates)
        .hasMessageEndingWith(
            "mv -i /seed/x.pem /seed/x.pem.orig && openssl x509 -inform DER -in /seed/x.pem.orig -out /seed/x.pem");
  }

  /** Etcd skips blocks of these types. */
  @ParameterizedTest
  @CsvSource({
    "TRUSTED CERTIFICATE, mv -i /seed/x.pem /seed/x.pem.orig && openssl x509 -in /seed/x.pem.orig -out /seed/x.pem",
    "X509 CERTIFICATE, mv -i /seed/x.pem /seed/x.pem.orig && openssl x509 -in /seed/x.pem.orig -out /seed/x.pem",
    "PKCS7, mv -i /seed/x.pem /seed/x.pem.orig && openssl pkcs7 -print_certs -in /seed/x.pem.orig -out /seed/x.pem",
  })
  void showsHowToConvertOtherTypesOfCertificates(String type, String command) {
    PemFile file = file(Content.of(EC.pem().replace(" CERTIFICATE", " " + type)));
    assertThatThrownBy(file::certificates)
        .hasMessage(
            "/seed/x.pem is a " + type + ", expected a certificate\n  convert it: " + command);
  }

  @Test
  void refusesACaKeyBesideItsCertificate() {
    PemFile both = file(Content.of(CA.own().pem() + CA.own().pkcs8().text()));
    assertThatThrownBy(() -> both.authorities()).hasMessageContaining("holds a private key");
  }

  @ParameterizedTest
  @CsvSource({
    "'',is empty",
    "hello,holds no PEM",
    "'\n-----BEGIN CERTIFICATE-----\nAAAA',2 begins a block that is cut short",
    "'-----BEGIN CERTIFICATE-----\n%%%%\n-----END CERTIFICATE-----\n',2 has U+0025 (PERCENT SIGN)",
    "'-----BEGIN CERTIFICATE-----\n"
        + "AAA\n"
        + "-----END CERTIFICATE-----\n"
        + "',1 begins a block that is damaged",
    "'-----BEGIN CERTIFICATE-----\n"
        + "AAAA\n"
        + "-----END PUBLIC KEY-----\n"
        + "',3 ends a block that does not begin",
    "'-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n',is damaged PEM",
    "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUI=,is PEM encoded in Base64 a second time"
  })
  void reportsInvalidText(String text, String said) {
    assertThatThrownBy(() -> file(Content.of(text)).certificates())
        .isInstanceOf(BadInput.class)
        .hasMessageStartingWith("/seed/x.pem")
        .hasMessageContaining(said);
  }

  /** Text on the same line as the begin or end of a key may be the key itself. */
  @Test
  void neverShowsAKeyThatLostItsLineBreaks() {
    String key = EC.pkcs8().text();
    String secret = key.lines().skip(1).findFirst().orElseThrow();
    for (String pem : List.of(key.replace("\n", " "), key.replace("\n", "\\n"))) {
      assertThatThrownBy(() -> key(Content.of(pem)))
          .isInstanceOf(BadInput.class)
          .hasMessageStartingWith("/seed/x.pem:1 ")
          .hasMessageNotContaining(secret.substring(0, 12));
    }
  }

  @Test
  void reportsADamagedKeyWithoutShowingIt() {
    byte[] cut = Arrays.copyOf(EC.pair().getPrivate().getEncoded(), 40);
    String pem = TestAuthority.write("PRIVATE KEY", cut);
    assertThatThrownBy(() -> key(Content.of(pem)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("is damaged PEM")
        .hasMessageNotContaining(pem.lines().skip(1).findFirst().orElseThrow());
  }

  @Test
  void reportsEndlessNestingAsDamage() {
    byte[] der = new byte[600_000];
    for (int i = 0; i < der.length; i++) {
      der[i] = (byte) (i % 2 == 0 ? 0x30 : 0x80);
    }
    PemFile certificate = file(Content.of(TestAuthority.write("CERTIFICATE", der)));
    assertThatThrownBy(() -> certificate.certificates()).isInstanceOf(BadInput.class);
    Content key = Content.of(TestAuthority.write("PRIVATE KEY", der));
    assertThatThrownBy(() -> key(key)).isInstanceOf(BadInput.class);
  }

  /** Encodings of one EC key differ: with the curve inside or not. */
  private static BigInteger number(PrivateKey key) {
    return ((ECPrivateKey) key).getS();
  }

  private static PrivateKey key(Content content) {
    return file(content).key();
  }

  private static PemFile file(Content content) {
    return new PemFile("/seed/x.pem", content);
  }
}
