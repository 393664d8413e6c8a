package io.github.etcdbootstrap.owner.command;

import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.command.Subcommand;
import io.github.etcdbootstrap.core.conf.TemplateLint;
import io.github.etcdbootstrap.core.conf.TemplateProtections;
import io.github.etcdbootstrap.core.host.LiveHost;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.pki.SeedLog;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.seed.ExposedSecrets;
import io.github.etcdbootstrap.core.seed.OwnersFile;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedNotHere;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.owner.inventory.ImportedHosts;
import io.github.etcdbootstrap.owner.seed.NewClusterFile;
import io.github.etcdbootstrap.owner.seed.SeedMaker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "init",
    footer = "etcd-bootstrap seed init --cluster k3s-edge --member x-k3s-m-1=192.168.7.11",
    description = {
      "Create a seed: cluster.yml, all certificates, and the founding record.",
      "Another run keeps your files, and adds what is missing or no longer fits."
    })
public final class SeedInitCommand extends Subcommand implements Callable<Integer> {
  @Option(names = "--cluster", paramLabel = "NAME", description = "The name of the cluster.")
  private Optional<String> cluster = Optional.empty();

  @Option(
      names = "--member",
      paramLabel = "NAME=ADDRESS",
      description = "A member's host name and address. Give 1 to 7.")
  private List<String> members = List.of();

  @Option(
      names = "--domain",
      paramLabel = "DOMAIN",
      description = "Call the members NAME.DOMAIN, which must resolve.")
  private Optional<String> domain = Optional.empty();

