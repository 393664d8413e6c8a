package io.github.etcdbootstrap.member.plan;

import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.EMPTY;
import static io.github.etcdbootstrap.core.port.Cluster.PeerPage.Answer.FORMED;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aBareHost;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.aHealthyMember;
import static io.github.etcdbootstrap.member.plan.FactsBuilder.anInstalledHost;

import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.text.Problem;
import java.time.Instant;
import java.util.List;

/** A clock that is behind is named as the cause, whatever other problems it leads to. */
final class ClockStories {
  private static final Problem EARLY =
      new Problem("ca.pem is valid from 2026-11-22 12:00 UTC", "set the clock");

  private ClockStories() {}

  static List<Story> all() {
    return List.of(
        new Story(
            "clock-before-build",
            "A Pi without a clock chip has the date of its image, from before this program"
                + " was built.",
            aBareHost().now("2022-01-01T00:00:07Z")),
        new Story(
            "clock-before-certificates",
            "The certificates are not valid yet, because the clock is behind.",
            aBareHost()
                .now("2026-11-20T00:00:00Z")
                .certificates(
                    new Certificates.Verdict(
                        List.of(EARLY),
                        List.of(EARLY),
                        List.of(),
                        List.of(),
                        Instant.parse("2026-11-22T12:00:00Z")))),
        new Story(
            "clock-before-certificates-and-a-wrong-key",
            "The clock is behind, and a key does not match its certificate. Both are reported.",
            aBareHost()
                .now("2026-11-20T00:00:00Z")
                .certificates(
                    new Certificates.Verdict(
                        List.of(
                            EARLY,
                            new Problem(
                                "client-key.pem is not the key of client.pem", "copy both")),
                        List.of(EARLY),
                        List.of(),
                        List.of(),
                        Instant.parse("2026-11-22T12:00:00Z")))),
        new Story(
            "clock-before-marks",
            "After a power cut, the clock is a day behind this card's own marks.",
            anInstalledHost().mark(Mark.State.INTENDED).now("2026-11-19T08:01:00Z")),
        new Story(
            "clock-peer-has-the-right-time",
            "The clock is behind, and a peer's page has the right time, which is suggested.",
            anInstalledHost()
                .page(2, EMPTY)
                .pageDate(2, "2026-11-23T10:17:03Z")
                .now("2026-11-19T08:01:00Z")),
        new Story(
            "clock-peer-is-behind-too",
            "The clocks of this host and a peer are behind.",
            anInstalledHost()
                .page(2, EMPTY)
                .pageDate(2, "2026-11-01T10:17:03Z")
                .now("2026-11-19T08:01:00Z")),
        new Story(
            "clock-healthy-member",
            "The member is healthy, but its clock is behind: its certificates may fail at"
                + " the next connection.",
            aHealthyMember().silentPeers().now("2026-11-01T00:00:00Z")),
        new Story(
            "clock-right-but-marks-in-the-future",
            "An earlier run left marks while its clock was ahead. A peer confirms that the"
                + " clock is right now.",
            aHealthyMember()
                .quorum(1, 2, 3)
                .page(2, FORMED, 1, 2, 3)
                .pageDate(2, "2026-11-19T08:03:12Z")
                .now("2026-11-19T08:01:00Z")),
        new Story(
            "clock-behind-and-marks-in-the-future",
            "This clock is behind, and the marks are from a clock that was ahead. The time"
                + " of a peer is between them.",
            aHealthyMember()
                .quorum(1, 2, 3)
                .page(2, FORMED, 1, 2, 3)
                .pageDate(2, "2026-11-19T08:03:12Z")
                .now("2026-11-18T08:01:00Z")),
        new Story(
            "clock-of-all-hosts-before-build",
            "All hosts have started with the same wrong time, from before this program was built.",
            anInstalledHost()
                .page(2, EMPTY)
                .pageDate(2, "2022-01-01T00:00:09Z")
                .now("2022-01-01T00:00:07Z")),
        new Story(
            "clock-a-little-behind",
            "A mark is one minute ahead, which is a normal difference between hosts.",
            aHealthyMember().now("2026-11-20T08:00:00Z")),
        new Story(
            "clock-newer-build",
            "The program is newer than the time on the clock, which has stopped.",
            aHealthyMember().earliest("2026-11-24T00:00:00Z")));
  }
}
