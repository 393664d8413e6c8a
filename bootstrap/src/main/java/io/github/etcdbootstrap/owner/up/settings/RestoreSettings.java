package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Deadline;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.seed.SettingsFolder;
import io.github.etcdbootstrap.owner.up.gate.MemberGate;
import io.github.etcdbootstrap.owner.up.host.HostReport;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.K3sService;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.Summary;
import io.github.etcdbootstrap.owner.up.host.UpStage;
import io.github.etcdbootstrap.owner.up.k3s.AgentToken;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives a new card what the owner had set on the old one, before etcd and K3s start there. If that
 * fails, the Pi is still repaired, and the next run tries again.
 */
public record RestoreSettings(UpContext context, Clock clock) implements FleetStep {
  /** Packages may be large, and the mirror slow. */
  private static final Duration UNPACK_TIMEOUT = Duration.ofHours(1);

  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final int LONGEST_LINE = 1000;

  @Override
  public StepPlan plan(Fleet fleet) {
    return plan(fleet.hosts(), fleet);
  }

  /** Says what these hosts would get back. */
  public StepPlan plan(List<ReachedHost> hosts, Fleet fleet) {
    List<String> lines = new ArrayList<>();
    for (ReachedHost host : hosts) {
      oldCard(host)
          .map(copy -> bundle(host, copy, isAgents -> Optional.empty()))
          .ifPresent(
              bundle ->
                  lines.add(
                      "%s: bring back your settings of %s%s: %s"
                          .formatted(
                              host.login(),
                              folder(host).day(),
                              folder(host).isStolen() ? ", after asking" : "",
                              bundle.included().isEmpty()
                                  ? "there are none"
                                  : safe(String.join(", ", bundle.included())))));
    }
    return StepPlan.changes(lines, fleet);
  }

  @Override
  public Fleet run(Fleet fleet) {
    return fleet.isFirstPass() ? on(fleet, fleet.hosts(), /* areAgents= */ false) : fleet;
  }

  /**
   * Restores the new cards among the hosts of a fleet, and returns it as it is after any restart.
   *
   * @param members members that can be asked for K3s' tokens
   */
  public Fleet on(Fleet before, List<ReachedHost> members, boolean areAgents) {
    List<ReachedHost> hosts = new ArrayList<>();
    List<HostSurvey.Missing> missing = new ArrayList<>(before.survey().missing());
    int exit = ExitCode.OK;
    for (ReachedHost host : before.hosts()) {
      boolean needsRestart = false;
      try {
        Optional<SettingsCopy> copy = oldCard(host);
        needsRestart =
            copy.isPresent()
                && isAllowed(host)
                && unpack(
                    host,
                    bundle(host, copy.get(), isAgents -> token(members, isAgents, areAgents)));
      } catch (HostFailure e) {
        context
            .view()
            .say(
                new Problem(
                    "your settings have not all come back: " + e.problem().cause(),
                    e.problem().remedy()));
        exit = ExitCode.FAILED;
      }
      try {
        hosts.add(needsRestart ? restart(host) : host);
      } catch (HostFailure e) {
        missing.add(new HostSurvey.Missing(host.destination(), e.problem()));
      }
    }
    HostSurvey after = new HostSurvey(hosts, missing);
    // After a restart the other reports are minutes old, above all their clocks.
    return before.with(hosts.equals(before.hosts()) ? after : after.again()).withExit(exit);
  }

  /** Returns the copy of the card before this one, unless this one has had its turn. */
  private Optional<SettingsCopy> oldCard(ReachedHost host) {
    return host.report().value("settings-id").isPresent()
        ? Optional.empty()
        : folder(host).read().map(SettingsCopy::new);
  }

  private SettingsFolder folder(ReachedHost host) {
    return new SettingsFolder(context.seed().folder(), host.name());
  }

