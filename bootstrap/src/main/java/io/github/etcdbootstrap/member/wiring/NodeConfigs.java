package io.github.etcdbootstrap.member.wiring;

import io.github.etcdbootstrap.core.conf.ConfNames;
import io.github.etcdbootstrap.core.conf.ConfRules;
import io.github.etcdbootstrap.core.conf.Placeholders;
import io.github.etcdbootstrap.core.conf.TemplateLint;
import io.github.etcdbootstrap.core.conf.TemplateNotes;
import io.github.etcdbootstrap.core.conf.TemplateProtections;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.Endpoints;
import io.github.etcdbootstrap.core.model.EtcdUpgrade;
import io.github.etcdbootstrap.core.model.HostPlacement;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Release;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.model.VersionNotes;
import io.github.etcdbootstrap.core.pki.PemFile;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.InputProblems;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlReader;
import io.github.etcdbootstrap.member.plan.ConfYml;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the configuration that the seed's files describe for each member. */
public final class NodeConfigs {
  private static final String TUNING = "tuning";

  private final Seed seed;
  private final ClusterSpec spec;
  private final Host host;
  private final List<String> warnings;
  private final HostPlacement site;
  private VersionNotes versionNotes = VersionNotes.NONE;
  private TemplateNotes templateNotes = TemplateNotes.NONE;

  /**
   * Creates configurations for members on this machine.
   *
   * @param warnings receives warnings about the owner's files
   */
  public NodeConfigs(Seed seed, ClusterSpec spec, Host host, List<String> warnings) {
    this(seed, spec, host, warnings, HostPlacement.MACHINE);
  }

  public NodeConfigs(
      Seed seed, ClusterSpec spec, Host host, List<String> warnings, HostPlacement site) {
    this.seed = seed;
    this.spec = spec;
    this.host = host;
    this.warnings = warnings;
    this.site = site;
  }

  /**
   * Returns the configuration of a member, without the owner's settings if they are wrong. Empty if
   * the release or the certificates cannot be used.
   */
  public Optional<NodeConfig> of(Member self, InputProblems problems) {
    Optional<Release> release = problems.collect(this::release);
    Optional<CertificateFiles> files =
        problems.collect(() -> SeedCertificates.of(seed, spec, self.name()));
    if (release.isEmpty() || files.isEmpty()) {
      return Optional.empty();
    }
    return problems
        .collect(() -> SeedCertificates.endpoints(seed, spec, self, files.get(), site))
        .map(endpoints -> config(self, release.get(), files.get(), endpoints))
        .map(
            config -> problems.collect(() -> config.withSettings(settings(config))).orElse(config));
  }

  /** Returns the notes on the template of the last configuration. */
  public TemplateNotes templateNotes() {
    return templateNotes;
  }

  /** Returns the notes on the etcd version of the last configuration. */
  public VersionNotes versionNotes() {
    return versionNotes;
  }

  /**
   * Returns a configuration with only what all members have in common. No certificates are needed.
   */
  public Optional<NodeConfig> ofAnyMember(InputProblems problems) {
    Member first = spec.members().get(0);
    CertificateFiles names = new CertificateFiles(first.name() + ".pem", "server.pem");
    Endpoints endpoints = Endpoints.of(spec, first, false, site);
    return problems.collect(this::release).map(r -> config(first, r, names, endpoints));
  }

  private NodeConfig config(
      Member self, Release release, CertificateFiles certificates, Endpoints endpoints) {
    return new NodeConfig(spec, self, endpoints, release, certificates, List.of(), site.root());
  }

  private Release release() {
    Architecture architecture =
        host.identity()
            .architecture()
            .orElseThrow(
                () ->
                    new BadInput(
                        "etcd is not released for " + host.identity().machine(),
                        "it needs arm64 or amd64: on a Pi 3, 4 or 5, install Alpine's aarch64 image"));
    String tarball = Release.nameOf(spec.version(), architecture) + ".tar.gz";
    PinnedReleases pinned = PinnedReleases.load();
    Optional<URI> tarballInSeed = seed.uriOf(tarball);
    boolean installed = !host.list(Layout.RELEASES.child("v" + spec.version())).isEmpty();
    if (tarballInSeed.isEmpty() && !installed) {
      unusedRelease(tarball).ifPresent(warnings::add);
    }
    Release release = pinned.of(spec, architecture, tarballInSeed);
    EtcdUpgrade upgrade = EtcdUpgrade.from(spec.version(), pinned::newestOf);
    versionNotes =
        VersionNotes.of(spec.version(), spec.members().size(), upgrade.goal(), stepsOf(upgrade));
    return release;
  }

