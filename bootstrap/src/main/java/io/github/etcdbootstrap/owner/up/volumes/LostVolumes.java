package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.volumes.VolumeFolders.Gap;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings back the volumes that K3s lists on a host, but whose files are not there: after a new
 * card, or after a restore of the cluster. Each gets a copy or an empty folder, before K3s starts.
 *
 * @param members all members, in the order of the inventory
 * @param reached members that can be asked whether they store any copies, if their store is off
 */
public record LostVolumes(
    UpSeed seed, List<Member> members, Progress view, Clock clock, List<ReachedHost> reached) {
  static final Duration LIST_TIMEOUT = Duration.ofMinutes(15);

  /** Time for a large volume, a slow card and a slow network. */
  static final Duration RESTORE_TIMEOUT = Duration.ofHours(24);

  /** The answer that lets volumes begin empty. Nobody types it by mistake. */
  private static final String EMPTY = "empty";

  /** The answer that puts the volumes of another disk on the card. */
  private static final String CARD = "card";

  /**
   * Restores the volumes of a host whose folder is missing or empty, and no others.
   *
   * @param node the node that K3s lists for this host
   * @param listed the volumes of all nodes
   * @throws HostFailure if a volume cannot be had, and the owner has not agreed to lose it
   */
  public void restore(ReachedHost host, K3sNode node, List<LocalVolume> listed) {
    VolumeFolders folders = new VolumeFolders(host);
    List<Gap> gaps = folders.lacking(of(node, listed));
    if (gaps.isEmpty()) {
      return;
    }
    NodeStores stores = new NodeStores(seed, members, host, node.name(), view);
    CopyList copies = mayHaveCopies(node, stores) ? copies(stores, node) : CopyList.NONE;
    Instant now = clock.now();
    VolumeDisks disks = new VolumeDisks(seed.folder(), node);
    Function<Gap, Optional<String>> diskOf = gap -> disks.of(gap.volume(), copies, now);
    List<Gap> lost =
        gaps.stream().filter(gap -> isLost(gap, diskOf.apply(gap), node, copies)).toList();
    askAboutDisks(host, lost, diskOf);
    List<LocalVolume> withoutCopy = new ArrayList<>();
    Map<LocalVolume, String> failed = new LinkedHashMap<>();
    for (LocalVolume volume : lost.stream().map(Gap::volume).toList()) {
      List<VolumeCopy> ranked = copies.ranked(copy -> copy.isOf(volume), now);
      Optional<Instant> reported = copies.reported(node, volume, now);
      if (!ranked.isEmpty()) {
        stores
            .restore(volume, copies, ranked, copies.doubt(ranked.get(0), reported, now), now)
            .ifPresentOrElse(why -> failed.put(volume, why), () -> offerLater(volume, ranked));
      } else if (reported.isPresent()) {
        failed.put(volume, copies.notFound(reported.get()));
      } else if (!copies.failed().isEmpty()) {
        failed.put(volume, "it may have a copy; " + copies.failures());
      } else {
        withoutCopy.add(volume);
      }
    }
    if (!failed.isEmpty()) {
      askToBeginEmpty(host, failed);
    }
    List<LocalVolume> empty =
        Stream.concat(withoutCopy.stream(), failed.keySet().stream()).toList();
    folders.create(empty);
    tellOfEmpty(host, withoutCopy, copies);
    for (LocalVolume volume : empty) {
      view.summary()
          .lost("all files of the volume %s on %s".formatted(volume.claim(), host.name()));
    }
  }

  /** Returns the claims of a node's volumes whose folder or disk is not on its host. */
  static List<String> awaited(ReachedHost host, K3sNode node, List<LocalVolume> listed) {
    return new VolumeFolders(host)
        .lacking(of(node, listed)).stream()
            .filter(gap -> !gap.volume().node().isEmpty() && (gap.isMissing() || gap.isUnmounted()))
            .map(gap -> gap.volume().claim())
            .toList();
  }

  /** Returns the volumes that have a claim, and are on this node or may be. */
  static List<LocalVolume> of(K3sNode node, List<LocalVolume> listed) {
    return listed.stream()
        .filter(volume -> !volume.claim().isEmpty() && volume.folder().startsWith("/"))
        .filter(volume -> volume.node().equals(node.name()) || volume.node().isEmpty())
        .toList();
  }

  /**
   * Returns false if nothing shows that this host ever had files there: a volume may be empty, and
   * one without a node may be in use on another host. An empty mount point shows nothing.
   */
  private boolean isLost(Gap gap, Optional<String> disk, K3sNode node, CopyList copies) {
    LocalVolume volume = gap.volume();
    boolean mayBeMountPoint = volume.isByHand() && gap.absentDisk(disk).isPresent();
    return !volume.node().isEmpty() && (gap.isMissing() || mayBeMountPoint)
        || copies.all().stream().anyMatch(copy -> copy.isOf(volume))
        || copies.reported(node, volume, clock.now()).isPresent();
  }

  /**
   * Returns false if this node never made a copy, as far as this machine, K3s and the stores know.
   * The owner's own store cannot be asked without the node's password.
   */
  private boolean mayHaveCopies(K3sNode node, NodeStores stores) {
    boolean hasOwnStore = seed.folder().read(Seed.VOLUME_STORE).isPresent();
    return hasOwnStore
        || keys().of(node.name()).isPresent()
        || !node.copies().volumes().isEmpty()
        || reached.stream().anyMatch(stores::hasFolderOn);
  }

  private VolumeKeys keys() {
    return new VolumeKeys(seed.folder());
  }

  private CopyList copies(NodeStores stores, K3sNode node) {
    view.step(stores.host().destination(), "looking for copies of its volumes");
    try {
      if (keys().mayOpenCopies(node.name())) {
        install(stores.host(), node);
      }
      CopyList copies = stores.list(reached);
      view.idle(stores.host().destination(), "copies listed");
      if (!copies.failed().isEmpty()) {
        view.say("warning: %s: %s".formatted(stores.host().label(), copies.failures()));
      }
      return copies;
    } catch (HostFailure e) {
      return CopyList.unknown(e.problem().cause());
    }
  }

  /**
   * Brings the programs that restore copies. A card that has settings and a password keeps them.
   */
  private void install(ReachedHost host, K3sNode node) {
    VolumeSettings settings = VolumeSettings.orDefault(seed.folder());
    List<NodeFile> files =
        new ArrayList<>(
            new VolumeFiles(seed.folder(), settings, members)
                .toRestore(node, K3sNode.storage(List.of(node))));
    Optional<NodeFile> password = new NodePasswords(seed, reached, view).settle(host, node.name());
    if (VolumeScript.K3S_VOLUMES.isSetUpOn(host)) {
      files.removeIf(file -> file.path().name().equals("settings"));
    } else {
      password.ifPresent(files::add);
    }
    host.receive(VolumeFiles.lacking(host, files));
    host.requireSuccess(
        host.run(
            HostScript.K3S_VOLUMES.call("install").within(EnableVolumeBackups.INSTALL_TIMEOUT)),
        "restic cannot be installed",
        "fix that, then run the same command again");
  }

  /** Names the volumes of disks that are not mounted, and goes on only if the owner says so. */
  private void askAboutDisks(
      ReachedHost host, List<Gap> gaps, Function<Gap, Optional<String>> diskOf) {
    Map<LocalVolume, String> away = new LinkedHashMap<>();
    List<String> unknown = new ArrayList<>();
    for (Gap gap : gaps) {
      Optional<String> disk = diskOf.apply(gap);
      Optional<String> reason = gap.absentDisk(disk);
      reason.ifPresent(why -> away.put(gap.volume(), gap.volume().folder() + "\n    " + why));
      if (reason.isPresent() && disk.isEmpty() && !gap.isUnmounted()) {
        unknown.add(Shell.quote(gap.volume().folder()));
      }
    }
    if (away.isEmpty()) {
      return;
    }
    Remedy remedy =
        Remedy.of(
            "mount it there, and add it to /etc/fstab. Then run the same command again. On a terminal"
                + " it asks whether the volumes may go on the card");
    if (!unknown.isEmpty()) {
      Remedy create = host.shell("mkdir -p -m 777 " + String.join(" ", unknown));
      remedy =
          remedy.then(
              Remedy.of(
                  ". If those whose disk was never noted were on the card, create their folders first: %s",
                  create));
    }
    requireAnswer(
        "%s: these volumes may be on another disk, which is not mounted:\n%s"
            .formatted(host.label(), table(away.keySet().stream(), away::get)),
        "If there is no such disk any more, they can go on the card. For that, type",
        CARD,
        host.problem(
            "K3s was not started, because a disk with its volumes may be missing", remedy));
  }

  private void askToBeginEmpty(ReachedHost host, Map<LocalVolume, String> failed) {
    requireAnswer(
        "%s: K3s does not start there yet, because these volumes were not restored:\n%s"
            .formatted(host.label(), table(failed.keySet().stream(), failed::get)),
        "To let them begin empty and give up what they contained, type",
        EMPTY,
        host.problem(
            "K3s was not started, because it would begin with empty volumes",
            "switch on the Pis or the NAS with their copies, or fix what is named above. Then run"
                + " the same command again. On a terminal it offers older copies, and asks whether"
                + " the volumes may begin empty"));
  }

  private void requireAnswer(String situation, String question, String word, Problem otherwise) {
    // Several agents may have new cards.
    synchronized (LostVolumes.class) {
      view.say(situation);
      if (!view.ask(question + " " + word + ":").strip().equals(word)) {
        throw new HostFailure(otherwise);
      }
    }
  }

  private static String table(Stream<LocalVolume> volumes, Function<LocalVolume, String> text) {
    return volumes
        .map(volume -> "  %s: %s".formatted(volume.claim(), text.apply(volume)))
        .collect(Collectors.joining("\n"));
  }

  private void tellOfEmpty(ReachedHost host, List<LocalVolume> volumes, CopyList copies) {
    if (volumes.isEmpty()) {
      return;
    }
    view.say(
        """
        warning: %s: these volumes of K3s have no copy, and begin empty:
        %s
          If an old card with them can still be read, copy them from there.\
        """
            .formatted(host.label(), table(volumes.stream(), LocalVolume::folder)));
    for (LocalVolume volume : volumes) {
      copies.ranked(copy -> copy.isOf(volume.claim()), clock.now()).stream()
          .findFirst()
          .ifPresent(
              copy ->
                  offer(volume, copy, "was deleted and made again. Its earlier volume has a copy"));
    }
  }

  /** Offers a copy with a later date than the best one: it is unfrozen, or its date is wrong. */
  private void offerLater(LocalVolume volume, List<VolumeCopy> ranked) {
    ranked.stream()
        .filter(copy -> copy.isComplete() && copy.day().isAfter(ranked.get(0).day()))
        .max(Comparator.comparing(VolumeCopy::taken))
        .ifPresent(
            copy ->
                offer(
                    volume,
                    copy,
                    copy.isGood()
                        ? "also has a copy that is dated in the future"
                        : "also has a later copy, during which its application wrote"));
  }

  private void offer(LocalVolume volume, VolumeCopy copy, String what) {
    view.say(
        Remedy.of(
            "%s %s. To restore that: %s",
            volume.claim(),
            what,
            Remedy.owners("volume restore " + volume.claim() + " --from " + copy.day())));
  }
}
