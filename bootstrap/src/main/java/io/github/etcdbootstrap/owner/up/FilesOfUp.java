package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.status.Vitals;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.k3s.AddressFiles;
import io.github.etcdbootstrap.owner.up.volumes.VolumeFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the files that the steps of `up` put on a host, for `status` to compare. */
public record FilesOfUp(OwnersFolder seed) {
  /**
   * Returns the files for the Pi that has sent these vitals; none if `up` has never used the seed.
   *
   * @param node its node, if K3s is installed there
   */
  public List<NodeFile> on(
      ClusterSpec spec, Vitals vitals, Optional<K3sNode> node, List<K3sNode> nodes) {
    if (seed.read(Seed.REVISION).isEmpty()) {
      return List.of();
    }
    Optional<Member> member =
        spec.members().stream().filter(one -> one.name().value().equals(vitals.host())).findFirst();
    List<NodeFile> files =
        new ArrayList<>(member.map(self -> ofMember(spec, self)).orElseGet(Program::agentScripts));
    if (member.isPresent() && node.isPresent()) {
      files.addAll(ofSharedAddress(spec, member.get(), vitals));
    }
    VolumeFiles.in(seed, spec.members())
        .ifPresent(
            copies ->
                files.addAll(copies.ofHost(member.isPresent(), node, K3sNode.storage(nodes))));
    return files;
  }

  /**
   * Of its copy of the seed, a Pi needs these files to repair itself. Others may change late in a
   * run.
   */
  private List<NodeFile> ofMember(ClusterSpec spec, Member self) {
    Set<String> needed = Set.of(ClusterSpec.FILE, Birth.FILE, Seed.TEMPLATE);
    return Stream.concat(
            Stream.of(Program.launcher()),
            HostFiles.ofSeed(self, spec, seed.asSeed()).stream()
                .filter(
                    file ->
                        needed.contains(file.path().name()) || file.path().name().endsWith(".pem")))
        .toList();
  }

  /** A server that lacks keepalived has a finding of its own, or is in another network. */
  private List<NodeFile> ofSharedAddress(ClusterSpec spec, Member self, Vitals vitals) {
    return Seed.k3sAddress(seed)
        .filter(any -> vitals.files().listings(SharedAddress.CHECK).findAny().isPresent())
        .flatMap(
            address ->
                vitals
                    .network()
                    .interfaceOf(self.address())
                    .map(name -> new AddressFiles(address, spec).all(self, name)))
        .orElse(List.of());
  }
}
