package io.github.etcdbootstrap.owner.up.settings;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which paths never come back on a new card, and which are not the owner's.
 *
 * @param aliases the usual path of each place to which a link on a card has moved something that
 *     never comes back
 */
record PathRules(Map<String, String> aliases) {
  static final String K3S_DATA = "/var/lib/rancher/k3s";

  /** Why a path never comes back. Each part of a pattern stands for a file or a whole folder. */
  enum Never {
    GENERATED(
        "K3s or this program writes it",
        "etc/(etcd|etcd-bootstrap|etcd-bootstrap[.]yml|profile[.]d/etcd[.]sh)",
        "etc/((conf|init)[.]d/(etcd|etcd-bootstrap|volume-store)|periodic/[^/]*/(etcd-.*|pi-heat|k3s-volumes|volume-store))",
        "etc/(rc[.]conf[.]d|periodic/15min)/k3s-needs.*",
        "(usr/local/(bin|lib)/(etcd|etcdctl|etcdutl|etcd-bootstrap)|var/lib/(etcd|etcd-bootstrap|volume-store))",
        "etc/rancher/k3s/config[.]yaml[.]d/(etcd|agent|agent-token|zz-address)[.]yaml.*",
        "etc/(rancher/(node|k3s/(k3s[.]yaml|first-start|k3s(-agent)?[.]env))|init[.]d/k3s(-agent)?)",
        "(usr/local/bin/(k3s.*|kubectl|crictl|ctr)|var/lib/kubelet|var/lib/rancher/k3s/(data|storage|agent/(containerd|images|pod-manifests|[^/]*[.][^/]*)))",
        ".*/server/(db|tls|cred|etc|static|(agent-|node-)?token)",
        ".*/server/manifests/((ccm|coredns|local-storage|rolebindings|runtimes|traefik|gateway-api-crd)[.]yaml|metrics-server)",
        ".*/agent/etc/(containerd/(config[.]toml|certs[.]d)|cni|flannel|kubelet[.]conf[.]d/00-k3s.*|[^/]*[.](json|yaml))"),
    VOLATILE("it belongs to the system", "(dev|proc|run|sys|tmp|var/(run|log|cache))"),
    SYSTEM(
        "it belongs to the system",
        "(boot|bin|sbin|lib|usr/(bin|sbin|lib))",
        "etc/(fstab|mtab|inittab|rc[.]conf|runlevels|mkinitfs|crypttab|alpine-release|os-release|apk/(world|repositories|arch|cache|keys/alpine-devel.*))"),
    LOGINS(
        "accounts and logins never come back",
        "etc/((passwd|shadow|group|gshadow)-?|doas[.].*|sudoers.*|pam[.]d|security|ssh|dropbear)",
        "etc/(conf|init)[.]d/(sshd|dropbear)",
        "(.*/)?authorized_keys2?"),
    NETWORK(
        "the network and its firewall never come back",
        "etc/(hostname|hosts|resolv[.]conf|network|udhcpc|dhcpcd[.]conf|wpa_supplicant|iwd|NetworkManager|iptables|nftables.*|ufw|awall|keepalived)",
        "etc/(conf|init)[.]d/(networking|ip6?tables|nftables|wpa_supplicant|keepalived)");

    final String reason;
    private final Pattern paths;

    Never(String reason, String... parts) {
      this.reason = reason;
      this.paths = anyOf(parts);
    }
  }

  /**
   * Paths that differ from the packages on each card, since Alpine, K3s or this program write them.
   * What the owner has written into the accounts and the lists among them is judged line by line.
   */
  private static final Pattern NOT_THE_OWNERS =
      anyOf(
          "(lost[+]found|[.]modloop|media/(cdrom|floppy)|var/(lock|tmp|spool/(mail|cron/crontabs)|lib/(apk|chrony|seedrng|misc|dbus|logrotate.*|cni|nfs)))",
          "((usr/)?lib/(apk|modules|(exec/)?rc)|usr/libexec/(rc|kubernetes)|usr/lib/jvm|usr/bin/(java|keytool|rmiregistry|jfr|jrunscript|jwebserver|etcdctl))",
          "boot/(boot|(cmdline|config|usercfg)[.]txt|initramfs-[^/]*|[.][^/]*|System Volume Information)",
          "etc/([.]default_boot_services|machine-id|mtab|fstab|runlevels|hostname|hosts|lbu|zoneinfo|ca-certificates[.]conf|ssl/certs/(java|ca-certificates[.]crt|ca-cert-[^/]*|\\p{XDigit}{8}[.]r?\\d+))",
          "etc/((passwd|shadow|group|gshadow)-?|mkinitfs/mkinitfs[.]conf|apk/(world|repositories|arch|cache|protected_paths[.]d|keys/alpine-devel.*))",
          "etc/((ssh|dropbear)/[^/]*host_[^/]*|ssh/sshd_config[.]d/etcd-bootstrap[.]conf|network/if-pre-up[.]d/etcd-address|logrotate[.]d/k3s(-agent)?)",
          "usr/local/share/bash-completion/completions/etcd-bootstrap",
          "var/lib/rancher/k3s/(server/logs|agent/(?!etc(/|$))[^/]*|agent/etc/(?!containerd)[^/]*)",
          ".*/(pvc-[0-9a-f-]{36}_[^/]*|[^/]*[.]apk-new)",
          "(root|home/[^/]*)/([.]\\w+_history|[.]cache|[.]kube/cache|[.]lesshst|[.]viminfo|[.]wget-hsts)");

