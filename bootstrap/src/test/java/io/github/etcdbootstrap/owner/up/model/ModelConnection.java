package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.LoginKey;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.core.text.Unchecked;
import io.github.etcdbootstrap.owner.bake.TestMedium;
import io.github.etcdbootstrap.owner.up.ssh.Destination;
import io.github.etcdbootstrap.owner.up.ssh.HostCall;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostText;
import io.github.etcdbootstrap.owner.up.ssh.RemoteHost;
import io.github.etcdbootstrap.owner.up.ssh.SshException;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A connection to a Pi in memory. It passes each script to the class that models it. */
final class ModelConnection implements RemoteHost {
  private static final List<String> SHUTDOWN_STEPS = List.of("pods", "system-pods", "k3s", "etcd");

  private final ModelPi pi;
  private final int boot;
  private final String login;

  ModelConnection(ModelPi pi) {
    pi.fleet.observers.forEach(observer -> observer.connecting(pi));
    this.pi = pi;
    this.boot = pi.boots;
    this.login = pi.login();
  }

  static SshException silent(Destination to) {
    return SshException.of(
        to,
        new Commands.Outcome(
            "ssh",
            255,
            "",
            "ssh: connect to host %s port 22: No route to host".formatted(to.host())));
  }

  @Override
  public Commands.Outcome run(HostCall call) {
    if (call.script() == HostScript.SHUTDOWN) {
      return shutDown(call);
    } else if (call.arguments().contains("--plan-first")) {
      return planFirst(call);
    }
    return step(call, () -> answer(call));
  }

  /** Runs a part of a script. Nothing else happens in the fleet meanwhile. */
  private Commands.Outcome step(HostCall call, Supplier<String> script) {
    Commands.Outcome outcome;
    synchronized (pi.fleet) {
      requireOpen();
      List<Commands.Outcome> replaced =
          pi.fleet.observers.stream()
              .flatMap(observer -> observer.before(pi, call).stream())
              .toList();
      requireOpen();
      outcome = HostText.of(call, replaced.isEmpty() ? outcome(call, script) : replaced.get(0));
      if (!call.onlyReads()) {
        pi.fleet.settle();
      }
      pi.fleet.observers.forEach(observer -> observer.after(pi, call));
    }
    outcome.out().lines().forEach(call.listener().out());
    return outcome;
  }

  private void requireOpen() {
    if (!pi.isOn || pi.boots != boot) {
      throw silent(Destination.of(login).withKnownName(pi.name()));
    }
  }

  private static Commands.Outcome outcome(HostCall call, Supplier<String> script) {
    String name = call.script().toString();
    try {
      return new Commands.Outcome(name, 0, script.get().strip(), "");
    } catch (ScriptExit e) {
      boolean isOnOutput =
          Set.of(HostScript.K3S, HostScript.K3S_DOWNLOAD, HostScript.PROGRAM, HostScript.ROTATE)
              .contains(call.script());
      return new Commands.Outcome(
          name, e.code, isOnOutput ? e.getMessage() : "", isOnOutput ? "" : e.getMessage());
    }
  }

  private Commands.Outcome planFirst(HostCall call) {
    Commands.Outcome plan = run(HostScript.PROGRAM.call("plan"));
    if (!plan.succeeded() && plan.exit() != ExitCode.CHANGES_PENDING) {
      return plan;
    }
    call.listener()
        .out()
        .accept(new Message(Message.Kind.COMMAND, "apply").json(RemedyPrinter.PLAIN));
    return awaitLine(call, "") ? step(call, () -> answer(call)) : plan;
  }

  private Commands.Outcome shutDown(HostCall call) {
    for (String name : SHUTDOWN_STEPS) {
      step(call, () -> pi.system().shutDown(name));
      awaitLine(call, "go");
    }
    return step(call, () -> pi.system().takeDown("off"));
  }

  /** Reads the input until it has this line, and returns false if it ends first. */
  private static boolean awaitLine(HostCall call, String line) {
    try {
      call.input()
          .writeTo(
              new ByteArrayOutputStream() {
                @Override
                public void flush() throws IOException {
                  if (toString(StandardCharsets.UTF_8).endsWith(line + "\n")) {
                    throw new EOFException();
                  }
                }
              });
      return false;
    } catch (IOException | InterruptedException e) {
      return true;
    }
  }

