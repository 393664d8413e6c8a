package io.github.etcdbootstrap.hosts.support;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A line of `etcdctl member list`, which comes from etcd and not from the program under test. */
public record ListedMember(
    String id, boolean started, String name, String peerUrl, String clientUrl, boolean learner) {

  /** Returns the members that the quorum lists, asked from this host. */
  public static List<ListedMember> all(TestCluster cluster, int host) {
    return cluster.etcdctl(host, "member list").expect(0).lines().stream()
        .map(ListedMember::of)
        .toList();
  }

  public static Map<String, String> idsByName(TestCluster cluster, int host) {
    Map<String, String> ids = new TreeMap<>();
    all(cluster, host).forEach(member -> ids.put(member.name(), member.id()));
    return ids;
  }

  /** Returns the line with the cluster's ID in etcdctl's output, to be compared with others. */
  public static String clusterId(TestCluster cluster, int host) {
    String fields = cluster.etcdctl(host, "-w fields member list").expect(0).out();
    return fields.lines().filter(line -> line.startsWith("\"ClusterID\"")).findFirst().get();
  }

  private static ListedMember of(String line) {
    String[] columns = line.split(", ", -1);
    return new ListedMember(
        columns[0],
        columns[1].equals("started"),
        columns[2],
        columns[3],
        columns[4],
        Boolean.parseBoolean(columns[5]));
  }
}
