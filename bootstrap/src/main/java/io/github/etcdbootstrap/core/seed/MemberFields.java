package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.YamlFields;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads `members` in cluster.yml: each name and each address may belong to one host only. */
record MemberFields(YamlFields names, List<Member> members) {
  private static final String KEY = "members";
  private static final String EXAMPLE = "members: {node-1: 192.168.7.11, node-2: 192.168.7.12}";
  private static final int MAX_MEMBERS = 7;

  static List<Member> read(YamlFields fields) {
    if (!fields.required(KEY, "write `" + EXAMPLE + "`")) {
      return List.of();
    }
    return new MemberFields(fields.fields(KEY), new ArrayList<>()).members(fields);
  }

  private List<Member> members(YamlFields above) {
    int count = names.mapping().entries().size();
    if (count > MAX_MEMBERS) {
      above.problem(
          KEY,
          "has " + count + " members, expected 1 to " + MAX_MEMBERS,
          "write `" + EXAMPLE + "`");
    }
    for (String key : names.mapping().entries().keySet()) {
      Optional<MemberName> name = name(key);
      Optional<IpAddress> address = address(key);
      name.ifPresent(n -> address.ifPresent(a -> add(key, new Member(n, a))));
    }
    return members;
  }

  private Optional<MemberName> name(String key) {
    try {
      return Optional.of(new MemberName(key));
    } catch (IllegalArgumentException e) {
      names.problem(key, SafeText.text(e.getMessage()), nameRemedy(key));
      return Optional.empty();
    }
  }

  /**
   * Returns the remedy for a bad name. Linux allows the host name `pi_1`, but DNS, certificates and
   * Kubernetes do not.
   */
  private static String nameRemedy(String key) {
    String corrected = key.toLowerCase(Locale.ROOT).replace('_', '-');
    return key.indexOf('_') >= 0 && ClusterFile.isHostName(corrected)
        ? "underscores are not allowed in host names: rename the host (echo %1$s >/etc/hostname; hostname %1$s), and write %1$s here"
            .formatted(corrected)
        : "use the host's own name, short or full";
  }

  private Optional<IpAddress> address(String key) {
    String remedy = "write the host's address after the colon: host names are not looked up here";
    if (!names.required(key, remedy)) {
      return Optional.empty();
    }
    Optional<IpAddress> address = names.rawText(key).flatMap(IpAddress::read);
    if (address.isEmpty()) {
      names.problem(
          key,
          "has "
              + YamlFields.valueText(names.node(key).get())
              + ", expected an IPv4 or IPv6 address",
          remedy);
    } else if (!isOneHost(address.get().inet())) {
      names.problem(
          key,
          "has " + address.get() + ", which is not the address of a single host",
          "write the host's own IPv4 or IPv6 address");
      return Optional.empty();
    }
    return address;
  }

  private static boolean isOneHost(InetAddress address) {
    boolean needsZone = address.isLinkLocalAddress() && address.getAddress().length > 4;
    return !address.isAnyLocalAddress()
        && !address.isMulticastAddress()
        && !needsZone
        && !address.getHostAddress().equals("255.255.255.255");
  }

  private void add(String key, Member member) {
    for (Member other : members) {
      if (other.address().equals(member.address())) {
        names.problem(
            key,
            "has " + member.address() + ", which is already the address of " + other.name(),
            "give each member its own address");
      }
      if (other.name().matchesHostname(key)
          || member.name().matchesHostname(other.name().value())) {
        names.problem(
            key,
            "means the same host as " + other.name(),
            "name each host once, either short or full");
      }
    }
    members.add(member);
  }
}
