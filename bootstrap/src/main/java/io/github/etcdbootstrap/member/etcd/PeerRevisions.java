package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/**
 * Reads the revisions of members that serve no client, since they have had no leader. etcd's own
 * check for corruption asks the same page (server/etcdserver/corrupt.go).
 */
record PeerRevisions(SSLContext context, IpAddress own) {
  /** A member reads all its data before it answers. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** A GET with a body, which HttpURLConnection cannot send. */
  private static final String REQUEST =
      "GET /members/hashkv HTTP/1.0\r\nContent-Length: 2\r\n\r\n{}";

  private static final Pattern REVISION = Pattern.compile("\"revision\":(\\d{1,18})");
  private static final int LONGEST_ANSWER = 4096;

  Map<Member, Long> of(List<Member> members) {
    return ParallelRequests.flatMap(
            members,
            TIMEOUT,
            member -> ask(member.address()).map(revision -> Map.entry(member, revision)))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private Optional<Long> ask(IpAddress member) {
    InetSocketAddress port = new InetSocketAddress(member.inet(), PeerPort.NUMBER);
    try (Socket plain = LazyTlsSocketFactory.connect(own.inet(), port, (int) TIMEOUT.toMillis());
        Socket tls =
            context.getSocketFactory().createSocket(plain, member.value(), PeerPort.NUMBER, true)) {
      tls.getOutputStream().write(REQUEST.getBytes(StandardCharsets.US_ASCII));
      String answer =
          new String(tls.getInputStream().readNBytes(LONGEST_ANSWER), StandardCharsets.US_ASCII);
      return REVISION
          .matcher(answer)
          .results()
          .map(found -> Long.valueOf(found.group(1)))
          .findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
