package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.RandomBytes;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.seed.SettingsFolder;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Copies the owner's part of each Pi to this machine. A failure is only a warning, and the last
 * copy stays.
 */
public record FetchSettings(UpContext context, Clock clock) implements FleetStep {
  /** A card gets an ID once it has the settings of the card before it, or if there was none. */
  private static final HostPath CARD_ID = HostPath.of("/etc/etcd-bootstrap/settings-id");

  private static final int ID_BYTES = 8;

  @Override
  public StepPlan plan(Fleet fleet) {
    return plan(fleet.hosts(), context.view()::say, fleet);
  }

  /** Says what would be fetched from these agents. */
  public StepPlan plan(List<ReachedHost> agents, Fleet fleet) {
    return plan(agents, said -> {}, fleet);
  }

  private StepPlan plan(List<ReachedHost> hosts, Consumer<String> warnings, Fleet fleet) {
    List<String> lines =
        each(
            hosts,
            warnings,
            (host, copy) ->
                Optional.of(
                    toFetch(host) + copy.changesSince(folder(host).read().map(SettingsCopy::new))),
            host -> Optional.of(toFetch(host)));
    return StepPlan.changes(lines, fleet);
  }

  private static String toFetch(ReachedHost host) {
    return host.login() + ": fetch your settings";
  }

  @Override
  public Fleet run(Fleet fleet) {
    if (fleet.isLastPass()) {
      // A card that is failing is worth a copy, but a host that was refused stays untouched.
      List<ReachedHost> hosts =
          fleet.hosts().stream()
              .filter(
                  host ->
                      fleet.succeeded().contains(host)
                          || host.report().value("settings-id").isPresent())
              .toList();
      fetch(hosts, context.view()::say);
    }
    return fleet;
  }

  /** Fetches what has changed on these hosts, without repeating the warnings about the list. */
  public void from(List<ReachedHost> hosts) {
    fetch(hosts, said -> {});
  }

  private void fetch(List<ReachedHost> hosts, Consumer<String> warnings) {
    each(hosts, warnings, this::save, host -> Optional.empty()).forEach(context.view()::say);
  }

  /** Does some work for each host whose settings differ from their copy, and returns its lines. */
  private List<String> each(
      List<ReachedHost> hosts,
      Consumer<String> warnings,
      BiFunction<ReachedHost, SettingsCopy, Optional<String>> work,
      Function<ReachedHost, Optional<String>> ifUnknown) {
    List<ReachedHost> installed =
        hosts.stream()
            .filter(host -> !host.report().isInMemory() && host.identity().root())
            .toList();
    List<String> arguments = new ArrayList<>(List.of(SettingsRules.NEVER));
    try {
      arguments.addAll(SettingsRules.paths(context.seed().folder(), warnings));
    } catch (BadInput e) {
      e.problems().forEach(problem -> warn("no settings were fetched", problem));
      return List.of();
    }
    return HostTasks.map(
            installed,
            host -> {
              try {
                return changed(host, arguments).flatMap(copy -> work.apply(host, copy));
              } catch (HostFailure e) {
                warn("the copy of your settings may be out of date", e.problem());
                return ifUnknown.apply(host);
              }
            })
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private void warn(String what, Problem why) {
    context
        .view()
        .say("warning: %s: %s\n%s".formatted(what, why.cause(), MessageText.toDo(why.remedy())));
  }

  private Optional<SettingsCopy> changed(ReachedHost host, List<String> arguments) {
    Optional<SettingsCopy> last = folder(host).read().map(SettingsCopy::new);
    Function<String, Optional<SettingsCopy>> ofCard =
        id -> last.filter(copy -> copy.card().equals(id));
    SettingsCopy found =
        host.question("your settings", HostScript.PACK_SETTINGS.line(arguments))
            .answer(
                host.remote(),
                text ->
                    Parse.of(
                        all -> SettingsCopy.parse(all, host.report().macAddresses(), ofCard),
                        text));
    boolean isNewCard = found.card().isEmpty() && last.isPresent();
    return Optional.of(found).filter(copy -> !isNewCard && !last.equals(Optional.of(copy)));
  }

  private Optional<String> save(ReachedHost host, SettingsCopy found) {
    SettingsFolder folder = folder(host);
    Optional<SettingsCopy> last = folder.read().map(SettingsCopy::new);
    SettingsCopy copy = found.card().isEmpty() ? found.ofCard(giveId(host)) : found;
    boolean isOtherCard = last.filter(old -> !old.card().equals(copy.card())).isPresent();
    folder.save(copy.parts(), isOtherCard, clock.now());
    context.view().summary().done("backing up your settings", host);
    if (!copy.lines(SettingsCopy.TOO_LARGE).isEmpty()) {
      warn(
          host.login(),
          new Problem(
              "these files exceed the limit of 1 MiB each, and of 4 MiB or 200 files in all, so a new card will lack them: "
                  + SafeText.text(String.join(", ", copy.lines(SettingsCopy.TOO_LARGE)), 1000),
              "keep a copy yourself, or list less in "
                  + context.seed().folder().nameOf(SettingsRules.LIST)));
    }
    return Optional.of(
            "%s: the settings of its old card are kept in %s"
                .formatted(host.login(), folder.oldCardPlace()))
        .filter(any -> isOtherCard);
  }

  /** Gives the card of a host a new ID, and returns it. */
  static String giveId(ReachedHost host) {
    String id = RandomBytes.hex(ID_BYTES);
    host.receive(
        new HostFiles(
            List.of(new NodeFile(CARD_ID, Content.of(id + "\n"), Ownership.root(0644))),
            List.of()));
    return id;
  }

  private SettingsFolder folder(ReachedHost host) {
    return new SettingsFolder(context.seed().folder(), host.name());
  }
}
