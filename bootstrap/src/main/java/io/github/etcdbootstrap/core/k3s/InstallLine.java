package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.NearestWord;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The command that runs K3s' own installer on a host.
 *
 * @param release the installer's variable that selects the version of K3s
 * @param arguments the arguments of the K3s server, which its service keeps
 * @param isThere whether the installer and K3s have been copied to the host, so that no Internet
 *     access is needed
 */
public record InstallLine(String release, List<String> arguments, boolean isThere) {
  /**
   * The path of an installer that was copied to the host. K3s' uninstaller removes it with
   * everything else.
   */
  public static final HostPath INSTALLER = HostPath.of("/var/lib/rancher/k3s/install.sh");

  /** The option with which `k3s` on a host receives a different command. */
  public static final String OPTION = "--install-line";

  /** The command from the documentation of K3s, which needs Internet access. */
  public static final InstallLine USUAL =
      new InstallLine("INSTALL_K3S_CHANNEL=stable", List.of(), false);

  /**
   * The settings that this program makes itself, and those without which nobody could see whether a
   * node is ready.
   */
  private static final Set<String> NOT_ITS_OWNERS =
      Set.of(
          "token",
          "token-file",
          "datastore-endpoint",
          "datastore-cafile",
          "datastore-certfile",
          "datastore-keyfile",
          "cluster-init",
          "server",
          "disable-agent",
          "write-kubeconfig",
          "config");

  /** Makes the installer restart K3s in any case. */
  private static final String RESTART = "INSTALL_K3S_FORCE_RESTART=true ";

  private static final String ARGUMENTS = "--k3s-extra-args ";

  /** The general channels. There is also one for each minor version (update.k3s.io). */
  private static final Set<String> CHANNELS = Set.of("stable", "latest", "testing");

  private static final Pattern VERSION =
      Pattern.compile("v?(\\d+\\.\\d+\\.\\d+(?:-[a-z]+\\d+)?)[+-]k3s(\\d+)");

  /**
   * Creates the command from what the owner has typed.
   *
   * @param version for example v1.34.2+k3s1; overrides the channel
   * @param arguments in the form in which they are typed in a shell
   * @throws BadInput if one of them is invalid
   */
  public static InstallLine of(Optional<String> version, String channel, String arguments) {
    String release = release("--k3s-channel ", channel);
    return new InstallLine(
        version.map(text -> release("--k3s-version ", text)).orElse(release),
        checked(words(SavedText.of(ARGUMENTS.strip(), arguments))),
        false);
  }

  /**
   * Accepts a version or a channel for either option, with or without the `v`, and also in the form
   * that image tags have.
   */
  private static String release(String option, String typed) {
    String text =
        SavedText.of(option.strip(), typed).strip().toLowerCase(Locale.ROOT).replace("%2b", "+");
    Matcher version = VERSION.matcher(text);
    if (version.matches()) {
      return "INSTALL_K3S_VERSION=v%s+k3s%s".formatted(version.group(1), version.group(2));
    } else if (text.matches("v?\\d+\\.\\d+(-testing)?") || CHANNELS.contains(text)) {
      return "INSTALL_K3S_CHANNEL=" + text.replaceFirst("^(?=\\d)", "v");
    } else if (text.matches("v?\\d+\\.\\d+\\.\\d+")) {
      String minor = text.replaceFirst("^v?(\\d+\\.\\d+).*", "v$1");
      throw new BadInput(
          option + SafeText.text(typed) + " lacks the build number of K3s",
          "add it as on https://github.com/k3s-io/k3s/releases, such as +k3s1; or write %s for the newest"
              .formatted(minor));
    }
    throw new BadInput(
        option + SafeText.text(typed) + " is neither a version nor a channel of K3s",
        NearestWord.hint(text, CHANNELS)
            + "write stable, latest, one such as v1.34, or a version such as v1.34.2+k3s1");
  }

  /**
   * Splits the arguments. Removes `server`, which the command already contains, and quotes around
   * an option with its value.
   */
  private static List<String> words(String arguments) {
    List<String> words =
        Shell.split(arguments).stream()
            .flatMap(
                word -> (word.matches("-[^=]*\\s.*") ? Shell.split(word) : List.of(word)).stream())
            .toList();
    return !words.isEmpty() && words.get(0).equals("server")
        ? words.subList(1, words.size())
        : words;
  }

