package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The member of the inventory that this host is.
 *
 * @param note a remark for the owner if only the address matched
 */
public record MemberIdentity(Member member, Optional<String> note) {
  private static final String AFTER_NEW_ROUTER =
      ". After a new router, write all new addresses into cluster.yml on the stick or on your own machine: the next run prints the way back";

  /**
   * Returns the member with this host's name and one of its addresses. If no member has this name,
   * the address is enough.
   *
   * @throws BadInput if name and address disagree, or neither is in the inventory
   */
  public static MemberIdentity of(ClusterSpec spec, Host.Identity identity) {
    List<Member> byName =
        spec.members().stream().filter(m -> m.name().matchesHostname(identity.hostname())).toList();
    List<Member> byAddress = spec.members().stream().filter(m -> isHere(m, identity)).toList();
    if (byAddress.size() == 1 && (byName.isEmpty() || byName.equals(byAddress))) {
      Member self = byAddress.get(0);
      Optional<String> note =
          byName.isEmpty()
              ? Optional.of(
                  "this host is called %s, but its address %s is that of %s, so it is used as that member"
                      .formatted(identity.hostname(), self.address(), self.name()))
              : Optional.empty();
      return new MemberIdentity(self, note);
    }
    throw ambiguous(spec, identity, disagreement(byName, byAddress));
  }

  /**
   * Returns the best guess where {@link #of} refuses: the member with this host's name, or
   * otherwise one with its address.
   */
  public static Optional<Member> likeliest(ClusterSpec spec, Host.Identity identity) {
    return spec.members().stream()
        .filter(m -> m.name().matchesHostname(identity.hostname()))
        .findFirst()
        .or(() -> spec.members().stream().filter(m -> isHere(m, identity)).findFirst());
  }

  private static boolean isHere(Member member, Host.Identity identity) {
    return identity.addresses().stream().anyMatch(a -> a.address().equals(member.address()));
  }

  private static String disagreement(List<Member> byName, List<Member> byAddress) {
    if (byName.isEmpty() && byAddress.isEmpty()) {
      return "neither its name nor any of its addresses is in cluster.yml";
    } else if (byName.isEmpty() || byAddress.contains(byName.get(0))) {
      return "its addresses match two members";
    } else if (byAddress.isEmpty()) {
      return "its name is in cluster.yml, but its address is not " + byName.get(0).address();
    }
    return "its name says %s, its address says %s"
        .formatted(byName.get(0).name(), byAddress.get(0).name());
  }

  private static BadInput ambiguous(ClusterSpec spec, Host.Identity identity, String why) {
    String host =
        identity.addresses().stream()
            .filter(a -> !a.address().inet().isLoopbackAddress())
            .map(a -> a.address() + " (" + a.networkInterface() + ")")
            .collect(Collectors.joining(", "));
    String inventory =
        spec.members().stream()
            .map(m -> m.name() + " " + m.address())
            .collect(Collectors.joining(", "));
    boolean hasMoved =
        likeliest(spec, identity).isPresent()
            && spec.members().stream().noneMatch(member -> isHere(member, identity));
    String correct =
        "correct this host's name or address, or %s, whose members are %s"
            .formatted(ClusterSpec.FILE, inventory);
    return new BadInput(
        "this host, %s with %s, matches no single member: %s"
            .formatted(identity.hostname(), host.isEmpty() ? "no address" : host, why),
        host.isEmpty()
            ? Remedy.here("bring its network up (", "rc-service networking restart")
                .then("; ip address shows it), or " + correct)
            : Remedy.of(
                correct
                    + (hasMoved ? AFTER_NEW_ROUTER : "")
                    + (likeliest(spec, identity).isEmpty()
                        ? ". A K3s agent is not a member, and needs `up --agent`, with ssh"
                        : "")));
  }
}
