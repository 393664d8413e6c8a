package io.github.etcdbootstrap.owner.up.volumes;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.port.Clock;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.StepFailure;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings a volume back to an earlier day while K3s runs. The pods that use it are deleted after
 * that: their controllers start others, which find the restored folder.
 *
 * @param members all members, in the order of the inventory
 * @param readers the members and agents that answer
 * @param host the node with the volume
 * @param server a server of K3s
 */
record EarlierVolume(
    UpSeed seed,
    List<Member> members,
    List<K3sNode> nodes,
    CopyReaders readers,
    ReachedHost host,
    ReachedHost server,
    LocalVolume volume,
    Progress view,
    Clock clock) {
  private static final Duration SHORT = Duration.ofMinutes(2);

  /** A pod that uses the volume. */
  private record Pod(String name, boolean hasController) {}

  /** A copy, with the stores and the list of the node that made it. */
  private record Offer(NodeStores stores, CopyList list, VolumeCopy copy) {}

  /**
   * Restores the volume after a question, and returns false if that is not answered with yes.
   *
   * @param node the node on the host
   * @param day the day of the copy; empty for the newest good one
   * @param yes answers the question for the copy that was asked for, but for no other
   */
  boolean restore(K3sNode node, Optional<LocalDate> day, boolean yes) {
    List<Offer> offers = offers(node, day);
    requireDisk(node, offers.get(0).list);
    List<Pod> pods = pods();
    Optional<Pod> alone = pods.stream().filter(pod -> !pod.hasController).findFirst();
    if (alone.isPresent()) {
      throw refusal(
          "the pod %s uses %s, and nothing would start it again"
              .formatted(alone.get().name, volume.claim()),
          "delete it, run the same command again, and then start it");
    }
    if (day.isPresent() && offers.size() > 1) {
      view.say(
          "note: an earlier volume of this claim has a copy of that day too; answer no to be offered it");
    }
    for (Offer offer : offers) {
      Optional<String> doubt =
          day.isPresent() && offer.copy.isComplete() ? Optional.empty() : doubt(offer, node);
      view.say(describe(offer.copy, pods));
      doubt.ifPresent(why -> view.say("warning: %s: %s".formatted(volume.claim(), why)));
      if (yes && doubt.isEmpty() || view.confirm("Restore it?")) {
        restore(offer, pods);
        return true;
      }
    }
    if (yes) {
      throw refusal(
          "nothing was restored, since --yes does not accept this copy",
          "answer on a terminal; or, if it is complete, ask for it by its day: --from "
              + offers.get(0).copy.day());
    }
    return false;
  }

  private static StepFailure refusal(String cause, String remedy) {
    return new StepFailure(ExitCode.REFUSED, MessageText.of(new Problem(cause, remedy)))
        .cancelling();
  }

  /**
   * Returns the best copy of each volume that the claim has had, beginning with the present one. A
   * claim that was made again may have had its earlier volume on another node.
   */
  private List<Offer> offers(K3sNode node, Optional<LocalDate> day) {
    Predicate<Offer> fits = offer -> day.map(offer.copy.day()::equals).orElse(offer.copy.isGood());
    List<String> failures = new ArrayList<>();
    List<Offer> all = new ArrayList<>(copiesOf(node.name(), host, failures));
    for (String other : new VolumeKeys(seed.folder()).nodes().toList()) {
      // On the chosen day, a new and empty volume may have been copied too.
      if (!other.equals(node.name()) && (day.isPresent() || all.stream().noneMatch(fits))) {
        all.addAll(copiesOfOther(other, failures));
      }
    }
    Map<String, Offer> best = new LinkedHashMap<>();
    all.stream()
        .filter(fits)
        .sorted(Comparator.comparing(offer -> !offer.copy.isOf(volume)))
        .forEach(offer -> best.putIfAbsent(offer.copy.name(), offer));
    Optional<Problem> unread = new VolumeKeys(seed.folder()).lacking(nodes);
    if (best.isEmpty() && unread.isPresent()) {
      throw new HostFailure(unread.get());
    }
    unread.ifPresent(problem -> view.warning(problem.cause(), problem.remedy()));
    if (best.isEmpty()) {
      throw notFound(day, all, failures);
    }
    return List.copyOf(best.values());
  }

  /** A Pi that cannot list another node's copies does not keep the others from being offered. */
  private List<Offer> copiesOfOther(String node, List<String> failures) {
    try {
      return copiesOf(node, readers.of(node), failures);
    } catch (HostFailure e) {
      failures.add(e.problem().cause());
      view.say("warning: " + e.problem().cause());
      return List.of();
    }
  }

  /** Lists a node's copies on the reader, so that the volume's host gets no password for that. */
  private List<Offer> copiesOf(String node, ReachedHost reader, List<String> failures) {
    NodeStores stores = new NodeStores(seed, members, reader, node, view);
    CopyList list = stores.list(readers.members());
    if (!list.failed().isEmpty() && !failures.contains(list.failures())) {
      failures.add(list.failures());
      view.say("warning: %s: %s".formatted(reader.label(), list.failures()));
    }
    return list.ranked(copy -> copy.isOf(volume.claim()) || copy.isOf(volume), clock.now()).stream()
        .map(copy -> new Offer(stores.on(host), list, copy))
        .toList();
  }

  private RuntimeException notFound(
      Optional<LocalDate> day, List<Offer> all, List<String> failures) {
    String what =
        day.map(date -> "copy of %s from %s".formatted(volume.claim(), date))
            .orElse("good copy of " + volume.claim());
    String days =
        all.stream()
            .map(offer -> offer.copy.day())
            .distinct()
            .sorted(Comparator.reverseOrder())
            .map(LocalDate::toString)
            .collect(Collectors.joining(", "));
    String choose = "choose one of these days: " + days;
    return failures.isEmpty()
        ? new BadInput(
            "there is no " + what,
            all.isEmpty()
                ? Remedy.of(
                    "nothing can be restored; to make a first copy now: %s",
                    Remedy.owners("volume copy"))
                : Remedy.of(choose))
        : new HostFailure(
            "the stores that answer have no " + what,
            "switch on the others, then run the same command again"
                + (all.isEmpty() ? "" : "; or " + choose));
  }

  private void requireDisk(K3sNode node, CopyList list) {
    Optional<String> disk = new VolumeDisks(seed.folder(), node).of(volume, list, clock.now());
    if (new VolumeFolders(host)
        .lacking(List.of(volume)).stream()
            .anyMatch(
                gap ->
                    (gap.isMissing() || gap.isUnmounted()) && gap.absentDisk(disk).isPresent())) {
      throw new HostFailure(
          host.problem(
              "%s seems to be on a disk that is not mounted: %s"
                  .formatted(volume.claim(), volume.folder()),
              "mount it, or create that folder on the card. Then run the same command again"));
    }
  }

  /** Returns why a copy may not be what the owner means by the newest one. */
  private Optional<String> doubt(Offer offer, K3sNode node) {
    Instant now = clock.now();
    return offer.copy.isOf(volume)
        ? offer.list.doubt(offer.copy, offer.list.reported(node, volume, now), now)
        : Optional.of("this is not a copy of its present volume");
  }

  private String describe(VolumeCopy copy, List<Pod> pods) {
    return "%s: %s will be %s%s%s. What is there now is kept beside it.%s"
        .formatted(
            host.label(),
            volume.claim(),
            copy.words(clock.now()),
            copy.isOf(volume) ? "" : ", before the claim was deleted and made again",
            copy.caution(),
            replaced(pods));
  }

  /** Restores a copy, or after another question an older one of the same volume. */
  private void restore(Offer offer, List<Pod> pods) {
    Instant now = clock.now();
    List<VolumeCopy> older =
        offer.list.ranked(
            copy ->
                copy.name().equals(offer.copy.name())
                    && copy.isOf(offer.copy.claim())
                    && copy.isGood()
                    && copy.taken().isBefore(offer.copy.taken()),
            now);
    List<VolumeCopy> copies = Stream.concat(Stream.of(offer.copy), older.stream()).toList();
    Optional<String> failure =
        offer.stores.restore(volume, offer.list, copies, Optional.empty(), now);
    if (failure.isPresent()) {
      throw new HostFailure(
          host.problem(
              volume.claim() + " was not restored: " + failure.get(),
              "fix that and run the same command again, or choose another day with --from"));
    }
    if (!pods.isEmpty()) {
      delete(pods);
    }
  }

  private static String replaced(List<Pod> pods) {
    return pods.isEmpty()
        ? ""
        : " These pods are replaced: "
            + pods.stream().map(Pod::name).collect(Collectors.joining(", "));
  }

  private List<Pod> pods() {
    String[] claim = volume.claim().split("/", 2);
    Commands.Outcome asked =
        server.run(HostScript.KUBECTL.call("users", claim[0], claim[1]).within(SHORT));
    server.requireSuccess(
        asked,
        "K3s does not say which pods use the volume",
        "check that server with `status`, then run the same command again");
    return asked
        .out()
        .lines()
        .filter(line -> line.startsWith("pod "))
        .map(line -> line.split(" ", 3))
        .map(words -> new Pod(words[1], words.length > 2 && !words[2].isBlank()))
        .toList();
  }

  private void delete(List<Pod> pods) {
    String names = pods.stream().map(pod -> Shell.quote(pod.name)).collect(Collectors.joining(" "));
    Stream<String> namespace = Stream.of(volume.claim().split("/", 2)[0]);
    HostCall call =
        HostScript.KUBECTL.call(
            "delete-pods", Stream.concat(namespace, pods.stream().map(Pod::name)).toList());
    server.requireSuccess(
        server.run(call.within(LostVolumes.LIST_TIMEOUT)),
        "the volume is restored, but its pods were not replaced",
        "delete them, so that they use the restored volume: kubectl -n %s delete pod %s"
            .formatted(volume.claim().split("/", 2)[0], names));
  }
}
