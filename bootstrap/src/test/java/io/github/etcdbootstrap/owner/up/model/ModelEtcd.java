package io.github.etcdbootstrap.owner.up.model;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.SystemNote;
import io.github.etcdbootstrap.core.text.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An etcd cluster: its members, and the keys that a quorum of them serves. */
public final class ModelEtcd {
  /**
   * @param hasStarted false for a founder that has never run
   */
  record Voter(EtcdId id, String address, boolean hasStarted) {}

  final Birth birth;
  final Map<String, Voter> voters = new TreeMap<>();
  private final ModelFleet fleet;

  /**
   * Texts, and the objects of {@link ModelObjects}. Each write replaces the map, so that it can be
   * shared.
   */
  Map<String, Object> keys;

  long revision = 1;

  ModelEtcd(ModelFleet fleet, Birth birth, Map<String, Object> keys) {
    this.fleet = fleet;
    this.birth = birth;
    this.keys = keys;
  }

  ModelEtcd copyFor(ModelFleet other) {
    ModelEtcd copy = new ModelEtcd(other, birth, keys);
    copy.voters.putAll(voters);
    copy.revision = revision;
    return copy;
  }

  public Set<String> members() {
    return voters.keySet();
  }

  /** Returns the Pis on which a member runs. The first one leads. */
  public List<ModelPi> up() {
    return fleet.running().filter(pi -> pi.etcd.isPresent() && lists(pi)).toList();
  }

  boolean lists(ModelPi pi) {
    return pi.data
        .filter(data -> voters.values().stream().anyMatch(voter -> voter.id.equals(data.id())))
        .isPresent();
  }

  List<String> down() {
    List<String> up = up().stream().map(ModelPi::name).toList();
    return members().stream().filter(name -> !up.contains(name)).toList();
  }

  public List<JsonObject> statusRows() {
    List<JsonObject> rows = new ArrayList<>();
    voters.forEach(
        (name, voter) ->
            rows.add(
                Json.object(
                    "name",
                    name,
                    "id",
                    voter.id.toString(),
                    "peerUrls",
                    List.of("https://%s:2380".formatted(voter.address)),
                    "clientUrls",
                    List.of("https://%s:2379".formatted(voter.address)),
                    "version",
                    down().contains(name) ? "" : up().get(0).member().version(),
                    "learner",
                    false)));
    return rows;
  }

  /** Returns the members that are off, if they would be a quorum once they are on. */
  public List<ModelPi> sleepingMajority() {
    List<ModelPi> withData = fleet.pis.stream().filter(pi -> !pi.isOn && lists(pi)).toList();
    return 2 * withData.size() > voters.size() ? withData : List.of();
  }

  public boolean hasQuorum() {
    return 2 * up().size() > voters.size();
  }

  public Map<String, Object> withPrefix(String prefix) {
    return new TreeMap<>(keys).subMap(prefix, prefix + Character.MAX_VALUE);
  }

  public void put(String key, Object value) {
    if (!value.equals(keys.get(key))) {
      change().put(key, value);
    }
  }

  public void delete(String key) {
    if (keys.containsKey(key)) {
      change().remove(key);
    }
  }

  private Map<String, Object> change() {
    revision++;
    keys = new TreeMap<>(keys);
    return keys;
  }

  public List<ModelObjects.Node> nodes() {
    return withPrefix(K3sNode.KEYS).values().stream().map(ModelObjects.Node.class::cast).toList();
  }

  public Optional<ModelObjects.Node> node(String name) {
    return Optional.ofNullable((ModelObjects.Node) keys.get(K3sNode.KEYS + name));
  }

  void put(ModelObjects.Node node) {
    put(K3sNode.KEYS + node.name(), node);
  }

  /** Runs `etcdctl`, and returns its output. */
  String etcdctl(List<String> words) {
    String last = words.get(words.size() - 1);
    return switch (words.get(0)) {
      case "put" -> {
        put(words.get(1), last);
        yield "OK";
      }
      case "del" -> {
        Set<String> found = withPrefix(last).keySet();
        found.removeIf(key -> !key.equals(last) && !words.contains("--prefix"));
        found.forEach(this::delete);
        yield String.valueOf(found.size());
      }
      case "member" ->
          voters.entrySet().stream()
              .map(
                  one ->
                      "%s, started, %s, https://%3$s:2380, https://%3$s:2379, false"
                          .formatted(one.getValue().id, one.getKey(), one.getValue().address))
              .collect(Collectors.joining("\n"));
      case "get" -> {
        Map<String, Object> found = withPrefix(last);
        found.keySet().removeIf(key -> !key.equals(last) && !words.contains("--prefix"));
        yield get(words.get(1), found);
      }
      default -> throw ScriptExit.notModelled(words);
    };
  }

  String stored() {
    return String.join(
        "\n",
        get("--write-out=json", withPrefix(K3sNode.KEYS)),
        get("--write-out=json", withPrefix(LocalVolume.KEYS)),
        "tokens " + String.join(" ", withPrefix(ModelJoinTokens.KEYS).keySet()),
        get("", withPrefix(SystemNote.KEYS)));
  }

  private String get(String format, Map<String, Object> found) {
    return switch (format) {
      case "--keys-only" -> String.join("\n\n", found.keySet());
      case "--print-value-only" ->
          found.values().stream().map(String::valueOf).collect(Collectors.joining("\n"));
      case "--write-out=json" ->
          found.values().stream()
              .map(value -> "{\"value\":\"%s\"}".formatted(ModelObjects.base64(value, fleet.now())))
              .collect(Collectors.joining(",", "{\"header\":{},\"kvs\":[", "]}"));
      default ->
          found.entrySet().stream()
              .map(pair -> pair.getKey() + "\n" + pair.getValue())
              .collect(Collectors.joining("\n"));
    };
  }
}
