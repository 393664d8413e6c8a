package io.github.etcdbootstrap.core.pki;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A file that should hold PEM.
 *
 * @param name its full name, for messages
 */
public record PemFile(String name, Content content) {

  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String ORIGINAL = ".orig";
  private static final byte DER_SEQUENCE = 0x30;

  private static final Base64.Encoder LINES =
      Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));

  /**
   * Returns the file; empty if it does not exist.
   *
   * @throws BadInput if it exists in another format
   */
  static Optional<PemFile> of(SmallFiles files, String name) {
    Optional<PemFile> file =
        files.read(name).map(content -> new PemFile(files.nameOf(name), content));
    if (file.isEmpty()) {
      BadInput.throwIfAny(PackedFile.inPlaceOf(files, name).stream().toList());
    }
    return file;
  }

  /**
   * Returns the first certificate in a file, which may hold other things too; empty if it cannot be
   * read.
   */
  static Optional<X509Certificate> leaf(Content pem) {
    return Parse.unlessBad(() -> new PemFile("certificate", pem).leaf());
  }

  /** Returns a file that must exist. */
  static PemFile in(SmallFiles seed, String name) {
    return of(seed, name)
        .orElseThrow(
            () ->
                new BadInput(
                    seed.nameOf(name) + " is missing",
                    seed.read(CertificateFiles.CA).isEmpty()
                        ? Seed.FETCH_CERTIFICATES
                        : Remedy.of(
                            "copy it into the seed, or create it %s",
                            Remedies.issuingBeside("seed init", seed.nameOf(name)))));
  }

  /** Returns the text of a PEM file (RFC 7468). */
  static Content write(String type, byte[] der) {
    String body = LINES.encodeToString(der);
    return Content.of("-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(type, body, type));
  }

  /** Returns the certificate, or the chain that begins with it; never empty. */
  List<X509Certificate> certificates() {
    return blocks(CERTIFICATE, "a certificate").stream()
        .map(block -> certificate(Content.of(block.getContent())).orElseThrow(this::damaged))
        .toList();
  }

  X509Certificate leaf() {
    return certificates().get(0);
  }

  /** Returns the CA certificates in this file. Etcd accepts nothing else in it. */
  List<X509Certificate> authorities() {
    List<X509Certificate> certificates = certificates();
    for (PemObject block : blocks()) {
      if (!block.getType().equals(CERTIFICATE)) {
        throw new BadInput(
            name + " holds " + kind(block) + " beside the CA certificate",
            "keep only the CA certificate in it; the CA key must not be on any host");
      }
    }
    return certificates;
  }

  /** Returns true if this file holds all the CA certificates of the other one. */
  public boolean includes(PemFile other) {
    return authorities().containsAll(other.authorities());
  }

  /**
   * Returns the key in a file that etcd reads too. Etcd cannot ask for a passphrase, so the key
   * must not be encrypted.
   */
  PrivateKey key() {
    return key(
        () -> {
          throw new BadInput(
              name + " is an encrypted private key, and etcd cannot ask for its password",
              "decrypt it: " + converted("openssl pkey -in %s -out %s"));
        });
  }

  /** Returns the key. The passphrase is only asked for if the key is encrypted. */
  PrivateKey key(Supplier<char[]> passphrase) {
    PemObject block = blocks(".*PRIVATE KEY", "a private key").get(0);
    return PrivateKeys.read(
        this,
        block.getType().startsWith("ENCRYPTED") || !block.getHeaders().isEmpty()
            ? EncryptedKey.decrypt(this, block, passphrase.get())
            : block);
  }

  /** Returns true if the certificate covers this name or address; false if it cannot be read. */
  public boolean covers(String host) {
    return leaf(content).filter(leaf -> SubjectNames.of(leaf).covers(host)).isPresent();
  }

  /** Returns the certificate's alternative names in their order; none if it cannot be read. */
  public List<String> hosts() {
    return leaf(content).stream()
        .flatMap(leaf -> Predecessor.namesIn(leaf).stream())
        .map(Predecessor::text)
        .toList();
  }

  /**
   * Returns true if this is a certificate with which a member of this name could call its peers.
   */
  public boolean isOfPeer(String name) {
    Optional<X509Certificate> leaf = leaf(content);
    if (leaf.isEmpty() || leaf.get().getBasicConstraints() >= 0) {
      return false;
    }
    String subject = leaf.get().getSubjectX500Principal().getName();
    String own = Pattern.quote(name) + "(\\.[^,]*)?";
    return subject.matches("(?i)(.*,)?CN=" + own + "(,.*)?")
        || hosts().stream().anyMatch(host -> host.matches("(?i)" + own));
  }

  /** Returns true if the certificate has an ECDSA key, or cannot be read. */
  public boolean isEcdsa() {
    return leaf(content).map(leaf -> leaf.getPublicKey().getAlgorithm().equals("EC")).orElse(true);
  }

  private List<PemObject> blocks(String types, String expected) {
    List<PemObject> all = blocks();
    List<PemObject> found = all.stream().filter(b -> b.getType().matches(types)).toList();
    if (found.isEmpty()) {
      throw new BadInput(
          name + " is " + kind(all.get(0)) + ", expected " + expected,
          remedy(types, all.get(0).getType()));
    }
    return found;
  }

  /**
   * Returns what to do about a block of the wrong type. If a certificate is expected, openssl can
   * turn some types into one.
   */
  private String remedy(String wanted, String type) {
    if (wanted.equals(CERTIFICATE) && type.matches("(TRUSTED|X509) CERTIFICATE")) {
      return "convert it: " + converted("openssl x509 -in %s -out %s");
    } else if (wanted.equals(CERTIFICATE) && type.equals("PKCS7")) {
      return "convert it: " + converted("openssl pkcs7 -print_certs -in %s -out %s");
    }
    return "put the right file there (cfssl writes the certificate to NAME.pem and its key"
        + " to NAME-key.pem)";
  }

  /**
   * Returns a command that converts this file and keeps the original, which may be the only copy.
   *
   * @param command has a place for the source and one for the target
   */
  private String converted(String command) {
    return keepOriginal() + command.formatted(Shell.quote(name + ORIGINAL), Shell.quote(name));
  }

  private String keepOriginal() {
    return "mv -i %s %s && ".formatted(Shell.quote(name), Shell.quote(name + ORIGINAL));
  }

  private List<PemObject> blocks() {
    byte[] bytes = content.bytes();
    if (bytes.length > 0 && bytes[0] == DER_SEQUENCE) {
      throw new BadInput(
          name + " is binary (DER or PKCS#12), expected PEM",
          certificate(content).isPresent()
              ? "convert it: " + converted("openssl x509 -inform DER -in %s -out %s")
              : "convert it with openssl pkey or pkcs12 to PEM");
    }
    Optional<EmbeddedPem> field = EmbeddedPem.expected(this);
    if (field.isPresent()) {
      throw new BadInput(
          name + " is " + field.get().place() + ", expected PEM alone",
          "take it out: " + keepOriginal() + field.get().extraction(name + ORIGINAL, name));
    }
    List<PemObject> blocks = PemBlocks.read(this);
    if (blocks.isEmpty()) {
      String text = content.text().strip();
      if (text.startsWith(EmbeddedPem.BEGIN_IN_BASE64)) {
        throw new BadInput(
            name + " is PEM encoded in Base64 a second time, as in a Kubernetes secret",
            "decode it: " + converted("(umask 077; base64 -d <%s >%s)"));
      }
      throw new BadInput(
          name + " " + (text.isEmpty() ? "is empty" : "holds no PEM") + ", expected -----BEGIN …",
          "copy the file again from where it was made");
    }
    return blocks;
  }

  /**
   * Returns the certificate at the beginning of a file, in PEM or binary; empty if there is
   * something else.
   */
  static Optional<X509Certificate> certificate(Content encoded) {
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      return Optional.of(
          (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded.bytes())));
    } catch (CertificateException | StackOverflowError e) {
      // A damaged file may nest ASN.1 so deeply that its parser overflows the stack.
      return Optional.empty();
    }
  }

  BadInput damaged() {
    return new BadInput(name + " is damaged PEM", "copy the file again from where it was made");
  }

  private static String kind(PemObject block) {
    String type = block.getType();
    if (type.endsWith("PRIVATE KEY")) {
      return "a private key";
    } else if (type.endsWith("CERTIFICATE REQUEST")) {
      return "a certificate request";
    }
    return type.equals(CERTIFICATE) ? "a certificate" : "a " + SafeText.text(type);
  }
}
