package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.TlsIdentity;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage;
import io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Reads the members' web pages on their peer ports. */
final class PeerPages {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /**
   * Enough for two connections, a handshake and a page. A page that arrives more slowly is given
   * up.
   */
  private static final Duration LONGEST = Duration.ofSeconds(20);

  private static final Duration A_SECOND = Duration.ofSeconds(1);

  private final Supplier<TlsIdentity> identity;
  private final IpAddress own;
  private SSLContext context;

  /**
   * Members that did not answer in time. They are asked with less patience until they answer again.
   */
  private final Set<Member> off = ConcurrentHashMap.newKeySet();

  /**
   * @param identity loaded only when a connection is made
   */
  PeerPages(Supplier<TlsIdentity> identity, IpAddress own) {
    this.identity = identity;
    this.own = own;
  }

  /** Asks all members at the same time; the pages are in the same order. */
  List<PeerPage> of(List<Member> members) {
    return ParallelRequests.map(
        members, LONGEST, this::page, (peer, why) -> without(peer, Answer.UNREADABLE, why));
  }

  /** The version of the etcd that runs there. */
  Optional<EtcdVersion> version(Member member) {
    return versions(member, "etcdserver").findFirst();
  }

  /** The later of the versions that the cluster has agreed on and that the data was written in. */
  Optional<EtcdVersion> dataVersion(Member member) {
    return versions(member, "etcdcluster", "storage").max(Comparator.naturalOrder());
  }

  /** The versions in those of these fields that exist: etcd 3.5 has no `storage`. */
  private Stream<EtcdVersion> versions(Member member, String... fields) {
    try {
      String body = fetch(member, "/version", port(member)).body();
      Map<String, String> values = Json.readFlat("/version", body);
      return Stream.of(fields)
          .flatMap(f -> Optional.ofNullable(values.get(f)).stream())
          .map(EtcdVersion::parse)
          .toList()
          .stream();
    } catch (IOException | BadInput | IllegalArgumentException e) {
      return Stream.empty();
    }
  }

  static List<Member> listening(List<Member> members) {
    return ParallelRequests.flatMap(
        members, A_SECOND.multipliedBy(2), peer -> Optional.of(peer).filter(PeerPages::connects));
  }

  private static boolean connects(Member peer) {
    InetSocketAddress port = new InetSocketAddress(peer.address().inet(), PeerPort.NUMBER);
    try {
      LazyTlsSocketFactory.connect(null, port, (int) A_SECOND.toMillis()).close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Asks twice if the first attempt fails quickly: a cluster may be founded if a peer is silent, so
   * one lost packet must not decide that. In a slow attempt the kernel has already tried three
   * times.
   */
  private PeerPage page(Member peer) {
    long begin = System.nanoTime();
    PeerPage page = ask(peer);
    if (page.answer() != Answer.SILENT) {
      off.remove(peer);
    } else if (System.nanoTime() - begin < A_SECOND.toNanos()) {
      return ask(peer);
    } else {
      off.add(peer);
    }
    return page;
  }

  private synchronized SSLContext context() {
    if (context == null) {
      context = LazyTlsSocketFactory.context(identity.get());
    }
    return context;
  }

  private PeerPage ask(Member peer) {
    PeerPort port = port(peer);
    try {
      EtcdPage page = fetch(peer, "/members", port);
      MemberList list = MembersPage.read(page.clusterId(), page.body());
      boolean formed = list.members().stream().anyMatch(ListedMember::published);
      return new PeerPage(
          peer,
          formed ? Answer.FORMED : Answer.EMPTY,
          Optional.of(list),
          "answers",
          Optional.of(page.date()).filter(d -> d > 0).map(Instant::ofEpochMilli));
    } catch (IOException e) {
      boolean silent = port.neverConnected() && !wasReset(e);
      return PeerPage.failed(peer, silent ? Answer.SILENT : Answer.UNREADABLE, e);
    } catch (IllegalArgumentException e) {
      return without(peer, Answer.UNREADABLE, "its page " + e.getMessage());
    }
  }

  /**
   * Returns whether the connection was reset. Then somebody is there: a port on which nobody
   * listens refuses connections (ECONNREFUSED).
   */
  private static boolean wasReset(IOException failure) {
    return String.valueOf(failure.getMessage()).contains("reset");
  }

  private PeerPort port(Member peer) {
    return new PeerPort(this::context, own, off.contains(peer) ? A_SECOND : PATIENCE);
  }

  private static EtcdPage fetch(Member peer, String path, PeerPort port) throws IOException {
    EtcdPage page = port.get(peer, path);
    if (!page.isOk()) {
      throw new IOException("its page returns " + page.code());
    }
    return page;
  }

  private static PeerPage without(Member peer, Answer answer, String why) {
    return new PeerPage(peer, answer, Optional.empty(), why);
  }
}
