package io.github.etcdbootstrap.owner.up.volumes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.etcdbootstrap.Phrases;
import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.LocalVolume;
import io.github.etcdbootstrap.core.k3s.VolumeReport;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.seed.OwnersFolder;
import io.github.etcdbootstrap.owner.up.FakeRemote;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.seed.UpSeed;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host with folders of volumes, and stores with copies of them. */
final class FakeStores implements RemoteHost {
  static final String STORAGE = "/var/lib/rancher/k3s/storage/";
  static final String FIRST = "192.168.7.11";
  static final String SECOND = "192.168.7.12";

  final List<String> done = new ArrayList<>();
  final FakeRemote remote = new FakeRemote(3, done);

  /** The state of each folder without files, such as `missing card`. */
  final Map<String, String> gaps = new HashMap<>();

  final List<String> mountPoints = new ArrayList<>(List.of("/"));

  /** The host's answer about the disks of its folders. */
  String places = "";

  /** The lines of each node's list. */
  final Map<String, String> lists = new HashMap<>(Map.of("x-k3s-m-3", ""));

  /** The snapshots that cannot be read. */
  final List<String> damaged = new ArrayList<>();

  /** False if a restore exits with 0, but puts the files elsewhere. */
  boolean restoresInPlace = true;

  static LocalVolume volume(String uid, String name) {
    return new LocalVolume(
        "x-k3s-m-3", "home/" + name, STORAGE + "pvc-%s_home_%s".formatted(uid, name), false);
  }

  static UpSeed seed(Path folder, String... nodes) {
    OwnersFolder keys = OwnersFolder.at(folder.resolve("volume-keys").toString());
    keys.make(Folder.Access.OWNER_ALONE);
    Stream.of(nodes)
        .forEach(node -> keys.replace(node, Content.of("secret\n"), Folder.Access.OWNER_ALONE));
    return VolumesBuilder.seed(folder, VolumeSettings.Copies.ON);
  }

  /** Returns the node, which has reported a good copy of home/photos on a day in November. */
  static K3sNode reporting(int day) {
    String report =
        "{\"volumes\":[{\"claim\":\"home/photos\",\"good\":\"2026-11-%02dT12:00:00Z\"}]}";
    return withReport(report.formatted(day));
  }

  static K3sNode withReport(String json) {
    return new K3sNode("x-k3s-m-3", "", Optional.empty(), List.of(), true, VolumeReport.read(json));
  }

  ReachedHost reached() {
    ReachedHost host = remote.reached();
    return new ReachedHost(host.destination(), this, host.report());
  }

  /** Adds a copy of a day in November, with the ID `dayDAY`, of a volume on the card. */
  void copy(LocalVolume volume, int day, String kind) {
    copy(volume, day, kind, FIRST, "/");
  }

  void copy(LocalVolume volume, int day, String kind, String store, String disk) {
    String line =
        "%s\t2026-11-%02dT12:00:00Z\t%s\t5000\tday%2$d\t%s\t%s\t%s\t%s\n"
            .formatted(volume.name(), day, kind, store, volume.folder(), volume.claim(), disk);
    lists.merge(volume.node(), line, String::concat);
  }

  void switchOff(String store) {
    lists.merge("x-k3s-m-3", "failed " + store + "\tit does not answer\n", String::concat);
  }

  @Override
  public Commands.Outcome run(HostCall call) {
    List<String> rest = call.arguments().stream().skip(1).toList();
    return switch (call.script() + " " + call.arguments().stream().findFirst().orElse("")) {
      case "k3s-volumes list" ->
          remote.onQuestion.apply(
              call, () -> outcome(0, lists.getOrDefault(setting(call.input(), "name"), "")));
      case "k3s-volumes restore" ->
          restore(setting(call.input(), "folder"), String.join(" ", rest.subList(2, rest.size())));
      case "volume-folders create" -> {
        rest.forEach(folder -> done.add("create " + folder));
        yield outcome(0, "");
      }
      case "volume-folders places" -> remote.onQuestion.apply(call, () -> outcome(0, places));
      case "volume-folders gaps" -> remote.onQuestion.apply(call, () -> look(rest));
      default -> remote.run(call);
    };
  }

  private Commands.Outcome look(List<String> folders) {
    return outcome(
        0,
        Stream.concat(
                folders.stream()
                    .filter(gaps::containsKey)
                    .map(folder -> gaps.get(folder) + " " + folder),
                mountPoints.stream().map("mounted "::concat))
            .collect(Collectors.joining("\n")));
  }

  private Commands.Outcome restore(String folder, String sources) {
    if (damaged.stream().anyMatch(sources::endsWith)) {
      return outcome(1, "the copy in 192.168.7.11 " + Phrases.CANNOT_BE_RESTORED);
    }
    done.add("restore %s from %s".formatted(folder, sources));
    if (restoresInPlace) {
      gaps.remove(folder);
    }
    return outcome(0, "restored from " + sources.replaceFirst("=.*", ""));
  }

  /** Returns what was restored and created. */
  List<String> changes() {
    return done.stream().filter(line -> line.matches("(restore|create) .*")).toList();
  }

  private static String setting(CommandInput input, String key) {
    ByteArrayOutputStream given = new ByteArrayOutputStream();
    try {
      input.writeTo(given);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return given.toString(UTF_8).replaceFirst("(?ms).*^" + key + " ([^\n]*).*", "$1");
  }

  private static Commands.Outcome outcome(int exit, String out) {
    return new Commands.Outcome("fake", exit, out, "");
  }

  @Override
  public String rootCommand() {
    return remote.rootCommand();
  }

  @Override
  public boolean needsPassword() {
    return false;
  }

  @Override
  public Optional<String> newLogin(Optional<String> identity) {
    return remote.newLogin(identity);
  }

  @Override
  public List<String> identities() {
    return remote.identities();
  }
}
