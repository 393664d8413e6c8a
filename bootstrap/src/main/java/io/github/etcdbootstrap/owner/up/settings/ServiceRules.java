package io.github.etcdbootstrap.owner.up.settings;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Decides which packages, repositories and services are the owner's, and which may come back. */
final class ServiceRules {
  static final String LOCKS_OUT = "it could change the network or the logins, and lock you out";

  static final String REMOVED =
      "you have removed it; a new card has it again if Alpine comes with it";

  private static final String MANAGED_BY_UP =
      "openjdk\\d+-jre-headless|etcd(-bootstrap)?|k3s(-agent)?|keepalived|volume-store";

  /** Packages and services that Alpine's installer or `up` give each card that needs them. */
  private static final Pattern SET_UP_ANYWAY =
      Pattern.compile(
          "alpine-base|busybox|musl|openrc|linux-(rpi\\d*|lts|virt|firmware-none)|raspberrypi-bootloader(-common)?"
              + "|openssh(-server)?|sshd|networking|chronyd?|[hs]wclock|modloop|"
              + MANAGED_BY_UP);

  /** Others that would get in the way of those. */
  private static final Pattern SYSTEM =
      Pattern.compile(
          "linux-(?!firmware|headers|pam|tools).*|raspberrypi-bootloader.*|(open)?ntpd|(etcd|k3s)(-(agent|bootstrap|ctl|openrc))?|[.!].*");

  /** Names for the network and the logins. Other services are judged by their files. */
  private static final Pattern NETWORK =
      Pattern.compile(
          "openssh-server.*|dropbear.*|ifupdown.*|networkmanager.*|dhcpcd|wpa_supplicant|iwd|net\\..*"
              + "|ip6?tables|nftables|ufw|awall");

  /** Services whose programs change routes or rules without a script that would show it. */
  private static final Pattern NETWORK_SERVICE =
      Pattern.compile(
          "firewalld|fail2ban|sshguard|connman|tailscale|zerotier.*|netbird|(openvpn|wg-quick)(\\..*)?");

  /** Services of OpenRC and busybox. Their scripts name half of /etc. */
  private static final Pattern ALPINES =
      Pattern.compile(
          "acpid|bootmisc|cgroups|crond|devfs|dmesg|fsck|hostname|hwdrivers|killprocs|loadkmap|localmount|mdev|modules"
              + "|mount-ro|mtab|net|procfs|root|savecache|seedrng|swap|sysctl|sysfs|syslog|urandom");

  private static final Pattern ALPINES_REPOSITORY =
      Pattern.compile(
          "/.*|(?:[^@\\s]+)/(?:v\\d+\\.\\d+|edge|latest-stable)/(?:main|community|testing)/?");

  private static final Pattern ORDER =
      Pattern.compile(
          "(?m)(?:^|[\\s;{&|])(?:rc_)?(?:(?:provide|before)[ \\t=][^;}\\n]*?(?<![\\w.-])(?:net|networking|firewall)(?![\\w.-])"
              + "|before[ \\t=]+[\"']?\\*|(?:need|want)[ \\t=][^;}\\n]*\\bfirewall\\b)");

  private static final Pattern FIREWALL_TOOL =
      Pattern.compile(
          "(?<![\\w.-])((ip6?|eb|arp)tables(-[a-z-]+)?|nft|nftables|ipset|ufw|firewall-cmd|wg-quick|ifup|ifdown|ifconfig)(?![\\w./-])");

  /** `ip` is also a common word, so it counts in scripts, where it looks like a command. */
  private static final Pattern IP_COMMAND =
      Pattern.compile(
          "(?m)(?<![\\w.$-])ip[ \\t]+[-a-z$\"']|s?bin/ip\\b(?!-)|[\"']ip[\"'][ \\t]*,|(?:=[\"']?|command -v |which )ip[\"')]*[ \\t]*$|\\broute[ \\t]+(add|del)\\b");

  private ServiceRules() {}

  /** Returns the name in a link such as `default/iscsid`. */
  static String name(String link) {
    return link.replaceFirst(".*/", "");
  }

  /** Returns the name in a line of apk's world, without its version or tag. */
  static String packageName(String line) {
    return line.replaceFirst("[@=<>~].*", "");
  }

  /** Takes a line of apk's world, or a link such as `default/etcd`. */
  static boolean isManagedByUp(String line) {
    return packageName(name(line)).matches(MANAGED_BY_UP);
  }

  static boolean isSetUpAnyway(String name) {
    return SET_UP_ANYWAY.matcher(name).matches();
  }

  /** `up` installs etcd and K3s without apk, so it is the owner who has added these packages. */
  static boolean isOwnersPackage(String line) {
    return !isSetUpAnyway(packageName(line)) || packageName(line).matches("etcd|k3s");
  }

  static boolean isAlpines(String service) {
    return ALPINES.matcher(service).matches() || isSetUpAnyway(service);
  }

  /** Returns why a package does not come back. */
  static Optional<String> againstPackage(String line) {
    String name = packageName(line);
    if (NETWORK.matcher(name).matches()) {
      return Optional.of(LOCKS_OUT);
    } else if (SYSTEM.matcher(name).matches() || !line.matches("\\w[\\w.+@=<>~:-]*")) {
      return Optional.of(PathRules.Never.SYSTEM.reason);
    }
    return Optional.empty();
  }

  /** Returns why a link such as `default/iscsid` does not come back, whatever its files say. */
  static Optional<String> againstService(String link) {
    if (NETWORK_SERVICE.matcher(name(link)).matches()) {
      return Optional.of(LOCKS_OUT);
    } else if (!link.matches("(boot|default)/[^/]+")) {
      return againstPackage(name(link))
          .or(() -> Optional.of("only the runlevels boot and default come back"));
    }
    return againstPackage(name(link));
  }

  /** Returns true if one of these files says that it changes the network or the firewall. */
  static boolean changeNetwork(Collection<String> paths, FileTree tree) {
    return paths.stream()
        .anyMatch(path -> tree.text(path).filter(text -> changesNetwork(path, text)).isPresent());
  }

  private static boolean changesNetwork(String path, String text) {
    String code =
        NamedPaths.withoutComments(text)
            .replaceAll("(?m)^[ \\t]*(description\\w*=.*|(rc_)?(after|use)[ \\t=][^;&|}\\n]*)", "");
    boolean isScript =
        text.startsWith("#!")
            || path.matches(".*\\.(sh|start|stop)|.*/(conf\\.d|init\\.d|crontabs|s?bin)/[^/]*");
    return FIREWALL_TOOL.matcher(code).find()
        || isScript && (IP_COMMAND.matcher(code).find() || ORDER.matcher(code).find())
        || path.startsWith(ServiceDependencies.SCRIPTS) && isNetworks(name(path));
  }

  private static boolean isNetworks(String service) {
    return NETWORK.matcher(service).matches() || NETWORK_SERVICE.matcher(service).matches();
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

  /** Returns true for a repository that each card has in its own release. */
  static boolean isDefaultRepository(String line) {
    return line.matches("/.*|\\w+://[^/]*alpinelinux\\.org/alpine/v[\\d.]+/(main|community)/?");
  }
}
