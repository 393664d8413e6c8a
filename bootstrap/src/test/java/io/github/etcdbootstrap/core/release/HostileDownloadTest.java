package io.github.etcdbootstrap.core.release;

import static io.github.etcdbootstrap.core.release.HostileServer.claiming;
import static io.github.etcdbootstrap.core.release.HostileServer.cut;
import static io.github.etcdbootstrap.core.release.HostileServer.ok;
import static io.github.etcdbootstrap.core.release.HostileServer.raw;
import static io.github.etcdbootstrap.core.release.HostileServer.rest;
import static io.github.etcdbootstrap.core.release.HostileServer.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.TestClasses;
import io.github.etcdbootstrap.core.release.HostileServer.Reply;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Downloads from servers that stall, fail, or send something else. */
@Timeout(120)
@Tag(TestClasses.SLOW)
class HostileDownloadTest extends HostileDownloads {
  @Test
  void aStalledDownloadIsTriedAgain() throws IOException {
    limits = QUICK;
    assertSucceeds(server.stalling(cut(GOOD, 100)), rest(GOOD));
    assertSucceeds(server.stalling((request, out) -> {}), ok(GOOD));
    assertFails("no answer in time (3 attempts)", server.stalling(cut(GOOD, 0)));
  }

  @Test
  void aSlowDownloadContinuesUnlessItOnlyTrickles() throws IOException {
    limits = QUICK;
    assertFails("it is too slow (3 attempts)", dripping(1, 400));
    assertSucceeds(dripping(10, 45));
  }

  @Test
  void temporaryErrorsAreTriedAgain() throws IOException {
    assertSucceeds(status("503 Busy"), status("429 Slow down"), ok(GOOD));
    assertSucceeds(raw("rubbish\n", GOOD), ok(GOOD));
    assertFails("answers 503 Busy (3 attempts)", status("503 Busy"));
    assertThat(asked()).isEqualTo(3);
  }

  @Test
  void permanentErrorsAreNotTriedAgain() throws IOException {
    for (String status : List.of("404 Not Found", "403 Forbidden", "410 Gone", "204 Empty")) {
      assertFails("answers " + status, status(status));
      assertThat(asked()).isEqualTo(1);
    }
    assertFails("answers 206 Part", raw("HTTP/1.1 206 Part\n", GOOD));
    assertFails("answers 302 Found", status("302 Found"));
  }

  @Test
  void aWrongLengthIsNoticed() throws IOException {
    assertFails("ends too early, after 100 bytes", claiming(100, GOOD));
    assertThat(asked()).isEqualTo(1);
    String more = "ends after " + GOOD.length + " of " + (GOOD.length + 9) + " bytes";
    assertFails(more + " (3 attempts)", claiming(GOOD.length + 9, GOOD));
    assertFails("is larger than 1 MiB", claiming(1L << 40, GOOD));
    assertThat(asked()).isEqualTo(1);
    assertSucceeds(raw("HTTP/1.1 200 OK\nContent-Length: -7\n", GOOD));
    assertSucceeds(raw("HTTP/1.1 200 OK\nContent-Length: many\n", GOOD));
  }

  @Test
  void aTruncatedFileIsNoticedWithoutALength() throws IOException {
    assertSucceeds(raw("HTTP/1.0 200 OK\n", GOOD));
    assertFails(
        "ends too early, after 100 bytes", raw("HTTP/1.0 200 OK\n", Arrays.copyOf(GOOD, 100)));
  }

  @Test
  void aWebPageIsRecognized() throws IOException {
    String type = "Content-Type: text/html; charset=utf-8";
    assertFails(
        "returns a web page instead of the file",
        ok("\n<html>log in".getBytes(StandardCharsets.UTF_8), type));
    assertThat(asked()).isEqualTo(1);
    assertFails(
        "returns a web page instead of the file", ok("<!DOCTYPE".getBytes(StandardCharsets.UTF_8)));
    assertSucceeds(ok(GOOD, type));
  }

  @Test
  void aFileAboveTheLimitIsRefused() throws IOException {
    byte[] endless = Arrays.copyOf(GOOD, (1 << 20) + 1);
    assertFails("is larger than 1 MiB", raw("HTTP/1.1 200 OK\n", endless));
  }

  @Test
  void endlessHeadersAreRefused() throws IOException {
    Reply endless =
        (request, out) -> {
          raw("HTTP/1.1 200 OK", new byte[0]).to(request, out);
          byte[] line = ("X: " + "y".repeat(1000) + "\r\n").getBytes(StandardCharsets.US_ASCII);
          while (true) {
            out.write(line);
          }
        };
    assertFails("", endless);
  }

  @Test
  void anInterruptedDownloadIsNotTriedAgain() throws IOException {
    URI busy = server.on("/busy", status("503 Busy"));
    Thread.currentThread().interrupt();

    String why = failure(busy);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(why).contains("interrupted");
    assertThat(server.requests.size()).isLessThan(2);
  }

  private static Reply dripping(int atOnce, int pauseMillis) {
    return (request, out) -> {
      claiming(GOOD.length, new byte[0]).to(request, out);
      for (int i = 0; i < GOOD.length; i += atOnce) {
        out.write(GOOD, i, Math.min(atOnce, GOOD.length - i));
        out.flush();
        Thread.sleep(pauseMillis);
      }
    };
  }
}
