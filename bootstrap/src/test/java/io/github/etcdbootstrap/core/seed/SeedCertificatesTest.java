package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedCertificatesTest {
  @TempDir Path folder;

  @Test
  void findsTheOwnersFileNames() throws IOException {
    put("x-1", "server", "client");
    assertThat(files("x-1", "x-1")).isEqualTo(new CertificateFiles("x-1.pem", "server.pem"));
  }

  @Test
  void prefersTheMembersOwnServerCertificate() throws IOException {
    put("x-1", "x-1-server", "server", "client");
    assertThat(files("x-1", "x-1").server()).isEqualTo("x-1-server.pem");
  }

  @Test
  void findsShortNamesForFullMembersAndFullForShort() throws IOException {
    put("x-1", "x-2.edge", "server", "client");
    assertThat(files("x-1.edge", "x-1.edge").peer()).isEqualTo("x-1.pem");
    assertThat(files("x-2", "x-2").peer()).isEqualTo("x-2.edge.pem");
  }

  @Test
  void ignoresAShortNameThatTwoMembersShare() throws IOException {
    put("x-1", "server", "client");
    assertThat(missing("x-1.edge, x-1.core", "x-1.edge"))
        .containsExactly(
            at("x-1.edge.pem") + " is missing (the peer certificate, with x-1.edge-key.pem)");
  }

  /** Files with exact names were used before similar names were recognized. */
  @Test
  void prefersExactNamesToSimilarOnes() throws IOException {
    put("x-1", "server", "client");
    Files.writeString(folder.resolve("x-1-server.crt"), "");
    assertThat(files("x-1", "x-1").server()).isEqualTo("server.pem");
    Files.delete(folder.resolve("server.pem"));
    Files.writeString(folder.resolve("x-1-server.key"), "");
    assertThat(files("x-1", "x-1").server()).isEqualTo("x-1-server.pem");
  }

  @Test
  void namesTheMemberForWhichACardWasBaked() {
    FakeSeed baked = new FakeSeed();
    baked.folder = Layout.PRIVATE_SEED;
    for (String name : List.of("ca", "client", "client-key", "x-1", "x-1-key", "x-1-server")) {
      baked.files.put(name + ".pem", Content.of(""));
    }

    BadInput missing =
        catchThrowableOfType(
            BadInput.class,
            () -> SeedCertificates.of(baked, spec("x-1, x-2"), new MemberName("x-2")));

    assertThat(missing.problems())
        .singleElement()
        .asString()
        .startsWith("this card was baked for x-1")
        .contains("--name x-2");
  }

  @Test
  void namesEveryMissingFile() throws IOException {
    Files.writeString(folder.resolve("client.pem"), "");
    assertThat(missing("x-1", "x-1"))
        .containsExactly(
            at("x-1.pem")
                + " or "
                + at("x-1.edge.pem")
                + " is missing (the peer certificate, with x-1-key.pem)",
            at("x-1-server.pem")
                + " or "
                + at("x-1.edge-server.pem")
                + " or "
                + at("server.pem")
                + " is missing (the server certificate, with x-1-server-key.pem)",
            at("client-key.pem") + " is missing (the key of client.pem)",
            at("ca.pem") + " is missing (the CA certificate)");
  }

  /** Somebody has only cluster.yml, for example from Git. */
  @Test
  void reportsASeedWithoutCertificatesOnce() throws IOException {
    Files.writeString(folder.resolve("cluster.yml"), "");
    assertThat(missing("x-1", "x-1"))
        .containsExactly(
            folder
                + " has no certificates: it needs ca.pem, client.pem, x-1.pem and x-1-server.pem (or"
                + " server.pem), with their keys");
  }

  /** A card that was moved to another host: the missing files are not the owner's mistake. */
  @Test
  void asksForTheSeedWhereTheCopyOnTheCardIsIncomplete() throws IOException {
    put("x-1", "server", "client");
    Path copy = Files.createDirectories(folder.resolve("var/lib/etcd-bootstrap")).resolve("seed");
    Files.createSymbolicLink(copy, folder);
    Files.writeString(folder.resolve(ClusterSpec.FILE), "");
    Seed kept =
        FolderSeed.kept(folder, new FolderSeed.Missing("no seed found", false)).orElseThrow();

    BadInput missing =
        catchThrowableOfType(
            BadInput.class,
            () -> SeedCertificates.of(kept, spec("x-1, x-2"), new MemberName("x-2")));

    assertThat(missing.problems())
        .extracting(Problem::toString)
        .containsExactly(
            "this card was set up for x-1, and has no certificates for x-2\n  plug in the seed, then run again");
  }

  private void put(String... names) throws IOException {
    Files.writeString(folder.resolve("ca.pem"), "");
    for (String name : names) {
      Files.writeString(folder.resolve(name + ".pem"), "");
      Files.writeString(folder.resolve(name + "-key.pem"), "");
    }
  }

  private String at(String file) {
    return folder.resolve(file).toString();
  }

  private Iterable<String> missing(String members, String self) {
    return catchThrowableOfType(BadInput.class, () -> files(members, self)).problems().stream()
        .map(Problem::cause)
        .toList();
  }

  private CertificateFiles files(String members, String self) {
    return SeedCertificates.of(
        OwnersFolder.at(folder.toString()).asSeed(), spec(members), new MemberName(self));
  }

  private static ClusterSpec spec(String members) {
    StringBuilder text = new StringBuilder("cluster: c\ndomain: edge\nmembers:\n");
    int number = 1;
    for (String name : members.split(", ")) {
      text.append("  %s: 10.0.0.%d\n".formatted(name, number++));
    }
    return ClusterFile.read("cluster.yml", Content.of(text.toString()));
  }
}