  private static SettingsBundle bundle(
      ReachedHost host, SettingsCopy copy, Function<Boolean, Optional<String>> tokens) {
    return new SettingsBundle(
        copy,
        !Collections.disjoint(copy.lines(SettingsCopy.MAC), host.report().macAddresses()),
        tokens);
  }

  private Optional<String> token(
      List<ReachedHost> members, boolean isAgentToken, boolean isOnAgent) {
    Optional<String> ofServers =
        context.seed().folder().read(Seed.K3S_TOKEN).map(file -> file.text().strip());
    if (!isAgentToken && !isOnAgent) {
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
            .formatted(host.login(), folder.place()));
    if (!context.terminal()) {
      view.say(
          "They were not brought back. To decide, run this on a terminal: "
              + context.line().next());
      return false;
    } else if (view.confirm("Put them on this card?")) {
      return true;
    }
    FetchSettings.giveId(host);
    return false;
  }

  /** Returns true if the Pi has to restart for its boot files. */
  private boolean unpack(ReachedHost host, SettingsBundle bundle) {
    Progress view = context.view();
    view.begin(host.destination(), UpStage.SETTINGS, "bringing back your settings");
    if (host.isBehind(clock.now())) {
      host.setClock(clock.now());
    }
    host.receive(bundle.files());
    HostReport result =
        HostReport.of(
            host.remote()
                .run(UNPACK_TIMEOUT, HostScript.UNPACK_SETTINGS.line(List.of(SettingsRules.NEVER))),
            host.login() + ": they could not be written",
            "check whether its card is full, then run the same command again");
    FetchSettings.giveId(host);
    String day = folder(host).day();
    List<String> missing =
        Stream.concat(result.values("failed").stream(), bundle.leftOut().stream()).toList();
    list("%s: your settings of %s are back:".formatted(host.login(), day), result.values("done"));
    list(
        "%s: the new card has its own, which stay:".formatted(host.login()), result.values("kept"));
    list("warning: %s: these settings are not back:".formatted(host.login()), missing);
    view.summary().done("bringing back your settings of " + day, host);
    missing.forEach(line -> view.summary().lost("on %s, %s".formatted(host.name(), safe(line))));
    return result.value("restart").isPresent();
  }

  private void list(String title, List<String> lines) {
    Summary.list(title, lines.stream().map(RestoreSettings::safe).toList())
        .ifPresent(context.view()::say);
  }

  /** A repository may have a login in its URL. */
  private static String safe(String line) {
    return SafeText.text(line.replaceAll("://[^/\\s]*@", "://…@"), LONGEST_LINE);
  }

  /** Restarts a Pi on which nothing runs yet. Any other one is left to `host reboot`. */
  private ReachedHost restart(ReachedHost host) {
    if (host.report().runsEtcd() || K3sService.on(host).isPresent()) {
      context
          .view()
          .sayLast(
              () ->
                  "%s uses its boot files after a restart: %s"
                      .formatted(
                          host.name(),
                          context
                              .line()
                              .next()
                              .of(SystemRequest.of(SystemRequest.Work.RESTART, host.name()))));
      return host;
    }
    String message = "restarting with your boot files";
    MemberGate.toStop(host).restart();
    context.view().step(host.destination(), message);
    for (Deadline end = Deadline.in(clock, START_TIMEOUT); !end.isOver(); clock.sleep(PAUSE)) {
      for (ReachedHost again :
          HostSurvey.of(
                  context.ssh(),
                  List.of(host.destination()),
                  context.terminal(),
                  context.view(),
                  message)
              .hosts()) {
        if (!again.report().value("boot").equals(host.report().value("boot"))) {
          HostSurvey.lockAgain(again);
          return again;
        }
      }
    }
    throw new HostFailure(
        host.problem(
            "it has not started with the boot files of its old card",
            "switch it off and on. If that does not help, put its card into this machine, and take your lines out of usercfg.txt and cmdline.txt"));
  }
}
