package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.Staging;
import io.github.etcdbootstrap.core.text.NetworkErrors;
import io.github.etcdbootstrap.core.text.SafeText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Copies a file from its source. If the connection breaks, it continues where it stopped. */
final class Transfer {
  private static final int BUFFER = 1 << 16;

  /** The number of new bytes after which earlier failures no longer count. */
  private static final long PROGRESS = 1L << 20;

  private static final long UNKNOWN = Long.MAX_VALUE;

  private final URI uri;
  private final String name;
  private final Staging staging;
  private final HttpDownload http;
  private final Report report;
  private volatile Optional<Report.Download> shown = Optional.empty();
  private volatile long came;
  private long furthest;
  private int failed;

  Transfer(URI uri, String name, Staging staging, HttpDownload http, Report report) {
    this.uri = uri;
    this.name = name;
    this.staging = staging;
    this.http = http;
    this.report = report;
  }

  /** Copies the file and returns its size. The caller checks the content. */
  long run() throws IOException {
    String scheme = String.valueOf(uri.getScheme());
    try {
      if (scheme.matches("https?")) {
        download();
      } else if (scheme.equals("file") && uri.getHost() == null) {
        // The file may be on a share that stops answering.
        http.watched(http.limits().window(), () -> came, this::copyFile);
      } else {
        throw new IOException(
            "is not a file:///, http:// or https:// address: " + SafeText.uri(uri.toString()));
      }
      return came;
    } finally {
      shown.ifPresent(Report.Download::close);
    }
  }

  private Void copyFile() throws IOException {
    URLConnection file = uri.toURL().openConnection();
    InputStream in = file.getInputStream();
    show(file.getContentLengthLong());
    return append(in, staging.append(name), UNKNOWN);
  }

  private void download() throws IOException {
    while (true) {
      try {
        HttpURLConnection answer = http.get(uri, came);
        show(answer.getContentLengthLong());
        append(answer);
        return;
      } catch (IOException e) {
        again(e);
      }
    }
  }

  private void append(HttpURLConnection answer) throws IOException {
    if (answer.getResponseCode() == HttpURLConnection.HTTP_OK) {
      staging.remove(name);
      came = 0;
    }
    long length = answer.getContentLengthLong();
    long end = length < 0 ? UNKNOWN : came + length;
    InputStream in = answer.getInputStream();
    OutputStream out = staging.append(name);
    http.watched(http.limits().window(), () -> came, () -> append(in, out, end));
  }

  /**
   * @param end the size that the whole file should have
   */
  private Void append(InputStream in, OutputStream out, long end) throws IOException {
    byte[] buffer = new byte[BUFFER];
    try (in;
        out) {
      requireBounded(end == UNKNOWN ? 0 : end);
      while (came < end) {
        int count = in.read(buffer, 0, (int) Math.min(BUFFER, end - came));
        if (count >= 0) {
          take(buffer, count, out);
        } else if (end == UNKNOWN) {
          return null;
        } else {
          throw new EOFException("ends after " + came + " of " + end + " bytes");
        }
      }
      return null;
    }
  }

  private synchronized void take(byte[] buffer, int count, OutputStream out) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("stopped, because another attempt continues");
    }
    out.write(buffer, 0, count);
    came += count;
    // Only new bytes count as progress. Otherwise a source that starts over could go on for ever.
    if (came >= furthest + PROGRESS) {
      furthest = came;
      failed = 0;
    }
    shown.ifPresent(progress -> progress.arrived(came));
    requireBounded(came);
  }

  /**
   * Waits until the next attempt is due. As this is synchronized, the thread of the last attempt
   * cannot write any more.
   *
   * @throws IOException the {@code failure}, if another attempt is useless or the last one was
   *     reached
   */
  private synchronized void again(IOException failure) throws IOException {
    boolean stalled = failure instanceof SocketTimeoutException;
    if (failure instanceof PermanentFailure
        || failure instanceof InterruptedIOException && !stalled) {
      throw failure;
    }
    String why = NetworkErrors.describe(failure);
    List<Duration> pauses = http.limits().pauses();
    if (failed == pauses.size()) {
      throw new IOException(why + (failed == 0 ? "" : " (" + (failed + 1) + " attempts)"), failure);
    }
    Duration pause = pauses.get(failed++);
    URI source = NetworkErrors.withoutLogin(uri);
    report.waiting(pause.toSeconds() + " s to ask " + source + " again: " + why);
    try {
      Thread.sleep(pause.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  private void requireBounded(long bytes) throws PermanentFailure {
    long largest = http.limits().largest();
    if (bytes > largest) {
      throw new PermanentFailure("is larger than " + SafeText.mebibytes(largest));
    }
  }

  /** Shows the download once: further attempts continue the same file. */
  private void show(long total) {
    if (shown.isEmpty()) {
      OptionalLong bytes = total < 0 ? OptionalLong.empty() : OptionalLong.of(total);
      shown = Optional.of(report.downloading(NetworkErrors.withoutLogin(uri), bytes));
    }
  }
}
