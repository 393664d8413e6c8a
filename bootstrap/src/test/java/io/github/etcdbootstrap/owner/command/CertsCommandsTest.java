package io.github.etcdbootstrap.owner.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.seed.FolderLock;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.member.command.FakeSessions;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import io.github.etcdbootstrap.owner.seed.NewClusterFile;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs("openssl")
class CertsCommandsTest {
  @TempDir Path top;

  private Path seed;

  @BeforeEach
  void make() {
    seed = top.resolve("seed");
    Content clusterYml =
        NewClusterFile.of(
            "x", List.of(Map.entry("a", "10.0.0.1")), Optional.empty(), Optional.empty());
    SeedMaker.quiet(
            OwnersFolder.at(seed.toString()),
            OwnersFolder.at(top.resolve("seed-ca").toString()),
            new SystemClock())
        .make(Optional.of(clusterYml));
  }

  @Test
  void listsGoodCertificates() {
    FakeSessions.Ran ran = certs("check");
    assertThat(ran.exit()).as(ran.out()).isZero();
    assertThat(ran.out())
        .contains("| ca.pem ", "| a.pem ", "| peer a ", "| a-server.pem ", "| client.pem ")
        .contains("| 365")
        .doesNotContain("bad", "expires soon");
    assertThat(certs("check", "--verbose").out())
        .contains("10.0.0.1 127.0.0.1 ::1", "serverAuth clientAuth", "CN=etcd CA,O=x");
  }

