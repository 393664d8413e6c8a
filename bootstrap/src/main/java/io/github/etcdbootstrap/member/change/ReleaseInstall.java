package io.github.etcdbootstrap.member.change;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Staging;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.Map;
import java.util.TreeMap;

/** Installs a verified release in its folder, with the checksums of its programs for later runs. */
public final class ReleaseInstall {
  private ReleaseInstall() {}

  static void run(World world, Release release, HostPath folder) {
    try (Staging staging = world.host().stage(folder)) {
      Map<String, Sha256> sums = unpack(world, release, staging);
      staging.note(Layout.SUMS, toContent(sums));
      staging.commit();
      world.host().rememberChecksums(folder, sums);
    }
  }

  /** Returns whether all programs are there and unchanged since their installation. */
  public static boolean isWhole(Facts facts, Release release) {
    HostPath noted = Layout.release(release.version()).child(Layout.SUMS);
    return facts.programs().keySet().containsAll(Release.PROGRAMS)
        && facts.file(noted).content().filter(toContent(facts.programs())::equals).isPresent();
  }

  private static Map<String, Sha256> unpack(World world, Release release, Staging staging) {
    try {
      return world.releases().unpack(release, staging);
    } catch (HostFailure e) {
      if (world.seed().missingSeed().isEmpty()) {
        throw e;
      }
      throw new HostFailure(
          e.problem().cause(),
          e.problem()
              .remedy()
              .after(
                  "the seed may have it, but the copy on this card does not: plug in the stick with the"
                      + " seed, or mount it, then run again; or "),
          e);
    }
  }

  /** Returns the checksums in the format of `sha256sum`, so that `sha256sum -c` can check them. */
  public static Content toContent(Map<String, Sha256> sums) {
    StringBuilder text = new StringBuilder();
    new TreeMap<>(sums).forEach((name, sum) -> text.append(sum + "  " + name + "\n"));
    return Content.of(text.toString());
  }
}
