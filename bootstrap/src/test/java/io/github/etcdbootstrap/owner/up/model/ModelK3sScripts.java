package io.github.etcdbootstrap.owner.up.model;

import io.github.etcdbootstrap.core.k3s.InstallLine;
import io.github.etcdbootstrap.core.k3s.K3sCommandLine;
import io.github.etcdbootstrap.core.k3s.K3sNode;
import io.github.etcdbootstrap.core.k3s.Token;
import io.github.etcdbootstrap.core.message.Message;
import io.github.etcdbootstrap.core.port.ExitCode;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.program.Program;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scripts that install, restart and ask K3s. */
record ModelK3sScripts(ModelPi pi, ModelK3s k3s) {
  static final String TRIAL = "/etc/etcd-bootstrap/k3s-trial";
  static final String STOPPED = "/run/etcd-bootstrap/k3s-stopped";

  private static final String OFFLINE = "/run/offline";
  private static final String FIRST_START = ModelK3s.SETTINGS + "/first-start";
  private static final String NEEDS_MET = "/etc/conf.d/k3s-needs";
  private static final String STABLE = "v1.34.3+k3s1";
  private static final int NOT_READY = 3;
  private static final int NO_NETWORK = 4;

  /** Runs `etcd-bootstrap k3s`, which writes K3s' settings and names the next command. */
  Message prepare(List<String> words) {
    Set<String> encrypted = pi.member().quorum().withPrefix(Token.ENCRYPTED).keySet();
    String file = K3sCommandLine.FILE.value();
    String before = pi.read(file);
    Optional<String> known =
        Stream.of(
                before.replaceFirst("(?s).*token: \"(.*)\"", "$1"),
                pi.read(ModelK3s.DATA + "/server/token"),
                pi.read(ModelProgram.SEED + "/k3s-token"))
            .flatMap(text -> Token.of(text).stream())
            .filter(token -> encrypted.isEmpty() || token.opens(encrypted))
            .map(Token::password)
            .findFirst();
    ScriptExit.unless(
        known.isPresent() || encrypted.isEmpty(),
        ExitCode.WRONG_INPUT,
        "no token here opens K3s' keys");
    pi.write(
        file,
        "datastore-endpoint: \"https://%s:2379\"\ntoken: \"%s\""
            .formatted(pi.address, known.orElseGet(() -> "token" + pi.fleet.nextSerial())));
    pi.files.put(Layout.K3S_NEEDS.value(), Program.k3sNeedsScript().content());
    needs("meet");
    if (!k3s.isInstalled()) {
      return new Message(
          Message.Kind.COMMAND,
          words.contains(InstallLine.OPTION)
              ? words.get(words.size() - 1)
              : InstallLine.USUAL.toString());
    }
    return pi.k3s.isEmpty() || !before.equals(pi.read(file))
        ? new Message(Message.Kind.COMMAND, "rc-service k3s restart")
        : new Message(Message.Kind.RESULT, "nothing to change");
  }

  String needs(String action) {
    if (action.equals("coredns")) {
      api();
      return "";
    } else if (action.equals("meet")) {
      pi.write(NEEDS_MET, "met");
    }
    return pi.has(NEEDS_MET) ? "" : "missing the service cgroups";
  }

  String download(String version) {
    pi.delete(ModelK3s.STAGING);
    ScriptExit.unless(!pi.has(OFFLINE), "cannot download https://get.k3s.io");
    pi.write(ModelK3s.STAGING + "/version", version);
    return "";
  }

  /** Runs the script `k3s`. */
  String run(String action, String argument, String version, String download) {
    if (!download.isEmpty()) {
      ScriptExit.unless(
          pi.read(ModelK3s.STAGING + "/version").equals(download),
          "its download of K3s %s is gone".formatted(download));
      pi.write(ModelK3s.PROGRAM, download);
      pi.delete(ModelK3s.STAGING);
    }
    switch (action) {
      case "await", "check" -> {}
      case "start" -> k3s.start();
      case "restart", "renew", "reload" -> k3s.restart();
      case "install", "upgrade" -> install(argument);
      default -> throw ScriptExit.notModelled(action);
    }
    ScriptExit.unless(
        pi.k3s.isPresent() || action.matches("await|check"), "ERROR: k3s failed to start");
    boolean onlyChecks = action.equals("check");
    ScriptExit.unless(!onlyChecks || !k3s.hangs(), "K3s does not answer in time");
    if (!k3s.isReady() && (!onlyChecks || k3s.hasProcess())) {
      pi.fleet.sleep(ModelK3s.START_TIME);
    }
    ScriptExit.unless(
        pi.k3s.isPresent(), NOT_READY, "its service %s does not run".formatted(k3s.service()));
    ScriptExit.unless(
        k3s.hasProcess(),
        NOT_READY,
        (onlyChecks ? "K3s has exited" : "K3s keeps exiting") + ": it cannot start");
    ScriptExit.unless(
        k3s.isReady() && k3s.version().startsWith(version),
        NOT_READY,
        (onlyChecks
                ? "its node is not ready"
                : "stalled yes\nits node is not ready after 3 minutes")
            + ": Waiting to retrieve agent configuration");
    if (!onlyChecks) {
      pi.delete(FIRST_START);
    }
    ScriptExit.unless(!onlyChecks || !k3s.lacksPlugin(), NO_NETWORK, "");
    return k3s.lacksPlugin() ? "network-plugin missing" : "";
  }

