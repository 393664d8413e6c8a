package io.github.etcdbootstrap.owner.inventory;

import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.inventory.HostTable.Fields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the members among the hosts of Ansible or k0sctl. A member gets the keys to all of the
 * cluster's data, so this stops where the inventory leaves a doubt.
 *
 * @param command `seed init` as it was typed, without `--from`
 * @param notes receives a line for each host that is left out
 */
record AnsibleMembers(String source, Remedy command, Consumer<String> notes) {
  private static final String EXAMPLE = "node-1 ansible_host=192.168.7.11";
  private static final int MOST_LISTED = 20;

  /**
   * Returns the members.
   *
   * @throws BadInput if their roles, names or addresses are not clear
   */
  HostTable among(List<AnsibleHost> hosts) {
    List<AnsibleHost> members = servers(hosts);
    if (members.isEmpty() && !hosts.isEmpty()) {
      throw unclearRoles(hosts);
    }
    requireNamesAndAddresses(members);
    for (AnsibleHost host : hosts) {
      if (!members.contains(host)) {
        String what = host.role() == RoleName.AGENT ? "an agent" : "no server of the cluster";
        notes.accept(
            "%s:%d: %s is %s, and left out".formatted(source, host.line(), host.label(), what));
      }
    }
    return HostTable.of(members.stream().map(AnsibleMembers::fields).toList(), EXAMPLE);
  }

  /** Returns the hosts with the clearest role of a server; none if that would be a guess. */
  private static List<AnsibleHost> servers(List<AnsibleHost> hosts) {
    List<AnsibleHost> etcd = with(RoleName.ETCD, hosts);
    List<AnsibleHost> controlPlane = with(RoleName.CONTROL_PLANE, hosts);
    if (!etcd.isEmpty()) {
      // A member is both, so servers outside the group `etcd` may or may not be meant.
      return controlPlane.isEmpty() ? etcd : List.of();
    } else if (!controlPlane.isEmpty()) {
      return controlPlane;
    }
    boolean hasAgents = !with(RoleName.AGENT, hosts).isEmpty();
    List<AnsibleHost> others =
        hosts.stream().filter(host -> host.role() != RoleName.AGENT).toList();
    List<AnsibleHost> servers = with(RoleName.SERVER, hosts);
    if (hasAgents && !servers.isEmpty()) {
      boolean isAsInK3sAnsible =
          servers.stream().allMatch(host -> host.groups().contains("server"));
      return isAsInK3sAnsible || servers.equals(others) ? servers : List.of();
    } else if (hasAgents && !others.isEmpty()) {
      return with(RoleName.CONTROL, hosts).equals(others) && isOneSeries(others)
          ? others
          : List.of();
    }
    // `[nodes]` alone is a word for all Pis, but `[workers]` alone would lack the servers.
    boolean hasOnlyWorkers = hasAgents && !hosts.get(0).groups().contains("nodes");
    boolean areAlike =
        hosts.stream().map(host -> List.of(host.groups(), host.role())).distinct().count() == 1;
    return areAlike && !hasOnlyWorkers && isOneSeries(hosts) ? hosts : List.of();
  }

  private static List<AnsibleHost> with(RoleName role, List<AnsibleHost> hosts) {
    return hosts.stream().filter(host -> host.role() == role).toList();
  }

  /** Returns true if the names differ only in their numbers. */
  private static boolean isOneSeries(List<AnsibleHost> hosts) {
    return hosts.stream().map(host -> host.label().replaceAll("\\d+", "")).distinct().count() == 1;
  }

  private BadInput unclearRoles(List<AnsibleHost> hosts) {
    String listed =
        hosts.stream()
            .limit(MOST_LISTED)
            .map(
                host -> host.label() + " (" + SafeText.text(String.join(", ", host.groups())) + ")")
            .collect(Collectors.joining(", ", "", hosts.size() > MOST_LISTED ? " and more" : ""));
    List<AnsibleHost> possible =
        hosts.stream().filter(host -> host.role() != RoleName.AGENT).toList();
    return new BadInput(
        "%s does not show which of its hosts are to be members: %s".formatted(source, listed),
        Remedy.of(
            "name them, and leave out all others: %s",
            commandFor(possible.isEmpty() ? hosts : possible)));
  }

  private void requireNamesAndAddresses(List<AnsibleHost> members) {
    List<String> unnamed = labels(members, host -> host.name().isEmpty());
    List<String> unlocated = labels(members, host -> host.address().isEmpty());
    if (!unlocated.isEmpty()) {
      throw new BadInput(
          "%s has no address for %s".formatted(source, Enumeration.and(unlocated)),
          commandFor(members).after("give each its address: "));
    } else if (!unnamed.isEmpty()) {
      String logins =
          members.stream()
              .limit(MOST_LISTED)
              .map(host -> "root@" + host.address().orElseThrow())
              .collect(Collectors.joining(" "));
      throw new BadInput(
          "%s has no host name for %s".formatted(source, Enumeration.and(unnamed)),
          Remedy.of(
              "give each its name: %s; or let the Pis tell their names over ssh: %s",
              commandFor(members), Remedy.owners("up " + logins)));
    }
  }

  private static List<String> labels(List<AnsibleHost> hosts, Predicate<AnsibleHost> which) {
    return hosts.stream().filter(which).limit(MOST_LISTED).map(AnsibleHost::label).toList();
  }

  private Remedy commandFor(List<AnsibleHost> hosts) {
    Stream<String> options = hosts.stream().limit(MOST_LISTED).map(AnsibleHost::option);
    return command.with(options.collect(Collectors.joining(" ")));
  }

  private static Fields fields(AnsibleHost host) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put("hostname", host.name().orElseThrow());
    values.put("address", host.address().orElseThrow());
    return new Fields(host.line(), values);
  }
}
