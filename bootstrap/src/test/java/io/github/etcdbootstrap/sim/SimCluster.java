package io.github.etcdbootstrap.sim;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Lineage;
import io.github.etcdbootstrap.member.plan.FakeCluster;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The answers of the simulated etcds to one run of the program. */
final class SimCluster extends FakeCluster {
  private final SimWorld world;
  private final Pi pi;
  private final Run run;
  private final MemberSteps steps;

  SimCluster(SimWorld world, Pi pi, Run run) {
    super(pi::config);
    this.world = world;
    this.pi = pi;
    this.run = run;
    this.steps = new MemberSteps(world, pi, run);
  }

  @Override
  public void expect(Optional<EtcdId> cluster) {
    steps.expect(cluster.map(EtcdId::value).orElse(0L));
  }

  @Override
  public OwnHealth ownHealth(URI metrics) {
    run.touch();
    Etcd own = pi.etcd;
    if (own == null) {
      return OwnHealth.SILENT;
    }
    boolean healthy = world.raft.leaderOf(own) != null && !isTakenForGone();
    return new OwnHealth(true, healthy, healthy ? "" : "no leader");
  }

  @Override
  public Optional<EtcdId> ownId() {
    run.touch();
    return Optional.ofNullable(pi.etcd).map(etcd -> new EtcdId(etcd.id()));
  }

  @Override
  public SyncProgress ownProgress() {
    run.touch();
    return new SyncProgress(pi.etcd == null ? 0 : pi.etcd.log.commit, false);
  }

  @Override
  public List<PeerPage> pages(List<Member> members) {
    run.touch();
    run.looksAtOthers();
    return super.pages(members);
  }

  @Override
  protected PeerPage page(Member member) {
    Pi peer = pi(member);
    if (peer == null || !world.reaches(pi, peer)) {
      return silent(member);
    } else if (peer.etcd == null) {
      return peer.meeting != null && peer != pi
          ? new PeerPage(member, Answer.UNREADABLE, Optional.empty(), "answers 404")
          : new PeerPage(member, Answer.SILENT, Optional.empty(), silenceOf(peer));
    }
    Members list = peer.etcd.members();
    return new PeerPage(
        member,
        list.isFormed() ? Answer.FORMED : Answer.EMPTY,
        Optional.of(list.shown(peer.etcd.log.cluster)),
        "answers");
  }

  private String silenceOf(Pi peer) {
    boolean refuses =
        world.refusesConnections && peer != null && peer.etcd == null && world.reaches(pi, peer);
    return refuses ? "Connection refused" : "no answer in time";
  }

  private Pi pi(Member member) {
    return world.pis.stream()
        .filter(p -> p.name().equals(member.name().value()))
        .findFirst()
        .orElse(null);
  }

  @Override
  public List<Member> listening(List<Member> members) {
    run.touch();
    return super.listening(members);
  }

  /** Other runs cannot interrupt this call. Only its consequences count as calls. */
  @Override
  protected boolean reachesAll() {
    return pi.etcd != null
        && world.pis.subList(0, run.members).stream()
            .allMatch(
                peer ->
                    world.reaches(pi, peer)
                        && peer.etcd != null
                        && peer.etcd.log.cluster == pi.etcd.log.cluster);
  }

  @Override
  public List<Lineage> lineages(List<Member> members) {
    run.touch();
    return members.stream().flatMap(member -> lineage(member).stream()).toList();
  }

  private Optional<Lineage> lineage(Member member) {
    Pi peer = pi(member);
    if (peer == null || peer.etcd == null || !world.reaches(pi, peer)) {
      return Optional.empty();
    }
    Log log = peer.etcd.log;
    return Optional.of(
        new Lineage(
            member,
            new EtcdId(log.cluster),
            world.raft.leaderOf(peer.etcd) != null,
            log.commit,
            world.givenUp.getOrDefault(log.cluster, Map.of()).entrySet().stream()
                .map(old -> new Lineage.GivenUp(old.getKey(), old.getValue(), 0))
                .toList()));
  }

  @Override
  public void rememberGivenUp(List<EtcdId> clusters, Birth own) {
    run.touch();
    Etcd leader = steps.leader();
    if (leader == null) {
      throw new HostFailure("no quorum takes a key", "run again");
    }
    Map<EtcdId, Birth> keys =
        world.givenUp.computeIfAbsent(leader.log.cluster, c -> new ConcurrentHashMap<>());
    clusters.forEach(cluster -> keys.put(cluster, own));
  }

  @Override
  public Optional<MemberList> members() {
    run.touch();
    run.looksAtOthers();
    if (world.broken == Broken.LIST_NOT_LINEARIZABLE) {
      return anyList();
    } else if (isTakenForGone()) {
      return Optional.empty();
    }
    return Optional.ofNullable(steps.leader()).map(l -> l.members().shown(l.log.cluster));
  }

  private boolean isTakenForGone() {
    return world.broken == Broken.LATE_LOCK_TAKEN_FOR_NONE && run.restarts() && steps.wasLate();
  }

  private Optional<MemberList> anyList() {
    return world.pis.stream()
        .filter(p -> p.etcd != null && world.reaches(pi, p))
        .map(p -> p.etcd.members().shown(p.etcd.log.cluster))
        .findFirst();
  }

  /** Only `verify` and the last step of `apply` need this. Neither is simulated. */
  @Override
  public Optional<String> disarmNoSpace(EtcdId member) {
    return Optional.of("nobody is there");
  }

  @Override
  public List<MemberStatus> statuses() {
    return statuses(this::isKnown);
  }

