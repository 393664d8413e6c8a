package io.github.etcdbootstrap.owner.up.system;

import io.github.etcdbootstrap.core.text.Problem;
import io.github.etcdbootstrap.core.text.SafeText;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that the packages that apk would install belong to the release that the owner wants.
 *
 * @param current the release that the host runs
 * @param wanted the release that was typed, or the current one
 * @param report the plan of the script `update`
 */
record ReleaseCheck(
    ReachedHost host, AlpineRelease current, AlpineRelease wanted, UpdatePlan report) {
  private static final Pattern NEW_RELEASE =
      Pattern.compile("\\w+ alpine-release \\(.* -> (.*)\\)");

  /** A repository of Alpine's own. Group 1 is its branch. */
  private static final Pattern BRANCH =
      Pattern.compile("\\S*/(edge|latest-stable|v3\\.\\d+)/(main|community|testing)/*");

  /** Alpine can only be updated to the next release, since older ones are not tested with it. */
  Optional<Problem> skippedRelease() {
    return wanted.equals(current) || wanted.equals(current.next())
        ? Optional.empty()
        : Optional.of(
            host.problem(
                "it runs Alpine %s, which can only be updated to %s"
                    .formatted(current, current.next()),
                "update one release at a time: host update " + current.next()));
  }

  /** Returns the problem if apk would install another release, or packages of another one. */
  Optional<Problem> otherRelease() {
    Optional<String> version =
        report.changes().stream()
            .map(NEW_RELEASE::matcher)
            .filter(Matcher::matches)
            .map(line -> line.group(1))
            .findFirst();
    AlpineRelease installed = version.flatMap(AlpineRelease::find).orElse(current);
    String pin = "write v%s as the release in each line of Alpine in /etc/apk/repositories there";
    if (version.filter(number -> number.contains("_")).isPresent()) {
      return problem("this update leads to Alpine edge, not to a release", pin.formatted(current));
    } else if (installed.equals(wanted)) {
      return foreignSource()
          .flatMap(
              url ->
                  problem(
                      "this update takes packages from %s, which is not Alpine %s"
                          .formatted(SafeText.uri(url), wanted),
                      "write v%s into that line of /etc/apk/repositories there, or give it a @tag"
                          .formatted(current)));
    } else if (installed.equals(current)) {
      return problem(
          "none of its repositories has Alpine " + wanted,
          "wait until that release is out, or " + pin.formatted(current));
    }
    return problem(
        "this update leads to Alpine %s, not to %s".formatted(installed, wanted),
        (installed.equals(current.next()) ? "run `host update %s`, or ".formatted(installed) : "")
            + pin.formatted(current));
  }

  private Optional<Problem> problem(String cause, String remedy) {
    return Optional.of(host.problem(cause, remedy));
  }

  /** Returns a repository with a package that only other branches of Alpine offer. */
  private Optional<String> foreignSource() {
    return report.sources().stream()
        .map(line -> List.of(line.strip().split(" +")))
        .filter(urls -> urls.stream().allMatch(this::isForeign))
        .map(urls -> urls.get(0))
        .findFirst();
  }

  private boolean isForeign(String url) {
    Matcher branch = BRANCH.matcher(url);
    if (!branch.matches()) {
      return false;
    }
    // The description of an index names its release, which the URL of latest-stable does not.
    Stream<String> names =
        Stream.concat(
            Stream.of(branch.group(1)),
            report.indexes().stream()
                .filter(line -> line.endsWith("[" + url + "]"))
                .map(line -> line.split(" ")[0]));
    return branch.group(1).equals("edge")
        || names
            .flatMap(name -> AlpineRelease.find(name).stream())
            .anyMatch(r -> !r.equals(wanted));
  }
}
