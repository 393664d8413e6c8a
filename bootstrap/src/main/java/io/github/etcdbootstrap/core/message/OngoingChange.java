package io.github.etcdbootstrap.core.message;

import java.util.regex.Pattern;

/**
 * Rewords a change while a host makes it. A plan says "restart etcd", which the owner would take
 * for an instruction on the screen.
 */
public final class OngoingChange {
  private static final Pattern VERB =
      Pattern.compile(
          "(?<=^|, |, and |here: )(add|allow|check|copy|create|forget|give|install|keep|link|make|move|note|prepare|promote"
              + "|record|remember|remove|replace|restart|restore|save|set|shorten|start|stop|take|tell|update|wait|write)(?= )");

  private OngoingChange() {}

  /** Returns "restarting etcd" for "restart etcd". Other lines stay as they are. */
  public static String of(String line) {
    if (!VERB.matcher(line).lookingAt()) {
      return line;
    }
    return VERB.matcher(line)
        .replaceAll(
            verb ->
                switch (verb.group()) {
                  case "set" -> "setting";
                  case "stop" -> "stopping";
                  case "forget" -> "forgetting";
                  default -> verb.group().replaceFirst("e?$", "ing");
                });
  }
}