  @Override
  public List<MemberStatus> statusesOfAll() {
    return statuses(peer -> world.reaches(pi, peer));
  }

  private List<MemberStatus> statuses(Predicate<Pi> isAsked) {
    run.touch();
    run.looksAtOthers();
    Etcd newest = null;
    for (Pi peer : world.pis) {
      Etcd etcd = peer.etcd;
      if (etcd != null
          && isKnown(peer)
          && steps.isExpected(etcd)
          && (newest == null || etcd.log.commit > newest.log.commit)
          && !etcd.isLearner()) {
        newest = etcd;
      }
    }
    List<MemberStatus> statuses = new ArrayList<>();
    if (newest != null) {
      for (ListedMember m : newest.members().shown(newest.log.cluster).members()) {
        statuses.add(status(m, newest.log.cluster, isAsked));
      }
    } else {
      for (Member m : pi.config().members()) {
        ListedMember listed =
            new ListedMember(
                new EtcdId(0),
                m.name().value(),
                List.of(pi.config().spec().peerUrl(m)),
                List.of(),
                false);
        statuses.add(down(listed, 0));
      }
    }
    return statuses;
  }

  /** Members that are not in the inventory are not asked. */
  private boolean isKnown(Pi peer) {
    return peer.number <= run.members && world.reaches(pi, peer);
  }

  private MemberStatus status(ListedMember m, long cluster, Predicate<Pi> isAsked) {
    for (Pi peer : world.pis) {
      Etcd etcd = peer.etcd;
      if (etcd != null
          && etcd.id() == m.id().value()
          && etcd.log.cluster == cluster
          && isAsked.test(peer)) {
        boolean led = world.raft.leaderOf(etcd) != null;
        return new MemberStatus(
            m,
            new EtcdId(cluster),
            m.peerUrls().get(0).replace(":2380", ":2379"),
            "3.5.2",
            20 << 10,
            20 << 10,
            contact(etcd.leader, led),
            etcd.log.term,
            etcd.log.entries.size(),
            etcd.log.commit,
            led,
            led ? List.of() : List.of("etcdserver: no leader"));
      }
    }
    return down(m, cluster);
  }

  /**
   * Returns whether members that cannot be reached count as healthy, because of a rule that is
   * broken on purpose.
   */
  private boolean isTakenForWell() {
    Broken rule = run.restarts() ? Broken.RESTART_NOT_PROVED : Broken.PROOF_LEFT_OUT;
    return world.broken == rule;
  }

  private static Contact contact(boolean leader, boolean hasLeader) {
    if (!hasLeader) {
      return Contact.NO_LEADER;
    }
    return leader ? Contact.LEADER : Contact.FOLLOWER;
  }

  private MemberStatus down(ListedMember m, long cluster) {
    boolean lie = isTakenForWell();
    List<String> errors = lie ? List.of() : List.of(silenceOf(world.at(m.peerUrls().get(0))));
    Contact contact = lie ? Contact.FOLLOWER : Contact.NO_ANSWER;
    return new MemberStatus(
        m, new EtcdId(cluster), "", lie ? "3.5.2" : "", 0, 0, contact, 0, 0, 0, lie, errors);
  }

  @Override
  public LockAnswer lock(MemberName holder, String installId) {
    run.touch();
    LockAnswer answer = steps.lock(holder.value(), installId);
    run.step();
    return answer;
  }

  @Override
  public Optional<String> lockedBy() {
    run.touch();
    return steps.lockedBy();
  }

  @Override
  public boolean holdsLock(Duration atLeast) {
    run.step();
    return steps.holdsLock();
  }

  @Override
  public boolean unlock() {
    run.touch();
    return steps.unlock();
  }

  @Override
  public CallAnswer addLearner(String peerUrl) {
    return steps.add(peerUrl);
  }

  @Override
  public boolean flush(List<Member> members) {
    run.step();
    return members.stream().allMatch(m -> steps.write(pi(m)));
  }

  @Override
  public CallAnswer promote(EtcdId learner) {
    return steps.promote(learner.value());
  }

  @Override
  public CallAnswer remove(EtcdId member) {
    return steps.remove(member.value());
  }

  @Override
  public CallAnswer changePeerUrl(EtcdId voter, String peerUrl) {
    return steps.move(voter.value(), peerUrl);
  }

  @Override
  public Optional<EtcdId> replacedUnattended(MemberName name) {
    run.touch();
    return replaced().map(ids -> ids.get(name.value()));
  }

  @Override
  public void rememberReplaced(MemberName name, Optional<EtcdId> old) {
    run.touch();
    replaced()
        .ifPresent(
            ids ->
                old.ifPresentOrElse(
                    id -> ids.put(name.value(), id), () -> ids.remove(name.value())));
  }

  private Optional<Map<String, EtcdId>> replaced() {
    return Optional.ofNullable(steps.leader())
        .map(
            leader ->
                world.replacedUnattended.computeIfAbsent(leader.log.cluster, c -> new HashMap<>()));
  }

  @Override
  public SnapshotSources snapshotSources() {
    run.touch();
    return steps.leader() == null
        ? new SnapshotSources(List.of(), List.of("nobody serves a snapshot"))
        : new SnapshotSources(List.of(URI.create("https://a.member:2379")), List.of());
  }

  @Override
  public Meeting meet(Birth birth) {
    run.touch();
    if (pi.meeting == null) {
      pi.meeting = new SimMeeting(world, pi, run, birth);
    }
    return pi.meeting;
  }

  @Override
  public void endMeeting() {
    run.touch();
    pi.meeting = null;
  }
}
