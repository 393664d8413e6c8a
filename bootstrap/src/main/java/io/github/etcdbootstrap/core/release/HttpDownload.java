package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.port.Daemon;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import io.github.etcdbootstrap.core.text.SafeText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLHandshakeException;

/** Downloads files over HTTP and follows redirects. */
record HttpDownload(Proxies proxies, DownloadLimits limits) {
  private static final int MOST_REDIRECTS = 10;
  private static final int HTTP_PROXY_PORT = 80;

  /** Client errors that may pass: request timeout, too early, too many requests. */
  private static final Set<Integer> PASSING = Set.of(408, 425, 429);

  /**
   * Asks for the file from {@code offset} on. A server that cannot do that returns the whole file.
   */
  HttpURLConnection get(URI uri, long offset) throws IOException {
    URI place = uri;
    // Java does not follow redirects from http to https by itself.
    for (int i = 0; i <= MOST_REDIRECTS; i++) {
      HttpURLConnection answer = ask(place, offset);
      String location = answer.getHeaderField("Location");
      if (answer.getResponseCode() / 100 != 3 || location == null) {
        return checked(answer, offset);
      }
      answer.disconnect();
      place = next(place, location);
    }
    throw new PermanentFailure("redirects more than " + MOST_REDIRECTS + " times");
  }

  /** Reads the start of a small file. */
  String text(URI uri, int most) throws IOException {
    HttpURLConnection answer = get(uri, 0);
    return watched(
        limits.window(),
        () -> 0,
        () -> {
          try (InputStream in = answer.getInputStream()) {
            return new String(in.readNBytes(most), StandardCharsets.UTF_8);
          }
        });
  }

  /**
   * Runs {@code work} on a thread that can be abandoned. A socket's timeout starts again with every
   * byte, so a slow server could otherwise block this program for ever.
   *
   * @param came returns the number of bytes so far
   * @throws SocketTimeoutException if too few bytes arrive within {@code window}; the thread is
   *     interrupted
   */
  <T> T watched(Duration window, LongSupplier came, Callable<T> work) throws IOException {
    FutureTask<T> task = new FutureTask<>(work);
    Daemon.start("download", task);
    try {
      while (true) {
        long before = came.getAsLong();
        try {
          return task.get(window.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          if (came.getAsLong() - before < limits.least()) {
            throw new SocketTimeoutException("too slow");
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw e.getCause() instanceof RuntimeException bug ? bug : new IllegalStateException(e);
    } finally {
      task.cancel(true);
    }
  }

  static URI next(URI from, String location) throws PermanentFailure {
    try {
      URI next = from.resolve(location);
      if ("https".equals(from.getScheme()) && "http".equals(next.getScheme())) {
        throw new PermanentFailure(
            "redirects from https to http, which is not followed since it is not secure: "
                + SafeText.uri(location));
      }
      if (String.valueOf(next.getScheme()).matches("https?") && next.getRawAuthority() != null) {
        return next;
      }
    } catch (IllegalArgumentException e) {
      throw new PermanentFailure("redirects to an invalid address: " + SafeText.uri(location), e);
    }
    throw new PermanentFailure("redirects to an invalid address: " + SafeText.uri(location));
  }

  private HttpURLConnection ask(URI uri, long offset) throws IOException {
    URL url = uri.toURL();
    if (url.getHost().isEmpty()) {
      throw new PermanentFailure("has no host name");
    }
    Optional<URI> proxy = proxies.to(url);
    try {
      HttpURLConnection connection = open(url, proxy);
      if (offset > 0) {
        connection.setRequestProperty("Range", "bytes=" + offset + "-");
      }
      watched(
          limits.head(),
          () -> 0,
          () -> {
            connection.connect();
            return connection.getResponseCode();
          });
      return connection;
    } catch (IllegalArgumentException e) {
      throw new PermanentFailure("cannot be requested: " + e.getMessage(), e);
    } catch (SSLHandshakeException e) {
      throw new PermanentFailure(through(proxy, e), e);
    } catch (IOException e) {
      throw proxy.isEmpty() ? e : new IOException(through(proxy, e), e);
    }
  }

  private static String through(Optional<URI> proxy, IOException failure) {
    String by = proxy.map(p -> ", through the proxy " + p.getHost() + ":" + port(p)).orElse("");
    return NetworkErrors.describe(failure) + by;
  }

  private HttpURLConnection open(URL url, Optional<URI> proxy) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection)
            (proxy.isEmpty() ? url.openConnection() : url.openConnection(of(proxy.get())));
    connection.setConnectTimeout((int) limits.connect().toMillis());
    connection.setReadTimeout((int) limits.stall().toMillis());
    connection.setUseCaches(false);
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty("Accept", "*/*");
    connection.setRequestProperty("Connection", "close");
    String account = proxy.map(URI::getUserInfo).orElse(null);
    if (account != null) {
      byte[] bytes = account.getBytes(StandardCharsets.UTF_8);
      String basic = "Basic " + Base64.getEncoder().encodeToString(bytes);
      connection.setRequestProperty("Proxy-Authorization", basic);
    }
    return connection;
  }

  private static Proxy of(URI proxy) {
    return new Proxy(Proxy.Type.HTTP, new InetSocketAddress(proxy.getHost(), port(proxy)));
  }

  private static int port(URI proxy) {
    return proxy.getPort() < 0 ? HTTP_PROXY_PORT : proxy.getPort();
  }

  private static HttpURLConnection checked(HttpURLConnection answer, long offset)
      throws IOException {
    int code = answer.getResponseCode();
    if (code == HttpURLConnection.HTTP_OK || code == HttpURLConnection.HTTP_PARTIAL && offset > 0) {
      return answer;
    }
    String message = answer.getResponseMessage();
    answer.disconnect();
    if (code < 0) {
      throw new IOException("does not answer with HTTP");
    }
    String why = "answers " + code + (message == null ? "" : " " + SafeText.text(message));
    throw code >= 500 || PASSING.contains(code) ? new IOException(why) : new PermanentFailure(why);
  }
}
