package io.github.etcdbootstrap.owner.up.model;

import com.google.gson.JsonObject;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.Birth;
import io.github.etcdbootstrap.core.model.CertificateFiles;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Founder;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Mark;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.seed.ClusterFile;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.Json;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * This program on a Pi, as far as `up` depends on it. The rules of membership have their own
 * simulation: here a member starts, joins or refuses in a single step.
 */
record ModelProgram(ModelPi pi) {
  static final String SEED = Layout.PRIVATE_SEED.value();
  static final String MARKS = "/var/lib/etcd-bootstrap/marks";
  private static final Map<Content, ClusterSpec> SPECS = new ConcurrentHashMap<>();

  /** Runs a command, and returns its messages as JSON. */
  String run(List<String> words) {
    ScriptExit.unless(
        pi.has(Layout.LAUNCHER.value()) && pi.has(ModelSystem.JAVA),
        127,
        "etcd-bootstrap: not found");
    try {
      if (words.get(0).equals("k3s")) {
        return pi.k3s().scripts().prepare(words).json(RemedyPrinter.PLAIN);
      }
      if (words.get(0).matches("plan|apply")) {
        requireOwnCluster(words.contains("--rejoin"));
      }
      return new Message(Message.Kind.RESULT, command(words) + "\n").json(RemedyPrinter.PLAIN);
    } catch (ScriptExit e) {
      Message said =
          e.code == ExitCode.CHANGES_PENDING || words.get(0).matches("verify|status")
              ? new Message(Message.Kind.RESULT, e.getMessage())
              : new Message(
                  Message.Kind.PROBLEM,
                  (e.code == ExitCode.REFUSED ? "refused: " : "error: ") + e.getMessage());
      throw new ScriptExit(e.code, said.json(RemedyPrinter.PLAIN));
    } catch (BadInput e) {
      Message said = new Message(Message.Kind.PROBLEM, "error: " + e.getMessage());
      throw new ScriptExit(ExitCode.WRONG_INPUT, said.json(RemedyPrinter.PLAIN));
    }
  }

  private String command(List<String> words) {
    return switch (words.get(0)) {
      case "plan" ->
          ScriptExit.unless(
                  changes().isEmpty(), ExitCode.CHANGES_PENDING, String.join("\n", changes()))
              + "nothing to change";
      case "apply" -> apply(words.contains("--plan-first"));
      case "verify" -> {
        String report =
            "{\"changes\":[%s],\"refusal\":null,\"healthy\":%b,\"certificates\":{\"served\":true}}"
                .formatted(changes().isEmpty() ? "" : "\"some\"", etcd().isHealthy());
        yield ScriptExit.unless(etcd().isHealthy() && changes().isEmpty(), report) + report;
      }
      case "leave" -> leave(words.size() > 1 ? words.get(1) : pi.name());
      case "restore" -> restore(words);
      case "status" -> status();
      case "defrag" -> {
        restart();
        etcd().resize(ModelMember.BYTES_IN_USE);
        yield "shrunk";
      }
      case "snapshot" -> ScriptExit.unless(pi.has(words.get(2)), "there is no such file");
      case "certs" -> offerOldKeys(words.get(2));
      default -> throw ScriptExit.notModelled(words);
    };
  }

  private ModelMember etcd() {
    return pi.member();
  }

  private ClusterSpec spec() {
    return SPECS.computeIfAbsent(
        pi.files.get(SEED + "/cluster.yml"), text -> ClusterFile.read("cluster.yml", text));
  }

  private Birth birth() {
    return Birth.read(Birth.FILE, pi.files.get(SEED + "/birth.yml"));
  }

  private Map<String, Content> missingFiles() {
    Map<String, Content> files = new TreeMap<>();
    pi.below(SEED)
        .forEach(
            (path, content) -> {
              boolean isOfStores = CertificateFiles.OF_STORES.contains(HostPath.of(path).name());
              if (path.endsWith(".pem") && !isOfStores || path.endsWith("/alert")) {
                files.put(path.replace(SEED, "/etc/etcd"), content);
              }
            });
    files.put(ModelMember.CONF, Content.of("data-dir: %s\n".formatted(spec().dataDir())));
    files.put(ModelMember.CURRENT, Content.of(spec().version().toString()));
    files.entrySet().removeIf(file -> file.getValue().equals(pi.files.get(file.getKey())));
    return files;
  }

