package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.hosts.support.AlpineRoot;
import io.github.etcdbootstrap.hosts.support.ChecksumTable;
import io.github.etcdbootstrap.hosts.support.DownloadPlaces;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.OwnersShell;
import io.github.etcdbootstrap.hosts.support.TestHosts;
import io.github.etcdbootstrap.hosts.support.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that `up` and `bake` pass a published checksum on to Pis that have no Internet. */
@Tag("variants")
@Covers({"conf/etcd-checksums.csv", "core/release/", "owner/seed/"})
class InferredChecksumHostsTest {
  @AutoClose private final Laptop laptop = Laptop.withHosts(getClass(), 1);
  @AutoClose private DownloadPlaces places;
  @AutoClose private OwnersShell owner;
  private Path inventory;

  @BeforeEach
  void makeSeed() throws Exception {
    places = new DownloadPlaces();
    places.start(laptop.hosts);
    owner = new OwnersShell(laptop.hosts, places);
    Files.createSymbolicLink(owner.bin.resolve("ssh"), laptop.key().resolveSibling("bin/ssh"));
    owner.installBuilt(ChecksumTable.inJar(owner.home, ChecksumTable::withWrongInference));
    owner.type("etcd-bootstrap seed init --cluster k3s --member x-k3s-m-1=192.168.7.11").expect(0);
    inventory = owner.home.resolve("pis/seed/cluster.yml");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void upWritesIt(boolean isTarballInSeed) throws IOException {
    Path tarball = Path.of(TestSeed.releaseFor("amd64", TestSeed.FIRST));
    String sum = TestSeed.releaseFor("amd64", "--sum", TestSeed.FIRST);
    if (isTarballInSeed) {
      Files.copy(tarball, inventory.resolveSibling(tarball.getFileName()));
    }
    String up = "etcd-bootstrap up " + Laptop.login(1);
    places.publish(TestSeed.FIRST, tarball, "1".repeat(64));
    assertThat(owner.type(up).expect(1).out()).contains("/v3.5.2/SHA256SUMS");
    assertThat(inventory).content().doesNotContain(sum);

    places.publish(TestSeed.FIRST, tarball);
    assertThat(owner.type(up).expect(0).out()).containsOnlyOnce(Phrases.BOTH_PUBLISH);

    assertThat(inventory).content().endsWith("\netcd: {sha256: {amd64: \"" + sum + "\"}}\n");
    places.stop();
    assertThat(owner.type(up).expect(0).out()).contains(Phrases.NOTHING_TO_CHANGE);
  }

  @Test
  void bakeWritesItIntoTheSeedAndOntoTheCard() throws IOException {
    AlpineRoot card =
        AlpineRoot.in(owner.home.resolve("card"), TestHosts.sharedRoot().orElseThrow());
    card.becomeFor(AlpineRoot.ARM64);
    places.publish(TestSeed.FIRST, Path.of(TestSeed.releaseFor("arm64", TestSeed.FIRST)));
    String sum = TestSeed.releaseFor("arm64", "--sum", TestSeed.FIRST);
    String bake = "etcd-bootstrap bake --root ~/card --name x-k3s-m-1 --seed seed";

    assertThat(owner.type(bake).expect(0).out()).contains(Phrases.BOTH_PUBLISH);

    assertThat(inventory).content().contains("arm64: \"" + sum);
    assertThat(card.path("etc/etcd-bootstrap/seed/cluster.yml")).hasSameTextualContentAs(inventory);
    assertThat(owner.type(bake).expect(0).out()).contains(Phrases.NOTHING_TO_CHANGE);
  }
}
