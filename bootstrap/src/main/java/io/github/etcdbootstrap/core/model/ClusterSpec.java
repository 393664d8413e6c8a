package io.github.etcdbootstrap.core.model;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The checked content of `cluster.yml`.
 *
 * @param cluster the cluster's name, which is also the first part of its token
 * @param members 1 to 7 members in the order of the file, with unique names and addresses
 * @param versionNamed whether the file names a version of etcd; otherwise this program chooses one
 * @param sources places to look for release tarballs before the built-in ones
 * @param sums the checksums that override this program's table, or that it lacks
 * @param tuning the owner's settings for conf.yml, with checked types
 * @param snapshots how often cron saves snapshots on each member
 */
public record ClusterSpec(
    String cluster,
    List<Member> members,
    Optional<String> domain,
    Optional<String> service,
    boolean manageHosts,
    HostPath dataDir,
    EtcdVersion version,
    boolean versionNamed,
    List<URI> sources,
    Map<Architecture, Sha256> sums,
    List<Setting> tuning,
    SnapshotSchedule snapshots) {
  public static final String FILE = "cluster.yml";

  public ClusterSpec {
    members = List.copyOf(members);
    sources = List.copyOf(sources);
    sums = Map.copyOf(sums);
    tuning = List.copyOf(tuning);
  }

  /** Returns the same cluster with other members. */
  public ClusterSpec with(List<Member> others) {
    return new ClusterSpec(
        cluster,
        others,
        domain,
        service,
        manageHosts,
        dataDir,
        version,
        versionNamed,
        sources,
        sums,
        tuning,
        snapshots);
  }

  /** Returns the member's name with the domain, unless it already ends in the domain. */
  public String fullName(MemberName name) {
    return domain
        .filter(d -> !name.value().endsWith("." + d))
        .map(d -> name + "." + d)
        .orElse(name.value());
  }

  /**
   * Returns the member's peer URL. It contains the full name if there is a domain, otherwise the
   * address.
   */
  public String peerUrl(Member member) {
    String host = domain.isPresent() ? fullName(member.name()) : member.address().inUrl();
    return "https://" + host + ":2380";
  }

  /**
   * Returns true if the members find each other by names that this program does not put into
   * /etc/hosts.
   */
  public boolean needsNameServer() {
    return domain.isPresent() && !manageHosts;
  }
}
