package io.github.etcdbootstrap.owner.up.restore;

import io.github.etcdbootstrap.core.model.ClusterSpec;
import io.github.etcdbootstrap.core.port.Refusal;
import io.github.etcdbootstrap.core.port.Remedies;
import io.github.etcdbootstrap.core.port.Voter;
import io.github.etcdbootstrap.core.text.Remedy;
import io.github.etcdbootstrap.owner.up.host.HostSurvey;
import io.github.etcdbootstrap.owner.up.host.Job.RestoreJob;
import io.github.etcdbootstrap.owner.up.host.Progress;
import io.github.etcdbootstrap.owner.up.host.ReachedHost;
import io.github.etcdbootstrap.owner.up.host.UnfinishedCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the owner to confirm a restore. If the cluster may be running, the answer is its name, which
 * nobody types by mistake.
 *
 * @param file the backup that was named; none if the program has chosen the data
 * @param isFirst true if no cluster has run on these hosts: nothing can be lost then, and no
 *     question is asked
 */
record RestorePrompt(
    ClusterSpec spec,
    HostSurvey survey,
    UnreachedMembers silent,
    Optional<String> file,
    RestoreChoice.Source source,
    boolean isFirst,
    UnfinishedCommand next,
    Instant now) {
  boolean runs() {
    return RestoreChoice.runs(survey.hosts());
  }

  /** Returns true if the unreachable members could form a majority without the others. */
  private boolean mayRunElsewhere() {
    return silent.voters().mayBeMajority(Voter.names(silent.expected()));
  }

  /** Returns true if the program has chosen the data without hearing from every member. */
  private boolean mayMissNewerData() {
    return file.isEmpty() && !missing().isEmpty();
  }

  /** The reason why this restore is refused without a question. */
  Optional<Refusal> refusal() {
    if (runs() && mayRunElsewhere()) {
      return Optional.of(
          Refusal.stands(
              missing() + " cannot be reached, and would continue with the old data",
              "make sure that they are on and connected, then run it again"));
    }
    return source.own() && hasQuorumData() && !isRenumbered()
        ? Optional.of(
            Refusal.stands(
                "a quorum of members has its data, so nothing is lost",
                Remedy.of("start the cluster with its data: %s", Remedies.UP),
                Remedy.of(
                    "or name the snapshot that should replace it: %s",
                    RestoreJob.of("FILE").asRemedy())))
        : Optional.empty();
  }

  private List<ReachedHost> withData() {
    return survey.hosts().stream().filter(RestoreChoice::hasData).toList();
  }

  private boolean hasQuorumData() {
    return silent
        .voters()
        .areSurelyMajority(Voter.names(UnreachedMembers.membersOn(spec, withData())));
  }

  /** Asks a running member whether new addresses keep the others from finding it. */
  private boolean isRenumbered() {
    ReachedHost host = RestoreChoice.furthest(survey.hosts());
    return host.report().etcd().revision() > 0
        && host.program().ask("status").renumbering().isPresent();
  }

  /** Returns the hosts among whose data the program has chosen although none of it is lost. */
  private List<ReachedHost> compared() {
    return file.isEmpty() && !runs() && hasQuorumData() ? withData() : List.of();
  }

  private List<String> withUnknownRevision() {
    return compared().stream()
        .filter(host -> host.report().etcd().revision() == 0)
        .map(ReachedHost::name)
        .toList();
  }

  private String missing() {
    return Stream.concat(
            silent.expected().stream().map(Voter::name), withUnknownRevision().stream())
        .collect(Collectors.joining(", "));
  }

  /** Describes the state of the cluster and what the restore does. */
  String description() {
    String what = source.description(now);
    String cluster = "etcd cluster \"%s\"".formatted(spec.cluster());
    if (isFirst) {
      return "The %s starts with %s.".formatted(cluster, what);
    } else if (runs()) {
      return "The %s is running. This restores %s.".formatted(cluster, what);
    } else if (mayRunElsewhere()) {
      return "%s cannot be reached: if they are on, the %s is still running there."
              .formatted(missing(), cluster)
          + " Continue only if they are gone for good: this restores %s.".formatted(what);
    }
    return "The %s has no quorum. This restores %s.".formatted(cluster, what);
  }

  /**
   * Asks for confirmation. With `--yes` there is no question, except while the cluster may be
   * running, or a silent member may have newer data than the program has chosen.
   *
   * @param terminal true if somebody can be asked
   */
  boolean isConfirmed(Progress view, boolean yes, boolean terminal) {
    boolean byName = runs() || mayRunElsewhere();
    view.say(description());

    for (ReachedHost host : compared()) {
      long revision = host.report().etcd().revision();
      view.say(
          "  "
              + host.name()
              + (revision > 0 ? " has revision " + revision : " does not tell its revision"));
    }
    source.database().stream()
        .flatMap(read -> read.state().notes().stream())
        .forEach(note -> view.say("  " + note));
    if (!mayMissNewerData() && (isFirst || yes && !byName)) {
      return true;
    } else if (!terminal) {
      view.say(withoutTerminal());
      return false;
    }
    boolean confirmed =
        byName
            ? view.ask("To continue, type the name of the cluster, %s:".formatted(spec.cluster()))
                .equals(spec.cluster())
            : view.confirm(
                mayMissNewerData()
                    ? "Continue without the data of %s?".formatted(missing())
                    : "Continue?");
    if (!confirmed) {
      view.say("Nothing was restored.");
    }
    return confirmed;
  }

  private Refusal withoutTerminal() {
    String reason = "this needs a confirmation, and there is no terminal to ask on";
    if (runs()) {
      return Refusal.stands(
          reason,
          "run the same command on a terminal (--yes is not enough while the cluster may be"
              + " running)");
    } else if (!mayRunElsewhere() && !mayMissNewerData()) {
      return Refusal.stands(reason, "run the same command on a terminal, or add --yes");
    }
    List<Remedy> remedies =
        new ArrayList<>(
            silent.expected().isEmpty()
                ? List.of(
                    Remedy.of("start etcd there, so that it tells its revision: %s", Remedies.UP),
                    Remedy.of("or decide on a terminal"))
                : List.of(Remedy.of(silent.switchOn()), silent.declareGone(file, next)));
    if (!mayRunElsewhere()) {
      remedies.add(next.withoutQuestion(RestoreJob.of("FILE")).after("or name the snapshot: "));
    }
    return Refusal.stands(
        "%s; --yes is not enough while %s may have newer data".formatted(reason, missing()),
        List.of(),
        remedies);
  }
}
