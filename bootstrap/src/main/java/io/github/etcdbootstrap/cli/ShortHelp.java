package io.github.etcdbootstrap.cli;

import io.github.etcdbootstrap.core.text.Terminal;
import io.github.etcdbootstrap.owner.command.FleetCommand;
import io.github.etcdbootstrap.owner.command.UpCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The help of each command: its usage, a row for each option, and an example. */
final class ShortHelp {
  private static final int LABEL_WIDTH = 24;
  private static final String EXAMPLES_OF_UP =
      """
      Examples:
        etcd-bootstrap up root@192.168.7.11 root@192.168.7.12 root@192.168.7.13
        etcd-bootstrap up --k3s
        etcd-bootstrap up          # repairs it, also after a new card
      Jobs that are done once are commands: host, cluster and volume.
      """;

  /** The options of `up` by what an owner wants to do. All other options come last. */
  static final Map<String, List<String>> GROUPS = new LinkedHashMap<>();

  static {
    GROUPS.put("The cluster", List.of("--cluster", "--etcd", "--install"));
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
            "--k3s-airgap",
            "--begin-empty"));
    GROUPS.put("Alerts and spare cards", List.of("--alert", "--alert-file", "--spare"));
    GROUPS.put("Each run", List.of("--plan", "--yes", "--wait"));
  }

  private ShortHelp() {}

  /** Gives this layout to a command and its subcommands. */
  static void install(CommandLine command) {
    String key = CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS;
    command.setHelpSectionKeys(List.of(key));
    command.getHelpSectionMap().put(key, help -> text(help.commandSpec()));
    command.getSubcommands().values().forEach(ShortHelp::install);
  }

  private static String text(CommandSpec spec) {
    return spec.userObject() instanceof UpCommand
        ? head(spec) + groups(spec) + common(spec) + EXAMPLES_OF_UP
        : head(spec) + rows(own(spec)) + common(spec) + "Example:\n  " + example(spec) + "\n";
  }

  /** Returns a command's footer, or else the bare command. A group shows its first command. */
  private static String example(CommandSpec spec) {
    return Stream.concat(
            Stream.of(spec.usageMessage().footer()),
            spec.subcommands().values().stream().map(command -> example(command.getCommandSpec())))
        .findFirst()
        .orElse(spec.qualifiedName());
  }

  private static String head(CommandSpec spec) {
    StringBuilder usage = new StringBuilder("Usage: " + spec.qualifiedName());
    StringBuilder rows = new StringBuilder();
    for (CommandLine.Model.PositionalParamSpec word : spec.positionalParameters()) {
      String label = word.paramLabel() + (word.isMultiValue() ? "..." : "");
      usage.append(word.required() ? " " + label : " [" + label + "]");
      rows.append(row(word.paramLabel(), word.description()[0]));
    }
    own(spec).stream().filter(OptionSpec::required).forEach(it -> usage.append(" " + label(it)));
    if (!spec.subcommands().isEmpty()) {
      usage.append(" COMMAND");
      spec.subcommands().forEach((name, it) -> rows.append(row(name, CommandList.summary(it))));
    }
    String description =
        Stream.of(spec.usageMessage().description())
            .flatMap(paragraph -> Terminal.USUAL.split(paragraph).stream())
            .collect(Collectors.joining("\n"));
    return "%s [OPTIONS]\n%s\n%s".formatted(usage, description, rows);
  }

  private static String groups(CommandSpec spec) {
    StringBuilder text = new StringBuilder();
    List<OptionSpec> others = new ArrayList<>(own(spec));
    GROUPS.forEach(
        (title, names) -> {
          List<OptionSpec> options = names.stream().map(spec::findOption).toList();
          others.removeAll(options);
          text.append(title).append(":\n").append(rows(options));
        });
    return text + "Seldom needed:\n" + rows(others);
  }

  private static List<OptionSpec> own(CommandSpec spec) {
    return spec.options().stream().filter(option -> !option.hidden() && !isCommon(option)).toList();
  }

  private static boolean isCommon(OptionSpec option) {
    return option.inherited() || option.usageHelp() || option.versionHelp();
  }

  private static String common(CommandSpec spec) {
    return spec.options().stream()
        .filter(option -> !option.hidden() && isCommon(option))
        .map(ShortHelp::label)
        .sorted()
        .collect(Collectors.joining(", ", "Common options: ", "\n"));
  }

  private static String rows(List<OptionSpec> options) {
    return options.stream()
        .map(option -> row(label(option), description(option)))
        .collect(Collectors.joining());
  }

  /** Leaves out the details for `up` and its jobs, which have many options. */
  private static String description(OptionSpec option) {
    return option.command().userObject() instanceof FleetCommand
        ? option.description()[0]
        : String.join(" ", option.description());
  }

  private static String label(OptionSpec option) {
    return option.longestName() + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
  }

  private static String row(String label, String description) {
    String start = ("  %-" + LABEL_WIDTH + "s ").formatted(label);
    List<String> lines =
        new Terminal(Terminal.USUAL.columns() - start.length(), 1).split(description);
    return start + String.join("\n" + " ".repeat(start.length()), lines) + "\n";
  }
}
