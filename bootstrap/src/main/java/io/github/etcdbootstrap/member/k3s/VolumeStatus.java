package io.github.etcdbootstrap.member.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.k3s.StrandedVolume;
import io.github.etcdbootstrap.core.k3s.VolumeChoices;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.ReadableKeys;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.ProtoMessage;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlReader;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The volumes that K3s lists on the disks of its nodes, with the copies that the nodes report.
 *
 * @param findings what is wrong, or worth knowing
 * @param written the bytes that the last night's copies have added
 */
public record VolumeStatus(
    List<Row> rows, List<Finding> findings, long written, Instant now, boolean isKnown) {
  /** The trouble of each volume while copies are off. */
  public static final String OFF = "copies are off";

  public static final VolumeStatus NONE =
      new VolumeStatus(List.of(), List.of(), 0, Instant.EPOCH, true);

  /**
   * A volume.
   *
   * @param node empty if K3s does not say where the volume is
   * @param good the time of the newest good copy
   * @param places the places that have that copy
   * @param trouble why the last copy failed, or why none is made; empty if all is well
   */
  public record Row(
      String claim, String node, Optional<Instant> good, List<String> places, String trouble) {
    /** Returns false if {@link #claim} has the volume's folder instead. */
    public boolean hasClaim() {
      return !claim.startsWith("/");
    }
  }

  /**
   * A line below the table. A problem has the same line every day, since messages repeat it.
   *
   * @param node the node that it is about; empty for the whole cluster
   * @param isProblem false for a remark, such as about something that may pass with the next night
   * @param isOverdue true if it says that copies are late, as they are after the Pis were off
   * @param stranded the volume, if its Pi was removed
   */
  public record Finding(
      String node,
      String text,
      boolean isProblem,
      boolean isOverdue,
      Optional<StrandedVolume> stranded) {
    public Finding(String node, String text, boolean isProblem) {
      this(node, text, isProblem, false, Optional.empty());
    }

    static Finding of(StrandedVolume volume) {
      return new Finding("", volume.cause(), true, false, Optional.of(volume));
    }

    Finding overdue() {
      return new Finding(node, text, isProblem, true, stranded);
    }
  }

  /** Something that K3s lists, and the time at which K3s created it, if it says so. */
  record Listed<T>(T value, Optional<Instant> created) {
    static <T> Listed<T> of(T value, byte[] stored) {
      return new Listed<>(
          value,
          ProtoMessage.ofKubernetes(stored)
              .map(object -> object.message(1).message(8).number(1))
              .filter(seconds -> seconds > 0)
              .map(Instant::ofEpochSecond));
    }
  }

  /**
   * Reads the volumes and the reports from the cluster. Damaged ones are a problem.
   *
   * @throws HostFailure if etcd does not answer, which says nothing about volumes
   */
  public static VolumeStatus read(ReadableKeys keys, World world, NodeConfig config) {
    try {
      return of(
          nodes(keys),
          volumes(keys),
          world.seed(),
          new CopyPlaces(config.members(), keys::value),
          world.clock().now());
    } catch (BadInput e) {
      String text = "the copies of K3s' volumes cannot be checked: " + e.getMessage();
      Finding unknown = new Finding("", SafeText.text(text, NodeCopies.LONGEST_TEXT), true);
      return new VolumeStatus(List.of(), List.of(unknown), 0, world.clock().now(), false);
    }
  }

  private static List<Listed<K3sNode>> nodes(ReadableKeys keys) {
    return keys.values(K3sNode.KEYS).stream()
        .flatMap(stored -> K3sNode.read(stored).map(node -> Listed.of(node, stored)).stream())
        .toList();
  }

  private static List<Listed<LocalVolume>> volumes(ReadableKeys keys) {
    List<byte[]> all = keys.values(LocalVolume.KEYS);
    return all.stream()
        .flatMap(
            stored -> LocalVolume.readAmong(all, stored).map(v -> Listed.of(v, stored)).stream())
        .toList();
  }

  static VolumeStatus of(
      List<Listed<K3sNode>> nodes,
      List<Listed<LocalVolume>> volumes,
      SmallFiles seed,
      CopyPlaces places,
      Instant now) {
    Optional<YamlFields> settings = settings(seed);
    // A seed without settings may be older than the cluster.
    boolean isOn =
        settings
            .map(VolumeStatus::isOn)
            .orElse(nodes.stream().anyMatch(node -> node.value.copies().tried().isPresent()));
    VolumeChoices choices = settings.map(VolumeChoices::read).orElse(VolumeChoices.NONE);
    List<Listed<K3sNode>> all = new ArrayList<>(nodes);
    for (Listed<LocalVolume> volume : volumes) {
      if (all.stream().noneMatch(node -> isOn(volume.value, node.value))) {
        all.add(new Listed<>(K3sNode.named(volume.value.node()), Optional.empty()));
      }
    }
    all.sort(Comparator.comparing(node -> node.value.name()));
    List<NodeCopies> copies = new ArrayList<>();
    for (Listed<K3sNode> node : all) {
      List<Listed<LocalVolume>> own =
          volumes.stream().filter(volume -> isOn(volume.value, node.value)).toList();
      copies.add(new NodeCopies(node, own, Optional.of(choices).filter(any -> isOn), places, now));
    }
    List<Finding> findings = new ArrayList<>();
    copies.forEach(node -> findings.addAll(node.findings().toList()));
    VolumeLimits limits =
        new VolumeLimits(
            nodes.stream().map(Listed::value).toList(),
            volumes.stream().map(Listed::value).toList());
    findings.addAll(limits.ofAgents());
    if (isOn) {
      findings.addAll(limits.ofVolumes());
    }
    return new VolumeStatus(
        copies.stream()
            .flatMap(NodeCopies::rows)
            .sorted(Comparator.comparing(Row::claim).thenComparing(Row::node))
            .toList(),
        List.copyOf(findings),
        nodes.stream().map(node -> node.value.copies()).mapToLong(VolumeReport::written).sum(),
        now,
        true);
  }

  /** Returns whether the seed says that each node copies its volumes. A damaged file does not. */
  public static boolean areCopied(SmallFiles seed) {
    return new InputProblems()
        .collect(() -> settings(seed).filter(VolumeStatus::isOn).isPresent())
        .orElse(false);
  }

  private static boolean isOn(YamlFields settings) {
    return settings.rawText("copies").filter("off"::equalsIgnoreCase).isEmpty();
  }

  private static Optional<YamlFields> settings(SmallFiles seed) {
    String name = seed.nameOf(Seed.VOLUMES);
    return seed.read(Seed.VOLUMES)
        .map(file -> new YamlFields(name, YamlReader.readMapping(name, file.bytes())));
  }

  /** A volume for which K3s names no node is on each node that reports it. */
  private static boolean isOn(LocalVolume volume, K3sNode node) {
    return volume.node().equalsIgnoreCase(node.name())
        || volume.node().isEmpty() && node.copies().of(volume).isPresent();
  }

  /**
   * Returns the problems that a member reports: those of its own node, and the first member also
   * those of agents and of the whole cluster.
   */
  public static List<String> problems(World world, NodeConfig config) {
    if (world.seed().read(Seed.VOLUMES).isEmpty()) {
      return List.of();
    }
    try {
      ReadableKeys keys = world.display().keys(URI.create(config.endpoints().ownClient()));
      List<K3sNode> nodes = nodes(keys).stream().map(Listed::value).toList();
      return read(keys, world, config)
          .lines(
              finding ->
                  finding.isProblem && reporter(finding.node, nodes, config).equals(config.self()));
    } catch (HostFailure e) {
      // Other checks say why the cluster does not answer.
      return List.of();
    }
  }

  private static Member reporter(String name, List<K3sNode> nodes, NodeConfig config) {
    return nodes.stream()
        .filter(node -> node.name().equals(name))
        .flatMap(
            node ->
                config.members().stream()
                    .filter(member -> node.isOn(member.name().value(), member.address().value())))
        .findFirst()
        .orElse(config.members().get(0));
  }

  public List<String> problems() {
    return lines(Finding::isProblem);
  }

  public List<String> remarks() {
    return lines(finding -> !finding.isProblem);
  }

  private List<String> lines(Predicate<Finding> wanted) {
    return findings.stream().filter(wanted).map(Finding::text).toList();
  }
}