  @Option(
      names = "--service",
      paramLabel = "NAME",
      description = "A shared name that all server certificates cover.")
  private Optional<String> service = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "FILE",
      description =
          "Read a cluster.yml, or the members from a table, a router's list of"
              + " addresses, /etc/hosts, or an inventory of Ansible, k0sctl or k3sup.")
  private String from;

  /** The earlier name of `--seed`. */
  @Option(names = "--dir", paramLabel = "FOLDER", hidden = true)
  private Optional<String> dir = Optional.empty();

  @Mixin private final EtcdOption etcd = new EtcdOption();
  @Mixin private final AuthorityOptions authority = new AuthorityOptions();

  @Spec private CommandSpec command;

  @Override
  public Integer call() {
    if (options.seed.isPresent() && dir.isPresent()) {
      throw new BadInput("--seed and --dir both name the folder of the seed", "leave --dir out");
    }
    try (Console console = new Console(options)) {
      make(console);
      return ExitCode.OK;
    }
  }

  private void make(Console console) {
    String place = options.seed.or(() -> dir).orElse(CommonOptions.OWNERS_FOLDER);
    if (place.equals(CommonOptions.OWNERS_FOLDER)) {
      SeedNotHere.requireOutsideOfSeed();
    }
    OwnersFolder folder = OwnersFolder.ofSeed(OwnersFolder.typedFor(CommonOptions.SEED, place));
    OwnersFolder keys = authority.folder(folder);
    NextSteps.Started started = NextSteps.Started.of(folder);
    // The certificates of a new seed share one line, so that the whole output fits a screen.
    boolean isBrief = started == NextSteps.Started.NO && !options.verbose;
    List<String> counted = new ArrayList<>();
    List<String> made = new ArrayList<>();
    SeedMaker maker =
        authority.maker(
            folder,
            clock,
            (kind, line) -> {
              made.add(line);
              if (isBrief && kind == SeedLog.Kind.FIRST_ISSUE) {
                counted.add(line);
              } else {
                console.result(line + "\n");
              }
            });
    Optional<Content> file =
        Optional.ofNullable(from).map(path -> OwnersFile.at("--from", path).asSaved());
    Optional<ImportedHosts> imported =
        file.flatMap(text -> ImportedHosts.read(from, text, commandWithoutFile()));
    // Errors name the source that the owner knows: the seed has no cluster.yml yet.
    String source =
        imported.isPresent() || from == null
            ? "cluster.yml as these options make it"
            : "--from " + SafeText.uri(from);
    Optional<Content> whole = file.filter(text -> imported.isEmpty());
    // A file that is no valid cluster.yml must not be said to define the cluster.
    whole.ifPresent(text -> ClusterFile.read(source, text));
    Optional<Content> said = clusterYml(whole, imported, folder);
    imported.ifPresent(hosts -> hosts.notes().forEach(line -> console.result(line + "\n")));
    said.ifPresent(text -> ClusterFile.read(source, text));
    Optional<Content> clusterYml = said.map(text -> etcd.in(source, text));
    // Checks the alert address now, because every host would refuse a wrong one.
    Seed.alert(folder);
    if (clusterYml.isEmpty() && etcd.wanted().isPresent()) {
      setVersion(folder, maker);
    }

    boolean isFromGit = isFromGit(folder, keys);
    ClusterSpec spec = maker.make(clusterYml);
    if (isFromGit) {
      console.warning(
          "%s had only settings, as after a clone from Git, and has got a new CA. A cluster that runs already will not accept it"
              .formatted(folder.place()));
    }
    if (from != null) {
      console.result("the members are " + names(spec) + "\n");
    }
    if (!counted.isEmpty()) {
      console.result("certificates issued for members and clients: %d\n".formatted(counted.size()));
    }
    if (spec.needsNameServer() && !made.isEmpty()) {
      console.note(
          "the members need your name server to find each other. If it will run in this cluster, add `manage-hosts: true` to %s, or each waits for the other after a power cut"
              .formatted(folder.nameOf(ClusterSpec.FILE)));
    }
    authority.warnings(folder).forEach(console::warning);
    TemplateLint.unread(folder).ifPresent(console::warning);
    TemplateProtections.missing(folder, spec, Program.template()).ifPresent(console::note);
    ExposedSecrets.warning(LiveHost.readOnly(), folder.asSeed(), keys.asSeed())
        .ifPresent(console::warning);
    console.result(made.isEmpty() ? "nothing to make: everything exists and fits\n" : "");
    if (!made.isEmpty() || started != NextSteps.Started.YES) {
      boolean key = keys.read(AuthorityOptions.KEY).isPresent();
      console.result(new NextSteps(spec, folder, keys, key, Program.jarPath(), started).text());
    }
  }

  private static boolean isFromGit(OwnersFolder folder, OwnersFolder keys) {
    boolean hasSettings =
        folder.read(".gitignore").isPresent() && folder.read(ClusterSpec.FILE).isPresent();
    boolean hasAuthority =
        folder.read(CertificateFiles.CA).isPresent() || keys.read(AuthorityOptions.KEY).isPresent();
    return hasSettings && !hasAuthority;
  }

  private void setVersion(OwnersFolder folder, SeedMaker maker) {
    Optional<Content> old = folder.read(ClusterSpec.FILE);
    if (old.isEmpty()) {
      return;
    }
    String name = folder.nameOf(ClusterSpec.FILE);
    Content text = etcd.in(name, old.get());
    if (!text.equals(old.get())) {
      // A newer etcd may refuse the certificates.
      maker.plan(ClusterFile.read(name, text), (spec, member) -> true);
      folder.replace(ClusterSpec.FILE, text, Folder.Access.ALL);
      maker.log().accept(name + ": now names etcd " + etcd.wanted().orElseThrow());
    }
  }

  private Remedy commandWithoutFile() {
    List<String> words = new ArrayList<>(List.of("seed init"));
    words.addAll(TypedOptions.options(command, name -> !name.equals("--from")));
    if (cluster.isEmpty()) {
      words.add("--cluster NAME");
    }
    return Remedy.owners(String.join(" ", words));
  }

  private static String names(ClusterSpec spec) {
    return spec.members().stream()
        .map(member -> member.name() + "=" + member.address())
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the new cluster.yml, or nothing if no option describes the cluster.
   *
   * @param whole the file of --from if it is a cluster.yml
   * @param imported the hosts in any other file
   */
  private Optional<Content> clusterYml(
      Optional<Content> whole, Optional<ImportedHosts> imported, OwnersFolder folder) {
    cluster = typed("--cluster", cluster);
    domain = typed("--domain", domain);
    service = typed("--service", service);
    boolean isAny = Stream.of(cluster, domain, service).anyMatch(Optional::isPresent);
    if (whole.isPresent()) {
      if (isAny || !members.isEmpty()) {
        throw new BadInput(
            "--from %s defines the whole cluster, so it cannot be combined with options that do too"
                .formatted(SafeText.uri(from)),
            "use either --from, or --cluster, --member, --domain and --service");
      }
      return whole;
    } else if (imported.isPresent() && !members.isEmpty()) {
      throw new BadInput(
          "--from and --member both name the members", "put them all into " + SafeText.uri(from));
    }
    List<Map.Entry<String, String>> hosts =
        imported.map(ImportedHosts::hosts).orElseGet(() -> TypedMembers.of(members));
    if (!isAny && hosts.isEmpty()) {
      return Optional.empty();
    } else if (cluster.isEmpty() && folder.read(ClusterSpec.FILE).isPresent()) {
      throw alreadyDescribed(folder, hosts);
    } else if (cluster.isEmpty()) {
      throw new BadInput("the cluster has no name", "give it one: --cluster NAME");
    }
    return Optional.of(NewClusterFile.of(cluster.get(), hosts, domain, service));
  }

  private static BadInput alreadyDescribed(
      OwnersFolder folder, List<Map.Entry<String, String>> hosts) {
    String lines =
        hosts.stream()
            .map(host -> SafeText.text("`%s: %s`".formatted(host.getKey(), host.getValue())))
            .collect(Collectors.joining(", "));
    return new BadInput(
        folder.nameOf(ClusterSpec.FILE) + " already exists, and these options do not change it",
        (hosts.isEmpty() ? "edit it" : "write " + lines + " under `members` there")
            + ", then run again without these options");
  }

  private static Optional<String> typed(String option, Optional<String> value) {
    Optional<String> text = value.map(typed -> SavedText.of(option, typed).strip());
    if (text.filter(String::isEmpty).isPresent()) {
      throw new BadInput(option + " is empty", "give a name, or leave the option out");
    }
    return text;
  }
}