  private boolean isMember() {
    return etcd()
        .cluster()
        .filter(own -> own.lists(pi) && pi.read(SEED + "/birth.yml").contains(own.birth.token()))
        .isPresent();
  }

  /** Data of an earlier birth is no reason to refuse: the member moves it aside, and joins. */
  private void requireOwnCluster(boolean mayRejoin) {
    refuseUnless(
        mayRejoin
            || pi.data.isPresent()
            || pi.below(MARKS).keySet().stream().noneMatch(mark -> mark.endsWith(".left")),
        pi + " has left this cluster");
    refuseUnless(
        pi.data.stream().allMatch(data -> knowsBirth(data.token())),
        "its data belongs to another cluster");
  }

  private boolean knowsBirth(String token) {
    return pi.below(SEED).keySet().stream()
        .anyMatch(path -> path.startsWith(SEED + "/birth") && pi.read(path).contains(token));
  }

  private boolean isCurrent() {
    return etcd().version().equals(spec().version().toString())
        && etcd().trusted().strip().equals(pi.read(SEED + "/ca.pem"));
  }

  private List<String> changes() {
    List<String> changes = new ArrayList<>();
    missingFiles().keySet().forEach(path -> changes.add("write " + path));
    if (!isMember() || !isCurrent()) {
      changes.add(pi.etcd.isPresent() ? "restart etcd" : "start etcd");
    }
    return changes;
  }

  private void install() {
    String release = "/usr/local/lib/etcd/v" + spec().version();
    boolean hasTarball =
        pi.below(SEED).keySet().stream()
            .anyMatch(path -> path.contains("etcd-v" + spec().version()));
    ScriptExit.unless(pi.has(release) || hasTarball, "etcd cannot be downloaded");
    pi.write(release, "etcd");
    pi.files.putAll(missingFiles());
  }

  /**
   * @param isTogether true if all founders start at once, although the model takes them in turn
   */
  private String apply(boolean isTogether) {
    List<String> changes = changes();
    if (!changes.isEmpty()) {
      ScriptExit.unless(
          !pi.disk().isReadOnly(),
          "Read-only file system\n  do: mount it writable; a card that turned read-only by itself is failing: see dmesg");
      pi.disk().requireWritable();
    }
    install();
    if (!isMember()) {
      join();
    } else if (!isCurrent()) {
      restart();
    }
    boolean willForm =
        isTogether
            && 2
                    * spec().members().stream()
                        .filter(other -> pi.fleet.at(other.address().value()).isPresent())
                        .count()
                > spec().members().size();
    ScriptExit.unless(etcd().isHealthy() || willForm, "etcd has no quorum");
    return changes.isEmpty() ? "nothing to change" : String.join("\n", changes);
  }

  private void restart() {
    if (etcd().isHealthy()) {
      ModelEtcd own = etcd().quorum();
      refuseUnless(
          own.down().isEmpty() || 2 * (own.up().size() - 1) > own.voters.size(),
          "a restart would cost the quorum");
    }
    etcd().start();
  }

  private void join() {
    Birth birth = birth();
    ModelEtcd cluster = pi.fleet.clusters.computeIfAbsent(birth.token(), any -> found(birth));
    ModelEtcd.Voter listed = cluster.voters.get(pi.name());
    if (listed != null && !listed.hasStarted()) {
      begin(cluster, listed.id());
      return;
    }
    refuseUnless(
        cluster.hasQuorum() && cluster.down().stream().allMatch(pi.name()::equals),
        "it cannot join while other members are down");
    begin(cluster, new EtcdId(Long.MAX_VALUE - pi.fleet.nextSerial()));
  }

  private ModelEtcd found(Birth birth) {
    ModelEtcd cluster = new ModelEtcd(pi.fleet, birth, Map.of());
    birth
        .founders()
        .forEach(
            one ->
                cluster.voters.put(
                    one.name().value(),
                    new ModelEtcd.Voter(one.id(), URI.create(one.peerUrl()).getHost(), false)));
    return cluster;
  }

