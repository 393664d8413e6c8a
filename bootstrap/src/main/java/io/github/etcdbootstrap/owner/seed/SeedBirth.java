package io.github.etcdbootstrap.owner.seed;

import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.RandomBytes;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Creates the birth of a cluster in a seed on its owner's machine, as long as no host can have run
 * with that seed.
 */
public final class SeedBirth {
  private static final String AUTHOR = "seed-init";
  private static final int SUFFIX_BYTES = 4;

  private static final String NOT_CREATED =
      ": not created, because this seed had certificates before, so the cluster may be running"
          + " already; the first run on a host will create or record it";

  private final OwnersFolder folder;
  private final Clock clock;
  private final Consumer<String> log;
  private Optional<String> created = Optional.empty();

  SeedBirth(OwnersFolder folder, Clock clock, Consumer<String> log) {
    this.folder = folder;
    this.clock = clock;
    this.log = log;
  }

  /** Returns the token of the birth that this object has created; empty if it was there before. */
  public Optional<String> created() {
    return created;
  }

  boolean exists() {
    return folder.read(Birth.FILE).isPresent() || !isUnused();
  }

  private boolean isUnused() {
    return folder.asSeed().list(Seed.MARKS).isEmpty();
  }

  /**
   * Warns about members that were added after the birth was created. Where hosts have their own
   * copies of the seed, such a member cannot help to start the cluster.
   */
  void warnAboutLaterMembers(ClusterSpec spec) {
    Optional<Birth> birth = read();
    List<String> later =
        spec.members().stream()
            .map(Member::name)
            .filter(name -> birth.filter(b -> b.founder(name).isEmpty()).isPresent())
            .map(MemberName::value)
            .toList();
    if (isUnused() && !later.isEmpty()) {
      log.accept(
          "%s was created before %s joined cluster.yml;"
                  .formatted(folder.nameOf(Birth.FILE), String.join(", ", later))
              + " if no host has ever run with this seed, delete this file before the first one"
              + " does");
    }
  }

  /**
   * Creates the birth for a seed whose owner wrote cluster.yml, unless the cluster may be running.
   */
  void createUnless(boolean mayRun, ClusterSpec spec) {
    if (mayRun) {
      log.accept(folder.nameOf(Birth.FILE) + NOT_CREATED);
    } else {
      create(spec);
    }
  }

  /**
   * Creates the birth before this folder has a cluster.yml, so that no host can use it as a seed
   * yet and create a birth of its own.
   */
  public void create(ClusterSpec spec) {
    Birth birth = Birth.of(spec, RandomBytes.hex(SUFFIX_BYTES), clock.now().toString(), AUTHOR);
    if (folder.add(Birth.FILE, birth.toContent(), Folder.Access.ALL)) {
      created = Optional.of(birth.token());
      log.accept(
          folder.nameOf(Birth.FILE)
              + ": the founding record (delete this file if the cluster is running already)");
    } else if (read().filter(existing -> existing.matches(spec)).isEmpty()) {
      throw new BadInput(
          folder.nameOf(Birth.FILE) + " was created for other members",
          "delete it if no host has ever run with this seed, then run again");
    }
  }

  /**
   * Creates the birth after the caller has checked that no host has run. Where marks show that a
   * host may have begun, nothing is changed.
   */
  public void createForNewHosts(ClusterSpec spec) {
    if (isUnused()) {
      create(spec);
    }
  }

  private Optional<Birth> read() {
    return folder.read(Birth.FILE).map(content -> Birth.read(folder.nameOf(Birth.FILE), content));
  }
}
