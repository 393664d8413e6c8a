package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.IpAddress;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.PreparedCards;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.seed.MembershipHistory;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the command to run after a card was prepared: `card` for the next host, or `up` once there
 * are enough for a cluster.
 *
 * @param member the member that the card is for
 * @param prefix the prefix length that was typed after the address, if any
 * @param without a host whose card was this one before, and which now has none
 * @param options the options of `card` as they were typed
 */
record CardNextStep(
    Member member,
    Optional<Integer> prefix,
    Optional<Member> without,
    List<String> options,
    OwnersFolder seed) {
  /** The smallest cluster that survives the loss of a member. */
  private static final int ENOUGH = 3;

  private static final Pattern NUMBERED = Pattern.compile("([^.]*?)(\\d{1,4})((?:\\..*)?)");
  private static final Pattern V4 = Pattern.compile("(.+\\.)(\\d{1,3})()");
  private static final int LAST = 254;

  /**
   * @param spec the cluster of the seed, or empty if there is none yet
   * @param known whether this is a member or an agent of that cluster
   */
  Remedy in(Optional<ClusterSpec> spec, boolean known) {
    if (spec.isEmpty()) {
      List<Member> prepared =
          new PreparedCards(seed).unused().stream().map(PreparedCards.Card::host).toList();
      return without.isPresent() || prepared.size() < ENOUGH
          ? card(without.map(this::typed).orElseGet(() -> next(prepared)))
              .after("Next, prepare the card of the next Pi:\n  ")
          : Remedy.of("Next, a minute after the last Pi is switched on:\n  %s", upForNewCluster());
    }
    Remedy another =
        without
            .map(
                host -> Remedy.of("%s needs another card:\n  %s\n", host.name(), card(typed(host))))
            .orElse(Remedy.NONE);
    // Only a cluster that runs has agents.
    boolean runs =
        !spec.get().members().contains(member)
            || new MembershipHistory(seed.asSeed()).hasRun(List.of());
    return another.then(known ? upForKnown(runs) : upForNew());
  }

  private Remedy upForKnown(boolean runs) {
    return runs
        ? Remedy.of("Next, a minute later:\n  %s", Remedies.UP)
        : Remedy.of(
            "Next, a minute after all Pis in %s are switched on:\n  %s",
            seed.nameOf(ClusterSpec.FILE), upForNewCluster());
  }

  /** Returns a command without hosts, since `up` finds those with prepared cards by itself. */
  private Remedy upForNewCluster() {
    return Remedies.UP.with("--k3s").then("\nFor etcd without K3s, leave out --k3s.");
  }

  private Remedy upForNew() {
    String login = "root@" + member.address();
    return Remedy.of(
        """
        Next, a minute later, for another member of the cluster:
          %s
        or for a K3s agent, which only runs pods:
          %s\
        """,
        Remedies.UP.with(login), Remedies.UP.with("--agent " + login));
  }

  private Remedy card(String host) {
    Stream<String> words = Stream.concat(options.stream(), Stream.of(host)).map(Shell::quote);
    return Remedy.owners("card " + words.collect(Collectors.joining(" ")));
  }

  /** Returns the next name and address if those of this member end in a number. */
  private String next(List<Member> prepared) {
    for (int step = 1; step <= ENOUGH; step++) {
      Optional<String> name = plus(step, NUMBERED, member.name().value());
      Optional<String> address = plus(step, V4, member.address().value());
      if (name.isEmpty() || address.isEmpty()) {
        break;
      }
      Member next = new Member(new MemberName(name.get()), new IpAddress(address.get()));
      if (prepared.stream().noneMatch(next::clashesWith)) {
        return typed(next);
      }
    }
    return "NAME=ADDRESS";
  }

  /** Returns what to type for a host in the same network. */
  private String typed(Member host) {
    return host.name() + "=" + host.address() + prefix.map(bits -> "/" + bits).orElse("");
  }

  private static Optional<String> plus(int step, Pattern form, String text) {
    Matcher parts = form.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) + step > LAST) {
      return Optional.empty();
    }
    int number = Integer.parseInt(parts.group(2)) + step;
    return Optional.of(parts.group(1) + number + parts.group(3));
  }
}
