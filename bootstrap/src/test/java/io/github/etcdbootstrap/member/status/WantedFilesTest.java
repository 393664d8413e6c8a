package io.github.etcdbootstrap.member.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.PiReading;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.Place;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.member.plan.DesiredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WantedFilesTest {
  private static final NodeFile SENT =
      new NodeFile(SharedAddress.CHECK, Content.of("x"), DesiredState.PROGRAM);

  private final MadeUpCluster cluster = new MadeUpCluster(3, 0);
  private final NodeConfig config = cluster.world.config;
  private final List<NodeFile> sent = new ArrayList<>(List.of(SENT));
  private final List<String> lines =
      new ArrayList<>(List.of("root yes", "clock 1", "free 9000000"));

  @BeforeEach
  void aMemberWithAllItsFiles() {
    DesiredState state = DesiredState.ofSeed(config, Program.serviceFiles());
    state.files().forEach(this::put);
    state
        .folders()
        .forEach(folder -> put(new NodeFile(folder.path(), SENT.content(), folder.ownership())));
    config
        .certificates()
        .all()
        .forEach(
            name ->
                cluster
                    .world
                    .seed
                    .read(name)
                    .ifPresent(
                        pem ->
                            put(new NodeFile(Layout.ETC.child(name), pem, DesiredState.SECRET))));
    Stream.of(
            SENT.path(),
            Layout.PROGRAMS.child("etcd"),
            Layout.PROGRAMS.child("etcdutl"),
            Layout.CURRENT.child("etcdctl"),
            Layout.ETCDCTL,
            Layout.LAUNCHER,
            Layout.INSTALL)
        .forEach(this::putOther);
    lines.add("file 644 root root %d %s".formatted(Program.jarSize(), Layout.JAR));
    assertThat(found()).isEmpty();
  }

  private void remove(HostPath path) {
    lines.removeIf(line -> line.endsWith(" " + path));
  }

  private void putOther(HostPath path) {
    put(new NodeFile(path, SENT.content(), SENT.ownership()));
  }

  private void put(NodeFile file) {
    Ownership owner = file.ownership();
    remove(file.path());
    lines.add("sum %s %s".formatted(file.content().sum(), file.path()));
    lines.add(
        "file %o %s %s %d %s"
            .formatted(
                owner.mode(), owner.user(), owner.group(), file.content().size(), file.path()));
  }

  private String found() {
    KnownPi pi =
        new KnownPi(
            "pi",
            Optional.of(config.self()),
            Optional.empty(),
            Optional.empty(),
            KnownPi.K3s.NONE,
            PiReading.of(new Vitals("pi", Place.HERE, lines)));
    return new WantedFiles(cluster.session(), (spec, vitals, node, nodes) -> sent, Reader.LAPTOP)
        .files(pi, List.of(pi)).stream().map(Finding::toString).collect(Collectors.joining());
  }

  @Test
  void aJarThatIsGoneIsAFaultUnlessThereIsNoRoomForIt() {
    remove(Layout.JAR);
    putOther(Layout.SNAPSHOT_SCRIPT);
    assertThat(found()).contains(Layout.JAR + " and 1 more\n");

    lines.add("free 180000");
    assertThat(found()).contains(Layout.SNAPSHOT_SCRIPT + "\n");
  }

  @Test
  void onlyANewerProgramMayHaveOtherScripts() {
    putOther(Layout.JAR);
    putOther(Layout.SNAPSHOT_SCRIPT);
    assertThat(found()).contains(Layout.JAR.value());

    lines.add("built " + Program.buildTime().plusSeconds(1));
    assertThat(found()).isEmpty();
  }

  @Test
  void upRepairsTheContentOfItsFilesButNotTheirMode() {
    put(new NodeFile(SENT.path(), Content.of("y"), SENT.ownership()));
    assertThat(found()).endsWith(SENT.path() + "\n  do: etcd-bootstrap up");

    put(new NodeFile(SENT.path(), SENT.content(), DesiredState.TEXT));
    assertThat(found()).endsWith("do: chmod 755 " + SENT.path());
  }

  @Test
  void onlyTheSecretsInTheSeedOnAPiHaveAFixedMode() {
    sendReadable("birth.yml");
    assertThat(found()).isEmpty();

    sendReadable("client-key.pem");
    assertThat(found()).endsWith("do: chmod 600 " + Layout.PRIVATE_SEED.child("client-key.pem"));
  }

  private void sendReadable(String name) {
    HostPath path = Layout.PRIVATE_SEED.child(name);
    sent.add(new NodeFile(path, SENT.content(), Ownership.root(0600)));
    put(new NodeFile(path, SENT.content(), DesiredState.TEXT));
  }
}