  /** Runs K3s' installer, or a line that only restarts the service. */
  private void install(String line) {
    List<String> words =
        Shell.split(line).stream().dropWhile(word -> !word.matches("server|agent")).toList();
    if (!words.isEmpty()) {
      if (!k3s.isInstalled()) {
        pi.write(FIRST_START, "yes");
      }
      ScriptExit.unless(pi.has(ModelK3s.PROGRAM), "[ERROR]  Executable k3s binary not found");
      String arguments =
          words.stream().skip(1).map("\t'%s' \\\n"::formatted).collect(Collectors.joining());
      pi.write(
          words.get(0).equals("agent") ? "/etc/init.d/k3s-agent" : "/etc/init.d/k3s",
          "command_args=\"%s \\\n%s    >>/var/log/k3s.log 2>&1\""
              .formatted(words.get(0), arguments));
    }
    k3s.restart();
  }

  private static String release(String wanted) {
    return wanted.contains("+") ? wanted : wanted.startsWith("v") ? wanted + ".3+k3s1" : STABLE;
  }

  String version(String action, String argument) {
    return switch (action) {
      case "file" -> "k3s version " + pi.read(argument);
      default -> "https://github.com/k3s-io/k3s/releases/tag/" + release(argument);
    };
  }

  String service(String action) {
    if (action.equals("start")) {
      k3s.start();
      pi.delete(STOPPED);
    } else {
      k3s.stop();
    }
    if (action.equals("pause")) {
      pi.write(STOPPED, "");
    }
    return "";
  }

  String trial(String action, String file) {
    switch (action) {
      case "begin" -> {
        ScriptExit.unless(
            !pi.has(TRIAL), "the change of %s is not finished".formatted(pi.read(TRIAL + "/file")));
        pi.files.compute(TRIAL + "/old", (path, any) -> pi.files.get(file));
        pi.write(TRIAL + "/file", file);
      }
      case "undo" -> {
        ScriptExit.unless(pi.has(TRIAL), "No such file or directory");
        pi.files.compute(pi.read(TRIAL + "/file"), (path, any) -> pi.files.get(TRIAL + "/old"));
      }
      default -> pi.delete(TRIAL);
    }
    return "";
  }

  String settings() {
    return k3s.settingsFiles().stream()
        .map(
            path ->
                path + ":" + Base64.getEncoder().encodeToString(pi.files.get(path).bytes()) + "\n")
        .collect(Collectors.joining());
  }

  /** Returns the cluster behind the API of this server. */
  private ModelEtcd api() {
    ScriptExit.unless(k3s.isReady(), "error: the connection to the server was refused");
    return pi.member().quorum();
  }

  String node(String action, String name) {
    ModelObjects.Node node =
        api().node(name).orElseThrow(() -> new ScriptExit(1, "error: there is no node " + name));
    if (!action.equals("pods")) {
      api().put(node.cordoned(action.equals("close")));
    }
    return "";
  }

  String kubectl(String action, List<String> names) {
    ModelEtcd cluster = api();
    ModelJoinTokens tokens = new ModelJoinTokens(cluster);
    switch (action) {
      case "nodes" -> {
        return cluster.nodes().stream()
            .map(node -> node.name() + (node.looksReady(pi.fleet.now()) ? " Ready" : " NotReady"))
            .collect(Collectors.joining("\n", ModelK3s.PROGRAM + "\nNAME STATUS\n", ""));
      }
      case "tokens" -> {
        return tokens.table();
      }
      case "create-token" -> {
        return k3s.tokenPrefix() + tokens.create(pi.fleet.nextSerial(), names.get(0));
      }
      case "delete-tokens" -> names.forEach(tokens::delete);
      case "delete-node" -> {
        cluster.delete(K3sNode.KEYS + names.get(0));
        cluster.delete(K3sNode.named(names.get(0)).passwordKey());
      }
      default -> {}
    }
    return "";
  }

  String rotate(String step, String node) {
    switch (step) {
      case "token" -> {
        String old = acceptedKeys();
        String token = "token" + pi.fleet.nextSerial();
        api().put(ModelK3s.keysOf(token), api().keys.get(old));
        api().delete(old);
        pi.write(ModelK3s.DATA + "/server/token", k3s.tokenPrefix() + "server:" + token);
      }
      case "authorities" -> {
        api().put(acceptedKeys(), "authority " + pi.fleet.nextSerial());
        pi.delete("/run/etcd-bootstrap/k3s");
      }
      case "certificates" -> pi.member().quorum();
      case "joining" -> {
        ModelJoinTokens tokens = new ModelJoinTokens(api());
        String deleted =
            tokens.all().keySet().stream()
                .map(
                    token ->
                        "secret \"bootstrap-token-%s\" deleted".formatted(token.split("\\.")[0]))
                .collect(Collectors.joining("\n"));
        tokens.deleteAll();
        return deleted;
      }
      default -> kubectl("delete-node", List.of(node));
    }
    return "";
  }

  /**
   * Returns the name of K3s' keys. A server can only change them with the token that it was started
   * with.
   */
  private String acceptedKeys() {
    String name = ModelK3s.keysOf(k3s.option("token").orElse("none"));
    ScriptExit.unless(api().keys.containsKey(name), "401 Unauthorized");
    return name;
  }
}
