package io.github.etcdbootstrap.member.etcd;

import static io.github.etcdbootstrap.core.port.Founders.Meeting.Presence.ABSENT;
import static io.github.etcdbootstrap.core.port.Founders.Meeting.Presence.KNOWS_US;
import static io.github.etcdbootstrap.core.port.Founders.Meeting.Presence.MET;
import static io.github.etcdbootstrap.core.port.Founders.Meeting.Presence.STARTED;
import static io.github.etcdbootstrap.core.port.Founders.Meeting.Presence.UNSTARTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.github.etcdbootstrap.Needs;
import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.HostFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs({Needs.OWN_NETWORK, "openssl"})
@Tag(TestClasses.SLOW)
class PeerMeetingTest {
  private static final LoopbackMembers HOSTS = new LoopbackMembers(11, 3);

  /** The meeting of three founders, with a fourth member that is not one. */
  private static final LoopbackMembers ALL = new LoopbackMembers(11, 4);

  private static final Birth BIRTH = HOSTS.birth("test-1");

  @TempDir static Path temp;
  private static TestCertificates certificates;
  private static TestCertificates strangers;

  private final List<AutoCloseable> open = new ArrayList<>();

  @BeforeAll
  static void issue() throws IOException, InterruptedException {
    certificates = TestCertificates.make(temp.resolve("own"), ALL.addresses());
    strangers = TestCertificates.make(temp.resolve("strangers"), HOSTS.addresses());
    firstHandshakes();
  }

  /** Makes the first handshakes of this JVM, which may take longer than founders wait. */
  private static void firstHandshakes() {
    try (PeerMeeting first = begin(1, BIRTH, certificates);
        PeerMeeting second = begin(2, BIRTH, certificates)) {
      first.others();
      second.others();
    }
  }

  @AfterEach
  void end() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  @Test
  void threeFoundersSeeEachOther() throws Exception {
    PeerMeeting first = meet(1);
    assertThat(first.others()).containsExactly(ABSENT, ABSENT);

    PeerMeeting second = meet(2);
    PeerMeeting third = meet(3);
    assertThat(first.others()).containsExactly(UNSTARTED, UNSTARTED);

    third.sayMet();
    assertThat(first.others()).containsExactly(UNSTARTED, MET);
    assertThat(second.others()).containsExactly(UNSTARTED, MET);
    assertThat(third.others()).containsExactly(UNSTARTED, UNSTARTED);

    second.close();
    assertThat(first.others()).containsExactly(ABSENT, MET);
  }

  @Test
  void aFounderOfAnotherBirthIsAbsent() throws Exception {
    PeerMeeting first = meet(1);
    meeting(2, HOSTS.birth("test-2"), certificates);

    assertThat(first.others()).containsExactly(ABSENT, ABSENT);
  }

  /** Two hosts have swapped their addresses, so m3 answers at that of m2. */
  @Test
  void aFounderWithAnotherNameIsAbsent() throws Exception {
    PeerMeeting first = meet(1);
    serve(2, exchange -> PeerMeeting.page("m3", BIRTH.token(), false), PeerMeeting.PATH, "");

    assertThat(first.others()).containsExactly(ABSENT, ABSENT);
  }

  @Test
  void aPeerThatAnswersWithGarbageIsAbsent() throws Exception {
    PeerMeeting first = meet(1);
    serve(2, path -> "{\"name\":\"m2\",\"token\":[[[", PeerMeeting.PATH, "");
    serve(3, path -> PeerMeeting.page("m3", BIRTH.token(), true) + "x".repeat(1 << 21), "/", "");

    assertThat(first.others()).containsExactly(ABSENT, ABSENT);
  }

  @Test
  void aCertificateOfAnotherCaIsNotTrusted() throws Exception {
    PeerMeeting first = meet(1);
    PeerMeeting strange = meeting(2, BIRTH, strangers);

    assertThat(first.others()).containsExactly(ABSENT, ABSENT);
    assertThat(strange.others()).containsExactly(ABSENT, ABSENT);
  }

