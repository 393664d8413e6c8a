package io.github.etcdbootstrap.hosts.support;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The members that etcdctl lists.
 *
 * @param idsByName the IDs by name, which is empty for a member that has never started
 * @param learners the names of the learners
 */
public record EtcdMemberList(
    String clusterId, Map<String, String> idsByName, Set<String> learners) {

  /** Asks the member on this host. */
  public static EtcdMemberList by(TestCluster cluster, int host) {
    String out = cluster.etcdctlOfOne(host, "member list --write-out=json").expect(0).out();
    JsonObject list = JsonParser.parseString(out).getAsJsonObject();
    Map<String, String> ids = new TreeMap<>();
    Set<String> learners = new HashSet<>();
    for (JsonElement each : list.getAsJsonArray("members")) {
      JsonObject member = each.getAsJsonObject();
      String name = member.has("name") ? member.get("name").getAsString() : "";
      ids.put(name, Long.toHexString(member.get("ID").getAsBigInteger().longValue()));
      if (member.has("isLearner") && member.get("isLearner").getAsBoolean()) {
        learners.add(name);
      }
    }
    String clusterId = list.getAsJsonObject("header").get("cluster_id").getAsString();
    return new EtcdMemberList(clusterId, ids, learners);
  }
}
