package io.github.etcdbootstrap.owner.up.settings;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.Layout;
import io.github.etcdbootstrap.core.port.MessageText;
import io.github.etcdbootstrap.core.port.Seed;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.SavedText;
import io.github.etcdbootstrap.core.text.Shell;
import io.github.etcdbootstrap.core.text.YamlString;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what belongs to the owner's part of a Pi, and what may come back on a new card. */
final class SettingsRules {
  /** The file in the seed in which the owner lists more paths. */
  static final String LIST = "pi-files";

  /**
   * Matches the paths that are neither fetched nor brought back, in a syntax that `grep -E` shares.
   * Each part stands for a file or a whole folder.
   */
  static final String NEVER =
      Stream.of(
              // The system, its boot, and what names the card's partitions.
              "(boot|dev|proc|run|sys|tmp|bin|sbin|lib|usr/(bin|sbin|lib)|var/(run|log|cache))",
              "etc/(fstab|mtab|inittab|rc[.]conf|runlevels|mkinitfs|crypttab|alpine-release|os-release|apk/(world|repositories|arch|cache|keys/alpine-devel.*))",
              // Accounts and logins.
              "etc/((passwd|shadow|group|gshadow)-?|doas[.].*|sudoers.*|pam[.]d|security|ssh|dropbear)",
              "(.*/)?authorized_keys2?",
              // The network.
              "etc/(hostname|hosts|resolv[.]conf|network|udhcpc|dhcpcd[.]conf|wpa_supplicant|iwd|NetworkManager|iptables|nftables.*|ufw|awall)",
              "etc/(conf|init)[.]d/(networking|sshd|dropbear|ip6?tables|nftables|wpa_supplicant)",
              // This program's files.
              "etc/(etcd|etcd-bootstrap|etcd-bootstrap[.]yml|keepalived|profile[.]d/etcd[.]sh)",
              "etc/((conf|init)[.]d/(etcd|etcd-bootstrap|keepalived|volume-store)|periodic/[^/]*/(etcd-.*|pi-heat|k3s-volumes|volume-store))",
              "etc/(rc[.]conf[.]d|periodic/15min)/k3s-needs.*",
              "(usr/local/(bin|lib)/(etcd|etcdctl|etcdutl|etcd-bootstrap)|var/lib/(etcd|etcd-bootstrap|volume-store))",
              "etc/rancher/k3s/config[.]yaml[.]d/(etcd|agent|agent-token|zz-address)[.]yaml.*",
              // Files that K3s and its installer write.
              "etc/(rancher/(node|k3s/(k3s[.]yaml|k3s(-agent)?[.]env))|init[.]d/k3s(-agent)?)",
              "(usr/local/bin/(k3s.*|kubectl|crictl|ctr)|var/lib/kubelet|var/lib/rancher/k3s/(data|storage|agent/(containerd|images|pod-manifests|[^/]*[.][^/]*)))",
              ".*/server/(db|tls|cred|etc|static|(agent-|node-)?token)",
              ".*/server/manifests/((ccm|coredns|local-storage|rolebindings|runtimes|traefik|gateway-api-crd)[.]yaml|metrics-server)",
              ".*/agent/etc/(containerd/(config[.]toml|certs[.]d)|cni|flannel|kubelet[.]conf[.]d/00-k3s.*|[^/]*[.](json|yaml))")
          .collect(Collectors.joining("|", "^/(", ")(/|$)"));

  private static final Pattern NEVER_PATTERN = Pattern.compile(NEVER);

  /** The script adds K3s' manifests and templates, and the files that fstab names. */
  private static final List<String> USUAL =
      List.of(
          "/etc/rancher/k3s",
          "/etc/conf.d/k3s",
          "/etc/localtime",
          "/etc/timezone",
          "/etc/TZ",
          "/etc/apk/keys",
          "/etc/iscsi",
          "/etc/modules",
          "/root/.config/rclone/rclone.conf",
          "/etc/msmtprc",
          "/usr/local/share/ca-certificates");

