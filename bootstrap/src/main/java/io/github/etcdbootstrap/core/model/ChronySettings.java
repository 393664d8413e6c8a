package io.github.etcdbootstrap.core.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host's settings of chronyd, and what they lack to correct the clock after a power cut.
 *
 * <p>Alpine's chronyd steps the clock only if a time server answers at its start. If the router
 * comes up later, it slews, which takes twelve days for each day of error. `makestep` lets it step
 * whenever the first answers arrive. Until then, `-s` moves the clock forward to the time of the
 * drift file, which chronyd writes every hour. Without that, a Pi 5 without a battery starts in
 * 1970, when no certificate is valid, and other models at their last clean shutdown.
 *
 * @param conf the text of {@link #CONF}, if the host has that file
 * @param serviceConf the same for {@link #SERVICE_CONF}
 */
public record ChronySettings(Optional<String> conf, Optional<String> serviceConf) {
  public static final HostPath CONF = HostPath.of("/etc/chrony/chrony.conf");
  public static final HostPath SERVICE_CONF = HostPath.of("/etc/conf.d/chronyd");

  private static final String STEP = "makestep 1 3";
  private static final String ADDED =
      "# etcd-bootstrap: correct the clock at once, also if the router comes up later.\n"
          + STEP
          + "\n";

  private static final String TITLE = "# default config\n\n";
  private static final String COMMON =
      """
      pool pool.ntp.org iburst
      initstepslew 10 pool.ntp.org
      driftfile /var/lib/chrony/chrony.drift
      rtcsync
      """;

  /** Matches the file of Alpine's package, whose last line depends on the release. */
  private static final Pattern ALPINES =
      Pattern.compile(
          "(%s)?%s(cmdport 0\n|pidfile /var/run/chronyd\\.pid\n)?"
              .formatted(TITLE, Pattern.quote(COMMON)));

  /** The chrony.conf of a new card: the same that an existing card has once it is corrected. */
  public static final NodeFile OF_NEW_CARD = file(CONF, TITLE + COMMON + "cmdport 0\n" + ADDED);

  private static final Pattern MAKESTEP = Pattern.compile("(?im)^\\s*makestep\\s");

  /** Matches the line for chronyd's options while it is empty. Its name depends on the release. */
  private static final Pattern NO_OPTIONS = Pattern.compile("(?m)^(ARGS|command_args)=\"\"$");

  private static final Pattern ALPINES_SERVICE_LINE =
      Pattern.compile(
          "(#.*)?|(CFGFILE|cfgfile)=\"?%s\"?|(?i:FAST_STARTUP)=\"?no\"?|(ARGS|command_args)=\"(-s)?\""
              .formatted(CONF));

  /**
   * Reads the settings of a host.
   *
   * @param files returns the text of a file, if it exists
   */
  public static ChronySettings read(Function<HostPath, Optional<String>> files) {
    return new ChronySettings(files.apply(CONF), files.apply(SERVICE_CONF));
  }

  /** Returns the files to write; none if the owner has changed chrony.conf. */
  public List<NodeFile> missing() {
    List<NodeFile> files = new ArrayList<>();
    if (!isAlpines()) {
      return files;
    } else if (!confText().contains(ADDED)) {
      files.add(file(CONF, confText() + ADDED));
    }
    Matcher options = NO_OPTIONS.matcher(serviceConf.orElse("").stripTrailing());
    if (options.find()) {
      files.add(file(SERVICE_CONF, options.replaceFirst("$1=\"-s\"") + "\n"));
    }
    return files;
  }

  /** Returns a warning if the owner's own chrony.conf lets a wrong clock stay wrong. */
  public Optional<String> warning() {
    if (conf.isEmpty() || isAlpines() || MAKESTEP.matcher(conf.get()).find()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s is not Alpine's default, and is left alone; after a power cut the clock may stay wrong"
                .formatted(CONF)
            + " for weeks unless you add this line to it: "
            + STEP);
  }

  /** Returns whether chrony.conf is Alpine's default, with or without this program's lines. */
  public boolean isAlpines() {
    return ALPINES.matcher(confText().replace(ADDED, "")).matches();
  }

  /** Returns the same for the text of {@link #SERVICE_CONF}. */
  public static boolean isAlpinesServiceConf(String text) {
    return text.lines().map(String::strip).allMatch(ALPINES_SERVICE_LINE.asMatchPredicate());
  }

  private String confText() {
    return conf.orElse("").strip() + "\n";
  }

  private static NodeFile file(HostPath path, String text) {
    return new NodeFile(path, Content.of(text), Ownership.root(0644));
  }
}
