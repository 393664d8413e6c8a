package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.model.TlsIdentity;
import io.github.etcdbootstrap.core.text.Unchecked;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509TrustManager;

/** Reads the certificate that a server presents in a TLS handshake, without checking it. */
final class PresentedCertificate {
  private static final int MILLIS = 20_000;
  private static final int BRIEF_MILLIS = 4_000;

  private PresentedCertificate() {}

  /**
   * Connects from the server's own address, because etcd looks for the caller's address in its
   * certificate. Nothing is sent after the handshake, so an untrusted server does no harm.
   */
  static Optional<Sha256> at(URI url, TlsIdentity identity) {
    InetAddress own = new InetSocketAddress(url.getHost(), url.getPort()).getAddress();
    return read(url, identity, own, MILLIS).map(leaf -> Sha256.of(Unchecked.of(leaf::getEncoded)));
  }

  /** Returns when the certificate on the client port of any member expires. */
  static Optional<Instant> expiry(URI url, TlsIdentity identity) {
    return read(url, identity, null, BRIEF_MILLIS).map(leaf -> leaf.getNotAfter().toInstant());
  }

  private static Optional<X509Certificate> read(
      URI url, TlsIdentity identity, InetAddress from, int millis) {
    RecordingTrustManager recorder = new RecordingTrustManager();
    TlsIdentity self = new TlsIdentity(identity.key(), recorder, identity.commonName());
    InetSocketAddress port = new InetSocketAddress(url.getHost(), url.getPort());
    try (Socket plain = LazyTlsSocketFactory.connect(from, port, millis);
        Socket socket =
            LazyTlsSocketFactory.context(self)
                .getSocketFactory()
                .createSocket(plain, url.getHost(), url.getPort(), true)) {
      ((SSLSocket) socket).startHandshake();
    } catch (IOException e) {
      // The certificate counts even if the handshake fails after it.
    }
    return Optional.ofNullable(recorder.leaf.get());
  }

  /** Remembers the server's certificate and accepts it. */
  private static final class RecordingTrustManager implements X509TrustManager {
    private final AtomicReference<X509Certificate> leaf = new AtomicReference<>();

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
      leaf.set(chain[0]);
    }

    /** Never called, since this is the client. */
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {
      throw new UnsupportedOperationException();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
