package io.github.etcdbootstrap.owner.up.table;

import static io.github.etcdbootstrap.owner.up.table.FleetJob.onHostsToo;
import static io.github.etcdbootstrap.owner.up.table.SickPi.ANY;
import static io.github.etcdbootstrap.owner.up.table.SickPi.BAD_DISK;
import static io.github.etcdbootstrap.owner.up.table.SickPi.BAD_START;
import static io.github.etcdbootstrap.owner.up.table.SickPi.ETCD_DOWN;
import static io.github.etcdbootstrap.owner.up.table.SickPi.NOT_READY;
import static io.github.etcdbootstrap.owner.up.table.SickPi.ON_AGENT;
import static io.github.etcdbootstrap.owner.up.table.SickPi.ON_SERVER;
import static io.github.etcdbootstrap.owner.up.table.SickPi.ON_TARGET;
import static io.github.etcdbootstrap.owner.up.table.SickPi.READ_ONLY;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.SharedAddress;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.seed.SpareCards;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.hosts.support.Jobs;
import io.github.etcdbootstrap.owner.up.k3s.K3sFleets;
import io.github.etcdbootstrap.owner.up.model.ModelFleet;
import io.github.etcdbootstrap.owner.up.model.ModelFleets;
import io.github.etcdbootstrap.owner.up.model.ModelK3s;
import io.github.etcdbootstrap.owner.up.model.ModelPi;
import io.github.etcdbootstrap.owner.up.model.ModelSystem;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rows of the table: what each job needs, and how to tell that it is done. */
final class FleetJobs {
  static final List<Integer> MEMBERS = List.of(1, 2, 3);
  static final List<Integer> NODES = List.of(1, 2, 3, 4, 7);
  static final String THIRD = "x-k3s-m-3";
  private static final String ADDRESS = "192.168.7.50";
  private static final String SAME_BOOT = "/run/same-boot-";
  private static final String RESTARTS = "/etcd-bootstrap/restarts";
  private static final String OLD_CARD = "/root/old-card";
  private static final String CLIENT_KEY = "/etc/etcd/client-key.pem";
  private static final String CARD_NUMBER = "7".repeat(32);

  /** A working node is only drained while all others are ready. */
  private static final Predicate<SickPi> OTHER_NODE_DOWN = NOT_READY.and(ON_TARGET.negate());

  /** A member that cannot take new files holds up each change of etcd. */
  private static final Predicate<SickPi> MEMBERS_DISK = BAD_DISK.and(ON_SERVER);

  /** A rollout stops at the first server that does not come back. */
  private static final Predicate<SickPi> SERVERS_START = BAD_START.and(ON_SERVER);

  static final FleetJob UP = FleetJob.of("up", "").done(any -> true);

  /** Fetches the seed on a machine that has none. */
  static final FleetJob NEW_LAPTOP =
      FleetJob.of("new-laptop", "root@192.168.7.11")
          .after(fleet -> fleet.onMachine(2))
          .done(any -> true);

  private FleetJobs() {}

