package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Endpoints;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.ServiceFiles;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.model.SnapshotSchedule;
import io.github.etcdbootstrap.core.model.SpecBuilder;
import io.github.etcdbootstrap.core.port.Cluster;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The cluster that most tests use: up to seven Pis, from 192.168.7.11 on, and their settings. */
public final class ExampleCluster {
  public static final String NAME = "k3s-edge";
  public static final String DOMAIN = "edge.huatai.me";
  public static final HostPath DATA = HostPath.of("/var/lib/etcd");

  private static final List<Member> MEMBERS =
      IntStream.rangeClosed(1, 7)
          .mapToObj(
              n ->
                  new Member(
                      new MemberName("x-k3s-m-" + n), new IpAddress("192.168.7." + (10 + n))))
          .toList();

  public static final ServiceFiles SERVICE_FILES =
      new ServiceFiles(
          Content.of("#!/sbin/openrc-run\n# Written by etcd-bootstrap.\n"),
          Content.of("# Written by etcd-bootstrap.\nETCD_DATA_DIR=\"@DATA_DIR@\"\n"),
          Content.of("#!/bin/sh\n# etcd-run\n"),
          Content.of("#!/bin/sh\n# Written by etcd-bootstrap.\n"),
          Content.of("#!/bin/sh\n# Written by etcd-bootstrap.\n"),
          Content.of(
              "#!/bin/sh\n"
                  + "# Written by etcd-bootstrap.\n"
                  + "EVERY=@EVERY@\n"
                  + "AFTER=@AFTER@\n"
                  + "KEEP=@KEEP@\n"),
          Content.of("#!/bin/sh\n# Written by etcd-bootstrap.\nMEMBER=@MEMBER@\n"),
          Content.of("#!/bin/sh\n# Written by etcd-bootstrap.\n"),
          Content.of("#!/bin/sh\n# Written by etcd-bootstrap.\n"),
          Content.of("#!/bin/sh\n# Written by etcd-bootstrap.\n"),
          Content.of("#!/bin/sh\n# Written by etcd-bootstrap.\nMEMBERS='@MEMBERS@'\n"),
          Content.of("#!/bin/sh\n# Written by etcd-bootstrap.\n"),
          List::of);

  private static final ClusterSpec THREE = spec(3);
  private static final NodeConfig FIRST = config(THREE, 1);

  /** The birth in the seed, as an earlier run of member 2 created it. */
  public static final Birth BIRTH = birth(THREE, "0b1e55ed");

  /** The birth of a cluster that was given up for the one of {@link #BIRTH}. */
  public static final Birth EARLIER_BIRTH = birth(THREE, "0ddba11a");

  /** A birth that this seed has never had. */
  public static final Birth UNKNOWN_BIRTH = birth(THREE, "10571057");

  /** The ID of a cluster that this seed has never known. */
  public static final EtcdId FOREIGN_CLUSTER = EtcdId.parse("f04e160f04e16000");

  /** The ID of a member that was added to the cluster after its birth. */
  public static final EtcdId ADDED_ID = EtcdId.parse("add1add2add3add4");

  /** The install ID of this host's card. */
  public static final String INSTALL_ID = "ca4dca4dca4dca4dca4dca4dca4dca4d";

  /** The install ID of another card that was in this host before. */
  public static final String OTHER_INSTALL_ID = "07e407e407e407e407e407e407e407e4";

  private static final String MARKED_AT = "2026-11-20T08:01:00Z";

  private ExampleCluster() {}

  /** Three members, by address. */
  public static ClusterSpec spec() {
    return THREE;
  }

  public static ClusterSpec spec(int members) {
    return cluster(members).build();
  }

  /** Three members by name, with a service name, and the hosts file managed. */
  public static ClusterSpec named() {
    return named(3);
  }

  static ClusterSpec named(int members) {
    return cluster(members).domain(DOMAIN).service("etcd." + DOMAIN).manageHosts().build();
  }

  /** Three members by address. cluster.yml names the version, although it is the default. */
  static ClusterSpec withVersion() {
    return withVersion(EtcdVersion.DEFAULT.toString());
  }

  static ClusterSpec withVersion(String version) {
    return cluster(3).version(EtcdVersion.parse(version)).build();
  }

  /** One member, which runs this version. */
  public static ClusterSpec alone(String version) {
    return cluster(1).version(EtcdVersion.parse(version)).build();
  }

