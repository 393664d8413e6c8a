package io.github.etcdbootstrap.member.etcd;

import io.etcd.jetcd.api.StatusResponse;
import io.github.etcdbootstrap.core.model.EtcdId;
import io.github.etcdbootstrap.core.model.Member;
import io.github.etcdbootstrap.core.model.NodeConfig;
import io.github.etcdbootstrap.core.port.Cluster.ListedMember;
import io.github.etcdbootstrap.core.port.Cluster.MemberList;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus;
import io.github.etcdbootstrap.core.port.Cluster.MemberStatus.Contact;
import io.github.etcdbootstrap.core.port.Cluster.SnapshotSources;
import io.github.etcdbootstrap.member.etcd.MemberCalls.Answer;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns the members' answers into statuses and into sources for a snapshot.
 *
 * @param cluster the cluster whose members count; if empty, any cluster's do
 */
record MemberAnswers(NodeConfig config, List<Answer> answers, Optional<EtcdId> cluster) {
  /** The voters that answer, in the order in which they should be asked for a snapshot. */
  SnapshotSources snapshotSources() {
    List<String> others = new ArrayList<>();
    List<Answer> fit = new ArrayList<>();
    for (Answer answer : answers) {
      Optional<String> unfit =
          answer
              .status()
              .map(status -> VoterFinder.whyUnfit(status, cluster))
              .orElseGet(() -> Optional.of(answer.why()));
      unfit.ifPresentOrElse(
          why -> others.add(answer.member().name() + ": " + why), () -> fit.add(answer));
    }
    fit.sort(
        Comparator.comparing((Answer answer) -> answer.member().equals(config.self()))
            .thenComparing(answer -> isLeader(answer.status().orElseThrow())));
    List<URI> urls =
        fit.stream().map(answer -> URI.create(config.clientEndpoint(answer.member()))).toList();
    return new SnapshotSources(urls, others);
  }

  private static boolean isLeader(StatusResponse status) {
    return status.getLeader() == status.getHeader().getMemberId();
  }

  /**
   * One status for each listed member, sorted by name. Without a list, one for each member of
   * cluster.yml.
   */
  List<MemberStatus> table() {
    return table(newestList().orElseGet(this::inventory));
  }

  List<MemberStatus> table(MemberList list) {
    return list.members().stream()
        .sorted(Comparator.comparing(ListedMember::name))
        .map(member -> line(list.clusterId(), member))
        .toList();
  }

  /** Adds the answers of members that cluster.yml lacks, or has at another address. */
  MemberAnswers and(List<Answer> more) {
    return new MemberAnswers(
        config, Stream.concat(answers.stream(), more.stream()).toList(), cluster);
  }

  /** The list of the member that has applied the most log entries: the others may be behind. */
  Optional<MemberList> newestList() {
    return answers.stream()
        .filter(answer -> answer.list().isPresent() && answer.status().isPresent())
        .filter(
            answer -> cluster.isEmpty() || cluster.equals(answer.list().map(MemberList::clusterId)))
        .max(Comparator.comparingLong(answer -> answer.status().get().getRaftAppliedIndex()))
        .flatMap(Answer::list);
  }

  private MemberList inventory() {
    return new MemberList(
        EtcdId.NOBODY,
        config.members().stream()
            .map(
                member ->
                    new ListedMember(
                        EtcdId.NOBODY,
                        member.name().value(),
                        List.of(config.spec().peerUrl(member)),
                        List.of(),
                        false))
            .toList());
  }

  private MemberStatus line(EtcdId of, ListedMember member) {
    Optional<Answer> own =
        answers.stream()
            .filter(answer -> answer.status().filter(s -> isOf(s, of, member)).isPresent())
            .findFirst();
    return own.map(answer -> up(of, member, answer)).orElseGet(() -> down(of, member));
  }

  private static boolean isOf(StatusResponse status, EtcdId cluster, ListedMember member) {
    return status.getHeader().getMemberId() == member.id().value()
        && status.getHeader().getClusterId() == cluster.value();
  }

  private MemberStatus up(EtcdId of, ListedMember member, Answer answer) {
    StatusResponse status = answer.status().orElseThrow();
    List<String> errors = new ArrayList<>(status.getErrorsList());
    if (status.getLeader() == 0 && errors.isEmpty()) {
      errors.add("has no leader");
    }
    return new MemberStatus(
        member,
        of,
        config.clientEndpoint(answer.member()),
        status.getVersion(),
        status.getDbSize(),
        status.getDbSizeInUse(),
        contact(status),
        status.getRaftTerm(),
        status.getRaftIndex(),
        status.getRaftAppliedIndex(),
        errors.isEmpty(),
        errors);
  }

  private static Contact contact(StatusResponse status) {
    if (status.getLeader() == 0) {
      return Contact.NO_LEADER;
    }
    return isLeader(status) ? Contact.LEADER : Contact.FOLLOWER;
  }

  private MemberStatus down(EtcdId of, ListedMember member) {
    Optional<Member> known =
        Stream.concat(config.members().stream(), answers.stream().map(Answer::member))
            .filter(m -> member.is(m, config.spec()))
            .findFirst();
    String endpoint =
        known
            .map(config::clientEndpoint)
            .orElse(member.published() ? member.clientUrls().get(0) : "");
    boolean asked = known.isPresent() || !member.published();
    String unknown =
        asked ? "was added and never started" : "is not in cluster.yml, so it was not asked";
    String why = known.map(this::why).orElse(unknown);
    Contact contact = asked ? Contact.NO_ANSWER : Contact.NOT_ASKED;
    return new MemberStatus(member, of, endpoint, "", 0, 0, contact, 0, 0, 0, false, List.of(why));
  }

  private String why(Member known) {
    return answers.stream()
        .filter(answer -> answer.member().equals(known))
        .map(answer -> answer.status().isPresent() ? "another member answers there" : answer.why())
        .findFirst()
        .orElse("was not asked");
  }
}
