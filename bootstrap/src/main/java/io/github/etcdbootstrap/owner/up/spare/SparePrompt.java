package io.github.etcdbootstrap.owner.up.spare;

import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.text.Age;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.MacAddresses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Asks which silent member a Pi with a spare card replaces, if that member ran on another Pi: it
 * may only be off, and its old card still be good. `--yes` is no answer.
 *
 * @param reached the hosts that answer, which may know since when a member has been silent
 */
record SparePrompt(MacAddresses known, List<ReachedHost> reached, Instant now) {
  /**
   * Returns the member that the owner has named, if any.
   *
   * @param silent the members that may be meant; at least one
   * @param terminal true if somebody can be asked
   */
  Optional<Member> ask(SparePi pi, List<Member> silent, Progress view, boolean terminal) {
    String names =
        silent.stream().map(member -> member.name().value()).collect(Collectors.joining(" or "));
    view.say(
        (silent.stream().allMatch(known::isKnown)
                ? "%s is not in the Pi of %s."
                : "%s may not be in the Pi of %s.")
            .formatted(pi, names));
    silent.forEach(member -> view.say(state(member)));
    String which = silent.size() == 1 ? "it" : "one of them";
    if (!terminal) {
      view.say("To replace %s with this Pi, run:".formatted(which));
      silent.forEach(member -> view.say(Remedies.UP.with("--spare " + member.name()).after("  ")));
      return Optional.empty();
    }
    String typed = view.ask("To replace %s with this Pi, type %s:".formatted(which, names));
    Optional<Member> named =
        silent.stream().filter(member -> member.name().value().equals(typed)).findFirst();
    if (named.isEmpty()) {
      view.say("%s stays a spare card.".formatted(pi));
    }
    return named;
  }

  private String state(Member member) {
    return K3sNodes.lastSign(reached, member)
        .map(
            last ->
                ("%s has been silent for %s. If it is only off, switch it on: its volumes are newer"
                        + " than the copies.")
                    .formatted(member.name(), Age.of(Duration.between(last, now))))
        .orElse("%s does not answer. If it is only off, switch it on.".formatted(member.name()));
  }
}