  /** Places that a link may move elsewhere, with all that never comes back in them. */
  private static final List<String> ANCHORS =
      List.of(
          K3S_DATA + "/storage",
          K3S_DATA + "/data",
          K3S_DATA + "/agent/containerd",
          "/var/lib/kubelet",
          "/var/lib/etcd",
          "/var/lib/etcd-bootstrap",
          "/var/log",
          "/etc/rancher/k3s/config.yaml.d",
          "/etc/rancher/node",
          "/etc/etcd",
          "/etc/etcd-bootstrap",
          "/etc/ssh",
          "/etc/dropbear",
          "/etc/network/interfaces",
          "/root/.ssh/authorized_keys",
          "/boot");

  /** The rules for paths as they are written. */
  static final PathRules PLAIN = new PathRules(Map.of());

  private static Pattern anyOf(String... parts) {
    return Pattern.compile("^/(" + String.join("|", parts) + ")(/|$)");
  }

  /** Returns the paths that {@link #of} needs to be described. */
  static List<String> anchors(CardSurvey card) {
    Stream<String> lockouts =
        card.differences().stream()
            .filter(
                path ->
                    PLAIN
                        .never(path)
                        .filter(Set.of(Never.LOGINS, Never.NETWORK)::contains)
                        .isPresent());
    return Stream.of(ANCHORS.stream(), Stream.of(card.k3sData()), lockouts)
        .flatMap(paths -> paths)
        .toList();
  }

  /** Returns the rules for a card, with its links. */
  static PathRules of(CardSurvey card, FileTree tree) {
    Map<String, String> aliases = new HashMap<>();
    for (String anchor : anchors(card)) {
      Stream.iterate(anchor, above -> !above.isEmpty(), FileTree::parent)
          .filter(path -> !tree.real(path).equals(path))
          .forEach(path -> aliases.put(tree.real(path), path));
    }
    aliases.put(tree.real(card.k3sData()), K3S_DATA);
    return new PathRules(aliases);
  }

  /** Returns true if a path can be sent to a Pi, and written into the lists of a copy. */
  static boolean isStorable(String path) {
    return path.startsWith("/")
        && Stream.of(path.substring(1).split("/", -1))
            .allMatch(name -> isStorableText(name) && !name.matches("\\.{0,2}"));
  }

  /** Bytes that are not UTF-8 arrive as the replacement character. */
  static boolean isStorableText(String text) {
    return text.chars()
        .noneMatch(c -> Character.isISOControl(c) || "\uFFFD\u2028\u2029".indexOf(c) >= 0);
  }

  private Stream<String> spellings(String path) {
    return Stream.concat(
        Stream.of(path),
        aliases.entrySet().stream()
            .filter(alias -> FileTree.isWithin(path, alias.getKey()))
            .map(alias -> alias.getValue() + path.substring(alias.getKey().length())));
  }

  Optional<Never> never(String path) {
    return Stream.of(Never.values())
        .filter(never -> spellings(path).anyMatch(never.paths.asPredicate()))
        .findFirst();
  }

  boolean mayKeep(String path) {
    return isStorable(path) && never(path).isEmpty();
  }

  /** Returns true for what is neither kept unasked nor named. */
  boolean isNotTheOwners(String path) {
    return never(path).filter(Set.of(Never.GENERATED, Never.VOLATILE)::contains).isPresent()
        || spellings(path).anyMatch(NOT_THE_OWNERS.asPredicate());
  }
}
