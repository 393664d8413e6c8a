package io.github.etcdbootstrap.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.github.etcdbootstrap.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The check of keepalived, with the real curl and a server that answers as K3s does. */
@Timeout(60)
@Needs({Needs.BUSYBOX, Needs.OWN_NETWORK, "openssl"})
class K3sReadyTest {
  private static final String SHARED = "192.0.2.50";
  private static final int OTHER_CERTIFICATE = 60;
  private static final char[] PASSWORD = "secret".toCharArray();

  @TempDir private Path folder;
  private HttpsServer server;
  private volatile int status = 200;

  @BeforeEach
  void startServer() throws Exception {
    run(
        List.of(
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2",
            "-keyout key.pem -out cert.pem -subj /CN=k3s -addext subjectAltName=IP:" + SHARED,
            "&& openssl pkcs12 -export -in cert.pem -inkey key.pem -out k3s.p12 -passout"
                + " pass:secret"));
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(context()) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters settings = getSSLContext().getDefaultSSLParameters();
            settings.setWantClientAuth(true);
            parameters.setSSLParameters(settings);
          }
        });
    server.createContext(
        "/readyz",
        exchange -> {
          exchange.sendResponseHeaders(isKnown((HttpsExchange) exchange) ? status : 401, -1);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void succeedsIfK3sIsReadyAndItsCertificateCarriesTheAddress() throws Exception {
    assertThat(check(SHARED)).isZero();

    status = 500;
    assertThat(check(SHARED)).isNotIn(0, OTHER_CERTIFICATE);
    status = 200;
    assertThat(check("192.0.2.51")).isEqualTo(OTHER_CERTIFICATE);
    Files.delete(folder.resolve("k3s.yaml"));
    assertThat(run(List.of("./k3s-ready"))).isEqualTo(1);
    assertThat(folder.toFile().list((in, name) -> name.startsWith("k3s-ready."))).isEmpty();
  }

  private int check(String address) throws Exception {
    String script =
        Files.readString(Path.of("src/main/sh/bin/k3s-ready"))
            .replace("@ADDRESS@", address)
            .replace("/etc/rancher/k3s/", folder + "/")
            .replace("/run/", folder + "/");
    Path file = Files.writeString(folder.resolve("k3s-ready"), script);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    Files.writeString(
        folder.resolve("k3s.yaml"),
        """
        clusters:
        - cluster:
            certificate-authority-data: %1$s
            server: https://127.0.0.1:%3$d
          name: default
        users:
        - name: default
          user:
            client-certificate-data: %1$s
            client-key-data: %2$s
        """
            .formatted(base64("cert.pem"), base64("key.pem"), server.getAddress().getPort()));
    return run(List.of("./k3s-ready"));
  }

  private String base64(String file) throws IOException {
    return Base64.getEncoder().encodeToString(Files.readAllBytes(folder.resolve(file)));
  }

  private static boolean isKnown(HttpsExchange exchange) {
    try {
      return exchange.getSSLSession().getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }

  private SSLContext context() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(folder.resolve("k3s.p12"))) {
      store.load(in, PASSWORD);
    }
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("k3s", store.getCertificate(store.aliases().nextElement()));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private int run(List<String> words) throws Exception {
    Process process =
        new ProcessBuilder("sh", "-c", String.join(" ", words))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int exit = process.waitFor();
    assertThat(words.get(0).startsWith("openssl") ? exit : 0).as(said).isZero();
    return exit;
  }
}
