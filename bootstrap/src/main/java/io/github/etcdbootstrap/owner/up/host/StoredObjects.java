package io.github.etcdbootstrap.owner.up.host;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Parse;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads the objects that Kubernetes stores in etcd: all of them, or none. */
final class StoredObjects {
  private StoredObjects() {}

  /**
   * Returns the objects whose keys begin with a prefix.
   *
   * @param parser returns nothing for a value that it cannot parse
   * @throws io.github.etcdbootstrap.owner.up.ssh.NoAnswer if any of them is missing or damaged
   */
  static <T> List<T> read(ReachedHost member, String prefix, Function<byte[], Optional<T>> parser) {
    return member.askEtcd(
        List.of("get", "--write-out=json", "--prefix", prefix), json -> parse(json, parser));
  }

  static <T> Optional<List<T>> parse(String json, Function<byte[], Optional<T>> parser) {
    try {
      JsonObject answer = Json.read("the answer of etcd", json).getAsJsonObject();
      // etcdctl leaves out the list and its count if there are no keys.
      JsonArray pairs = answer.has("kvs") ? answer.get("kvs").getAsJsonArray() : new JsonArray();
      List<T> objects =
          pairs.asList().stream().flatMap(pair -> value(pair).flatMap(parser).stream()).toList();
      boolean isWhole =
          (answer.has("header") || answer.has("kvs"))
              && objects.size() == pairs.size()
              && (!answer.has("count") || answer.get("count").getAsLong() == pairs.size());
      return Optional.of(objects).filter(any -> isWhole);
    } catch (BadInput
        | IllegalStateException
        | UnsupportedOperationException
        | NumberFormatException e) {
      // Gson throws the last three for a value of another type.
      return Optional.empty();
    }
  }

  /** Returns the value of a key; empty if it is not Base64. */
  private static Optional<byte[]> value(JsonElement pair) {
    return Optional.ofNullable(pair.getAsJsonObject().get("value"))
        .flatMap(value -> Parse.of(Base64.getDecoder()::decode, value.getAsString()));
  }
}
