package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds and restores the owner's lines in /etc/hosts.
 *
 * @param pis the names of members and agents without their domain. An old address for one of them
 *     would cut a new card off from that Pi
 * @param service the name that the members share
 */
record HostsLines(Set<String> pis, Optional<String> service) {
  static final String FILE = Layout.HOSTS.value();
  static final String NAMES_A_PI = "it names a member or an agent, whose address may change";

  private static final Pattern OUR_BLOCK =
      Pattern.compile("(?ms)^# etcd-bootstrap begin.*?^# etcd-bootstrap end");
  private static final Pattern ALPINES_NAME =
      Pattern.compile(
          "localhost(\\..*)?|ipv?6-(localhost|loopback|localnet|mcastprefix|all(nodes|routers|hosts))");

  static HostsLines of(UpSeed seed, ReachedHost host) {
    Set<String> pis = new TreeSet<>(Set.of(shortName(host.name())));
    seed.spec()
        .ifPresent(
            spec -> spec.members().forEach(member -> pis.add(shortName(member.name().value()))));
    new AgentList(seed.folder()).all().keySet().forEach(name -> pis.add(shortName(name)));
    return new HostsLines(pis, seed.spec().flatMap(spec -> spec.service()));
  }

  private static String shortName(String name) {
    return name.toLowerCase(Locale.ROOT).split("\\.", 2)[0];
  }

  private static List<String> words(String line) {
    return List.of(line.split("#", 2)[0].strip().split("\\s+"));
  }

  private static List<String> names(String line) {
    return words(line).stream().skip(1).toList();
  }

  /** Names a line for people. */
  static String nameOf(String line) {
    return String.join(" ", words(line)) + " in " + FILE;
  }

  /** Returns the owner's lines. Names that were added to a line of Alpine's get their own. */
  List<String> ownersIn(String file) {
    return OUR_BLOCK
        .matcher(file)
        .replaceAll("")
        .lines()
        .map(this::ownersPart)
        .filter(line -> !names(line).isEmpty())
        .distinct()
        .toList();
  }

  private String ownersPart(String line) {
    if (names(line).stream().noneMatch(ALPINES_NAME.asMatchPredicate())) {
      return line.strip();
    }
    return words(line).stream()
        .filter(word -> !ALPINES_NAME.matcher(word).matches() && !isPi(word))
        .collect(Collectors.joining(" "));
  }

  private boolean isPi(String name) {
    return pis.contains(shortName(name)) || service.filter(name::equalsIgnoreCase).isPresent();
  }

  boolean namesAPi(String line) {
    return names(line).stream().anyMatch(this::isPi);
  }

  /** Adds the lines of a copy to a card, except for names to which it gives another address. */
  void restore(TargetCard card, SettingsCopy copy) {
    List<String> due =
        copy.lines(SettingsCopy.HOSTS).stream().filter(line -> card.isOpen(nameOf(line))).toList();
    if (!due.isEmpty()) {
      card.edit(FILE, /* isSecret= */ false, present -> merged(present, due, card));
    }
  }

  private List<String> merged(List<String> present, List<String> due, TargetCard card) {
    Set<String> same = present.stream().map(HostsLines::nameOf).collect(Collectors.toSet());
    Set<String> taken =
        present.stream().flatMap(line -> names(line).stream()).collect(Collectors.toSet());
    List<String> all = new ArrayList<>(present);
    for (String line : due) {
      String name = nameOf(line);
      if (same.contains(name)) {
        card.note(name, TargetCard.Fate.BACK);
      } else if (namesAPi(line)) {
        card.note(name, TargetCard.Fate.FAILED, NAMES_A_PI);
      } else if (names(line).stream().anyMatch(taken::contains)) {
        card.note(name, TargetCard.Fate.OWN);
      } else {
        all.add(line);
        card.note(name, TargetCard.Fate.BACK);
      }
    }
    return all;
  }
}
