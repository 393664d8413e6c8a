package io.github.etcdbootstrap.owner.up.agent;

import io.github.etcdbootstrap.core.k3s.K3sVersion;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.KubeconfigFile;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.alpine.AlpineInstallation;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.K3sNodes;
import io.github.etcdbootstrap.owner.up.host.MaintenanceRecords;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.UpOutcome;
import io.github.etcdbootstrap.owner.up.k3s.AgentToken;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.k3s.K3sSettings;
import io.github.etcdbootstrap.owner.up.k3s.K3sTrial;
import io.github.etcdbootstrap.owner.up.k3s.NetworkCheck;
import io.github.etcdbootstrap.owner.up.k3s.RegistriesRollout;
import io.github.etcdbootstrap.owner.up.k3s.RenewK3sCertificates;
import io.github.etcdbootstrap.owner.up.login.StolenKeys;
import io.github.etcdbootstrap.owner.up.seed.AgentList;
import io.github.etcdbootstrap.owner.up.seed.MacAddresses;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.settings.FetchSettings;
import io.github.etcdbootstrap.owner.up.settings.RestoreSettings;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.StepPlan;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.volumes.LostVolumes;
import io.github.etcdbootstrap.owner.up.volumes.VolumeBackupSetup;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds K3s agents to the cluster, and repairs those that it has. */
public final class AgentRun {
  private final UpContext context;
  private final UpSeed seed;
  private final Progress view;
  private final AgentList list;
  private final AlpineInstallation alpine;
  private final K3sRequest k3sRequest;

  /**
   * @param alpine installs Alpine on agents that run it from memory
   * @param k3sRequest how K3s is installed
   */
  public AgentRun(UpContext context, AlpineInstallation alpine, K3sRequest k3sRequest) {
    this.context = context;
    this.seed = context.seed();
    this.view = context.view();
    this.list = new AgentList(seed.folder());
    this.alpine = alpine;
    this.k3sRequest = k3sRequest;
  }

  /** Says what {@link #run} would do. */
  public StepPlan plan(List<Destination> added, Fleet fleet) {
    List<ReachedHost> members = fleet.healthy();
    List<Destination> agents = withListed(added);
    Optional<AgentSetup> setup =
        agents.isEmpty() || members.isEmpty() ? Optional.empty() : setup(members);
    if (setup.isEmpty() && !added.isEmpty() && !k3sRequest.isWanted()) {
      return new StepPlan(
          List.of(MessageText.of(noServer())), ExitCode.WRONG_INPUT, Optional.of(fleet));
    }
    // Without a server, K3s is installed first, and then on those that were typed.
    HostSurvey survey =
        HostSurvey.of(context.ssh(), setup.isPresent() ? agents : added, context.terminal(), view);
    check(k3sRequest.line().options(), K3sNodes.ofAny(members))
        .requireGood(survey.hosts().stream().filter(h -> !h.report().isInMemory()).toList());
    List<HostResult> planned =
        HostTasks.map(survey.hosts(), host -> pending(host, change(host, setup, members)));
    MissingAgents missing = new MissingAgents(context, survey.missing(), added);
    StepPlan installed =
        StepPlan.changes(alpine.plan(survey), fleet)
            .and(new RestoreSettings(context, context.clock()).plan(survey.hosts(), fleet))
            .and(new FetchSettings(context, context.clock()).plan(survey.hosts(), fleet));
    return installed.and(
        StepPlan.of(new UpOutcome(missing.wanted(), List.of(), planned, seed.place()), fleet));
  }

  /**
   * Returns the check of the hosts before anything is changed there.
   *
   * @param typed the options of the first K3s servers, if they are installed in the same run
   */
  private AgentCheck check(List<String> typed, K3sNodes nodes) {
    return new AgentCheck(seed.spec(), new NetworkCheck(typed, nodes), context.line().next());
  }

  /** Returns what would change on an agent; empty if nothing. */
  private Optional<String> change(
      ReachedHost host, Optional<AgentSetup> setup, List<ReachedHost> members) {
    RenewK3sCertificates renewal = new RenewK3sCertificates(seed, view, context.clock().now());
    return setup.isEmpty() || host.report().isInMemory()
        ? Optional.of("install the K3s agent")
        : K3sTrial.plan(host)
            .or(() -> setup.get().plan(host))
            .or(() -> renewal.planAgent(host, members))
            .or(() -> RegistriesRollout.of(seed.folder(), view).plan(host));
  }

  private static HostResult pending(ReachedHost host, Optional<String> change) {
    int exit = change.isPresent() ? ExitCode.CHANGES_PENDING : ExitCode.OK;
    String plan = change.orElse("nothing to change");
    return HostResult.of(host, exit, new Message(Message.Kind.RESULT, plan));
  }

  private List<Destination> withListed(List<Destination> added) {
    return Stream.concat(list.all().values().stream(), added.stream()).distinct().toList();
  }

