package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.text.NearestWord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes files of a seed that still have the name from where they were made or saved: `ca.crt`
 * and `server.key` by openssl, kubeadm and K3s, `cluster.yml.txt` by Windows, `CLUSTER.YML` on a
 * stick.
 */
final class MisnamedFiles {
  /**
   * Additions by other programs: the number of a second download, and the extension that Notepad
   * adds.
   */
  private static final Pattern ADDED = Pattern.compile(" ?\\(\\d+\\)|\\.txt$");

  private static final Map<Pattern, String> RULES = new LinkedHashMap<>();

  static {
    RULES.put(
        Pattern.compile("(cluster|birth|agents|volumes|ssh|card-settings)\\.ya?ml"), "$1.yml");
    RULES.put(Pattern.compile("conf\\.ya?ml\\.in"), "conf.yml.in");
    RULES.put(Pattern.compile("registr(y|ies)\\.ya?ml"), "registries.yaml");
    RULES.put(Pattern.compile("(alert)"), "$1");
    RULES.put(Pattern.compile("(volume)[-_](store)"), "$1-$2");
    RULES.put(Pattern.compile("(k3s)[-_](token|address)"), "$1-$2");
    RULES.put(Pattern.compile("(etcd-v.+)\\.(tar\\.gz|tgz)"), "$1.tar.gz");
    RULES.put(Pattern.compile("(.+?)([-_.]key\\.pem|([-_.]key)?\\.key)"), "$1-key.pem");
    RULES.put(Pattern.compile("(.+?)([-_.]cert)?\\.(pem|crt|cer|cert)"), "$1.pem");
  }

  /** The results of the rules. A run lists its seed over a hundred times. */
  private static final Map<String, String> CORRECT_NAMES = new ConcurrentHashMap<>();

  private MisnamedFiles() {}

  /** Returns the name that {@code file} should have in a seed, or its own if there is none. */
  static String correctName(String file) {
    return CORRECT_NAMES.computeIfAbsent(file, MisnamedFiles::byRules);
  }

  private static String byRules(String file) {
    String plain = ADDED.matcher(file.toLowerCase(Locale.ROOT)).replaceAll("");
    for (Map.Entry<Pattern, String> rule : RULES.entrySet()) {
      Matcher matcher = rule.getKey().matcher(plain);
      if (matcher.matches() && !file.startsWith(".")) {
        return matcher.replaceFirst(rule.getValue());
      }
    }
    return file;
  }

  /**
   * Returns the file with this name if it exists, or otherwise all files that should have this
   * name. Unlike {@link Files}, java.io creates no exception for each missing file.
   */
  static List<String> of(Path folder, String name) {
    if (name.contains("/") || folder.resolve(name).toFile().exists()) {
      return List.of(name);
    }
    List<String> listed = files(folder);
    boolean isBrokenLink = listed.contains(name);
    return isBrokenLink
        ? List.of(name)
        : listed.stream().filter(file -> shouldHave(file, name)).toList();
  }

  /** No rule changes the first letter. Comparing it saves most of the time for a missing file. */
  private static boolean shouldHave(String file, String name) {
    return file.regionMatches(true, 0, name, 0, 1) && correctName(file).equals(name);
  }

  /**
   * Returns the beginning of a remedy for a missing file: the file with a similar name; empty if
   * there is none.
   */
  static String hint(Path folder, String name) {
    String hint = NearestWord.hint(name, files(folder));
    return hint.isEmpty() ? "" : hint + "name it " + name + "; or ";
  }

  static List<String> files(Path folder) {
    return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).sorted().toList();
  }

  /** Returns the entries of a folder, sorted. */
  static Stream<Path> entries(Path folder) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList().stream();
    } catch (IOException | UncheckedIOException e) {
      // The caller will report the cause when it reads the file.
      return Stream.of();
    }
  }
}
