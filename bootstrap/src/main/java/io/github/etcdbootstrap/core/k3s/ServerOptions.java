package io.github.etcdbootstrap.core.k3s;

import io.github.etcdbootstrap.core.text.NearestWord;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks options for the K3s server the way K3s reads them (pkg/cli/cmds there). K3s stops at the
 * first word that does not belong to an option, and silently ignores everything after it.
 *
 * @param source the place of the options, for messages
 */
record ServerOptions(String source, List<Problem> problems) {
  /** Options without a value, or with one after `=`. */
  private static final Set<String> SWITCHES =
      names(
          """
          alsologtostderr cluster-init cluster-reset debug disable-agent disable-apiserver
          disable-cloud-controller disable-controller-manager disable-default-registry-endpoint
          disable-etcd disable-helm-controller disable-kube-proxy disable-network-policy
          disable-scheduler disable-selinux docker embedded-registry enable-pprof
          etcd-disable-snapshots etcd-expose-metrics etcd-s3 etcd-s3-insecure
          etcd-s3-skip-ssl-verify etcd-snapshot-compress flannel-external-ip flannel-ipv6-masq
          kine-tls multi-cluster-cidr no-flannel nonroot-devices prefer-bundled-bin
          protect-kernel-defaults rootless secrets-encryption selinux supervisor-metrics
          tls-san-security with-node-id
          """);

  /** Options that can have several values. */
  private static final Set<String> LISTS =
      names(
          """
          airgap-extra-registry cluster-cidr cluster-dns disable etcd-arg kube-apiserver-arg
          kube-cloud-controller-arg kube-cloud-controller-manager-arg kube-controller-arg
          kube-controller-manager-arg kube-proxy-arg kube-scheduler-arg kubelet-arg no-deploy
          node-external-dns node-external-ip node-internal-dns node-ip node-label node-taint
          service-cidr tls-san
          """);

  private static final Set<String> OTHERS =
      names(
          """
          advertise-address advertise-port agent-token agent-token-file bind-address
          cluster-domain cluster-reset-restore-path cluster-secret config
          container-runtime-endpoint data-dir datastore-cafile datastore-certfile
          datastore-endpoint datastore-keyfile default-local-storage-path default-runtime
          egress-selector-mode etcd-s3-access-key etcd-s3-bucket etcd-s3-bucket-lookup-type
          etcd-s3-config-secret etcd-s3-endpoint etcd-s3-endpoint-ca etcd-s3-folder etcd-s3-proxy
          etcd-s3-region etcd-s3-retention etcd-s3-secret-key etcd-s3-session-token
          etcd-s3-timeout etcd-snapshot-dir etcd-snapshot-name etcd-snapshot-reconcile-interval
          etcd-snapshot-retention etcd-snapshot-schedule-cron flannel-backend flannel-cni-conf
          flannel-conf flannel-iface helm-job-image https-listen-port
          image-credential-provider-bin-dir image-credential-provider-config
          image-service-endpoint ingress-controller lb-server-port log node-name pause-image
          private-registry resolv-conf secrets-encryption-provider server service-node-port-range
          servicelb-namespace snapshotter system-default-registry token token-file v vmodule
          vpn-auth vpn-auth-file write-kubeconfig write-kubeconfig-group write-kubeconfig-mode
          """);

  /** Options from old guides with which K3s does not start, and what to do about each. */
  private static final Map<String, String> REMOVED =
      Map.of(
          "no-deploy", "write --disable",
          "no-flannel", "write --flannel-backend=none",
          "cluster-secret", "leave it out: this program sets K3s' token",
          "disable-selinux", "leave it out",
          "multi-cluster-cidr", "leave it out");

  /** Options with a value that belongs to one machine. */
  private static final Set<String> INDIVIDUAL =
      names(
          """
          advertise-address bind-address hostname-override node-external-dns node-external-ip
          node-internal-dns node-internal-ip node-ip node-name
          """);

