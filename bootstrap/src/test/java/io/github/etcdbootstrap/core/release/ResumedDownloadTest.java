package io.github.etcdbootstrap.core.release;

import static io.github.etcdbootstrap.core.release.HostileServer.cut;
import static io.github.etcdbootstrap.core.release.HostileServer.ok;
import static io.github.etcdbootstrap.core.release.HostileServer.part;
import static io.github.etcdbootstrap.core.release.HostileServer.raw;
import static io.github.etcdbootstrap.core.release.HostileServer.redirect;
import static io.github.etcdbootstrap.core.release.HostileServer.rest;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.etcdbootstrap.core.release.HostileServer.Reply;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Downloads over connections that break. */
@Timeout(120)
class ResumedDownloadTest extends HostileDownloads {
  @Test
  void aBrokenDownloadContinues() throws IOException {
    assertSucceeds(cut(GOOD, 100), part(GOOD, 100, 150), rest(GOOD));

    assertThat(ranges()).containsExactly("", "bytes=100-", "bytes=150-");
    assertThat(report.arrived).isEqualTo(GOOD.length);
    assertThat(report.sizes).hasSize(1);
    assertThat(report.waited)
        .containsExactly(
            "0 s to ask "
                + server.at("/bad")
                + " again: ends after 100 of "
                + GOOD.length
                + " bytes",
            "0 s to ask "
                + server.at("/bad")
                + " again: ends after 150 of "
                + GOOD.length
                + " bytes");
  }

  @Test
  void aDownloadContinuesWhereverItBreaks() throws IOException {
    for (int at = 0; at < GOOD.length; at += 3) {
      Reply again = at == 0 ? ok(GOOD) : rest(GOOD);
      URI source = server.on("/" + at, cut(GOOD, at), again);
      unpack(source);
      assertThat(staging.files()).isEqualTo(PROGRAMS);
      staging.clear();
    }
    assertThat(report.failures).isEmpty();
  }

  @Test
  void aServerWithoutRangesStartsOver() throws IOException {
    assertSucceeds(cut(GOOD, 100), ok(GOOD));
    assertThat(ranges()).containsExactly("", "bytes=100-");
  }

  @Test
  void aServerThatAlwaysBreaksOffIsGivenUp() throws IOException {
    assertFails("ends after 100 of " + GOOD.length + " bytes (3 attempts)", cut(GOOD, 100));
    assertThat(server.requests).hasSize(3);
  }

  @Test
  void theRestOfAnotherFileIsRefused() throws IOException {
    byte[] other = GOOD.clone();
    other[GOOD.length - 1] ^= 1;
    assertFails("", cut(GOOD, 100), rest(other));
  }

  @Test
  void aBrokenChunkIsResumed() throws IOException {
    String head = "HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n";
    assertSucceeds(raw(head, chunk(Arrays.copyOf(GOOD, 100), false)), rest(GOOD));
    assertThat(ranges()).containsExactly("", "bytes=100-");
    assertSucceeds(raw(head, chunk(GOOD, true)));
    assertFails("", raw(head, "fffffffffffffffffff\r\n".getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void progressAllowsMoreInterruptions() throws IOException {
    DownloadLimits wide =
        new DownloadLimits(
            limits.connect(), limits.stall(), limits.window(), 1, limits.pauses(), 9 << 20);
    byte[] noise = new byte[6 << 20];
    new Random(5).nextBytes(noise);
    byte[] large = new Tarballs().programs().bytes(Tarballs.FOLDER + "x", noise).done();
    Reply some =
        (request, out) -> {
          int from = HostileServer.offset(request);
          part(large, from, Math.min(from + (1 << 20), large.length)).to(request, out);
        };
    URI source = server.on("/a", cut(large, 1 << 20), some);

    new ReleaseDownload(report, environment, wide).unpack(Tarballs.release(large, source), staging);

    assertThat(server.requests).hasSize(7);
    assertThat(staging.files()).isEqualTo(PROGRAMS);
  }

  @Test
  void aContinuedDownloadIsRedirectedAgain() throws IOException {
    server.on("/there", cut(GOOD, 100), rest(GOOD));
    assertSucceeds(redirect("/there"));
    assertThat(ranges()).containsExactly("", "", "bytes=100-", "bytes=100-");
  }

  private static byte[] chunk(byte[] content, boolean whole) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    String size = Integer.toHexString(content.length) + "\r\n";
    out.write(size.getBytes(StandardCharsets.US_ASCII));
    out.write(content);
    out.write((whole ? "\r\n0\r\n\r\n" : "\r\n").getBytes(StandardCharsets.US_ASCII));
    return out.toByteArray();
  }
}
