package io.github.etcdbootstrap.owner.up.stolen;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.Enumeration;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.Job.LockoutJob;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.ReplacedFiles;
import io.github.etcdbootstrap.owner.up.settings.SettingsCopy;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.OwnStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the owner at the end of a lockout that the old keys are useless, and what only the owner
 * can do about the rest of {@link Access}.
 *
 * @param members the members that have refused the old keys
 */
record RemainingAccess(UpContext context, Theft theft, List<ReachedHost> members, Instant now) {
  private static final String AGENT_TOKEN = "--agent-token";

  void tell() {
    Progress view = context.view();
    // This asks etcd, and may fail.
    String rest =
        Stream.of(Access.values())
            .flatMap(access -> access.rest(this).stream())
            .collect(Collectors.joining("\n  - ", "Only you can do the rest:\n  - ", ""));
    view.say(
        "Locked out: all %d members refuse the old keys, on ports 2379 and 2380%s."
            .formatted(members.size(), theft.isK3sHere() ? ", and K3s has new ones" : ""));
    saveSnapshot();
    view.sayLast(() -> Remedy.of(rest));
  }

  /** Saves a snapshot, so that the old ones can be deleted at once. */
  private void saveSnapshot() {
    try {
      String made = context.seed().snapshots().create("saved", members.get(0), now);
      context.view().say("New snapshot: " + made);
    } catch (HostFailure e) {
      context.view().say("warning: no new snapshot could be saved here: " + e.problem().cause());
    }
  }

  Optional<String> none() {
    return Optional.empty();
  }

  Optional<String> sshKeys() {
    return theft.isSshDone()
        ? Optional.empty()
        : Optional.of(
            spelled(
                "no ssh key was removed. If one was stolen, the new keys may be stolen too. Run this again on a terminal, without --yes: %s",
                LockoutJob.KEYS_ONLY.asRemedy()));
  }

  Optional<String> spareCards() {
    List<String> names = new SpareCards(Theft.folder(context.seed().folder())).names();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            spelled(
                "prepare %s again, since spare cards from before the theft are no longer trusted: %s",
                Enumeration.and(names), Remedy.owners("card --spare")));
  }

  Optional<String> k3sTokens() {
    return theft.isK3sHere()
        ? Optional.of(
            "if K3s agents run that `up` does not know, give each a new token of its own. On a server, run: k3s token create --ttl 0")
        : Optional.empty();
  }

  Optional<String> k3sAuthorities() {
    return theft.isK3sElsewhere()
        ? Optional.of(
            "K3s runs on other machines, and cannot reach etcd any more. On those that you know,"
                + " replace ca.pem, client.pem and client-key.pem in /etc/etcd by those in %s, and"
                    .formatted(Shell.quote(context.seed().place()))
                + " restart K3s. Then replace its own keys: https://docs.k3s.io/cli/certificate")
        : Optional.empty();
  }

  /** Names the secrets in K3s' settings that K3s hides, except the token that was replaced. */
  Optional<String> k3sOptions() {
    List<String> options =
        K3sNodes.of(members.get(0)).all().stream()
            .flatMap(node -> node.hiddenOptions().stream())
            .filter(option -> !option.equals(AGENT_TOKEN))
            .distinct()
            .toList();
    return options.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "replace the secret in K3s' option %s, where it comes from and on each server"
                .formatted(Enumeration.and(options)));
  }

  /** Returns a file of the seed, and those that it has replaced: a thief may have them too. */
  private Stream<Content> versionsOf(String name) {
    OwnersFolder seed = context.seed().folder();
    return Stream.concat(
        seed.read(name).stream(), new ReplacedFiles(seed).versionsOf(name).stream());
  }

  Optional<String> alertAddress() {
    return versionsOf(Seed.ALERT)
        .findAny()
        .map(any -> spelled("choose a new address for messages: %s", Remedies.UP.with("--alert")));
  }

  Optional<String> volumeStore() {
    List<String> files = OwnStore.secretFiles(context.seed().folder());
    String keys = ". The Pis also had these keys for it, so replace them: ";
    return versionsOf(Seed.VOLUME_STORE)
        .findAny()
        .map(
            any ->
                "change the login for the place where K3s' volumes are copied, and write it into "
                    + Shell.quote(context.seed().folder().nameOf(Seed.VOLUME_STORE))
                    + (files.isEmpty() ? "" : keys + String.join(", ", files)));
  }

  Optional<String> registries() {
    SmallFiles seed = context.seed().folder();
    return versionsOf(Seed.REGISTRIES)
        .filter(file -> file.text().contains("auth"))
        .findAny()
        .map(
            any ->
                "change the logins for your image registries, and write them into "
                    + Shell.quote(seed.nameOf(Seed.REGISTRIES)));
  }

  Optional<String> piSettings() {
    List<String> files = SettingsCopy.stolenSecrets(context.seed().folder(), theft.host());
    return Optional.of(
            "change the passwords and keys in your own files on the Pis: "
                + String.join(", ", files))
        .filter(any -> !files.isEmpty());
  }

  Optional<String> snapshots() {
    return Optional.of(
        "delete the old snapshots, here in %s and on each Pi in %s%s"
            .formatted(
                Shell.quote(context.seed().folder().nameOf(Seed.SNAPSHOTS)),
                Layout.SNAPSHOTS,
                theft.isK3sHere() ? ": restoring one would bring back K3s' old keys" : ""));
  }

  Optional<String> k3sSecrets() {
    return theft.k3sKeys().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "change the passwords and keys that are stored in K3s' Secrets, which were in the old"
                + " snapshots");
  }

  private String spelled(String format, Object... arguments) {
    return context.view().printer().text(Remedy.of(format, arguments));
  }
}
