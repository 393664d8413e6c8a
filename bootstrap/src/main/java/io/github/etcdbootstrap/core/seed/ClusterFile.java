package io.github.etcdbootstrap.core.seed;

import io.github.etcdbootstrap.core.conf.ConfKey;
import io.github.etcdbootstrap.core.conf.ConfRules;
import io.github.etcdbootstrap.core.conf.EtcdArguments;
import io.github.etcdbootstrap.core.model.Architecture;
import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.model.EtcdVersion;
import io.github.etcdbootstrap.core.model.HostPath;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.MemberName;
import io.github.etcdbootstrap.core.model.MinorStep;
import io.github.etcdbootstrap.core.model.Retention;
import io.github.etcdbootstrap.core.model.Setting;
import io.github.etcdbootstrap.core.model.Sha256;
import io.github.etcdbootstrap.core.model.SnapshotSchedule;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.release.PinnedReleases;
import io.github.etcdbootstrap.core.text.BadInput;
import io.github.etcdbootstrap.core.text.NearestWord;
import io.github.etcdbootstrap.core.text.Parse;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Yaml;
import io.github.etcdbootstrap.core.text.YamlFields;
import io.github.etcdbootstrap.core.text.YamlReader;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads `cluster.yml` strictly, and reports everything that is wrong in it together. */
public record ClusterFile(YamlFields fields) {
  static final Set<String> KEYS =
      Set.of(
          "cluster members domain service manage-hosts data-dir etcd tuning snapshots".split(" "));

  private static final HostPath DATA_DIR = HostPath.of("/var/lib/etcd");
  private static final String PATH =
      "an absolute path without `..`, `//`, spaces or a slash at its end";

  /**
   * Folders that etcd must not have: system folders, because etcd's folder gets an owner and mode
   * of its own, and folders that are emptied at boot or belong to other programs.
   */
  private static final Pattern SYSTEM_FOLDERS =
      Pattern.compile(
          "/(home|media|mnt|opt|root|srv|tmp)?|/var(/(lib|log|cache|spool|tmp))?"
              + "|/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|usr"
              + "|var/run|var/lock|var/lib/etcd-bootstrap)(/.*)?");

  private static final Pattern EVERY = Pattern.compile("([1-9]\\d{0,2}) ?([hd])");
  private static final Map<String, ChronoUnit> UNITS =
      Map.of("h", ChronoUnit.HOURS, "d", ChronoUnit.DAYS);

  /** Cron runs every hour, and this is the longest interval between snapshots. */
  private static final Duration MAX_INTERVAL = Duration.ofDays(31);

  private static final String REMEDY_FOR_EMPTY =
      "write `cluster: NAME` and `members: {NAME: ADDRESS}`, or copy it from a Pi of the cluster: "
          + Layout.KEPT_SEED.child(ClusterSpec.FILE);

  /**
   * Reads the inventory.
   *
   * @param source the name of the file in messages
   * @throws io.github.etcdbootstrap.core.text.BadInput with everything that is wrong in it
   */
  public static ClusterSpec read(String source, Content content) {
    YamlFields fields =
        new YamlFields(source, YamlReader.readMapping(source, content.bytes(), REMEDY_FOR_EMPTY));
    if (fields.mapping().entries().keySet().stream().noneMatch(ClusterFile::isLikeOurs)) {
      throw new BadInput(
          source + " has neither `cluster` nor `members`, so it seems to be another program's file",
          "write `cluster: NAME` and `members: {NAME: ADDRESS}` into a file of its own");
    }
    return new ClusterFile(fields.allowOnly(KEYS)).spec();
  }

  private static boolean isLikeOurs(String key) {
    return KEYS.contains(key) || !NearestWord.hint(key, List.of("cluster", "members")).isEmpty();
  }

  private ClusterSpec spec() {
    YamlFields etcd = fields.fields("etcd").allowOnly(Set.of("version", "sources", "sha256"));
    EtcdVersion version = version(etcd);
    ClusterSpec spec =
        new ClusterSpec(
            cluster(),
            MemberFields.read(fields),
            hostName("domain"),
            hostName("service"),
            fields.bool("manage-hosts").orElse(false),
            dataDir(),
            version,
            etcd.node("version").isPresent(),
            sources(etcd),
            sums(etcd),
            tuning(version),
            snapshots());
    checkServiceIsNoMember(spec);
    fields.throwIfBad();
    return spec;
  }

