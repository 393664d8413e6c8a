package io.github.etcdbootstrap.member.etcd;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Serves one page to every caller with a certificate of the cluster. No caller can block it: it
 * accepts few connections at a time, ends each after a while, and closes all of them when it is
 * closed.
 */
final class MeetingServer implements AutoCloseable {
  static final Duration LONGEST = Duration.ofSeconds(10);
  private static final int MOST_AT_ONCE = 16;
  private static final int LARGEST_HEAD = 8 << 10;
  private static final String END = "\r\n\r\n";

  private final SSLContext context;
  private final Answers answers;
  private final ServerSocket server;
  private final Thread accepting;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  /** Returns the page for a request with this head; empty if there is none. */
  interface Answers {
    Optional<String> to(InetAddress caller, String head);
  }

  /**
   * Starts to listen.
   *
   * @throws HostFailure if the port cannot be opened
   */
  MeetingServer(InetSocketAddress at, SSLContext context, Answers answers) {
    this.context = context;
    this.answers = answers;
    this.server = listen(at);
    this.accepting = Daemon.thread("meeting", this::accept);
    accepting.start();
  }

  private static ServerSocket listen(InetSocketAddress at) {
    String place = new IpAddress(at.getAddress().getHostAddress()).inUrl() + ":" + at.getPort();
    try {
      // On Linux this works even while old connections on the port are still closing.
      return new ServerSocket(at.getPort(), 0, at.getAddress());
    } catch (IOException e) {
      throw new HostFailure(
          "cannot listen on %s for the other new members: %s"
              .formatted(place, NetworkErrors.describe(e)),
          "stop the program that listens there (`netstat -ltnp` shows it), then run again",
          e);
    }
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        take(server.accept());
      } catch (IOException e) {
        // The caller hung up early, or this server was closed.
      }
    }
  }

  private void take(Socket socket) {
    if (open.size() == MOST_AT_ONCE) {
      end(socket);
      return;
    }
    open.add(socket);
    Daemon.start("meeting", () -> serve(socket));
    CompletableFuture.delayedExecutor(LONGEST.toSeconds(), TimeUnit.SECONDS)
        .execute(() -> end(socket));
  }

  private void serve(Socket socket) {
    try (SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(socket, null, true)) {
      tls.setTcpNoDelay(true);
      tls.setNeedClientAuth(true);
      tls.setSoTimeout((int) LONGEST.toMillis());
      tls.startHandshake();
      String head = head(tls.getInputStream());
      tls.getOutputStream().write(answer(answers.to(socket.getInetAddress(), head)));
    } catch (IOException e) {
      // A founder will ask again. Anybody else gets no explanation.
    } finally {
      end(socket);
    }
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.length() < LARGEST_HEAD) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("ends in the middle");
      }
      head.append((char) next);
      if (next == '\n' && head.indexOf(END, head.length() - END.length()) >= 0) {
        return head.toString();
      }
    }
    throw new IOException("its head is too long");
  }

  private static byte[] answer(Optional<String> found) {
    String body = found.orElse("");
    int length = body.getBytes(StandardCharsets.UTF_8).length;
    String head =
        "HTTP/1.1 %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\nConnection: close"
            .formatted(found.isPresent() ? "200 OK" : "404 Not Found", length);
    return (head + END + body).getBytes(StandardCharsets.UTF_8);
  }

  private void end(Socket socket) {
    open.remove(socket);
    LazyTlsSocketFactory.end(socket);
  }

  /** The port is free for etcd when this returns. */
  @Override
  public void close() {
    try {
      server.close();
      // The kernel keeps the port open until the accepting thread has ended.
      accepting.join(LONGEST.toMillis());
    } catch (IOException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      open.forEach(this::end);
    }
  }
}