  private static List<String> checked(List<String> words) {
    for (String word : words) {
      String name = word.replaceFirst("(?s)=.*", "");
      if (name.startsWith("-") && NOT_ITS_OWNERS.contains(ServerSettings.key(name))) {
        throw new BadInput(
            ARGUMENTS + name + " cannot be changed here",
            "leave it out: this program sets K3s' datastore and token");
      } else if (word.contains(SecretOptions.HIDDEN)) {
        throw new BadInput(
            ARGUMENTS + "has " + SecretOptions.HIDDEN + " in place of a secret",
            "write the secret itself there");
      }
    }
    BadInput.throwIfAny(ServerOptions.problems(ARGUMENTS.strip(), words));
    return words;
  }

  /**
   * Returns the arguments with a value that belongs to one machine, such as
   * `--node-ip=192.168.7.11`.
   */
  public List<String> individualOptions() {
    return options().stream().filter(ServerOptions::isIndividual).toList();
  }

  /** Returns all arguments, each together with its value. */
  public List<String> options() {
    return ServerOptions.joined(arguments);
  }

  /**
   * Returns the arguments that all servers should have, each together with its value. Leaves out
   * secrets, since K3s does not show those of its servers.
   */
  public List<String> sharedOptions() {
    return options().stream()
        .filter(option -> !ServerOptions.isOfANode(option) && !SecretOptions.isSecret(option))
        .toList();
  }

  /** Returns whether this program sets an option itself, such as `--token=…`. */
  static boolean isSetByProgram(String option) {
    return NOT_ITS_OWNERS.contains(ServerSettings.key(option.replaceFirst("(?s)=.*", "")))
        || Failover.isOwnOption(option);
  }

  /** Returns the same command for this version and these arguments. */
  public InstallLine with(K3sVersion version, List<String> other) {
    return new InstallLine("INSTALL_K3S_VERSION=" + version, other, isThere);
  }

  /**
   * Returns the command that replaces a K3s that runs. The installer restarts it only if it finds a
   * change, which it does not after an interrupted run, or if the files were copied to the host.
   */
  public InstallLine upgrade(K3sVersion version, List<String> own) {
    return new InstallLine(RESTART + "INSTALL_K3S_VERSION=" + version, own, isThere);
  }

  /** Returns the version if the command names one and not a channel. */
  public Optional<K3sVersion> version() {
    return K3sVersion.read(channel());
  }

  /** Returns the channel whose newest version is installed. */
  public String channel() {
    return release.replaceFirst(".*=", "");
  }

  /** Returns the same command for an installer that was copied to the host. */
  public InstallLine withoutInternet() {
    return new InstallLine(release, arguments, true);
  }

  /**
   * Returns the folder in which K3s will keep its data, if the arguments set one. The last one
   * counts.
   */
  public Optional<String> dataDir() {
    for (int i = arguments.size() - 1; i >= 0; i--) {
      String[] parts = arguments.get(i).split("=", 2);
      if (parts[0].startsWith("-") && ServerSettings.key(parts[0]).equals("data-dir")) {
        if (parts.length > 1) {
          return Optional.of(parts[1]);
        } else if (i + 1 < arguments.size()) {
          return Optional.of(arguments.get(i + 1));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the command that installs an agent, which finds its server in its settings. */
  public String forAgent() {
    return line("agent");
  }

  @Override
  public String toString() {
    return line("server");
  }

  private String line(String role) {
    String more =
        arguments.stream().map(word -> " " + Shell.quote(word)).collect(Collectors.joining());
    return isThere
        ? "%sINSTALL_K3S_SKIP_DOWNLOAD=true sh %s %s%s"
            .formatted(release.startsWith(RESTART) ? RESTART : "", INSTALLER, role, more)
        : "apk add curl && curl -sfL https://get.k3s.io | %s sh -s - %s%s"
            .formatted(release, role, more);
  }
}
