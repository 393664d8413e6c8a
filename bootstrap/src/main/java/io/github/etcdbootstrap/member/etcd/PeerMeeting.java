package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Founders.Meeting;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.SafeText;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Answers the other founders on this host's port 2380, and asks them on theirs. */
final class PeerMeeting implements Meeting, AutoCloseable {
  static final String PATH = "/etcd-bootstrap/meeting";
  private static final String UNSTARTED = "unstarted";
  private static final String MET = "met";

  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** The first TLS handshakes take seconds on a Pi, and all founders start at the same time. */
  private static final Duration LONGEST = MeetingServer.LONGEST;

  private final NodeConfig config;
  private final Birth birth;
  private final SSLContext context;
  private final MeetingServer server;
  private final long began;
  private final Map<Member, PeerPage> failures = new ConcurrentHashMap<>();
  private volatile boolean met;

  /** The peer URLs, separated by commas, of a member that joined after the founding. */
  private volatile String laterMember;

  /** Callers from other hosts than the founders' whose cluster is not known yet. */
  private final Set<IpAddress> unknownCallers = ConcurrentHashMap.newKeySet();

  /**
   * @param context the TLS context with the peer certificate, for both directions
   */
  PeerMeeting(NodeConfig config, Birth birth, SSLContext context) {
    this.config = config;
    this.birth = birth;
    this.context = context;
    Member self = config.self();
    this.server =
        new MeetingServer(
            new InetSocketAddress(self.address().inet(), PeerPort.NUMBER), context, this::answer);
    this.began = System.nanoTime();
    // The first handshake is the slowest. This host makes it with itself, so that no other
    // founder has to wait for it.
    ask(birth.founder(self.name()).stream().toList());
  }

  private Optional<String> answer(InetAddress caller, String head) {
    if (head.startsWith("GET " + PATH + " HTTP/1.")) {
      return Optional.of(page(config.self().name().value(), birth.token(), met));
    }
    urlsOfLaterMember(head).ifPresent(urls -> laterMember = urls);
    // An IPv6 address may be followed by its network interface.
    IpAddress address = new IpAddress(caller.getHostAddress().replaceFirst("%.*", ""));
    if (founders().noneMatch(founder -> founder.address().equals(address))) {
      unknownCallers.add(address);
    }
    return Optional.empty();
  }

  /**
   * The answer of a founder that has not started etcd.
   *
   * @param token the token of its birth, which is an identifier and not a secret
   */
  static String page(String name, String token, boolean met) {
    String state = met ? MET : UNSTARTED;
    return Json.write(Json.object("name", name, "token", token, "state", state)) + "\n";
  }

  private Presence read(String page, Member founder) {
    Map<String, String> fields = Json.readFlat(PATH, page);
    boolean isFounders =
        founder.name().value().equals(fields.get("name"))
            && birth.token().equals(fields.get("token"));
    return switch (isFounders ? fields.getOrDefault("state", "") : "") {
      case UNSTARTED -> Presence.UNSTARTED;
      case MET -> Presence.MET;
      default -> Presence.ABSENT;
    };
  }

  /**
   * The peer URLs of a member that joined this cluster after its founding. A running etcd sends
   * them in its requests to every member that it cannot reach, ten times a second (etcd:
   * server/etcdserver/api/rafthttp/stream.go, dial).
   */
  private Optional<String> urlsOfLaterMember(String head) {
    return header(head, "X-Server-From")
        .filter(from -> header(head, "X-Etcd-Cluster-ID").filter(this::isThisCluster).isPresent())
        .filter(from -> birth.founders().stream().noneMatch(f -> f.id().toString().equals(from)))
        .map(from -> header(head, "X-PeerURLs").orElse("a member without an address"))
        .map(SafeText::text);
  }

  private static Optional<String> header(String head, String name) {
    Matcher line = Pattern.compile("(?im)^" + name + ":[ \\t]*(\\S+)").matcher(head);
    return line.find() ? Optional.of(line.group(1)) : Optional.empty();
  }

