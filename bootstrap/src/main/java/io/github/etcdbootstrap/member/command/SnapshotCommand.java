package io.github.etcdbootstrap.member.command;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.command.CommonOptions;
import io.github.etcdbootstrap.core.command.Console;
import io.github.etcdbootstrap.core.k3s.SavedTokens;
import io.github.etcdbootstrap.core.message.MembersTable;
import io.github.etcdbootstrap.core.message.Table;
import io.github.etcdbootstrap.core.model.DatabaseState;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.TimeFormat;
import io.github.etcdbootstrap.member.plan.DatabaseContent;
import io.github.etcdbootstrap.member.plan.SavedSnapshot;
import io.github.etcdbootstrap.member.plan.Session;
import io.github.etcdbootstrap.member.wiring.Sessions;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Saves, lists and checks the snapshots on this host, with the script that cron also runs. On the
 * owner's machine it leaves that to {@link OverSsh}.
 */
@Command(
    name = "snapshot",
    description = "Save, list and check snapshots, which are backups of the cluster.")
public final class SnapshotCommand extends MemberCommand {
  /** The snapshots of all hosts, as `list` prints them on the owner's machine. */
  public interface Listing {
    String text();

    JsonObject json();

    /** Returns the reasons why the list may be incomplete. */
    List<Remedy> warnings();

    /** Returns false if nothing was found, but some hosts could not be asked. */
    boolean isKnown();
  }

  /** The same commands on the owner's machine. */
  public interface OverSsh {
    void save(Console console);

    Listing list();

    /** Checks a file or a snapshot from the list; the newest one if none is named. */
    void check(Optional<String> file, Console console);
  }

  /** Returns nothing on a member's host, and if there is no seed. */
  private final BiFunction<CommonOptions, Host.Identity, Optional<OverSsh>> overSsh;

  public SnapshotCommand(BiFunction<CommonOptions, Host.Identity, Optional<OverSsh>> overSsh) {
    this.overSsh = overSsh;
  }

  private Optional<OverSsh> overSsh() {
    return overSsh.apply(options, sessions.machine());
  }

  @Command(
      description = {
        "Save a snapshot now, and keep it until you delete it.",
        "On your own machine it is saved in the folder snapshots of the seed."
      })
  int save() {
    Optional<OverSsh> remote = overSsh();
    if (remote.isPresent()) {
      return withConsole(remote.get()::save);
    }
    return withSession(
        (session, console) -> {
          Host host = session.world().host();
          HostPath file = HostPath.of(host.runScript(Layout.SNAPSHOT_SCRIPT, "save").get(0));
          console.result(describe(file, DatabaseContent.ofSnapshot(host, file)));
        });
  }

  @Command(
      description = {
        "List the snapshots, the newest first.",
        "On your own machine: those on all Pis and in the seed. On a Pi: its own."
      })
  int list(@Option(names = "--json", description = "Print them as JSON.") boolean json) {
    Optional<Listing> listing = overSsh().map(OverSsh::list);
    if (listing.isPresent()) {
      try (MemberConsole console = new MemberConsole(options)) {
        listing.get().warnings().forEach(console::warning);
        if (json) {
          console.json(listing.get().json());
        } else {
          console.result(listing.get().text());
        }
        return listing.get().isKnown() ? ExitCode.OK : ExitCode.FAILED;
      }
    }
    return withSession(
        (session, console) -> {
          List<SavedSnapshot> all = SavedSnapshot.all(session.world().host());
          if (json) {
            List<JsonObject> snapshots = all.stream().map(SnapshotCommand::json).toList();
            console.json(Json.object("snapshots", snapshots));
          } else if (all.isEmpty()) {
            console.result("there is no snapshot in " + Layout.SNAPSHOTS + "\n");
          } else {
            List<String> head = List.of("FILE", "TAKEN", "SIZE", "K3S TOKEN");
            console.result(Table.of(head, all.stream().map(SnapshotCommand::row).toList()));
          }
        });
  }

  private static JsonObject json(SavedSnapshot snapshot) {
    return Json.object(
        "file", snapshot.file().value(),
        "taken", snapshot.written().when().truncatedTo(ChronoUnit.SECONDS).toString(),
        "bytes", snapshot.written().bytes(),
        "k3sToken", snapshot.token());
  }

  private static List<String> row(SavedSnapshot snapshot) {
    return List.of(
        snapshot.file().value(),
        TimeFormat.utc(snapshot.written().when()),
        MembersTable.size(snapshot.written().bytes()),
        snapshot.token() ? "yes" : "");
  }

  @Command(description = "Check a snapshot: what is in it, and whether it can be restored.")
  int check(
      @Parameters(arity = "0..1", paramLabel = "FILE", description = "Default: the newest.")
          String file) {
    Optional<OverSsh> remote = overSsh();
    if (remote.isPresent()) {
      return withConsole(console -> remote.get().check(Optional.ofNullable(file), console));
    }
    return withSession(
        (session, console) -> {
          Host host = session.world().host();
          HostPath named = HostPath.of(file == null ? newest(host) : Program.absolute(file));
          DatabaseContent content = DatabaseContent.ofSnapshot(host, named);
          console.result(describe(named, content));
          DatabaseState state = content.state();
          state.notes().forEach(note -> console.result("  " + note + "\n"));
          NodeConfig config = session.config();
          state
              .obstacle(named.value(), config.spec().version(), config.quota())
              .ifPresent(
                  problem -> {
                    throw new HostFailure(problem);
                  });
          if (!content.encrypted().isEmpty()) {
            console.result(
                "  " + SavedTokens.describe(session.world(), named, content.encrypted()) + "\n");
          }
        });
  }

  private int withSession(BiConsumer<Session, MemberConsole> work) {
    return withConsole(
        console -> work.accept(sessions.open(request(), Sessions.Purpose.LOOK, console), console));
  }

  private int withConsole(Consumer<MemberConsole> work) {
    try (MemberConsole console = new MemberConsole(options)) {
      work.accept(console);
      return ExitCode.OK;
    }
  }

  private static String newest(Host host) {
    return SavedSnapshot.all(host).stream()
        .findFirst()
        .map(snapshot -> snapshot.file().value())
        .orElseThrow(
            () ->
                new BadInput(
                    "there is no snapshot in " + Layout.SNAPSHOTS,
                    Remedy.program("snapshot save").after("save one: ")));
  }

  private static String describe(HostPath file, DatabaseContent content) {
    return "%s %s: %s%s\n"
        .formatted(
            SafeText.text(file.value()),
            content.proved()
                ? "is intact"
                : "can be read, but has no checksum that proves it complete",
            content.words(),
            content.ofK3s() ? ", with K3s' own keys" : "");
  }
}
