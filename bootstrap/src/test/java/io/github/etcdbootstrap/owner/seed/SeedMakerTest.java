package io.github.etcdbootstrap.owner.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.pki.Passphrase;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeedMakerTest extends SeedMakerFixture {

  @Test
  void createsEverythingThatHostsNeed() throws IOException {
    ClusterSpec spec = make(TWO);
    assertThat(names(seed))
        .containsExactlyInAnyOrder(
            ".gitignore",
            "birth.yml",
            "ca.pem",
            "client-key.pem",
            "client.pem",
            "cluster.yml",
            "x-k3s-m-1-key.pem",
            "x-k3s-m-1-server-key.pem",
            "x-k3s-m-1-server.pem",
            "x-k3s-m-1.pem",
            "x-k3s-m-2-key.pem",
            "x-k3s-m-2-server-key.pem",
            "x-k3s-m-2-server.pem",
            "x-k3s-m-2.pem");
    assertThat(names(top.resolve("ca")))
        .containsExactlyInAnyOrder(".gitignore", "ca.pem", "ca-key.pem");
    assertThat(Files.getPosixFilePermissions(top.resolve("ca")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    Birth birth =
        Birth.read("birth.yml", Content.of(Files.readAllBytes(seed.resolve("birth.yml"))));
    assertThat(birth.token()).matches("k3s-edge-[0-9a-f]{8}");
    assertThat(birth.founders()).hasSameSizeAs(spec.members());
  }

  @Test
  void changesNothingWhenRunAgain() throws IOException {
    make(TWO);
    Map<String, Content> before = contents();
    messages.clear();
    make(TWO);
    assertThat(contents()).isEqualTo(before);
    assertThat(messages).isEmpty();
  }

  @Test
  void plansWhatToIssueWithoutWriting() throws IOException {
    ClusterSpec spec = make(TWO);
    assertThat(maker(top.resolve("ca")).plan(spec, (all, member) -> true)).isEmpty();
    Files.delete(seed.resolve("client.pem"));
    Map<String, Content> before = contents();
    assertThat(maker(top.resolve("ca")).plan(spec, (all, member) -> true))
        .containsExactly(seed.resolve("client.pem") + ": issue it, because it was missing");
    assertThatThrownBy(() -> maker(top.resolve("elsewhere")).plan(spec, (all, member) -> true))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("ca-key.pem is missing");
    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void issuesOnlyWhatANewMemberLacks() throws IOException {
    make(TWO);
    Map<String, Content> before = contents();
    messages.clear();
    Files.writeString(
        seed.resolve("cluster.yml"),
        Files.readString(seed.resolve("cluster.yml"))
            .replace("members:\n", "members:\n  x-k3s-m-3: 192.168.7.13\n"));
    make(List.of());
    assertThat(messages).hasSize(3).allMatch(line -> line.contains("x-k3s-m-3"));
    assertThat(messages.get(2))
        .contains("birth.yml was created before x-k3s-m-3 joined cluster.yml;");
    Map<String, Content> after = contents();
    assertThat(after).hasSize(before.size() + 4);
    before.remove("cluster.yml");
    assertThat(after).containsAllEntriesOf(before);
  }

  @Test
  void reissuesOutdatedCertificatesForTheSameKey() throws IOException {
    make(TWO);
    Map<String, Content> before = contents();
    messages.clear();
    Files.writeString(
        seed.resolve("cluster.yml"),
        Files.readString(seed.resolve("cluster.yml")).replace("192.168.7.11", "192.168.7.21"));
    make(List.of());
    assertThat(messages).hasSize(4).allMatch(line -> line.contains("x-k3s-m-1"));
    assertThat(messages).filteredOn(line -> line.contains("did not cover 192.168.7.21")).hasSize(2);
    assertThat(messages)
        .filteredOn(line -> line.contains("no longer covers 192.168.7.11"))
        .hasSize(2);
    Map<String, Content> after = contents();
    before.keySet().removeAll(List.of("cluster.yml", "x-k3s-m-1.pem", "x-k3s-m-1-server.pem"));
    assertThat(after).containsAllEntriesOf(before);
  }

  /** The other members have certificates of their own, but this one is still the shared one. */
  @Test
  void keepsASharedServerCertificateThatOneMemberUses() throws IOException {
    make(TWO);
    Map<String, Content> before = shareServerOfFirst();
    messages.clear();
    make(List.of());
    assertThat(messages).isEmpty();
    assertThat(contents()).isEqualTo(before);
  }

  /** A certificate that covers only addresses, as made with cfssl. */
  private Map<String, Content> shareServerOfFirst() throws IOException {
    Path clusterYml = seed.resolve("cluster.yml");
    String named = Files.readString(clusterYml);
    Files.delete(seed.resolve("x-k3s-m-1-server.pem"));
    Files.writeString(clusterYml, named.replaceAll("domain: .*\n", ""));
    make(List.of());
    Files.move(seed.resolve("x-k3s-m-1-server.pem"), seed.resolve("server.pem"));
    Files.move(seed.resolve("x-k3s-m-1-server-key.pem"), seed.resolve("server-key.pem"));
    Files.writeString(clusterYml, named);
    return contents();
  }

  @Test
  void refusesACaKeyInTheSeed() {
    assertThatThrownBy(() -> maker(seed.resolve("ca")).make(Optional.of(clusterYml(TWO))))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("is inside the seed");
    assertThat(seed).doesNotExist();
  }

  /**
   * Every command refuses such a file. Otherwise it would issue a second certificate, or ignore the
   * file.
   */
  @ParameterizedTest
  @CsvSource({
    "ca.pem, edge-root.crt, edge-root.crt is a CA certificate",
    "ca.pem, Edge CA.p12, Edge CA.p12 may hold your certificate authority",
    "ca.pem, ca.pfx, ca.pfx may hold your certificate authority",
    "ca.pem, ca.p7b, ca.p7b may hold your certificate authority",
    "x-k3s-m-1.pem, X-K3S-M-1.pfx, but X-K3S-M-1.pfx exists",
    "client.pem, client.p12, but client.p12 exists",
  })
  void refusesTheOwnersFilesInOtherFormats(String pem, String file, String why) throws IOException {
    ClusterSpec spec = make(TWO);
    Files.delete(top.resolve("ca/ca.pem"));
    Files.move(seed.resolve(pem), seed.resolve(file));
    eachCommandRefuses(spec, why);
  }

  @Test
  void checksTheTemplateBeforeIssuingAnything() throws IOException {
    ClusterSpec spec = make(TWO);
    Files.writeString(seed.resolve("conf.yml.in"), "name: NODENAME\nsnapshot-cuont: 5000\n");
    eachCommandRefuses(spec, "/conf.yml.in:2: `snapshot-cuont` is unknown to etcd");
  }

  private void eachCommandRefuses(ClusterSpec spec, String why) throws IOException {
    Map<String, Content> before = contents();
    SeedMaker maker = maker(top.resolve("ca"));
    for (ThrowingCallable command :
        List.<ThrowingCallable>of(
            () -> maker.make(Optional.empty()),
            () -> maker.plan(spec, (any, member) -> true),
            () -> maker.renew(false),
            maker::makeNext)) {
      assertThatThrownBy(command).isInstanceOf(BadInput.class).hasMessageContaining(why);
    }
    assertThat(contents()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"edge-root.crt, is a CA certificate", "ca.pfx, may hold your certificate authority"})
  void refusesTheOwnersNextAuthorityInOtherFormats(String file, String why) throws IOException {
    make(TWO);
    Path next = Files.createDirectory(seed.resolve("next"));
    Files.copy(seed.resolve("ca.pem"), next.resolve(file));
    assertThatThrownBy(() -> maker(top.resolve("ca")).makeNext())
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("/next/" + file + " " + why);
    assertThat(names(next)).containsExactly(file);
  }

  /**
   * The run is interrupted after each file that it reports, and between a key and its certificate.
   */
  @Test
  void continuesAfterAnInterruption() throws IOException {
    for (int after = 1; after <= 7; after++) {
      seed = top.resolve("seed-" + after);
      Path ca = top.resolve("ca-" + after);
      int last = after;
      List<String> lines = new ArrayList<>();
      SeedMaker cut =
          new SeedMaker(
              OwnersFolder.at(seed.toString()),
              OwnersFolder.at(ca.toString()),
              Passphrase.NONE,
              SeedMaker.TEN_YEARS,
              clock,
              (kind, line) -> {
                lines.add(line);
                if (lines.size() == last) {
                  throw new IllegalStateException("cut");
                }
              });
      assertThatThrownBy(() -> cut.make(Optional.of(clusterYml(TWO)))).hasMessage("cut");
      Map<String, Content> before = contents();
      maker(ca).make(Optional.of(clusterYml(TWO)));
      assertThat(contents()).hasSize(14).containsAllEntriesOf(before);
    }
  }

  @Test
  void issuesTheCertificateForAKeyWithoutOne() throws IOException {
    make(TWO);
    Files.delete(seed.resolve("client.pem"));
    Files.delete(seed.resolve("x-k3s-m-2.pem"));
    Map<String, Content> before = contents();
    make(TWO);
    assertThat(contents()).hasSize(14).containsAllEntriesOf(before);
  }

  @Test
  void createsTheCaCertificateForAKeyWithoutOne() throws IOException {
    Files.createDirectories(top.resolve("ca"));
    make(TWO);
    Content key = Content.of(Files.readAllBytes(top.resolve("ca/ca-key.pem")));
    Files.delete(top.resolve("ca/ca.pem"));
    seed = top.resolve("another");
    make(TWO);
    assertThat(Content.of(Files.readAllBytes(top.resolve("ca/ca-key.pem")))).isEqualTo(key);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1970-01-01T00:00:00Z", "2100-01-01T00:00:00Z", "2162-03-04T00:00:00Z"})
  void issuesNothingWhileTheClockIsWrong(String now) {
    SeedMaker maker =
        SeedMaker.quiet(
            OwnersFolder.at(seed.toString()),
            OwnersFolder.at(top.resolve("ca").toString()),
            at(Instant.parse(now), Instant.parse("2026-11-23T00:00:00Z")));
    assertThatThrownBy(() -> maker.make(Optional.of(clusterYml(TWO))))
        .isInstanceOf(RefusedChange.class)
        .hasMessageStartingWith(Phrases.NO_CERTIFICATE_WAS_ISSUED + " ")
        .hasMessageContaining("it says " + now.replace("T00:00:00Z", " 00:00 UTC"));
    assertThatThrownBy(() -> maker.renew(false)).isInstanceOf(RefusedChange.class);
    assertThat(top).isEmptyDirectory();
  }

  @Test
  void needsNoClockForACompleteSeed() throws IOException {
    make(TWO);
    Map<String, Content> before = contents();
    Instant now = clock.now();
    SeedMaker behind =
        SeedMaker.quiet(
            OwnersFolder.at(seed.toString()),
            OwnersFolder.at(top.resolve("elsewhere").toString()),
            at(now.minusSeconds(3600), now));
    behind.make(Optional.empty());
    assertThat(top.resolve("elsewhere")).doesNotExist();

    Files.delete(seed.resolve("client.pem"));
    before.remove("client.pem");
    assertThatThrownBy(() -> behind.make(Optional.empty())).isInstanceOf(RefusedChange.class);
    assertThat(contents()).isEqualTo(before);
    assertThat(top.resolve("elsewhere")).doesNotExist();
  }

  @Test
  void neverReplacesTheOwnersFiles() throws IOException {
    make(TWO);
    Files.copy(
        seed.resolve("client-key.pem"),
        seed.resolve("x-k3s-m-1-key.pem"),
        StandardCopyOption.REPLACE_EXISTING);
    Map<String, Content> before = contents();
    assertThatThrownBy(() -> make(TWO))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("x-k3s-m-1-key.pem is not the key of ");
    assertThat(contents()).isEqualTo(before);
  }

  @Test
  void refusesOptionsThatDifferFromClusterYml() throws IOException {
    make(TWO);
    assertThatThrownBy(() -> make(TWO.subList(0, 1)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("cluster.yml: already exists, and differs from these options");
  }

  private static Clock at(Instant now, Instant earliest) {
    Clock clock = mock();
    when(clock.now()).thenReturn(now);
    when(clock.earliest()).thenReturn(earliest);
    return clock;
  }
}
