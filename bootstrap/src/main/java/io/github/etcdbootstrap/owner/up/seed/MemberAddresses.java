package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.HostRoutes;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that hosts can use their addresses as members.
 *
 * @param members the member that each host is, or is going to be
 * @param all the members of the cluster, also those that were not reached
 */
record MemberAddresses(UpSeed seed, Map<ReachedHost, Member> members, List<Member> all) {

  static MemberAddresses of(List<ReachedHost> hosts, UpSeed seed) {
    Optional<ClusterSpec> spec = seed.spec();
    Map<ReachedHost, Member> members = new LinkedHashMap<>();
    for (ReachedHost host : hosts) {
      spec.flatMap(known -> MemberIdentity.likeliest(known, host.identity()))
          .or(
              () ->
                  Parse.of(MemberName::new, host.name())
                      .flatMap(name -> host.address().map(address -> new Member(name, address))))
          .ifPresent(member -> members.put(host, member));
    }
    Stream<Member> listed = spec.stream().flatMap(known -> known.members().stream());
    return new MemberAddresses(
        seed, members, Stream.concat(listed, members.values().stream()).distinct().toList());
  }

  /** Asks these hosts for their routes, and returns the problems. */
  List<Problem> problems(List<ReachedHost> hosts) {
    return HostTasks.map(hosts.stream().filter(members::containsKey).toList(), this::problem)
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Problem> problem(ReachedHost host) {
    Member self = members.get(host);
    List<IpAddress> others =
        all.stream().filter(other -> !other.equals(self)).map(Member::address).toList();
    Predicate<IpAddress> isCovered =
        seed.spec()
            .map(spec -> SeedCertificates.peerCovers(seed.folder().asSeed(), spec, self.name()))
            .orElse(any -> false);
    HostCall call =
        HostScript.NETWORK.call("sources", others.stream().map(IpAddress::value).toList());
    return HostRoutes.parse(host.ask("its routes", call))
        .problem(self, isCovered)
        .map(found -> host.problem(found.cause(), found.remedy()));
  }
}
