package io.github.etcdbootstrap.core.port;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.Quorum;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.TlsFault;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The etcd cluster, as this host can see and change it: its own member, the other members, and the
 * keys in their shared database.
 *
 * <p>Questions whose answer is missing return an empty value or say why; they do not throw. What is
 * only shown comes from {@link ClusterDisplay}.
 */
public interface Cluster extends LocalMember, ChangeLock, MembershipChanges, Founders {
  /**
   * Sets the cluster that this host belongs to, if it is known. From now on, the member lists,
   * statuses, locks and keys of any other cluster are ignored, even if it answers at the members'
   * addresses.
   */
  void expect(Optional<EtcdId> cluster);

  /**
   * Asks every member in parallel for its list of members, `https://ADDRESS:2380/members`. This
   * works without a quorum. The answers are in the order of {@code members}.
   */
  List<PeerPage> pages(List<Member> members);

  /**
   * Returns the members whose peer port accepts a TCP connection within about a second. That is
   * enough to choose whom to ask or wait for, but does not prove that the others are down.
   */
  List<Member> listening(List<Member> members);

  /**
   * Returns why K3s can neither read nor write although a majority is up: etcd's authentication is
   * on, and the user in client.pem does not exist or lacks the rights. Empty if K3s can, or if no
   * member answers.
   *
   * @param own the metrics of this host's member; if they show that no users were ever set up, no
   *     member is asked
   */
  Optional<Problem> accessProblem(OwnMetrics own);

  /**
   * Asks these members in parallel, on their client ports, which cluster they belong to and which
   * ones it replaced. Members that do not answer are left out.
   */
  List<Lineage> lineages(List<Member> members);

  /**
   * Records in the cluster's database that it replaces these clusters, which their owner has given
   * up.
   *
   * @param own the birth of this host's cluster
   */
  void rememberGivenUp(List<EtcdId> clusters, Birth own);

  /**
   * Returns the current list of members, as a quorum confirms it (a linearizable read); empty if no
   * quorum answers in time.
   */
  Optional<MemberList> members();

  /**
   * Returns the list of this host's member in the cheapest way, for a run that asks nobody else. It
   * may be outdated, so it only tells whether to ask the others.
   */
  Optional<MemberList> ownList();

  /**
   * Returns the status of every listed member. For one that does not answer, it says why. One that
   * cluster.yml lacks is not asked.
   */
  List<MemberStatus> statuses();

  /** Returns the name and address of a listed member; empty if its address cannot be found. */
  Optional<Member> locate(ListedMember member);

  /**
   * Returns the same statuses, but also asks where etcd lists them the members that cluster.yml
   * lacks, and those that are silent at the address in their line.
   */
  List<MemberStatus> statusesOfAll();

  /**
   * Returns the revision of each of these members' data, as far as they tell. This needs no quorum.
   */
  Map<Member, Long> revisions(List<Member> members);

  /** Clears the alarm that a member's database is full. Returns the reason if that fails. */
  Optional<String> disarmNoSpace(EtcdId member);

  /**
   * Returns a hash of the data of every voting member, at the newest revision that all of them
   * have.
   */
  List<DataHash> hashes();

  /** Returns access to the database's keys through a single client URL. */
  Keys keys(URI url);

  /** Returns the members that could provide a snapshot of the database now. */
  SnapshotSources snapshotSources();

  /**
   * The voting members that can provide a snapshot.
   *
   * @param urls their client URLs, best choice first: other hosts before this one, followers before
   *     the leader
   * @param unavailable the other members, each with the reason
   */
  record SnapshotSources(List<URI> urls, List<String> unavailable) {}