  /**
   * Packages and services that decide whether a Pi boots and can be reached, or that `up` sets up.
   */
  private static final Pattern NOT_THE_OWNERS =
      Pattern.compile(
          "(alpine-base|busybox|musl|openrc|linux-.*|raspberrypi-bootloader.*|openssh(-server.*)?|sshd|dropbear.*"
              + "|ifupdown.*|networking|networkmanager.*|dhcpcd|wpa_supplicant|iwd|ip6?tables|nftables|ufw|awall"
              + "|chronyd?|(open)?ntpd|[hs]wclock|openjdk.*|etcd.*|k3s.*|keepalived|restic|rest-server|volume-store"
              + "|modloop|[.!].*)([@=<>~].*)?");

  private static final Pattern ALPINES_REPOSITORY =
      Pattern.compile(
          "/.*|(?:[^@\\s]+)/(?:v\\d+\\.\\d+|edge|latest-stable)/(?:main|community|testing)/?");

  /** A disk that is mounted here would hide the system, the logins or this program's records. */
  private static final Pattern SYSTEM_FOLDER =
      Pattern.compile(
          "/((boot|bin|dev|etc|home|lib|proc|root|run|sbin|sys|usr)(/.*)?|var(/lib(/etcd-bootstrap.*)?)?/?)?");

