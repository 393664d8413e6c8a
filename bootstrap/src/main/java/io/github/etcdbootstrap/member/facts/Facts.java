package io.github.etcdbootstrap.member.facts;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Install;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Lineage;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One immutable snapshot of this host, its seed and its cluster. Every plan is based on one.
 *
 * @param files the state of each path of {@link Layout} that a plan may change
 * @param programs the checksums of the installed release's programs, as far as they exist
 * @param strays the number of files at or under each of these paths that do not belong to etcd's
 *     account
 * @param leftovers temporary files of interrupted runs
 * @param running the etcd that runs; empty if none does, or if the service is still about to start
 *     it
 * @param startRefused whether etcd-run refused to start etcd and is now waiting to try again
 * @param peers what the other members answered; empty if this member reports itself healthy, so
 *     that nobody had to be asked
 */
public record Facts(
    Host.Identity identity,
    Map<HostPath, FileState> files,
    Map<String, Sha256> programs,
    Host.Accounts accounts,
    Map<HostPath, Integer> strays,
    List<HostPath> leftovers,
    Host.ServiceState service,
    Optional<Running> running,
    boolean startRefused,
    Data data,
    Card card,
    SeedFacts seed,
    Certificates.Verdict certificates,
    HostEnvironment environment,
    Cluster.OwnHealth health,
    Optional<Peers> peers,
    RunOptions options,
    Time time,
    Draws draws) {
  public Facts {
    files = Map.copyOf(files);
    programs = Map.copyOf(programs);
    strays = Map.copyOf(strays);
    leftovers = List.copyOf(leftovers);
  }

  public FileState file(HostPath path) {
    return files.getOrDefault(path, FileState.ABSENT);
  }

  public boolean exists(HostPath path) {
    return !file(path).is(FileState.Kind.ABSENT);
  }

  Facts withMounts(Map<HostPath, Host.Mount> mounts) {
    return new Facts(
        identity,
        files,
        programs,
        accounts,
        strays,
        leftovers,
        service,
        running,
        startRefused,
        data,
        card,
        seed,
        certificates,
        new HostEnvironment(environment.names(), environment.listeners(), mounts),
        health,
        peers,
        options,
        time,
        draws);
  }

  /** The ID of this card. A new card, or one that was copied to another disk, gets a new ID. */
  public String installId() {
    return card.installOnThisDisk().map(Install::id).orElse(draws.installId());
  }

  /** The member list of the seed's cluster, if a quorum confirmed it. */
  public Optional<Cluster.MemberList> quorum() {
    return seed.cluster().flatMap(this::quorumOf);
  }

  /** The member list of the given cluster, if a quorum confirmed it. */
  public Optional<Cluster.MemberList> quorumOf(EtcdId cluster) {
    return peers.flatMap(Peers::list).filter(l -> l.clusterId().equals(cluster));
  }

  /** The member list of the cluster that this host's data belongs to, if a quorum confirmed it. */
  public Optional<Cluster.MemberList> quorumOfData() {
    return data.cluster().flatMap(this::quorumOf);
  }

  /** This host's member as the seed's cluster lists it. */
  public Optional<Cluster.ListedMember> listed() {
    return quorum().flatMap(l -> data.id().flatMap(l::member));
  }

  /** Returns whether the mark is on the card and, if the seed is shared, in the seed too. */
  public boolean isRemembered(Mark mark) {
    return mark.isAmong(card.marks) && (!seed.shared || mark.isAmong(seed.marks));
  }

  /** The birth on this card, if it can be read and its cluster was not given up. */
  public Optional<Birth> keptBirth() {
    return file(Layout.KEPT_SEED.child(Birth.FILE))
        .content()
        .flatMap(Birth::ifReadable)
        .filter(b -> !seed.isEarlier(b.clusterId()));
  }

  /**
   * Returns whether this host's member is known to vote. Its health does not tell: a learner is
   * healthy too.
   */
  public boolean isVoter(NodeConfig config) {
    return isNotedAsVoter(config) || listed().filter(m -> !m.learner()).isPresent();
  }

  /**
   * Returns whether the card notes that this member votes. The note is written last, after the
   * cluster was told everything it has to remember.
   */
  public boolean isNotedAsVoter(NodeConfig config) {
    return VoterNote.isVoter(card, seed, config.endpoints().advertisePeer());
  }

  /**
   * Returns why this host's member is not healthy, even if its etcd says it is; empty if it is
   * healthy.
   */
  public Optional<String> whyNotHealthy(NodeConfig config) {
    if (!health.healthy()) {
      return Optional.of(health.reason());
    } else if (data.kind() == Data.Kind.FOREIGN || data.kind() == Data.Kind.EARLIER) {
      return Optional.of("its etcd runs another cluster");
    } else if (peers.stream()
        .flatMap(p -> p.lineages.stream())
        .anyMatch(lineage -> data.cluster().filter(lineage::replaces).isPresent())) {
      return Optional.of("its cluster was given up for another");
    }
    return isVoter(config)
        ? peers.flatMap(Peers::forbidden).map(any -> "it refuses K3s' certificate, client.pem")
        : Optional.of("it is not known to vote");
  }

  /** The other members that did not answer. Often nobody was asked, and the list is empty. */
  public List<Member> silentPeers() {
    return peers.stream()
        .flatMap(p -> p.others().stream())
        .filter(page -> page.answer() == Cluster.PeerPage.Answer.SILENT)
        .map(Cluster.PeerPage::peer)
        .toList();
  }

  /** Returns whether this host has no member any more: no service, and no data to start from. */
  public boolean hasNoMember() {
    return service.pids().isEmpty() && service.runlevels().isEmpty() && !data.hasWal();
  }

  /** The listed members' statuses; empty if nobody was asked, or no quorum answered. */
  public Stream<Cluster.MemberStatus> statuses() {
    return peers.stream().flatMap(p -> p.statuses().stream());
  }

  /** The size of the largest database of all members, in bytes. */
  public long databaseSize() {
    return statuses().mapToLong(Cluster.MemberStatus::dbSize).max().orElse(0);
  }

  /**
   * The etcd that runs.
   *
   * @param conf the configuration that etcd-run noted when it started etcd; empty if something else
   *     started it
   */
  public record Running(Host.Program program, Optional<RunningConfig> conf) {}

  /**
   * The data folder.
   *
   * @param hasWal whether the member has ever started here, see {@link Host#hasUsedWal}
   * @param hasMemberFolder whether there is a `member` folder at all
   * @param kind how this data relates to the seed's cluster
   * @param id the ID of the member whose data it is, if known
   * @param cluster the cluster that the data belongs to, if known
   * @param damage why etcd cannot continue with this data
   * @param missingMount a mount point in fstab that should hold the folder but is not mounted
   * @param otherDisk the serial number of the disk on which the data was created, if that is
   *     another disk; an empty text if that disk's serial number is unknown
   * @param otherProcesses processes other than the service's that have the data open
   * @param otherFolder another folder that holds etcd's data
   * @param movedAside older data that was moved out of the way
   * @param hasSnapshots whether there is a snapshot on this host
   * @param restoredCluster the cluster of the data that was restored from a snapshot and is about
   *     to replace this data
   * @param writer the newest etcd that may have written the data
   */
  public record Data(
      Host.Mount mount,
      boolean hasWal,
      boolean hasMemberFolder,
      Kind kind,
      Optional<EtcdId> id,
      Optional<EtcdId> cluster,
      Optional<String> damage,
      Optional<HostPath> missingMount,
      Optional<String> otherDisk,
      List<Host.Process> otherProcesses,
      Optional<OtherFolder> otherFolder,
      List<HostPath> movedAside,
      boolean hasSnapshots,
      Optional<EtcdId> restoredCluster,
      Optional<LastWriter> writer) {
    public boolean namesOtherDisk() {
      return otherDisk.filter(disk -> !disk.isEmpty()).isPresent();
    }

    /**
     * Returns ways to free space for a member that starts empty and receives the whole database.
     */
    public List<Remedy> waysToMakeRoom() {
      return Stream.concat(
              movedAside.stream()
                  .map(
                      old ->
                          Remedy.when(
                              "if it is not needed: ",
                              Remedy.shell("rm -r " + Shell.quote(old.value())))),
              Stream.of(Remedy.of("free some space on %s, then run again", mount.point())))
          .toList();
    }

    /**
     * Data in a folder other than the one that cluster.yml names.
     *
     * @param logOnly whether only the write-ahead log is there, not a whole data folder
     * @param evidence what shows that etcd uses the folder, in words
     */
    public record OtherFolder(HostPath folder, boolean logOnly, String evidence) {}

    /** The relation of the data to the seed's cluster. */
    public enum Kind {
      /** There is no data. */
      NONE,
      /** It belongs to the seed's cluster. */
      VALID,
      /** It belongs to a cluster that was given up for the seed's. */
      EARLIER,
      /** It belongs to a cluster that the seed does not know. */
      FOREIGN,
      /** It belongs to the seed's cluster, but etcd cannot continue with it. */
      CORRUPT,
      /** Its owner is unknown: etcd has the write-ahead log open and does not answer yet. */
      UNKNOWN,
      /** It was created on another disk, so it may be a copy. */
      COPY
    }
  }

  /**
   * The contents of the card.
   *
   * @param disk the serial number of the disk that holds it
   * @param voter the note that this member votes; see {@link VoterNote}
   */
  public record Card(
      Optional<Install> install, String disk, List<Mark> marks, Optional<Content> voter) {
    /**
     * The installation, unless this image was copied to another disk: that is a new installation.
     */
    Optional<Install> installOnThisDisk() {
      return install.filter(i -> i.isOnDisk(disk));
    }

    /** Returns whether the card has marks, all of them `found`: any other mark tells more. */
    public boolean hasOnlyFoundMarks() {
      return !marks.isEmpty() && marks.stream().allMatch(m -> m.state() == Mark.State.FOUND);
    }
  }

  /**
   * The seed.
   *
   * @param shared whether it is writable and on another disk than root, boot and data
   * @param whyNotShared the reason, in words, if it is not shared
   * @param writable whether the birth and marks can be written there
   * @param unreadableBirth why birth.yml cannot be used, if there is one that cannot
   * @param certificates this host's certificate files by name
   * @param texts the contents of cluster.yml, the birth, the owner's template, the alert address
   *     and the address of K3s by file name, as far as they exist
   * @param standsInFor the seed that was expected but is missing, if this is the copy on the card
   */
  public record SeedFacts(
      String place,
      boolean shared,
      String whyNotShared,
      boolean writable,
      Optional<Birth> birth,
      Optional<Problem> unreadableBirth,
      List<Birth> earlierBirths,
      List<Mark> marks,
      Map<String, Content> certificates,
      Map<String, Content> texts,
      Optional<String> standsInFor) {
    /**
     * Returns whether this is the copy on the card, which can repair this host but not decide on
     * membership.
     */
    public boolean isKeptCopy() {
      return standsInFor.isPresent();
    }

    /** The ID of the seed's cluster. */
    public Optional<EtcdId> cluster() {
      return birth.map(Birth::clusterId);
    }

    /**
     * The birth that an interrupted restore has already given up but not yet replaced. The data on
     * this host still belongs to its cluster.
     */
    public Optional<Birth> halfReplacedBirth() {
      return Optional.ofNullable(texts.get(Birth.FILE))
          .flatMap(Birth::ifReadable)
          .filter(birth -> isEarlier(birth.clusterId()));
    }

    /** Returns whether there is no birth.yml at all, not even an unreadable one. */
    public boolean hasNoBirth() {
      return birth.isEmpty() && unreadableBirth.isEmpty();
    }

    public boolean isEarlier(EtcdId cluster) {
      return earlierBirths.stream().anyMatch(b -> b.clusterId().equals(cluster));
    }

    public boolean isEarlier(Mark mark) {
      return earlierBirths.stream().anyMatch(mark::belongsTo);
    }
  }

  /**
   * The other members' answers.
   *
   * @param list the linearizable member list, if a quorum answered
   * @param statuses the listed members' statuses; empty without a list
   * @param askedAt when they answered, as {@link Clock#sinceStart}
   * @param namesake a member with this host's name that answers at an address of another host
   * @param replacedUnattended the former ID of this host's member, if it was replaced automatically
   * @param forbidden why K3s cannot use the cluster and its members cannot be changed, although a
   *     quorum answers
   * @param lineages the histories of the clusters that run, if there is any other than the known
   *     one
   */
  public record Peers(
      Cluster.PeerPage own,
      List<Cluster.PeerPage> others,
      Optional<Cluster.MemberList> list,
      List<Cluster.MemberStatus> statuses,
      Duration askedAt,
      Optional<Cluster.PeerPage> namesake,
      Optional<EtcdId> replacedUnattended,
      Optional<Problem> forbidden,
      List<Lineage> lineages) {
    public Peers {
      lineages = List.copyOf(lineages);
      others = List.copyOf(others);
      statuses = List.copyOf(statuses);
    }

    /**
     * Returns whether the cluster accepts writes, which an alarm or etcd's authentication can
     * prevent.
     */
    public boolean canWrite() {
      return list.isPresent() && forbidden.isEmpty() && Alarm.of(statuses).isEmpty();
    }

    /**
     * Returns whether a member of the successor reports that the first cluster was given up for it.
     */
    public boolean isGivenUp(EtcdId cluster, EtcdId successor) {
      return lineages.stream()
          .filter(lineage -> lineage.cluster().equals(successor))
          .anyMatch(lineage -> lineage.replaces(cluster));
    }

    /** All members' pages, this host's first. */
    public Stream<Cluster.PeerPage> pages() {
      return Stream.concat(Stream.of(own), others.stream());
    }
  }

  /**
   * This host's clock.
   *
   * @param earliest the time that the program was built: a clock that is behind it is wrong
   */
  public record Time(Instant now, Instant earliest) {}

  /** The random IDs and the time that this run uses for what it creates. */
  public record Draws(String installId, String tokenSuffix, String when) {
    /** The time in a form that fits into a file name. */
    public String stamp() {
      return when.replaceAll("[-:]|\\.\\d+", "");
    }
  }
}
