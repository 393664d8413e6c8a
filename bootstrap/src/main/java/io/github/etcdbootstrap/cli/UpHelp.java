package io.github.etcdbootstrap.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help of `up`: two examples, and its options by what an owner wants to do. */
final class UpHelp {
  private static final String EXAMPLES =
      """

      Make a cluster, then install K3s:
        etcd-bootstrap up root@192.168.7.11 root@192.168.7.12 root@192.168.7.13
        etcd-bootstrap up --k3s
      Repair it, also after a new card:
        etcd-bootstrap up

      """;

  /** All other options come last. */
  static final Map<String, List<String>> GROUPS = new LinkedHashMap<>();

  static {
    GROUPS.put("A new cluster", List.of("--cluster", "--etcd", "--install"));
    GROUPS.put(
        "K3s",
        List.of(
            "--k3s",
            "--agent",
            "--k3s-address",
            "--volume-copies",
            "--k3s-version",
            "--k3s-channel",
            "--k3s-extra-args",
            "--k3s-airgap"));
    GROUPS.put(
        "Before and on the bad day",
        List.of("--alert", "--replace", "--restore", "--gone", "--spare", "--stolen", "--remove"));
    GROUPS.put("Every few weeks", List.of("--update", "--reboot", "--off"));
    GROUPS.put("Each run", List.of("--plan", "--yes", "--wait"));
  }

  private UpHelp() {}

  static void arrange(CommandLine up) {
    up.getHelpSectionMap()
        .put(
            UsageMessageSpec.SECTION_KEY_DESCRIPTION,
            help -> help.description() + EXAMPLES.stripTrailing() + "\n");
    up.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, UpHelp::options);
  }

  private static String options(Help help) {
    List<OptionSpec> visible =
        help.commandSpec().options().stream().filter(option -> !option.hidden()).toList();
    List<String> grouped = GROUPS.values().stream().flatMap(List::stream).toList();
    Stream<String> groups =
        GROUPS.entrySet().stream()
            .map(
                group ->
                    list(
                        help,
                        group.getKey(),
                        group.getValue().stream()
                            .map(help.commandSpec()::findOption)
                            .filter(visible::contains)
                            .toList()));
    String others =
        list(
            help,
            "Seldom needed",
            visible.stream().filter(option -> !grouped.contains(option.longestName())).toList());
    return Stream.concat(groups, Stream.of(others)).collect(Collectors.joining());
  }

  private static String list(Help help, String title, List<OptionSpec> options) {
    return "\n"
        + title
        + ":\n"
        + help.optionListExcludingGroups(
            options, help.createDefaultLayout(), null, help.parameterLabelRenderer());
  }
}
