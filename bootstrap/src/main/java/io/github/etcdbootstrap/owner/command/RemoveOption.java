package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.SshLogins;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import java.util.List;
import picocli.CommandLine.Option;

/** The option to remove a host, or the whole cluster if no host is named. */
final class RemoveOption {
  static final String NAME = "--remove";

  @Option(names = NAME, hidden = true)
  private boolean isWanted;

  boolean isWanted() {
    return isWanted;
  }

  /** Returns true if the whole cluster is to be removed. */
  boolean isForAll(List<Destination> named) {
    return isWanted && named.isEmpty();
  }

  /**
   * Returns the named hosts. Those to remove may be named like members, without a login.
   *
   * @throws BadInput if more than one host is to be removed, or there is no seed
   */
  List<Destination> hosts(List<Destination> named, UpSeed seed) {
    if (!isWanted) {
      return named;
    } else if (named.size() > 1) {
      throw new BadInput(
          "--remove removes one host at a time, or all if none is named", "name one host");
    }
    ClusterSpec spec =
        seed.spec()
            .orElseThrow(
                () ->
                    new BadInput(
                        "there is no seed in " + seed.place(),
                        "name the folder with the seed of this cluster: --seed FOLDER"));
    return named.stream().map(host -> login(host, spec, seed)).toList();
  }

  private static Destination login(Destination typed, ClusterSpec spec, UpSeed seed) {
    return spec.members().stream()
        .filter(member -> typed.user().isEmpty() && typed.leadsTo(member))
        .findFirst()
        .map(new SshLogins(seed.folder())::destinationOf)
        .or(() -> new AgentList(seed.folder()).find(typed))
        .orElse(typed);
  }
}
