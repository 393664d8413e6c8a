package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.MinorStep;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.seed.VersionChoice;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The option that chooses the etcd version of a cluster. */
final class EtcdOption {
  /** A series such as 3.6, or a release. Tags of container images end in `-0`. */
  private static final Pattern TYPED =
      Pattern.compile("[vV]?(\\d{1,3}\\.\\d{1,3})(\\.\\d{1,4})?(-\\d)?");

  @Option(
      names = "--etcd",
      paramLabel = "VERSION",
      description = "Install or upgrade etcd; 3.6 is the newest 3.6.x.")
  private Optional<String> version = Optional.empty();

  /** Returns the inventory with the chosen version, if there is one. */
  Content in(String file, Content inventory) {
    return wanted().map(v -> new VersionChoice(v).applyTo(file, inventory)).orElse(inventory);
  }

  Optional<EtcdVersion> wanted() {
    return version.map(EtcdOption::read);
  }

  /** Reads a version. A series stands for its newest release that this program knows. */
  private static EtcdVersion read(String typed) {
    PinnedReleases pinned = PinnedReleases.load();
    Matcher parts = TYPED.matcher(typed.strip());
    if (!parts.matches()) {
      throw unclear(typed, pinned);
    }
    Optional<EtcdVersion> read =
        parts.group(2) == null
            ? EtcdVersion.read(parts.group(1) + ".0").map(pinned::newestOf).filter(pinned::knows)
            : EtcdVersion.read(parts.group(1) + parts.group(2));
    return read.filter(MinorStep::isKnown).orElseThrow(() -> unclear(typed, pinned));
  }

  private static BadInput unclear(String typed, PinnedReleases pinned) {
    EtcdVersion example = pinned.example(typed);
    if (typed.strip().matches("[vV]?" + Pattern.quote(example.series()))) {
      return new BadInput(
          "--etcd %s: this program does not know which release of that series is the newest"
              .formatted(typed.strip()),
          "write all three numbers, such as --etcd " + example);
    }
    String recommended = example.equals(pinned.recommended()) ? ", which is recommended" : "";
    return new BadInput(
        "--etcd %s is not a release of etcd %s"
            .formatted(SafeText.text(typed), MinorStep.known("or")),
        "write all three numbers, such as --etcd %s%s".formatted(example, recommended));
  }
}
