package io.github.etcdbootstrap.owner.up.host;

import java.util.regex.Pattern;

/**
 * Rewords a change while a host makes it. A plan says "restart etcd", which the owner would take
 * for an instruction on the screen of `up`.
 */
public final class OngoingChange {
  private static final Pattern VERB =
      Pattern.compile(
          "(?<=^|, |, and )(add|allow|check|copy|create|forget|give|install|keep|link|make|move|note|prepare|promote"
              + "|record|remember|remove|restart|restore|save|start|stop|take|tell|update|wait|write)(?= )");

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
                  case "stop" -> "stopping";
                  case "forget" -> "forgetting";
                  default -> verb.group().replaceFirst("e?$", "ing");
                });
  }
}
