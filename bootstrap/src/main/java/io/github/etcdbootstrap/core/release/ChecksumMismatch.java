package io.github.etcdbootstrap.core.release;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import java.net.URI;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Decides about the tarballs of a release that do not have the expected checksum. They are refused,
 * unless that checksum is only inferred and both official places publish the tarball's.
 */
final class ChecksumMismatch {
  private final Release release;
  private final PublishedSums places;
  private final Report report;
  private final BiConsumer<Architecture, Sha256> onPublishedSum;
  private boolean hasOccurred;
  private Optional<Sha256> published = Optional.empty();
  private Optional<HostFailure> lookupFailure = Optional.empty();

  ChecksumMismatch(
      Release release,
      PublishedSums places,
      Report report,
      BiConsumer<Architecture, Sha256> onPublishedSum) {
    this.release = release;
    this.places = places;
    this.report = report;
    this.onPublishedSum = onPublishedSum;
  }

  /** Returns whether a tarball with this checksum may be used all the same, and warns if so. */
  boolean acceptAsPublished(Sha256 found) {
    if (release.isSumInferred() && published.isEmpty()) {
      lookUp();
    }
    hasOccurred = true;
    if (!published.equals(Optional.of(found))) {
      return false;
    }
    report.warning(
        "this program's checksum of %s is wrong; using the one that GitHub and Google both publish: %s"
            .formatted(release.tarball(), found));
    onPublishedSum.accept(release.architecture(), found);
    return true;
  }

  boolean hasOccurred() {
    return hasOccurred;
  }

  private void lookUp() {
    try {
      published = Optional.of(places.of(release.version()).get(release.architecture()));
    } catch (HostFailure e) {
      lookupFailure = Optional.of(e);
    }
  }

  /**
   * Adds to a failed download what the owner needs to know of a mismatch. The remedy never has the
   * checksum of a refused file: pasting it would turn the check off.
   */
  Problem explain(Problem failure) {
    if (!hasOccurred) {
      return failure;
    }
    URI list = PublishedSums.address(release.version());
    String key = "`etcd.sha256.%s` in %s".formatted(release.architecture(), ClusterSpec.FILE);
    if (release.origin() == Release.SumOrigin.CLUSTER_FILE) {
      String compare = "compare %s, which may be left from another version, with %s";
      return new Problem(
          failure.cause(),
          failure.remedy().after(compare.formatted(key, list) + "; if it is right, "));
    }
    if (published.isEmpty() && lookupFailure.isPresent()) {
      Problem lookup = lookupFailure.get().problem();
      return new Problem(
          "%s. The expected checksum is only inferred, and could not be checked: %s"
              .formatted(failure.cause(), lookup.cause()),
          lookupFailure.get() instanceof PublishedSums.Disagreement
              ? lookup.remedy()
              : Remedy.of(
                  "try again with Internet access, or copy the published checksum from %s to %s",
                  list, key));
    }
    return new Problem(
        failure.cause(),
        failure
            .remedy()
            .after("get the tarball whose checksum is published in %s; then ".formatted(list)));
  }
}