  private String cluster() {
    String form = "letters, digits, `.`, `-` and `_`, at most 63 of them";
    if (!fields.required("cluster", "write `cluster: NAME`: " + form)) {
      return "";
    }
    String name = fields.string("cluster").orElse("x");
    if (!name.matches("[A-Za-z0-9._-]{1,63}")) {
      fields.problem("cluster", "is " + SafeText.text(name) + ", expected " + form, "rename it");
    }
    return name;
  }

  private Optional<String> hostName(String key) {
    Optional<String> name = fields.string(key).map(n -> n.toLowerCase(Locale.ROOT));
    if (name.filter(n -> !isHostName(n)).isPresent()) {
      fields.problem(
          key,
          "is " + SafeText.text(name.get()) + ", expected a host name (letters, digits, -, .)",
          "write the name alone, such as edge.example.org");
      return Optional.empty();
    }
    return name;
  }

  /** Returns true for a name that a member could have, except one of digits alone. */
  static boolean isHostName(String lowerCase) {
    return MemberName.isHostName(lowerCase) && !lowerCase.matches("[0-9.]+");
  }

  private void checkServiceIsNoMember(ClusterSpec spec) {
    for (Member member : spec.members()) {
      String name = member.name().value();
      if (spec.service()
          .filter(s -> s.equals(name) || s.equals(spec.fullName(member.name())))
          .isPresent()) {
        fields.problem(
            "service",
            "is " + spec.service().get() + ", which is only the member " + name,
            "write a name that leads to all members, or remove `service`");
      }
    }
  }

  private HostPath dataDir() {
    HostPath path =
        fields
            .value("data-dir", ClusterFile::path, PATH, "write it like " + DATA_DIR)
            .orElse(DATA_DIR);
    if (SYSTEM_FOLDERS.matcher(path.value()).matches()) {
      fields.problem(
          "data-dir",
          "is " + path + ", which is a system folder",
          "give etcd a folder of its own on a disk, such as " + DATA_DIR);
    }
    return path;
  }

  private static Optional<HostPath> path(String text) {
    // The path is also used in shell scripts and conf.yml, so characters that need quotes there are
    // not allowed.
    return HostPath.read(text).filter(p -> text.matches("[A-Za-z0-9/._+@:=-]+"));
  }

  private static EtcdVersion version(YamlFields etcd) {
    EtcdVersion example = PinnedReleases.load().example(etcd.rawText("version").orElse(""));
    Optional<EtcdVersion> version =
        etcd.value(
            "version",
            text -> Parse.of(EtcdVersion::parse, text),
            "a version of three parts",
            "write all three numbers, such as " + example);
    if (version.isPresent() && !MinorStep.isKnown(version.get())) {
      etcd.problem(
          "version",
          "is %s, but only etcd %s are supported".formatted(version.get(), MinorStep.known("and")),
          "write a version of these, such as "
              + example
              + (version.get().isOfEarlierMinor(EtcdVersion.DEFAULT)
                  ? ". If that etcd runs already, first upgrade it to 3.5 by hand, as etcd's own guide says"
                  : ""));
    }
    return version.filter(MinorStep::isKnown).orElse(EtcdVersion.DEFAULT);
  }

  private static List<URI> sources(YamlFields etcd) {
    return etcd.values(
        "sources",
        text -> Parse.of(URI::create, text).filter(ClusterFile::isBase),
        "the base of a mirror or a folder",
        "write it like https://mirror.example/etcd or file:///media/usb");
  }

  private static boolean isBase(URI uri) {
    String scheme = uri.getScheme() == null ? "" : uri.getScheme();
    boolean plain = uri.getQuery() == null && uri.getFragment() == null;
    return switch (scheme) {
      // A user and password in the URL would be printed, but never sent.
      case "https", "http" -> plain && uri.getHost() != null && uri.getUserInfo() == null;
      case "file" ->
          plain && uri.getAuthority() == null && uri.getPath() != null && !uri.isOpaque();
      default -> false;
    };
  }

