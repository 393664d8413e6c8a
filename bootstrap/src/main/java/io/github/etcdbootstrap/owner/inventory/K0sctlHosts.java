package io.github.etcdbootstrap.owner.inventory;

import io.github.etcdbootstrap.core.text.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the hosts of k0sctl, in which both the name and the IP address are optional. */
final class K0sctlHosts {
  private static final String API = "k0sctl.k0sproject.io/";

  private K0sctlHosts() {}

  /** Returns the hosts; empty if this is another kind of file. */
  static Optional<List<AnsibleHost>> in(Yaml top) {
    boolean isOfK0sctl = YamlInventory.flat(top).getOrDefault("apiVersion", "").startsWith(API);
    if (isOfK0sctl
        && YamlInventory.entries(top, "spec").get("hosts") instanceof Yaml.Sequence hosts) {
      return Optional.of(hosts.items().stream().map(K0sctlHosts::host).toList());
    }
    return Optional.empty();
  }

  /**
   * Blanks the other documents of a file for k0sctl, such as k0s' own. The lines keep their
   * numbers.
   */
  static String withoutOtherDocuments(String text) {
    List<String> documents = List.of(text.split("(?m)^---[ \\t]*$"));
    if (documents.stream().noneMatch(document -> document.contains(API))) {
      return text;
    }
    return documents.stream()
        .map(document -> document.contains(API) ? document : document.replaceAll(".", ""))
        .collect(Collectors.joining());
  }

  private static AnsibleHost host(Yaml item) {
    Map<String, String> values = YamlInventory.flat(item);
    List<String> known =
        Stream.of("hostname", "privateAddress", "address")
            .filter(values::containsKey)
            .map(values::get)
            .toList();
    String role = values.getOrDefault("role", "");
    return new AnsibleHost(
        item.line(),
        known.stream().filter(HostWords::isName).findFirst(),
        known.stream()
            .flatMap(value -> HostWords.address(value).stream())
            .map(Object::toString)
            .findFirst(),
        Set.of(role),
        role.equals("worker") ? RoleName.AGENT : RoleName.CONTROL_PLANE);
  }
}