  private void begin(ModelEtcd cluster, EtcdId id) {
    cluster.voters.put(pi.name(), new ModelEtcd.Voter(id, pi.address, true));
    pi.data =
        Optional.of(
            new ModelMember.Data(
                cluster.birth.token(),
                id,
                cluster.keys,
                cluster.revision,
                ModelMember.BYTES_IN_USE));
    mark(cluster, id, Mark.State.STARTED);
    etcd().start();
  }

  private void mark(ModelEtcd cluster, EtcdId id, Mark.State state) {
    Mark mark =
        Mark.of(
            pi.name(),
            id,
            state,
            new Mark.Details(
                cluster.birth.token(),
                cluster.birth.clusterId(),
                "card",
                pi.fleet.now().toString()));
    pi.files.put(MARKS + "/" + mark.fileName(), mark.toContent());
  }

  private String leave(String name) {
    ModelEtcd cluster = pi.fleet.clusters.get(birth().token());
    boolean isOwn = name.equals(pi.name());
    refuseUnless(
        isOwn || cluster.up().stream().map(ModelPi::name).noneMatch(name::equals),
        name + " is not gone");
    refuseUnless(
        !cluster.voters.containsKey(name)
            || cluster.hasQuorum() && cluster.down().stream().allMatch(name::equals),
        "every member that stays must know of the removal");
    cluster.voters.remove(name);
    if (isOwn) {
      pi.data.ifPresent(data -> mark(cluster, data.id(), Mark.State.LEFT));
      etcd().stop();
      pi.data = Optional.empty();
    }
    return name + " has left";
  }

  /** Answers with the fields of `status --json` that a restore reads. */
  private String status() {
    Optional<ModelEtcd> listing =
        etcd().cluster().filter(own -> own.up().stream().anyMatch(up -> hasLine(up.name())));
    List<JsonObject> members = listing.map(ModelEtcd::statusRows).orElse(List.of());
    EtcdId id = listing.map(own -> own.birth.clusterId()).orElse(EtcdId.NOBODY);
    String report =
        Json.write(Json.object("cluster", Json.object("id", id.toString()), "members", members));
    return ScriptExit.unless(listing.filter(ModelEtcd::hasQuorum).isPresent(), report) + report;
  }

  private boolean hasLine(String name) {
    return spec().members().stream().anyMatch(member -> member.name().value().equals(name));
  }

  private String restore(List<String> words) {
    Optional<String> file = words.stream().filter(pi.files::containsKey).findFirst();
    refuseUnless(
        pi.fleet.running().noneMatch(any -> any.member().isHealthy()), "the cluster is running");
    refuseUnless(file.isPresent() || pi.data.isPresent(), "there is no data");
    if (file.isEmpty()) {
      // Its etcd runs to read its log, and so names the voters.
      for (String name : etcd().cluster().orElseThrow().down()) {
        refuseUnless(
            name.equals(pi.name()) || words.contains(name), name + " may still run the cluster");
      }
    }
    Map<String, Object> keys =
        file.map(pi.files::get).map(etcd()::keysIn).orElseGet(() -> pi.data.orElseThrow().keys());
    String token = "%s-%08x".formatted(spec().cluster(), pi.fleet.nextSerial());
    String url = "https://%s:2380".formatted(pi.address);
    EtcdId id = EtcdId.ofFounder(url, token);
    Birth next =
        Birth.observed(
            token,
            List.of(new Founder(new MemberName(pi.name()), url, id)),
            EtcdId.ofCluster(List.of(id)),
            pi.fleet.now().toString(),
            pi.name());
    install();
    pi.files.put("%s/birth-%s.yml".formatted(SEED, birth().token()), birth().toContent());
    pi.files.put(SEED + "/birth.yml", next.toContent());
    pi.fleet.clusters.put(token, new ModelEtcd(pi.fleet, next, keys));
    begin(pi.fleet.clusters.get(token), id);
    return "restored";
  }

  private String offerOldKeys(String folder) {
    ModelEtcd cluster = etcd().quorum();
    ScriptExit.unless(cluster.down().isEmpty(), "not all members answer");
    return ScriptExit.unless(
        cluster.up().stream()
            .noneMatch(
                member ->
                    member.read("/etc/etcd/client.pem").equals(pi.read(folder + "/client.pem"))),
        "a member accepts the old keys");
  }

  private static void refuseUnless(boolean condition, String reason) {
    ScriptExit.unless(condition, ExitCode.REFUSED, reason);
  }
}
