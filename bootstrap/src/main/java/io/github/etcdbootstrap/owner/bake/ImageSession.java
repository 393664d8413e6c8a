package io.github.etcdbootstrap.owner.bake;

import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.pki.CertificateCheck;
import io.github.etcdbootstrap.core.pki.MisplacedCaKey;
import io.github.etcdbootstrap.core.port.Certificates;
import io.github.etcdbootstrap.core.port.Cluster;
import io.github.etcdbootstrap.core.port.ClusterDisplay;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.RefusedChange;
import io.github.etcdbootstrap.core.port.Report;
import io.github.etcdbootstrap.core.port.RunOptions;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.program.SystemClock;
import io.github.etcdbootstrap.core.release.ReleaseDownload;
import io.github.etcdbootstrap.core.seed.FilesForUp;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.Reader;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FirstStartChange;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.facts.Observer;
import io.github.etcdbootstrap.member.plan.DesiredState;
import io.github.etcdbootstrap.member.plan.Preflight;
import io.github.etcdbootstrap.member.wiring.LiveSessions;
import io.github.etcdbootstrap.member.wiring.NodeConfigs;
import io.github.etcdbootstrap.member.wiring.Sessions;
import io.github.etcdbootstrap.owner.seed.SeedChecksums;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A run of `bake`. It works on a card whose machine is off, and asks no other member. */
public record ImageSession(
    BakeRequest request, World world, NodeConfig config, BootFiles program, List<String> warnings) {
  /** Opens a card. Throws everything that is wrong with the card and the seed together. */
  public static ImageSession open(
      BakeRequest request, Optional<String> place, Sessions sessions, Report report) {
    ImageHost host = new ImageHost(request.root(), new SystemClock().earliest());

    InputProblems wrongs = new InputProblems();
    List<String> warnings = new ArrayList<>();
    wrongs.add(host.problems());
    Optional<Seed> seed = wrongs.collect(() -> seed(sessions, place, report));
    Optional<NodeConfig> config =
        seed.flatMap(s -> config(request, s, host, warnings, wrongs)).filter(c -> wrongs.isEmpty());
    Optional<Content> jar = wrongs.collect(sessions::jar);
    if (!wrongs.isEmpty()) {
      throw wrongs.asBadInput();
    }
    return new ImageSession(
        request,
        world(host, seed.orElseThrow(), request.isNamed(), report),
        config.orElseThrow(),
        Program.bootFiles(jar.orElseThrow()),
        warnings);
  }

  /**
   * Adds what the card lacks.
   *
   * @return the result, as a line for the owner
   * @throws RefusedChange if the card belongs to a member already
   */
  public String run() {
    Observer observer = new Observer(world, config, RunOptions.NONE);
    Facts facts = observer.observe();
    warn(facts);
    new ImageRefusals(world.host(), facts, config, request.isNamed())
        .first()
        .ifPresent(
            refusal -> {
              throw new RefusedChange(refusal);
            });
    checkFirstBoot(facts);
    if (request.isNamed() && facts.seed().birth().isEmpty()) {
      apply(birthOfAllCards(facts));
      facts = observer.observe();
    }
    List<Change> changes = files(facts).changes();
    changes.forEach(this::apply);
    if (config.release().isSumInferred()) {
      // Installing etcd may have added its checksum to cluster.yml, which the card has a copy of.
      files(observer.observe()).changes().forEach(this::apply);
    }
    return (changes.isEmpty() ? "nothing to change: " : "") + describeResult(facts);
  }

  private void warn(Facts facts) {
    warnings.forEach(world.report()::warning);
    facts.certificates().warnings().forEach(world.report()::warning);
    if (files(facts).keepsSetting()) {
      world
          .report()
          .warning(
              Layout.SEED_SETTING
                  + " on this card was not written by bake, and stays: it says where the seed is"
                  + " (to change that, add --seed-place FOLDER)");
    }
  }

  private BakedFiles files(Facts facts) {
    return new BakedFiles(world, facts, config, request, program);
  }

  /**
   * Checks now what the run of the first boot will check: that it can write everything that it has
   * to.
   */
  private void checkFirstBoot(Facts facts) {
    DesiredState desired =
        request.isNamed()
            ? DesiredState.of(config, facts, Program.serviceFiles())
            : DesiredState.ofAnyMember(config, facts, Program.serviceFiles());
    List<NodeFile> files = new ArrayList<>(desired.files());
    files.addAll(files(facts).files());
    Preflight.checkImage(
        facts, new DesiredState(config, desired.folders(), files, desired.links()));
  }

  /**
   * Returns the change that creates the cluster's birth in the seed. All cards that are baked from
   * this seed get the same one, before any of them boots.
   */
  private Change birthOfAllCards(Facts facts) {
    Facts.Draws draws = facts.draws();
    String self = config.self().name().value();
    return FirstStartChange.DrawBirth.ofNewCluster(
        facts.seed().place(),
        Birth.of(config.spec(), draws.tokenSuffix(), draws.when(), self),
        draws.installId(),
        config.spec().cluster());
  }

  private void apply(Change change) {
    world.report().applying(change);
    change.apply(world);
  }

  private String describeResult(Facts facts) {
    String cluster = config.spec().cluster();
    if (request.isNamed()) {
      return "%s is baked for %s of %s; when it boots it needs only its peers%n"
          .formatted(request.root(), config.self().name(), cluster);
    }
    String place =
        files(facts).keepsSetting()
            ? "that its " + Layout.SEED_SETTING + " names"
            : "in " + request.seedPlace().orElse(BakeRequest.STICK);
    return "%s is baked for any member of %s; when it boots it needs that member's address and the"
            .formatted(request.root(), cluster)
        + " seed %s%n".formatted(place);
  }

  /**
   * Opens the seed. If this machine is a node itself, the copy that it keeps is not used, because
   * it may be old.
   */
  private static Seed seed(Sessions sessions, Optional<String> place, Report report) {
    Seed seed = sessions.seed(place, report);
    if (seed.missingSeed().isPresent()) {
      throw new BadInput(seed.missingSeed().get(), "bake from the seed itself: --seed FOLDER");
    }
    return seed;
  }

  private static Optional<NodeConfig> config(
      BakeRequest request, Seed seed, ImageHost host, List<String> warnings, InputProblems wrongs) {
    Optional<ClusterSpec> spec = wrongs.collect(() -> LiveSessions.clusterSpec(seed));
    if (spec.isEmpty() || host.identity().architecture().isEmpty()) {
      return Optional.empty();
    }
    NodeConfigs configs = new NodeConfigs(seed, spec.get(), host, warnings);
    Optional<NodeConfig> config =
        request.name().isEmpty()
            ? configs.ofAnyMember(wrongs)
            : wrongs
                .collect(() -> member(spec.get(), request.name().get()))
                .flatMap(self -> configs.of(self, wrongs));
    MisplacedCaKey.in(seed)
        .map(key -> key.problem(OwnersFolder.at(seed.place() + "-ca")))
        .ifPresent(problem -> warnings.add(RemedyPrinter.PLAIN.text(problem.inOneLine())));
    FilesForUp.warning(seed).ifPresent(warnings::add);
    warnings.addAll(configs.templateNotes().first());
    configs
        .versionNotes()
        .summary()
        .ifPresent(
            words -> warnings.add("etcd " + Program.printer(Reader.BAKED_CARD, "").text(words)));
    return config;
  }

  private static Member member(ClusterSpec spec, String name) {
    for (Member member : spec.members()) {
      if (member.name().matchesHostname(name)) {
        return member;
      }
    }
    throw new BadInput(
        "--name %s is not a member in %s".formatted(SafeText.text(name), ClusterSpec.FILE),
        "name one of its members: "
            + spec.members().stream().map(m -> m.name().value()).collect(Collectors.joining(", ")));
  }

  private static World world(ImageHost host, Seed seed, boolean named, Report report) {
    Certificates notAsked = (config, depth) -> new Certificates.Verdict(List.of(), List.of());
    return new World(
        host,
        switchedOff(Cluster.class),
        switchedOff(ClusterDisplay.class),
        seed,
        new ReleaseDownload(report)
            .onPublishedSum((architecture, sum) -> saveSum(seed, architecture, sum, report)),
        named ? new CertificateCheck(seed, new SystemClock()) : notAsked,
        report,
        new SystemClock());
  }

  private static void saveSum(Seed seed, Architecture architecture, Sha256 sum, Report report) {
    if (seed.writable()) {
      new SeedChecksums(OwnersFolder.at(seed.place())).add(architecture, sum);
    } else {
      report.warning(
          "%s cannot be written; for Pis without Internet, add that checksum as `etcd.sha256.%s`"
              .formatted(seed.nameOf(ClusterSpec.FILE), architecture));
    }
  }

  /**
   * Returns a cluster in which nobody answers, because the machine is off. Any attempt to change it
   * would be a bug.
   */
  private static <T> T switchedOff(Class<T> port) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {port},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "pages" ->
                      ((List<?>) arguments[0]).stream().map(ImageSession::silent).toList();
                  case "expect" -> null;
                  case "presentedCertificate", "ownDataVersion" -> Optional.empty();
                  default -> throw new UnsupportedOperationException(method.getName());
                }));
  }

  private static Cluster.PeerPage silent(Object member) {
    String why = "nobody is asked about a card";
    return new Cluster.PeerPage(
        (Member) member, Cluster.PeerPage.Answer.SILENT, Optional.empty(), why);
  }
}
