package io.github.etcdbootstrap.owner.up.table;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Watches which calls really change a Pi, and checks that a plan has named those changes. */
final class SeenChanges implements ModelFleet.Observer {
  /**
   * A pattern for a call or a file that it writes, and the words by which a plan names that. The
   * first that fits counts.
   */
  private static final List<Map.Entry<String, String>> WORDS =
      List.of(
          Map.entry("program leave|remove ", "leaves the cluster|delete|is removed"),
          Map.entry("program defrag", "shrink"),
          Map.entry("program restore|.*restore.db|take-down etcd|k3s-service", "restore"),
          Map.entry("k3s-volumes restore|volume-folders", "restore|install (the )?K3s"),
          Map.entry("(?!.*/seed/).*(volume|freeze-pods)", "volumes"),
          Map.entry("address |.*(keepalived|zz-address)", "address|install K3s"),
          Map.entry(".*k3s/registries", "registries.yaml|install (the )?K3s"),
          Map.entry(".*init.d/k3s$", "options"),
          Map.entry(".*(settings-id|unpack-settings)", "settings"),
          Map.entry(".*delete .*k3s-download", "download|(install|upgrade|start) (the )?K3s"),
          Map.entry("k3s (install|upgrade)|k3s-download", "(install|upgrade|start) (the )?K3s"),
          Map.entry("k3s (re|start)", "restart (the )?K3s"),
          Map.entry(".*(k3s-token|seed/k3s-(memory|failover))", "K3s|etcd"),
          Map.entry(
              "program k3s|k3s|rotate|.*(rancher|agent-unread|k3s-(needs|memory|failover)|pi-heat|etcd-address)",
              "K3s|write /"),
          Map.entry("update ", "update"),
          Map.entry("take-down|shutdown", "restart|switch.* off|install Alpine"),
          Map.entry("install |card ", "card"),
          Map.entry("keys ", "ssh key"),
          Map.entry(".*time-zone", "time zone"),
          Map.entry("", "etcd"));

  /**
   * @param what a call such as `k3s restart`, or a file that it has written
   */
  record Change(String host, String what) {
    boolean isNamedIn(String plan) {
      String words =
          WORDS.stream()
              .filter(row -> Pattern.compile(row.getKey()).matcher(what).lookingAt())
              .findFirst()
              .orElseThrow()
              .getValue();
      return plan.lines()
          .filter(line -> line.contains(host) || !line.contains("x-k3s-m-"))
          .anyMatch(Pattern.compile(words).asPredicate());
    }

    @Override
    public String toString() {
      return host + " " + what;
    }
  }

  final List<Change> all = new ArrayList<>();
  private Map<String, Object> before = Map.of();

  @Override
  public Optional<Commands.Outcome> before(ModelPi pi, HostCall call) {
    before = call.onlyReads() ? Map.of() : pi.state();
    return Optional.empty();
  }

  @Override
  public void after(ModelPi pi, HostCall call) {
    if (call.onlyReads() || call.toString().startsWith("k3s await") || before.equals(pi.state())) {
      return;
    }
    Map<String, Object> after = pi.state();
    Stream<String> files =
        Stream.concat(before.keySet().stream(), after.keySet().stream())
            .distinct()
            .filter(path -> !Objects.equals(before.get(path), after.get(path)));
    (call.script() == HostScript.UNPACK_FILES ? files : Stream.of(call.toString()))
        .forEach(what -> all.add(new Change(pi.name(), what)));
  }
}
