package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.member.change.KeptCopy;
import io.github.etcdbootstrap.member.plan.DesiredState;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.NodeConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Compares the files on a member's Pi with those that the seed and this program would put there.
 */
final class WantedFiles {
  private static final List<HostPath> PROGRAMS =
      List.of(
          Layout.PROGRAMS.child("etcd"),
          Layout.PROGRAMS.child("etcdutl"),
          Layout.CURRENT.child("etcdctl"));

  private final Session session;
  private final Map<Member, DesiredState> states = new ConcurrentHashMap<>();

  WantedFiles(Session session) {
    this.session = session;
  }

  /**
   * Returns the files and folders that are missing or differ.
   *
   * @throws BadInput if the seed lacks something for this member
   */
  List<String> differences(Member member, Vitals vitals) {
    DesiredState wanted = states.computeIfAbsent(member, this::stateOf);
    PiFiles there = new PiFiles(vitals);
    // Another build of this program writes other scripts, which work as well.
    boolean isSameBuild = there.hasSize(Layout.JAR, Program.jarSize());
    Stream<HostPath> paths =
        Stream.of(
                PROGRAMS.stream().filter(program -> !there.isProgram(program)),
                wanted.files().stream()
                    // An older build lacks this script, which only saves time.
                    .filter(file -> isSameBuild || !file.path().equals(Layout.CLASSES_SCRIPT))
                    .filter(
                        file ->
                            !there.isInstalled(file.path(), file.ownership())
                                || isSameBuild && !there.hasContent(file.path(), file.content()))
                    .map(NodeFile::path),
                fromSeed(wanted.config(), vitals)
                    .filter(
                        file ->
                            !there.isInstalled(file.path(), file.ownership())
                                || !there.hasContent(file.path(), file.content()))
                    .map(NodeFile::path),
                wanted.folders().stream()
                    .filter(folder -> !there.isFolderOf(folder.path(), folder.ownership().user()))
                    .map(DesiredState.NodeFolder::path))
            .flatMap(some -> some);
    return Stream.concat(paths.map(HostPath::value), vitals.texts("damaged")).toList();
  }

  /** Returns the certificates and keys, and the address for alerts if the user can see it. */
  private Stream<NodeFile> fromSeed(NodeConfig config, Vitals vitals) {
    Seed seed = session.world().seed();
    Stream<NodeFile> certificates =
        config.certificates().all().stream()
            .flatMap(
                name ->
                    seed
                        .read(name)
                        .map(pem -> new NodeFile(Layout.ETC.child(name), pem, DesiredState.SECRET))
                        .stream());
    Optional<Content> alert = vitals.isByRoot() ? Seed.alert(seed) : Optional.empty();
    return Stream.concat(
        certificates,
        alert
            .map(line -> new NodeFile(Layout.KEPT_SEED.child(Seed.ALERT), line, KeptCopy.FILE))
            .stream());
  }

  private DesiredState stateOf(Member member) {
    NodeConfig config = session.config();
    if (!member.equals(config.self())) {
      InputProblems problems = new InputProblems();
      config =
          new NodeConfigs(
                  session.world().seed(), config.spec(), session.world().host(), new ArrayList<>())
              .of(member, problems)
              .orElseThrow(problems::asBadInput);
    }
    return DesiredState.ofSeed(config, Program.serviceFiles());
  }
}
