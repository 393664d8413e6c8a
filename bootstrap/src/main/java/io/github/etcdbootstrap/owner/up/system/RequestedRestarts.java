package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The restarts that the owner has asked for with one command. The cluster keeps a note of them
 * until all are done, so that the same command goes on with the machines that are left.
 *
 * @param since the time of that command
 * @param boots the boot that each machine has to end, by the machine's name
 */
record RequestedRestarts(Instant since, Map<String, String> boots) {
  private static final String KEY = "/etcd-bootstrap/restarts";

  /** The value of the key: seconds since 1970, and then each machine with its boot. */
  private static final Pattern NOTE = Pattern.compile("(?m)^(\\d{1,11})((?: [^ =]+=[^ =]*)+)$");

  /** Later, the same command asks for other restarts. */
  private static final Duration LONGEST = Duration.ofDays(1);

  /** Returns the request for these machines that is not finished yet, or otherwise a new one. */
  static RequestedRestarts of(List<Machine> machines, ReachedHost member, Instant now) {
    Map<String, String> boots =
        machines.stream().collect(Collectors.toMap(Machine::name, RequestedRestarts::boot));
    return NOTE.matcher(member.askEtcd(List.of("get", "--print-value-only", KEY), Optional::of))
        .results()
        .map(note -> read(note.group(1), note.group(2)))
        .filter(noted -> noted.boots.keySet().equals(boots.keySet()))
        .filter(noted -> noted.since.plus(LONGEST).isAfter(now))
        .findFirst()
        .orElseGet(() -> new RequestedRestarts(now, boots));
  }

  private static RequestedRestarts read(String seconds, String machines) {
    return new RequestedRestarts(
        Instant.ofEpochSecond(Long.parseLong(seconds)),
        Arrays.stream(machines.strip().split(" "))
            .map(word -> word.split("=", 2))
            .collect(Collectors.toMap(word -> word[0], word -> word[1])));
  }

  private static String boot(Machine machine) {
    return machine.host().report().boot().orElse("");
  }

  boolean isDone(Machine machine) {
    return !boot(machine).equals(boots.get(machine.name()));
  }

  void save(ReachedHost member) {
    String machines =
        new TreeMap<>(boots)
            .entrySet().stream()
                .map(one -> " %s=%s".formatted(one.getKey(), one.getValue()))
                .collect(Collectors.joining());
    member.requireSuccess(
        member.etcdctl("put", KEY, since.getEpochSecond() + machines),
        "the restarts could not be recorded in the cluster",
        "run the same command again");
  }

  static void forget(ReachedHost member) {
    member.etcdctl("del", KEY);
  }
}
