package io.github.etcdbootstrap.owner.up;

import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.pki.EndingCertificate;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.owner.up.host.HostFiles;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A simulated host with a fixed report and fixed results, which records what was done. */
public final class FakeRemote implements RemoteHost {
  /** The commands that ran on all hosts, in order. */
  private final List<String> done;

  private final String name;
  public final List<String> look = new ArrayList<>();
  public final Map<String, Integer> exits = new HashMap<>();
  public Optional<String> failure = Optional.empty();

  /** Runs before each command, and may interrupt it. */
  public Runnable before = () -> {};

  /** Answers each command that only reads, and may spoil the answer. */
  public BiFunction<HostCall, Supplier<Commands.Outcome>, Commands.Outcome> onQuestion =
      (line, answer) -> answer.get();

  /** The result of a run. */
  public Runnable onApply = () -> {};

  /** The result of `leave`. */
  public Runnable onLeave = () -> {};

  /** The result of `defrag`. */
  public Runnable onDefrag = () -> {};

  /** The result of a restart. */
  public Runnable onReboot = () -> {};

  /** True if nobody can connect to the host. */
  public boolean isOff;

  /** The result of `restore`. */
  public Runnable onRestore = () -> {};

  /** The result of installing or restarting K3s. */
  public Runnable onK3s = () -> {};

  /** The result of a step of the script `rotate`. */
  public Consumer<String> onRotate = step -> {};

  /** The output of commands, and the contents of files. */
  public final Map<String, String> says = new HashMap<>();

  /** The snapshot that the host makes of its data. */
  public byte[] kept = {};

  /** Binary files. */
  public final Map<String, byte[]> files = new HashMap<>();

  /** The host's copy of the seed. */
  public final Map<String, Content> seed = new TreeMap<>();

  /** The options with which `apply` ran. */
  public final List<String> applied = new ArrayList<>();

  /** The lines of root's `authorized_keys`. */
  public final List<String> logins = new ArrayList<>();

  /** The private keys of the owner's machine, in the order in which ssh offers them. */
  public List<Path> identities = List.of();

  /** The tar archives that were sent to the host. */
  public final List<String> given = new ArrayList<>();

  /** Creates hosts that record their commands in one list. */
  public static List<FakeRemote> hosts(int count, List<String> done) {
    return IntStream.rangeClosed(1, count).mapToObj(host -> new FakeRemote(host, done)).toList();
  }

  public static List<ReachedHost> reached(List<FakeRemote> hosts) {
    return hosts.stream().map(FakeRemote::reached).toList();
  }

  /** The state of the hosts if all others are off. */
  public static HostSurvey survey(List<FakeRemote> hosts, int reached) {
    return new HostSurvey(
        reached(hosts.subList(0, reached)),
        hosts.stream()
            .skip(reached)
            .map(
                host ->
                    new HostSurvey.Missing(
                        host.reached().destination(), new Problem("is off", "look")))
            .toList());
  }

  public FakeRemote(int number) {
    this(number, new ArrayList<>());
  }

  public FakeRemote(int number, List<String> done) {
    this.done = done;
    this.name = "x-k3s-m-" + number;
    look.addAll(List.of("user 0", "name " + name, "machine aarch64", "openrc yes", "apk yes"));
    look.addAll(List.of("free 9000000", "java /usr/bin/java", "clock 1800000000"));
    look.addAll(List.of("reached 192.168.7.1" + number, "address 192.168.7.1" + number));
  }

  public ReachedHost reached() {
    return ReachedHost.of(Destination.of("root@" + name), this);
  }

  /** Lets a K3s server answer here, whose kubeconfig has this key. */
  public void answerAsK3s(String key) {
    says.put("/etc/rancher/k3s/k3s.yaml", FakeReports.kubeconfig(key));
    says.put("netstat", "tcp  0  0 :::6443   :::*   LISTEN\n");
  }

  /** Lets a service of K3s run here, whose certificates end then. */
  public void runK3sUntil(Instant end, String service) {
    look.removeIf(
        line -> line.matches("(k3s-service|k3s-agent|file k3s.crt|line) .*|file k3s.crt"));
    look.add("k3s-service " + service + " /mnt/k3s");
    if (service.equals("k3s-agent")) {
      look.add("k3s-agent /etc/init.d/k3s-agent");
    }
    look.add("file k3s.crt");
    EndingCertificate.at(end).text().lines().forEach(line -> look.add("line " + line));
  }

  public FakeRemote healthy() {
    look.addAll(List.of("etcd runs", "health {\"health\":\"true\",\"reason\":\"\"}"));
    return this;
  }

  @Override
  public boolean needsPassword() {
    return false;
  }

  @Override
  public Optional<String> newLogin(Optional<String> identity) {
    before.run();
    return Stream.concat(identity.map(Path::of).stream(), identities.stream())
        .filter(Files::exists)
        .map(file -> text(Path.of(file + ".pub")))
        .filter(logins::contains)
        .findFirst()
        .map(line -> LoginKey.read(line).orElseThrow().fingerprint());
  }