  static ClusterSpec withSnapshots(SnapshotSchedule schedule) {
    return cluster(3).snapshots(schedule).build();
  }

  private static SpecBuilder cluster(int members) {
    return SpecBuilder.of(NAME, MEMBERS.subList(0, members));
  }

  /** x-k3s-m-1 at 192.168.7.11, and so on. */
  public static Member member(int number) {
    return MEMBERS.get(number - 1);
  }

  public static NodeConfig config() {
    return FIRST;
  }

  public static NodeConfig config(ClusterSpec spec, int number) {
    Member self = member(number);
    String address = "https://" + self.address();
    Endpoints endpoints =
        new Endpoints(
            address + ":2380",
            List.of(address + ":2379", "https://127.0.0.1:2379"),
            spec.peerUrl(self),
            address + ":2379",
            URI.create("http://127.0.0.1:2381"));
    return new NodeConfig(
        spec,
        self,
        endpoints,
        release(),
        new CertificateFiles(self.name() + ".pem", "server.pem"),
        List.of(
            new Setting("heartbeat-interval", Setting.Type.INTEGER, List.of("500")),
            new Setting("election-timeout", Setting.Type.INTEGER, List.of("5000")),
            new Setting("log-outputs", Setting.Type.LIST, List.of("/var/log/etcd/etcd.log"))),
        "");
  }

  private static Release release() {
    return new Release(
        EtcdVersion.DEFAULT,
        Architecture.ARM64,
        Sha256.of(new byte[] {3, 5, 2}),
        List.of(URI.create("https://mirror.example/etcd-v3.5.2-linux-arm64.tar.gz")));
  }

  /** A birth of all that {@code spec} names, as an earlier run of member 2 drew it. */
  public static Birth birth(ClusterSpec spec, String suffix) {
    List<Birth.Named> founders =
        spec.members().stream().map(m -> new Birth.Named(m.name(), spec.peerUrl(m))).toList();
    return Birth.of(NAME + "-" + suffix, founders, "2026-11-20T08:00:00Z", "x-k3s-m-2");
  }

  /** The members of a birth's cluster as etcd lists them; of {@code published}, client URLs too. */
  public static Cluster.MemberList list(Birth birth, List<Integer> published) {
    List<Cluster.ListedMember> members =
        birth.founders().stream()
            .map(
                f ->
                    listed(
                        f.id(),
                        f.name().value(),
                        f.peerUrl(),
                        published.stream().anyMatch(n -> member(n).name().equals(f.name()))))
            .toList();
    return new Cluster.MemberList(birth.clusterId(), members);
  }

  public static Cluster.ListedMember listed(
      EtcdId id, String name, String peerUrl, boolean published) {
    List<String> clientUrls =
        published ? List.of(peerUrl.replace(":2380", ":2379")) : List.<String>of();
    return new Cluster.ListedMember(id, name, List.of(peerUrl), clientUrls, false);
  }

  /** Every file that a host takes from the seed. */
  public static Map<String, Content> certificates(NodeConfig config) {
    Map<String, Content> contents = new HashMap<>();
    config.certificates().all().forEach(n -> contents.put(n, Content.of("the PEM of " + n)));
    return contents;
  }

  /** The ID that member 1 was born with. */
  public static EtcdId ownId(Birth birth) {
    return ownId(member(1), birth);
  }

  static EtcdId ownId(Member member, Birth birth) {
    return birth.founder(member.name()).orElseThrow().id();
  }

  /** A mark of member 1 for the ID that it was born with. */
  public static Mark mark(Birth birth, Mark.State state, String installId) {
    return mark(member(1), ownId(birth), birth, state, installId);
  }

  static Mark mark(Member member, EtcdId id, Birth birth, Mark.State state, String installId) {
    Mark.Details details = new Mark.Details(birth.token(), birth.clusterId(), installId, MARKED_AT);
    return Mark.of(member.name().value(), id, state, details);
  }

  /** A mark of a member for the ID that it was born with. Its content is lost. */
  static Mark unreadableMark(int number, Mark.State state) {
    Member member = member(number);
    Optional<EtcdId> id = Optional.of(ownId(member, BIRTH));
    return new Mark(member.name().value(), id, state, Optional.empty());
  }

  /** The mark that etcd-run leaves when it starts etcd with data on a card without marks. */
  static Mark foundMark() {
    String name = member(1).name().value();
    return new Mark(name, Optional.empty(), Mark.State.FOUND, Optional.empty());
  }
}