  /** Returns a job of the table, the way back from one, or plain `up`. */
  static FleetJob named(String name) {
    return Stream.concat(Stream.of(UP, NEW_LAPTOP), all().stream())
        .flatMap(job -> Stream.concat(Stream.of(job), job.back.stream()))
        .filter(job -> job.toString().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no job " + name));
  }

  static List<FleetJob> all() {
    return Stream.of(machines(), etcd(), k3s(), settingsOfK3s()).flatMap(List::stream).toList();
  }

  private static List<FleetJob> machines() {
    return List.of(
        onHostsToo("reboot-one")
            .stoppedBy(OTHER_NODE_DOWN)
            .after(markBoots("one", "\\d+ \\S+/\\d+ restart"))
            .done(fleet -> hasRestarted(fleet.pi(3), "one")),
        onHostsToo("switch-off")
            .stoppedBy(OTHER_NODE_DOWN)
            .after(markBoots("off", ".*/\\d+ off"))
            .meanwhile(fleet -> fleet.pi(3).switchOn())
            .then(fleet -> fleet.pi(3).switchOn())
            .done(fleet -> hasRestarted(fleet.pi(3), "off")),
        onHostsToo("update")
            .stoppedBy(BAD_START)
            .after(fleet -> fleet.offeredKernel = "6.2-rpi")
            .doneOn(NODES, pi -> pi.system().kernel().equals("6.2-rpi")),
        onHostsToo("replace")
            .stoppedBy(OTHER_NODE_DOWN.or(BAD_DISK.and(ON_TARGET)))
            .after(FleetJobs::markOldCard)
            .leavingPisDown()
            .then(
                fleet ->
                    Optional.of(fleet.pi(3)).filter(ModelPi::staysOff).ifPresent(ModelPi::newCard))
            .done(fleet -> !fleet.pi(3).isOn || !fleet.pi(3).has(OLD_CARD)),
        onHostsToo("reboot-all")
            .stoppedBy(BAD_START.and(READ_ONLY.negate()))
            .after(markBoots("all", "\\d+ \\S+ .+/\\d+ restart"))
            .doneOn(NODES, pi -> hasRestarted(pi, "all")),
        onHostsToo("shutdown")
            .leavingPisDown()
            .interruptingK3s()
            .then(fleet -> NODES.forEach(number -> fleet.pi(number).switchOn()))
            .doneOn(NODES, pi -> !pi.isOn),
        onHostsToo("new-card")
            .stoppedBy(ETCD_DOWN)
            .after(fleet -> copied(fleet).newCard())
            .doneOn(List.of(3), pi -> pi.k3s().isReady()),
        onHostsToo("spare")
            .stoppedBy(ETCD_DOWN)
            .after(FleetJobs::insertSpareCard)
            .done(fleet -> fleet.pi(6).k3s().isReady()),
        onHostsToo("install")
            .stoppedBy(ETCD_DOWN)
            .after(
                fleet -> fleet.pi(6).system().insertImage("x-k3s-m-6", "192.168.7.16", CARD_NUMBER))
            .done(fleet -> fleet.pi(6).member().isHealthy()),
        FleetJob.of("agent-card", "")
            .after(fleet -> fleet.pi(4).newCard())
            .doneOn(List.of(4), pi -> pi.k3s().isReady()),
        FleetJob.of("agent-files", "")
            .after(fleet -> fleet.pi(4).delete("/etc/periodic/hourly/k3s-volumes"))
            .doneOn(List.of(4), pi -> pi.volumes().areCopied()));
  }

  private static List<FleetJob> etcd() {
    return List.of(
        onHostsToo("remove-member")
            .stoppedBy(OTHER_NODE_DOWN.and(ON_SERVER).or(BAD_DISK.and(ON_TARGET)))
            .done(fleet -> !isVoter(fleet, THIRD) && isClean(fleet.pi(3))),
        onHostsToo("restore-survivor")
            .stoppedBy(MEMBERS_DISK)
            .after(fleet -> Stream.of(copied(fleet), fleet.pi(1)).forEach(ModelPi::newCard))
            .interruptingK3s()
            .doneOn(MEMBERS, pi -> pi.member().isHealthy()),
        onHostsToo("restore-backup")
            .stoppedBy(MEMBERS_DISK)
            .withFile("backup.db")
            .after(FleetJobs::saveBackup)
            .interruptingK3s()
            .done(fleet -> fleet.etcd().orElseThrow().withPrefix("state").containsValue("saved")),
        onHostsToo("stolen-pi")
            .stoppedBy(SERVERS_START)
            .after(fleet -> rememberKeys(fleet).pi(3).cutPower())
            .interruptingK3s()
            .done(
                fleet ->
                    !isVoter(fleet, THIRD) && hasNewKeys(fleet.pi(1)) && hasNewKeys(fleet.pi(2))),
        onHostsToo("stolen-laptop")
            .stoppedBy(SERVERS_START)
            .after(FleetJobs::rememberKeys)
            .interruptingK3s()
            .done(fleet -> MEMBERS.stream().map(fleet::pi).allMatch(FleetJobs::hasNewKeys)),
        onHostsToo("remove-cluster")
            .stoppedBy(READ_ONLY)
            .leavingPisDown()
            .interruptingK3s()
            .doneOn(NODES, FleetJobs::isClean),
        onHostsToo("add-member")
            .stoppedBy(ETCD_DOWN)
            .done(fleet -> fleet.pi(5).member().isHealthy()),
        onHostsToo("etcd-version")
            .stoppedBy(MEMBERS_DISK)
            .after(FleetJobs::wantNextEtcd)
            .doneOn(MEMBERS, pi -> pi.member().version().equals("3.5.35")),
        onHostsToo("new-ca")
            .stoppedBy(SERVERS_START)
            .after(FleetJobs::rotateCa)
            .done(fleet -> MEMBERS.stream().map(fleet::pi).allMatch(FleetJobs::hasNewCa)),
        FleetJob.of("new-keys", "")
            .stoppedBy(MEMBERS_DISK)
            .after(fleet -> rememberKeys(fleet).maker(fleet).renew(true))
            .doneOn(MEMBERS, pi -> !pi.read(CLIENT_KEY).equals(pi.read("/root/old-key"))),
        onHostsToo("defrag")
            .stoppedBy(MEMBERS_DISK)
            .after(fleet -> MEMBERS.forEach(number -> fleet.pi(number).member().resize(60_000_000)))
            .doneOn(MEMBERS, pi -> pi.member().bytes() < 30_000_000),
        onHostsToo("alert")
            .withFile("address")
            .after(fleet -> save(fleet, "address", Content.of("/bin/cat\n").bytes()))
            .doneOn(MEMBERS, pi -> pi.read("/etc/etcd/alert").contains("/bin/cat")),
        onHostsToo("new-cluster").doneOn(MEMBERS, pi -> pi.member().isHealthy()));
  }

  private static List<FleetJob> k3s() {
    return List.of(
        onHostsToo("k3s").doneOn(MEMBERS, pi -> pi.k3s().isReady()),
        onHostsToo("k3s-upgrade")
            .stoppedBy(BAD_START)
            .doneOn(NODES, pi -> pi.k3s().version().equals("v1.35.1+k3s1")),
        FleetJob.of("add-server", "root@192.168.7.15 --k3s --yes --k3s-extra-args --debug")
            .stoppedBy(NOT_READY.or(BAD_DISK).and(ON_SERVER))
            .after(
                fleet ->
                    MEMBERS.forEach(
                        number -> K3sFleets.editService(fleet, number, "--secrets-encryption")))
            .done(
                fleet ->
                    fleet
                        .pi(5)
                        .k3s()
                        .arguments()
                        .containsAll(List.of("--secrets-encryption", "--debug"))),
        onHostsToo("add-agent").done(fleet -> fleet.pi(5).k3s().isReady()),
        onHostsToo("remove-agent")
            .stoppedBy(READ_ONLY.and(ON_AGENT))
            .done(fleet -> fleet.etcd().orElseThrow().node("x-k3s-m-4").isEmpty()),
        onHostsToo("volume-copies")
            .after(fleet -> fleet.type("up --volume-copies off").expect(0))
            .doneOn(NODES, pi -> pi.volumes().areCopied()),
        onHostsToo("restore-volume")
            .stoppedBy(BAD_DISK.and(ON_TARGET))
            .done(fleet -> fleet.pi(3).read(ModelFleets.PHOTOS + "/data").equals("tree")),
        FleetJob.of("k3s-certificates", "")
            .stoppedBy(ANY)
            .after(fleet -> NODES.forEach(number -> fleet.pi(number).k3s().expireAt(inDays(55))))
            .doneOn(NODES, pi -> pi.k3s().expiry().isAfter(inDays(300))));
  }

  /** Returns the jobs that can be taken back. */
  private static List<FleetJob> settingsOfK3s() {
    FleetJob noOptions =
        FleetJob.of("no-options", "--k3s --yes --k3s-extra-args ''")
            .stoppedBy(SERVERS_START)
            .doneOn(
                MEMBERS,
                pi ->
                    !pi.read("/etc/init.d/k3s").contains("--")
                        && pi.k3s().arguments().stream()
                            .filter(word -> !word.contains("toleration-seconds=+"))
                            .noneMatch(word -> word.matches("--(disable|kube).*")));
    FleetJob noRegistries =
        FleetJob.of("no-registries", "")
            .stoppedBy(ANY)
            .after(fleet -> fleet.seed().remove(Seed.REGISTRIES))
            .doneOn(NODES, pi -> pi.k3s().registries().isEmpty() && !pi.has(ModelK3s.REGISTRIES));
    FleetJob noAddress =
        FleetJob.of("no-address", "--k3s-address none")
            .stoppedBy(MEMBERS_DISK)
            .doneOn(
                MEMBERS,
                pi -> !pi.has(SharedAddress.K3S_SETTINGS.value()) && !pi.has("/etc/keepalived"));
    return List.of(
        onHostsToo("k3s-options")
            .stoppedBy(SERVERS_START)
            .takenBackBy(noOptions)
            .doneOn(MEMBERS, pi -> pi.k3s().arguments().contains("--disable=runtimes")),
        onHostsToo("registries")
            .stoppedBy(ANY)
            .after(FleetJobs::writeRegistries)
            .takenBackBy(noRegistries)
            .doneOn(NODES, pi -> pi.k3s().registries().contains("mirror")),
        onHostsToo("k3s-address")
            .stoppedBy(BAD_START)
            .takenBackBy(noAddress)
            .doneOn(MEMBERS, pi -> pi.sharedAddress().canHold(ADDRESS)),
        FleetJob.of(
                "bad-option",
                "--k3s --yes --k3s-extra-args " + ModelK3s.AUDIT_OPTION + "/root/audit")
            .after(fleet -> fleet.pi(1).write("/root/audit", ""))
            .byMistake()
            .takenBackBy(noOptions)
            .done(fleet -> false),
        FleetJob.of("bad-registries", "")
            .after(
                fleet -> {
                  writeRegistries(fleet);
                  failWith(fleet.pi(2), ModelK3s.REGISTRIES);
                })
            .byMistake()
            .takenBackBy(noRegistries)
            .done(fleet -> false),
        FleetJob.of("bad-address", "--k3s-address " + ADDRESS)
            .after(fleet -> failWith(fleet.pi(2), SharedAddress.K3S_SETTINGS.value()))
            .byMistake()
            .takenBackBy(noAddress)
            .done(fleet -> false),
        FleetJob.of("card-and-options", "--k3s --yes --k3s-extra-args --disable=runtimes")
            .stoppedBy(SERVERS_START)
            .after(fleet -> copied(fleet).newCard())
            .takenBackBy(noOptions)
            .doneOn(MEMBERS, pi -> pi.k3s().arguments().contains("--disable=runtimes")),
        FleetJob.of("option-of-dead-card", "")
            .after(FleetJobs::loseFileOfOption)
            .byMistake()
            .takenBackBy(noOptions)
            .doneOn(List.of(3), pi -> false));
  }

  private static void failWith(ModelPi pi, String file) {
    pi.k3sFault = self -> self.has(file) ? ModelK3s.Fault.WAITS : ModelK3s.Fault.NONE;
  }

  private static void loseFileOfOption(ModelFleet fleet) {
    MEMBERS.forEach(number -> fleet.pi(number).write("/root/audit", ""));
    fleet
        .type("up --k3s --yes --k3s-extra-args " + ModelK3s.AUDIT_OPTION + "/root/audit")
        .expect(0);
    copied(fleet).newCard();
  }

  private static void writeRegistries(ModelFleet fleet) {
    fleet.seed().replace(Seed.REGISTRIES, Content.of(Jobs.REGISTRIES), Folder.Access.OWNER_ALONE);
  }

  private static Instant inDays(int days) {
    return ModelFleet.START.plus(Duration.ofDays(days));
  }

  /**
   * Marks the present boot of each Pi for a job. The same job skips the Pis that it has finished
   * before an interruption, so then its marks are not renewed.
   *
   * @param note matches the note of this job in etcd, and that of no other job
   */
  private static Consumer<ModelFleet> markBoots(String job, String note) {
    return fleet -> {
      Map<String, Object> keys =
          fleet.etcd().map(etcd -> etcd.withPrefix(RESTARTS)).orElse(Map.of());
      if (!(keys.get(RESTARTS) + "/" + keys.get(RESTARTS + "-kind")).matches(note)) {
        fleet.pis.forEach(pi -> pi.write(SAME_BOOT + job, ""));
      }
    };
  }

  /** With a new card the same command finishes the replacement. */
  private static void markOldCard(ModelFleet fleet) {
    if (fleet.etcd().stream()
        .noneMatch(
            etcd ->
                etcd.withPrefix("/etcd-bootstrap/system/" + fleet.pi(3).name())
                    .toString()
                    .contains("awaiting-card"))) {
      fleet.pi(3).write(OLD_CARD, "");
    }
  }

  private static boolean hasRestarted(ModelPi pi, String job) {
    return pi.isOn && !pi.has(SAME_BOOT + job);
  }

  /** Returns the third Pi just after its volume was copied, so that its card may die. */
  private static ModelPi copied(ModelFleet fleet) {
    fleet.pi(3).volumes().copy(ModelFleets.PHOTOS);
    return fleet.pi(3);
  }

  private static void insertSpareCard(ModelFleet fleet) {
    copied(fleet).cutPower();
    ModelSystem spare = fleet.pi(6).system();
    spare.insertImage("spare-1", "192.168.7.106", CARD_NUMBER);
    new SpareCards(fleet.seed())
        .add(new SpareCards.Card(new MemberName("spare-1"), spare.hostKey(), CARD_NUMBER));
  }

  private static boolean isVoter(ModelFleet fleet, String name) {
    return fleet.etcd().orElseThrow().members().contains(name);
  }

  private static boolean isClean(ModelPi pi) {
    return !pi.has("/etc/etcd") && !pi.k3s().isInstalled();
  }

  private static void saveBackup(ModelFleet fleet) {
    fleet.etcd().orElseThrow().put("state", "saved");
    save(fleet, "backup.db", fleet.pi(1).member().snapshot());
    fleet.etcd().orElseThrow().put("state", "later");
  }

  private static void save(ModelFleet fleet, String name, byte[] bytes) {
    Unchecked.of(() -> Files.write(fleet.home.resolve(name), bytes));
  }

  private static ModelFleet rememberKeys(ModelFleet fleet) {
    for (ModelPi pi : fleet.pis) {
      pi.write("/root/old-ca", pi.member().trusted());
      pi.write("/root/old-key", pi.read(CLIENT_KEY));
      pi.write("/root/old-authority", pi.k3s().authority().orElse(""));
    }
    return fleet;
  }

  private static void rotateCa(ModelFleet fleet) {
    rememberKeys(fleet).maker(fleet).makeNext();
  }

  private static boolean hasNewCa(ModelPi pi) {
    return pi.member().isHealthy() && !pi.member().trusted().contains(pi.read("/root/old-ca"));
  }

  private static boolean hasNewKeys(ModelPi pi) {
    boolean isWithoutK3s = !pi.k3s().isInstalled() && pi.read("/root/old-authority").isEmpty();
    boolean hasNewAuthority =
        pi.k3s().authority().filter(own -> !own.equals(pi.read("/root/old-authority"))).isPresent();
    return hasNewCa(pi) && (isWithoutK3s || hasNewAuthority);
  }

  /** Names the checksum too, which would otherwise be looked up. */
  private static void wantNextEtcd(ModelFleet fleet) {
    String etcd = "3.5.35\n  sha256: {arm64: \"%s\"}".formatted("a".repeat(64));
    fleet
        .seed()
        .replace(
            ClusterSpec.FILE,
            fleet.seed().read(ClusterSpec.FILE).orElseThrow().replace("3.5.33", etcd),
            Folder.Access.ALL);
  }
}
