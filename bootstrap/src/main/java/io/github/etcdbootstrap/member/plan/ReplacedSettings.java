package io.github.etcdbootstrap.member.plan;

import io.github.etcdbootstrap.core.conf.ConfNames;
import io.github.etcdbootstrap.core.conf.EtcdArguments;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.port.FileState;
import io.github.etcdbootstrap.core.port.Host;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.member.facts.Facts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the settings of an etcd that was set up by hand which the new conf.yml lacks. They may be
 * variables, flags or lines of a configuration file.
 */
final class ReplacedSettings {
  /**
   * Matches the keys that the seed replaces as a matter of course, and variables of init scripts.
   */
  private static final Pattern REPLACED =
      Pattern.compile(
          "name|data-dir|config(-file)?|opts|args|user|group|unsupported-arch|initial-.*|advertise-client-urls"
              + "|listen-peer-urls|(.*[-.])?(cert-file|key-file|trusted-ca-file|client-cert-auth)"
              + "|proxy-.*|discovery-fallback|self-signed-cert-validity|strict-reconfig-check");

  private static final Set<String> OFF = Set.of("", "false", "off");

  private ReplacedSettings() {}

  /** Returns a warning with the lines for `tuning`, and one with what cannot be kept. */
  static List<String> warnings(Host host, Facts facts, NodeConfig config) {
    List<Setting> lost = new ArrayList<>();
    List<String> gone = new ArrayList<>();
    Map<String, String> owned = ConfYml.owned(config);
    found(host, facts)
        .forEach(
            (key, value) -> {
              Optional<Setting> setting =
                  // The log's place also decides about its rotation, so one line would not do.
                  EtcdArguments.setting(key, value).filter(any -> !key.equals("log-outputs"));
              if (setting.isPresent()) {
                setting.filter(old -> isLost(old, config)).ifPresent(lost::add);
              } else if (!REPLACED.matcher(key).matches()
                  && !OFF.contains(value)
                  && !isKept(key, value, owned, config)) {
                gone.add(SafeText.text(key));
              }
            });
    List<String> warnings = new ArrayList<>();
    if (!lost.isEmpty()) {
      warnings.add(
          "etcd was set up here with settings that the new conf.yml lacks; to keep them, write into cluster.yml: tuning: {%s}"
              .formatted(EtcdArguments.asYaml(lost)));
    }
    if (!gone.isEmpty()) {
      warnings.add(
          "these settings of etcd on this host no longer apply, and cannot be set in the seed: "
              + String.join(", ", gone));
    }
    return warnings;
  }

  private static boolean isLost(Setting old, NodeConfig config) {
    boolean isTuned = config.spec().tuning().stream().anyMatch(s -> s.key().equals(old.key()));
    return !isTuned
        && !config
            .settings()
            .containsAll(ConfNames.withNamesOf(config.release().version(), List.of(old)));
  }

  /** Returns whether the new file has all items of this value, such as each URL to listen on. */
  private static boolean isKept(
      String key, String value, Map<String, String> owned, NodeConfig config) {
    String now =
        config.settings().stream()
            .filter(setting -> setting.key().equals(key))
            .map(Setting::text)
            .findFirst()
            .orElse(owned.getOrDefault(key, ""));
    return Stream.of(value.split(","))
        .map(String::strip)
        .allMatch(List.of(now.split(","))::contains);
  }

  /** Returns the settings by key. Those of the running process win over those in files. */
  private static Map<String, String> found(Host host, Facts facts) {
    Map<String, String> found = new LinkedHashMap<>();
    text(facts.file(Layout.CONF_D)).map(EtcdArguments::in).ifPresent(found::putAll);
    owners(facts.file(Layout.INIT_SCRIPT)).map(EtcdArguments::in).ifPresent(found::putAll);
    // Only the process knows what a variable of the shell stands for.
    found.values().removeIf(value -> value.contains("$"));
    boolean isStartedByOwner = facts.running().filter(etcd -> etcd.conf().isEmpty()).isPresent();
    if (isStartedByOwner) {
      found.putAll(
          EtcdArguments.in(String.join(" ", host.startedWith(facts.service().pids().get(0)))));
    }
    FileState conf =
        Optional.ofNullable(found.get("config-file"))
            .flatMap(HostPath::read)
            .map(host::look)
            .orElse(facts.file(Layout.CONF));
    try {
      owners(conf).ifPresent(text -> found.putAll(ConfDiff.flat(text, any -> true)));
    } catch (BadInput e) {
      // etcd cannot read such a file either, and the plan says that it is replaced.
    }
    return found;
  }

  private static Optional<String> owners(FileState file) {
    return text(file).filter(text -> !text.contains("etcd-bootstrap"));
  }

  private static Optional<String> text(FileState file) {
    return file.content().map(Content::text);
  }
}
