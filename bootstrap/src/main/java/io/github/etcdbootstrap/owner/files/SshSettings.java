package io.github.etcdbootstrap.owner.files;

import com.google.errorprone.annotations.CheckReturnValue;
import io.github.etcdbootstrap.core.host.CommandInput;
import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.host.OutputListener;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * The settings that ssh would use for a host, as `ssh -G` prints them. That opens no connection.
 */
public record SshSettings(@CheckReturnValue Commands.Outcome printed) {
  private static final Duration SHORT = Duration.ofSeconds(10);

  /** Asks for the settings in the user's own configuration. */
  public static SshSettings of(Commands commands, String login) {
    return new SshSettings(commands.run(SHORT, "ssh", "-G", login));
  }

  /** Asks for those in another configuration. The error output names the files that it includes. */
  public static SshSettings in(String configuration, Commands commands, String host) {
    CommandInput text = stdin -> stdin.write(configuration.getBytes(StandardCharsets.UTF_8));
    return new SshSettings(
        commands.run(SHORT, text, OutputListener.NONE, "ssh", "-vGF", "/dev/stdin", "--", host));
  }

  /** Returns the value of a keyword in lower case; an empty text if it has none. */
  public String value(String keyword) {
    return values(keyword).findFirst().orElse("");
  }

  public boolean usesJumpHost() {
    return !value("proxyjump").isEmpty() || !value("proxycommand").isEmpty();
  }

  /** Returns the files in which ssh looks for keys. They need not exist. */
  public List<String> identities() {
    return paths("identityfile");
  }

  /** Returns the values of a keyword that names files. */
  public List<String> paths(String keyword) {
    return values(keyword).map(SshSettings::expanded).toList();
  }

  /** Returns a path in which ssh's signs for the home folder are replaced. */
  public static String expanded(String path) {
    return path.replaceFirst(
        "^(~|%d)(?=/)", Matcher.quoteReplacement(System.getProperty("user.home")));
  }

  private Stream<String> values(String keyword) {
    return printed
        .out()
        .lines()
        .filter(line -> line.startsWith(keyword + " "))
        .map(line -> line.substring(keyword.length() + 1));
  }
}
