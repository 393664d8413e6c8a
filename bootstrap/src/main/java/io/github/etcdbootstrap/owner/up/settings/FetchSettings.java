package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.RandomBytes;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.seed.SettingsFolder;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.Summary;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import io.github.etcdbootstrap.owner.up.step.Changes;
import io.github.etcdbootstrap.owner.up.step.Fleet;
import io.github.etcdbootstrap.owner.up.step.FleetStep;
import io.github.etcdbootstrap.owner.up.step.HostRole;
import io.github.etcdbootstrap.owner.up.step.UpContext;
import io.github.etcdbootstrap.owner.up.system.SystemRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Copies the owner's part of each Pi to this machine. A failure is only a warning, and the last
 * copy stays.
 */
public record FetchSettings(UpContext context) implements FleetStep {
  /** A card gets an ID once it has the settings of the card before it, or if there was none. */
  private static final HostPath CARD_ID = HostPath.of("/etc/etcd-bootstrap/settings-id");

  private static final int ID_BYTES = 8;

  private static final String OUT_OF_DATE = "the copy of your settings may be out of date";

  /** The settings that a host has now, and its last copy. */
  private record Found(
      ReachedHost host,
      SettingsCopy copy,
      Optional<SettingsCopy> last,
      ListedPaths paths,
      Fingerprint fingerprint) {
    boolean isChanged() {
      return !last.equals(Optional.of(copy));
    }
  }

  @Override
  public Changes changes(Fleet fleet) {
    return changes(fleet, true);
  }

  /** Fetches the settings again after restarts, which prove that the Pis boot with them. */
  public Changes afterRestarts(Fleet fleet) {
    return changes(fleet, false);
  }

  private Changes changes(Fleet fleet, boolean warns) {
    // A card that is failing is worth a copy, but a host that was refused stays untouched.
    List<ReachedHost> hosts =
        fleet.all().stream()
            .filter(
                host ->
                    fleet.succeeded().contains(host)
                        || fleet.usable(HostRole.AGENT).contains(host)
                        || host.report().settingsId().isPresent())
            .toList();
    Set<ReachedHost> unknown = Collections.synchronizedSet(new HashSet<>());
    List<Found> found = read(hosts, warns ? context.view()::say : said -> {}, unknown);
    if (warns) {
      nameAbsentPaths(found, fleet);
    }
    return Changes.NONE
        .thenRun(() -> save(found, unknown))
        .describedAs(lines(hosts, found, unknown));
  }

  private static List<String> lines(
      List<ReachedHost> hosts, List<Found> found, Set<ReachedHost> unknown) {
    Map<ReachedHost, String> lines = new HashMap<>();
    unknown.forEach(host -> lines.put(host, toFetch(host)));
    found.stream()
        .filter(Found::isChanged)
        .forEach(
            one ->
                lines.put(one.host(), toFetch(one.host()) + one.copy().changesSince(one.last())));
    return hosts.stream().filter(lines::containsKey).map(lines::get).toList();
  }

  private static String toFetch(ReachedHost host) {
    return host.label() + ": fetch your settings";
  }

  private void save(List<Found> found, Set<ReachedHost> unknown) {
    // A saved request may be why a Pi did not answer, such as one for a share that hangs.
    unknown.forEach(host -> folder(host).saveFingerprint(""));
    for (Found one : found) {
      try {
        SettingsCopy saved = one.isChanged() ? save(one) : one.copy();
        folder(one.host())
            .saveFingerprint(one.fingerprint().text(basis(one.host(), one.paths(), saved)));
      } catch (HostFailure e) {
        warn(OUT_OF_DATE, e.problem());
      }
    }
  }

  /**
   * Reads all hosts at once, except new cards that have yet to get their settings.
   *
   * @param unknown gets the hosts that cannot be read, from several threads
   */
  private List<Found> read(
      List<ReachedHost> hosts, Consumer<String> warnings, Set<ReachedHost> unknown) {
    List<ReachedHost> installed =
        hosts.stream()
            .filter(host -> !host.report().isInMemory() && host.identity().root())
            .toList();
    ListedPaths paths;
    try {
      paths = ListedPaths.of(context.seed().folder(), warnings);
    } catch (BadInput e) {
      e.problems().forEach(problem -> warn("no settings were fetched", problem));
      return List.of();
    }
    List<Optional<Found>> found =
        HostTasks.map(
            installed,
            host -> {
              try {
                return read(host, paths);
              } catch (HostFailure e) {
                warn(OUT_OF_DATE, e.problem());
                unknown.add(host);
                return Optional.empty();
              }
            });
    return found.stream().flatMap(Optional::stream).toList();
  }

  private void warn(String what, Problem why) {
    context.view().warning("%s: %s".formatted(what, why.cause()), why.remedy());
  }

  private Optional<Found> read(ReachedHost host, ListedPaths paths) {
    Optional<SettingsCopy> last = folder(host).read().map(SettingsCopy::new);
    Optional<Fingerprint> known =
        last.flatMap(
            copy -> Fingerprint.parse(folder(host).fingerprint(), basis(host, paths, copy)));
    CardSurvey card = CardSurvey.of(host, known.map(Fingerprint::requests).orElse(""));
    Optional<String> id = card.id();
    if (id.isEmpty() && last.filter(copy -> !copy.isOf(card)).isPresent()) {
      return Optional.empty();
    } else if (known.isPresent()
        && last.get().card().equals(id)
        && known.get().matches(host, card)) {
      return Optional.of(new Found(host, last.get(), last, paths, known.get()));
    }
    CopyMaker maker = new CopyMaker(host, card, paths, HostsLines.of(context.seed(), host), last);
    SettingsCopy copy = maker.make(id.flatMap(folder(host)::pending).orElse(Set.of()));
    return Optional.of(new Found(host, copy, last, paths, maker.fingerprint()));
  }

