package io.github.etcdbootstrap.owner.up.k3s;

import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.K3sOption;
import io.github.etcdbootstrap.core.k3s.OptionChange;
import io.github.etcdbootstrap.core.k3s.OptionEffects;
import io.github.etcdbootstrap.core.k3s.ServerSettings;
import io.github.etcdbootstrap.core.k3s.ServiceScript;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What `--k3s-extra-args` changes on each of the K3s servers that were reached.
 *
 * @param servers in the order of their nodes' names, on which {@link DifferingOptions} relies
 */
record OptionPlan(List<Server> servers) {
  /**
   * A server with its change.
   *
   * @param script its service; empty on a new card
   * @param configured the options in its settings files, which stay
   */
  record Server(
      ReachedHost host,
      Optional<ServiceScript> script,
      List<K3sOption> configured,
      OptionChange change) {
    /** Returns its service with the new options; empty if they cannot be written into it. */
    Optional<ServiceScript> changedScript() {
      return script.flatMap(old -> old.with(change.after()));
    }
  }

  /** Reads the options of the servers among these hosts. */
  static OptionPlan of(List<K3sOption> typed, List<ReachedHost> hosts, K3sNodes nodes) {
    List<Server> found =
        hosts.stream()
            .filter(host -> nodes.server(host).isPresent())
            .sorted(Comparator.comparing(host -> nodes.server(host).orElseThrow().name()))
            .map(host -> read(host, nodes.server(host).orElseThrow()))
            .toList();
    List<K3sOption> common =
        found.stream()
            .flatMap(server -> server.change.before().stream())
            .filter(option -> found.stream().allMatch(any -> any.change.before().contains(option)))
            .toList();
    return new OptionPlan(found.stream().map(server -> plan(server, typed, common)).toList());
  }

  /** Returns a server without a change. A new card gets the options that K3s lists for it. */
  private static Server read(ReachedHost host, K3sNode node) {
    String text = host.read(ServerSettings.SERVICE);
    List<K3sOption> configured = K3sOption.parse(K3sSettings.read(host).all());
    Optional<ServiceScript> script =
        text.isEmpty()
            ? Optional.empty()
            : Optional.of(new ServiceScript(text, host.read(ServerSettings.SERVICE_CONF)));
    List<K3sOption> options =
        script
            .map(ServiceScript::options)
            .orElseGet(() -> K3sOption.parse(K3sSettings.missing(host, node.options())));
    return new Server(host, script, configured, new OptionChange(options, options, List.of()));
  }

  /**
   * Leaves out what a server's settings files have already. For a new card it also leaves out
   * secrets: K3s does not list them, so nothing shows whether they change.
   */
  private static Server plan(Server server, List<K3sOption> typed, List<K3sOption> common) {
    List<K3sOption> before = server.change.before();
    List<K3sOption> wanted =
        typed.stream()
            .filter(option -> before.contains(option) || !server.configured.contains(option))
            .filter(option -> server.script.isPresent() || !option.isSecret())
            .toList();
    return new Server(
        server.host,
        server.script,
        server.configured,
        OptionChange.of(before, wanted, common, server.configured));
  }

  /** Returns the servers whose options change. */
  List<Server> changing() {
    return servers.stream().filter(server -> !server.change.isEmpty()).toList();
  }

  /** Returns why the change must not begin. */
  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    for (Server server : changing()) {
      K3sSettings.problem(server.host)
          .ifPresent(wrong -> refusals.add(Refusal.stands(wrong.cause(), wrong.remedy())));
      refusals.addAll(server.change.refusals());
      server.change.added().stream()
          .filter(option -> option.isIndividual() && option.whyFixed().isEmpty())
          .filter(any -> servers.size() > 1)
          .forEach(option -> refusals.add(individual(option)));
      if (server.script.isPresent() && server.changedScript().isEmpty()) {
        refusals.add(notWritable(server.host));
      }
    }
    return refusals.stream().distinct().toList();
  }

  private static Refusal individual(K3sOption option) {
    return Refusal.stands(
        "--k3s-extra-args %s has to differ on each server, and all would get it".formatted(option),
        "leave it out, and write it into %s on that Pi".formatted(ServerSettings.CONFIG));
  }

  private static Refusal notWritable(ReachedHost host) {
    return Refusal.stands(
        ("%s: these options cannot be written into %s: it is not from K3s' installer, or a value"
                + " has `>>` or several lines")
            .formatted(host.name(), ServerSettings.SERVICE),
        Remedy.of(
            "write them into %s there, then run: %s",
            ServerSettings.CONFIG, host.shell("rc-service k3s restart")));
  }

  /**
   * Returns what is added, removed and kept, and what that does. Servers that agree share lines.
   */
  List<String> lines() {
    Map<List<String>, List<String>> names = new LinkedHashMap<>();
    for (Server server : changing()) {
      List<String> lines = new ArrayList<>();
      server.change.added().forEach(option -> lines.add("  add     " + option));
      server.change.removed().forEach(option -> lines.add("  remove  " + option));
      server.change.kept().forEach(option -> lines.add("  keep    " + option));
      names.computeIfAbsent(lines, any -> new ArrayList<>()).add(server.host.name());
    }
    List<String> all = new ArrayList<>();
    names.forEach(
        (lines, hosts) -> {
          all.add("K3s' options change on %s:".formatted(Enumeration.and(hosts)));
          all.addAll(lines);
        });
    all.addAll(OptionEffects.of(ofAll(OptionChange::added), ofAll(OptionChange::removed)));
    return all;
  }

  private List<K3sOption> ofAll(Function<OptionChange, List<K3sOption>> part) {
    return servers.stream()
        .flatMap(server -> part.apply(server.change).stream())
        .distinct()
        .toList();
  }

  /** Names the options that were not typed, and stay because a server's own files have them. */
  List<String> configuredLines(List<K3sOption> typed, Optional<SharedAddress> address) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    for (Server server : servers) {
      List<K3sOption> own =
          server.configured.stream()
              .filter(option -> !typed.contains(option) && !option.names(address))
              .filter(option -> !option.isSecret() && !option.isIndividual())
              .filter(option -> !option.name().startsWith("datastore-"))
              .toList();
      if (!own.isEmpty()) {
        names
            .computeIfAbsent(K3sOption.text(own), any -> new ArrayList<>())
            .add(server.host.name());
      }
    }
    return names.entrySet().stream()
        .map(
            entry ->
                "These stay, since they are in config.yaml or config.yaml.d on %s:\n  %s"
                    .formatted(Enumeration.and(entry.getValue()), entry.getKey()))
        .toList();
  }
}
