package io.github.etcdbootstrap.member.status;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.status.Finding;
import io.github.etcdbootstrap.core.status.FindingKind;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.member.change.KeptCopy;
import io.github.etcdbootstrap.member.plan.DesiredState;
import io.github.etcdbootstrap.member.plan.EtcHosts;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.NodeConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The list of all that this program puts on a Pi. It is made by the code that writes those files.
 */
final class WantedFiles implements FileCheck {
  private static final List<HostPath> PROGRAMS =
      List.of(
          Layout.PROGRAMS.child("etcd"),
          Layout.PROGRAMS.child("etcdutl"),
          Layout.CURRENT.child("etcdctl"),
          Layout.ETCDCTL);

  private final Session session;
  private final SentFiles sent;
  private final Reader reader;
  private final Map<Member, DesiredState> states = new ConcurrentHashMap<>();

  WantedFiles(Session session, SentFiles sent, Reader reader) {
    this.session = session;
    this.sent = sent;
    this.reader = reader;
  }

  @Override
  public List<Finding> files(KnownPi pi, List<KnownPi> pis) {
    Vitals vitals = pi.vitals().orElseThrow();
    PiFiles there = new PiFiles(vitals);
    // A newer program writes other scripts, which work as well. An agent has those of the members'
    // program.
    boolean isNewer =
        KnownPi.vitalsOf(pi.member().isPresent() ? List.of(pi) : pis)
            .anyMatch(one -> new PiFiles(one).hasNewerProgram());
    List<NodeFile> added = isNewer ? List.of() : besidesEtcd(pi, pis);
    List<String> ofMember =
        pi.member().map(member -> ofMember(state(member), vitals, isNewer)).orElse(List.of());
    Stream<String> ofAdded =
        added.stream()
            .filter(file -> !there.hasContent(file.path(), file.content()))
            .map(file -> file.path().value());
    List<String> differing = Stream.concat(ofMember.stream(), ofAdded).distinct().toList();
    if (!differing.isEmpty()) {
      String more = differing.size() == 1 ? "" : " and %d more".formatted(differing.size() - 1);
      return List.of(
          new Finding(
              FindingKind.FILES,
              Finding.Severity.WARNING,
              "files on %s are missing or differ from the seed: " + differing.get(0) + more,
              reader.isOnPi() && ofMember.isEmpty()
                  ? Remedies.SET_UP_K3S
                  : Remedies.repair(List.of(pi.name())).forReader(reader)));
    }
    // `up` compares these files only by their content.
    for (NodeFile file : added) {
      if (hasFixedMode(file.path()) && !there.hasMode(file.path(), file.ownership().mode())) {
        String text = "a file on %s has the wrong mode: " + file.path();
        String chmod = "chmod %o %s".formatted(file.ownership().mode(), file.path());
        return List.of(
            new Finding(FindingKind.FILES, Finding.Severity.WARNING, text, pi.shell("", chmod)));
      }
    }
    return List.of();
  }

  /** A run on the Pi writes into its seed too, as in a restore, and protects only the secrets. */
  private static boolean hasFixedMode(HostPath file) {
    return !file.parent().equals(Layout.PRIVATE_SEED) || Seed.isSecret(file.name());
  }

  @Override
  public List<Finding> k3sSettings(KnownPi pi, List<KnownPi> pis) {
    Optional<Vitals> vitals = pi.vitals().filter(Vitals::isByRoot);
    if (vitals.isEmpty() || new PiFiles(vitals.get()).hasNewerProgram()) {
      return List.of();
    }
    return new WantedK3sSettings(session.world().seed(), pis, reader)
        .of(vitals.get(), pi.member().map(member -> state(member).config()));
  }

  /** Returns the files for K3s, and those from `up`, most of which only root can see. */
  private List<NodeFile> besidesEtcd(KnownPi pi, List<KnownPi> pis) {
    Vitals vitals = pi.vitals().orElseThrow();
    List<NodeFile> files = new ArrayList<>();
    if (pi.says(Vitals::hasK3s)) {
      files.add(Program.k3sNeedsScript());
    }
    if (vitals.isByRoot()) {
      files.addAll(
          sent.to(
              session.config().spec(),
              vitals,
              pi.node().filter(any -> pi.says(Vitals::hasK3s)),
              KnownPi.nodesOf(pis)));
    }
    return files;
  }

  /** Returns the files and folders of a member that are missing or differ. */
  private List<String> ofMember(DesiredState wanted, Vitals vitals, boolean isNewer) {
    PiFiles there = new PiFiles(vitals);
    Content hosts = Content.of(vitals.textOf(Layout.HOSTS));
    Stream<HostPath> paths =
        Stream.of(
                ownProgram(vitals, isNewer),
                PROGRAMS.stream().filter(program -> !there.isProgram(program)),
                wanted.files().stream()
                    .filter(
                        file ->
                            isNewer
                                ? !there.isInstalled(file.path(), file.ownership())
                                : !there.has(file))
                    .map(NodeFile::path),
                fromSeed(wanted.config(), vitals)
                    .filter(file -> !there.has(file))
                    .map(NodeFile::path),
                Stream.of(Layout.INSTALL).filter(file -> !there.isFilled(file)),
                Stream.of(Layout.HOSTS)
                    .filter(any -> !EtcHosts.in(hosts, wanted.config().spec()).equals(hosts)),
                wanted.folders().stream()
                    .filter(folder -> !there.isFolderOf(folder.path(), folder.ownership().user()))
                    .map(DesiredState.NodeFolder::path))
            .flatMap(some -> some);
    return Stream.concat(paths.map(HostPath::value), vitals.files().damaged()).toList();
  }

  /** A run leaves this program out where etcd needs the room. */
  private static Stream<HostPath> ownProgram(Vitals vitals, boolean isNewer) {
    if (vitals.freeBytes().orElseThrow() < DesiredState.ROOM_FOR_ALL) {
      return Stream.empty();
    }
    PiFiles there = new PiFiles(vitals);
    return Stream.concat(
        Stream.of(Layout.JAR).filter(any -> !isNewer && !there.hasThisProgram()),
        Stream.of(Layout.LAUNCHER).filter(file -> !there.isProgram(file)));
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
    HostPath kept = Layout.KEPT_SEED.child(Seed.ALERT);
    return Stream.concat(
        certificates, alert.stream().map(line -> new NodeFile(kept, line, KeptCopy.FILE)));
  }

  /**
   * @throws BadInput if the seed lacks something for this member
   */
  private DesiredState state(Member member) {
    return states.computeIfAbsent(member, this::stateOf);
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
