package io.github.etcdbootstrap.hosts.support;

import io.github.etcdbootstrap.core.model.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stands in for the places from which etcd and Alpine are downloaded, on the network of the test
 * hosts. No option changes these places, so a machine gets their names by its /etc/hosts, and their
 * certificate by Java's trust store.
 */
public final class DownloadPlaces implements AutoCloseable {
  /** The address of this machine in the network of the hosts. */
  public static final String ADDRESS = "192.168.7.1";

  private static final List<String> NAMES =
      List.of("github.com", "storage.googleapis.com", "dl-cdn.alpinelinux.org");
  private static final List<String> ETCD = List.of("etcd-io/etcd/releases/download", "etcd");
  private static final String HOSTS_LINE = ADDRESS + " " + String.join(" ", NAMES);
  private static final Path TRUST_STORE =
      Path.of(System.getProperty("java.home"), "lib", "security", "cacerts");

  private final Path folder = TestFolder.temporary("places");
  private Optional<ProcessHandle> server = Optional.empty();

  public DownloadPlaces() throws IOException, GeneralSecurityException {
    Files.createDirectory(served(""));
    String certificate =
        "cd %s && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
            + " -keyout key.pem -out cert.pem -subj /CN=places -addext subjectAltName=DNS:%s";
    String line = certificate.formatted(folder, String.join(",DNS:", NAMES));
    LocalCommand.run(Map.of(), Duration.ofMinutes(1), List.of("sh", "-c", line)).expect(0);
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    try (InputStream in = Files.newInputStream(folder.resolve("cert.pem"));
        OutputStream out = Files.newOutputStream(folder.resolve("cacerts"))) {
      trusted.setCertificateEntry(
          "places", CertificateFactory.getInstance("X.509").generateCertificate(in));
      trusted.store(out, "changeit".toCharArray());
    }
    Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n" + HOSTS_LINE + "\n");
  }

  /** Returns the file or folder behind a path of the server. */
  public Path served(String path) {
    return folder.resolve("www").resolve(path);
  }

  /** Offers a tarball of etcd at both places, and lists its checksum for both processors. */
  public void publish(String version, Path tarball) throws IOException {
    publish(version, tarball, Sha256.of(Files.readAllBytes(tarball)).hex());
  }

  /** Offers a tarball of etcd at both places, and lists this checksum for both processors. */
  public void publish(String version, Path tarball, String sum) throws IOException {
    for (String place : ETCD) {
      Path release = Files.createDirectories(served(place + "/v" + version));
      Files.copy(
          tarball, release.resolve(tarball.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      Files.writeString(
          release.resolve("SHA256SUMS"),
          "%1$s  etcd-v%2$s-linux-amd64.tar.gz\n%1$s  etcd-v%2$s-linux-arm64.tar.gz\n"
              .formatted(sum, version));
    }
  }

  /** Returns bash lines that start the server, which ends after an hour, and print its ID. */
  public String serverLines() {
    return """
    (cd %1$s && exec timeout 3600 openssl s_server -quiet -WWW -accept %2$s:443 \\
      -cert ../cert.pem -key ../key.pem) >/dev/null 2>&1 &
    until (: </dev/tcp/%2$s/443) 2>/dev/null; do kill -0 $!; sleep 0.1; done
    echo $!
    """
        .formatted(served(""), ADDRESS);
  }

  public void start(TestHosts hosts) {
    String id = hosts.fromOutside("bash", "-ec", serverLines()).expect(0).out().strip();
    server = ProcessHandle.of(Long.parseLong(id));
  }

  /** Returns shell lines that lead a machine here. They need a mount namespace of their own. */
  String clientLines() {
    return "mount --bind %1$s/hosts /etc/hosts\nmount --bind %1$s/cacerts %2$s\n"
        .formatted(folder, TRUST_STORE);
  }

  /** Leads a test host here. */
  public void admit(TestHosts hosts, int host) {
    hosts.plug(host, folder, "/media/places");
    String lines = "echo %s >>/etc/hosts && cat /media/places/cacerts >%s";
    hosts.shell(host, lines.formatted(HOSTS_LINE, TRUST_STORE)).expect(0);
    hosts.unplug(host, "/media/places");
  }

  public void stop() {
    server.ifPresent(ProcessHandle::destroy);
    server.ifPresent(
        process -> Wait.until("the server ends", Duration.ofMinutes(1), () -> !process.isAlive()));
  }

  @Override
  public void close() {
    stop();
    TestFolder.remove(folder);
  }
}
