package io.github.etcdbootstrap.owner.up.settings;

import java.util.ArrayList;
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

  /** The folders in K3s' data folder from which it reads files of the owner's. */
  private static final List<String> READ_BY_K3S =
      List.of(
          "/server/manifests",
          "/server/static/charts",
          "/agent/etc/containerd",
          "/agent/etc/kubelet.conf.d",
          "/agent/pod-manifests",
          "/agent/images");

  /**
   * Why a path never comes back. Each part of a pattern stands for a file or a whole folder. What
   * is left out in silence needs exact names, since a wildcard would match files of the owner's.
   */
  enum Never {
    GENERATED(
        "K3s or this program writes it",
        "etc/(etcd|etcd-bootstrap|etcd-bootstrap[.]yml|profile[.]d/etcd[.]sh)",
        "etc/((conf|init)[.]d/(etcd|etcd-bootstrap|volume-store)|rc[.]conf[.]d/k3s-needs[.]conf)",
        "etc/alternatives/iptables",
        "etc/periodic/15min/(etcd-alert|etcd-card-queue|k3s-needs|pi-heat)",
        "etc/periodic/(daily/etcd-classes|weekly/etcd-defrag)",
        "etc/periodic/hourly/(etcd-disk|etcd-snapshot|k3s-volumes|volume-store)",
        "usr/local/((bin|lib)/etcd(-bootstrap)?|bin/(etcdctl|etcdutl))",
        "var/lib/(etcd|etcd-bootstrap|volume-store|kubelet)",
        "etc/rancher/k3s/config[.]yaml[.]d/(etcd|agent|agent-token|zz-address|zz-toleration)[.]yaml",
        "etc/(rancher/(node|k3s/(k3s[.]yaml|first-start|k3s(-agent)?[.]env))|init[.]d/k3s(-agent)?)",
        "usr/local/bin/(k3s|k3s-(killall|uninstall|agent-uninstall)[.]sh|kubectl|crictl|ctr)",
        inK3s("data|storage|install[.]sh|server/(db|tls|cred|(agent-|node-)?token)"),
        inK3s("server/etc/(cloud|egress-selector)-config[.]yaml"),
        inK3s("server/static/charts/traefik(-crd)?-[\\d.]+[+]up[\\d.]+[.]tgz"),
        inK3s(
            "server/manifests/((ccm|coredns|local-storage|rolebindings|runtimes|traefik|gateway-api-crd)[.]yaml|metrics-server)"),
        inK3s(
            "agent/(containerd|cri-dockerd|kubelet|(kubelet|kubeproxy|k3scontroller)[.]kubeconfig)"),
        inK3s(
            "agent/(client-(ca|kubelet|kube-proxy|k3s-controller)|server-ca|serving-kubelet)[.](crt|key)"),
        inK3s(
            "agent/images/([.]cache[.]json|k3s-airgap-images-(amd64|arm64)[.]tar([.]gz|[.]zst)?)"),
        inK3s(
            "agent/etc/(containerd/(config[.]toml|certs[.]d)|cni/net[.]d/10-flannel[.]conflist|flannel)"),
        inK3s(
            "agent/etc/(crictl[.]yaml|resolv[.]conf|k3s-(api-server-)?agent-load-balancer[.]json)"),
        inK3s(
            "agent/etc/kubelet[.]conf[.]d/(00-(00-reserved-memory|k3s-defaults)[.]conf|10-cli-config[.]conf|20-cli-config-dir)")),
    /** The secrets in a copy of K3s' files, or in a folder that K3s has used before. */
    K3S_SECRETS(
        "it may have keys or tokens of K3s, which are never copied",
        "etc/rancher/k3s/(k3s[.]yaml|k3s(-agent)?[.]env|config[.]yaml[.]d/(etcd|agent|agent-token)[.]yaml)[^/]+",
        inK3s(
            "(server|agent)/(tls|cred|db|(agent-|node-)?token|node-password|kubeconfig-k3s)[.~-][^/]*"),
        ".*/server[^/]*/((agent-|node-)?token|db/(etcd|snapshots|state[.]db[^/]*))",
        ".*/server[^/]*/cred/((node-)?passwd|ipsec[.]psk|encryption-config[.]json)",
        ".*/server[^/]*/tls[^/]*/(etcd|temporary-certs|kube-[^/]*|dynamic-cert[.]json)",
        ".*/(server[^/]*/tls[^/]*|agent)/((client|serving)-[^/]*|[^/]*-ca|service([.]current)?)[.]key[^/]*"),
    VOLATILE("it belongs to the system", "(dev|proc|run|sys|tmp|var/(run|log|cache))"),
    SYSTEM(
        "it belongs to the system",
        "(boot|bin|sbin|lib|usr/(bin|sbin|lib))",
        "etc/(fstab|mtab|inittab|rc[.]conf|runlevels|mkinitfs|crypttab|alpine-release|os-release|apk/(world|repositories|arch|cache|keys/alpine-devel.*))"),
    LOGINS(
        "accounts and logins are never restored",
        "etc/((passwd|shadow|group|gshadow)-?|doas[.].*|sudoers.*|pam[.]d|security|ssh|dropbear)",
        "etc/(conf|init)[.]d/(sshd|dropbear)",
        "(.*/)?authorized_keys2?"),
    NETWORK(
        "the network and its firewall are never restored",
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
          "(lost[+]found|[.]modloop|media/(cdrom|floppy)|var/(lock|tmp|spool/(mail|cron/crontabs)|lib/(apk|chrony|seedrng|misc|dbus|logrotate[.]status|cni|nfs)))",
          "((usr/)?lib/(apk|modules|(exec/)?rc)|usr/libexec/(rc|kubernetes)|usr/lib/jvm/(default-jvm|java-\\d+-openjdk)|usr/bin/(java|keytool|rmiregistry|jfr|jrunscript|jwebserver|etcdctl))",
          "boot/(boot|(cmdline|config|usercfg)[.]txt|initramfs-(rpi\\d?|lts|virt)|[.](_[^/]*|DS_Store|fseventsd|Spotlight-V100|Trashes)|System Volume Information)",
          "etc/([.]default_boot_services|machine-id|mtab|fstab|runlevels|hostname|hosts|lbu|zoneinfo|ca-certificates[.]conf|ssl/certs/(java|ca-certificates[.]crt|ca-cert-[^/]*[.]pem|\\p{XDigit}{8}[.]r?\\d+))",
          "etc/((passwd|shadow|group|gshadow)-?|mkinitfs/mkinitfs[.]conf|apk/(world|repositories|arch|cache|protected_paths[.]d/lbu[.]list|keys/alpine-devel@.*))",
          "etc/((ssh|dropbear)/(ssh_|dropbear_[a-z0-9]+_)?host_([a-z0-9]+_)?key([.]pub)?|ssh/sshd_config[.]d/etcd-bootstrap[.]conf|network/if-pre-up[.]d/etcd-address|logrotate[.]d/k3s(-agent)?)",
          "usr/local/share/bash-completion/completions/etcd-bootstrap",
          inK3s("server/logs"),
          ".*/(pvc-[0-9a-f-]{36}_[^/]*|[^/]*[.]apk-new)",
          "(root|home/[^/]*)/([.](ash|bash|zsh|python)_history|[.]cache|[.]kube/cache|[.]lesshst|[.]viminfo|[.]wget-hsts)");

  /** Places that a link may move elsewhere, with all that never comes back in them. */
  private static final List<String> ANCHORS =
      List.of(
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

  private static final List<String> ANCHORS_IN_K3S =
      List.of(
          "",
          "/storage",
          "/data",
          "/agent/containerd",
          "/server/tls",
          "/server/cred",
          "/server/db");

  /** The rules for paths as they are written. */
  static final PathRules PLAIN = new PathRules(Map.of());

  private static Pattern anyOf(String... parts) {
    return Pattern.compile("^/(" + String.join("|", parts) + ")(/|$)");
  }

  private static String inK3s(String part) {
    return K3S_DATA.substring(1) + "/(" + part + ")";
  }

  static List<String> readByK3s(CardSurvey card) {
    return READ_BY_K3S.stream().map(card.k3sData()::concat).toList();
  }

  /** Returns the paths that {@link #of} needs to be described. */
  static List<String> anchors(CardSurvey card) {
    List<String> anchors = new ArrayList<>(ANCHORS);
    ANCHORS_IN_K3S.forEach(below -> anchors.add(card.k3sData() + below));
    for (String path : card.differences()) {
      if (PLAIN.never(path).filter(Set.of(Never.LOGINS, Never.NETWORK)::contains).isPresent()) {
        anchors.add(path);
      }
    }
    return anchors;
  }

  /** Returns the rules for a card, with its links and bind mounts. */
  static PathRules of(CardSurvey card, FileTree tree) {
    Map<String, String> usualPaths = new HashMap<>();
    anchors(card).stream()
        .flatMap(anchor -> Stream.iterate(anchor, above -> !above.isEmpty(), FileTree::parent))
        .forEach(path -> usualPaths.put(path, moved(path, card.k3sData(), K3S_DATA)));
    List<FstabLine> binds = card.fstab().stream().filter(FstabLine::isBind).toList();
    Map<String, String> aliases = new HashMap<>();
    usualPaths.forEach(
        (path, usual) -> {
          String real = tree.real(path);
          Stream<String> sources =
              binds.stream()
                  .map(bind -> moved(real, tree.real(bind.point()), tree.real(bind.source())));
          Stream.concat(Stream.of(real), sources)
              .filter(place -> !place.equals(usual))
              .forEach(place -> aliases.put(place, usual));
        });
    return new PathRules(aliases);
  }

  /** Returns where a path would be if a folder were at another place. */
  private static String moved(String path, String folder, String place) {
    return FileTree.isWithin(path, folder) ? place + path.substring(folder.length()) : path;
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
            .map(alias -> moved(path, alias.getKey(), alias.getValue())));
  }

  Optional<Never> never(String path) {
    return Stream.of(Never.values())
        .filter(never -> spellings(path).anyMatch(never.paths.asPredicate()))
        .findFirst();
  }

  boolean mayKeep(String path) {
    return isStorable(path) && never(path).isEmpty();
  }

  /** Returns true for what is not kept unasked, and only named in a listed folder. */
  boolean isNotTheOwners(String path) {
    return never(path).filter(Set.of(Never.GENERATED, Never.VOLATILE)::contains).isPresent()
        || spellings(path).anyMatch(NOT_THE_OWNERS.asPredicate());
  }
}
