package io.github.etcdbootstrap.owner.up.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.ReachedHosts;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.seed.SeedIntake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how `seed/volume-store` is read, sent to the hosts, and tried there. */
@Tag(TestClasses.SLOW)
class OwnStoreTest {
  private static final String ON_HOST = "/etc/etcd-bootstrap/volumes/elsewhere";

  @TempDir private Path folder;
  private OwnersFolder seed;

  @BeforeEach
  void aSeed() {
    seed = OwnersFolder.at(folder.toString());
  }

  private void write(String name, String text) {
    seed.replace(name, Content.of(text), Folder.Access.ALL);
  }

  private String environment(String text) {
    write(Seed.VOLUME_STORE, text);
    return OwnStore.filesIn(seed).get(0).content().text();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# my NAS\ns3:nas/pis\nA_KEY=$a#b\n",
        "\ufeffs3:nas/pis  # in the cellar\r\nA_KEY=$a#b # mine\r\n",
        "#!/bin/sh\nset -a\nexport A_KEY='$a#b'\nexport RESTIC_REPOSITORY=\"s3:nas/pis\" # \"x\"",
        "RESTIC_REPOSITORY = s3:nas/pis\nA_KEY=old\na_key=\"$a#b\";\nexport A_KEY",
        "$Env:RESTIC_REPOSITORY = \"s3:nas/pis\"\nRESTIC_PASSWORD=mine\nset A_KEY=$a#b"
      })
  void readsTheFileAsUsersOfResticWriteIt(String text) {
    assertThat(environment(text)).isEqualTo("RESTIC_REPOSITORY=s3:nas/pis\nA_KEY=$a#b\n");
  }

  @Test
  void removesOnlyEnclosingQuotes() {
    assertThat(environment("local:/mnt/nas\nA_B=it's \"x\"\nC_D=\"a # b\"\nE_F=\"open\n"))
        .isEqualTo("RESTIC_REPOSITORY=/mnt/nas\nA_B=it's \"x\"\nC_D=a # b\nE_F=\"open\n");
  }

  /** The lines may be secret, and a repair has to go on. */
  @ParameterizedTest
  @CsvSource({
    "AWS_ACCESS_KEY_ID=s3cret, ' names no place'",
    "/mnt/nas|s3cret, :2: this line is not a variable",
    "/mnt/nas|RESTIC_REPOSITORY=/s3cret, :2: this line names a second place",
    "\\\\nas\\s3cret, :1: the place is a share",
    "//nas/s3cret, :1: the place is a share",
    "local:s3cret, :1: the place is neither",
    "~/s3cret, :1: the place is neither",
    "nas:/s3cret, :1: the place is neither",
    "https://a:s3cret@nas/, :1: the URL does not say",
    "rest:http://a:s3cret@127.0.0.1:8000/, :1: the place is on each Pi",
    "sftp:root@localhost:/s3cret, :1: the place is on each Pi",
    "rclone:/root/s3cret, :1: the place is on each Pi",
    "/mnt/nas|RESTIC_CACERT=nas.pem, : the file nas.pem is not in the seed",
    "/mnt/nas|SSH_KEY=kubeconfig, : the file kubeconfig cannot be sent",
  })
  void aRefusedPlaceReachesTheHostsAsItsReason(String text, String reason) {
    write(Seed.KUBECONFIG, "s3cret");
    assertThat(environment(text.replace('|', '\n')))
        .startsWith("REFUSED=seed/volume-store" + reason)
        .doesNotContain("s3cret");
    new SaveVolumeSettings(seed, Optional.empty()).requireValidFiles();
  }

  @Test
  void cannotNameAFileOfThisProgram() {
    ModelFleet fleet = ModelFleets.complete();
    fleet.type("host remove x-k3s-m-3 --yes").expect(0);
    OwnersFolder used = fleet.seed();
    List<String> names = new ArrayList<>(used.names());
    names.removeAll(List.of(".gitignore", "x-k3s-m-3.pem", "x-k3s-m-3-server.pem"));
    names.addAll(List.of("known_hosts", "ssh-identities", "ssh.yml", "KubeConfig", "alert.txt"));
    assertThat(names).contains("x-k3s-m-2-key.pem", "x-k3s-m-3-key.pem", "etcdctl.env");

    for (String name : names) {
      used.replace(Seed.VOLUME_STORE, Content.of("/mnt/nas\nSSH_KEY=" + name), Folder.Access.ALL);

      assertThat(OwnStore.namedFiles(used)).as(name).isEmpty();
      assertThat(OwnStore.filesIn(used))
          .singleElement()
          .matches(file -> file.content().text().startsWith("REFUSED="));
    }
  }

  /** Without ca.pem, the program would take it for that. */
  @Test
  void mayNameTheOwnersCaCrtBesideCaPem() throws IOException {
    write("ca.crt", "of the NAS");
    assertThat(environment("rest:https://nas/\nRESTIC_CACERT=ca.crt")).startsWith("REFUSED=");

    Files.writeString(folder.resolve("ca.pem"), "of etcd");

    assertThat(environment("rest:https://nas/\nRESTIC_CACERT=ca.crt"))
        .contains(ON_HOST + "-ca.crt");
  }

  @Test
  void namedFilesTravelWithThePlace() {
    write("id_nas", "key\r\n");
    assertThat(environment("sftp:a@nas:/b\nSSH_KEY=~/.ssh/id_nas\nRESTIC_CACERT=/etc/nas.pem\n"))
        .contains("SSH_KEY=" + ON_HOST + "-id_nas\n", "RESTIC_CACERT=/etc/nas.pem\n");
    NodeFile key = OwnStore.filesIn(seed).get(1);
    assertThat(key.path() + " " + key.content().text()).isEqualTo(ON_HOST + "-id_nas key\n");
    assertThat(String.join("\n", OwnStore.warningsIn(seed)))
        .contains("a new card will lack /etc/nas.pem", "SSH_KNOWN_HOSTS=FILE");
  }

  @Test
  void anotherMachineFetchesTheFilesFromAHost() {
    write(Seed.VOLUME_STORE, "rest:https://nas/\nRESTIC_CACERT=nas.pem\nRESTIC_PASSWORD=x\n");
    List<ModelPi> hosts = ModelFleets.bare().pis.subList(0, 3);
    hosts.forEach(host -> host.write(ON_HOST + "-nas.pem", host.number == 1 ? "cb" : "ca"));
    OwnStore.fetchFiles(new SeedIntake(seed, line -> {}), ReachedHosts.of(hosts));
    assertThat(folder.resolve("nas.pem")).hasContent("ca");
    assertThat(OwnStore.warningsIn(seed)).singleElement().asString().contains("RESTIC_PASSWORD");
  }
}
