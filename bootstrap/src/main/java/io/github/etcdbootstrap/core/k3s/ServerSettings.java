package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of the K3s server on this host. The arguments of its service come first, including
 * those in conf.d, then the files in config.yaml.d from the last to the first, then config.yaml,
 * and then the environment (pkg/configfilearg in K3s).
 */
public final class ServerSettings {
  public static final HostPath SERVICE = HostPath.of("/etc/init.d/k3s");
  public static final HostPath SERVICE_CONF = HostPath.of("/etc/conf.d/k3s");
  public static final HostPath CONFIG = HostPath.of("/etc/rancher/k3s/config.yaml");
  public static final HostPath MORE = HostPath.of("/etc/rancher/k3s/config.yaml.d");
  public static final HostPath ENVIRONMENT = HostPath.of("/etc/rancher/k3s/k3s.env");

  /** The folder in which K3s keeps its data unless it is told another one. */
  public static final HostPath DATA_DIR = HostPath.of("/var/lib/rancher/k3s");

  private static final Map<String, String> SHORT =
      Map.of("t", "token", "d", "data-dir", "s", "server", "o", "write-kubeconfig");

  private final Host host;
  private final List<Entry> all = new ArrayList<>();

  /**
   * Reads all settings.
   *
   * @throws io.github.etcdbootstrap.core.text.BadInput if one of K3s' files cannot be read
   */
  public ServerSettings(Host host) {
    this(host, SERVICE);
  }

  /**
   * Reads all settings of a K3s that this service starts. An agent reads the same files as a
   * server.
   */
  ServerSettings(Host host, HostPath service) {
    this.host = host;
    String confD = text(SERVICE_CONF).orElse("");
    text(service).ifPresent(script -> addArguments(confD, script));
    Map<HostPath, Content> contents = new HashMap<>();
    files().forEach(file -> content(file).ifPresent(content -> contents.put(file, content)));
    all.addAll(new ConfigFiles(contents).entries());
    text(ENVIRONMENT).ifPresent(text -> addEnvironment(ENVIRONMENT, "", text));
    addEnvironment(SERVICE_CONF, "export ", confD);
  }

  /**
   * A setting, and the place where it was found.
   *
   * @param value may be a secret
   * @param file the file that decides its priority; for an argument that is the service, even if it
   *     is set in conf.d
   * @param place the file, line and key, for messages
   */
  public record Entry(String key, String value, HostPath file, String place) {
    @Override
    public String toString() {
      return place;
    }
  }

  /** Returns all files that may contain settings of K3s. Some of them may not exist. */
  public List<HostPath> files() {
    return Stream.concat(
            Stream.of(SERVICE, SERVICE_CONF, CONFIG, ENVIRONMENT),
            host.list(MORE).stream().map(MORE::child))
        .toList();
  }

  /** Returns all values of a setting. The first one is the one that K3s uses. */
  public List<Entry> of(String key) {
    return all.stream().filter(s -> s.key().equals(key) && !s.value().isEmpty()).toList();
  }

  /**
   * Returns the values that override those in {@code file}, which is one of the files in
   * config.yaml.d.
   */
  public List<Entry> over(HostPath file, String key) {
    return of(key).stream()
        .filter(s -> s.file().equals(SERVICE) || s.file().parent().equals(MORE))
        .filter(s -> s.file().equals(SERVICE) || s.file().compareTo(file) > 0)
        .toList();
  }

  public HostPath dataDir() {
    return of("data-dir").stream()
        .findFirst()
        .flatMap(said -> path(said.value()))
        .orElse(DATA_DIR)
        .child("server");
  }

  /** Returns a command that moves the server's data out of the way without deleting anything. */
  public String aside() {
    return "mv %s %s.aside".formatted(dataDir(), dataDir());
  }

  /** Returns the path in a setting; empty if it is not absolute. */
  public static Optional<HostPath> path(String value) {
    String plain = value.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
    return plain.startsWith("/") && !plain.contains("/.")
        ? Optional.of(HostPath.of(plain))
        : Optional.empty();
  }