  /** Values of such options that suit all machines. */
  private static final Set<String> SHARED_VALUES = Set.of("", "0.0.0.0", "::", "127.0.0.1", "::1");

  /** Options that describe a node, and may be the same on several. */
  private static final Set<String> OF_A_NODE = Set.of("node-label", "node-taint");

  private static final Set<String> ALL =
      Stream.of(SWITCHES, LISTS, OTHERS).flatMap(Set::stream).collect(Collectors.toSet());

  /**
   * The components that come with K3s. `--disable` also accepts the names of the owner's own ones,
   * so others are not errors.
   */
  private static final Set<String> DEPLOYED =
      names("coredns local-storage metrics-server runtimes servicelb traefik");

  private static Set<String> names(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  /**
   * An option as it was typed.
   *
   * @param sign the character before its value: `=`, or a space if the value is the next word
   * @param more further words after the value, where K3s stops reading
   */
  private record Option(String flag, String sign, Optional<String> value, List<String> more) {
    /** Reads the option at the start of {@code words}. */
    static Option read(List<String> words) {
      String[] parts = words.get(0).split("=", 2);
      String name = ServerSettings.key(parts[0]);
      boolean takesNext =
          parts.length == 1
              && !SWITCHES.contains(name)
              && words.size() > 1
              && (name.endsWith("-arg") || isPlain(words.get(1)));
      return new Option(
          parts[0],
          takesNext ? " " : "=",
          takesNext ? Optional.of(words.get(1)) : Stream.of(parts).skip(1).findFirst(),
          words.stream().skip(takesNext ? 2 : 1).takeWhile(Option::isPlain).toList());
    }

    private static boolean isPlain(String word) {
      return !word.startsWith("-");
    }

    String name() {
      return ServerSettings.key(flag);
    }

    int countOfWords() {
      return (sign.equals(" ") ? 2 : 1) + more.size();
    }

    /**
     * Returns the option with all its values in the form that K3s reads: as one list, or repeated
     * if they contain a `=`.
     */
    String withMore() {
      List<String> values =
          Stream.concat(value.stream(), more.stream())
              .flatMap(text -> Stream.of(text.split(",")))
              .filter(text -> !text.isEmpty())
              .map(text -> SafeText.text(Shell.quote(text)))
              .toList();
      return values.stream().anyMatch(text -> text.contains("="))
          ? values.stream().map(text -> flag + sign + text).collect(Collectors.joining(" "))
          : flag + sign + String.join(",", values);
    }
  }

  static int wordsOfFirst(List<String> words) {
    Option first = Option.read(words);
    return ALL.contains(first.name()) ? first.countOfWords() - first.more.size() : 0;
  }

  /** Returns a problem for everything that K3s would ignore or reject. */
  static List<Problem> problems(String source, List<String> words) {
    ServerOptions options = new ServerOptions(source, new ArrayList<>());
    int next = 0;
    while (next < words.size() && words.get(next).matches("--?[A-Za-z].*")) {
      Option option = Option.read(words.subList(next, words.size()));
      options.check(option);
      next += option.countOfWords();
    }
    if (next < words.size()) {
      String word = words.get(next);
      options.problem(
          " " + SafeText.text(word) + " is not an argument of K3s' server",
          ALL.contains(word)
              ? "write --" + word
              : "write it like --k3s-extra-args '--disable traefik'");
    }
    return options.problems;
  }

  /**
   * Returns each option together with its value, as in `--disable=traefik`. K3s lists them as
   * separate words, also those of switches, where it would ignore everything after the value.
   */
  static List<String> joined(List<String> words) {
    List<String> joined = new ArrayList<>();
    int next = 0;
    while (next < words.size()) {
      Option option = Option.read(words.subList(next, words.size()));
      joined.add(
          Stream.concat(option.value().stream(), option.more().stream())
              .findFirst()
              .map(value -> option.flag() + "=" + value)
              .orElse(option.flag()));
      next += option.countOfWords();
    }
    return joined;
  }

  /** Returns whether the option with this name needs no value. */
  static boolean isSwitch(String name) {
    return SWITCHES.contains(name);
  }

  /** Returns the first value that an option has among these, each of which has its value. */
  static Optional<String> value(List<String> joined, String name) {
    return values(joined, name).findFirst();
  }

  static Stream<String> values(List<String> joined, String name) {
    return joined.stream()
        .map(option -> option.split("=", 2))
        .filter(option -> option.length == 2 && ServerSettings.key(option[0]).equals(name))
        .map(option -> option[1]);
  }

  /**
   * Returns whether an option, together with its value, can be right for one machine only. Also
   * knows those that K3s hands to a component, such as `--kubelet-arg=node-ip=192.168.7.11`.
   */
  static boolean isIndividual(String joined) {
    String[] parts = joined.split("=", 2);
    String value = parts.length > 1 ? parts[1] : "";
    return parts[0].endsWith("-arg")
        ? isIndividual(value)
        : INDIVIDUAL.contains(ServerSettings.key(parts[0])) && !SHARED_VALUES.contains(value);
  }

  /** Returns whether an option, together with its value, is meant for one node. */
  static boolean isOfANode(String joined) {
    return isIndividual(joined)
        || OF_A_NODE.contains(ServerSettings.key(joined.replaceFirst("(?s)=.*", "")));
  }

  private void check(Option option) {
    String name = option.name();
    Optional<String> meant = ALL.contains(name) ? Optional.empty() : NearestWord.typo(name, ALL);
    if (meant.isPresent()) {
      problem(
          " " + SafeText.text(option.flag()) + " is not an option of K3s' server",
          "did you mean --" + meant.get() + "?");
    } else if (REMOVED.containsKey(name)) {
      problem(" " + option.flag() + " is no longer an option of K3s", REMOVED.get(name));
    } else if (!option.more().isEmpty()) {
      ignored(option);
    } else if (option.value().isEmpty() && (LISTS.contains(name) || OTHERS.contains(name))) {
      problem(
          " " + option.flag() + " has no value",
          "write it after that option, both in one pair of quotes");
    } else if (name.equals("disable")) {
      option.value().stream()
          .flatMap(all -> Stream.of(all.split(",")))
          .map(String::strip)
          .forEach(this::disabled);
    }
  }

  /**
   * Reports the words after an option's value. They may be part of a secret, so not all of them are
   * shown.
   */
  private void ignored(Option option) {
    String word = option.more().get(0);
    String lost = ", and K3s ignores everything after it";
    if (word.matches("disable|.+-.+") && ALL.contains(word)) {
      problem(": " + word + " belongs to no option" + lost, "write --" + word);
    } else if (LISTS.contains(option.name())) {
      problem(
          ": " + SafeText.text(word) + " belongs to no option" + lost,
          "write " + option.withMore());
    } else if (SWITCHES.contains(option.name())) {
      problem(
          " %s takes no value%s".formatted(option.flag(), lost),
          word.matches("true|false")
              ? "write %s=%s".formatted(option.flag(), word)
              : "remove what follows it");
    } else {
      problem(
          " %s has a value of several words%s".formatted(option.flag(), lost),
          "put that value into quotes of its own");
    }
  }

  private void disabled(String item) {
    if (item.matches("(?s).*[\\s;].*")) {
      problem(
          " --disable " + SafeText.text(Shell.quote(item)) + ": K3s separates names only at commas",
          "write --disable " + SafeText.text(Shell.quote(item.replaceAll("[\\s;]+", ","))));
      return;
    }
    Optional<String> meant =
        DEPLOYED.contains(item) ? Optional.empty() : NearestWord.typo(item, DEPLOYED);
    meant.ifPresent(
        known ->
            problem(
                " --disable " + SafeText.text(item) + ": K3s has no component with this name",
                "did you mean " + known + "?"));
  }

  private void problem(String cause, String remedy) {
    problems.add(new Problem(source + cause, remedy));
  }
}
