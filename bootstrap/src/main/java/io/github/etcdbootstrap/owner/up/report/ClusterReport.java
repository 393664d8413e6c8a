package io.github.etcdbootstrap.owner.up.report;

import io.github.etcdbootstrap.core.host.Commands;
import io.github.etcdbootstrap.core.port.Folder;
import io.github.etcdbootstrap.core.port.HostFailure;
import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.RemedyPrinter;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.ssh.HostScript;
import io.github.etcdbootstrap.owner.up.ssh.HostTasks;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a report. What a host may show is listed in the script `report`; each word of it has
 * to pass {@link PublicText} as well.
 *
 * @param seed has secrets that must not be in the report
 * @param overview returns the first lines: the verdict, and what else `status` shows
 * @param heading says which program has written the report, and when
 */
public record ClusterReport(Folder seed, Supplier<String> overview, String heading) {
  /** The script runs `plan` and `status`, which wait for members that are off. */
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** Returns the report on these hosts. */
  public String of(HostSurvey survey) {
    Stream<String> missing =
        survey.missing().stream().map(host -> part(host.destination().login(), host.problem()));
    Stream<String> reached = HostTasks.map(survey.hosts(), this::part).stream();
    return Stream.concat(missing, reached).collect(Collectors.joining("", beginning(), ""));
  }

  /** Returns the report on this host alone. */
  public String ofThisHost(Commands commands) {
    return beginning()
        + part(
            "this host", () -> commands.run(LIMIT, "sh", "-c", HostScript.REPORT.line(List.of())));
  }

  private String beginning() {
    return PublicText.of(seed).of(overview.get()) + "\n" + heading;
  }

  private String part(ReachedHost host) {
    String title = host.name() + " (" + host.login() + ")";
    return part(title, () -> host.run(HostScript.REPORT.call().within(LIMIT)));
  }

  private String part(String host, Supplier<Commands.Outcome> script) {
    try {
      return title(host) + PublicText.of(seed).of(read(script.get().out()));
    } catch (HostFailure e) {
      return part(host, e.problem());
    }
  }

  private String part(String host, Problem problem) {
    String why =
        "\n%s\n%s\n".formatted(problem.cause(), RemedyPrinter.PLAIN.text(problem.remedy()));
    return title(host) + PublicText.of(seed).of(why);
  }

  private static String title(String host) {
    return "\n\n# " + host + "\n";
  }

  /** Turns the output of the script into headings and text. Parts without a line are left out. */
  private static String read(String output) {
    return Stream.of(output.split("(?m)^part "))
        .skip(1)
        .map(part -> part.split("\n", 2))
        .filter(part -> part.length > 1 && part[1].contains("line "))
        .map(part -> "\n## " + part[0] + "\n" + part[1].replaceAll("(?m)^line ", ""))
        .collect(Collectors.joining());
  }
}
