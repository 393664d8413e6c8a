package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.UpOptions;
import io.github.etcdbootstrap.owner.up.host.Job;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import io.github.etcdbootstrap.owner.up.k3s.K3sRequest;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.volumes.VolumeSettings.Copies;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "up",
    description = {
      "Make or repair the cluster from this machine, over ssh.",
      "It creates the seed here if there is none."
    })
public final class UpCommand extends FleetCommand {
  /**
   * Options that a later command must not repeat, because they are done at once or continued by
   * themselves.
   */
  private static final Set<String> DONE_AT_ONCE =
      Set.of(
          "--seed --cluster --install --alert --alert-file --k3s-address --volume-copies --spare"
              .split(" "));

  @Parameters(
      paramLabel = "[NAME=]USER@HOST",
      description = "A host as ssh knows it; NAME= gives it a new name.")
  private List<String> hosts = List.of();

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The name of a new cluster (default: k3s).")
  private String cluster = DEFAULT_CLUSTER;

  @Option(names = "--no-snapshot", description = "Do not copy the newest snapshot to this machine.")
  private boolean noSnapshot;

  @Option(
      names = "--yes",
      description = "Do not ask before K3s' servers are installed, upgraded or changed.")
  private boolean yes;

  @Option(
      names = "--spare",
      paramLabel = "MEMBER",
      description = "Replace this silent host with a spare card.")
  private Optional<String> spare = Optional.empty();

  @Option(names = "--install", description = "Erase the card and install Alpine, after asking.")
  private boolean install;

  @Option(
      names = "--agent",
      paramLabel = "USER@HOST",
      description = "Add a Pi that only runs pods. Repeatable.")
  private List<String> agents = List.of();

  @Option(
      names = "--volume-copies",
      paramLabel = "WHERE",
      description = "Copy volumes each night: on, elsewhere or off.")
  private Optional<String> copies = Optional.empty();

  @Mixin private final PlanAndWait run = planAndWait;
  @Mixin private final EtcdOption version = etcd;
  @Mixin private final HiddenJobOptions hidden = new HiddenJobOptions();
  @Mixin private final K3sOptions k3s = new K3sOptions();
  @Mixin private final AlertOptions alert = new AlertOptions();
  @Mixin private final AuthorityOptions ca = authority;

  @Override
  public List<Job> jobs() {
    return hidden.jobs(hosts);
  }

  @Override
  public List<String> hosts() {
    return hidden.hosts(hosts);
  }

  @Override
  String cluster() {
    return cluster;
  }

  @Override
  boolean erasesCards() {
    return install;
  }

  @Override
  void check() {
    // Reading the request and the jobs refuses wrong values.
    k3sRequest();
    OptionRules.check(spec.commandLine().getParseResult(), hosts);
    jobs();
  }

  @Override
  UpOptions work() {
    // A plan does not say the address, so nobody has to type it.
    Optional<Content> address =
        planAndWait.planOnly && alert.isAsked() ? Optional.of(Content.of("")) : alert.address();
    UpOptions.SeedEdits edits =
        new UpOptions.SeedEdits(address, k3s.address(), spare, copies.map(UpCommand::copies));
    List<Destination> newAgents = agents.stream().map(Destination::of).toList();
    return new UpOptions(jobs(), yes, k3sRequest(), newAgents, !noSnapshot, edits);
  }

  private static Copies copies(String typed) {
    String cause = "--volume-copies %s: expected %s".formatted(SafeText.text(typed), Copies.WORDS);
    return Copies.read(typed)
        .orElseThrow(
            () -> new BadInput(cause, "type one of these words, such as --volume-copies on"));
  }

  private K3sRequest k3sRequest() {
    return k3s.request(yes, !agents.isEmpty());
  }

  /** Suggests the command of an unfinished job if it can do all that is left, otherwise `up`. */
  @Override
  UnfinishedCommand unfinished() {
    List<Job> jobs = jobs().stream().filter(Job::isRepeated).toList();
    boolean hasQuestion = k3sRequest().isWanted() || jobs.stream().anyMatch(Job::asks);
    Predicate<String> isUnfinished =
        name ->
            name.equals("--yes")
                ? hasQuestion
                : !DONE_AT_ONCE.contains(name) && !HiddenJobOptions.DONE_AT_ONCE.contains(name);
    List<String> unfinished = TypedOptions.options(spec, isUnfinished);
    List<String> ofJob =
        TypedOptions.options(spec, isUnfinished.and(Set.of("--yes", "--plan", "--wait")::contains));
    List<String> spelling = TypedOptions.options(spec, HiddenJobOptions.REPEATED::contains);
    return jobs.size() == 1
            && hosts().isEmpty()
            && unfinished.size() == ofJob.size() + spelling.size()
        ? new UnfinishedCommand(Optional.of(jobs.get(0)), ofJob)
        : new UnfinishedCommand(Optional.empty(), unfinished);
  }
}
