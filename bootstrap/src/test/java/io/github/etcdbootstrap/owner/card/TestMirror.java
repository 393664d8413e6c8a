package io.github.etcdbootstrap.owner.card;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.github.etcdbootstrap.core.model.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** A mirror of Alpine on loopback, whose certificate this JVM trusts until it is closed. */
public final class TestMirror implements AutoCloseable {
  public static final String PASSWORD = "secret";

  /** The paths that were requested. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  private final Path folder;
  private final HttpsServer server;
  private final SSLSocketFactory before = HttpsURLConnection.getDefaultSSLSocketFactory();
  private volatile Optional<String> redirect = Optional.empty();

  public TestMirror(Path folder) throws Exception {
    this.folder = Files.createDirectories(folder);
    SSLContext context = context(makeKey(folder));
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext("/", this::answer);
    server.start();
    HttpsURLConnection.setDefaultSSLSocketFactory(context.getSocketFactory());
  }

  /** Writes key.pem and cert.pem for 127.0.0.1, and returns a key store with both. */
  public static Path makeKey(Path folder) throws IOException, InterruptedException {
    String lines =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -keyout"
            + " key.pem -out cert.pem -subj /CN=mirror -addext subjectAltName=IP:127.0.0.1 &&"
            + " openssl pkcs12 -export -in cert.pem -inkey key.pem -out mirror.p12 -passout pass:"
            + PASSWORD;
    assertThat(new ProcessBuilder("sh", "-c", lines).directory(folder.toFile()).start().waitFor())
        .isZero();
    return folder.resolve("mirror.p12");
  }

  private static SSLContext context(Path file) throws Exception {
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  public String url() {
    return "https://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  /** Publishes a version in a branch, such as v3.22 or latest-stable, and returns its tarball. */
  public Path publish(String branch, String version) throws IOException {
    Path tarball = TestTarball.in(folder.resolve(branch + "/releases/aarch64"), version);
    writeIndex(tarball);
    return tarball;
  }

  /** Writes latest-releases.yaml beside a tarball. The disk image has the same flavor. */
  public static void writeIndex(Path tarball) throws IOException {
    String entry =
        """
        -
          title: "Raspberry Pi"
          desc: |
            For the Pi 3 and later.
          arch: aarch64
          flavor: alpine-rpi
          file: %s
          date: 2026-07-15
          time: 09:19:25
          sha256: %s
        """;
    String name = tarball.getFileName().toString();
    Files.writeString(
        tarball.resolveSibling("latest-releases.yaml"),
        "---\n"
            + entry.formatted(name.replace(".tar.", ".img."), "1".repeat(64))
            + entry.formatted(name, Sha256.of(Files.readAllBytes(tarball))));
  }

  void redirectTo(String url) {
    redirect = Optional.of(url);
  }

  void distrust() {
    HttpsURLConnection.setDefaultSSLSocketFactory(before);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      requests.add(path);
      Path file = Path.of(folder + path);
      if (redirect.isPresent()) {
        exchange.getResponseHeaders().add("Location", redirect.get());
        exchange.sendResponseHeaders(302, -1);
      } else if (Files.isRegularFile(file)) {
        exchange.sendResponseHeaders(200, Files.size(file));
        Files.copy(file, exchange.getResponseBody());
      } else {
        exchange.sendResponseHeaders(404, -1);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
    distrust();
  }
}
