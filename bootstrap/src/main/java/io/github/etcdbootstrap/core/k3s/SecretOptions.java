package io.github.etcdbootstrap.core.k3s;

import java.util.regex.Pattern;

/** Hides the secrets among K3s' options, such as the token of agents, in a text that is shown. */
public final class SecretOptions {
  /** A shell does not accept this as a word, so nobody can make it the secret by a copied line. */
  static final String HIDDEN = "<hidden>";

  /**
   * Matches such an option with its value, which ends before the next option. K3s itself hides the
   * same ones (isSecret in pkg/nodeconfig there), and says `--token is required`.
   */
  private static final Pattern SECRET =
      Pattern.compile(
          "(--?(?:agent-token|cluster-secret|datastore-endpoint|etcd-s3-access-key"
              + "|etcd-s3-secret-key|etcd-s3-session-token|token|vpn-auth)(?:=|\\s+))"
              + "(?!is required)(?:'.*?'|.+?)(?='?(?:\\s+--?[a-z]|$))",
          Pattern.MULTILINE);

  private SecretOptions() {}

  /** Returns a text without the values of such options. */
  public static String hide(String text) {
    return SECRET.matcher(text).replaceAll("$1" + HIDDEN);
  }

  /** Returns whether an option, together with its value, is a secret. */
  public static boolean isSecret(String joined) {
    return !hide(joined).equals(joined);
  }
}
