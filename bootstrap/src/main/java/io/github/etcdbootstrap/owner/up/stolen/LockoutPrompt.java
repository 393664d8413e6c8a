package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.ArrayList;
import java.util.List;

/**
 * Says what a lockout does and how long K3s is interrupted, and asks the owner.
 *
 * @param others the hosts that stay
 */
record LockoutPrompt(Theft theft, List<ReachedHost> others) {
  /** On a Raspberry Pi 3 a K3s server needs up to two minutes until its node is ready. */
  private static final int MINUTES_OF_RESTART = 2;

  boolean isConfirmed(Progress view, boolean yes, boolean terminal) {
    view.say(description());
    if (yes) {
      return true;
    } else if (!terminal) {
      view.say(
          Refusal.stands(
              "this needs a confirmation, and there is no terminal to ask on",
              "run the same command on a terminal, or add --yes"));
      return false;
    }
    boolean isConfirmed = view.confirm("Continue?");
    if (!isConfirmed) {
      view.say("No key was replaced.");
    }
    return isConfirmed;
  }

  String description() {
    List<String> steps = new ArrayList<>();
    steps.add(
        theft.isSshDone()
            ? "You are asked which ssh keys were stolen. They no longer log in to any Pi"
            : "No ssh key is removed, since --yes does not say which were stolen");
    theft
        .member()
        .ifPresent(member -> steps.add("%s is removed from the cluster".formatted(member.name())));
    steps.add(
        "etcd gets a new CA, and all members get new keys. "
            + (others.size() > 2
                ? "It accepts writes all the time"
                : "It is interrupted %d times, for up to half a minute each"
                    .formatted(2 * others.size())));
    if (theft.isK3sHere()) {
      // Each server restarts once for etcd's new CA, and then all together twice.
      steps.add(
          "K3s gets a new token and new CAs, which takes up to %d minutes. It restarts on all Pis"
                  .formatted((others.size() + 2) * MINUTES_OF_RESTART)
              + "\n     at once, so its API is interrupted twice, for up to %d minutes each; pods run"
                  .formatted(MINUTES_OF_RESTART)
              + "\n     on, and are restarted once at the end. The tokens of all agents are deleted");
    }
    if (theft.isK3sElsewhere()) {
      steps.add(
          "K3s on other machines loses its datastore, until you have brought it new certificates");
    }
    StringBuilder text =
        new StringBuilder(
            "This makes all old keys useless, on %s and on their agents:"
                .formatted(ReachedHost.names(others)));
    for (int i = 0; i < steps.size(); i++) {
      text.append("\n  %d. %s".formatted(i + 1, steps.get(i)));
    }
    return text.toString();
  }
}