  /** Prepares to set up agents; empty if no K3s server runs that they could join. */
  private Optional<AgentSetup> setup(List<ReachedHost> members) {
    Optional<String> server = server();
    K3sNodes nodes = K3sNodes.of(members.get(0));
    Optional<K3sVersion> version = nodes.oldestVersion();
    Optional<String> token =
        AgentToken.ofAny(members)
            .map(AgentToken::text)
            .or(() -> seed.folder().read(Seed.K3S_TOKEN).map(file -> file.text().strip()));
    return server.isEmpty() || version.isEmpty() || token.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new AgentSetup(
                servers(server.get()),
                token.get(),
                version.get(),
                members.get(0),
                nodes,
                new LostVolumes(seed, allMembers(), view, context.clock(), members),
                k3sRequest,
                view));
  }

  /**
   * Sets up these agents and all that are listed, and returns the exit code.
   *
   * @param members healthy members of the cluster
   */
  public int run(List<Destination> added, List<ReachedHost> members) {
    List<Destination> agents = withListed(added);
    if (agents.isEmpty()) {
      return ExitCode.OK;
    }
    Optional<AgentSetup> prepared = setup(members);
    if (prepared.isEmpty() && added.isEmpty()) {
      return ExitCode.OK;
    } else if (prepared.isEmpty()) {
      view.say(noServer());
      return ExitCode.WRONG_INPUT;
    }
    AgentSetup setup = prepared.get();
    view.begin(agents);
    HostSurvey checked = alpine.on(HostSurvey.of(context.ssh(), agents, context.terminal(), view));
    check(List.of(), setup.nodes()).requireGood(checked.hosts());
    Fleet restored =
        new RestoreSettings(context, context.clock())
            .on(Fleet.unknown().with(checked), members, /* areAgents= */ true);
    HostSurvey survey = restored.survey();
    boolean letsInStolenKeys =
        !new StolenKeys(seed.folder(), view, context.terminal()).removeFrom(survey.hosts());
    survey.hosts().forEach(host -> list.add(host.name(), host.destination()));
    new MacAddresses(seed.folder()).saveAgents(survey.hosts());
    MaintenanceRecords.of(members.get(0)).withReports(survey.hosts(), members.get(0));
    int renewed =
        new RenewK3sCertificates(seed, view, context.clock().now())
            .onAgents(survey.hosts(), setup::hasSettings, members);
    int finished = new K3sTrial(view).finishInterrupted(survey.hosts());
    RegistriesRollout registries = RegistriesRollout.of(seed.folder(), view);
    List<HostResult> results =
        HostTasks.map(
            survey.hosts(),
            host ->
                HostResult.of(
                    host,
                    () -> {
                      if (!host.report().hasK3s()) {
                        K3sSettings.requireReadable(host);
                      }
                      registries.beforeInstallation(host);
                      return setup.run(host);
                    }));
    List<ReachedHost> ready =
        results.stream().filter(HostResult::succeeded).map(HostResult::host).toList();
    int copied =
        new VolumeBackupSetup(seed, allMembers(), view, context.line().next())
            .onNodes(ready, () -> K3sNodes.of(members.get(0)).all());
    int shared = registries.run(ready);
    new FetchSettings(context, context.clock()).from(survey.hosts());
    view.end();
    MissingAgents missing = new MissingAgents(context, survey.missing(), added);
    UpOutcome outcome = new UpOutcome(missing.wanted(), List.of(), results, seed.place());
    outcome.showProblems(view);
    missing.showAdvice();
    if (!results.stream().allMatch(HostResult::succeeded)) {
      view.say(
          "Some agents of K3s need attention. Once that is fixed:\n  " + context.line().next());
    }
    int exit = letsInStolenKeys && outcome.succeeded() ? ExitCode.CHANGES_PENDING : outcome.exit();
    return IntStream.of(exit, renewed, finished, copied, shared, restored.exit())
        .max()
        .orElseThrow();
  }

  private List<Member> allMembers() {
    return seed.spec().orElseThrow().members();
  }

  /** Returns the address in the kubeconfig, which each run keeps at a server that answers. */
  private Optional<String> server() {
    return KubeconfigFile.serverIn(seed.folder());
  }

  /** Returns this URL, and those of all members unless it is that of the address they share. */
  private List<String> servers(String first) {
    if (seed.k3sAddress().filter(a -> first.startsWith("https://" + a + ":")).isPresent()) {
      return List.of(first);
    }
    String port = first.replaceFirst(".*:", "");
    Stream<String> members =
        allMembers().stream()
            .map(member -> "https://%s:%s".formatted(member.address().inUrl(), port));
    return Stream.concat(Stream.of(first), members).distinct().toList();
  }

  private Problem noServer() {
    return new Problem(
        "no K3s server runs yet that an agent could join",
        "install K3s first: " + context.line().next().with("--k3s"));
  }
}
