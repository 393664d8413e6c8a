package io.github.etcdbootstrap.owner.up.report;

import io.github.etcdbootstrap.core.k3s.SecretOptions;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.GoYaml;
import io.github.etcdbootstrap.core.text.SafeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Leaves in a text only what may be read by everybody: words, numbers, addresses, names and paths.
 * Keys, tokens and passwords are none of these, and become `…`. Those that a person has chosen may
 * be ordinary words, so the ones in the seed are replaced too.
 *
 * @param chosen the secrets in the seed that a person may have chosen
 */
public record PublicText(List<String> chosen) {
  private static final String HIDDEN = "…";

  /**
   * A part of a word that may be shown: a word of some language, a number with its unit, an ID of
   * etcd, a short mixture such as in the name of a pod, words as in the name of a source file, the
   * time in that of a snapshot, or a Java exception.
   */
  private static final Pattern PUBLIC =
      Pattern.compile(
          "\\p{L}{1,24}\\d{0,3}|\\d{1,19}\\p{L}{0,3}|[0-9a-f]{1,16}|\\w{1,10}"
              + "|[a-z]{1,12}\\d?(?:_[a-z]{1,12}){1,3}|\\d{8}T\\d{6}Z|[A-Z]\\p{L}{1,32}Exception");

  private static final Pattern PART =
      Pattern.compile("[\\p{L}\\p{N}_]+(?:[+/=]*[\\p{L}\\p{N}_]+)*");

  /**
   * A full or padded line of a PEM file, which `+` and `/` may split into what looks like words.
   */
  private static final Pattern PEM_LINE =
      Pattern.compile(
          "(?<![\\w+/])(?=[\\w+/]*[A-Z])(?=[\\w+/]*[a-z])(?:[\\p{Alnum}+/]{64}|(?:[\\p{Alnum}+/]{4}){4,15}[\\p{Alnum}+/]{2}[\\p{Alnum}+/=]=)(?![\\w+/=])");

  /** The password in a URL, or the value of a variable with a login for the owner's store. */
  private static final Pattern STORE_LOGIN =
      Pattern.compile(
          "://[^:/]*:([^/]+)@|(?i:PASS|SECRET|KEY|TOKEN|SAS)\\w*\\s*=\\s*[\"']?(.+?)[\"']?(?:\\s+#.*)?$");

  private static final Pattern URL_PASSWORD = Pattern.compile("(://[^:/\\s]*:)[^/\\s]+@");

  private static final String REGISTRY_KEYS = "password|auth|identity_?token";

  /** A login in a line of registries.yaml, for a file that cannot be parsed. */
  private static final Pattern REGISTRY_LOGIN =
      Pattern.compile("\\b(?:" + REGISTRY_KEYS + ")[\"']?:\\s+(?:\"([^\"]+)|'([^']+)|([^{,}#]+))");

  /** Shorter ones would replace parts of ordinary words. */
  private static final int SHORTEST = 4;

  /** Returns a text without the secrets in this seed. */
  public static PublicText of(Folder seed) {
    return new PublicText(
        Stream.of(
                lines(seed, Seed.K3S_TOKEN, Seed.ALERT)
                    .flatMap(line -> Stream.of(line, line.replaceFirst(".*[:/]", ""))),
                lines(seed, Seed.VOLUME_STORE)
                    .flatMap(line -> STORE_LOGIN.matcher(line).results())
                    .map(PublicText::matchedGroup),
                lines(seed, Seed.REGISTRIES)
                    .flatMap(line -> REGISTRY_LOGIN.matcher(line).results())
                    .map(PublicText::matchedGroup),
                registryLogins(seed))
            .flatMap(secrets -> secrets)
            .map(String::strip)
            .filter(secret -> secret.length() >= SHORTEST)
            .distinct()
            .sorted(Comparator.comparing(String::length).reversed())
            .toList());
  }

  private static String matchedGroup(MatchResult match) {
    return IntStream.rangeClosed(1, match.groupCount())
        .mapToObj(match::group)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the logins as K3s reads them, however they are quoted or folded. */
  private static Stream<String> registryLogins(Folder seed) {
    try {
      return readable(seed, Seed.REGISTRIES)
          .flatMap(file -> GoYaml.read(Seed.REGISTRIES, file.bytes()))
          .stream()
          .flatMap(PublicText::loginsIn);
    } catch (BadInput e) {
      return Stream.empty();
    }
  }

  private static Stream<String> loginsIn(GoYaml node) {
    if (node.isList()) {
      return node.items().stream().flatMap(PublicText::loginsIn);
    } else if (!node.isMapping()) {
      return Stream.empty();
    }
    List<String> logins = new ArrayList<>();
    for (GoYaml.Entry entry : node.entries()) {
      if (entry.key().text().matches(REGISTRY_KEYS)) {
        entry.value().text().lines().forEach(logins::add);
      }
      loginsIn(entry.value()).forEach(logins::add);
    }
    return logins.stream();
  }

  private static Stream<String> lines(Folder seed, String... names) {
    return Stream.of(names)
        .flatMap(name -> readable(seed, name).stream())
        .flatMap(content -> content.text().lines())
        .map(String::strip)
        .filter(line -> !line.startsWith("#"));
  }

  /** A file that this program cannot read has given its secrets to no host. */
  private static Optional<Content> readable(Folder seed, String name) {
    try {
      return seed.read(name);
    } catch (BadInput | HostFailure e) {
      return Optional.empty();
    }
  }

  public String of(String text) {
    String shown = SecretOptions.hide(SafeText.printable(text));
    shown = URL_PASSWORD.matcher(shown).replaceAll("$1" + HIDDEN + "@");
    for (String secret : chosen) {
      shown = shown.replace(secret, HIDDEN);
    }
    shown = PEM_LINE.matcher(shown).replaceAll(HIDDEN);
    return PART.matcher(shown).replaceAll(part -> isPublic(part.group()) ? "$0" : HIDDEN);
  }

  /** Returns whether each part of a path or a name may be shown. */
  private static boolean isPublic(String part) {
    return Stream.of(part.split("[+/=]+")).allMatch(word -> PUBLIC.matcher(word).matches());
  }
}