  private static Content input(HostCall call) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    return Unchecked.of(
        () -> {
          call.input().writeTo(bytes);
          return Content.of(bytes.toByteArray());
        });
  }

  private static String save(HostCall call, byte[] bytes) {
    Path file = Path.of(call.file().orElseThrow());
    Unchecked.of(
        () ->
            Files.setPosixFilePermissions(
                Files.write(file, bytes), PosixFilePermissions.fromString("rw-------")));
    return "";
  }

  private String answer(HostCall call) {
    List<String> words = call.arguments();
    String[] word = Stream.concat(words.stream(), Stream.of("", "", "")).toArray(String[]::new);
    call.script()
        .installed()
        .ifPresent(
            file ->
                ScriptExit.unless(
                    call.script() == HostScript.ALERT || pi.has(file.value()),
                    127,
                    file + ": not found"));
    pi.disk().admit(call);
    ModelFiles files = new ModelFiles(pi);
    ModelK3sScripts k3s = pi.k3s().scripts();
    return switch (call.script()) {
      case ADDRESS -> pi.sharedAddress().run(word[0], word[1]);
      case ADDRESS_CONFLICT, PACK_SETTINGS, UNPACK_SETTINGS -> "";
      case ALERT -> ScriptExit.unless(pi.has("/etc/etcd/alert"), "there is no address");
      case CARD -> pi.system().writeCard(input(call));
      case ETCDCTL -> pi.member().anyQuorum().etcdctl(words);
      case ETCD_REASON -> pi.etcd.isPresent() ? "" : "its service has not started";
      case FILE ->
          call.file().isPresent()
              ? save(call, files.print(word[1]))
              : files.run(word[0], word[1], word[2], () -> input(call));
      case GATE -> pi.member().gate();
      case INSTALL -> pi.system().install(!words.isEmpty());
      case JAVA -> pi.system().installJava();
      case K3S -> k3s.run(word[0], word[1], word[2], words.size() > 5 ? word[5] : "");
      case K3S_FOLDER -> ModelK3s.DATA;
      case K3S_NEEDS -> k3s.needs(word[0]);
      case K3S_READY -> pi.sharedAddress().ready(!words.isEmpty());
      case K3S_DOWNLOAD -> k3s.download(word[0]);
      case K3S_SERVICE -> k3s.service(word[0]);
      case K3S_SETTINGS -> k3s.settings();
      case K3S_TRIAL -> k3s.trial(word[0], word[1]);
      case K3S_VERSION -> k3s.version(word[0], word[1]);
      case K3S_VOLUMES -> pi.volumes().run(words, input(call).text());
      case KEYS -> pi.system().keys(word[0], input(call).text());
      case KUBECTL -> k3s.kubectl(word[0], words.subList(1, words.size()));
      case LIST_TRUSTED_CAS -> pi.member().trustReport();
      case LOCK -> "locked";
      case LOOK -> new ModelLook(pi).report();
      case NETWORK -> pi.system().network(word[0]);
      case NODE -> k3s.node(word[0], word[1]);
      case PODS -> "";
      case PRINT_SEED -> files.printSeed();
      case PROGRAM -> new ModelProgram(pi).run(words);
      case REMOVE -> pi.system().remove(word[0]);
      case ROTATE -> k3s.rotate(word[1], word[2]);
      case SAVE_FILE -> files.save(word[0], word[2], input(call));
      case SET_CLOCK -> pi.system().setClock(word[0]);
      case SNAPSHOT -> save(call, pi.member().snapshot());
      case STORED -> pi.member().quorum().stored();
      case TAKE_DOWN -> pi.system().takeDown(word[0]);
      case UNPACK_FILES -> files.unpack(words, input(call));
      case UPDATE -> pi.system().update(word[0]);
      case VITALS -> pi.member().vitals();
      case VOLUME_FOLDERS -> pi.volumes().folders(word[0], words.subList(1, words.size()));
      case VOLUME_STORE -> pi.volumes().store(word[0]);
      default -> throw ScriptExit.notModelled(call);
    };
  }

  @Override
  public String rootCommand() {
    return pi.needsDoas ? "ssh pi@%s doas".formatted(pi.address) : "ssh " + login;
  }

  @Override
  public boolean needsPassword() {
    return false;
  }

  @Override
  public Optional<String> newLogin(Optional<String> identity) {
    requireOpen();
    pi.fleet.observers.forEach(observer -> observer.connecting(pi));
    return Stream.concat(identity.stream(), identities().stream())
        .map(file -> Path.of(file + ".pub"))
        .filter(Files::exists)
        .map(file -> Unchecked.of(() -> Files.readString(file)).strip())
        .filter(pi.read(ModelSystem.LOGINS)::contains)
        .findFirst()
        .or(() -> Optional.of(TestMedium.LOGIN))
        .flatMap(LoginKey::read)
        .map(LoginKey::fingerprint);
  }

  @Override
  public List<String> identities() {
    return pi.fleet.identities;
  }
}