  private boolean isThisCluster(String id) {
    return birth.clusterId().toString().equals(id);
  }

  @Override
  public List<Presence> others() {
    List<Founder> others =
        birth.founders().stream().filter(f -> !f.name().equals(config.self().name())).toList();
    return ask(others);
  }

  private Stream<Member> founders() {
    return config.members().stream().filter(m -> birth.founder(m.name()).isPresent());
  }

  private List<Presence> ask(List<Founder> founders) {
    try (PeerPort port = port()) {
      return ParallelRequests.map(
          founders, LONGEST, founder -> presence(founder, port), (founder, why) -> Presence.ABSENT);
    }
  }

  private PeerPort port() {
    return new PeerPort(() -> context, config.self().address(), PATIENCE);
  }

  private Presence presence(Founder founder, PeerPort port) {
    Optional<Member> member = founders().filter(m -> m.name().equals(founder.name())).findFirst();
    if (member.isEmpty()) {
      return Presence.ABSENT;
    }
    failures.remove(member.get());
    try {
      EtcdPage meeting = port.get(member.get(), PATH);
      if (meeting.isOk()) {
        return read(meeting.body(), member.get());
      }
      EtcdPage members = port.get(member.get(), "/members");
      return members.isOk() ? ofEtcd(members) : Presence.ABSENT;
    } catch (IOException e) {
      PeerPage.Answer answer =
          e instanceof SSLException ? PeerPage.Answer.UNREADABLE : PeerPage.Answer.SILENT;
      failures.put(member.get(), PeerPage.failed(member.get(), answer, e));
      return Presence.ABSENT;
    } catch (BadInput | IllegalArgumentException e) {
      return Presence.ABSENT;
    }
  }

  /**
   * Tells by its member list whether an etcd already knows this host's member as one that has run.
   */
  private Presence ofEtcd(EtcdPage page) {
    MemberList list = MembersPage.read(page.clusterId(), page.body());
    if (!list.clusterId().equals(birth.clusterId())) {
      return Presence.ABSENT;
    }
    Optional<EtcdId> own = birth.founder(config.self().name()).map(Founder::id);
    boolean neverRan =
        own.flatMap(list::member).filter(m -> !m.published()).isPresent()
            || list.members().isEmpty();
    return neverRan ? Presence.STARTED : Presence.KNOWS_US;
  }

  @Override
  public Optional<Failures> failures() {
    List<PeerPage> pages =
        config.others().stream().flatMap(other -> Stream.ofNullable(failures.get(other))).toList();
    return Optional.of(new Failures(config.self(), pages));
  }

  @Override
  public void sayMet() {
    met = true;
  }

  @Override
  public Optional<String> joinedLater() {
    if (laterMember != null) {
      return Optional.of(laterMember);
    }
    try (PeerPort port = port()) {
      return ParallelRequests.flatMap(
              List.copyOf(unknownCallers), LONGEST, caller -> urlInThisCluster(caller, port))
          .stream()
          .findFirst();
    }
  }

  /**
   * Asks a caller for its cluster. An etcd that has not noticed yet that its connection to this
   * host is broken sends requests that do not name it.
   */
  private Optional<String> urlInThisCluster(IpAddress caller, PeerPort port) {
    try {
      EtcdPage page = port.get(new Member(config.self().name(), caller), "/members");
      unknownCallers.remove(caller);
      return isThisCluster(page.clusterId())
          ? Optional.of("https://%s:%d".formatted(caller.inUrl(), PeerPort.NUMBER))
          : Optional.empty();
    } catch (ConnectException e) {
      // No etcd runs there any more.
      unknownCallers.remove(caller);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public Duration listeningTime() {
    return unknownCallers.isEmpty() ? Duration.ofNanos(System.nanoTime() - began) : Duration.ZERO;
  }

  /** The port is free for etcd when this returns. */
  @Override
  public void close() {
    server.close();
  }
}
