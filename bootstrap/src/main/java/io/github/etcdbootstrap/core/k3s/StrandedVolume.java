package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.Optional;

/** A volume whose Pi was removed from the cluster. K3s still binds its claim to that Pi. */
public record StrandedVolume(LocalVolume volume) {
  private static final int LONGEST_CLAIM = 320;

  /** Returns the volume if it names a node, and K3s no longer lists that. */
  public static Optional<StrandedVolume> of(LocalVolume volume, List<K3sNode> nodes) {
    boolean isListed = nodes.stream().anyMatch(node -> node.name().equalsIgnoreCase(volume.node()));
    if (isListed || volume.node().isEmpty() || volume.claim().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new StrandedVolume(volume));
  }

  public String cause() {
    return "the volume %s was on %s, which was removed from the cluster"
        .formatted(SafeText.text(volume.claim(), LONGEST_CLAIM), SafeText.text(volume.node()));
  }

  /**
   * Returns the cause, and the way to its data.
   *
   * @param members those in cluster.yml, which may have that Pi again
   */
  public Problem problem(List<Member> members) {
    boolean isBack =
        members.stream().anyMatch(member -> member.name().matchesHostname(volume.node()));
    if (isBack) {
      return new Problem(
          "the volume %s belongs on %s, where K3s is not installed"
              .formatted(
                  SafeText.text(volume.claim(), LONGEST_CLAIM), SafeText.text(volume.node())),
          Remedies.INSTALL_K3S);
    }
    return new Problem(cause(), remedy());
  }

  private Remedy remedy() {
    String[] claim = SafeText.text(volume.claim(), LONGEST_CLAIM).split("/", 2);
    String name = claim[claim.length - 1];
    return Remedy.of(
        "add a Pi under that name; or delete the volume's pods and claim (kubectl -n %s delete pvc %s), apply your manifest again, and once its pod runs: %s",
        Shell.quote(claim[0]),
        Shell.quote(name),
        Remedies.needingUp("volume restore " + Shell.quote(String.join("/", claim))));
  }
}