  private static Map<Architecture, Sha256> sums(YamlFields etcd) {
    YamlFields named = etcd.fields("sha256").allowOnly(Set.of("amd64", "arm64"));
    Map<Architecture, Sha256> sums = new EnumMap<>(Architecture.class);
    for (Architecture machine : Architecture.values()) {
      named
          .value(
              machine.toString(),
              text -> Parse.of(Sha256::new, text),
              "64 hex digits",
              "copy it from the release's file SHA256SUMS")
          .ifPresent(sum -> sums.put(machine, sum));
    }
    return sums;
  }

  /** Reads the settings of conf.yml that the owner may choose. */
  private List<Setting> tuning(EtcdVersion version) {
    YamlFields tuning = fields.fields("tuning");
    List<Setting> settings = new ArrayList<>();
    tuning
        .mapping()
        .entries()
        .forEach((name, node) -> setting(tuning, name, node, version).ifPresent(settings::add));
    ConfRules.checkPartial(settings).forEach(v -> tuning.problem(v.key(), v.what(), v.remedy()));
    return settings;
  }

  private static Optional<Setting> setting(
      YamlFields tuning, String name, Yaml node, EtcdVersion version) {
    Optional<ConfKey> key = ConfKey.find(name);
    if (key.isEmpty()) {
      String hint = NearestWord.hint(EtcdArguments.keyOf(name), ConfKey.ownersIn(version));
      tuning.problem(
          name, "is unknown to etcd " + version, hint + "remove it: etcd would silently ignore it");
    } else if (key.get().role() != ConfKey.Role.OWNER) {
      tuning.problem(name, "cannot be set here: " + key.get().why(), key.get().remedy());
    } else if (!key.get().isIn(version)) {
      String since = ": " + key.get().since() + " has it";
      tuning.problem(name, "is unknown to etcd " + version + since, "remove it");
    } else if (tuning.required(name, "give it one or remove it")) {
      return key.get().readOwners(node, version).in(tuning, name);
    }
    return Optional.empty();
  }

  /**
   * Reads how often snapshots are taken, how many are kept and where copies go; or that none are
   * taken.
   */
  private SnapshotSchedule snapshots() {
    SnapshotSchedule defaults = SnapshotSchedule.DEFAULT;
    Optional<Yaml> node = fields.node("snapshots");
    Optional<String> word = node.flatMap(said -> said.text(Yaml.Kind.BOOLEAN));
    if (word.isPresent() && !YamlFields.parseBoolean(word.get())) {
      return SnapshotSchedule.NONE;
    } else if (node.isEmpty() || word.isPresent()) {
      return new SnapshotSchedule(
          defaults.every(), defaults.keep(), defaults.copyTo(), node.isPresent());
    }
    YamlFields said = fields.fields("snapshots").allowOnly(Set.of("every", "keep", "copy-to"));
    Optional<Duration> every =
        said.value(
            "every", ClusterFile::time, "whole hours or days, at most 31d", "write it like 12h");
    Optional<Retention> keep =
        said.value(
            "keep",
            text ->
                Optional.of(text)
                    .filter(t -> t.matches("[1-9]\\d?"))
                    .map(Integer::valueOf)
                    .map(Retention::ofNewest),
            "a number from 1 to 99",
            "write how many snapshots to keep on each card");
    return new SnapshotSchedule(
        every.orElse(defaults.every()),
        keep.orElse(defaults.keep()),
        said.value("copy-to", ClusterFile::path, PATH, "write it like /media/nas"),
        true);
  }

  private static Optional<Duration> time(String text) {
    return Optional.of(EVERY.matcher(text))
        .filter(Matcher::matches)
        .map(said -> Duration.of(Long.parseLong(said.group(1)), UNITS.get(said.group(2))))
        .filter(every -> every.compareTo(MAX_INTERVAL) <= 0);
  }

  /** Returns the members in a copy of the file; none if the copy is damaged. */
  public static List<Member> membersIfReadable(Content copy) {
    return Parse.unlessBad(() -> read(ClusterSpec.FILE, copy).members()).orElse(List.of());
  }
}
