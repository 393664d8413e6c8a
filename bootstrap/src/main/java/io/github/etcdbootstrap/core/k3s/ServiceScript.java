package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.NodeFile;
import io.github.etcdbootstrap.core.model.Ownership;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The OpenRC script that K3s' installer has written for a server.
 *
 * @param confD the settings of the service, which may set variables for its arguments
 */
public record ServiceScript(String text, String confD) {
  /** Matches the arguments, up to the redirection of the output or the closing quote. */
  private static final Pattern ARGUMENTS =
      Pattern.compile("(?ms)^command_args=\"server\\b(?:[^\"\\\\>]++|\\\\.|>(?!>))*+");

  /** Returns the options of the service. */
  public List<K3sOption> options() {
    return K3sOption.parse(
        ServerSettings.ServiceArguments.words(confD, text).stream().skip(1).toList());
  }

  /**
   * Returns the script with other options, in the layout of the installer. Empty if it would not
   * have exactly these, as that of Alpine's package, which takes them from conf.d.
   */
  public Optional<ServiceScript> with(List<K3sOption> options) {
    String arguments =
        options.stream()
            .map(option -> "\t'%s' \\\n".formatted(escaped(option.argument())))
            .collect(Collectors.joining("", "command_args=\"server \\\n", "    "));
    Matcher old = ARGUMENTS.matcher(text);
    if (!old.find()) {
      return Optional.empty();
    }
    return Optional.of(
            new ServiceScript(old.replaceFirst(Matcher.quoteReplacement(arguments)), confD))
        .filter(changed -> changed.options().equals(options));
  }

  /** The shell reads a word twice: within the script's double quotes, then within single ones. */
  private static String escaped(String word) {
    return word.replace("'", "'\\''").replaceAll("[\\\\\"$`]", "\\\\$0");
  }

  /** Returns the file, which only root can read if it has a secret. */
  public NodeFile file() {
    int mode = options().stream().anyMatch(K3sOption::isSecret) ? 0700 : 0755;
    return new NodeFile(
        ServerSettings.SERVICE, Content.of(text.strip() + "\n"), Ownership.root(mode));
  }

  @Override
  public String toString() {
    return ServerSettings.SERVICE.value();
  }
}
