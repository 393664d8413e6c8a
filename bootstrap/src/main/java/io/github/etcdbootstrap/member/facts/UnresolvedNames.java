package io.github.etcdbootstrap.member.facts;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;
import java.util.Map;

/**
 * The names by which the members look for each other, as far as they do not resolve on this
 * machine. A home's name server may run in this very cluster, and then each waits for the other.
 */
public record UnresolvedNames(List<String> names) {
  public static final UnresolvedNames NONE = new UnresolvedNames(List.of());

  /**
   * Looks the names up. That takes seconds without a name server, so it is only for a member
   * without a leader.
   */
  public static UnresolvedNames look(Host host, NodeConfig config) {
    return among(HostEnvironment.names(host, config));
  }

  public static UnresolvedNames among(Map<String, List<IpAddress>> answers) {
    return new UnresolvedNames(
        answers.keySet().stream().filter(name -> answers.get(name).isEmpty()).sorted().toList());
  }

  public boolean areAny() {
    return !names.isEmpty();
  }

  public String cause() {
    String form =
        names.size() == 1
            ? "the name %s does not resolve here"
            : "the names %s do not resolve here";
    return form.formatted(Enumeration.and(names)) + ", and the members find each other by name";
  }

  public static final Remedy REMEDY =
      Remedy.of(
          "start your name server, or do without it, which needs no quorum: %s",
          Remedies.editing("set `manage-hosts: true`"));
}