  /**
   * A host's own copy of cluster.yml must not be edited: the next run with the seed overwrites it.
   */
  private Remedy stepsOf(EtcdUpgrade upgrade) {
    if (seed.isOnCard()) {
      return Remedies.upgradeEtcd(upgrade);
    }
    return Remedy.of(upgrade.firstEdit() + " in " + seed.nameOf(ClusterSpec.FILE) + upgrade.rest());
  }

  /**
   * Describes a file in the seed that looks like the release but cannot be used: another version,
   * or a `.tar` that a browser has unpacked, whose checksum is not known.
   */
  private Optional<String> unusedRelease(String tarball) {
    return seed.names().stream()
        .filter(name -> name.startsWith("etcd-v"))
        .min(Comparator.comparing(name -> !tarball.startsWith(name)))
        .map(
            name ->
                seed.nameOf(name)
                    + " is not used: this host needs "
                    + tarball
                    + (tarball.startsWith(name) ? ", as it is before a browser unpacks it" : ""));
  }

  /**
   * Returns the owner's settings for etcd: those of the template, overridden by `tuning` in
   * cluster.yml.
   *
   * @throws BadInput with the file and line of each problem
   */
  private List<Setting> settings(NodeConfig config) {
    Map<String, Setting> settings = new LinkedHashMap<>();
    template(config).forEach(s -> settings.put(s.key(), s));
    spec.tuning().forEach(s -> settings.put(s.key(), s));
    settings.replaceAll((key, setting) -> site.withHostPaths(setting));
    // Settings can also conflict with the other file, the built-in template or etcd's defaults.
    BadInput.throwIfAny(
        ConfRules.checkComplete(settings.values()).stream()
            .map(v -> new Problem(place(v.keys()) + " " + v.what(), v.remedy()))
            .toList());
    return ConfNames.withNamesOf(
        spec.version(), VersionNotes.withChecks(spec.version(), List.copyOf(settings.values())));
  }

  private List<Setting> template(NodeConfig config) {
    Optional<Content> owners = seed.read(Seed.TEMPLATE);
    TemplateLint.unread(seed).ifPresent(warnings::add);
    String source = owners.isPresent() ? seed.nameOf(Seed.TEMPLATE) : Seed.TEMPLATE;
    Content template = owners.orElseGet(Program::template);
    TemplateLint linted =
        TemplateLint.lint(
            source,
            SavedText.of(source, template.bytes()),
            Placeholders.of(spec, config.self()),
            ConfYml.owned(config),
            spec.version(),
            new PemFile(
                    "server certificate", seed.read(config.certificates().server()).orElseThrow())
                .isEcdsa());
    warnings.addAll(linted.warnings());
    templateNotes =
        TemplateNotes.of(linted, TemplateProtections.missing(seed, spec, Program.template()));
    return linted.settings();
  }

  private String place(List<String> keys) {
    Stream<Yaml.Mapping> tuning =
        mapping(ClusterSpec.FILE)
            .map(top -> top.entries().get(TUNING))
            .filter(Yaml.Mapping.class::isInstance)
            .map(Yaml.Mapping.class::cast);
    return Stream.concat(
            tuning.flatMap(top -> lines(ClusterSpec.FILE, top, TUNING + ".", keys)),
            mapping(Seed.TEMPLATE).flatMap(top -> lines(Seed.TEMPLATE, top, "", keys)))
        .findFirst()
        .orElse(Seed.TEMPLATE + ": `" + keys.get(0) + "`");
  }

  private Stream<Yaml.Mapping> mapping(String file) {
    String source = seed.nameOf(file);
    return seed.read(file).stream().map(text -> YamlReader.readMapping(source, text.bytes()));
  }

  private Stream<String> lines(String file, Yaml.Mapping in, String prefix, List<String> keys) {
    return keys.stream()
        .filter(in.entries()::containsKey)
        .map(key -> "%s:%d: `%s`".formatted(seed.nameOf(file), in.lineOf(key), prefix + key));
  }
}
