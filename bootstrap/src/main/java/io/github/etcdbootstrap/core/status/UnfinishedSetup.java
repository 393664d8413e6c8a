package io.github.etcdbootstrap.core.status;

import io.github.etcdbootstrap.core.model.Content;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.SeedFile;
import io.github.etcdbootstrap.core.port.SmallFiles;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.core.text.Shell;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The options of the first `up --k3s`, until its servers and agents run. Plain `up` installs no new
 * ones, so it could not know that something is missing.
 *
 * @param options each with its value, as it is typed; none if nothing is unfinished
 */
public record UnfinishedSetup(List<String> options) {
  public static final String FILE = SeedFile.UNFINISHED_SETUP.fileName();
  private static final Pattern OF_SETUP =
      Pattern.compile("--k3s|--(agent|k3s-(version|channel|extra-args|airgap)) \\S.*");

  /** Picks the options of a setup. */
  public static UnfinishedSetup among(List<String> options) {
    return new UnfinishedSetup(options.stream().filter(OF_SETUP.asMatchPredicate()).toList());
  }

  public static UnfinishedSetup in(SmallFiles seed) {
    return among(
        seed.read(FILE).stream().flatMap(file -> SafeText.printable(file.text()).lines()).toList());
  }

  public Content toContent() {
    return Content.of(
        "# `up` has not finished with these options.\n" + String.join("\n", options) + "\n");
  }

  public boolean isEmpty() {
    return options.isEmpty();
  }

  /** Returns the number of its agents. */
  public long agents() {
    return options.stream().filter(UnfinishedSetup::isAgent).count();
  }

  private static boolean isAgent(String option) {
    return option.startsWith("--agent ");
  }

  /**
   * Returns this setup after a later command, whose servers' options and agents replace the earlier
   * ones.
   */
  public UnfinishedSetup with(UnfinishedSetup later) {
    UnfinishedSetup ofServers = later.options.contains("--k3s") ? later : this;
    UnfinishedSetup ofAgents = later.agents() == 0 ? this : later;
    return new UnfinishedSetup(
        Stream.concat(
                ofServers.options.stream().filter(option -> !isAgent(option)),
                ofAgents.options.stream().filter(UnfinishedSetup::isAgent))
            .toList());
  }

  public Finding finding(SmallFiles seed) {
    Remedy finish = Remedies.needingUp("up " + String.join(" ", options));
    Remedy remedy =
        Remedy.of("%s\nor, to leave it as it is: rm %s", finish, Shell.quote(seed.nameOf(FILE)));
    return new Finding(
            FindingKind.JOB,
            Finding.Severity.WARNING,
            "the installation of K3s is not finished",
            remedy)
        .about(FILE);
  }
}
