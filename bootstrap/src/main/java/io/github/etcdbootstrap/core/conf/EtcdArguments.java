package io.github.etcdbootstrap.core.conf;

import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.YamlString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads settings of etcd that are written as variables (`ETCD_NAME=x`) or flags (`--name x`). */
public final class EtcdArguments {
  private static final String VALUE = "(\"[^\"\n]*\"|'[^'\n]*'|[^\\s\"';\\\\]*)";
  private static final Pattern COMMENT = Pattern.compile("(?m)(^|\\s)#.*");
  private static final Pattern VARIABLE = Pattern.compile("(?<![\\w${])(ETCD_[A-Z0-9_]+)=" + VALUE);
  private static final Pattern FLAG =
      Pattern.compile("(?<![\\w-])--([a-z][a-z0-9-]*)(?:(?:=|[ \t]+(?![-\\s]))" + VALUE + ")?");

  /**
   * Matches the flags that limit who may connect, which conf.yml has in another form or not at all.
   */
  private static final Pattern ACCESS = Pattern.compile(".*(crl-file|allowed-cn|allowed-hostname)");

  private EtcdArguments() {}

  /** Returns the key in conf.yml for the name of a variable or flag. */
  public static String keyOf(String name) {
    return name.replaceFirst("^(ETCD_|--)", "").toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns the settings in a shell script or a file of variables, by key. Flags that etcd does not
   * know are skipped, since a script also runs other programs.
   */
  public static Map<String, String> in(String script) {
    String text = COMMENT.matcher(script).replaceAll("");
    Map<String, String> settings = new LinkedHashMap<>();
    VARIABLE
        .matcher(text)
        .results()
        .forEach(found -> settings.put(keyOf(found.group(1)), value(found)));
    FLAG.matcher(text)
        .results()
        .filter(found -> isKnownFlag(found.group(1)))
        .forEach(found -> settings.put(found.group(1), value(found)));
    return settings;
  }

  private static boolean isKnownFlag(String name) {
    return name.equals("config-file")
        || ConfKey.find(name).isPresent()
        || ACCESS.matcher(name).matches();
  }

  private static String value(MatchResult found) {
    return found.group(2) == null ? "true" : found.group(2).replaceAll("^[\"']|[\"']$", "");
  }

  /** Returns a setting as conf.yml would have it; empty unless the owner may choose this key. */
  public static Optional<Setting> setting(String key, String value) {
    return ConfKey.find(key)
        .filter(known -> known.role() == ConfKey.Role.OWNER && !value.isEmpty())
        .map(
            known ->
                new Setting(
                    key,
                    known.type(),
                    known.type() == Setting.Type.LIST
                        ? List.of(value.split(","))
                        : List.of(value)));
  }

  /** Returns settings as the inside of a YAML mapping on one line. */
  public static String asYaml(List<Setting> settings) {
    return settings.stream().map(EtcdArguments::asYaml).collect(Collectors.joining(", "));
  }

  private static String asYaml(Setting setting) {
    List<String> quoted = setting.values().stream().map(YamlString::of).toList();
    String value =
        switch (setting.type()) {
          case STRING -> quoted.get(0);
          case LIST -> quoted.toString();
          default -> setting.text();
        };
    return setting.key() + ": " + SafeText.text(value, 300);
  }

  /** Reports a template that has variables or flags in place of `key: value` lines. */
  static Optional<Problem> inPlaceOfYaml(String source, String text) {
    boolean isYaml =
        text.lines().anyMatch(line -> line.matches("\\s*\\{?[\"']?[a-z][\\w-]*[\"']?:(\\s.*)?"));
    Map<String, String> found = isYaml ? Map.of() : in(text);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    List<Setting> own =
        found.entrySet().stream()
            .flatMap(entry -> setting(entry.getKey(), entry.getValue()).stream())
            .toList();
    String remedy =
        own.isEmpty()
            ? "remove the file"
            : "remove the file, and write into cluster.yml: tuning: {%s}".formatted(asYaml(own));
    return Optional.of(
        new Problem(
            source + " has etcd's variables or flags, expected `key: value` lines",
            remedy
                + (found.containsKey("data-dir")
                    ? "; for the data's folder write there: data-dir: "
                        + SafeText.text(found.get("data-dir"))
                    : "")));
  }
}
