package io.github.etcdbootstrap.owner.bake;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.BootFiles;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.World;
import io.github.etcdbootstrap.core.text.YamlString;
import io.github.etcdbootstrap.member.change.Change;
import io.github.etcdbootstrap.member.change.FileChange;
import io.github.etcdbootstrap.member.change.KeptCopy;
import io.github.etcdbootstrap.member.facts.ClockCheck;
import io.github.etcdbootstrap.member.facts.Facts;
import io.github.etcdbootstrap.member.plan.DesiredState;
import io.github.etcdbootstrap.member.plan.HostChanges;
import io.github.etcdbootstrap.member.plan.PrivateSeed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files that a card needs so that its machine runs this program at every boot, without the
 * Internet. Everything else is created by the run of the first boot, as on any host.
 *
 * @param world the card, and the seed that it is baked from
 * @param program this program
 */
record BakedFiles(
    World world, Facts facts, NodeConfig config, BakeRequest request, BootFiles program) {
  private static final Set<String> NO_NAME = Set.of("", "localhost", "localhost.localdomain");

  /** Returns the changes that add what the card lacks. */
  List<Change> changes() {
    DesiredState card =
        new DesiredState(config, List.of(), files(), DesiredState.links(config.release()));
    List<Change> changes = new ArrayList<>(HostChanges.ofCard(facts, card));
    // The program was replaced before this, because an older one may not understand the inventory.
    if (request.isNamed()) {
      PrivateSeed.update(facts, seedFiles()).ifPresent(changes::add);
    }
    String script = Layout.BOOT_SCRIPT.value();
    if (!facts.file(Layout.BOOT_LINK).target().equals(Optional.of(script))) {
      changes.add(new FileChange.SwitchLink(Layout.BOOT_LINK, script));
    }
    return changes;
  }

  /** Returns the files of this program and its settings. */
  List<NodeFile> files() {
    List<NodeFile> files = new ArrayList<>();
    if (!hasProgram()) {
      files.add(new NodeFile(Layout.JAR, program.jar(), DesiredState.TEXT));
    }
    files.add(new NodeFile(Layout.LAUNCHER, program.launcher(), DesiredState.PROGRAM));
    files.add(new NodeFile(Layout.AT_BOOT, program.atBoot(), DesiredState.PROGRAM));
    files.add(new NodeFile(Layout.BOOT_SCRIPT, program.bootScript(), DesiredState.PROGRAM));
    files.add(text(Layout.BOOT_CONF, bootConf()));
    if (!keepsSetting()) {
      files.add(text(Layout.SEED_SETTING, seedSetting()));
    }
    // chronyd starts before the run of the first boot.
    files.addAll(DesiredState.chrony(facts).missing());
    // A name that the owner has chosen stays.
    if (request.isNamed() && NO_NAME.contains(facts.identity().hostname())) {
      files.add(text(Layout.HOSTNAME, config.self().name() + "\n"));
    }
    return files;
  }

  /** Returns the card's own seed, with the inventory last: the seed is used once that is there. */
  private List<NodeFile> seedFiles() {
    Seed seed = world.seed();
    Stream<NodeFile> earlierBirths =
        seed.names().stream()
            .filter(Birth::isEarlierFile)
            .map(name -> seedFile(name, seed.read(name).orElseThrow()));
    return Stream.concat(
            earlierBirths,
            KeptCopy.wanted(Layout.PRIVATE_SEED, facts.seed(), Optional.empty()).stream())
        .toList();
  }

  private static NodeFile seedFile(String name, Content content) {
    return new NodeFile(Layout.PRIVATE_SEED.child(name), content, KeptCopy.FILE);
  }

  /**
   * Returns whether the card keeps its setting for the place of the seed. It does if the owner
   * wrote the setting, unless an option says otherwise.
   */
  boolean keepsSetting() {
    FileState there = facts.file(Layout.SEED_SETTING);
    return !request.isNamed()
        && request.seedPlace().isEmpty()
        && there.is(FileState.Kind.FILE)
        && !there.startsWith(Layout.BAKED_HEADER);
  }

  private String seedSetting() {
    String place =
        request.isNamed()
            ? Layout.PRIVATE_SEED.value()
            : request.seedPlace().orElse(BakeRequest.STICK);
    return Layout.BAKED_HEADER
        + ": where this host finds its seed.\nseed: "
        + YamlString.of(place)
        + "\n";
  }

  private String bootConf() {
    // A card with a seed of its own never sees the marks in this one.
    Facts.SeedFacts seed = facts.seed();
    Instant earliest =
        ClockCheck.earliest(facts, seed.birth(), request.isNamed() ? List.of() : seed.marks());
    // Rounded up to the next whole second, so that the time is never too early.
    Instant second = Instant.ofEpochSecond(earliest.plusNanos(999_999_999).getEpochSecond());
    return program
        .bootConf()
        .text()
        .replace("@EARLIEST@", Long.toString(second.getEpochSecond()))
        .replace("@EARLIEST_IN_WORDS@", second.toString());
  }

  private static NodeFile text(HostPath path, String text) {
    return new NodeFile(path, Content.of(text), DesiredState.TEXT);
  }

  /** Compares checksums: the program is too large to be part of the facts. */
  private boolean hasProgram() {
    String jar = Layout.JAR.name();
    Sha256 there = world.host().checksums(Layout.JAR.parent(), List.of(jar)).get(jar);
    return program.jar().sum().equals(there);
  }
}
