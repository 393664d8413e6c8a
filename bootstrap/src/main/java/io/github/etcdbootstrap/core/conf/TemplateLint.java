package io.github.etcdbootstrap.core.conf;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.NearestWord;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the owner's template conf.yml.in: keeps the settings that the owner may choose, and names
 * the others.
 *
 * @param ours this program's own values, by key
 * @param settings the owner's settings, in the order of the template
 * @param warnings one for each setting that can do harm, with its line
 * @param leftOut the other keys that are not used, by the reason
 */
public record TemplateLint(
    YamlFields fields,
    Map<String, String> ours,
    EtcdVersion version,
    boolean ecdsa,
    List<Setting> settings,
    List<String> warnings,
    Map<String, List<String>> leftOut) {
  private static final String SET_HERE = "set by this program";
  private static final String UNSAFE = "unsafe";

  /** The program's keys that the owner may rely on, and what to know if one has another value. */
  private static final Map<String, String> RELIED_ON =
      Map.of(
          "data-dir", ConfKey.INSTEAD.get("data-dir"),
          "listen-metrics-urls", ConfKey.INSTEAD.get("listen-metrics-urls"),
          "wal-dir", "etcd's log stays in the folder of its data",
          "allowed-cn", "every certificate of the CA is accepted",
          "allowed-hostname", "every certificate of the CA is accepted");

  /**
   * Reads the template of a seed, if there is one.
   *
   * @throws BadInput with everything that is wrong in it
   */
  public static Optional<TemplateLint> of(SmallFiles seed, ClusterSpec spec) {
    String source = seed.nameOf(Seed.TEMPLATE);
    Map<String, String> placeholders = Placeholders.of(spec, spec.members().get(0));
    return seed.read(Seed.TEMPLATE)
        .map(text -> SavedText.of(source, text.bytes()))
        .map(text -> lint(source, text, placeholders, Map.of(), spec.version(), true));
  }

  /**
   * Returns a warning if a seed without a template has an etcd configuration of another name, which
   * is not used.
   */
  public static Optional<String> unread(SmallFiles seed) {
    return seed.read(Seed.TEMPLATE).isPresent()
        ? Optional.empty()
        : seed.names().stream()
            .filter(name -> name.matches("(?i)(etcd|conf|etcd\\.conf)\\.ya?ml(\\.txt)?"))
            .findFirst()
            .map(
                name ->
                    "%s is not used: put your own settings for etcd into %s"
                        .formatted(seed.nameOf(name), Seed.TEMPLATE));
  }

  /**
   * Reads a template.
   *
   * @param source the name of the template in messages
   * @param placeholders the values of words such as NODENAME
   * @param ours this program's values, by key (`client-transport-security.cert-file`). The owner is
   *     warned about another value for such a key. A key that is not in this map is never written.
   * @param ecdsaCertificates true if the certificates have ECDSA keys, not RSA
   * @throws BadInput with everything that is wrong in the template
   */
  public static TemplateLint lint(
      String source,
      String text,
      Map<String, String> placeholders,
      Map<String, String> ours,
      EtcdVersion version,
      boolean ecdsaCertificates) {
    BadInput.throwIfAny(EtcdArguments.inPlaceOfYaml(source, text).stream().toList());
    Yaml filled = new Placeholders(placeholders).in(YamlReader.readMapping(source, text));
    YamlFields fields = new YamlFields(source, (Yaml.Mapping) filled);
    TemplateLint lint =
        new TemplateLint(
            fields,
            ours,
            version,
            ecdsaCertificates,
            new ArrayList<>(),
            new ArrayList<>(),
            new LinkedHashMap<>());
    lint.readAll();
    fields.throwIfBad();
    return lint;
  }

  /** Returns one line with all keys that are left out without harm; empty if there are none. */
  public Optional<String> leftOutLine() {
    return lineOf(reason -> true);
  }

  /** Returns such a line for the dangerous keys alone. */
  public Optional<String> unsafeLine() {
    return lineOf(UNSAFE::equals);
  }

  private Optional<String> lineOf(Predicate<String> isWanted) {
    String groups =
        leftOut.entrySet().stream()
            .filter(group -> isWanted.test(group.getKey()))
            .map(group -> "%s (%s)".formatted(String.join(", ", group.getValue()), group.getKey()))
            .collect(Collectors.joining("; "));
    return groups.isEmpty()
        ? Optional.empty()
        : Optional.of(fields.source() + ": left out: " + groups);
  }

  private void readAll() {
    fields
        .mapping()
        .entries()
        .forEach(
            (name, node) ->
                ConfKey.find(name)
                    .ifPresentOrElse(key -> readSetting(key, node), () -> unknown(fields, name)));
    ConfRules.checkPartial(settings).forEach(v -> fields.problem(v.key(), v.what(), v.remedy()));
  }

  private void readSetting(ConfKey key, Yaml node) {
    String name = key.name();
    if (node.isEmpty()) {
      leaveOut(fields, name, "empty");
    } else if (key.type() == Setting.Type.SECTION
        && key.role() == ConfKey.Role.PROGRAM
        && node instanceof Yaml.Mapping) {
      YamlFields section = fields.fields(name);
      section.mapping().entries().forEach((inner, value) -> readInSection(section, inner, value));
    } else if (key.role() == ConfKey.Role.PROGRAM) {
      compare(fields, name, node);
    } else if (key.role() != ConfKey.Role.OWNER) {
      leaveOut(fields, name, isHarmful(key, text(node)) ? UNSAFE : "outdated or without effect");
    } else if (!key.isIn(version)) {
      leaveOut(fields, name, "unknown to etcd " + version);
    } else {
      key.readOwners(node, version).in(fields, name).ifPresent(this::accept);
    }
  }

  /** etcd's own sample lists dangerous keys with values that switch them off. */
  private static boolean isHarmful(ConfKey key, String value) {
    boolean needsOtherKey =
        key.name().matches("proxy-.*|discovery-fallback|self-signed-cert-validity");
    String off = key.name().equals("strict-reconfig-check") ? "true" : "false|off";
    return key.role() == ConfKey.Role.DANGEROUS && !needsOtherKey && !value.matches(off);
  }

  private void accept(Setting setting) {
    if (setting.key().equals("cipher-suites")
        && ecdsa
        && setting.values().stream().noneMatch(suite -> suite.contains("_ECDSA_"))) {
      leaveOut(fields, "cipher-suites", "useless with ECDSA certificates");
      return;
    }
    if (setting.key().equals("log-level") && setting.text().equals("debug")) {
      warn(
          fields,
          "log-level",
          "is debug, which writes a lot and wears out SD cards; info is enough");
    }
    settings.add(setting.key().equals("log-outputs") ? withUsableLog(setting) : setting);
  }

  /**
   * Checks the file of a rotated log: etcd runs without any log if it cannot write in that folder.
   * In /var/log itself it never can.
   */
  private Setting withUsableLog(Setting outputs) {
    Yaml rotation = fields.mapping().entries().get("enable-log-rotation");
    List<String> usable = new ArrayList<>();
    for (String file : outputs.values()) {
      boolean isAtRisk =
          rotation != null
              && text(rotation).equals("true")
              && file.startsWith("/")
              && !file.startsWith(Layout.LOGS + "/");
      boolean isUnusable = isAtRisk && file.matches("/var/log/[^/]+");
      if (isUnusable) {
        leaveOut(fields, outputs.key(), "etcd cannot write there, and logs to " + Layout.LOG);
      } else if (isAtRisk) {
        warn(
            fields,
            outputs.key(),
            "has %s: there is no log unless the user etcd may write in that folder"
                .formatted(SafeText.text(file)));
      }
      usable.add(isUnusable ? Layout.LOG.value() : file);
    }
    return new Setting(outputs.key(), outputs.type(), usable);
  }

  private void readInSection(YamlFields section, String name, Yaml node) {
    Optional<ConfKey> found = ConfKey.findInSecurity(name);
    if (found.isEmpty()) {
      unknown(section, name);
    } else if (found.get().role() != ConfKey.Role.DANGEROUS) {
      compare(section, name, node);
    } else if (!text(node).equals("false")) {
      leaveOut(section, name, UNSAFE);
    }
  }

  private void compare(YamlFields section, String name, Yaml node) {
    String owners = text(node);
    String program = ours.get(section.prefix() + name);
    if (node.isEmpty() || Placeholders.findIn(owners).isPresent()) {
      return;
    }
    if (program != null && parts(owners).equals(parts(program))) {
      return;
    }
    if (RELIED_ON.containsKey(name)) {
      warn(
          section,
          name,
          "is %s, but is left out: %s".formatted(SafeText.text(owners), RELIED_ON.get(name)));
    } else {
      leaveOut(section, name, SET_HERE);
    }
  }

  private void unknown(YamlFields section, String name) {
    String hint = NearestWord.hint(EtcdArguments.keyOf(name), ConfKey.ownersIn(version));
    section.problem(
        name, "is unknown to etcd " + version, hint + "remove it, or correct its spelling");
  }

  private void leaveOut(YamlFields section, String key, String why) {
    leftOut.computeIfAbsent(why, any -> new ArrayList<>()).add(section.prefix() + key);
  }

  private void warn(YamlFields section, String key, String what) {
    warnings.add(section.place(section.mapping().lineOf(key), key) + what);
  }

  private static String text(Yaml node) {
    if (node instanceof Yaml.Scalar scalar) {
      return scalar.kind() == Yaml.Kind.BOOLEAN
          ? Boolean.toString(YamlFields.parseBoolean(scalar.text()))
          : scalar.text();
    }
    return node instanceof Yaml.Sequence sequence
        ? sequence.items().stream().map(TemplateLint::text).collect(Collectors.joining(","))
        : YamlFields.describe(node);
  }

  /** Splits a list, so that URLs in another order count as the same. */
  private static Set<String> parts(String value) {
    return Stream.of(value.split(",")).map(String::strip).collect(Collectors.toSet());
  }

  /** Returns the limit for the size of the database on each host, as the seed's files set it. */
  public static long quota(Seed seed, ClusterSpec spec) {
    String key = NodeConfig.QUOTA;
    Stream<Setting> template =
        seed.read(Seed.TEMPLATE).stream()
            .map(text -> YamlReader.readMapping(seed.nameOf(Seed.TEMPLATE), text.bytes()))
            .flatMap(top -> Optional.ofNullable(top.entries().get(key)).stream())
            .flatMap(value -> value.text(Yaml.Kind.INTEGER).stream())
            .map(value -> new Setting(key, Setting.Type.INTEGER, List.of(value)));
    return NodeConfig.quota(Stream.concat(spec.tuning().stream(), template).toList());
  }
}
