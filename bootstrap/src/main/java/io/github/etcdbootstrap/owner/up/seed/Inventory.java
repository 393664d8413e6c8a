package io.github.etcdbootstrap.owner.up.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.seed.MemberIdentity;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Matches hosts with the members in the inventory, and creates members for new hosts. */
public final class Inventory {

  private Inventory() {}

  /**
   * Returns the names and addresses of these hosts as new members.
   *
   * @throws BadInput naming every host whose name or address cannot be used
   */
  public static List<Map.Entry<String, String>> newMembers(List<ReachedHost> hosts) {
    List<Problem> problems = new ArrayList<>();
    List<Map.Entry<String, String>> members = new ArrayList<>();
    Map<String, ReachedHost> names = new HashMap<>();
    for (ReachedHost host : hosts) {
      String name = host.name();
      String login = host.login();
      if (!ReachedHost.isUsableName(name)) {
        problems.add(
            host.problem(
                (name.isEmpty() ? "this host has no name" : "this host has the name " + name)
                    + ", which a member cannot have",
                "name it in the command: NAME=%s, or on the host: setup-hostname NAME"
                    .formatted(login)));
      } else if (names.putIfAbsent(name, host) != null) {
        problems.add(
            new Problem(
                "%s and %s: both have the name %s".formatted(names.get(name).login(), login, name),
                "rename one in the command: NAME=%s, or on the host: setup-hostname NAME"
                    .formatted(login)));
      }
      host.address()
          .ifPresentOrElse(
              address -> members.add(Map.entry(name, address.value())),
              () ->
                  problems.add(
                      host.problem(
                          "this host has no address",
                          host.shell("ip address").after("check its network: "))));
    }
    BadInput.throwIfAny(problems);
    return members;
  }

  /** Returns true if no member has the name or an address of this host. */
  public static boolean isNew(ClusterSpec spec, ReachedHost host) {
    return MemberIdentity.likeliest(spec, host.identity()).isEmpty();
  }

  public static boolean isMember(ClusterSpec spec, ReachedHost host, Member member) {
    return MemberIdentity.likeliest(spec, host.identity()).filter(member::equals).isPresent();
  }

  /**
   * Returns the member that this host is, by the same rules as this program on the host.
   *
   * @throws BadInput if it is not a member
   */
  public static Member memberOf(ClusterSpec spec, ReachedHost host) {
    try {
      return MemberIdentity.of(spec, host.identity()).member();
    } catch (BadInput e) {
      throw new BadInput(e.problems().stream().map(host::forOwner).toList());
    }
  }
}
