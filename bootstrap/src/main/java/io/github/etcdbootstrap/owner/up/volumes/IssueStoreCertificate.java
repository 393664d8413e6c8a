package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.pki.StoreCertificate;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.UpContext;

/**
 * Gives the seed its {@link StoreCertificate}, if that needs no question. Otherwise the stores go
 * on with etcd's own certificate: copies matter more.
 */
public record IssueStoreCertificate(UpContext context) implements FleetStep {
  @Override
  public Changes changes(Fleet fleet) {
    OwnersFolder seed = context.seed().folder();
    boolean hasStores =
        VolumeFiles.in(seed, context.members()).filter(VolumeFiles::useMembers).isPresent();
    if (!hasStores
        || fleet.usable().isEmpty()
        || new StoreCertificate(seed).fitsAll(context.members(), context.clock().now())) {
      return Changes.NONE;
    }
    if (!context.seed().maker().canIssueUnasked()) {
      warn("the CA's key is not here, or has a passphrase");
      return Changes.NONE;
    }
    return Changes.here("issue a certificate for the stores of volumes", this::issue)
        .leadingToMore();
  }

  private void issue() {
    try {
      context.seed().maker().issueForStores();
    } catch (BadInput e) {
      warn(e.problems().get(0).cause());
    }
  }

  private void warn(String reason) {
    Remedy remedy =
        Remedy.of(
            "with the CA's key, run `%s`, and then `%s`",
            Remedy.owners("certs renew"), Remedies.UP);
    context
        .view()
        .warning(
            "the stores of volumes use a key that etcd accepts, since they cannot get their own: %s"
                .formatted(reason),
            remedy);
  }
}
