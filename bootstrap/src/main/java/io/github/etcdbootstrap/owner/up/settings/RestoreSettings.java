package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.seed.SettingsFolder;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.Summary;
import io.github.etcdbootstrap.owner.up.k3s.AgentToken;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.Subject;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Gives a new card what the owner had set on the old one, before etcd and K3s start there. What
 * fails does not keep the Pi from being repaired, and the next run tries it again.
 */
public record RestoreSettings(UpContext context, HostRole role) implements FleetStep {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration PAUSE = Duration.ofSeconds(2);

  @Override
  public Changes changes(Fleet fleet) {
    List<String> words = new ArrayList<>();
    for (ReachedHost host : fleet.survey(role).hosts()) {
      try {
        oldCard(host).ifPresent(old -> words.add(plan(host, old.copy(), pending(host))));
      } catch (HostFailure e) {
        words.add(host.label() + ": bring back your settings if its card is new");
      }
    }
    return words.isEmpty() ? Changes.NONE : Changes.of(words, now -> Changes.found(restore(now)));
  }

  private String plan(ReachedHost host, SettingsCopy copy, Set<String> pending) {
    if (!pending.isEmpty()) {
      return "%s: try again to bring back: %s"
          .formatted(host.label(), SettingsText.joined(pending));
    }
    List<String> names = CardRestorer.names(copy, copy.isOfPi(host));
    return "%s: bring back your settings of %s%s: %s"
        .formatted(
            host.label(),
            folder(host).day(),
            folder(host).isStolen() ? ", after asking" : "",
            names.isEmpty() ? "there are none" : SettingsText.joined(names));
  }

  /**
   * Restores the new cards among the hosts of a fleet, and returns it as it is after any restart.
   */
  private Fleet restore(Fleet before) {
    List<ReachedHost> hosts = new ArrayList<>();
    List<HostSurvey.Missing> missing = new ArrayList<>(before.survey(role).missing());
    Fleet fleet = before;
    for (ReachedHost host : before.survey(role).hosts()) {
      List<String> bootFiles = List.of();
      try {
        Optional<OldCard> old = oldCard(host);
        if (old.isPresent() && (!pending(host).isEmpty() || isAllowed(host))) {
          bootFiles = restore(host, old.get(), isAgents -> token(before.hosts(), isAgents));
        }
      } catch (HostFailure e) {
        String cause = "your settings have not all come back: " + e.problem().cause();
        context.view().say(new Problem(cause, e.problem().remedy()));
        fleet = fleet.withFailure(Subject.SETTINGS, host.destination(), ExitCode.FAILED);
      }
      try {
        hosts.add(bootFiles.isEmpty() ? host : restart(host, bootFiles));
      } catch (HostFailure e) {
        missing.add(new HostSurvey.Missing(host.destination(), e.problem()));
      }
    }
    return fleet.with(role, new HostSurvey(hosts, missing).again());
  }

  /** The copy of a Pi's old card, and the card that is to get it. */
  private record OldCard(SettingsCopy copy, CardSurvey newCard) {}

  /** Returns the copy of the card before this one, unless this one has had its turn. */
  private Optional<OldCard> oldCard(ReachedHost host) {
    Optional<String> id = host.report().settingsId();
    if (id.isPresent() && pending(host).isEmpty()) {
      return Optional.empty();
    }
    return folder(host)
        .read()
        .map(SettingsCopy::new)
        .filter(copy -> !copy.card().equals(id))
        .or(() -> id.flatMap(any -> folder(host).readOldCard()).map(SettingsCopy::new))
        .map(copy -> new OldCard(copy, CardSurvey.of(host)))
        // A Pi that was removed has lost its ID, but not its card.
        .filter(old -> id.isPresent() || !old.copy().isOf(old.newCard()));
  }

  /** Returns the names of what an earlier run could not bring back on this card. */
  private Set<String> pending(ReachedHost host) {
    return host.report().settingsId().flatMap(folder(host)::pending).orElse(Set.of());
  }

  private SettingsFolder folder(ReachedHost host) {
    return new SettingsFolder(context.seed().folder(), host.name());
  }

  private Optional<String> token(List<ReachedHost> members, boolean isAgentToken) {
    Optional<String> ofServers =
        context.seed().folder().read(Seed.K3S_TOKEN).map(file -> file.text().strip());
    if (!isAgentToken && role != HostRole.AGENT) {
      return ofServers;
    }
    return AgentToken.ofAny(members)
        .map(AgentToken::text)
        .or(() -> ofServers.filter(any -> !isAgentToken));
  }

  /** The secrets of a stolen Pi are known to the thief. `--yes` does not answer this question. */
  private boolean isAllowed(ReachedHost host) {
    SettingsFolder folder = folder(host);
    if (!folder.isStolen()) {
      return true;
    }
    Progress view = context.view();
    view.say(
        "%s: the Pi of this name was stolen. Its settings, with their old passwords, are in %s"
            .formatted(host.label(), folder.place()));
    if (!context.terminal()) {
      view.say(
          Remedy.of(
              "They were not brought back. To decide, run this on a terminal: %s", Remedies.UP));
      return false;
    } else if (view.confirm("Put them on this card?")) {
      return true;
    }
    noteTurn(host, List.of());
    return false;
  }