  private static String text(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<String> identities() {
    return identities.stream().map(Path::toString).toList();
  }

  private Commands.Outcome save(HostCall call) {
    boolean keeps = call.script() == HostScript.SNAPSHOT;
    record(keeps ? "keeps" : "gives " + last(call).replaceFirst(".*/", ""));
    try {
      Files.write(Path.of(call.file().orElseThrow()), keeps ? kept : files.get(last(call)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return success("");
  }

  @Override
  public Commands.Outcome run(HostCall call) {
    Supplier<Commands.Outcome> answer =
        () -> {
          before.run();
          return call.file().isPresent() ? save(call) : answer(call);
        };
    return call.onlyReads() && call.file().isEmpty()
        ? onQuestion.apply(call, answer)
        : answer.get();
  }

  private Commands.Outcome answer(HostCall call) {
    String words = String.join(" ", call.arguments()).strip();
    String action = words.split(" ")[0];
    OutputListener heard = call.listener();
    return switch (call.script()) {
      case PACK_SETTINGS -> result("pack-settings", says.getOrDefault("pack-settings", ""));
      case UNPACK_SETTINGS -> runScript("unpack-settings ", heard);
      case ETCD_REASON, VITALS, REPORT -> answer(call.script().toString());
      case NETWORK ->
          action.equals("ports") ? recorded("netstat", answer("netstat")) : answer("routes");
      case ROTATE -> rotateK3s(words.replaceFirst("\\S+ ", ""));
      case ADDRESS -> recorded(call.toString(), result(words, ""));
      case K3S_READY -> result(words.isEmpty() ? "k3s-ready" : "shared", "");
      case K3S_VOLUMES, VOLUME_STORE, K3S_NEEDS, UPDATE, K3S_TRIAL, NODE ->
          runScript(call.toString(), heard);
      case LIST_TRUSTED_CAS -> answer("trust");
      case REMOVE ->
          recorded(
              action.equals("volumes") ? action : call.toString(),
              action.equals("volumes") ? answer(action) : result("remove", ""));
      case KEYS -> changeLogins(words, call.input());
      case VOLUME_FOLDERS -> answer("empty");
      case KUBECTL ->
          switch (action) {
            case "delete-pods" -> recorded("delete pod " + words.split(" ", 3)[2], success(""));
            case "delete-node" -> recorded("delete node", result("delete node", ""));
            default -> answer(action.equals("users") ? "pods" : "nodes");
          };
      case DELETE_OLD_KEYS -> recorded("forget its keys", success(""));
      case CARD -> recorded("gets the card of " + words, result("card", ""));
      case GATE -> success(says.getOrDefault("gate", "permit yes"));
      case LOOK -> success(String.join("\n", look) + "\n" + FakeReports.seedReport(seed));
      case PRINT_SEED -> success(FakeReports.seedCopy(seed));
      case K3S_SETTINGS ->
          success(
              "/etc/rancher/k3s/config.yaml:"
                  + Base64.getEncoder()
                      .encodeToString(Content.of(says.getOrDefault("config.yaml", "")).bytes()));
      case FILE ->
          switch (action) {
            case "read", "list" -> answer(last(call));
            case "exists", "same" ->
                new Commands.Outcome(
                    "file",
                    says.containsKey(last(call)) || files.containsKey(last(call)) ? 0 : 1,
                    "",
                    "");
            default -> recorded("file " + action, result("file " + action, ""));
          };
      case ETCDCTL ->
          switch (action) {
            case "get" ->
                words.contains("/registry/")
                    ? readObjects(words.replaceFirst(".*/registry/(\\w+)/.*", "$1"))
                    : readKeys(call);
            case "member" -> answer("members");
            default -> recorded(words, success(""));
          };
      case TAKE_DOWN -> {
        if (action.equals("etcd")) {
          controlService("etcd stop");
        } else {
          record(action.equals("off") ? "poweroff" : "reboot");
          onReboot.run();
        }
        yield success("");
      }
      case K3S -> runK3s(words.replaceAll(" +", " "), heard);
      case LOCK -> {
        record("lock");
        says.getOrDefault("lock", "locked").lines().forEach(heard.out());
        yield success("");
      }
      case K3S_FOLDER -> success(says.getOrDefault("k3s-folder", "/var/lib/rancher/k3s"));
      case K3S_SERVICE -> {
        controlService(action.equals("start") ? "k3s start" : "k3s stop");
        yield success("");
      }
      case K3S_VERSION -> result("k3s-version", says.getOrDefault("k3s-version", ""));
      case PROGRAM -> runProgram(words, call.input(), heard);
      case UNPACK_FILES -> runProgram("take", call.input(), heard);
      default -> runProgram(call.toString(), call.input(), heard);
    };
  }

  private Commands.Outcome recorded(String what, Commands.Outcome outcome) {
    record(what);
    return outcome;
  }

  private void record(String what) {
    synchronized (done) {
      done.add(name + " " + what);
    }
  }

  private Commands.Outcome answer(String command) {
    return success(says.getOrDefault(command, ""));
  }

  private static Commands.Outcome success(String out) {
    return new Commands.Outcome("fake", 0, out.strip(), "");
  }

  /** Returns the exit code that a test has set for this command. */
  private Commands.Outcome result(String command, String out) {
    return new Commands.Outcome(command, exits.getOrDefault(command, 0), out, "");
  }

  /** Answers as etcdctl does. A test sets the whole answer, or a single key in it. */
  private Commands.Outcome readObjects(String kind) {
    String json = says.getOrDefault(kind, "{\"header\":{}}");
    return success(json.startsWith("{\"value\"") ? "{\"kvs\":[%s]}".formatted(json) : json);
  }

  /** Answers with the keys that a test has set, unless they are not the ones that are asked for. */
  private Commands.Outcome readKeys(HostCall call) {
    String keys = says.getOrDefault("keys", "");
    boolean isOther = call.arguments().contains("--prefix") && !keys.startsWith(last(call));
    return success(isOther ? "" : keys);
  }

  private Commands.Outcome rotateK3s(String words) {
    record("rotate " + words);
    onRotate.accept(words.split(" ")[0]);
    return success("");
  }

  private Commands.Outcome runScript(String words, OutputListener heard) {
    record(words);
    String key = words.replaceFirst("(?<=copy-now) .*", "");
    String said = says.getOrDefault(key, "");
    said.lines().forEach(heard.out());
    return result(key, said);
  }

  private Commands.Outcome changeLogins(String step, CommandInput input) {
    String changed = text(input);
    if (step.equals("remove")) {
      record("removes ssh keys");
      logins.removeIf(login -> changed.lines().anyMatch(login::contains));
    } else if (step.startsWith("add ")) {
      record("lets in an ssh key");
      logins.removeIf(changed::equals);
      logins.add(changed);
    }
    return success(logins.stream().map("line %s\n"::formatted).collect(Collectors.joining()));
  }

  private Commands.Outcome runK3s(String line, OutputListener heard) {
    record("runs " + line);
    onK3s.run();
    String said = says.getOrDefault("is_ready", "");
    said.lines().forEach(heard.out());
    return result("is_ready", said);
  }

  /** Runs a command of `etcd-bootstrap`, or a script that prepares the host for it. */
  private Commands.Outcome runProgram(String line, CommandInput input, OutputListener heard) {
    failure.ifPresent(
        why -> {
          throw new HostFailure(why, "fix it");
        });
    if (line.endsWith(" --plan-first")) {
      return planFirst(line.replace(" --plan-first", ""), input, heard);
    }
    String command = line.replaceFirst(" .*", "");
    record(command + (line.contains("--begin-empty") ? " --begin-empty" : ""));
    switch (command) {
      case "take" -> given.add(text(input));
      case "apply" -> {
        applied.add(line.substring(command.length()).strip());
        onApply.run();
      }
      case "leave" -> onLeave.run();
      case "restore" -> onRestore.run();
      case "defrag" -> onDefrag.run();
      default -> {}
    }
    String said = says.getOrDefault(command, "it was told to " + command);
    // A test that needs another kind of message gives all of them as JSON.
    String messages =
        said.startsWith("{\"kind\"") || command.matches("take|java|alert|save-file|set-clock")
            ? said
            : new Message(Message.Kind.RESULT, said).json();
    messages.lines().forEach(heard.out());
    return result(command, messages);
  }

  private Commands.Outcome planFirst(String apply, CommandInput input, OutputListener heard) {
    Commands.Outcome plan = runProgram("plan", input, OutputListener.NONE);
    if (!plan.succeeded() && plan.exit() != ExitCode.CHANGES_PENDING) {
      return plan;
    }
    heard.out().accept(new Message(Message.Kind.COMMAND, "apply").json());
    try {
      // A pipe without a reader fails at the first byte, which is the permission.
      input.writeTo(new PipedOutputStream());
      return plan;
    } catch (IOException | InterruptedException e) {
      return runProgram(apply, input, heard);
    }
  }

  /** Updates the report after a service was started or stopped. */
  private void controlService(String what) {
    record(what);
    if (what.equals("k3s stop")) {
      look.remove("k3s-runs yes");
    } else if (what.equals("etcd stop")) {
      look.removeIf(said -> said.startsWith("etcd runs") || said.startsWith("health"));
    }
  }

  @Override
  public String rootCommand() {
    return "ssh root@" + name;
  }

  /** Stores files, so that the host reports them from then on. */
  void take(HostFiles brought) {
    brought.obsolete().forEach(path -> seed.remove(path.replaceFirst(".*/", "")));
    brought.missing().stream()
        .filter(file -> file.path().isUnder(Layout.PRIVATE_SEED))
        .forEach(file -> seed.put(file.path().name(), file.content()));
  }

  private static String last(HostCall call) {
    return call.arguments().get(call.arguments().size() - 1);
  }

  private static String text(CommandInput input) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      input.writeTo(out);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return out.toString(StandardCharsets.UTF_8);
  }
}
