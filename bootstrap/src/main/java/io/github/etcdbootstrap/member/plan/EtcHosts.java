package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.member.change.MemberChange;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Voters;
import io.github.etcdbootstrap.member.membership.Evidence;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members' block in `/etc/hosts`. It is marked by two comments; all other lines stay as they
 * are.
 */
public final class EtcHosts {
  private static final String BEGIN = "# etcd-bootstrap begin (manage-hosts in cluster.yml)\n";
  private static final String END = "# etcd-bootstrap end\n";

  private static final String UNLISTED = " # still a member, though not in cluster.yml";

  private EtcHosts() {}

  /**
   * Returns the file {@code hosts} with an updated block, or without one if cluster.yml wants none.
   * The lines that a run has kept for members which cluster.yml lacks stay.
   */
  public static Content in(Content hosts, ClusterSpec spec) {
    return in(hosts, spec, block(hosts).filter(line -> line.endsWith(UNLISTED)).toList());
  }

  /**
   * Does the same for a run that knows etcd's list. Without the lines of the members that
   * cluster.yml lacks, this one would lose them, and perhaps its quorum, at the next connection.
   */
  static Content in(Content hosts, ClusterSpec spec, Voters voters) {
    List<String> names =
        voters.notInInventory().stream()
            .flatMap(member -> member.peerUrls().stream())
            .map(Cluster.ListedMember::hostOf)
            .toList();
    List<String> kept =
        block(hosts)
            .map(line -> line.replace(UNLISTED, ""))
            .filter(
                line ->
                    names.stream().anyMatch(name -> addressIn(line, name).findAny().isPresent()))
            .map(line -> line + UNLISTED)
            .toList();
    return in(hosts, spec, kept);
  }

  private static Content in(Content hosts, ClusterSpec spec, List<String> kept) {
    String block =
        entries(spec) + kept.stream().map(line -> line + "\n").collect(Collectors.joining());
    String rest = outsideBlock(hosts);
    String lines = rest.isEmpty() || rest.endsWith("\n") ? rest : rest + "\n";
    String all = spec.manageHosts() ? lines + BEGIN + block + END : rest;
    return Content.of(all.getBytes(StandardCharsets.ISO_8859_1));
  }

  /**
   * Returns everything outside the block. Each byte becomes one character, since the file may have
   * any encoding. If somebody has deleted the end of the block, nothing counts as part of it: the
   * lines that follow may be the owner's.
   */
  private static String outsideBlock(Content hosts) {
    String text = new String(hosts.bytes(), StandardCharsets.ISO_8859_1);
    int end = text.indexOf(END);
    int begin = end < 0 ? -1 : text.lastIndexOf(BEGIN, end);
    return begin < 0 ? text : text.substring(0, begin) + text.substring(end + END.length());
  }

  private static Stream<String> block(Content hosts) {
    String text = new String(hosts.bytes(), StandardCharsets.ISO_8859_1);
    int end = text.indexOf(END);
    int begin = end < 0 ? -1 : text.lastIndexOf(BEGIN, end);
    return begin < 0 ? Stream.empty() : text.substring(begin + BEGIN.length(), end).lines();
  }

  private static String entries(ClusterSpec spec) {
    StringBuilder text = new StringBuilder();
    for (Member member : spec.members()) {
      String full = spec.fullName(member.name());
      String alias = full.equals(member.name().value()) ? "" : " " + member.name();
      text.append(member.address() + " " + full + alias + "\n");
    }
    spec.service()
        .ifPresent(s -> spec.members().forEach(m -> text.append(m.address() + " " + s + "\n")));
    return text.toString();
  }

  /**
   * Returns the addresses that the owner's own lines give {@code name}: a resolver uses them too.
   */
  static List<IpAddress> addressesOf(String name, Content hosts) {
    String wanted = name.toLowerCase(Locale.ROOT);
    String text = outsideBlock(hosts).toLowerCase(Locale.ROOT);
    // A quick check first: most files do not contain the name, and some have very many lines.
    return text.contains(wanted)
        ? text.lines().flatMap(line -> addressIn(line, wanted)).toList()
        : List.of();
  }

  private static Stream<IpAddress> addressIn(String line, String name) {
    List<String> words = List.of(line.replaceFirst("#.*", "").strip().split("\\s+"));
    return words.indexOf(name) > 0 ? IpAddress.read(words.get(0)).stream() : Stream.empty();
  }

  /**
   * Returns what to say at the end of a run that adds a member. The other hosts only learn its name
   * when etcd-bootstrap runs there. Until then they cannot reach it, and etcd adds another member
   * only while all voters are connected.
   */
  public static Optional<Remedy> hint(Plan plan, Facts facts, NodeConfig config) {
    boolean byName = config.spec().manageHosts() && config.spec().domain().isPresent();
    List<String> others =
        plan.changes().stream()
            .filter(MemberChange.AddLearner.class::isInstance)
            .map(MemberChange.AddLearner.class::cast)
            .flatMap(add -> add.list().members().stream())
            .map(Cluster.ListedMember::name)
            .sorted()
            .toList();
    return byName && !others.isEmpty() && !isKnown(plan, facts, config)
        ? Optional.of(
            Remedy.of(
                "run %s on %s too, before another member is added: their /etc/hosts may lack %s",
                Remedy.PROGRAM, String.join(", ", others), config.self().name()))
        : Optional.empty();
  }

  /** Returns whether this host was a member before: then the other hosts know its name already. */
  private static boolean isKnown(Plan plan, Facts facts, NodeConfig config) {
    MemberName self = config.self().name();
    boolean founder =
        Stream.concat(facts.seed().birth().stream(), facts.seed().earlierBirths().stream())
            .anyMatch(birth -> birth.founder(self).isPresent());
    boolean listed = plan.changes().stream().anyMatch(MemberChange.RemoveMember.class::isInstance);
    return founder || listed || !Evidence.of(facts, config).ownIds().isEmpty();
  }
}