  @Test
  void failsForACertificateThatExpiresSoon() {
    FakeSessions.Ran ran = certs("check", "--within", "11y");
    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.out()).contains("| expires soon |");
  }

  @Test
  void printsJson() throws IOException {
    Files.delete(seed.resolve("client-key.pem"));
    FakeSessions.Ran ran = certs("check", "--json");
    assertThat(ran.exit()).isEqualTo(1);
    JsonObject json = Json.read("out", ran.out()).getAsJsonObject();
    assertThat(json.get("good").getAsBoolean()).isFalse();
    assertThat(json.getAsJsonArray("certificates")).hasSize(4);
    JsonObject client = json.getAsJsonArray("certificates").get(3).getAsJsonObject();
    assertThat(client.get("problems").getAsJsonArray().get(0).getAsString())
        .endsWith("client-key.pem is missing");
    assertThat(client.get("daysLeft").getAsLong()).isBetween(3651L, 3653L);
  }

  /** Hosts accept such a seed, so the exit code is 0. */
  @Test
  void printsWarningsWithoutFailing() throws Exception {
    Files.writeString(
        seed.resolve("cluster.yml"), "service: etcd.example\n", StandardOpenOption.APPEND);
    Files.setPosixFilePermissions(
        seed.resolve("a-key.pem"), PosixFilePermissions.fromString("rw-r-----"));
    FakeSessions.Ran ran = certs("check");
    assertThat(ran.exit()).as(ran.out()).isZero();
    assertThat(ran.err().lines())
        .hasSize(2)
        .anyMatch(line -> line.contains("can be read by other users: chmod go= " + seed + "/a-key"))
        .anyMatch(
            line ->
                line.contains(
                    "a-server.pem " + Phrases.DOES_NOT_COVER + " the service name etcd.ex"));
    assertThat(init().err()).contains("can be read by other users: chmod go= ");
    assertThat(init().out()).startsWith("nothing to make");
  }

  @Test
  void failsForADamagedCertificate() throws IOException {
    Files.writeString(seed.resolve("a.pem"), "-----BEGIN CERTIFICATE-----\nAAAA\n");
    FakeSessions.Ran ran = certs("check");
    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.out()).contains("bad: " + seed + "/a.pem:1 begins a block that is cut short");
  }

  @Test
  void reportsAMissingCertificateOnce() throws IOException {
    Files.writeString(
        seed.resolve("cluster.yml"), "domain: edge.example\n", StandardOpenOption.APPEND);
    Files.delete(seed.resolve("a-server.pem"));
    FakeSessions.Ran ran = certs("check");
    assertThat(ran.exit()).isEqualTo(1);
    assertThat(ran.err()).isEmpty();
    assertThat(ran.out()).contains("bad: " + seed + "/a-server.pem is missing\n");
  }

  @Test
  void requiresASeed() throws IOException {
    Files.delete(seed.resolve("cluster.yml"));
    assertThat(certs("check").exit()).isEqualTo(2);
    FakeSessions.Ran renew = certs("renew");
    assertThat(renew.exit()).isEqualTo(2);
    assertThat(renew.err()).endsWith("or add --seed FOLDER\n");
  }

  @Test
  void renewsForTheSameKeys() throws IOException {
    Map<String, Content> before = contents();
    FakeSessions.Ran ran = certs("renew", "--validity", "20d");
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(ran.out())
        .contains("a.pem: issued again, for the same key")
        .contains("run etcd-bootstrap with this seed on one host at a time")
        .doesNotContain("PRIVATE");
    assertThat(changed(before)).containsExactly("a-server.pem", "a.pem", "client.pem");
    assertThat(certs("check").exit()).as("certificates that expire within 30 days").isEqualTo(1);
    assertThat(certs("check", "--within", "19d").exit()).isZero();
  }

  @Test
  void warnsThatTheKeyIsNotEncrypted() throws IOException {
    Path secret = Files.writeString(top.resolve("secret"), "correct horse\n");
    assertThat(certs("renew", "--passphrase-file", secret.toString()).err())
        .startsWith(
            "warning: " + top + "/seed-ca/ca-key.pem: already existed, and is not encrypted");
  }

  @Test
  void renewsACaThatWouldExpireMuchEarlier() throws Exception {
    Path before = Files.copy(seed.resolve("client.pem"), top.resolve("before.pem"));
    FakeSessions.Ran ran = certs("renew", "--validity", "25y");
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(ran.out())
        .contains("/ca.pem: the CA certificate, issued again")
        .contains("\netcd restarts once, because the CA's own certificate has changed.\n");
    assertThat(seed.resolve("ca.pem")).hasSameTextualContentAs(top.resolve("seed-ca/ca.pem"));
    assertThat(certs("check", "--within", "24y").exit()).isZero();
    Process openssl =
        new ProcessBuilder(
                "openssl", "verify", "-x509_strict", "-CAfile", seed + "/ca.pem", "" + before)
            .start();
    assertThat(openssl.waitFor()).as("the renewed CA matches its older certificates").isZero();
  }

  @Test
  void namesUpAsTheNextStepForASeedOfUp() throws IOException {
    assertThat(certs("renew").out()).contains("Next: run etcd-bootstrap with this seed");
    Files.writeString(seed.resolve("revision.yml"), "number: 1\n");
    assertThat(certs("renew").out())
        .contains("Next, on this machine: etcd-bootstrap up --seed " + seed + "\n")
        .doesNotContain("stick");
  }

  /** The CA's own certificate is only renewed if the others would lose half of their time. */
  @Test
  void saysThatTheCaExpiresEarlier() {
    assertThat(certs("renew").out()).doesNotContain("sooner than you asked for");
    assertThat(certs("renew", "--validity", "12y").out())
        .contains(
            seed + "/ca.pem: the CA certificate expires on 20", "sooner than you asked for\n");
  }

  @Test
  void renewsForNewKeys() throws IOException {
    Map<String, Content> before = contents();
    assertThat(certs("renew", "--new-keys").exit()).isZero();
    assertThat(changed(before))
        .containsExactly(
            "a-key.pem",
            "a-server-key.pem",
            "a-server.pem",
            "a.pem",
            "client-key.pem",
            "client.pem");
    assertThat(certs("check").exit()).isZero();
  }

  @Test
  void replacesAllKeysEvenThoseWithoutAGoodCertificate() throws IOException {
    Path clusterYml = seed.resolve("cluster.yml");
    Files.writeString(clusterYml, Files.readString(clusterYml).replace("10.0.0.1", "10.0.0.2"));
    Files.delete(seed.resolve("client.pem"));
    Map<String, Content> before = contents();
    FakeSessions.Ran ran = certs("renew", "--new-keys");
    assertThat(ran.exit()).as(ran.err()).isZero();
    assertThat(ran.out())
        .contains("/a.pem: issued again, for a new key: it did not cover 10.0.0.2")
        .contains("/client.pem: issued again, for a new key: it was missing");
    assertThat(contents())
        .doesNotContainEntry("a-key.pem", before.get("a-key.pem"))
        .doesNotContainEntry("a-server-key.pem", before.get("a-server-key.pem"))
        .doesNotContainEntry("client-key.pem", before.get("client-key.pem"));
    assertThat(certs("check").exit()).isZero();
  }

  /** Two runs could combine the certificate of one with the key of the other. */
  @Test
  void refusesASecondRunAtTheSameTime() throws IOException {
    Map<String, Content> before = contents();
    FolderLock other = OwnersFolder.at(seed.toString()).lock();
    for (FakeSessions.Ran ran : List.of(certs("renew", "--new-keys"), init())) {
      assertThat(ran.exit()).isEqualTo(1);
      assertThat(ran.err())
          .isEqualTo(
              "error: "
                  + seed
                  + ": another run is creating or renewing its files\n"
                  + "  do: wait until it has finished, then run again\n");
    }
    other.close();
    assertThat(contents()).isEqualTo(before);
    assertThat(certs("renew", "--new-keys").exit()).isZero();
    assertThat(contents().keySet()).as("no lock is left").isEqualTo(before.keySet());
  }

  @Test
  void finishesARenewalInterruptedAfterTheKey() throws IOException {
    Map<String, Content> before = contents();
    certs("renew", "--new-keys");
    Map<String, Content> after = contents();
    put("client.pem", before.get("client.pem"));
    put(".client.pem-next", after.get("client.pem"));
    assertThat(init().exit()).isZero();
    assertThat(contents()).isEqualTo(after);
  }

  @Test
  void discardsARenewalInterruptedBeforeTheKey() throws IOException {
    Map<String, Content> before = contents();
    certs("renew", "--new-keys");
    Map<String, Content> after = contents();
    put("client.pem", before.get("client.pem"));
    put("client-key.pem", before.get("client-key.pem"));
    put(".client.pem-next", after.get("client.pem"));
    put(".client-key.pem-new", after.get("client-key.pem"));
    assertThat(init().exit()).isZero();
    after.put("client.pem", before.get("client.pem"));
    after.put("client-key.pem", before.get("client-key.pem"));
    assertThat(contents()).isEqualTo(after);
  }

  @Test
  void renewsNothingWithoutTheKeyOfTheCa() throws IOException {
    Files.delete(top.resolve("seed-ca/ca-key.pem"));
    Map<String, Content> before = contents();
    FakeSessions.Ran ran = certs("renew");
    assertThat(ran.exit()).isEqualTo(2);
    assertThat(ran.err()).contains("ca-key.pem is missing; it is the key of ", "--ca-dir");
    assertThat(contents()).isEqualTo(before);
  }

  private FakeSessions.Ran init() {
    return run("seed", "init", "--seed", seed.toString());
  }

  private FakeSessions.Ran certs(String command, String... options) {
    List<String> args = new ArrayList<>(List.of("certs", command, "--seed", seed.toString()));
    args.addAll(List.of(options));
    return run(args.toArray(String[]::new));
  }

  private FakeSessions.Ran run(String... args) {
    return new FakeSessions(new FakeWorld(ExampleCluster.config()), top.resolve("host")).run(args);
  }

  private List<String> changed(Map<String, Content> before) throws IOException {
    Map<String, Content> now = contents();
    assertThat(now.keySet()).isEqualTo(before.keySet());
    return now.keySet().stream().filter(n -> !now.get(n).equals(before.get(n))).toList();
  }

  private void put(String name, Content content) throws IOException {
    Files.write(seed.resolve(name), content.bytes());
  }

  private Map<String, Content> contents() throws IOException {
    Map<String, Content> contents = new TreeMap<>();
    try (Stream<Path> files = Files.list(seed)) {
      for (Path file : files.toList()) {
        contents.put(file.getFileName().toString(), Content.of(Files.readAllBytes(file)));
      }
    }
    return contents;
  }
}