  /** Lines of usercfg.txt that name files which only the old card had. */
  private static final Pattern NAMES_BOOT_FILE =
      Pattern.compile(
          "(?m)^[ \\t]*(kernel|initramfs|ramfsfile|os_prefix|overlay_prefix|cmdline|device_tree|start_file|fixup_file|armstub|arm_64bit)\\b");

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?m)^(\uFEFF?)(?:[\"']?(agent-)?token(?:-file)?[\"']?[ \\t]*:|(?:export )?K3S_(AGENT_)?TOKEN(?:_FILE)?(=))[^\r\n]*");

  private SettingsRules() {}

  static boolean mayKeep(String path) {
    return path.matches("(/[^/\\p{Cntrl}]+)+")
        && !path.matches(".*/\\.\\.?(/.*)?")
        && !NEVER_PATTERN.matcher(path).find();
  }

  /**
   * Returns the paths to fetch: the usual ones, those that settings in the seed name, and those
   * that the owner has listed.
   *
   * @param warnings gets a text for each line that is left out
   */
  static List<String> paths(Folder seed, Consumer<String> warnings) {
    List<String> paths = new ArrayList<>(USUAL);
    lines(seed, Seed.ALERT)
        .map(line -> line.split("\\s")[0])
        .filter(SettingsRules::mayKeep)
        .forEach(paths::add);
    lines(seed, Seed.VOLUME_STORE)
        .filter(
            line ->
                line.matches("(export\\s+)?\\w*(CERT|KEY|HOSTS|FILE|CREDENTIALS|CONFIG)\\s*=.*"))
        .map(line -> unquoted(line.replaceFirst("[^=]*=", "").replaceFirst("\\s+#.*", "")))
        .filter(SettingsRules::mayKeep)
        .forEach(paths::add);
    for (String line : lines(seed, LIST).toList()) {
      String path =
          unquoted(line.replaceFirst("^- +", ""))
              .replaceAll("/+", "/")
              .replaceFirst("(?<=.)/$", "");
      if (mayKeep(path) && !path.contains("*")) {
        paths.add(path);
      } else if (!path.equals(Layout.FSTAB.value())
          && !path.matches("/boot/(usercfg|cmdline)\\.txt")) {
        boolean isPath = path.matches("/[^*]+") && NEVER_PATTERN.matcher(path).find();
        warnings.accept(
            "warning: %s: %s is not kept, since %s\n%s"
                .formatted(
                    seed.nameOf(LIST),
                    SafeText.text(line),
                    isPath
                        ? "it belongs to the system, the network, the logins, K3s or this program"
                        : "it is not the full path of a file or folder",
                    MessageText.toDo(isPath ? "delete that line" : "write it such as /etc/motd")));
      }
    }
    return paths;
  }

  private static String unquoted(String text) {
    return text.strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
  }

  private static Stream<String> lines(Folder seed, String file) {
    return seed.read(file).stream()
        .flatMap(content -> SavedText.of(seed.nameOf(file), content.bytes()).lines())
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"));
  }

  static boolean isOwnersPackage(String name) {
    return name.matches("\\w[\\w.+@=<>~:-]*") && !NOT_THE_OWNERS.matcher(name).matches();
  }

  /** Judges a link such as `default/iscsid`. */
  static boolean isOwnersService(String link) {
    return link.matches("(boot|default)/[\\w.-]+")
        && !link.contains("/net.")
        && isOwnersPackage(link.replaceFirst(".*/", ""));
  }

  /** Returns the lines without Alpine's own, which are those on the mirror of the first one. */
  static List<String> ownersRepositories(List<String> lines) {
    UnaryOperator<String> mirror = line -> line.replaceFirst("/[^/]+/[^/]+/?$", "");
    Optional<String> first =
        lines.stream().filter(line -> line.matches("\\w+://.*/main/?")).map(mirror).findFirst();
    return lines.stream()
        .filter(
            line ->
                !ALPINES_REPOSITORY.matcher(line).matches()
                    || !line.startsWith("/")
                        && !mirror.apply(line).endsWith("/alpine")
                        && !first.equals(Optional.of(mirror.apply(line))))
        .toList();
  }

  /** Returns false for the lines that each Alpine has in its fstab. */
  static boolean isOwnersMount(String line) {
    return !line.matches("/dev/(cdrom|usbdisk)\\s.*|tmpfs\\s+/tmp\\s.*");
  }

  /** Returns a line of fstab that cannot hold up a boot; empty if it must not come back. */
  static Optional<String> safeMount(String line) {
    String[] fields = line.split("\\s+");
    if (fields.length < 3
        || !fields[1].startsWith("/")
        || fields[1].contains("/.")
        || fields[0].startsWith("/dev/mmcblk")
        || SYSTEM_FOLDER.matcher(fields[1].replaceAll("/+", "/")).matches()) {
      return Optional.empty();
    }
    Set<String> options =
        new LinkedHashSet<>(List.of((fields.length > 3 ? fields[3] : "defaults").split(",")));
    options.add("nofail");
    if (fields[2].startsWith("nfs")) {
      options.remove("fg");
      options.add("bg");
    }
    // Without its disk, a check at the boot would fail.
    return Optional.of(
        String.join(" ", fields[0], fields[1], fields[2], String.join(",", options), "0 0"));
  }

  /** Returns false for a word of cmdline.txt that changes the network or names a partition. */
  static boolean mayBootWith(String word) {
    return !word.matches(
        "(root\\w*|init|ip|ifname|nfs\\w*|net\\.ifnames|crypt\\w*|overlaytmpfs\\w*|single|[sS1])(=.*)?|.*(UUID=|mmcblk).*");
  }

  /** Turns the lines of usercfg.txt into comments that would keep a new card from booting. */
  static Content safeUserConfig(Content file) {
    return Content.of(NAMES_BOOT_FILE.matcher(file.text()).replaceAll("# The old card had: $0"));
  }

  /**
   * Replaces the tokens in K3s' settings, which may have changed since the copy was made.
   *
   * @param tokens returns the agents' token for true, and otherwise the one of this Pi. Without one
   *     the line is dropped, and `up` sets the token
   */
  static Content withCurrentTokens(
      String path, Content file, Function<Boolean, Optional<String>> tokens) {
    Matcher token = TOKEN.matcher(file.text());
    if (!path.matches("/etc/(rancher/k3s/config\\.yaml(\\.d/.*)?|conf\\.d/k3s)") || !token.find()) {
      return file;
    }
    return Content.of(
        token.replaceAll(
            found -> {
              boolean isAgents = found.group(2) != null || found.group(3) != null;
              return Matcher.quoteReplacement(
                  found.group(1)
                      + tokens
                          .apply(isAgents)
                          .map(
                              text ->
                                  found.group(4) == null
                                      ? (isAgents ? "agent-token: " : "token: ")
                                          + YamlString.of(text)
                                      : (isAgents ? "export K3S_AGENT_TOKEN=" : "export K3S_TOKEN=")
                                          + Shell.quote(text))
                          .orElse(""));
            }));
  }
}
