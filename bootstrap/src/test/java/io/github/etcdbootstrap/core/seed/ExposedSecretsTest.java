package io.github.etcdbootstrap.core.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.member.plan.ExampleCluster;
import io.github.etcdbootstrap.member.plan.FakeHost;
import io.github.etcdbootstrap.member.plan.FakeSeed;
import io.github.etcdbootstrap.member.plan.FakeWorld;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys that other users can read cause a warning, never an error. */
class ExposedSecretsTest {
  private static final HostPath PLACE = HostPath.of(FakeSeed.PLACE);

  private final FakeWorld world = new FakeWorld(ExampleCluster.config());

  @Test
  void acceptsPrivateKeysAndPublicCertificates() {
    mount("ext4");
    allKeys(0600);
    put("ca.pem", 0644);

    assertThat(warning()).isEmpty();
  }

  @Test
  void namesEachReadableKeyInTheCommand() {
    mount("ext4");
    allKeys(0400);
    put("client-key.pem", 0640);
    put("x-k3s-m-1-key.pem", 0604);

    assertThat(warning())
        .contains(
            "keys or tokens in /media/usb can be read by other users: chmod go="
                + " /media/usb/client-key.pem /media/usb/x-k3s-m-1-key.pem");
  }

  @Test
  void includesTokensSnapshotsAndTheKeysOfTheNextAuthority() {
    mount("ext4");
    allKeys(0600);
    for (String name : List.of("k3s-token", "alert", "kubeconfig", "known_hosts")) {
      world.seed.put(name, Content.of("x"));
      put(name, 0644);
    }
    put("next/client-key.pem", 0644);
    put("next/client.pem", 0644);
    folder("snapshots", 0755);

    assertThat(warning()).get().asString().doesNotContain("snapshots");
    put("snapshots/snapshot-1.db", 0600);

    assertThat(warning())
        .get()
        .asString()
        .endsWith(
            "chmod go= /media/usb/alert /media/usb/k3s-token /media/usb/kubeconfig"
                + " /media/usb/next/client-key.pem /media/usb/snapshots");
  }

  @Test
  void includesKeysWhoseNamesTheOwnerHasChosen() {
    mount("ext4");
    allKeys(0600);
    put("nas-key", 0644);

    assertThat(ExposedSecrets.in(world.host, List.of("nas-key", "missing"), world.seed))
        .map(ExposedSecrets::files)
        .contains(List.of(PLACE.child("nas-key")));
  }

  @Test
  void makesThemPrivateAndSaysSo() {
    mount("ext4");
    allKeys(0644);
    folder("snapshots", 0755);
    put("snapshots/snapshot-1.db", 0644);

    assertThat(ExposedSecrets.in(world.host, List.of(), world.seed).map(ExposedSecrets::close))
        .contains(
            "keys or tokens in /media/usb could be read by other users of this machine: made them"
                + " private");

    assertThat(ExposedSecrets.in(world.host, List.of(), world.seed)).isEmpty();
    assertThat(mode("client-key.pem")).isEqualTo(0600);
    assertThat(mode("snapshots")).isEqualTo(0700);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "vfat | files on vfat have no modes; mount it with the option umask=077",
        "cifs | files on cifs have no modes; mount it with the options"
            + " file_mode=0600,dir_mode=0700",
        "9p | files on 9p have no modes; move the folder to another disk, such as the one with your"
            + " home folder",
        "ext4 | chmod go= /media/usb/client-key.pem"
      })
  void asksTheOwnerWhereItCannotChangeTheMode(String type, String remedy) {
    mount(type);
    put("client-key.pem", 0755);
    FakeHost host =
        new FakeHost(world.host) {
          @Override
          protected void changing() {
            throw new HostFailure("setting the owner: operation not permitted", "");
          }
        };
    host.mounts.putAll(world.host.mounts);

    assertThat(ExposedSecrets.in(host, List.of(), world.seed).map(ExposedSecrets::close))
        .contains("warning: keys or tokens in /media/usb can be read by other users: " + remedy);
  }

  @ParameterizedTest
  @ValueSource(strings = {"vfat", "exfat", "msdos", "fuseblk"})
  void suggestsMountOptionsOnAStickWithoutModes(String type) {
    mount(type);
    allKeys(0755);

    assertThat(warning())
        .contains(
            "keys or tokens in /media/usb can be read by other users: files on "
                + type
                + " have no modes; mount it with the option umask=077");
    allKeys(0700);
    assertThat(warning()).isEmpty();
  }

  @Test
  void ignoresLinksBecauseTheyHaveNoMode() {
    mount("ext4");
    world.host.files.put(PLACE.child("client-key.pem"), FileState.link("x", Ownership.root(0777)));

    assertThat(warning()).isEmpty();
  }

  private Optional<String> warning() {
    return ExposedSecrets.warning(world.host, world.seed);
  }

  private void mount(String type) {
    world.host.mounts.put(PLACE, FakeHost.mount(FakeSeed.PLACE, type, "8:0", "STICK"));
  }

  private void folder(String name, int mode) {
    world.host.files.put(PLACE.child(name), FileState.folder(Ownership.root(mode)));
  }

  private int mode(String name) {
    return world.host.look(PLACE.child(name)).ownership().orElseThrow().mode();
  }

  private void allKeys(int mode) {
    world.seed.list("").stream().filter(n -> n.endsWith("-key.pem")).forEach(n -> put(n, mode));
  }

  private void put(String name, int mode) {
    world.host.files.put(
        PLACE.child(name), FileState.file(Content.of("the PEM"), Ownership.root(mode)));
  }
}
