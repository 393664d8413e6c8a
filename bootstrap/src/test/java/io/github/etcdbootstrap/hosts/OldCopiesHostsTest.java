package io.github.etcdbootstrap.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.Covers;
import io.github.etcdbootstrap.hosts.support.FixturePrograms;
import io.github.etcdbootstrap.hosts.support.K3sOnLaptop;
import io.github.etcdbootstrap.hosts.support.Laptop;
import io.github.etcdbootstrap.hosts.support.ResticOnLaptop;
import io.github.etcdbootstrap.hosts.support.WritingPod;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Copies that earlier programs made are restored and continued. Those of 7f8391e1 have the first
 * format, and those of 3612be12 name no disk for a volume on the card.
 */
@Tag("volumes")
@Covers("sh/volumes/")
class OldCopiesHostsTest {
  @AutoClose private final Laptop laptop = Laptop.withHosts(OldCopiesHostsTest.class, 3);

  @ParameterizedTest
  @CsvSource({"3612be12, /srv/on-the-card/k3s/storage/", "7f8391e1, /var/lib/rancher/k3s/storage/"})
  void areRestoredOnANewCardAndContinued(String commit, String storage) {
    Path oldJar = Path.of("target", "copies-" + commit, "etcd-bootstrap.jar");
    FixturePrograms.buildOldJar(commit, oldJar);
    K3sOnLaptop.into(laptop.shared("k3s"), OldCopiesHostsTest.class);
    ResticOnLaptop.into(laptop);
    laptop.seedWithRelease(3);
    Stream.of(1, 2, 3).forEach(host -> ResticOnLaptop.connect(laptop, host));
    Stream.of(1, 2, 3).forEach(host -> K3sOnLaptop.giveLegacyTables(laptop.hosts, host));
    laptop.with(oldJar).up("--k3s", "--yes").expect(0);
    WritingPod kept = new WritingPod(laptop, 2, "movies");
    WritingPod lost = new WritingPod(laptop, 3, "photos", storage);
    copy(2, kept, "old");
    copy(3, lost, "old");
    String repositories = repositories();

    laptop.newCards(3);
    ResticOnLaptop.connect(laptop, 3);
    laptop.up().expect(0);
    assertThat(laptop.hosts.exec(3, "cat", lost.folder + "/old").expect(0).out())
        .isEqualTo("old\n");

    copy(2, kept, "new");
    copy(3, lost, "new");
    assertThat(repositories()).isEqualTo(repositories);
    for (WritingPod volume : List.of(kept, lost)) {
      assertThat(laptop.run("volume list", volume.claim).expect(0).lines())
          .filteredOn(row -> row.contains("| good |"))
          .as("the old and the new copy, each in both stores")
          .hasSize(2)
          .allMatch(row -> row.matches(".*x-k3s-m-1, x-k3s-m-[23] .*"));
      volume.copies("check").expect(0);
    }
  }

  private void copy(int host, WritingPod volume, String file) {
    String write = "mkdir -p %1$s; echo %2$s >%1$s/%2$s".formatted(volume.folder, file);
    laptop.hosts.shell(host, write).expect(0);
    volume.copies("copy").expect(0);
  }

  private String repositories() {
    String list = "cd /var/lib/volume-store/copies && ls -d x-k3s-m-[23]/*";
    return laptop.hosts.shell(1, list).expect(0).out();
  }
}