  /**
   * The list of members that a peer publishes on its peer port.
   *
   * @param list only present for EMPTY and FORMED
   * @param reason what went wrong, for SILENT and UNREADABLE
   * @param date the time on that machine's clock
   */
  record PeerPage(
      Member peer,
      Answer answer,
      Optional<MemberList> list,
      String reason,
      Optional<Instant> date,
      Optional<TlsFault> tlsFault) {
    public PeerPage(
        Member peer,
        Answer answer,
        Optional<MemberList> list,
        String reason,
        Optional<Instant> date) {
      this(peer, answer, list, reason, date, Optional.empty());
    }

    public PeerPage(Member peer, Answer answer, Optional<MemberList> list, String reason) {
      this(peer, answer, list, reason, Optional.empty());
    }

    /** Returns the page of a peer whose connection has failed. */
    public static PeerPage failed(Member peer, Answer answer, IOException failure) {
      return new PeerPage(
          peer,
          answer,
          Optional.empty(),
          NetworkErrors.describe(failure),
          Optional.empty(),
          TlsFault.of(failure));
    }

    public boolean has(TlsFault fault) {
      return tlsFault.equals(Optional.of(fault));
    }

    public enum Answer {
      /** It accepts no TCP connection: refused, no route, or no answer within 5 s, twice. */
      SILENT,
      /**
       * It answers, but no member has published its client URLs yet: the cluster has not formed.
       */
      EMPTY,
      /** It answers, and at least one member has published its client URLs. */
      FORMED,
      /**
       * It accepts the connection, but then TLS fails, nothing comes, or the answer makes no sense.
       */
      UNREADABLE
    }

    public boolean readable() {
      return list.isPresent();
    }
  }

  /** A list of members, from a peer's page or from the cluster. */
  record MemberList(EtcdId clusterId, List<ListedMember> members) {
    public Optional<ListedMember> member(EtcdId id) {
      return members.stream().filter(m -> m.id().equals(id)).findFirst();
    }

    public List<ListedMember> voters() {
      return members.stream().filter(m -> !m.learner()).toList();
    }

    public Quorum quorum() {
      return Quorum.ofList(voters().stream().map(ListedMember::label).toList());
    }

    /** Returns the members that have run, and that cluster.yml lacks. */
    public List<ListedMember> startedOutside(ClusterSpec spec) {
      return members.stream().filter(m -> m.published() && !m.isIn(spec)).toList();
    }

    public MemberList without(EtcdId id) {
      return new MemberList(clusterId, members.stream().filter(m -> !m.id().equals(id)).toList());
    }

    public Optional<ListedMember> at(String peerUrl) {
      return members.stream().filter(m -> m.peerUrls().contains(peerUrl)).findFirst();
    }
  }

  /**
   * A member in a list. It has client URLs and a name once it has started for the first time.
   *
   * @param name empty until it has started
   * @param peerUrls for example https://192.168.7.11:2380
   */
  record ListedMember(
      EtcdId id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
    public boolean published() {
      return !clientUrls.isEmpty();
    }

    /** Returns its name, or its peer URLs if it has none yet. */
    public String label() {
      return name.isEmpty() ? String.join(", ", peerUrls) : name;
    }

    /** Returns whether cluster.yml has a line with its name or its URL. */
    public boolean isIn(ClusterSpec spec) {
      return spec.members().stream().anyMatch(known -> is(known, spec));
    }

    /** Returns whether this is that member of cluster.yml. */
    public boolean is(Member known, ClusterSpec spec) {
      return name.equals(known.name().value())
          || peerUrls.contains(spec.peerUrl(known))
          || peerUrls.contains("https://%s:2380".formatted(known.address().inUrl()));
    }

    /** Returns whether it has that member's name, or its address in any URL and with any port. */
    public boolean hasNameOrAddressOf(Member known) {
      return name.equals(known.name().value()) || isAt(known.address());
    }

    public boolean isAt(IpAddress address) {
      return Stream.concat(peerUrls.stream(), clientUrls.stream())
          .anyMatch(url -> address.inUrl().equals(URI.create(url).getHost()));
    }

    /** Returns its name and address; empty if it has no usable name, or only names in its URLs. */
    public Optional<Member> asMember() {
      Stream<IpAddress> ofClients =
          clientUrls.stream()
              .flatMap(url -> addressIn(url).stream())
              .filter(address -> !address.inet().isLoopbackAddress());
      return Stream.concat(peerUrls.stream().flatMap(url -> addressIn(url).stream()), ofClients)
          .findFirst()
          .flatMap(this::at);
    }

    /** Returns it as a member with this address; empty if it has no usable name. */
    public Optional<Member> at(IpAddress address) {
      return Parse.of(MemberName::new, name).map(valid -> new Member(valid, address));
    }

    /** Returns the address in a URL; empty if it has a name instead. */
    public static Optional<IpAddress> addressIn(String url) {
      return IpAddress.read(hostOf(url));
    }

    public static String hostOf(String url) {
      return url.replaceAll("^\\w+://\\[?|]?:\\d+$", "");
    }
  }