  /**
   * Returns whether K3s is installed. After a power cut, its service file may exist but be empty.
   */
  public boolean isInstalled() {
    return text(SERVICE).filter(script -> !script.isEmpty()).isPresent();
  }

  public Optional<String> text(HostPath file) {
    return content(file).map(Content::text);
  }

  private Optional<Content> content(HostPath file) {
    return host.look(host.realPath(file)).content();
  }

  private void addArguments(String confD, String script) {
    List<String> words = ServiceArguments.words(confD, script);
    List<Entry> found = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      if (words.get(i).startsWith("-")) {
        String[] parts = words.get(i).split("=", 2);
        boolean flag = i + 1 == words.size() || words.get(i + 1).startsWith("-");
        String value = parts.length > 1 ? parts[1] : flag ? "true" : words.get(i + 1);
        HostPath place = script.contains(parts[0]) ? SERVICE : SERVICE_CONF;
        found.add(new Entry(key(parts[0]), value, SERVICE, place + ": `" + parts[0] + "`"));
      }
    }
    Collections.reverse(found);
    all.addAll(found);
  }

  /**
   * Returns the name that an argument has in a settings file. One dash means the same as two (Go's
   * flag package).
   */
  public static String key(String argument) {
    String name = argument.replaceFirst("^--?", "");
    return SHORT.getOrDefault(name, name);
  }

  /**
   * Reads the variables that belong to K3s.
   *
   * @param before the text in front of such a variable's name
   */
  private void addEnvironment(HostPath file, String before, String text) {
    Pattern.compile("^" + before + "K3S_([A-Z_]+)=(['\"]?)(.*)\\2$", Pattern.MULTILINE)
        .matcher(text)
        .results()
        .map(
            found ->
                new Entry(
                    found.group(1).toLowerCase(Locale.ROOT).replace('_', '-'),
                    found.group(3),
                    ENVIRONMENT,
                    file + ": `K3S_" + found.group(1) + "`"))
        .forEach(all::add);
  }

  /**
   * The arguments with which OpenRC starts K3s: `command_args` in its script. In Alpine's package
   * that is `${K3S_EXEC} ${K3S_OPTS}`, which the owner sets in conf.d. K3s' install.sh writes the
   * arguments themselves.
   */
  public record ServiceArguments(Map<String, String> variables) {
    /** A variable and its value, with double quotes, single quotes or none. */
    private static final Pattern ASSIGNMENT =
        Pattern.compile(
            "^[ \\t]*(?:export[ \\t]+)?(\\w+)="
                + "(?:\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*)'|([^\\s;]*))",
            Pattern.MULTILINE | Pattern.DOTALL);

    /** The parts that a shell replaces within double quotes. */
    private static final Pattern REPLACED =
        Pattern.compile("\\\\(\\n|[$`\"\\\\])|\\$\\{(\\w+)(?::?-([^}]*))?}|\\$(\\w+)");

    /**
     * Returns the arguments, without the redirection of the output. Reads the files in OpenRC's
     * order, because the script may replace what conf.d sets.
     */
    public static List<String> words(String confD, String script) {
      ServiceArguments read = new ServiceArguments(new HashMap<>());
      Stream.of(confD, script)
          .flatMap(text -> ASSIGNMENT.matcher(text).results())
          .forEach(found -> read.variables.put(found.group(1), read.value(found)));
      String line = read.variables.getOrDefault("command_args", "").replaceFirst("(?s)>>.*", "");
      return Shell.split(line);
    }

    private String value(MatchResult found) {
      if (found.group(3) != null) {
        return found.group(3);
      }
      String text = found.group(2) == null ? found.group(4) : found.group(2);
      return REPLACED.matcher(text).replaceAll(part -> Matcher.quoteReplacement(replacement(part)));
    }

    private String replacement(MatchResult part) {
      if (part.group(1) != null) {
        return part.group(1).strip();
      }
      String name = part.group(2) == null ? part.group(4) : part.group(2);
      String other = part.group(3) == null ? "" : part.group(3);
      return variables.getOrDefault(name, other);
    }
  }
}