  /** Describes all besides the card that decides what the copy after this one has. */
  private String basis(ReachedHost host, ListedPaths paths, SettingsCopy copy) {
    Map<String, Object> sums = new TreeMap<>();
    copy.parts().forEach((name, content) -> sums.put(name, content.sum()));
    return List.of(
            context.program().jar().sum(),
            paths,
            HostsLines.of(context.seed(), host),
            host.report().macAddresses(),
            copy.card().flatMap(folder(host)::pending),
            sums)
        .toString();
  }

  /** Names the listed paths that no Pi has. While one has not answered, that is unknown. */
  private void nameAbsentPaths(List<Found> found, Fleet fleet) {
    if (found.isEmpty() || found.size() < fleet.hosts().size() + fleet.survey().missing().size()) {
      return;
    }
    OwnersFolder seed = context.seed().folder();
    List<SettingsFolder> answered = found.stream().map(one -> folder(one.host())).toList();
    Stream<SettingsCopy> ofAgents =
        SettingsFolder.all(seed).stream()
            .filter(folder -> answered.stream().noneMatch(one -> one.host().equals(folder.host())))
            .flatMap(folder -> folder.read().map(SettingsCopy::new).stream());
    List<String> absent = new ArrayList<>(ListedPaths.of(seed, said -> {}).listed());
    Stream.concat(found.stream().map(Found::copy), ofAgents)
        .forEach(copy -> absent.removeAll(copy.exactLines(SettingsCopy.LISTED)));
    for (String path : absent) {
      boolean wasThere =
          SettingsFolder.copies(seed, Optional.empty())
              .anyMatch(
                  parts -> new SettingsCopy(parts).exactLines(SettingsCopy.LISTED).contains(path));
      String reason = wasThere ? "no Pi has it any more" : "no Pi has it";
      String remedy =
          wasThere
              ? "put it back on its Pi, or delete that line"
              : "correct that line, or delete it";
      context.view().say(ListedPaths.warning(seed, path, reason, remedy));
    }
  }

  private SettingsCopy save(Found found) {
    ReachedHost host = found.host();
    SettingsFolder folder = folder(host);
    Optional<String> known = found.copy().card();
    String id = known.orElseGet(FetchSettings::newId);
    if (known.isEmpty()) {
      giveId(host, id);
    }
    SettingsCopy copy = found.copy().with(SettingsCopy.CARD, List.of(id));
    boolean isOtherCard = found.last().filter(old -> !old.card().equals(copy.card())).isPresent();
    folder.save(copy.parts(), isOtherCard, context.clock().now());
    context.view().summary().done("backed up your settings", host);
    if (isOtherCard && known.isPresent() && folder.pending(id).isEmpty()) {
      warn(
          host.label(),
          new Problem(
              "another machine has set up its new card, which may lack your settings",
              "compare it with the copy of its old card in " + folder.oldCardPlace()));
    } else if (isOtherCard) {
      String what = known.isPresent() ? "the settings of its old card" : "its earlier settings";
      context
          .view()
          .say("%s: %s are kept in %s".formatted(host.label(), what, folder.oldCardPlace()));
    }
    nameUnkept(found);
    return copy;
  }

  /** Names what a new card would lack, unless an earlier run has. */
  private void nameUnkept(Found found) {
    List<String> lines = new ArrayList<>(found.copy().lines(SettingsCopy.NOT_KEPT));
    found.last().ifPresent(last -> lines.removeAll(last.lines(SettingsCopy.NOT_KEPT)));
    ReachedHost host = found.host();
    Summary.list(
            "%s: these are left out of your listed folders:".formatted(host.label()),
            SettingsText.fitted(lines.stream().filter(FileCollector::isNoLoss).toList()))
        .ifPresent(context.view()::say);
    lines.removeIf(FileCollector::isNoLoss);
    if (lines.isEmpty()) {
      return;
    }
    List<String> shown = new ArrayList<>(SettingsText.fitted(lines));
    if (lines.stream().anyMatch(line -> line.endsWith(UnkeptChanges.NOT_LISTED))) {
      shown.add(
          "do: to keep a path, add it as a line to "
              + context.seed().folder().nameOf(ListedPaths.FILE));
    }
    if (lines.stream().anyMatch(LeftOut::isNotBooted)) {
      Remedy restart = SystemRequest.of(SystemRequest.Work.RESTART, host.name()).asRemedy();
      shown.add("do: to keep the boot files: " + context.view().printer().text(restart));
    }
    shown.add("The whole list is in %s/%s".formatted(folder(host).place(), SettingsCopy.NOT_KEPT));
    Summary.list("warning: %s: a new card would lack these changes:".formatted(host.label()), shown)
        .ifPresent(context.view()::say);
  }

  static String newId() {
    return RandomBytes.hex(ID_BYTES);
  }

  static void giveId(ReachedHost host, String id) {
    host.receive(List.of(new NodeFile(CARD_ID, Content.of(id + "\n"), Ownership.root(0644))));
  }

  private SettingsFolder folder(ReachedHost host) {
    return new SettingsFolder(context.seed().folder(), host.name());
  }
}