  /**
   * The status of one member, a row of the table that `status` prints. Numbers are 0 if it did not
   * answer.
   *
   * @param endpoint its client URL
   * @param version for example 3.5.2; empty if it did not answer
   * @param dbSize the size of its database, in bytes
   * @param dbSizeInUse the part of it that is not free
   * @param errors what is wrong with it, for people to read
   */
  record MemberStatus(
      ListedMember member,
      EtcdId clusterId,
      String endpoint,
      String version,
      long dbSize,
      long dbSizeInUse,
      Contact contact,
      long raftTerm,
      long raftIndex,
      long raftAppliedIndex,
      boolean healthy,
      List<String> errors) {
    /** The result of asking a member for its status. */
    public enum Contact {
      /** It is not in the inventory, so its silence means nothing. */
      NOT_ASKED,
      NO_ANSWER,
      /** Its Pi answers, and its etcd is not known to be down, as behind a firewall. */
      HOST_ONLY,
      /** It runs, but has no leader. */
      NO_LEADER,
      /** It has a leader; learners are among these. */
      FOLLOWER,
      LEADER
    }

    /** Returns a copy that is not healthy, for this additional reason. */
    public MemberStatus withError(String why) {
      List<String> all = new ArrayList<>(errors);
      all.add(why);
      return with(contact, all);
    }

    /** Returns a copy that is not healthy, with what was found out in another way. */
    public MemberStatus with(Contact found, List<String> reasons) {
      return new MemberStatus(
          member,
          clusterId,
          endpoint,
          version,
          dbSize,
          dbSizeInUse,
          found,
          raftTerm,
          raftIndex,
          raftAppliedIndex,
          false,
          reasons);
    }

    /** Returns whether this member is the one that answers on the client port of this address. */
    public boolean answersAt(IpAddress address) {
      return !version.isEmpty() && isAt(address);
    }

    /** Returns whether this member's client URL is at this address. */
    public boolean isAt(IpAddress address) {
      return endpoint.equals("https://" + address.inUrl() + ":2379");
    }

    /** Returns its state in a word or two, for people. */
    public String state() {
      return switch (contact) {
        case NOT_ASKED -> "not asked";
        case NO_ANSWER ->
            member.published() || member.id().equals(EtcdId.NOBODY) ? "down" : "not started yet";
        case HOST_ONLY -> "no answer";
        case NO_LEADER -> "no leader";
        case FOLLOWER -> member.learner() ? "learner" : "follower";
        case LEADER -> "leader";
      };
    }

    public boolean wasAsked() {
      return contact != Contact.NOT_ASKED;
    }

    public boolean isLeader() {
      return contact == Contact.LEADER;
    }

    /**
     * Returns whether it answers and has a leader, and so takes part in votes unless it is a
     * learner. An alarm does not change that.
     */
    public boolean hasLeader() {
      return isLeader() || contact == Contact.FOLLOWER;
    }
  }
}