  @Test
  void callersWithoutACertificateGetNoAnswer() throws Exception {
    meet(2);
    SSLContext nameless = SSLContext.getInstance("TLS");
    nameless.init(null, new TrustManager[] {certificates.identity().trust()}, null);

    assertThatThrownBy(() -> ask(nameless, request(PeerMeeting.PATH)))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> ask(strangers.context(), request(PeerMeeting.PATH)))
        .isInstanceOf(IOException.class);
    assertThat(ask(certificates.context(), request(PeerMeeting.PATH)))
        .startsWith("HTTP/1.1 200 OK\r\n")
        .contains("\"name\": \"m2\"", "\"token\": \"test-1\"", "\"state\": \"unstarted\"");
  }

  @Test
  void otherPathsAreNotFound() throws Exception {
    meet(2);

    for (String path : List.of("/", "/members", PeerMeeting.PATH + "/x", "/health")) {
      assertThat(ask(certificates.context(), request(path)))
          .isEqualTo(
              "HTTP/1.1 404 Not Found\r\nContent-Type: application/json\r\n"
                  + "Content-Length: 0\r\nConnection: close\r\n\r\n");
    }
    assertThat(ask(certificates.context(), "POST " + PeerMeeting.PATH + " HTTP/1.1\r\n\r\n"))
        .startsWith("HTTP/1.1 404 ");
  }

  /** A running etcd looks for its members, and names its cluster and itself. */
  @Test
  void onlyALaterMemberOfThisClusterProvesThatItHasRun() throws Exception {
    PeerMeeting second = meet(2);

    call("cafe", "cdf818194e3a8c32");
    call("cafe", "none");
    call(BIRTH.founders().get(0).id().toString(), BIRTH.clusterId().toString());
    assertThat(second.joinedLater()).isEmpty();
    call("cafe", BIRTH.clusterId().toString());
    assertThat(second.joinedLater()).contains("https://m4:2380");
  }

  /** An etcd that still trusts its old connection to this host sends only this request. */
  @Test
  void anUnknownCallerIsAskedForItsCluster() throws Exception {
    PeerMeeting second = meet(2);
    serve(3, path -> members(BIRTH, 1), "/members", BIRTH.clusterId().toString());
    serve(4, path -> members(BIRTH, 1), "/members", BIRTH.clusterId().toString());

    probe(3);
    assertThat(second.joinedLater()).as("a founder did not join later").isEmpty();
    probe(4);
    assertThat(second.joinedLater()).contains(LoopbackMembers.peerUrl(ALL.members.get(3)));
  }

  @Test
  void aMemberOfAnotherClusterDoesNotCount() throws Exception {
    PeerMeeting second = meet(2);
    serve(4, path -> members(BIRTH, 1), "/members", HOSTS.birth("test-2").clusterId().toString());

    probe(4);
    assertThat(second.listeningTime()).as("until the caller is known").isZero();
    assertThat(second.joinedLater()).isEmpty();
    assertThat(second.listeningTime()).isPositive();
  }

  @Test
  void aCallerWithoutEtcdDoesNotCount() throws Exception {
    PeerMeeting second = meet(2);

    probe(4);
    assertThat(second.joinedLater()).isEmpty();
    assertThat(second.listeningTime()).isPositive();
  }

  private static void probe(int from) throws Exception {
    assertThat(ask(certificates.context(), from, request("/raft/probing")))
        .startsWith("HTTP/1.1 404 ");
  }

  private static void call(String from, String cluster) throws Exception {
    String head =
        "GET /raft/stream/message/%s HTTP/1.1\r\nHost: m2\r\nX-Etcd-Cluster-Id: %s\r\n"
            + "X-Peerurls: https://m4:2380\r\nX-Raft-To: 1\r\nX-Server-From: %s\r\n\r\n";
    assertThat(ask(certificates.context(), head.formatted(from, cluster, from)))
        .startsWith("HTTP/1.1 404 ");
  }

  @Test
  void aHeadThatIsTooLongIsNotReadToItsEnd() throws Exception {
    meet(2);
    String tooLong = "GET / HTTP/1.1\r\n" + "x: y\r\n".repeat(2_000) + "\r\n";

    assertThatThrownBy(() -> assertThat(ask(certificates.context(), tooLong)).isNotEmpty())
        .isInstanceOfAny(IOException.class, AssertionError.class);
  }

  /** Callers that connect and say nothing keep neither others nor the port busy. */
  @Test
  void aSlowClientBlocksNobody() throws Exception {
    PeerMeeting first = meet(1);
    PeerMeeting second = meet(2);
    Socket silent = new Socket();
    open.add(silent);
    silent.connect(port(2));

    assertThat(first.others()).containsExactly(UNSTARTED, ABSENT);
    second.close();
    assertThat(end(silent)).isEqualTo(-1);
  }

  @Test
  void surplusAndSilentConnectionsAreClosed() throws Exception {
    PeerMeeting first = meet(1);
    meet(2);
    List<Socket> silent = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      Socket one = new Socket();
      open.add(one);
      silent.add(one);
      one.setSoTimeout(30_000);
      one.connect(port(2));
    }

    assertThat(end(silent.get(49))).isEqualTo(-1);
    silent.get(0).setSoTimeout(1);
    assertThatThrownBy(() -> silent.get(0).getInputStream().read())
        .isInstanceOf(SocketTimeoutException.class);
    silent.get(0).setSoTimeout(30_000);
    silent.forEach(s -> assertThat(end(s)).isEqualTo(-1));
    assertThat(first.others()).containsExactly(UNSTARTED, ABSENT);
  }

  /** etcd listens on the same port right afterwards, even with old connections. */
  @Test
  void thePortIsFreeAfterClosing() throws Exception {
    PeerMeeting first = meet(1);
    PeerMeeting second = meet(2);
    first.others();
    try (Socket silent = new Socket()) {
      silent.connect(port(2));
      second.close();
      second.close();

      try (ServerSocket etcd = new ServerSocket()) {
        etcd.bind(port(2));
      }
    }
  }

  @Test
  void aPortInUseIsReported() throws Exception {
    try (ServerSocket other = new ServerSocket()) {
      other.bind(port(2));

      assertThatThrownBy(() -> meet(2))
          .isInstanceOf(HostFailure.class)
          .hasMessage(
              "cannot listen on %s:2380 for the other new members: Address already in use"
                  .formatted(HOSTS.members.get(1).address()));
    }
  }

  @Test
  void aFounderWhoseEtcdRunsHasStarted() throws Exception {
    PeerMeeting first = meet(1);
    serve(2, path -> members(BIRTH, 2), "/members", BIRTH.clusterId().toString());
    serve(3, path -> "null\n", "/members", BIRTH.clusterId().toString());

    assertThat(first.others()).containsExactly(STARTED, STARTED);
  }

  @Test
  void anEtcdOfAnotherClusterIsNotAFounder() throws Exception {
    PeerMeeting first = meet(1);
    Birth other = HOSTS.birth("test-2");
    serve(2, path -> members(BIRTH, 2), "/members", other.clusterId().toString());
    serve(3, path -> members(BIRTH, 2), "/members", "no ID");

    assertThat(first.others()).containsExactly(ABSENT, ABSENT);
  }

  /** Starting without data here could lose acknowledged writes. */
  @Test
  void anEtcdThatKnowsThisHostIsRecognized() throws Exception {
    PeerMeeting first = meet(1);
    serve(2, path -> members(BIRTH, 1), "/members", BIRTH.clusterId().toString());
    String withoutUs = "[" + member(BIRTH.founders().get(1), true) + "]";
    serve(3, path -> withoutUs, "/members", BIRTH.clusterId().toString());

    assertThat(first.others()).containsExactly(KNOWS_US, KNOWS_US);
  }

  @Test
  void aFounderThatHasLeftIsAbsent() throws Exception {
    Birth four = new LoopbackMembers(11, 4).birth("test-1");

    assertThat(meeting(1, four, certificates).others()).containsExactly(ABSENT, ABSENT, ABSENT);
  }

  private PeerMeeting meet(int number) {
    return meeting(number, BIRTH, certificates);
  }

  private PeerMeeting meeting(int number, Birth birth, TestCertificates with) {
    PeerMeeting meeting = begin(number, birth, with);
    open.add(meeting);
    return meeting;
  }

  private static PeerMeeting begin(int number, Birth birth, TestCertificates with) {
    return new PeerMeeting(
        HOSTS.config(number), birth, LazyTlsSocketFactory.context(with.identity()));
  }

  private interface Page {
    String of(String path);
  }

  /** Imitates an etcd's port with one page, and 404 for all others. */
  private void serve(int number, Page page, String path, String cluster) throws Exception {
    HttpsServer server = HttpsServer.create(port(number), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificates.context()));
    server.createContext(
        path,
        exchange -> {
          byte[] body = page.of(path).getBytes(StandardCharsets.UTF_8);
          exchange.getResponseHeaders().set("X-Etcd-Cluster-Id", cluster);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    open.add(() -> server.stop(0));
  }

  private static String members(Birth birth, int published) {
    Founder ran = birth.founders().get(published - 1);
    return birth.founders().stream()
        .map(f -> member(f, f.equals(ran)))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static String member(Founder founder, boolean published) {
    return "{\"id\":%s,\"peerURLs\":[\"%s\"],\"name\":\"%s\"%s}"
        .formatted(
            Long.toUnsignedString(founder.id().value()),
            founder.peerUrl(),
            founder.name(),
            published ? ",\"clientURLs\":[\"https://x:2379\"]" : "");
  }

  private static InetSocketAddress port(int number) {
    Member member = ALL.members.get(number - 1);
    return new InetSocketAddress(member.address().inet(), 2380);
  }

  private static String request(String path) {
    return "GET " + path + " HTTP/1.1\r\nHost: m2\r\n\r\n";
  }

  private static String ask(SSLContext context, String request)
      throws IOException, GeneralSecurityException {
    return ask(context, 1, request);
  }

  private static String ask(SSLContext context, int from, String request)
      throws IOException, GeneralSecurityException {
    try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket()) {
      socket.bind(new InetSocketAddress(port(from).getAddress(), 0));
      socket.setSoTimeout(30_000);
      socket.connect(port(2));
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Waits for the end of a connection: {@code -1}, even after an alert of TLS. */
  private static int end(Socket socket) {
    try {
      InputStream in = socket.getInputStream();
      int last = in.read();
      while (last >= 0) {
        last = in.read();
      }
      return last;
    } catch (SocketException e) {
      return -1;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
