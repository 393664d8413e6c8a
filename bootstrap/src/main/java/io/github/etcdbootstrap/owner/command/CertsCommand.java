package io.github.etcdbootstrap.owner.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.host.LiveHost;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.message.Table;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.HostPlacement;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.pki.CertificateList;
import io.github.etcdbootstrap.core.pki.HostCertificates;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.ExposedSecrets;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.seed.SeedCertificates;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.command.MemberCommand;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.LiveSessions;
import io.github.etcdbootstrap.member.wiring.Sessions;
import io.github.etcdbootstrap.owner.up.host.HostResult;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.SeedRevision;
import io.github.etcdbootstrap.owner.up.seed.SeedSync;
import io.github.etcdbootstrap.owner.up.stolen.OldKeys;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "certs", description = "Check and renew certificates, or replace their CA.")
public final class CertsCommand extends MemberCommand {

  @Command(
      description = {
        "Show the certificates of a seed, or those that are installed on this Pi.",
        "Succeeds only if all of them are valid and none expires soon. With --verbose also who"
            + " issued them, and whom they cover."
      })
  int check(
      @Option(names = "--json", description = "Print them as JSON.") boolean json,
      @Option(
              names = "--within",
              paramLabel = "TIME",
              converter = AuthorityOptions.Days.class,
              defaultValue = "30d",
              description = "Certificates that expire within this time fail (default: 30d).")
          Duration within) {
    try (Console console = new Console(options)) {
      Optional<String> place = options.seed.or(LiveSessions::ownersSeed);
      CertificateList listing =
          place.isPresent() ? ofSeed(sessions.seed(place, console), console) : ofHost(console);
      listing.warnings().forEach(console::warning);
      CertificateReport table = new CertificateReport(listing.rows(), within, clock.now());
      if (json) {
        console.json(table.json());
      } else {
        console.result(table.text(options.verbose));
      }
      return table.isGood() ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  private CertificateList ofSeed(Seed seed, Console console) {
    new AuthorityOptions().misplacedKey(options.ownersSeed()).ifPresent(console::warning);
    Seed authority = new AuthorityOptions().folder(options.ownersSeed()).asSeed();
    ExposedSecrets.warning(LiveHost.readOnly(), seed, authority).ifPresent(console::warning);
    ClusterSpec spec = LiveSessions.clusterSpec(seed);
    CertificateList listing = new CertificateList(seed, clock);
    for (Member self : spec.members()) {
      CertificateFiles files = SeedCertificates.toCreate(seed, spec, self.name());
      listing.add(
          new HostCertificates(
              spec,
              self,
              SeedCertificates.endpoints(seed, spec, self, files, HostPlacement.MACHINE),
              files));
    }
    return listing;
  }

  private CertificateList ofHost(Console console) {
    Session session = sessions.open(request(), Sessions.Purpose.LOOK, console);
    // The folder /etc/etcd is checked in the same way as a seed.
    return new CertificateList(OwnersFolder.at(Layout.ETC.value()), clock)
        .add(HostCertificates.of(session.config()));
  }

  @Command(
      description = {
        "Renew all certificates of a seed, on the machine that has the CA's key.",
        "The seed is that of --seed, or the folder seed here. Each host installs them at its next"
            + " run; etcd is restarted only for a new CA certificate."
      })
  int renew(
      @Option(names = "--new-keys", description = "Make new keys too.") boolean newKeys,
      @Mixin AuthorityOptions authority) {
    try (Console console = new Console(options)) {
      OwnersFolder folder = options.ownersSeed();
      new SeedSync(folder).recordCertificates();
      boolean authorityToo =
          authority
              .maker(folder, clock, (kind, line) -> console.result(line + "\n"))
              .renew(newKeys);
      authority.warnings(folder).forEach(console::warning);
      String restart =
          authorityToo
              ? "etcd restarts once, because the CA's own certificate has changed."
              : "etcd does not restart for this.";
      boolean madeByUp = folder.read(SeedRevision.FILE).isPresent();
      console.result(
          madeByUp
              ? Remedy.of(
                  """

                  Next, on this machine: %s
                  It installs them on one host at a time, and checks that etcd uses them.
                  %s
                  """,
                  Remedy.owners("up" + authority.caArgument()), restart)
              : Remedy.of(
                  """

                  Next: run %s with this seed on one host at a time.
                  It installs them, and checks that etcd uses them.
                  %s
                  If you copy this seed to a stick for that, leave out birth.yml.
                  """,
                  Remedy.PROGRAM, restart));
      return ExitCode.OK;
    }
  }

  @Command(
      description = {
        "Create a new CA for a seed, and new keys and certificates for all members.",
        "They are saved in the folder next of the seed. The next `up` switches the cluster to them"
            + " while it runs."
      })
  int rotate(@Mixin AuthorityOptions authority) {
    try (Console console = new Console(options)) {
      OwnersFolder folder = options.ownersSeed();
      OwnersFolder keys = authority.folder(folder);
      authority.requireEncryptionToo(keys);
      authority.maker(folder, clock, (kind, line) -> console.result(line + "\n")).makeNext();
      authority.exposed(folder, keys).ifPresent(console::warning);
      console.result(
          Remedy.of(
              """

              Next, on this machine: %s
              It switches the members to the new CA in three steps, while the cluster runs. The old
              keys give access to the cluster until the last step is done.
              """,
              Remedy.owners("up" + authority.caArgument())));
      return ExitCode.OK;
    }
  }

  @Command(
      footer = "etcd-bootstrap certs refused old-seed",
      description = {
        "Check that no member accepts the keys in a folder any more, such as those of a stolen card."
      })
  int refused(
      @Parameters(paramLabel = "FOLDER", description = "A copy of the seed with these keys.")
          String folder) {
    try (Console console = new Console(options)) {
      Optional<OwnersCluster> remote = OwnersCluster.of(options, sessions.machine(), clock);
      if (remote.isPresent()) {
        return refusedOverSsh(remote.get(), OwnersFolder.at(folder), console);
      }
      Session session = sessions.open(request(), Sessions.Purpose.LOOK, console);
      RefusedKeys keys = RefusedKeys.in(folder, session);
      console.result(keys.text());
      return keys.areRefused() ? ExitCode.OK : ExitCode.FAILED;
    }
  }

  /** Lets a Pi offer the keys: members refuse even a valid peer key from any other address. */
  private static int refusedOverSsh(OwnersCluster cluster, OwnersFolder folder, Console console) {
    List<String> answers = new CopyOnWriteArrayList<>();
    HostResult ended =
        cluster.withMembers(
            (members, view) -> {
              OldKeys keys = new OldKeys(folder, cluster.spec(), view);
              ReachedHost host = keys.bestOf(cluster.requireAny(members));
              return keys.offer(host, new OutputListener(answers::add, line -> {}));
            });
    if (answers.isEmpty()) {
      throw new HostFailure(
          ended.host().problem(ended.reason(), "fix that, then run the same command again"));
    }
    answers.forEach(line -> console.result(line + "\n"));
    return ended.succeeded() ? ExitCode.OK : ExitCode.FAILED;
  }

  /**
   * Formats certificates as a table with their problems, or as JSON.
   *
   * @param within certificates that expire within this time are not good
   */
  private record CertificateReport(List<CertificateList.Row> rows, Duration within, Instant now) {
    private static final List<String> HEAD =
        List.of("FILE", "FOR", "EXPIRES", "DAYS LEFT", "STATE", "ISSUER", "USAGES", "COVERS");

    boolean isGood() {
      return rows.stream().allMatch(this::isGood);
    }

    private boolean isGood(CertificateList.Row row) {
      return row.isGoodFor(within, now);
    }

    /**
     * @param isWide true to include who issued each certificate, what it may be used for, and whom
     *     it covers
     */
    Remedy text(boolean isWide) {
      List<String> head = isWide ? HEAD : HEAD.subList(0, HEAD.indexOf("ISSUER"));
      List<Remedy> bad =
          rows.stream()
              .flatMap(row -> row.problems().stream())
              .distinct()
              .map(why -> MessageText.withRemedy("bad: " + why.cause(), why.remedy()).then("\n"))
              .toList();
      return Remedy.join("", bad)
          .after(
              Table.of(
                  head, rows.stream().map(row -> cells(row).subList(0, head.size())).toList()));
    }

    private List<String> cells(CertificateList.Row row) {
      return row.certificate()
          .map(
              said ->
                  List.of(
                      row.file(),
                      row.use(),
                      LocalDate.ofInstant(said.to(), ZoneOffset.UTC).toString(),
                      Long.toString(said.daysLeft(now)),
                      !row.problems().isEmpty() ? "bad" : isGood(row) ? "good" : "expires soon",
                      SafeText.text(said.issuer()),
                      String.join(" ", said.usages()),
                      SafeText.text(String.join(" ", said.hosts()), 200)))
          .orElse(List.of(row.file(), row.use(), "", "", "bad", "", "", ""));
    }

    JsonObject json() {
      return Json.object(
          "certificates", rows.stream().map(this::json).toList(),
          "good", isGood());
    }

    private JsonObject json(CertificateList.Row row) {
      JsonObject one = Json.object("file", row.file(), "use", row.use(), "good", isGood(row));
      row.certificate().ifPresent(said -> one.asMap().putAll(json(said).asMap()));
      List<String> problems = row.problems().stream().map(Problem::cause).toList();
      one.asMap().putAll(Json.object("problems", problems).asMap());
      return one;
    }

    private JsonObject json(CertificateList.Details said) {
      return Json.object(
          "subject", said.subject(),
          "issuer", said.issuer(),
          "hosts", said.hosts(),
          "usages", said.usages(),
          "from", said.from().toString(),
          "to", said.to().toString(),
          "daysLeft", said.daysLeft(now));
    }
  }
}
