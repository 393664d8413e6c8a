package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.YamlString;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows the owner's settings of K3s: the files that they name, and the tokens in them. */
final class OwnK3sSettings {
  static final String FOLDER = "/etc/rancher/k3s";
  static final String REGISTRIES = FOLDER + "/registries.yaml";

  /** K3s' installer writes these. They have K3s' options, which may name files too. */
  static final List<String> SCRIPTS = List.of("/etc/init.d/k3s", "/etc/init.d/k3s-agent");

  static final List<String> SERVICE_SETTINGS = List.of("/etc/conf.d/k3s", "/etc/conf.d/k3s-agent");

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?m)^(\uFEFF?)(?:[\"']?(agent-)?token(?:-file)?[\"']?[ \\t]*:|(?:export )?K3S_(AGENT_)?TOKEN(?:_FILE)?(=))[^\r\n]*");

  /** K3s writes the kubeconfig, and a token is replaced by the current one. */
  private static final Pattern NOT_READ =
      Pattern.compile("(?i)(write-kubeconfig|token[-_]file)[\"']?[ \\t]*[:= ][ \\t]*\\S+");

  private OwnK3sSettings() {}

  /** Returns the paths of the files that K3s reads by itself, with links resolved. */
  static List<String> settings(FileTree tree) {
    Stream<String> inFolders =
        Stream.of(FOLDER, FOLDER + "/config.yaml.d")
            .flatMap(folder -> tree.children(tree.real(folder)).stream())
            .map(FileNode::path)
            .filter(path -> path.matches(".*(/config|/registries|\\.d/[^/]*)\\.ya?ml"));
    return Stream.concat(inFolders, SERVICE_SETTINGS.stream())
        .map(tree::real)
        .filter(tree::has)
        .distinct()
        .toList();
  }

  /** Returns the paths that a file names, and those that these name, as far as they are known. */
  static Set<String> namedBy(String file, FileTree tree) {
    Set<String> named = new LinkedHashSet<>();
    addNamed(file, tree, named);
    return named;
  }

  private static void addNamed(String file, FileTree tree, Set<String> named) {
    String text = NOT_READ.matcher(tree.text(file).orElse("")).replaceAll("");
    for (String path : NamedPaths.in(text)) {
      if (named.add(path) && PathRules.PLAIN.mayKeep(path)) {
        addNamed(path, tree, named);
      }
    }
  }

  /**
   * Replaces the tokens in K3s' settings, which may have changed since the copy was made.
   *
   * @param tokens returns the agents' token for true, and otherwise the one of this Pi. Without one
   *     the line is dropped, and `up` sets the token
   */
  static Content withCurrentTokens(Content file, Function<Boolean, Optional<String>> tokens) {
    Matcher token = TOKEN.matcher(file.text());
    if (!token.find()) {
      return file;
    }
    return Content.of(
        token.replaceAll(
            found -> {
              boolean isAgents = found.group(2) != null || found.group(3) != null;
              return Matcher.quoteReplacement(
                  found.group(1)
                      + tokens
                          .apply(isAgents)
                          .map(
                              text ->
                                  found.group(4) == null
                                      ? (isAgents ? "agent-token: " : "token: ")
                                          + YamlString.of(text)
                                      : (isAgents ? "export K3S_AGENT_TOKEN=" : "export K3S_TOKEN=")
                                          + Shell.quote(text))
                          .orElse(""));
            }));
  }
}