  /** Notes here what is left to do, before the card gets the ID that ends its turn. */
  private void noteTurn(ReachedHost host, List<String> pending) {
    Optional<String> known = host.report().settingsId();
    String id = known.orElseGet(FetchSettings::newId);
    folder(host).noteRestored(id, pending);
    if (known.isEmpty()) {
      FetchSettings.giveId(host, id);
    }
  }

  /** Returns the boot files for which the Pi has to restart. */
  private List<String> restore(
      ReachedHost host, OldCard old, Function<Boolean, Optional<String>> tokens) {
    Progress view = context.view();
    view.step(host.destination(), "bringing back your settings");
    if (host.isBehind(context.clock().now())) {
      host.setClock(context.clock().now());
    }
    Set<String> pending = pending(host);
    String settings =
        pending.isEmpty() ? "your settings of " + folder(host).day() : "more of your settings";
    CardRestorer card = new CardRestorer(host, old.newCard(), old.copy(), pending);
    card.run(tokens, HostsLines.of(context.seed(), host));
    noteTurn(host, card.pending());
    view.idle(host.destination(), "");
    report(host, card, settings, pending.isEmpty() ? "restored" : "restored-later");
    if (pending.isEmpty() || !card.back().isEmpty()) {
      view.summary().done("brought back " + settings, host);
    }

    if (!card.pending().isEmpty()) {
      view.sayLast(
          () -> Remedy.of("%s still lacks some of your settings: %s", host.name(), tryAgain(host)));
    }
    if (!card.unused().isEmpty() && (card.bootFiles().isEmpty() || isRunning(host))) {
      adviseRestart(host, card.unused());
    }
    return card.bootFiles();
  }

  /** Shows short lists, and saves the whole ones. The losses are listed at the end of the run. */
  private void report(ReachedHost host, CardRestorer card, String settings, String file) {
    Progress view = context.view();
    String name = host.label();
    Map<String, List<String>> lists = new LinkedHashMap<>();
    lists.put("%s: %s are back:".formatted(name, settings), card.back());
    lists.put("%s: the new card has its own, which stay:".formatted(name), card.own());
    lists.put(
        "warning: %s: these settings are not restored yet:".formatted(name), card.pendingLines());
    lists.replaceAll((title, lines) -> lines.stream().map(SettingsText::safe).toList());
    lists.forEach(this::list);
    if (!card.pending().isEmpty()) {
      view.say(MessageText.toDo(tryAgain(host)));
    }
    List<String> lost = card.lost();
    lists.put("%s: these settings were not restored:".formatted(name), lost);
    StringBuilder whole = new StringBuilder();
    lists.forEach(
        (title, lines) ->
            Summary.list(title, lines).ifPresent(text -> whole.append(text).append('\n')));
    String place = folder(host).saveReport(file, whole.toString());
    if (!lost.isEmpty()) {
      view.say(
          "warning: %s: some settings were not restored; they are listed in %s"
              .formatted(name, place));
    } else if (lists.values().stream()
        .anyMatch(lines -> SettingsText.fitted(lines).size() < lines.size())) {
      view.say("The whole list is in " + place);
    }
    SettingsText.fitted(lost)
        .forEach(line -> view.summary().lost("on %s, %s".formatted(host.name(), line)));
  }

  private String tryAgain(ReachedHost host) {
    return "the next `up` tries again; to give up on them, delete " + folder(host).pendingPlace();
  }

  private void list(String title, List<String> lines) {
    Summary.list(title, SettingsText.fitted(lines).stream().map(SettingsText::safe).toList())
        .ifPresent(context.view()::say);
  }

  private static boolean isRunning(ReachedHost host) {
    return host.report().runsEtcd() || K3sService.on(host).isPresent();
  }

  private void adviseRestart(ReachedHost host, List<String> names) {
    Remedy command = SystemRequest.of(SystemRequest.Work.RESTART, host.name()).asRemedy();
    context
        .view()
        .sayLast(
            () ->
                Remedy.of(
                    "%s uses %s after a restart: %s",
                    host.name(), SettingsText.joined(names), command));
  }

  /** Restarts a Pi on which nothing runs yet. Any other one is left to `host reboot`. */
  private ReachedHost restart(ReachedHost host, List<String> bootFiles) {
    if (isRunning(host)) {
      adviseRestart(host, bootFiles);
      return host;
    }

    MemberGate.toStop(host).restart();
    context.view().step(host.destination(), "restarting with your boot files", START_TIMEOUT);
    for (Deadline end = Deadline.in(context.clock(), START_TIMEOUT);
        !end.isOver();
        context.clock().sleep(PAUSE)) {
      Optional<ReachedHost> again =
          HostSurvey.poll(context.ssh(), List.of(host.destination()), context.terminal())
              .awaited()
              .filter(now -> !now.report().boot().equals(host.report().boot()));
      if (again.isPresent()) {
        HostSurvey.lockAgain(again.get());
        context.view().idle(host.destination(), "restarted");
        list("%s: it has booted with these, which are back:".formatted(host.label()), bootFiles);
        return again.get();
      }
    }
    throw new HostFailure(
        host.problem(
            "it has not started with the boot files of its old card",
            "switch it off and on. If that does not help, put its card into this machine, and take your lines out of usercfg.txt and cmdline.txt"));
  }
}
